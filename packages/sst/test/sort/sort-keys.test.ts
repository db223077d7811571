import { compareBytes, concatBytes, randomBelow, type Steps, seededRandom } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sortKeySlices, sortKeySlicesInSteps, sortKeys } from '../../src/sort/sort-keys.ts';

const keyArbitrary = fc.oneof(
  fc.array(fc.constantFrom(0, 1, 255), { maxLength: 12 }).map((bytes) => Uint8Array.from(bytes)),
  fc.uint8Array({ maxLength: 20 }),
);

describe('sorting keys', () => {
  it('gives the stable order of byte strings, whatever they share', async () => {
    await fc.assert(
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

  it('of thousands does so whichever bits differ, and tells of all equal neighbours', async () => {
    const masks = fc.array(fc.constantFrom(0, 0, 1, 15, 128, 255), {
      minLength: 1,
      maxLength: 14,
      size: 'max',
    });
    await fc.assert(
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

  it('of paths does so however deep they part, and however many', async () => {
    const names = fc.array(fc.array(keyArbitrary, { minLength: 1, maxLength: 3 }), {
      maxLength: 14,
      size: 'max',
    });
    await fc.assert(
      fc.property(names, fc.constantFrom(200, 3000, 20_000), fc.nat(), (levels, count, seed) => {
        const random = seededRandom(seed);
        // Most take the first name of a level: runs stay long.
        const nameOf = (level: readonly Uint8Array[]): Uint8Array =>
          level[randomBelow(random, 4) === 0 ? randomBelow(random, level.length) : 0] as Uint8Array;
        const keys = Array.from({ length: count }, () => concatBytes(levels.map(nameOf)));
        const expected = [...keys.keys()].sort((left, right) =>
          compareBytes(keys[left] as Uint8Array, keys[right] as Uint8Array),
        );
        expect(sortKeys(keys).findIndex((place, at) => place !== expected[at])).toBe(-1);
      }),
      { numRuns: 40 },
    );
  });

  it('that differ in nothing but how many zeros they have comes to an end', () => {
    const keys = Array.from({ length: 1000 }, (_, place) => new Uint8Array((place * 7) % 200));
    const lengths = Array.from(sortKeys(keys), (place) => keys[place]?.length);
    expect(lengths).toEqual(keys.map(({ length }) => length).sort((left, right) => left - right));
  });

  it('of two tenants takes steps within each', () => {
    const count = 100_000;
    const stepsOf = (tenants: readonly string[]): number => {
      const keyOf = (place: number) =>
        `${tenants[place % tenants.length]}/orders/2026/${count + ((place * 7919) % count)}`;
      const bytes = Buffer.from(Array.from({ length: count }, (_, place) => keyOf(place)).join(''));
      const starts = Uint32Array.from({ length: count }, (_, place) => (place * bytes.length) / count);
      return [
        ...sortKeySlicesInSteps(
          bytes,
          starts,
          starts.map((start) => start + bytes.length / count),
        ),
      ].length;
    };
    expect(stepsOf(['a'])).toBeGreaterThan(10);
    expect(stepsOf(['a', 'b'])).toBeGreaterThan(20);
  });

  describe.each([
    ['that differ soon', (number: number) => `user:${number}`],
    ['of two tenants', (number: number) => `${number % 2}/orders/2026/${number}`],
    ['of which every level parts few', (number: number) => '12345678/'.repeat(Math.min(number, 12)) + number],
    [
      'of which only the last shares little',
      (number: number, isLast: boolean) => (isLast ? 'u~' : `user:${number}`),
    ],
    [
      'of which only the last differs in some bits',
      (number: number, isLast: boolean) => `${number % 2}${isLast ? '!' : 'a'}${number}`,
    ],
  ])('%s', (_, keyOf) => {
    const keysOf = (count: number, stride: number): string[] =>
      Array.from({ length: count }, (_, place) => keyOf((place * stride) % count, place === count - 1));

    function sorting(keys: readonly string[]): Steps<Uint32Array> {
      let end = 0;
      const ends = Uint32Array.from(keys, ({ length }) => (end += length));
      const starts = ends.map((keyEnd, place) => keyEnd - (keys[place] as string).length);
      return sortKeySlicesInSteps(Buffer.from(keys.join('')), starts, ends);
    }

    it('takes more steps for more keys', () => {
      const [few, many] = [2 ** 15, 2 ** 18].map((count) => [...sorting(keysOf(count, 7919))].length);
      expect(many).toBeGreaterThan(4 * (few as number));
    });

    it('is not disturbed by another sort between any two steps', () => {
      const keys = keysOf(40_000, 7919);
      const steps = sorting(keys);
      const others = keysOf(50_000, 104_729);
      let other = sorting(others);
      let step = steps.next();
      for (; step.done !== true; step = steps.next()) if (other.next().done === true) other = sorting(others);
      const expected = keys.toSorted();
      expect(step.value.findIndex((place, at) => keys[place] !== expected[at])).toBe(-1);
    });
  });

  it('that no sort by windows parts compares them in steps', () => {
    const keys = Array.from({ length: 3000 }, (_, place) =>
      `${'12345678/'.repeat(Math.min(place, 10))}${(place * 7919) % 3000}`.padEnd(96),
    );
    let [looks, most, all] = [0, 0, 0];
    const bytes = new Proxy(Buffer.from(keys.join('')), {
      get(target, name): unknown {
        all += 1;
        most = Math.max(most, ++looks);
        return Reflect.get(target, name);
      },
    });
    const starts = Uint32Array.from(keys, (_, place) => 96 * place);
    for (const _ of sortKeySlicesInSteps(
      bytes,
      starts,
      starts.map((start) => start + 96),
    ))
      looks = 0;
    expect(most).toBeLessThan(all / 4);
  });

  it('takes more steps where they share much', () => {
    const stepsOf = (shared: number): number => {
      const keys = Array.from({ length: 4000 }, (_, place) =>
        Buffer.from(`${place}`.padStart(shared + 4, '0')),
      );
      const ends = Uint32Array.from(keys, ({ length }, place) => (place + 1) * length);
      return [
        ...sortKeySlicesInSteps(
          Buffer.concat(keys),
          ends.map((end) => end - shared - 4),
          ends,
        ),
      ].length;
    };
    expect(stepsOf(4000) - stepsOf(300)).toBeGreaterThan(10);
  });

  it('of nothing is nothing', () => {
    expect([...sortKeys([])]).toEqual([]);
  });
});
