/** Point reads of blocks that memory does not hold and the system does: they wait for no other thread, and answer as any other. */
import { readFileSync, writeFileSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { systemClock } from '@clortho/base';
import { fileObjectStore } from '@clortho/object-store';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { NOT_RESIDENT, type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { noise } from './support/noise.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const ROWS = 2000;
const KEY = 'key/1007';
/** Its rows have no operands. */
const PLAIN = { family: 'plain' };
const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 1024, headFileBytes: 0 },
  families: { default: { merge: 'append' }, plain: {} },
};

/** A handle that keeps no block and no row, on rows of a put and an operand in two files. It has read {@link KEY}. */
async function newScene(optionsOf: (directory: string) => OpenOptions = () => ({})) {
  const directory = await temporaryDirectory();
  const url = `file:${directory}/store`;
  const writer = await open(url, quiet);
  const keys = Array.from({ length: ROWS }, (_, row) => `key/${row}`);
  const before = await writer.write(keys.map((key) => ({ type: 'put', key, value: key })));
  await writer.write(keys.map((key) => ({ type: 'merge', key, value: '+' })));
  await writer.write(keys.map((key) => ({ type: 'put', family: 'plain', key, value: key })));
  await writer.close();
  const store = await open(url, { ...quiet, cacheBytes: 0, ...optionsOf(directory) });
  onTestFinished(() => store.close());
  await Promise.all([store.warm(), store.warm(PLAIN)]);
  expect(text(await store.get(KEY))).toBe(`${KEY}+`);
  expect(text(await store.get(KEY, PLAIN))).toBe(KEY);
  const folder = join(directory, 'store', 'objects', 'sst');
  return { store, url, before, paths: (await readdir(folder)).map((name) => join(folder, name)) };
}

/** Returns what a read comes to before the event loop turns; `undefined` if it takes longer. */
async function withoutTurn<T>(read: () => Promise<T>): Promise<T | undefined> {
  await new Promise(setImmediate);
  const turned = new Promise<undefined>((resolve) => setImmediate(() => resolve(undefined)));
  const reading = read();
  const early = await Promise.race([reading, turned]);
  await reading;
  return early;
}

/** The turn of a read may be over, or a busy machine may have made reads pause. */
const soon = (check: () => Promise<void>): Promise<void> => vi.waitFor(check, { timeout: 10_000 });
const comesAtOnce = (store: Store): Promise<void> =>
  soon(async () => expect(text(await withoutTurn(() => store.get(KEY)))).toBe(`${KEY}+`));

describe.each([
  ['a folder', (): OpenOptions => ({})],
  [
    'the cache on disk',
    (at: string): OpenOptions => ({ diskCache: { directory: `${at}/cache`, bytesMax: 2 ** 24 } }),
  ],
])('a row that was read from %s', (_, optionsOf) => {
  it('comes again without a turn of the event loop, however it is asked for', async () => {
    const { store, before } = await newScene(optionsOf);
    await comesAtOnce(store);
    await soon(async () => {
      expect(text(await withoutTurn(() => store.get(KEY, { asOf: before.timestamp })))).toBe(KEY);
      expect(text(await withoutTurn(() => store.get(KEY, PLAIN)))).toBe(KEY);
      expect((await withoutTurn(() => store.getMany([KEY])))?.map(text)).toEqual([`${KEY}+`]);
    });
  });

  it('waits for another thread all the same where that is asked for', async () => {
    const { store } = await newScene((directory) => ({ ...optionsOf(directory), fileReads: 'threads' }));
    for (let time = 0; time < 20; time += 1) expect(await withoutTurn(() => store.get(KEY))).toBeUndefined();
  });

  it('is not resident: `peek` reads no file', async () => {
    const { store } = await newScene(optionsOf);
    await comesAtOnce(store);
    expect([store.peek(KEY), store.peek(KEY, PLAIN)]).toEqual([NOT_RESIDENT, NOT_RESIDENT]);
  });

  it.each(['default', 'plain'])('lets others have their turn once it has taken long: %s', async (family) => {
    let nowMs = 0;
    let stepMs = 0;
    const clock = { ...systemClock, monotonic: () => (nowMs += stepMs) };
    const { store } = await newScene((directory) => ({ ...optionsOf(directory), clock }));
    await comesAtOnce(store);
    const readsInTurn = async (reader: Pick<Store, 'get'>): Promise<number> => {
      await new Promise(setImmediate);
      let hasTurned = false;
      setImmediate(() => {
        hasTurned = true;
      });
      let reads = 0;
      for (; !hasTurned && reads < 100; reads += 1) await reader.get(`key/100${reads % 10}`, { family });
      return reads;
    };
    for (let row = 0; row < 10; row += 1) await store.get(`key/100${row}`, { family });
    // Whoever looks at the clock finds that the turn is over.
    stepMs = 2;
    expect(await readsInTurn(store)).toBeLessThan(4);
    await store.transact(async (transaction) => expect(await readsInTurn(transaction)).toBeLessThan(4));
  });

  it('lets others have their turn between the keys of one call', async () => {
    let nowMs = 0;
    let stepMs = 0;
    const clock = { ...systemClock, monotonic: () => (nowMs += stepMs) };
    const { store } = await newScene((directory) => ({ ...optionsOf(directory), clock }));
    // No two are in neighbouring blocks.
    const keys = Array.from({ length: 8 }, (_, at) => `key/${1007 + 130 * at}`);
    await soon(async () =>
      expect(await withoutTurn(() => store.getMany(keys, PLAIN))).toHaveLength(keys.length),
    );
    stepMs = 2;
    let turns = 0;
    let isOver = false;
    const reading = store.getMany(keys, PLAIN).finally(() => {
      isOver = true;
    });
    for (; !isOver; turns += 1) await new Promise(setImmediate);
    expect((await reading).map(text)).toEqual(keys);
    expect(turns).toBeGreaterThanOrEqual(keys.length / 2);
  });
});

