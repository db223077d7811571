import { seededRandom } from '@clortho/base';
import { NEVER } from '@clortho/sst';
import { describe, expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { RecentKeys } from '../../src/read/recent-keys.ts';
import { text } from '../support/answers.ts';

describe('keys that were written lately', () => {
  it('are never overlooked, and most others are told apart', () => {
    for (let seed = 1; seed <= 20; seed += 1) {
      const random = seededRandom(seed);
      const recent = new RecentKeys(1024);
      const written = new Map<number, number>();
      // Two times run beside each other, as those of two shards do.
      const times = [0, 1000];
      for (let step = 0; step < 3000; step += 1) {
        const which = random.uint32() % 2;
        const timestamp = (times[which] as number) + (random.uint32() % 3);
        times[which] = timestamp;
        const key = random.uint32() % 5000;
        const [low, high] = hashOf(key);
        recent.add(low, high, timestamp);
        written.set(key, Math.max(written.get(key) ?? 0, timestamp));
        const other = random.uint32() % 5000;
        const upTo = recent.writtenUpTo(...hashOf(other));
        expect(written.get(other) ?? 0).toBeLessThanOrEqual(upTo);
      }
      const unknown = Array.from({ length: 1000 }, (_, index) =>
        recent.writtenUpTo(...hashOf(10_000 + index)),
      );
      expect(unknown.filter((upTo) => upTo === NEVER).length).toBeLessThan(50);
    }
  });

  it('take no room when they are written again', () => {
    const recent = new RecentKeys(1024);
    for (let timestamp = 1; timestamp <= 10_000; timestamp += 1)
      recent.add(...hashOf(timestamp % 100), timestamp);
    const unwritten = othersOf(recent);
    expect(unwritten.filter((upTo) => upTo === 0).length).toBeGreaterThan(0.99 * unwritten.length);
  });

  it('are told from the last commits, even those that the large filters mistake', () => {
    const recent = new RecentKeys(64 * 1024);
    // The newer of the large filters is nearly full.
    for (let key = 0; key < 16_000; key += 1) recent.add(...hashOf(key), 1 + key);
    const mistaken = othersOf(recent).filter((upTo) => upTo > 0);
    expect(mistaken.length).toBeGreaterThan(100);
    expect(mistaken.filter((upTo) => upTo === NEVER).length).toBeLessThan(0.05 * mistaken.length);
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
  return Array.from({ length: 50_000 }, (_, index) => recent.writtenUpTo(...hashOf(100_000 + index)));
}

function hashOf(key: number): [number, number] {
  const low = Math.imul(key + 1, 0x9e3779b1);
  return [low ^ (low >>> 15), Math.imul(low ^ (low >>> 13), 0x85ebca6b)];
}
