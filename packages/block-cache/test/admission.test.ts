/** Which values are worth making: all while there is room, then those that are asked for again soon. */
import { expect, it } from 'vitest';
import { type BlockCache, blockCache } from '../src/index.ts';
import { hash } from '../src/key-table.ts';

const VALUES = 4096;
const NEW = 2 ** 40;

function cacheWith(values: number): BlockCache<number> {
  const cache = blockCache<number>({ bytesMax: VALUES, weigh: () => 1 });
  for (let key = 0; key < values; key += 1) cache.set(key, key);
  return cache;
}

it('admits everything while there is room for twice the weight', () => {
  const cache = cacheWith(VALUES - 10);
  expect(cache.admits(NEW, 5)).toBe(true);
  expect(cache.admits(NEW, 6)).toBe(false);
});

it('admits a key the second time, and changes nothing by being asked', () => {
  const cache = cacheWith(VALUES);
  const before = cache.stats();
  expect([cache.admits(NEW, 1), cache.admits(NEW, 1)]).toEqual([false, true]);
  expect(cache.stats()).toEqual(before);
});

it('admits what is there, or on its way', async () => {
  const cache = cacheWith(VALUES);
  const loading = cache.load(NEW, async () => 1);
  expect([cache.admits(NEW, 1), cache.admits(VALUES - 1, 1)]).toEqual([true, true]);
  await loading;
});

it('takes no key for another one, not even 0 for none', () => {
  const cache = blockCache<number>({ bytesMax: 0, weigh: () => 1 });
  const keys = Array.from({ length: 10_000 }, (_, key) => (key % 100) * 2 ** 32 + Math.floor(key / 100));
  expect(keys.filter((key) => cache.admits(key, 1))).toEqual([]);
});

it.each([
  { between: VALUES / 64, least: 0.8, most: 1 },
  { between: 2 * VALUES, least: 0, most: 0.05 },
])('admits $least to $most of the keys that come back after $between others', ({ between, least, most }) => {
  const cache = cacheWith(VALUES);
  const round = () => Array.from({ length: between }, (_, key) => cache.admits(NEW + key, 1));
  round();
  const share = round().filter(Boolean).length / between;
  expect(share).toBeGreaterThanOrEqual(least);
  expect(share).toBeLessThanOrEqual(most);
});

it.each([2, 400, 3000])(
  'comes to hold %i values that are read in turns, whatever it was full of',
  (count) => {
    const cache = cacheWith(VALUES);
    // Those of a pair have one place.
    const partner = (key: number): boolean => ((hash(key) ^ hash(NEW)) & 0xffff) === 0;
    const keys = Array.from({ length: count }, (_, key) => NEW + key);
    if (count === 2) while (!partner(keys[1] as number)) keys[1] = (keys[1] as number) + 1;
    for (let round = 0; round < 30; round += 1)
      for (const key of keys) if (cache.get(key) === undefined && cache.admits(key, 1)) cache.set(key, key);
    expect(keys.filter((key) => !cache.has(key)).length).toBeLessThanOrEqual(count / 100);
  },
);
