/** In a folder, the worker writes large outputs itself: they are files like any other, and as warm as their inputs were. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileObjectStore } from '@clortho/object-store';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open, type RequestMessage, type Store } from '../../src/index.ts';
import { noise } from '../support/noise.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';

const MIB = 1024 * 1024;
const ROWS = 300;
const VALUE_BYTES = 20_000;
/** Files are kept whole up to 2 MiB. */
const quiet: OpenOptions = { compaction: 'manual', tableBytes: 16 * MIB, tuning: { fileBytes: 2 * MIB } };

const keyOf = (row: number): string => `key/${1000 + row}`;
const rows = Array.from({ length: ROWS }, (_, row) => row);

/** A fresh handle on two commits of 3 MB, whose keys alternate. */
async function newScene(optionsOf: (directory: string) => OpenOptions = () => ({})) {
  const directory = await temporaryDirectory();
  const writer = await open(`file:${directory}`, quiet);
  for (const half of [0, 1]) {
    const own = rows.filter((row) => row % 2 === half);
    await writer.write(own.map((row) => ({ type: 'put', key: keyOf(row), value: noise(row, VALUE_BYTES) })));
  }
  await writer.close();
  const store = await open(`file:${directory}`, { ...quiet, ...optionsOf(directory) });
  onTestFinished(() => store.close());
  return { store, directory };
}

function countResident(store: Store): number {
  return rows.filter((row) => store.peek(keyOf(row)) instanceof Uint8Array).length;
}

describe('a large merge in a folder', () => {
  it('leaves files that are sound, counted and told, and nothing else', async () => {
    const { store, directory } = await newScene();
    const { name } = await store.stats();
    let toldBytes = 0;
    const listen = (message: unknown): void => {
      const { store: from, operation, key, bytes } = message as RequestMessage;
      if (from === name && operation === 'put' && key.startsWith('sst/')) toldBytes += bytes;
    };
    subscribe('clortho:request', listen);
    await store.compact().finally(() => unsubscribe('clortho:request', listen));
    const { totals, objects } = await store.stats();
    expect([totals.current.rows, totals.current.files, toldBytes]).toEqual([ROWS, 3, totals.current.bytes]);
    expect(objects.bytesPut).toBeGreaterThanOrEqual(toldBytes);
    expect(countResident(store)).toBe(0);
    expect(await store.verify()).toMatchObject({ findings: [] });
    expect(Buffer.from(noise(7, VALUE_BYTES)).equals((await store.get(keyOf(7))) as Uint8Array)).toBe(true);
    await store.close();
    expect(readdirSync(join(directory, 'objects', '.tmp'))).toEqual([]);
  });

  it('leaves in memory what was there', async () => {
    const { store } = await newScene();
    await store.warm();
    await store.compact();
    expect(countResident(store)).toBe(ROWS);
  });

  it('keeps what is small whole, however large its inputs were', async () => {
    const store = await open(`file:${await temporaryDirectory()}`, quiet);
    onTestFinished(() => store.close());
    const some = rows.slice(0, 75);
    for (let time = 1; time <= 4; time += 1)
      await store.write(
        some.map((row) => ({ type: 'put', key: keyOf(row), value: noise(time * ROWS + row, VALUE_BYTES) })),
      );
    await store.compact();
    expect(countResident(store)).toBe(some.length);
  });

  it('brings its outputs to a cache on disk that has its inputs', async () => {
    const { store } = await newScene((directory) => ({
      cacheBytes: 0,
      diskCache: { directory: `${directory}/cache` },
    }));
    await store.warm();
    await store.compact();
    const { gets } = (await store.stats()).objects;
    for (const row of rows) await store.get(keyOf(row));
    expect((await store.stats()).objects.gets).toBe(gets);
  });

  it('gives all bytes to the `put` of an object store of the caller', async () => {
    let bytesPut = 0;
    const { store } = await newScene((directory) => {
      const inner = fileObjectStore(`${directory}/objects`);
      onTestFinished(() => inner.close());
      const put: typeof inner.put = (key, bytes, options) => {
        bytesPut += bytes.length;
        return inner.put(key, bytes, options);
      };
      return { objects: { ...inner, put } };
    });
    await store.compact();
    expect(bytesPut).toBeGreaterThan(ROWS * VALUE_BYTES);
  });
});