describe('a file whose blocks are at hand', () => {
  it('counts their reads as requests', async () => {
    const { store } = await newScene();
    await comesAtOnce(store);
    const first = await store.stats();
    const { gets } = first.objects;
    await store.get(KEY);
    const { objects, latencies } = await store.stats();
    expect(objects.gets - gets).toBeGreaterThan(0);
    expect(latencies.objectGet.count - first.latencies.objectGet.count).toBe(objects.gets - gets);
  });

  it('has its operands read once, although what lies below them is not at hand', async () => {
    const { store, url } = await newScene();
    await store.put('large', noise(1, 100_000));
    for (const value of ['a', 'b', 'c']) await store.write([{ type: 'merge', key: 'large', value }]);
    await store.close();
    await using reader = await open(url, { ...quiet, cacheBytes: 0 });
    await reader.get('large');
    const { gets } = (await reader.stats()).objects;
    await reader.get('large');
    expect((await reader.stats()).objects.gets - gets).toBe(4);
  });

  it('is read again if it was damaged for a moment, and is corrupt if it stays so', async () => {
    const { store, paths } = await newScene();
    await comesAtOnce(store);
    const sound = paths.map((path) => readFileSync(path));
    const writeAll = (change: (byte: number) => number): void => {
      for (const [at, path] of paths.entries())
        writeFileSync(path, (sound[at] as Buffer).map(change), { flag: 'r+' });
    };
    await new Promise(setImmediate);
    writeAll((byte) => byte ^ 1);
    const reading = store.get(KEY, PLAIN);
    writeAll((byte) => byte);
    expect(text(await reading)).toBe(KEY);
    writeAll((byte) => byte ^ 1);
    expect(await codeOf(() => store.get(KEY, PLAIN))).toBe('CLORTHO_CORRUPT');
    expect(await codeOf(() => store.get(KEY))).toBe('CLORTHO_CORRUPT');
  });

  it('is missed soon after it is lost', async () => {
    const { store, paths } = await newScene();
    await comesAtOnce(store);
    await Promise.all(paths.map((path) => rm(path)));
    await soon(async () => expect(await codeOf(() => store.get(KEY))).toBe('CLORTHO_CORRUPT'));
  });
});

it('an object store of the caller is asked by its own `get`, whatever it has of the one that it wraps', async () => {
  let gets = 0;
  const { store } = await newScene((directory) => {
    const inner = fileObjectStore(`${directory}/store/objects`);
    onTestFinished(() => inner.close());
    const get: typeof inner.get = (key, options) => {
      gets += 1;
      return inner.get(key, options);
    };
    return { objects: { ...inner, get } };
  });
  const before = gets;
  await store.get(KEY);
  expect(gets).toBeGreaterThan(before);
});
