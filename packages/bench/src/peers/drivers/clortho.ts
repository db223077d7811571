/** Clortho in a folder, through the public names of the engine, with its defaults. A write is always durable. */
import { NOT_RESIDENT, type OpenOptions, open, type ScanChunk, type Store } from '@clortho/engine';
import { CACHE_BYTES, type Driver, type Look, type Opening } from '../driver.ts';

/** Opens it; kernels change some of its options. */
export async function openClortho(
  { folder, keepMs, cacheBytes = CACHE_BYTES }: Opening,
  changed: OpenOptions = {},
): Promise<Driver> {
  const families = { default: { retention: { keepMs } } };
  return driverOf(await open(`file:${folder}`, { cacheBytes, families, ...changed }));
}

/** Drives an open store, wherever it is. */
export function driverOf(store: Store): Driver {
  let last = 0;
  return {
    keys: 'bytes',
    // Not `async`: that would keep the rows in memory until they are durable.
    write: (rows) =>
      store.write(rows.map(({ key, value }) => ({ type: 'put', key, value }))).then((written) => {
        last = Math.max(last, written.timestamp);
        return written;
      }),
    put: (key, value) => store.put(key, value),
    get: (key) => store.get(key),
    getSync(key) {
      const value = store.peek(key);
      if (value === NOT_RESIDENT) throw new Error('memory cannot answer');
      return value;
    },
    getMany: (keys) => store.getMany(keys),
    async scan(visit) {
      for await (const { key, value } of store.scan()) visit(key, value);
    },
    scanChunks: (look) => lookAt(store.scan().chunks(), look),
    scanReusedChunks: (look) => lookAt(store.scan().chunks({ reuse: true }), look),
    async scanFrom(from, count, visit) {
      for await (const { key, value } of store.scan({ gte: from, limit: count })) visit(key, value);
    },
    async scanChunksFrom(from, count, visit) {
      for await (const chunk of store.scan({ gte: from, limit: count }).chunks())
        for (let row = 0; row < chunk.length; row += 1) visit(chunk.key(row), chunk.value(row));
    },
    async reclaim() {
      // An object goes at the second pass after it lost its last reference.
      await store.gc();
      await store.gc();
    },
    past: {
      now: () => last,
      getAsOf: (key, moment) => store.get(key, { asOf: moment }),
    },
    close: () => store.close(),
  };
}

async function lookAt(chunks: AsyncIterable<ScanChunk>, look: Look): Promise<void> {
  for await (const { length, keyStarts, valueStarts, valueBytes } of chunks) {
    for (let row = 0; row < length; row += 1) {
      const keyStart = keyStarts[row] as number;
      const valueStart = valueStarts[row] as number;
      look(
        (keyStarts[row + 1] as number) - keyStart,
        (valueStarts[row + 1] as number) - valueStart,
        valueBytes[valueStart],
      );
    }
  }
}
