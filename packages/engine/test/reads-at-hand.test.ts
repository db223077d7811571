/** Point reads of blocks that memory does not hold and the system does: they wait for no other thread, and answer as any other. */
import { readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileObjectStore } from '@clortho/object-store';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { NOT_RESIDENT, type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const ROWS = 2000;
const KEY = 'key/1007';
const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 1024, headFileBytes: 0 },
  families: { default: { merge: 'append' } },
};

/** A handle that keeps no block and no row, on rows of a put and an operand in two files. It has read {@link KEY}. */
async function newScene(optionsOf: (directory: string) => OpenOptions = () => ({})) {
  const directory = await temporaryDirectory();
  const url = `file:${directory}/store`;
  const writer = await open(url, quiet);
  const keys = Array.from({ length: ROWS }, (_, row) => `key/${row}`);
  const before = await writer.write(keys.map((key) => ({ type: 'put', key, value: key })));
  await writer.write(keys.map((key) => ({ type: 'merge', key, value: '+' })));
  await writer.close();
  const store = await open(url, { ...quiet, cacheBytes: 0, ...optionsOf(directory) });
  onTestFinished(() => store.close());
  await store.warm();
  expect(text(await store.get(KEY))).toBe(`${KEY}+`);
  const folder = join(directory, 'store', 'objects', 'sst');
  return { store, before, paths: (await readdir(folder)).map((name) => join(folder, name)) };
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
      expect((await withoutTurn(() => store.getMany([KEY])))?.map(text)).toEqual([`${KEY}+`]);
    });
  });

  it('is not resident: `peek` reads no file', async () => {
    const { store } = await newScene(optionsOf);
    await comesAtOnce(store);
    expect(store.peek(KEY)).toBe(NOT_RESIDENT);
  });

  it('is not read again and again while others wait for their turn', async () => {
    const { store } = await newScene(optionsOf);
    await comesAtOnce(store);
    let hasTurned = false;
    setImmediate(() => {
      hasTurned = true;
    });
    let reads = 0;
    for (; !hasTurned && reads < 5000; reads += 1) await store.get(KEY);
    expect(reads).toBeLessThan(5000);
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

  it('is corrupt once it is damaged, and well again once it is mended', async () => {
    const { store, paths } = await newScene();
    await comesAtOnce(store);
    const sound = await Promise.all(paths.map((path) => readFile(path)));
    const writeAll = (change: (byte: number) => number) =>
      Promise.all(
        paths.map((path, at) => writeFile(path, (sound[at] as Buffer).map(change), { flag: 'r+' })),
      );
    await writeAll((byte) => byte ^ 1);
    expect(await codeOf(() => store.get(KEY))).toBe('CLORTHO_CORRUPT');
    await writeAll((byte) => byte);
    expect(text(await store.get(KEY))).toBe(`${KEY}+`);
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
