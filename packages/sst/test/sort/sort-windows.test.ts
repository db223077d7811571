import { allSteps, randomBelow, seededRandom } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { scratchOf } from '../../src/assembly/scratch.ts';
import {
  type KeySlices,
  sortWindows,
  sortWindowsAtOnce,
  sortWindowsInPasses,
} from '../../src/sort/sort-windows.ts';

/** Returns keys that differ in the bits of `masks`, some of them shorter, with noise between them. */
function keysOf(masks: readonly number[], count: number, seed: number, cutMax = 0): KeySlices {
  const random = seededRandom(seed);
  const stride = masks.length + 3;
  const bytes = Uint8Array.from(
    { length: count * stride },
    (_, at) => random.uint32() & (masks[at % stride] ?? 255),
  );
  const starts = Uint32Array.from({ length: count }, (_, key) => (count - 1 - key) * stride);
  const ends = starts.map((start) => start + Math.max(0, masks.length - randomBelow(random, cutMax + 1)));
  return { bytes, starts, ends };
}

describe('sorting by windows', () => {
  it('is the same with WebAssembly and without, whatever its memory held', async () => {
    const masks = fc
      .tuple(fc.nat(40), fc.array(fc.constantFrom(0, 0, 1, 15, 128, 165, 255), { maxLength: 12 }))
      .map(([shared, rest]) => [...new Array<number>(shared).fill(0), ...rest]);
    const counts = fc.constantFrom(1, 2, 64, 333, 2047, 2048);
    await fc.assert(
      fc.property(masks, counts, fc.nat(), fc.constantFrom(0, 2, 60), (bits, count, seed, cutMax) => {
        const keys = keysOf(bits, count, seed, cutMax);
        scratchOf(1)?.bytes.fill(seed);
        expect(sortWindowsAtOnce(keys)).toEqual(allSteps(sortWindowsInPasses(keys)));
      }),
      { numRuns: 300 },
    );
  });

  it('is not disturbed by another sort between its steps', () => {
    const keys = keysOf([3, 255], 500, 1);
    const steps = sortWindows(keys);
    steps.next();
    sortWindowsAtOnce(keysOf([255, 255], 500, 2));
    expect(allSteps(steps)).toEqual(allSteps(sortWindowsInPasses(keys)));
  });

  it('tells of ties across the steps of many keys', () => {
    const { isTied } = allSteps(sortWindows(keysOf([3], 40_000, 1)));
    expect(isTied.filter((flag) => flag === 0)).toHaveLength(4);
  });

  it('stays within its memory where the last key ends near the end of that', () => {
    const count = 16_384;
    const starts = new Uint32Array(count);
    const room = 2 * 1024 * 1024 - 16 * 1024 - 16 * count;
    const taken = [0, 1, 15, 16, 17].map((free) => {
      const bytes = new Uint8Array(room - free);
      starts.fill(bytes.length - 1);
      return sortWindowsAtOnce({ bytes, starts, ends: starts.map((start) => start + 1) })?.known;
    });
    expect(taken).toEqual([undefined, undefined, undefined, 9, 9]);
  });

  it.each([
    ['ends behind the bytes', 0, 2 ** 32 - 1],
    ['ends before it begins', 2 ** 31, 4],
  ])('leaves a key that %s alone', (_, start, end) => {
    for (const place of [0, 99]) {
      const keys = keysOf([255], 100, 1);
      keys.starts[place] = start;
      keys.ends[place] = end;
      expect(sortWindowsAtOnce(keys)).toBeUndefined();
    }
  });
});
