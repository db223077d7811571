import { hashWords, seededRandom } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { RecentKeys } from '../../src/read/recent-keys.ts';
import { text } from '../support/answers.ts';

/** A table of this size has 32,768 entries. */
const BYTES = 64 * 1024;

describe('keys that were written lately', () => {
  it('are never overlooked, whatever the hashes and the order of timestamps', async () => {
    const given = fc.record({
      seed: fc.nat(),
      bytes: fc.constantFrom(0, 16, 64, 1024, 4096),
      keys: fc.constantFrom(3, 40, 600, 5000),
      // With few bits, keys share their buckets or their tags.
      lowBits: fc.constantFrom(1, -1),
      highBits: fc.constantFrom(3 << 30, -1),
    });
    await fc.assert(
      fc.property(given, ({ seed, bytes, keys, lowBits, highBits }) => {
        const random = seededRandom(seed);
        const recent = new RecentKeys(bytes);
        const hashes = Array.from({ length: keys }, (): [number, number] => [
          random.uint32() & lowBits,
          random.uint32() & highBits,
        ]);
        const written = new Array<number>(keys).fill(0);
        // Two times run beside each other, as those of two shards do.
        const times = [2 ** 52, 2 ** 52 + 1000];
        for (let round = 0; round < 20; round += 1) {
          for (let step = 0; step < 300; step += 1) {
            const timestamp = ((times[random.uint32() % 2] as number) += random.uint32() % 3);
            const key = random.uint32() % (step % 2 === 0 ? keys : 3);
            recent.add(...(hashes[key] as [number, number]), timestamp);
            written[key] = Math.max(written[key] as number, timestamp);
          }
          const isKept = hashes.every((hash, key) => (written[key] as number) <= recent.writtenUpTo(...hash));
          expect(isKept).toBe(true);
        }
      }),
    );
  });

  it('are told from those that were written a little later, and from all others', () => {
    const recent = new RecentKeys(BYTES);
    const count = 200_000;
    for (let key = 1; key <= count; key += 1) recent.add(...hashOf(key), key);
    for (const age of [1000, 4000, 12_000]) {
      const keys = Array.from({ length: 500 }, (_, index) => count - age - index);
      const late = keys.filter((key) => recent.writtenUpTo(...hashOf(key)) > key + 256 + (count - key) / 4);
      expect(late.length).toBeLessThan(0.03 * keys.length);
    }
    // What delta would have, were it an eighth of the entries.
    const others = othersOf(recent);
    expect(others.filter((upTo) => upTo > count - 4096).length).toBeLessThan(0.005 * others.length);
  });

  it('take no room when they are written again', () => {
    const recent = new RecentKeys(BYTES);
    for (let timestamp = 1; timestamp <= 100_000; timestamp += 1)
      recent.add(...hashOf(timestamp % 1000), timestamp);
    const others = othersOf(recent);
    expect(others.filter((upTo) => upTo === 0).length).toBeGreaterThan(0.999 * others.length);
  });

  it('leave buckets that have room saying that nothing else was written, however often epochs are merged', () => {
    const recent = new RecentKeys(BYTES);
    const count = 45_000;
    const countUnwritten = (): number => othersOf(recent).filter((upTo) => upTo === 0).length;
    for (let key = 1; key <= count; key += 1) recent.add(...hashOf(key), key);
    const before = countUnwritten();
    for (let key = 1; key <= count; key += 1) recent.add(...hashOf(key), count + key);
    expect(before).toBeGreaterThan(5000);
    expect(countUnwritten()).toBe(before);
  });

  it('stay as old as they are while others are written again and again', () => {
    const recent = new RecentKeys(BYTES);
    const count = 100_000;
    for (let key = 1; key <= count; key += 1) recent.add(...hashOf(key), key);
    for (let step = 1; step <= 5 * count; step += 1) recent.add(...hashOf(step % 2000), count + step);
    const others = othersOf(recent);
    expect(others.filter((upTo) => upTo > count).length).toBeLessThan(0.003 * others.length);
  });

  it('keep their reads from delta once their writes have gone into base', async () => {
    const store = await open('memory:', {
      cacheBytes: 16 * 2 ** 20,
      compaction: 'manual',
      tuning: { threads: 0 },
    });
    const keys = Array.from({ length: 1000 }, (_, index) => `k${index}`);
    const putAll = (some: readonly string[]): Promise<unknown> =>
      store.write(some.map((key) => ({ type: 'put', key, value: key })));
    const keysAround = keys.map((key, index) => (index % 2 === 0 ? 'a' : 'z') + key);
    // Nobody is told of the first commit.
    for (const some of [keysAround, keys, keysAround]) await putAll(some);
    await store.compact();
    for (let run = 0; run < 8; run += 1) await putAll(keysAround);
    const before = (await store.stats()).openFiles.hits;
    for (const key of keys) expect(text(await store.get(key))).toBe(key);
    expect((await store.stats()).openFiles.hits - before).toBeLessThan(1.1 * keys.length);
    await store.close();
  });

  it('keep reads of other keys from the runs that came since', async () => {
    const store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
    const put = (key: string, value: string): Promise<unknown> =>
      store.write([
        { type: 'put', key: 'a', value },
        { type: 'put', key, value },
        { type: 'put', key: 'z', value },
      ]);
    await put('k', 'old');
    for (let run = 0; run < 20; run += 1) await put('other', `${run}`);
    const before = (await store.stats()).openFiles.hits;
    expect(text(await store.get('k'))).toBe('old');
    expect((await store.stats()).openFiles.hits - before).toBeLessThan(5);
    await store.close();
  });
});

/** Returns what is said of keys that were never written. */
function othersOf(recent: RecentKeys): number[] {
  return Array.from({ length: 50_000 }, (_, index) => recent.writtenUpTo(...hashOf(1_000_000 + index)));
}

function hashOf(key: number): [number, number] {
  const hash = { low: 0, high: 0 };
  hashWords(new DataView(Uint32Array.of(key).buffer), 0, 4, hash);
  return [hash.low | 0, hash.high | 0];
}
