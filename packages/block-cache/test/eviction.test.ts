import { type Random, randomBelow, randomFraction, seededRandom } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { blockCache } from '../src/index.ts';

const blocksMax = 500;

describe('eviction', () => {
  it('deletes a range that ends beyond the last exact integer', () => {
    const cache = blockCache<number>({ bytesMax: 20, weigh: () => 1 });
    for (const key of [1, 2, 3, 4, Number.MAX_SAFE_INTEGER]) cache.set(key, 0);
    cache.deleteRange(Number.MAX_SAFE_INTEGER, 2 ** 53 + 2);
    expect([cache.get(4), cache.get(Number.MAX_SAFE_INTEGER)]).toEqual([0, undefined]);
  });

  it('keeps a twice-read block while once-read blocks stream through', () => {
    const cache = blockCache<number>({ bytesMax: 20, weigh: () => 1 });
    cache.set(-1, 0);
    cache.get(-1);
    cache.get(-1);
    for (let key = 0; key < 1000; key += 1) cache.set(key, key);
    expect(cache.get(-1)).toBe(0);
    expect(cache.stats()).toMatchObject({ entries: 20, evictions: 981 });
  });

  it('leaves a block that was pinned on probation, or protected, as it was', () => {
    const cache = blockCache<number>({ bytesMax: 20, weigh: () => 1 });
    cache.set(-1, 0);
    cache.protect(-1);
    cache.pin(-1)?.();
    cache.set(-2, 0);
    const releaseLater = cache.pin(-2);
    expect(cache.isProtected(-2)).toBe(false);
    cache.protect(-2);
    releaseLater?.();
    for (let key = 0; key < 1000; key += 1) {
      cache.set(key, key);
      for (const release of [cache.pin(key), cache.pin(key)]) release?.();
    }
    expect([-1, -2, 999].map((key) => cache.isProtected(key))).toEqual([true, true, false]);
  });

  it('lets a loop over many light blocks take the place of a few heavy ones that were used once upon a time', () => {
    const cache = blockCache<number>({ bytesMax: 1000, weigh: (weight) => weight });
    for (let key = -1; key >= -20; key -= 1) {
      cache.set(key, 50);
      cache.protect(key);
    }
    const missesOfLoop = (): number =>
      Array.from({ length: 600 }, (_, key) => key).filter(
        (key) => cache.get(key) === undefined && cache.set(key, 1) === undefined,
      ).length;
    expect(Array.from({ length: 4 }, missesOfLoop).at(-1)).toBe(0);
  });

  it('does not pass all of a large cache for one block, although each was used', () => {
    const blocks = 50_000;
    const cache = blockCache<number>({ bytesMax: blocks, weigh: () => 1 });
    for (let key = 0; key < blocks; key += 1) {
      cache.set(key, key);
      for (let use = 0; use < 3; use += 1) cache.get(key);
    }
    for (let key = 1; key <= 20; key += 1) cache.set(-key, 0);
    const gone = Array.from({ length: blocks }, (_, key) => key).filter((key) => !cache.has(key));
    // The first miss has spared so many, and no more.
    expect(gone).toContain(16_384);
    expect(cache.stats()).toMatchObject({ entries: blocks, evictions: 20 });
    cache.set(16_384, 0);
    expect(cache.isProtected(16_384)).toBe(true);
  });

  it('follows its budget down and up, and keeps what is used or pinned', () => {
    const cache = blockCache<number>({ bytesMax: 30, weigh: () => 1 });
    for (let key = 0; key < 20; key += 1) cache.set(key, key);
    let recalls = 0;
    cache.lend(1, () => (recalls += 1));
    cache.resize(25);
    expect(recalls).toBe(1);
    cache.pin(0);
    for (const key of [1, 1]) cache.get(key);
    cache.resize(5);
    expect([cache.get(0), cache.get(1)]).toEqual([0, 1]);
    expect(() => cache.resize(0)).toThrow(/pinned=1/);
    expect(() => cache.resize(1.5)).toThrow(/integer/);
    expect(cache.stats()).toMatchObject({ bytes: 5, bytesMax: 5 });
    cache.resize(50);
    for (let key = 100; key < 200; key += 1) cache.set(key, key);
    expect(cache.stats()).toMatchObject({ bytes: 50, bytesMax: 50 });
  });

  it('does not take a look whether a block is there for a use of it', () => {
    const cache = blockCache<number>({ bytesMax: 20, weigh: () => 1 });
    cache.set(-1, 0);
    expect(cache.has(-1) && cache.has(-1) && cache.has(-1)).toBe(true);
    for (let key = 0; key < 20; key += 1) cache.set(key, key);
    expect(cache.has(-1)).toBe(false);
    expect(cache.stats()).toMatchObject({ hits: 0, misses: 0 });
  });

  it('brings a block that comes back soon straight to the main queue', () => {
    const cache = blockCache<number>({ bytesMax: 20, weigh: () => 1 });
    for (let key = 0; key < 21; key += 1) cache.set(key, key);
    expect(cache.get(0)).toBeUndefined();
    cache.set(0, 0);
    for (let key = 100; key < 200; key += 1) cache.set(key, key);
    expect(cache.get(0)).toBe(0);
  });

  it('forgets evicted keys when it may remember none', () => {
    const cache = blockCache<number>({ bytesMax: 20, weigh: () => 1, ghostEntriesMax: 0 });
    for (let key = 0; key < 21; key += 1) cache.set(key, key);
    cache.set(0, 0);
    for (let key = 100; key < 200; key += 1) cache.set(key, key);
    expect(cache.get(0)).toBeUndefined();
  });

  it('lets unused blocks of the main queue go in the end', () => {
    const cache = blockCache<number>({ bytesMax: 20, weigh: () => 1 });
    const readTwice = (key: number): void => {
      cache.set(key, key);
      cache.get(key);
      cache.get(key);
    };
    for (let key = 0; key < 20; key += 1) readTwice(key);
    for (let key = 100; key < 200; key += 1) readTwice(key);
    for (let key = 0; key < 20; key += 1) expect(cache.get(key)).toBeUndefined();
  });

  it.each([false, true])(
    'serves more of a zipf workload than least-recently-used does: scans=%s',
    (scans) => {
      const cache = blockCache<number>({ bytesMax: blocksMax, weigh: () => 1 });
      const ours = hitShare(20_260, scans, (key) => {
        if (cache.get(key) !== undefined) return true;
        cache.set(key, key);
        return false;
      });
      const theirs = hitShare(20_260, scans, lruTouch(blocksMax));
      expect(ours).toBeGreaterThan(theirs + 0.05);
    },
  );
});

