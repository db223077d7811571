import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { rangesOverlap } from '../../src/strategy/runs.ts';
import { TakenKeys } from '../../src/strategy/taken-keys.ts';
import type { KeyRange } from '../../src/versions/clip-range-deletes.ts';

const range: fc.Arbitrary<KeyRange> = fc
  .tuple(fc.nat(30), fc.integer({ min: 1, max: 12 }))
  .map(([start, width]) => ({
    lower: Uint8Array.of(start),
    upper: start + width > 32 ? undefined : Uint8Array.of(start + width),
  }));

it('meets what shares a key with one of the ranges, however they were added', async () => {
  await fc.assert(
    fc.property(fc.array(range), fc.array(range), fc.array(range), (first, later, asked) => {
      const taken = new TakenKeys(first);
      for (const one of later) taken.add(one);
      const all = [...first, ...later];
      for (const one of asked) expect(taken.meets(one)).toBe(all.some((other) => rangesOverlap(other, one)));
    }),
  );
});
