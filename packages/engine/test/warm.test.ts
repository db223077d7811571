/** `warm`: what it brings near, that reads then ask for nothing, and that it pushes nothing out. */
import { systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, rowsOf } from './support/answers.ts';
import { type Backends, hookedObjects, newBackends, newGate } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const MIB = 1024 * 1024;
const ROWS = 8_000;
const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, fileBytes: 512 * 1024 },
};

const keyOf = (row: number): string => `key/${String(row).padStart(6, '0')}`;

/** Returns a store of many files, and how many GETs of files handles on it have made. */
async function newScene(shards = 2): Promise<Backends & { gets: number }> {
  const backends = newBackends();
  const splits = shards === 2 ? [keyOf(ROWS / 2)] : 1;
  const store = await open('memory:', { ...quiet, ...backends, shards: splits });
  await store.write(Array.from({ length: ROWS }, (_, row) => put(row)));
  await store.compact();
  await store.write(Array.from({ length: ROWS / 10 }, (_, row) => put(row * 10)));
  await store.close();
  const scene = {
    registers: backends.registers,
    objects: hookedObjects(backends.objects, (call, key) => {
      if (call === 'get' && key.startsWith('sst/')) scene.gets += 1;
    }),
    gets: 0,
  };
  return scene;
}

function put(row: number): { readonly type: 'put'; readonly key: string; readonly value: Uint8Array } {
  return { type: 'put', key: keyOf(row), value: noise(row, 500) };
}

/** Returns how many GETs of files `work` takes. */
async function getsOf(scene: { readonly gets: number }, work: () => Promise<unknown>): Promise<number> {
  const before = scene.gets;
  await work();
  return scene.gets - before;
}

async function filesIn(store: Store): Promise<number> {
  const { totals } = await store.stats();
  return totals.delta.files + totals.current.files;
}