/** Point reads, zipf over 5,000 blocks (theta 0.99), which `scans` of 2,000 fresh blocks may break; the share of point hits. */
function hitShare(seed: number, scans: boolean, touch: (key: number) => boolean): number {
  const random = seededRandom(seed);
  const zipf = zipfSampler(random, 5_000, 0.99);
  let hits = 0;
  let reads = 0;
  let scanKey = 1_000_000;
  for (let round = 0; round < 40; round += 1) {
    for (let read = 0; read < 2_000; read += 1) {
      reads += 1;
      if (touch(zipf())) hits += 1;
    }
    const scanned = scans ? 1_500 + randomBelow(random, 1_000) : 0;
    for (let block = 0; block < scanned; block += 1) touch((scanKey += 1));
  }
  return hits / reads;
}

function zipfSampler(random: Random, items: number, theta: number): () => number {
  const cumulative = new Float64Array(items);
  let total = 0;
  for (let rank = 0; rank < items; rank += 1) {
    total += 1 / (rank + 1) ** theta;
    cumulative[rank] = total;
  }
  return () => {
    const target = randomFraction(random) * total;
    let low = 0;
    let high = items - 1;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((cumulative[middle] ?? 0) < target) low = middle + 1;
      else high = middle;
    }
    return low;
  };
}

function lruTouch(entriesMax: number): (key: number) => boolean {
  const order = new Map<number, true>();
  return (key) => {
    const hit = order.delete(key);
    order.set(key, true);
    if (order.size > entriesMax) for (const oldest of order.keys()) return order.delete(oldest) && hit;
    return hit;
  };
}
