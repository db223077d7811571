import { compareBytes, seededRandom } from '@clortho/base';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sortKeySlices, sortKeys } from '../../src/sort/sort-keys.ts';

const keyArbitrary = fc.oneof(
  fc.array(fc.constantFrom(0, 1, 255), { maxLength: 12 }).map((bytes) => Uint8Array.from(bytes)),
  fc.uint8Array({ maxLength: 20 }),
);

describe('sorting keys', () => {
  it('gives the stable order of byte strings, whatever they share', () => {
    fc.assert(
      fc.property(
        fc.array(keyArbitrary, { maxLength: 300, size: 'max' }),
        fc.uint8Array({ maxLength: 9 }),
        (suffixes, prefix) => {
          const keys = suffixes.map((suffix) => Uint8Array.from([...prefix, ...suffix]));
          const expected = keys
            .map((_, place) => place)
            .sort(
              (left, right) =>
                compareBytes(keys[left] as Uint8Array, keys[right] as Uint8Array) || left - right,
            );
          expect([...sortKeys(keys)]).toEqual(expected);
        },
      ),
      { numRuns: 400 },
    );
  });

  it('of thousands does so whichever bits differ, and tells of all equal neighbours', () => {
    const masks = fc.array(fc.constantFrom(0, 0, 1, 15, 128, 255), {
      minLength: 1,
      maxLength: 14,
      size: 'max',
    });
    fc.assert(
      fc.property(masks, fc.constantFrom(10, 500, 3000), fc.nat(), (bits, count, seed) => {
        const random = seededRandom(seed);
        const bytes = Uint8Array.from(
          { length: count * bits.length },
          (_, at) => random.uint32() & (bits[at % bits.length] as number),
        );
        const starts = Uint32Array.from({ length: count }, (_, place) => place * bits.length);
        const ends = starts.map((start) => start + bits.length);
        const compare = (left: number, right: number): number =>
          compareBytes(bytes.subarray(starts[left], ends[left]), bytes.subarray(starts[right], ends[right]));
        const ties = new Uint8Array(count);
        const order = [...sortKeySlices(bytes, starts, ends, ties)];
        expect(order).toEqual([...starts.keys()].sort(compare));
        expect(
          order.filter(
            (place, at) => at > 0 && ties[at] === 0 && compare(order[at - 1] as number, place) === 0,
          ),
        ).toEqual([]);
      }),
    );
  });

  it('of nothing is nothing', () => {
    expect([...sortKeys([])]).toEqual([]);
  });
});
