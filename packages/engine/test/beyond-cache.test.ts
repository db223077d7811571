/** Point reads of more rows than the cache holds: a block that lies near is decoded and kept only once it is asked for again. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { newBackends, objectKeys } from './support/backends.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const ROWS = 20_000;
/** No two rows that are so far apart share a block. */
const APART = 100;
const CACHE_BYTES = 64 * 1024;
const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 1024, headFileBytes: 0 },
  families: { default: { merge: 'append' } },
};

const keyOf = (row: number): string => `key/${String(row).padStart(6, '0')}`;
const valueOf = (row: number): string => `the value of row ${row}`;
const farApart = (from: number): number[] =>
  Array.from({ length: (ROWS - from) / APART }, (_, at) => from + at * APART + 7);

/** A handle on a store of many blocks, whose cache is full of the first rows. */
async function newScene(
  place: 'local' | 'far' | 'far, cached on disk' | 'far, the disk is broken',
  cacheBytes = CACHE_BYTES,
) {
  const backends = newBackends();
  const writer = await open('memory:', { ...quiet, ...backends });
  const rows = Array.from({ length: ROWS }, (_, row) => row);
  const before = await writer.write(
    rows.map((row) => ({ type: 'put', key: keyOf(row), value: valueOf(row) })),
  );
  await writer.compact();
  await writer.close();
  const isCached = place === 'far, cached on disk';
  const directory = isCached ? await temporaryDirectory() : '/dev/null/cache';
  const store = await open('memory:', {
    ...quiet,
    registers: backends.registers,
    objects: { ...backends.objects, isLocal: place === 'local' },
    cacheBytes,
    diskCache: place.includes('disk') ? { directory, bytesMax: 2 ** 25 } : undefined,
  });
  onTestFinished(() => store.close());
  if (isCached) await store.warm();
  for await (const _ of store.scan({ limit: ROWS / 4 }));
  /** Returns how many requests `work` made, and how many blocks it brought into the cache. */
  const costOf = async (work: () => Promise<unknown>) => {
    const first = await store.stats();
    const { gets } = first.objects;
    await work();
    const { objects, blockCache } = await store.stats();
    return { gets: objects.gets - gets, kept: blockCache.inserted - first.blockCache.inserted };
  };
  const read = async (rows: readonly number[]): Promise<void> => {
    for (const row of rows) expect(text(await store.get(keyOf(row)))).toBe(valueOf(row));
  };
  return { backends, store, before, costOf, read };
}

describe('rows that are read once', () => {
  const rows = farApart(ROWS / 2);

  it.each([
    { place: 'local', gets: rows.length },
    { place: 'far, cached on disk', gets: 0 },
  ] as const)('push hardly a block out where they lie near: $place', async ({ place, gets }) => {
    const { costOf, read } = await newScene(place);
    const cost = await costOf(() => read(rows));
    // A key that begins a block is looked for in the one before as well.
    expect(cost.kept).toBeLessThan(rows.length / 10);
    expect(cost.gets).toBeLessThanOrEqual(1.1 * gets);
  });

  it('do so whatever is left of a budget that has no room for another small block', async () => {
    for (let cacheBytes = CACHE_BYTES; cacheBytes < CACHE_BYTES + 4096; cacheBytes += 512) {
      const { costOf, read } = await newScene('local', cacheBytes);
      expect((await costOf(() => read(rows))).kept, `cacheBytes=${cacheBytes}`).toBeLessThan(
        rows.length / 10,
      );
    }
  });

  it('are kept where to ask again takes a request', async () => {
    const { costOf, read } = await newScene('far');
    expect((await costOf(() => read(rows))).kept).toBeGreaterThanOrEqual(rows.length);
  });
});

describe('blocks next to each other are one request', () => {
  const adjacentFrom = (row: number): string[] => Array.from({ length: 20 }, (_, at) => keyOf(row + 15 * at));

  it('for a `getMany`, also where they lie near', async () => {
    const { costOf, store } = await newScene('local');
    // At some of these places the first or the last key is alone in its block.
    for (let from = ROWS / 2; from < ROWS - 1000; from += 1003)
      expect((await costOf(() => store.getMany(adjacentFrom(from)))).gets).toBe(1);
  });

  it('for gets at the same moment, where the disk has failed', async () => {
    const { costOf, store } = await newScene('far, the disk is broken');
    const adjacent = adjacentFrom(ROWS / 2);
    const { gets } = await costOf(() => Promise.all(adjacent.map((key) => store.get(key))));
    expect(gets).toBeLessThan(adjacent.length / 4);
  });
});

describe('a block that lies near', () => {
  const first = ROWS / 2 + 7;
  const neighbours = [first, first + 1, first + 2, first + 3];

  it('is kept from the second of its rows on', async () => {
    const { costOf, read } = await newScene('local');
    expect(await costOf(() => read(neighbours))).toEqual({ gets: 2, kept: 1 });
  });

  it('is read twice for any number of callers, and once for one `getMany`', async () => {
    const { costOf, read, store } = await newScene('local');
    expect(await costOf(() => Promise.all(neighbours.map((row) => read([row]))))).toEqual({
      gets: 2,
      kept: 1,
    });
    const others = neighbours.map((row) => keyOf(row + ROWS / 4));
    expect(await costOf(() => store.getMany(others))).toEqual({ gets: 1, kept: 1 });
  });

  it('gives what operands are folded onto, the past, and that a key is not there', async () => {
    const { store, before } = await newScene('local');
    const rows = farApart(ROWS / 2);
    await store.write(rows.map((row) => ({ type: 'merge', key: keyOf(row), value: '!' })));
    const keys = rows.map(keyOf);
    expect((await store.getMany(keys)).map(text)).toEqual(rows.map((row) => `${valueOf(row)}!`));
    await store.compact();
    for await (const _ of store.scan({ limit: ROWS / 4 }));
    expect((await store.getMany(keys, { asOf: before.timestamp })).map(text)).toEqual(rows.map(valueOf));
    const absent = Array.from({ length: ROWS / 2 }, (_, row) => `${keyOf(ROWS / 2 + row)}x`);
    expect((await store.getMany(absent)).filter((value) => value !== undefined)).toEqual([]);
  });

  it('is an error if its file is gone', async () => {
    const { backends, store } = await newScene('local');
    await backends.objects.delete(await objectKeys(backends.objects, 'sst/'));
    expect(await codeOf(() => store.get(keyOf(first)))).toBe('CLORTHO_CORRUPT');
  });
});

it('a file that travels in the head is not asked of the object store', async () => {
  const options: OpenOptions = {
    ...newBackends(),
    ...quiet,
    tuning: { headFileBytes: 4096 },
    cacheBytes: 0,
    tableBytes: 0,
  };
  await using store = await open('memory:', options);
  await store.put('first', 'has an object');
  await store.write([1, 2, 3].map((row) => ({ type: 'put', key: keyOf(row), value: valueOf(row) })));
  expect(text(await store.get(keyOf(2)))).toBe(valueOf(2));
  // The claim of the store, and the first file.
  expect((await store.stats()).objects).toMatchObject({ puts: 2, gets: 0 });
});
