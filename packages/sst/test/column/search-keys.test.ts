import { compareBytes, concatBytes } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Integers } from '../../src/column/integers.ts';
import { encodeKeyList } from '../../src/column/key-list.ts';
import { decodeKeys, type Keys } from '../../src/column/keys.ts';
import { countBefore, hasKeyAt, likelyRowOf } from '../../src/column/search-keys.ts';
import { ByteSink } from '../../src/sink.ts';
import { keyArbitrary } from '../support/rows.ts';
import { sectionOf } from '../support/section.ts';

function decodedOf(sorted: readonly Uint8Array[]): { keys: Keys; timestamps: Integers } {
  const sink = new ByteSink();
  encodeKeyList(sink, sorted);
  const keys = decodeKeys(sectionOf(sink.view().slice()), sorted.length, 65_535);
  return {
    keys,
    timestamps: { constant: 0, values: Float64Array.from(sorted, (_, row) => sorted.length - row) },
  };
}

it('the short way to a row leads where the long one does, or nowhere', async () => {
  const drawn = fc.array(keyArbitrary, { minLength: 1, maxLength: 120, size: 'max' });
  await fc.assert(
    fc.property(drawn, keyArbitrary, (some, other) => {
      const sorted = some.sort(compareBytes);
      const { keys, timestamps } = decodedOf(sorted);
      for (const key of [...sorted, other]) {
        const row = likelyRowOf(keys, key);
        const isThere = hasKeyAt(keys, row, key);
        expect(isThere).toBe(compareBytes(sorted[row] as Uint8Array, key) === 0);
        if (isThere) expect(row).toBe(countBefore(keys, timestamps, key, Number.POSITIVE_INFINITY, false));
      }
    }),
  );
});

it('the short way leads to all rows that four bytes tell apart', () => {
  const sorted = Array.from({ length: 500 }, (_, row) =>
    Buffer.from(`user/${String(2 * row).padStart(12, '0')}`),
  );
  const { keys } = decodedOf(sorted);
  for (const [row, key] of sorted.entries()) expect(likelyRowOf(keys, key)).toBe(row);
});

it('rows before a place are counted among paths, and among the versions of one', async () => {
  const name = fc.constantFrom([0], [1], [0, 0, 0, 0, 0], [1, 1, 1, 1, 0], [255, 255, 255, 255]);
  const path = fc.array(name, { maxLength: 5 }).map((names) => Uint8Array.from(names.flat()));
  const paths = fc.array(path, { minLength: 1, maxLength: 120, size: 'max' });
  const time = fc.oneof(fc.nat(120), fc.constantFrom(Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY));
  await fc.assert(
    fc.property(path, paths, paths, time, fc.boolean(), (stem, some, others, timestamp, inclusive) => {
      const sorted = some.map((key) => concatBytes([stem, key])).sort(compareBytes);
      const { keys, timestamps } = decodedOf(sorted);
      const sought = [...sorted, ...others, ...others.map((key) => concatBytes([stem, key]))];
      const count = (key: Uint8Array): number =>
        sorted.filter((own, row) => {
          const order = compareBytes(own, key) || timestamp - (sorted.length - row);
          return order < 0 || (inclusive && order === 0);
        }).length;
      expect(sought.map((key) => countBefore(keys, timestamps, key, timestamp, inclusive))).toEqual(
        sought.map(count),
      );
    }),
  );
});
