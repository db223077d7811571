/** What scans and many keys ask of the object store: adjacent blocks in one request, more as scans go on, nothing that is in memory. */
import { getEventListeners } from 'node:events';
import { randomBelow, seededRandom, systemClock } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { type Backends, hookedObjects, newBackends, newGate } from './support/backends.ts';

const KIB = 1024;
const MIB = 1024 * KIB;
const ROWS = 30_000;
const quiet: OpenOptions = { compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0 } };

const keyOf = (row: number): string => `key/${String(row).padStart(6, '0')}`;

/** Returns backends of a store of one large file. */
async function newScene(blockBytes?: number): Promise<Backends> {
  const backends = newBackends();
  const store = await open('memory:', {
    ...quiet,
    ...backends,
    families: { default: { codec: 'none' } },
    tuning: { threads: 0, blockBytes },
  });
  await store.write(
    Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: keyOf(row), value: `${row}`.repeat(25) })),
  );
  await store.compact();
  await store.close();
  return backends;
}

/** Returns the GETs, and their bytes, of a scan of so many rows from a row on. */
async function costOf(
  store: Store,
  from: number,
  limit: number,
): Promise<{ readonly gets: number; readonly bytes: number }> {
  const before = (await store.stats()).objects;
  let count = 0;
  for await (const _ of store.scan({ gte: keyOf(from), limit })) count += 1;
  expect(count).toBe(Math.min(limit, ROWS - from));
  const after = (await store.stats()).objects;
  return { gets: after.gets - before.gets, bytes: after.bytesGot - before.bytesGot };
}

