import { compareBytes, encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { NEVER, NO_FRAGMENT, NO_RANGE_DELETE, type RangeDelete, RangeDeleteIndex } from '../../src/index.ts';

const bytes = fc.uint8Array({ maxLength: 2, max: 3 });
const rangeDelete = fc
  .tuple(bytes, bytes, fc.nat({ max: 20 }))
  .map(([start, end, timestamp]): RangeDelete => ({ start, end, timestamp }));

function covers(range: RangeDelete, key: Uint8Array): boolean {
  return compareBytes(range.start, key) <= 0 && compareBytes(key, range.end) < 0;
}

describe('RangeDeleteIndex', () => {
  it('finds what a look at every range delete finds', async () => {
    await fc.assert(
      fc.property(
        fc.array(rangeDelete, { maxLength: 12 }),
        fc.array(bytes),
        fc.nat({ max: 21 }),
        (ranges, keys, at) => {
          const index = RangeDeleteIndex.of(ranges);
          for (const key of keys) {
            const timestamps = ranges.filter((range) => covers(range, key)).map((range) => range.timestamp);
            const fragment = index?.locate(key, 0, key.length) ?? NO_FRAGMENT;
            const newest = Math.max(NO_RANGE_DELETE, ...timestamps.filter((timestamp) => timestamp <= at));
            const oldest = Math.min(NEVER, ...timestamps.filter((timestamp) => timestamp > at));
            expect(index?.newestAt(fragment, at) ?? NO_RANGE_DELETE).toBe(newest);
            expect(index?.newestCovering(key, at) ?? NO_RANGE_DELETE).toBe(newest);
            expect(index?.oldestAfter(fragment, at) ?? NEVER).toBe(oldest);
          }
        },
      ),
    );
  });

  it('tells how far keys are covered alike, and how far without a hole', async () => {
    // All that bounds can be, and one between any two.
    const digits = [0, 1, 2, 3];
    const keys = [
      [],
      ...digits.flatMap((a) => [
        [a],
        ...digits.flatMap((b) => [
          [a, b],
          [a, b, 0],
        ]),
      ]),
    ].map((key) => Uint8Array.from(key));
    const times = fc.nat({ max: 21 });
    await fc.assert(
      fc.property(
        fc.array(rangeDelete, { maxLength: 12 }),
        fc.nat(keys.length - 1),
        times,
        times,
        fc.constantFrom<(1 | -1)[]>(1, -1),
        (ranges, place, after, asOf, direction) => {
          const index = RangeDeleteIndex.of(ranges);
          if (index === undefined) return;
          const key = keys[place] as Uint8Array;
          const bounds = ranges
            .filter(({ start, end }) => compareBytes(start, end) < 0)
            .flatMap(({ start, end }) => [start, end]);
          expect(index.boundAbove(key, 0, key.length)).toEqual(
            bounds.sort(compareBytes).find((bound) => compareBytes(bound, key) > 0),
          );
          expect(index.boundBelow(key, 0, key.length)).toEqual(
            bounds.findLast((bound) => compareBytes(bound, key) <= 0),
          );

          const newest = keys.map((other) => index.newestCovering(other, asOf));
          const cover = index.coverFrom(key, direction, after, asOf);
          expect(cover !== undefined).toBe((newest[place] as number) > after);
          if (cover === undefined) return;
          const inside = keys.map((other) => covers(cover, other));
          expect(cover.timestamp).toBe(Math.min(...newest.filter((_, at) => inside[at])));
          expect(cover.timestamp).toBeGreaterThan(after);
          let beyond = place;
          while (inside[beyond] === true) beyond += direction;
          expect(newest[beyond] ?? after).toBeLessThanOrEqual(after);
        },
      ),
      { numRuns: 2000 },
    );
  });

  it('covers all that a queue has trimmed in one go, however often it has', () => {
    const keyOf = (number: number): Uint8Array => Uint8Array.of(number >> 8, number);
    const trims = Array.from({ length: 10_000 }, (_, at) => ({
      start: keyOf(0),
      end: keyOf(at + 1),
      timestamp: at + 1,
    }));
    const index = RangeDeleteIndex.of(trims);
    expect(index?.coverFrom(keyOf(0), 1, 0, 9000)).toEqual(trims[8999]);
    expect(index?.coverFrom(keyOf(8999), -1, 0, 9000)).toEqual(trims[8999]);
  });

  it('answers an ascending scan as it answers single look-ups', () => {
    const ranges = Array.from({ length: 50 }, (_, index) => ({
      start: Uint8Array.of(index),
      end: Uint8Array.of(index + 1 + (index % 7)),
      timestamp: index,
    }));
    const scanned = RangeDeleteIndex.of(ranges) as RangeDeleteIndex;
    for (let key = 0; key < 70; key += 1) {
      const single = RangeDeleteIndex.of(ranges) as RangeDeleteIndex;
      const bytesOfKey = Uint8Array.of(key);
      expect(scanned.newestCovering(bytesOfKey, NEVER)).toBe(single.newestCovering(bytesOfKey, NEVER));
    }
  });

  it('holds 20,000 nested ranges without copying timestamps into every fragment', () => {
    const key = (index: number): Uint8Array => encodeUtf8(String(index).padStart(6, '0'));
    const ranges = Array.from({ length: 20_000 }, (_, index) => ({
      start: encodeUtf8(''),
      end: key(index + 1),
      timestamp: index + 1,
    }));
    const index = RangeDeleteIndex.of(ranges) as RangeDeleteIndex;
    expect(index.newestCovering(key(0), NEVER)).toBe(20_000);
    expect(index.newestCovering(key(19_999), NEVER)).toBe(20_000);
    expect(index.newestCovering(key(10_000), 10_000)).toBe(NO_RANGE_DELETE);
    expect(index.oldestAfter(index.locate(key(10_000), 0, 6), 0)).toBe(10_001);
  });

  it('is absent when nothing is deleted', () => {
    expect(RangeDeleteIndex.of([])).toBeUndefined();
    expect(
      RangeDeleteIndex.of([{ start: encodeUtf8('b'), end: encodeUtf8('b'), timestamp: 1 }]),
    ).toBeUndefined();
  });
});
