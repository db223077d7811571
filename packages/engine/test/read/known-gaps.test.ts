import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { KnownGaps } from '../../src/read/known-gaps.ts';
import { ReadTime } from '../../src/read/read-time.ts';

const KEYS = 12;
const familyOf = (number: number): Family =>
  ({ record: { number, ttlMs: 0, retainMs: 0, retainBytes: 0 } }) as Family;
const keyOf = (number: number): Uint8Array => Uint8Array.of(number);
const at = (asOf: number, latest = false): ReadTime => new ReadTime(asOf, asOf, latest);
const between = (start: number, end: number) => ({
  start: keyOf(start),
  end: end > KEYS ? undefined : keyOf(end),
});

it('a key has the floor of the last gap that was noted over it, or else of the last that met a later one', async () => {
  const note = fc.tuple(fc.nat(2), fc.nat(KEYS), fc.integer({ min: 1, max: KEYS }), fc.nat(9), fc.boolean());
  await fc.assert(
    fc.property(fc.array(note, { maxLength: 20 }), fc.nat(9), (notes, asOf) => {
      const gaps = new KnownGaps(1e6, 0);
      const floors = [0, 1, 2].map(() => Array<number | undefined>(KEYS + 1).fill(undefined));
      const behind = structuredClone(floors);
      for (const [family, start, count, time, latest] of notes) {
        gaps.note(familyOf(family), at(time, latest), between(start, start + count));
        const met = floors[family]?.slice(start, start + count) ?? [];
        const layer = met.every((floor = 0) => floor <= time) ? floors : behind;
        layer[family]?.fill(time, start, start + count);
      }
      for (const [family, row] of floors.entries()) {
        const found = row.map((_, key) => gaps.find(familyOf(family), at(asOf), keyOf(key))?.floor);
        const isOfUse = (floor?: number): boolean => floor !== undefined && floor <= asOf;
        expect(found).toEqual(row.map((floor, key) => [floor, behind[family]?.[key]].find(isOfUse)));
      }
    }),
    { numRuns: 2000 },
  );
});

it('those go first that were noted longest ago', () => {
  const gaps = new KnownGaps(1500, 0);
  for (const key of [0, 2, 4, 0, 6]) gaps.note(familyOf(0), at(1), between(key, key + 1));
  const kept = [0, 2, 4, 6].filter((key) => gaps.find(familyOf(0), at(1), keyOf(key)) !== undefined);
  expect(kept).toEqual([0, 4, 6]);
});

it.each([
  [{ retainMs: 1 }, false],
  [{ retainBytes: 1 }, false],
  [{ ttlMs: 1, merge: 'append' }, false],
  [{ ttlMs: 1 }, true],
  [{ merge: 'append' }, true],
])('a family with %o has gaps: %s', (options, hasGaps) => {
  const gaps = new KnownGaps(1e6, 0);
  const family = { record: { ...familyOf(0).record, ...options } } as Family;
  gaps.note(family, at(1), between(2, 4));
  expect(gaps.find(family, at(1), keyOf(3)) !== undefined).toBe(hasGaps);
});

it('bounds are copies', () => {
  const gaps = new KnownGaps(1e6, 0);
  const interval = between(2, 4);
  gaps.note(familyOf(0), at(1), interval);
  interval.start.fill(0);
  interval.end?.fill(9);
  expect(gaps.find(familyOf(0), at(1), keyOf(3))).toMatchObject(between(2, 4));
});

it('a gap is of no use to a read of an earlier time, nor to one for which less has expired', () => {
  const gaps = new KnownGaps(1e6, 0);
  gaps.note(familyOf(0), new ReadTime(5, 8, true), between(2, 4));
  const floorAt = (asOf: number, expiryAt: number) =>
    gaps.find(familyOf(0), new ReadTime(asOf, expiryAt, true), keyOf(3))?.floor;
  expect([floorAt(4, 9), floorAt(6, 7), floorAt(5, 8)]).toEqual([undefined, undefined, 5]);
});