describe('a scan', () => {
  it('of cold blocks makes a handful of requests per MiB, and none the second time', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()) });
    const { totals } = await store.stats();
    expect(totals.current.files).toBe(1);
    expect(totals.current.bytes).toBeGreaterThan(3 * MIB);
    const cold = await costOf(store, 0, ROWS);
    // The tail; 32, 64, 128, 256 and 512 KiB; then 1 MiB each.
    expect(cold.gets).toBeLessThanOrEqual(6 + Math.ceil(totals.current.bytes / MIB));
    expect(cold.bytes).toBe(totals.current.bytes);
    expect(await costOf(store, 0, ROWS)).toEqual({ gets: 0, bytes: 0 });
    expect((await store.stats()).blockCache.entries).toBeGreaterThan(100);
    await store.close();
  });

  it('of few rows reads one block, and no more than twice what it needs when it goes on', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()) });
    await store.get(keyOf(0));
    expect(await costOf(store, 10_000, 10)).toMatchObject({ gets: 1 });
    const few = await costOf(store, 20_000, 4000);
    expect(few.gets).toBeLessThanOrEqual(5);
    expect(few.bytes).toBeLessThan(2 * 4000 * 145 + 64 * KIB);
    await store.close();
  });

  it.each([false, true])('reads next to nothing beyond its range: backwards=%s', async (reverse) => {
    await using store = await open('memory:', { ...quiet, ...(await newScene()) });
    await store.get(keyOf(0));
    const before = (await store.stats()).objects.bytesGot;
    expect(await rowsOf(store.scan({ gte: keyOf(10_000), lt: keyOf(19_000), reverse }))).toHaveLength(9000);
    expect((await store.stats()).objects.bytesGot - before).toBeLessThan(9000 * 145 + 3 * 33 * KIB);
  });

  it('begins small again behind blocks that are in memory', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()) });
    await costOf(store, 10_000, 5_000);
    const { bytes, gets } = await costOf(store, 0, 10_000);
    expect(bytes).toBeLessThan(3 * MIB);
    expect(gets).toBeLessThanOrEqual(7);
    const behind = await costOf(store, 0, 25_000);
    expect(behind.bytes).toBeLessThan(15_000 * 145);
    await store.close();
  });

  it('that comes together with others shares their requests', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()) });
    const { totals } = await store.stats();
    const before = (await store.stats()).objects.bytesGot;
    await Promise.all(Array.from({ length: 8 }, () => drain(store)));
    expect((await store.stats()).objects.bytesGot - before).toBeLessThan(1.5 * totals.current.bytes);
    await store.close();
  });

  it('that is left does not wait for an object store that does not answer', async () => {
    const backends = await newScene();
    const gate = newGate();
    let [isStalled, isAsked] = [false, false];
    const objects = hookedObjects(backends.objects, async (call) => {
      if (call !== 'get' || !isStalled) return;
      isAsked = true;
      await gate.wait();
    });
    const store = await open('memory:', { ...quiet, ...backends, objects });
    for await (const _ of store.scan({ limit: 10 })) continue;
    isStalled = true;
    for await (const _ of store.scan()) if (isAsked) break;
    expect(isAsked).toBe(true);
    gate.open();
    expect((await costOf(store, 0, ROWS)).gets).toBeGreaterThan(0);
    await store.close();
  });

  it('leaves nothing behind on a signal that outlives it', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()), cacheBytes: 0 });
    const { signal } = new AbortController();
    for (let scans = 0; scans < 3; scans += 1) {
      for await (const _ of store.scan({ signal })) continue;
      expect(getEventListeners(signal, 'abort')).toHaveLength(0);
    }
    await store.close();
  });

  it('that is never left leaves nothing there either', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()), cacheBytes: 0 });
    const { signal } = new AbortController();
    await store.scan({ signal }).next();
    await expect.poll(() => getEventListeners(signal, 'abort')).toEqual([]);
    await store.close();
  });

  it('of many runs reads the less ahead in each', async () => {
    const backends = newBackends();
    const [runs, rows] = [64, 40];
    const options = {
      ...quiet,
      ...backends,
      families: { default: { codec: 'none' } },
      cacheBytes: MIB,
    } as const;
    const writer = await open('memory:', options);
    const value = new Uint8Array(32 * KIB);
    for (let run = 0; run < runs; run += 1)
      await writer.write(
        Array.from({ length: rows }, (_, row) => ({ type: 'put', key: keyOf(row * runs + run), value })),
      );
    await writer.close();
    let most = 0;
    const get: typeof backends.objects.get = (key, range) => {
      most = Math.max(most, range?.length ?? 0);
      return backends.objects.get(key, range);
    };
    const store = await open('memory:', {
      ...options,
      objects: { ...hookedObjects(backends.objects, () => undefined), get },
    });
    for await (const _ of store.scan().chunks());
    // Each run has two stretches: the one that is read, and the next.
    expect(2 * most).toBeGreaterThan(128 * KIB);
    expect(2 * most * runs).toBeLessThanOrEqual(16 * MIB);
    await store.close();
  });

  it('reads less ahead while others hold much, and as much as ever when they have ended', async () => {
    const backends = newBackends();
    const [runs, rows] = [8, 160];
    const options = {
      ...quiet,
      ...backends,
      families: { default: { codec: 'none' } },
      cacheBytes: 0,
    } as const;
    const value = new Uint8Array(32 * KIB);
    await using writer = await open('memory:', options);
    for (let run = 0; run < runs; run += 1)
      await writer.write(
        Array.from({ length: rows }, (_, row) => ({ type: 'put', key: keyOf(row * runs + run), value })),
      );
    let most = 0;
    const get: typeof backends.objects.get = (key, range) => {
      most = Math.max(most, range?.length ?? 0);
      return backends.objects.get(key, range);
    };
    const objects = { ...hookedObjects(backends.objects, () => undefined), get };
    await using store = await open('memory:', { ...options, objects });
    const largestRequest = async (): Promise<number> => {
      most = 0;
      for await (const _ of store.scan({ gte: keyOf(90 * runs) }).chunks());
      return most;
    };
    const resting = Array.from({ length: 32 }, () => store.scan());
    // All of them find the files closed, and have cursors of lanes.
    await Promise.all(resting.map((scan) => scan.next()));
    for (const scan of resting) for (let row = 0; row < 50 * runs; row += 1) await scan.next();
    const beside = await largestRequest();
    expect(beside).toBeGreaterThan(200 * KIB);
    expect(beside).toBeLessThanOrEqual(256 * KIB);
    for (const scan of resting) await scan.return();
    expect(await largestRequest()).toBeGreaterThan(900 * KIB);
  });

  it('works without memory for blocks', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()), cacheBytes: 0 });
    const { totals } = await store.stats();
    expect((await costOf(store, 0, ROWS)).bytes).toBe(totals.current.bytes);
    await store.close();
  });
});