describe('warming a store', () => {
  it('takes the place of files that were written and never read', async () => {
    const scene = await newScene();
    await using store = await open('memory:', { ...quiet, ...scene, tableBytes: MIB });
    await store.createFamily('events', { kind: 'log' });
    for (let row = 0; row < 100; row += 1)
      await store.write([{ type: 'put', family: 'events', key: keyOf(row), value: noise(row, 20_000) }]);
    expect((await store.stats()).openFiles.bytes).toBeGreaterThan(0.95 * MIB);
    expect(await store.warm()).toMatchObject({ missingBytes: 0 });
    expect(await getsOf(scene, () => rowsOf(store.scan()))).toBe(0);
  });

  it('without a disk brings indexes and blocks into memory, so that reads ask for nothing', async () => {
    const scene = await newScene();
    const store = await open('memory:', { ...quiet, ...scene });
    const files = await filesIn(store);
    expect(files).toBeGreaterThan(6);
    const { totals } = await store.stats();
    const progress: number[] = [];
    const result = await store.warm({
      onProgress: ({ files: done, filesTotal }) => {
        expect(filesTotal).toBe(files);
        progress.push(done);
      },
    });
    expect(result.files).toBe(files);
    expect(result.bytes).toBeGreaterThan(0.8 * (totals.delta.bytes + totals.current.bytes));
    expect(progress).toEqual(Array.from({ length: files }, (_, index) => index + 1));
    expect(await getsOf(scene, () => rowsOf(store.scan()))).toBe(0);
    expect(await getsOf(scene, () => rowsOf(store.scan({ reverse: true })))).toBe(0);
    expect(await getsOf(scene, () => store.warm())).toBe(0);
    expect(await store.warm()).toEqual({ files, bytes: 0, missingBytes: 0 });
    await store.close();
  });

  it('with a disk brings files there, for this handle and the next', async () => {
    const scene = await newScene();
    const diskCache = { directory: await temporaryDirectory(), bytesMax: 64 * MIB };
    const options = { ...quiet, ...scene, diskCache };
    const store = await open('memory:', options);
    const files = await filesIn(store);
    const { totals } = await store.stats();
    let result: unknown;
    // A GET per file, of all of it.
    expect(await getsOf(scene, async () => (result = await store.warm()))).toBe(files);
    expect(result).toEqual({ files, bytes: totals.delta.bytes + totals.current.bytes, missingBytes: 0 });
    expect(await getsOf(scene, () => rowsOf(store.scan()))).toBe(0);
    expect(await store.warm()).toEqual({ files, bytes: 0, missingBytes: 0 });
    await store.close();
    const next = await open('memory:', options);
    expect(await getsOf(scene, () => rowsOf(next.scan()))).toBe(0);
    await next.close();
  });

  it.each(['memory', 'disk'])('in %s brings what a range needs, and little else', async (where) => {
    const scene = await newScene();
    const directory = await temporaryDirectory();
    const diskCache = where === 'disk' ? { directory, bytesMax: 64 * MIB } : undefined;
    const store = await open('memory:', { ...quiet, ...scene, diskCache });
    const range = { gte: keyOf(1000), lt: keyOf(1500) };
    const { files, bytes } = await store.warm(range);
    expect(files).toBeLessThan((await filesIn(store)) / 2);
    expect(bytes).toBeGreaterThan(0);
    expect(await getsOf(scene, () => rowsOf(store.scan(range)))).toBe(0);
    expect(await getsOf(scene, () => rowsOf(store.scan({ gte: keyOf(ROWS - 100) })))).toBeGreaterThan(0);
    await store.close();
  });

  it('pushes nothing out of memory', async () => {
    const scene = await newScene();
    for (const [cacheBytes, tableBytes] of [
      [200_000, MIB],
      [0, MIB],
      [MIB, 20_000],
    ]) {
      const store = await open('memory:', { ...quiet, ...scene, cacheBytes, tableBytes });
      await store.warm();
      const { blockCache, openFiles } = await store.stats();
      expect(blockCache.evictions + openFiles.evictions).toBe(0);
      expect(blockCache.bytes).toBeGreaterThanOrEqual(0.5 * Math.min(blockCache.bytesMax, 200_000));
      await store.close();
    }
  });

  it('does not leave files out for the room that others only seem to take while they are opened', async () => {
    const scene = newBackends();
    await using writer = await open('memory:', { ...quiet, ...scene });
    // Most of their indexes are filters, which take no more in memory than stored.
    await writer.write(
      Array.from({ length: 100_000 }, (_, row) => ({ type: 'put', key: keyOf(row), value: noise(row, 40) })),
    );
    await writer.compact();
    await using sized = await open('memory:', { ...quiet, ...scene });
    await sized.warm();
    const { bytes, entries } = (await sized.stats()).openFiles;
    await using store = await open('memory:', { ...quiet, ...scene, tableBytes: bytes });
    await store.warm();
    expect((await store.stats()).openFiles.entries).toBeGreaterThan(entries / 2);
  });

  it('pushes no index out of memory where blocks have few rows, and says what is missing', async () => {
    const scene = { ...quiet, ...newBackends() };
    await using writer = await open('memory:', {
      ...scene,
      tuning: { threads: 0, blockBytes: 1200, fileBytes: MIB },
    });
    await writer.write(Array.from({ length: ROWS }, (_, row) => put(row)));
    await writer.compact();
    await using sized = await open('memory:', scene);
    await sized.warm();
    const tableBytes = Math.floor(0.8 * (await sized.stats()).openFiles.bytes);
    await using store = await open('memory:', { ...scene, tableBytes });
    expect((await store.warm()).missingBytes).toBeGreaterThan(0);
    expect((await store.stats()).openFiles.evictions).toBe(0);
  });

  it('pushes no index out of memory to find a range for the disk', async () => {
    const backends = newBackends();
    await using writer = await open('memory:', { ...quiet, ...backends });
    for (const first of [0, ROWS])
      await writer.write(Array.from({ length: ROWS }, (_, row) => put(first + row)));
    const sized = await open('memory:', { ...quiet, ...backends });
    await sized.get(keyOf(0));
    const tableBytes = Math.ceil(1.5 * (await sized.stats()).openFiles.bytes);
    await sized.close();
    const diskCache = { directory: await temporaryDirectory() };
    await using store = await open('memory:', { ...quiet, ...backends, tableBytes, diskCache });
    await store.get(keyOf(0));
    expect((await store.warm({ gte: keyOf(1.5 * ROWS) })).bytes).toBeGreaterThan(MIB);
    expect((await store.stats()).openFiles).toMatchObject({ entries: 1, evictions: 0 });
  });

  it('pushes nothing out of memory either where two calls run side by side', async () => {
    await using store = await open('memory:', { ...quiet, ...(await newScene()), cacheBytes: MIB });
    await Promise.all([store.warm({ lt: keyOf(ROWS / 2) }), store.warm({ gte: keyOf(ROWS / 2) })]);
    const { blockCache } = await store.stats();
    expect(blockCache.evictions).toBe(0);
    expect(blockCache.bytes).toBeGreaterThan(MIB / 2);
  });

  it('brings a part of a file that is larger than the disk', async () => {
    const backends = newBackends();
    await using writer = await open('memory:', { ...quiet, ...backends, tuning: { threads: 0 } });
    await writer.write(Array.from({ length: ROWS }, (_, row) => put(row)));
    const diskCache = { directory: await temporaryDirectory(), bytesMax: 3 * MIB };
    await using store = await open('memory:', { ...quiet, ...backends, diskCache });
    const { files, bytes, missingBytes } = await store.warm();
    expect(files).toBe(1);
    expect(bytes).toBeGreaterThan(MIB);
    expect((bytes + missingBytes) / (await store.stats()).totals.delta.bytes).toBeCloseTo(1, 1);
  });

  it.each<[string, OpenOptions, number?]>([
    ['no memory for blocks', { cacheBytes: 0 }],
    ['little', { cacheBytes: MIB }],
    ['none for indexes', { tableBytes: 0 }],
    ['plenty', {}],
    ['a small disk', { cacheBytes: 0 }, 1.5 * MIB],
    ['a large disk', { cacheBytes: 0 }, 64 * MIB],
  ])('tells whether reads will still take requests, with %s', async (_, budgets, bytesMax) => {
    const scene = await newScene();
    for (const range of [{ gte: keyOf(1000), lt: keyOf(1100) }, {}]) {
      const diskCache =
        bytesMax === undefined ? undefined : { directory: await temporaryDirectory(), bytesMax };
      await using store = await open('memory:', { ...quiet, ...scene, ...budgets, diskCache });
      const { missingBytes } = await store.warm(range);
      const again = await store.warm(range);
      expect(again.missingBytes > 0).toBe(missingBytes > 0);
      expect((await getsOf(scene, () => rowsOf(store.scan(range)))) > 0).toBe(missingBytes > 0);
    }
  });

  it('tells how much has found no room beside what was warmed before', async () => {
    await using store = await open('memory:', { ...quiet, ...(await newScene()), cacheBytes: 2 * MIB });
    const { totals } = await store.stats();
    const [first, second] = [await store.warm(), await store.warm({ gte: keyOf(ROWS / 2) })];
    const all = totals.delta.bytes + totals.current.bytes;
    expect((first.bytes + first.missingBytes) / all).toBeCloseTo(1, 1);
    expect(second.missingBytes).toBeGreaterThan(all / 4);
  });

  it('leaves a scan no request for the row beyond its range, in either direction', async () => {
    const scene = await newScene(1);
    for (let row = 1000; row < 1070; row += 1) {
      await using store = await open('memory:', { ...quiet, ...scene });
      const range = { gte: keyOf(row), lt: keyOf(row + 200) };
      await store.warm(range);
      expect(await getsOf(scene, () => rowsOf(store.scan(range)))).toBe(0);
      expect(await getsOf(scene, () => rowsOf(store.scan({ ...range, reverse: true })))).toBe(0);
    }
  });

  it('on disk leaves a scan no request for that row either, where it begins a page', async () => {
    const backends = newBackends();
    // A block is larger than a page.
    const options: OpenOptions = { ...quiet, ...backends, tuning: { threads: 0 } };
    await using writer = await open('memory:', options);
    await writer.write(Array.from({ length: 8 }, (_, row) => ({ ...put(row), value: noise(row, MIB / 2) })));
    const objects = hookedObjects(backends.objects, () => undefined);
    const diskCache = { directory: await temporaryDirectory() };
    await using store = await open('memory:', { ...options, objects, diskCache });
    const range = { gte: keyOf(2), lt: `${keyOf(3)}~` };
    await store.warm(range);
    const { gets } = (await store.stats()).objects;
    expect(await rowsOf(store.scan(range))).toHaveLength(2);
    expect((await store.stats()).objects.gets).toBe(gets);
  });

  it.each(['memory', 'disk'])('in %s leaves a scan no request for range deletes elsewhere', async (where) => {
    const scene = await newScene(1);
    await using writer = await open('memory:', { ...quiet, ...scene });
    await writer.write([{ type: 'deleteRange', start: keyOf(100), end: keyOf(300) }]);
    const diskCache = where === 'disk' ? { directory: await temporaryDirectory() } : undefined;
    await using store = await open('memory:', { ...quiet, ...scene, diskCache });
    const range = { gte: keyOf(6000), lt: keyOf(6100) };
    expect((await store.warm(range)).missingBytes).toBe(0);
    expect(await getsOf(scene, () => rowsOf(store.scan(range)))).toBe(0);
  });

  it('brings no rows to the disk for range deletes elsewhere', async () => {
    const scene = await newScene(1);
    await using writer = await open('memory:', { ...quiet, ...scene });
    const rows = Array.from({ length: 1900 }, (_, row) => put(row));
    await writer.write([{ type: 'deleteRange', start: keyOf(0), end: keyOf(2000) }, ...rows]);
    const diskCache = { directory: await temporaryDirectory() };
    await using store = await open('memory:', { ...quiet, ...scene, diskCache });
    const { files, bytes, missingBytes } = await store.warm({ prefix: 'other/' });
    expect([files, missingBytes]).toEqual([1, 0]);
    expect(bytes).toBeLessThan(MIB / 2);
  });

  it('leaves out files whose rows have all expired', async () => {
    const options = {
      ...quiet,
      ...newBackends(),
      time: 'external',
      families: { default: { ttlMs: 1 } },
    } as const;
    await using writer = await open('memory:', options);
    for (const timestamp of [1000, 1001, 2000]) await writer.write([put(timestamp)], { timestamp });
    await using store = await open('memory:', options);
    expect((await store.warm()).files).toBe(2);
    expect(await rowsOf(store.scan())).toHaveLength(2);
  });

  it('brings of a file that was split what either shard shows, and nothing that neither does', async () => {
    const options = { ...quiet, ...newBackends(), tuning: { threads: 0 } };
    await using writer = await open('memory:', options);
    await writer.write(Array.from({ length: ROWS }, (_, row) => put(row)));
    await writer.compact();
    const all = (await writer.stats()).totals.current.bytes;
    const shareWarmed = async (): Promise<number> => {
      await using store = await open('memory:', options);
      return (await store.warm()).bytes / all;
    };
    await writer.splitShard(0, keyOf(ROWS / 2));
    expect(await shareWarmed()).toBeCloseTo(1, 1);
    await writer.write([{ type: 'deleteRange', start: keyOf(ROWS / 2), end: keyOf(ROWS) }]);
    await writer.compact();
    expect(await shareWarmed()).toBeCloseTo(0.5, 1);
  });

  it('misses nothing of files that are in memory whole', async () => {
    await using store = await open('memory:', { ...quiet, cacheBytes: 0 });
    await store.write([put(1)]);
    expect(await store.warm()).toMatchObject({ files: 1, missingBytes: 0 });
  });

  it('stops before the disk is full', async () => {
    const scene = await newScene();
    const diskCache = { directory: await temporaryDirectory(), bytesMax: MIB + 300 * 1024 };
    const store = await open('memory:', { ...quiet, ...scene, diskCache });
    const { totals } = await store.stats();
    const { bytes } = await store.warm();
    expect(bytes).toBeLessThanOrEqual(diskCache.bytesMax);
    expect(bytes).toBeGreaterThan(0);
    expect(bytes).toBeLessThan(totals.current.bytes);
    expect((await store.stats()).diskCache?.evictions).toBe(0);
    await store.close();
  });

  it('takes the place of pages that have long been idle, but for those of its range', async () => {
    const [scene, clock] = [await newScene(), virtualClock()];
    const diskCache = { directory: await temporaryDirectory(), bytesMax: 4 * MIB };
    await using store = await open('memory:', { ...quiet, ...scene, clock, diskCache });
    await store.warm({ gte: keyOf(2000) });
    await store.warm();
    const range = { lt: keyOf(3000) };
    expect((await store.warm(range)).bytes).toBe(0);
    await clock.advance(601_000);
    expect((await store.warm(range)).bytes).toBeGreaterThan(0);
    expect(await getsOf(scene, () => rowsOf(store.scan(range)))).toBe(0);
    await clock.advance(601_000);
    expect((await store.warm()).bytes).toBe(0);
  });

  it('is of a family, ends by its signal, and refuses bad ranges', async () => {
    const scene = await newScene(1);
    const store = await open('memory:', { ...quiet, ...scene, families: { other: {} } });
    expect(await store.family('other').warm()).toEqual({ files: 0, bytes: 0, missingBytes: 0 });
    expect(await codeOf(() => store.warm({ signal: AbortSignal.abort() }))).toBe('CLORTHO_ABORTED');
    expect(await codeOf(() => store.warm({ gte: 'b', lt: 'a' }))).toBe('CLORTHO_INVALID');
    expect(await codeOf(() => store.warm({ family: 'none' }))).toBe('CLORTHO_INVALID');
    await store.close();
    expect(await codeOf(() => store.warm())).toBe('CLORTHO_CLOSED');
  });

  it('goes on in the files that others put in place of those it was in', async () => {
    const scene = await newScene();
    const store = await open('memory:', { ...quiet, ...scene });
    const other = await open('memory:', { ...quiet, ...scene });
    await other.compact();
    for (let pass = 0; pass < 3; pass += 1) await other.gc();
    await store.warm();
    expect(await getsOf(scene, () => rowsOf(store.scan()))).toBe(0);
    await store.close();
    await other.close();
  });
});

