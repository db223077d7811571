/** The median expiry of a file, by a sample of its bytes. */
import { NEVER } from '@clortho/sst';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ExpirySample } from '../../src/merge/expiry-sample.ts';

function medianOf(
  rows: number,
  rowAt: (row: number) => readonly [expiry: number, bytes: number],
): number | undefined {
  const sample = new ExpirySample();
  for (let row = 0; row < rows; row += 1) sample.add(...rowAt(row));
  return sample.median();
}

describe('the median expiry', () => {
  it('is none of no rows, and a whole timestamp at or after that of one', () => {
    expect(medianOf(0, () => [1, 1])).toBeUndefined();
    expect(medianOf(1, () => [6.5, 1])).toBe(7);
  });

  it('lies near the middle of rows that expire one after the other', async () => {
    const property = fc.property(
      fc.integer({ min: 100, max: 20_000 }),
      fc.integer({ min: 1, max: 5000 }),
      (rows, bytes) => {
        expect(Math.abs((medianOf(rows, (row) => [row, bytes]) as number) / rows - 0.5)).toBeLessThan(1 / 8);
      },
    );
    await fc.assert(property);
  });

  it.each([0, 1, 2, 3])('is not misled by every fourth row, from row %i on', (first) => {
    expect(medianOf(2 ** 14, (row) => [row % 4 === first ? NEVER : 5, 64])).toBe(5);
    expect(medianOf(2 ** 14, (row) => [row % 4 === first ? 5 : NEVER, 64])).toBeUndefined();
  });

  it('goes by bytes, not by rows', () => {
    expect(medianOf(1000, (row) => (row % 10 === 0 ? [5, 1000] : [NEVER, 10]))).toBe(5);
  });
});