async function drain(store: Store): Promise<void> {
  for await (const _ of store.scan()) continue;
}

describe('getMany of cold keys', () => {
  /** Returns the GETs of some rows, their bytes, and how many of them were on their way at once. */
  async function costOfMany(rows: readonly number[], options: OpenOptions = {}, blockBytes?: number) {
    const { objects, registers } = await newScene(blockBytes);
    let [waiting, atOnce] = [0, 0];
    const slow = hookedObjects(objects, async () => {
      atOnce = Math.max(atOnce, (waiting += 1));
      await systemClock.sleep(1);
      waiting -= 1;
    });
    const store = await open('memory:', { ...quiet, objects: slow, registers, ...options });
    await store.get(keyOf(ROWS - 1));
    const before = (await store.stats()).objects;
    const values = await store.getMany(rows.map(keyOf));
    const after = (await store.stats()).objects;
    await store.close();
    expect(values.map(text)).toEqual(rows.map((row) => `${row}`.repeat(25)));
    return { gets: after.gets - before.gets, bytes: after.bytesGot - before.bytesGot, atOnce };
  }

  it('that follow each other is one request', async () => {
    const cost = await costOfMany(Array.from({ length: 1000 }, (_, row) => 10_000 + row));
    expect(cost.gets).toBe(1);
    expect(cost.bytes).toBeLessThan(1000 * 145 + 64 * KIB);
  });

  it('that lie apart asks for all at once, and for nothing between them', async () => {
    const cost = await costOfMany(Array.from({ length: 20 }, (_, row) => 1000 * row));
    expect(cost).toMatchObject({ gets: 20, atOnce: 20 });
    expect(cost.bytes).toBeLessThan(20 * 33 * KIB);
  });

  it('has no more than 64 requests on their way', async () => {
    const cost = await costOfMany(
      Array.from({ length: 200 }, (_, row) => 100 * row),
      {},
      KIB,
    );
    expect(cost).toMatchObject({ gets: 200, atOnce: 64 });
  });

  it('in a transaction is loaded by block as well, beneath its own writes', async () => {
    const store = await open('memory:', { ...quiet, ...(await newScene()), cacheBytes: 0 });
    await store.get(keyOf(ROWS - 1));
    const before = (await store.stats()).objects.gets;
    const rows = Array.from({ length: 1000 }, (_, row) => 10_000 + row);
    await store.transact(async (transaction) => {
      transaction.put(keyOf(10_001), 'own');
      transaction.del(keyOf(10_003));
      const values = await transaction.getMany(rows.map(keyOf));
      expect((await store.stats()).objects.gets - before).toBe(1);
      const expected = rows.map((row): string | undefined => `${row}`.repeat(25));
      expect(values.map(text)).toEqual(expected.with(1, 'own').with(3, undefined));
    });
    await store.close();
  });

  it('heeds range deletes that have to be loaded', async () => {
    const backends = await newScene();
    const writer = await open('memory:', { ...quiet, ...backends, tuning: { headFileBytes: 0 } });
    await writer.write([{ type: 'deleteRange', start: keyOf(5), end: keyOf(7) }]);
    await writer.close();
    const store = await open('memory:', { ...quiet, ...backends });
    const values = await store.getMany([4, 5, 6, 7].map(keyOf));
    expect(values.map((value) => value?.length)).toEqual([25, undefined, undefined, 25]);
    await store.close();
  });

  it('in any order, some twice, reads a range once, in large requests side by side', async () => {
    const random = seededRandom(1);
    const cost = await costOfMany(Array.from({ length: 9000 }, () => 10_000 + randomBelow(random, 10_000)));
    expect(cost.bytes).toBeLessThan(10_000 * 145 + 64 * KIB);
    expect(cost.gets).toBeLessThanOrEqual(7);
    expect(cost.atOnce).toBeGreaterThanOrEqual(5);
    expect(cost.bytes / cost.gets).toBeLessThanOrEqual(256 * KIB);
  });

  it.each([0, 256 * KIB])(
    'that follow each other needs no cache to read a block once: cacheBytes=%i',
    async (cacheBytes) => {
      const cost = await costOfMany(
        Array.from({ length: 10_000 }, (_, row) => row),
        { cacheBytes },
      );
      // A thousand keys at a time: the block in which they end may be read again.
      expect(cost.gets).toBeLessThanOrEqual(10);
      expect(cost.bytes).toBeLessThan(10_000 * 145 + 10 * 33 * KIB);
    },
  );

  it.each([0, 256 * KIB, 64 * MIB])(
    'that are many, in any order, reads a block three times at most: cacheBytes=%i',
    async (cacheBytes) => {
      const random = seededRandom(2);
      const rows = Array.from({ length: 20_000 }, () => randomBelow(random, ROWS));
      // Twice until it shows that the cache does not keep them, then once more; not once for every thousand keys.
      expect((await costOfMany(rows, { cacheBytes })).bytes).toBeLessThan(3 * ROWS * 145 + 20 * 33 * KIB);
    },
  );

  it('of more blocks than may be on their way joins neighbours all the same', async () => {
    const cost = await costOfMany(Array.from({ length: 290 }, (_, row) => 100 * ((37 * row) % 290)));
    expect(cost.bytes).toBeGreaterThan(100 * 32 * KIB);
    expect(cost.gets).toBeLessThan(30);
  });
});

