/** Lanes of files: disjoint and in key order, and about as few as the bounds allow where there are many. */
import { compareBytes } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isOneLane, lanesOf } from '../../src/read/lanes.ts';

/** Of a file, lanes look at the bounds only. */
const fileOf = (lower: number, upper: number | undefined): FileEntry =>
  ({
    lower: Uint8Array.of(lower),
    upper: upper === undefined ? undefined : Uint8Array.of(upper),
  }) as FileEntry;

/** Returns how many files hold one key, at most. */
function depthOf(files: readonly FileEntry[]): number {
  const holds = ({ lower, upper }: FileEntry, key: Uint8Array): boolean =>
    compareBytes(lower, key) <= 0 && (upper === undefined || compareBytes(key, upper) < 0);
  return Math.max(0, ...files.map(({ lower }) => files.filter((file) => holds(file, lower)).length));
}

it('every file is in one lane, above those before it; of files in key order, many lanes become few', async () => {
  const file = fc
    .record({ lower: fc.nat(200), keys: fc.integer({ min: 1, max: 40 }), isOpen: fc.nat(20) })
    .map(({ lower, keys, isOpen }) => fileOf(lower, isOpen === 0 ? undefined : lower + keys));
  await fc.assert(
    fc.property(fc.array(file, { maxLength: 80, size: 'max' }), fc.boolean(), (files, isSorted) => {
      if (isSorted) files.sort((left, right) => compareBytes(left.lower, right.lower));
      const lanes = lanesOf(files);
      expect(new Set(lanes.flat())).toEqual(new Set(files));
      expect(lanes.flat()).toHaveLength(files.length);
      for (const lane of lanes)
        for (const [at, { upper }] of lane.slice(0, -1).entries())
          expect(upper !== undefined && compareBytes(upper, lane[at + 1]?.lower as Uint8Array) <= 0).toBe(
            true,
          );
      if (isSorted) expect(lanes.length).toBeLessThanOrEqual(Math.max(16, depthOf(files) + 1));
    }),
    { numRuns: 300 },
  );
});

it('files in key order are one lane if no key is within the bounds of two', async () => {
  const file = fc
    .tuple(fc.nat(30), fc.integer({ min: 1, max: 6 }))
    .map(([lower, keys]) => fileOf(lower, lower + keys));
  await fc.assert(
    fc.property(fc.array(file, { maxLength: 6 }), (files) => {
      files.sort((left, right) => compareBytes(left.lower, right.lower));
      const isOne = depthOf(files) <= 1;
      expect([isOneLane(files), isOneLane(files)]).toEqual([isOne, isOne]);
    }),
  );
});
