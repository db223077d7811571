/** How deep files lie over each other, where the bounds of long keys say less than the files. */
import { encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CompactionFile } from '../../src/strategy/compaction-file.ts';
import { depthOf, disjointChains, isAtOrBelow } from '../../src/strategy/overlap.ts';

const file = (run: number, lower: string, upper: string): CompactionFile =>
  ({ run, lower: encodeUtf8(lower), upper: encodeUtf8(upper) }) as CompactionFile;

it('files of one merge have no key in common, though their bounds have; those of two merges may', () => {
  const bounds = [
    ['p', 'r'],
    ['p', 'q'],
    ['a', 'q'],
    ['p', 'q'],
  ] as const;
  const merged = (run: number): CompactionFile[] => bounds.map(([lower, upper]) => file(run, lower, upper));
  expect(depthOf(merged(0))).toBe(4);
  expect(depthOf(merged(7))).toBe(1);
  expect(depthOf([...merged(7), ...merged(8)])).toBe(2);
  // The last of them reaches on behind the others.
  expect(depthOf([...merged(7), file(8, 'qq', 'r')])).toBe(2);
});

it('ranges make as many chains as they lie deep, each disjoint and ascending', async () => {
  const range = fc.tuple(fc.nat(20), fc.option(fc.nat(6), { nil: undefined })).map(
    ([lower, more]) =>
      ({
        run: 0,
        lower: Uint8Array.of(lower),
        upper: more === undefined ? more : Uint8Array.of(lower + 1 + more),
      }) as CompactionFile,
  );
  await fc.assert(
    fc.property(fc.array(range, { maxLength: 30, size: 'max' }), (files) => {
      const chains = disjointChains(files, (one) => one);
      expect(chains).toHaveLength(depthOf(files));
      expect(
        chains
          .flat()
          .map((one) => files.indexOf(one))
          .sort((left, right) => left - right),
      ).toEqual([...files.keys()]);
      for (const chain of chains)
        expect(chain.slice(1).every(({ lower }, at) => isAtOrBelow(chain[at]?.upper, lower))).toBe(true);
    }),
  );
});
