import { compareBytes, EMPTY_BYTES } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fencesOf } from '../../src/read/fences.ts';
import { holdsKey, isBelowUpper } from '../../src/read/file-bounds.ts';

const bytesUpTo = (maxLength: number): fc.Arbitrary<number[]> =>
  fc.array(fc.constantFrom(0, 0, 1, 254, 255, 255), { maxLength, size: 'max' });

/** Keys that part from a model anywhere: within a stem, within a rank, and behind it. */
const keysLike = (model: readonly number[], sharedMin: number): fc.Arbitrary<Uint8Array> =>
  fc
    .tuple(fc.integer({ min: sharedMin, max: 20 }), bytesUpTo(8))
    .map(([shared, rest]) => Uint8Array.from([...model.slice(0, shared), ...rest]));

const cases = fc.tuple(bytesUpTo(20), fc.nat(10)).chain(([model, sharedMin]) =>
  fc.record({
    bounds: fc.array(keysLike(model, sharedMin), { maxLength: 30, size: 'max' }),
    keys: fc.array(keysLike(model, 0), { minLength: 10 }),
    // How many bounds further the next file begins, and this one ends: files that touch, with gaps, and that overlap.
    steps: fc.constantFrom([1, 1] as const, [2, 1] as const, [1, 3] as const),
    isOpen: fc.boolean(),
  }),
);

describe('fences', () => {
  it('find the files that a look at every one does', async () => {
    await fc.assert(
      fc.property(cases, ({ bounds, keys, steps: [stride, width], isOpen }) => {
        const sorted = [...(isOpen ? [EMPTY_BYTES] : []), ...bounds].sort(compareBytes);
        const files = sorted
          .map((lower, at) => ({ lower, upper: sorted[at + width] }))
          .filter(({ upper }, at) => at % stride === 0 && (isOpen || upper !== undefined));
        const fences = fencesOf(files);
        for (const key of [...keys, ...bounds]) {
          expect(fences.firstHolding(key)).toBe(files.findIndex((file) => holdsKey(file, key)));
          expect(fences.firstReaching(key)).toBe(files.filter((file) => !isBelowUpper(file, key)).length);
        }
      }),
      { numRuns: 1000 },
    );
  });

  it('look at few of many files, and at none for a second key between the same bounds', () => {
    const boundOf = (at: number): Uint8Array => Uint8Array.of(7, 7, at >> 8, at);
    const all = Array.from({ length: 2 ** 15 }, (_, at) => ({ lower: boundOf(at), upper: boundOf(at + 1) }));
    let looks = 0;
    const files = new Proxy(all, {
      get(target, name): unknown {
        if (name !== 'length') looks += 1;
        return Reflect.get(target, name);
      },
    });
    expect(fencesOf(files).firstHolding(Uint8Array.of(...boundOf(4711), 1))).toBe(4711);
    expect(looks).toBeLessThan(20);
    looks = 0;
    expect(fencesOf(files).firstHolding(Uint8Array.of(...boundOf(4711), 2))).toBe(4711);
    expect(looks).toBe(0);
  });
});