it('calls at the same time fetch what one does', async () => {
  const scene = await newScene();
  await using alone = await open('memory:', { ...quiet, ...scene });
  await using store = await open('memory:', { ...quiet, ...scene });
  const gets = await getsOf(scene, () => alone.warm());
  expect(await getsOf(scene, () => Promise.all([store.warm(), store.warm(), store.warm()]))).toBe(gets);
});

it.each([40, 400])('%i calls that wait for the same files leave none out for want of room', async (calls) => {
  const scene = await newScene();
  await using store = await open('memory:', { ...quiet, ...scene, tableBytes: MIB / 4 });
  const rangeOf = (call: number) => ({
    gte: keyOf((call * ROWS) / calls),
    lt: keyOf(((call + 1) * ROWS) / calls),
  });
  const results = await Promise.all(Array.from({ length: calls }, (_, call) => store.warm(rangeOf(call))));
  expect(results.filter(({ missingBytes }) => missingBytes > 0)).toEqual([]);
  expect(await getsOf(scene, () => rowsOf(store.scan()))).toBe(0);
});

it('a call beyond 64 waits for its place, and can be given up meanwhile', async () => {
  const scene = await newScene();
  const gate = newGate();
  const objects = hookedObjects(scene.objects, (call, key) =>
    call === 'get' && key.startsWith('sst/') ? gate.wait() : undefined,
  );
  await using store = await open('memory:', { ...quiet, ...scene, objects });
  const first = Array.from({ length: 64 }, () => store.warm());
  const stop = new AbortController();
  const givenUp = codeOf(() => store.warm({ prefix: 'nothing', signal: stop.signal }));
  const last = store.warm({ prefix: 'nothing' });
  await systemClock.sleep(50);
  stop.abort();
  expect(await givenUp).toBe('CLORTHO_ABORTED');
  gate.open();
  await Promise.all([...first, last]);
});

it('a call does not wait for one that loads other keys of its file', async () => {
  const scene = await newScene();
  const gate = newGate();
  let stalls = 0;
  const objects = hookedObjects(scene.objects, (call) => call === 'get' && stalls-- > 0 && gate.wait());
  await using store = await open('memory:', { ...quiet, ...scene, objects });
  await store.warm({ gte: keyOf(0), lt: keyOf(1) });
  stalls = 1;
  const stalled = store.warm({ gte: keyOf(301), lt: keyOf(309) });
  await gate.reached;
  await store.warm({ gte: keyOf(0), lt: keyOf(1), signal: AbortSignal.timeout(10_000) });
  gate.open();
  await stalled;
});