it.each([100, 8000, 40_000])(
  'a cold get is one request, also of a key that begins a block: valueBytes=%i',
  async (valueBytes) => {
    const backends = newBackends();
    const writer = await open('memory:', {
      ...quiet,
      ...backends,
      families: { default: { codec: 'none' } },
      // One file, which the first get opens.
      tuning: { ...quiet.tuning, fileBytes: 32 * 1024 * KIB },
    });
    const rows = Array.from({ length: 600 }, (_, row) => row);
    // Neighbours differ in their times, in both directions.
    for (let batch = 0; batch < 7; batch += 1)
      await writer.write(
        rows
          .filter((row) => row % 7 === batch)
          .map((row) => ({ type: 'put', key: keyOf(row), value: `${row}`.padEnd(valueBytes) })),
      );
    await writer.compact();
    await writer.close();
    const store = await open('memory:', { ...quiet, ...backends, cacheBytes: 0 });
    await store.get(keyOf(0));
    const before = (await store.stats()).objects;
    for (const row of rows) expect(text(await store.get(keyOf(row)))?.trimEnd()).toBe(`${row}`);
    const after = (await store.stats()).objects;
    expect(after.gets - before.gets).toBe(rows.length);
    expect((after.bytesGot - before.bytesGot) / rows.length).toBeLessThan(41_000);
    await store.close();
  },
);

describe.each([false, true])('a scan of many small files, backwards=%s', (reverse) => {
  const [FILES, EACH] = [20, 1000];

  /** Returns a cold store with so many files side by side, in one shard or in one each, and how many requests it has had at once. */
  async function newStore(areShards: boolean): Promise<{ store: Store; atOnce: () => number }> {
    const backends = newBackends();
    const splits = Array.from({ length: FILES - 1 }, (_, file) => keyOf((file + 1) * EACH));
    const families = { default: { codec: 'none' } } as const;
    await using writer = await open('memory:', {
      ...quiet,
      ...backends,
      families,
      shards: areShards ? splits : 1,
    });
    for (let file = 0; file < FILES; file += 1)
      await writer.write(
        Array.from({ length: EACH }, (_, row) => ({
          type: 'put',
          key: keyOf(file * EACH + row),
          value: 'v'.repeat(250),
        })),
      );
    let [waiting, most] = [0, 0];
    const objects = hookedObjects(backends.objects, async (_, key) => {
      if (!key.startsWith('sst/')) return;
      most = Math.max(most, ++waiting);
      await systemClock.sleep(1);
      waiting -= 1;
    });
    return { store: await open('memory:', { ...quiet, ...backends, objects }), atOnce: () => most };
  }

  async function cost(store: Store, limit: number): Promise<{ gets: number; bytes: number }> {
    const before = (await store.stats()).objects;
    expect(await rowsOf(store.scan({ reverse, limit }))).toHaveLength(limit);
    const after = (await store.stats()).objects;
    await store.close();
    return { gets: after.gets - before.gets, bytes: after.bytesGot - before.bytesGot };
  }

  it.each([false, true])('reads on ahead as it did: in shards=%s', async (areShards) => {
    const { store, atOnce } = await newStore(areShards);
    // A tail and one stretch of each, but for the first ones.
    expect((await cost(store, FILES * EACH)).gets).toBeLessThanOrEqual(2 * FILES + 5);
    // The next file of a shard is opened ahead, and those of several shards.
    expect(atOnce()).toBeGreaterThanOrEqual(areShards ? 3 : 2);
    expect(atOnce()).toBeLessThanOrEqual(areShards ? FILES / 2 : 2);
  });

  it('fetches little of a shard in which its limit ends', async () => {
    const { store } = await newStore(true);
    expect((await cost(store, 5 * EACH + 1)).bytes).toBeLessThan(5 * 270 * EACH + 40 * KIB);
  });

  it.each([10, 1010, 2010, 5010])('fetches about twice what %i rows need at most', async (limit) => {
    const { store, atOnce } = await newStore(false);
    expect((await cost(store, limit)).bytes).toBeLessThan(2 * 265 * limit + 40 * KIB);
    expect(atOnce()).toBe(limit > 2 * EACH ? 2 : 1);
  });
});

