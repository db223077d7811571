/** A block cache that has overflowed, as that of any store which is open for long: what a scan leaves there yields to what is wanted. */
import { expect, it, onTestFinished } from 'vitest';
import { type KeyRange, type OpenOptions, open } from '../src/index.ts';
import { rowsOf } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

const MIB = 1024 * 1024;
const ROWS = 40_000;
const HOT_ROWS = 4000;

const keyOf = (row: number): string => `k${String(row).padStart(6, '0')}`;
const HOT = { lt: keyOf(HOT_ROWS) };
const COLD = { gte: keyOf(2 * HOT_ROWS) };

/** Returns a store that has read nothing yet, of more than twice its cache. */
async function newScene() {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    compaction: 'manual',
    cacheBytes: 2 * MIB,
    tableBytes: MIB,
    tuning: { threads: 0, blockBytes: 8192 },
  };
  await using writer = await open('memory:', options);
  await writer.write(
    Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: keyOf(row), value: noise(row, 100) })),
  );
  await writer.compact();
  const objects = hookedObjects(backends.objects, () => undefined);
  const store = await open('memory:', { ...options, objects });
  onTestFinished(() => store.close());
  const getsOf = async (work: () => Promise<unknown>): Promise<number> => {
    const { gets } = objects.counters;
    await work();
    return objects.counters.gets - gets;
  };
  const scan = (range: KeyRange) =>
    getsOf(async () => {
      for await (const chunk of store.scan(range).chunks()) expect(chunk).toBeDefined();
    });
  const readHot = () =>
    getsOf(async () => {
      for (let at = 0; at < HOT_ROWS; at += 1) await store.get(keyOf((at * 7919) % HOT_ROWS));
    });
  const merge = async (): Promise<void> => {
    await store.put(keyOf(0), noise(1, 100));
    expect((await store.compact()).bytesRead).toBeGreaterThan(MIB);
  };
  return { store, scan, readHot, merge };
}

it('hot blocks outlast a scan that follows their merges', async () => {
  const { scan, readHot, merge } = await newScene();
  await readHot();
  for (let round = 0; round < 3; round += 1) {
    await merge();
    await scan(COLD);
  }
  expect(await readHot()).toBe(0);
});

it.each([false, true])('hot blocks outlast a scan in small pages: reverse=%s', async (reverse) => {
  const { store, readHot } = await newScene();
  await readHot();
  for (let row = 2 * HOT_ROWS; row < ROWS; row += 10) {
    const from = reverse ? { lt: keyOf(ROWS + 2 * HOT_ROWS - row) } : { gte: keyOf(row) };
    expect(await rowsOf(store.scan({ ...from, reverse, limit: 10 }))).toHaveLength(10);
  }
  expect(await readHot()).toBe(0);
});

it.each([false, true])('hot blocks outlast several such scans of one file: reverse=%s', async (reverse) => {
  const { store, scan } = await newScene();
  for (let round = 0; round < 3; round += 1) await scan(HOT);
  const share = (ROWS - 2 * HOT_ROWS) / 4;
  for (let done = 0; done < share; done += 10) {
    for (let part = 0; part < 4; part += 1) {
      const first = 2 * HOT_ROWS + part * share;
      const from = reverse ? { lt: keyOf(first + share - done) } : { gte: keyOf(first + done) };
      expect(await rowsOf(store.scan({ ...from, reverse, limit: 10 }))).toHaveLength(10);
    }
  }
  expect(await scan(HOT)).toBe(0);
});

it('a block whose first rows are scanned again and again outlasts a scan', async () => {
  const { store, scan } = await newScene();
  for (let round = 0; round < 3; round += 1) await rowsOf(store.scan({ limit: 10 }));
  await scan(COLD);
  expect(await scan({ lt: keyOf(10) })).toBe(0);
});

it('blocks that were warmed outlast a scan', async () => {
  const { store, scan, readHot } = await newScene();
  await store.warm(HOT);
  await scan(COLD);
  expect(await readHot()).toBe(0);
});

it.each([false, true])(
  'warming takes the place of what a scan has left, merged since: %s',
  async (isMerged) => {
    const { store, scan, readHot, merge } = await newScene();
    await scan(COLD);
    if (isMerged) await merge();
    await store.warm(HOT);
    expect(await readHot()).toBe(0);
  },
);

it('warming leaves hot blocks, and those of its own range', async () => {
  const { store, scan, readHot } = await newScene();
  await readHot();
  await scan(COLD);
  const { evictions } = (await store.stats()).blockCache;
  await store.warm(COLD);
  expect((await store.stats()).blockCache.evictions).toBe(evictions);
  expect(await readHot()).toBe(0);
});

it('hot blocks outlast ranges that are warmed and scanned one after the other', async () => {
  const { store, scan, readHot } = await newScene();
  await readHot();
  for (let row = 2 * HOT_ROWS; row < ROWS; row += 2000) {
    const range = { gte: keyOf(row), lt: keyOf(row + 2000) };
    await store.warm(range);
    await scan(range);
  }
  expect(await readHot()).toBe(0);
});

it('the hash index comes back after a scan, and costs no hot block', async () => {
  const { store, scan, readHot } = await newScene();
  await readHot();
  await scan(COLD);
  expect((await store.stats()).hashIndex.rows).toBe(0);
  for (let round = 0; round < 20; round += 1) expect(await readHot()).toBe(0);
  const { hashIndex, blockCache } = await store.stats();
  expect(hashIndex.rows).toBeGreaterThan(0.9 * HOT_ROWS);
  expect(hashIndex.bytes + blockCache.bytes).toBeLessThanOrEqual(blockCache.bytesMax);
});

it('no block yields to the hash index while blocks are being missed', async () => {
  const { store, scan, readHot } = await newScene();
  for (let round = 0; round < 20; round += 1) {
    await scan(COLD);
    const { evictions } = (await store.stats()).blockCache;
    await readHot();
    if (round > 0) expect((await store.stats()).blockCache.evictions).toBe(evictions);
  }
});

it('no block yields to the hash index where all that was read has fitted', async () => {
  const { store, scan, readHot } = await newScene();
  for (let row = 0, room = MIB; room > MIB / 16; row += 200) {
    await scan({ gte: keyOf(row), lt: keyOf(row + 200) });
    const { bytes, bytesMax } = (await store.stats()).blockCache;
    room = bytesMax - bytes;
  }
  for (let round = 0; round < 20; round += 1) await readHot();
  expect((await store.stats()).blockCache.evictions).toBe(0);
});
