/** Reads of keys that are written again and again: what they read does not grow with the versions. */
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

const KEYS = ['a', 'b', 'c'];
const COMMITS = 200;
const VALUE_BYTES = 50_000;
const RUNS = 5;

it.each(['delta', 'history'])('a scan passes over the blocks of old versions in %s', async (tier) => {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    time: 'external',
    tuning: { threads: 0, baseBytes: 2 ** 30, deltaRuns: RUNS, headFileBytes: 0 },
  };
  const writer = await open('memory:', options);
  for (let timestamp = 1; timestamp <= COMMITS; timestamp += 1) {
    const rows = KEYS.map((key, at) => ({ key, value: noise(at * COMMITS + timestamp, VALUE_BYTES) }));
    await writer.write(
      rows.map((row) => ({ type: 'put', ...row })),
      { timestamp },
    );
    // Every run costs a scan some blocks: which ones there are must not depend on how far merges have come.
    await expect
      .poll(async () => (await writer.stats()).totals.delta.runs, { interval: 1, timeout: 60_000 })
      .toBeLessThanOrEqual(RUNS);
  }
  if (tier === 'history') await writer.compact();
  await writer.close();

  for (const reverse of [false, true]) {
    for (const asOf of [COMMITS, COMMITS / 2, 1]) {
      const store = await open('memory:', { ...options, compaction: 'manual', cacheBytes: 0 });
      const scan = async (): Promise<string[]> => {
        const found: string[] = [];
        for await (const row of store.scan({ asOf, reverse }))
          found.push(`${text(row.key)}@${row.timestamp}`);
        return found.sort();
      };
      // The first one opens the files.
      await scan();
      const before = backends.objects.counters.bytesGot;
      expect(await scan()).toEqual(KEYS.map((key) => `${key}@${asOf}`));
      expect(backends.objects.counters.bytesGot - before).toBeLessThan(
        (KEYS.length * COMMITS * VALUE_BYTES) / 4,
      );
      await store.close();
    }
  }
});

it('a scan of the past loads no block of rows that came later', async () => {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    time: 'external',
    compaction: 'manual',
    tuning: { threads: 0, blockBytes: 4096, moveBytes: 2 ** 30 },
  };
  const keyOf = (timestamp: number, at: number): string => `${1000 + timestamp}/${at}`;
  const writer = await open('memory:', options);
  for (let timestamp = 1; timestamp <= COMMITS; timestamp += 1) {
    const keys = Array.from({ length: 10 }, (_, at) => keyOf(timestamp, at));
    await writer.write(
      keys.map((key) => ({ type: 'put', key, value: noise(timestamp, 1000) })),
      { timestamp },
    );
  }
  await writer.compact();
  await writer.close();

  await using store = await open('memory:', { ...options, cacheBytes: 0 });
  await store.get(keyOf(1, 0));
  for (const asOf of [1, 7, COMMITS / 2]) {
    const before = backends.objects.counters.bytesGot;
    const newest = await store.scan({ asOf, reverse: true, limit: 1 }).next();
    expect(text(newest.value?.key)).toBe(keyOf(asOf, 9));
    expect(await rowsOf(store.scan({ asOf, gte: keyOf(asOf, 0) }))).toHaveLength(10);
    expect(backends.objects.counters.bytesGot - before).toBeLessThan(12 * 4096);
  }
});

describe('a read of the past, however many files of History ended later', () => {
  const [WINDOWS, BORN] = [40, 10];
  const timeOf = (window: number): number => 1000 * (window + 1);

  /** Returns a store in which `busy` was written in every window, and `late` from {@link BORN} on. */
  async function withHistory(): Promise<OpenOptions & ReturnType<typeof newBackends>> {
    const options = {
      ...newBackends(),
      time: 'external',
      compaction: 'manual',
      tuning: { threads: 0, headFileBytes: 0, historyBucketMs: 1 },
    } as const;
    await using writer = await open('memory:', options);
    // Every file has a row that is as old as the store, and the later it ends, the lower its bound.
    const lasting = Array.from({ length: WINDOWS }, (_, window) => `a${2 * WINDOWS - window}`);
    for (let window = 0; window < WINDOWS; window += 1) {
      const keys = window === 0 ? [...lasting] : [lasting[window] as string];
      keys.push('busy', 'z', ...(window < BORN ? [] : ['late']));
      await writer.write(
        keys.map((key) => ({ type: 'put', key, value: `${window}` })),
        { timestamp: timeOf(window) },
      );
    }
    await writer.compact();
    return options;
  }

  it('opens Current, the one that ended next, and one ahead', async () => {
    const options = await withHistory();
    for (let window = 0; window < WINDOWS; window += 1) {
      const read = new Set<string>();
      const objects = hookedObjects(options.objects, (call, key) => {
        if (call === 'get' && key.startsWith('sst/')) read.add(key);
        return undefined;
      });
      await using store = await open('memory:', { ...options, objects });
      expect(text(await store.get('busy', { asOf: timeOf(window) }))).toBe(`${window}`);
      expect(read.size).toBeLessThanOrEqual(3);
    }
  });

  it('ends with the first that has a later version of a key that had none yet', async () => {
    const options = await withHistory();
    // As far away as a bucket: of what is near, a read takes its own rows alone.
    const objects = hookedObjects(options.objects, () => undefined);
    await using store = await open('memory:', { ...options, objects, cacheBytes: 0 });
    const requests = async (): Promise<number> => (await store.stats()).objects.gets;
    // That opens all files.
    await store.get('missing', { asOf: timeOf(0) });
    for (let window = 0; window < WINDOWS; window += 1) {
      const before = await requests();
      const value = await store.get('late', { asOf: timeOf(window) });
      expect(text(value)).toBe(window < BORN ? undefined : `${window}`);
      expect((await requests()) - before).toBeLessThanOrEqual(window < BORN ? 2 : 3);
    }
  });
});
