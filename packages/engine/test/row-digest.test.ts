/** What a transaction remembers of the rows of a range. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { RowDigest } from '../src/transaction/row-digest.ts';

type Row = readonly [key: Uint8Array, timestamp: number];

const row: fc.Arbitrary<Row> = fc.tuple(
  fc
    .constantFrom(0, 1, 12, 300, 9000)
    .chain((length) => fc.nat(1).map((byte) => new Uint8Array(length).fill(byte))),
  fc.constantFrom(0, 1, 2 ** 52, 2 ** 52 + 1),
);

function digestOf(rows: readonly Row[]): RowDigest {
  const digest = new RowDigest();
  for (const [key, timestamp] of rows) {
    digest.add(key, timestamp);
    expect(Buffer.compare(digest.lastKey, key)).toBe(0);
  }
  return digest;
}

it('is equal for the same rows alone, however many came behind the one that differs', async () => {
  const rows = fc.array(row, { maxLength: 30, size: 'max' });
  await fc.assert(
    fc.property(rows, row, row, rows, (before, one, other, behind) => {
      const isSame = Buffer.compare(one[0], other[0]) === 0 && one[1] === other[1];
      const digest = digestOf([...before, one, ...behind]);
      expect(digest.equals(digestOf([...before, other, ...behind]))).toBe(isSame);
      expect(digest.equals(digestOf([...before, ...behind]))).toBe(false);
    }),
    { numRuns: 500 },
  );
});