describe.each([false, true])('cold scans, backwards=%s', (reverse) => {
  const [RUNS, EACH] = [40, 24];

  /** Returns a cold store of runs that overlap, how many round trips it has waited for, and how many requests it has had at once. */
  async function newStore(runs: number, rows: number, isLocal = false) {
    const backends = newBackends();
    const families = { default: { codec: 'none' } } as const;
    await using writer = await open('memory:', { ...quiet, ...backends, families });
    const value = new Uint8Array(32 * KIB);
    for (let run = 0; run < runs; run += 1)
      await writer.write(
        Array.from({ length: rows }, (_, row) => ({ type: 'put', key: keyOf(row * runs + run), value })),
      );
    const seen = { trips: 0, atOnce: 0 };
    let waiting = 0;
    const objects = hookedObjects(backends.objects, async () => {
      const trip = seen.trips + 1;
      seen.atOnce = Math.max(seen.atOnce, ++waiting);
      await systemClock.sleep(5);
      waiting -= 1;
      seen.trips = Math.max(seen.trips, trip);
    });
    return {
      store: await open('memory:', { ...quiet, ...backends, objects: { ...objects, isLocal } }),
      seen,
    };
  }

  it('that wait a few times ask for nothing early, and long ones for 32 stretches at most', async () => {
    const { store, seen } = await newStore(RUNS, EACH);
    await rowsOf(store.scan({ reverse, limit: 1 }));
    seen.atOnce = 0;
    await rowsOf(store.scan({ reverse, limit: 8 }));
    expect(seen.atOnce).toBe(1);
    await store.close();
    const long = await newStore(2 * RUNS, EACH);
    let rows = 0;
    for await (const _ of long.store.scan({ reverse })) if (++rows === 1) long.seen.atOnce = 0;
    expect(long.seen.atOnce).toBeGreaterThan(16);
    // And the one that is waited for.
    expect(long.seen.atOnce).toBeLessThanOrEqual(32 + 1);
    await long.store.close();
  });

  it('of a folder ask for nothing early', async () => {
    const { store, seen } = await newStore(4, EACH, true);
    let rows = 0;
    for await (const _ of store.scan({ reverse })) if (++rows === 1) seen.atOnce = 0;
    expect(seen.atOnce).toBe(1);
    await store.close();
  });

  it('of many runs do not wait for one after the other, and read nothing twice', async () => {
    const { store, seen } = await newStore(RUNS, EACH);
    const before = (await store.stats()).objects.bytesGot;
    const keys = Array.from({ length: RUNS * EACH }, (_, row) => keyOf(row));
    const found = await rowsOf(store.scan({ reverse }));
    expect(found.map((row) => row.split('=', 1)[0])).toEqual(reverse ? keys.reverse() : keys);
    const { objects, totals } = await store.stats();
    // One after the other it takes three for each run.
    expect(seen.trips).toBeLessThan(1.5 * RUNS);
    expect(objects.bytesGot - before).toBe(totals.delta.bytes);
    await store.close();
  });
});
