/** Range deletes in several indexes: they answer as one index of all does, and the indexes are few. */
import { systemClock } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { RangeDelete } from '@clortho/sst';
import { RangeDeleteIndex } from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import type { Tables } from '../../src/cache/tables.ts';
import { RangeDeleteUnion } from '../../src/read/range-delete-union.ts';
import { loadRangeDeletes, rangeDeletesOf } from '../../src/read/range-deletes.ts';

const KEYS = 24;
const keyOf = (number: number): Uint8Array => Uint8Array.of(number >>> 8, number & 255);

it('a union covers as far as one index does, and claims no later deletion than there was', async () => {
  const range = fc
    .tuple(fc.nat(KEYS), fc.integer({ min: 1, max: 4 }), fc.integer({ min: 1, max: 9 }))
    .map(([start, width, timestamp]) => ({ start: keyOf(start), end: keyOf(start + width), timestamp }));
  const parts = fc.array(fc.array(range, { minLength: 1 }), { minLength: 2, maxLength: 4 });
  const property = fc.property(parts, fc.nat(3), fc.nat(10), (lists, after, asOf) => {
    const whole = RangeDeleteIndex.of(lists.flat()) as RangeDeleteIndex;
    const union = new RangeDeleteUnion(lists.map((list) => RangeDeleteIndex.of(list) as RangeDeleteIndex));
    for (let number = 0; number <= KEYS; number += 1) {
      const key = keyOf(number);
      for (const bound of ['boundAbove', 'boundBelow'] as const)
        expect(union[bound](key, 0, key.length)).toEqual(whole[bound](key, 0, key.length));
      for (const direction of [1, -1] as const) {
        const edge = direction === 1 ? 'end' : 'start';
        const cover = union.coverFrom(key, direction, after, asOf);
        expect(cover?.[edge]).toEqual(whole.coverFrom(key, direction, after, asOf)?.[edge]);
        if (cover === undefined) continue;
        for (let at = cover.start[1] as number; at < (cover.end[1] as number); at += 1)
          expect(whole.newestCovering(keyOf(at), asOf)).toBeGreaterThanOrEqual(cover.timestamp);
      }
    }
  });
  await fc.assert(property);
});

it('many files have few indexes, and each range delete goes into few', async () => {
  const [FILES, EACH] = [400, 64];
  const rangeDeletes = Array.from({ length: EACH }, (_, at): RangeDelete => {
    return { start: keyOf(2 * at), end: keyOf(2 * at + 1), timestamp: 1 };
  });
  const tables = {
    openings: { open: () => Promise.resolve({ rangeDeletesBy: () => [rangeDeletes] }) },
    clock: systemClock,
  } as unknown as Tables;
  const of = vi.spyOn(RangeDeleteIndex, 'inSteps');
  const locate = vi.spyOn(RangeDeleteIndex.prototype, 'locate');
  for (let delta: FileEntry[] = []; delta.length < FILES; locate.mockClear()) {
    delta = [{ rangeDeletes: EACH, lower: keyOf(0) } as FileEntry, ...delta];
    ((await loadRangeDeletes(tables, delta)) as RangeDeleteUnion).locate(keyOf(0), 0, 2);
    expect(locate.mock.calls.length).toBeLessThanOrEqual(8);
  }
  const indexed = of.mock.calls.reduce((sum, [given]) => sum + [...given].length, 0);
  vi.restoreAllMocks();
  expect(indexed).toBeGreaterThanOrEqual(FILES * EACH);
  expect(indexed).toBeLessThan(20 * FILES * EACH);
});

it('an index is not kept when another file has taken the place of one of its own', () => {
  const fileOf = (timestamp: number): FileEntry =>
    ({ rangeDeletes: 1, lower: keyOf(0), maxTimestamp: timestamp }) as FileEntry;
  const get = ({ maxTimestamp: timestamp }: FileEntry) => ({
    rangeDeletesBy: () => [[{ start: keyOf(0), end: keyOf(1), timestamp }]],
  });
  const oldest = fileOf(1);
  for (const timestamp of [2, 3]) {
    const index = rangeDeletesOf({ get } as unknown as Tables, [fileOf(timestamp), oldest]);
    expect((index as RangeDeleteIndex).newestCovering(keyOf(0), 9)).toBe(timestamp);
  }
});
