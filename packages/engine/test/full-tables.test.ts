/** Open files that have filled their budget, as those of any store which is open for long: cold reads cost what they did at first. */
import { systemClock } from '@clortho/base';
import { expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { rowsOf } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

const MIB = 1024 * 1024;
const FILES = 60;
const ROWS_PER_FILE = 100;

const keyOf = (row: number): string => `k${String(row).padStart(6, '0')}`;

/** Returns a log of many runs, and a handle that has read none of it, and has written so many files of another one. */
async function newScene(
  runs: 'overlapping' | 'disjoint',
  written: number,
  {
    tableBytes = 4 * MIB,
    valueAt = (row: number): Uint8Array => noise(row, 100),
    blockBytes = 4096,
    cacheBytes = 256 * MIB,
  } = {},
) {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    compaction: 'manual',
    families: { cold: { kind: 'log' }, other: { kind: 'log' } },
    tableBytes,
    cacheBytes,
    tuning: { threads: 0, blockBytes },
  };
  await using writer = await open('memory:', options);
  for (let file = 0; file < FILES; file += 1) {
    const rows = Array.from({ length: ROWS_PER_FILE }, (_, row) =>
      runs === 'disjoint' ? file * ROWS_PER_FILE + row : row * FILES + file,
    );
    await writer.write(
      rows.map((row) => ({ type: 'put', family: 'cold', key: keyOf(row), value: valueAt(row) })),
    );
  }
  const seen = { gets: 0, underWay: 0, atOnce: 0 };
  const hooked = hookedObjects(backends.objects, async (call, key) => {
    if (call !== 'get' || !key.startsWith('sst/')) return;
    seen.gets += 1;
    seen.atOnce = Math.max(seen.atOnce, ++seen.underWay);
    await systemClock.sleep(1);
    seen.underWay -= 1;
  });
  const store = await open('memory:', { ...options, objects: { ...hooked, isLocal: false } });
  onTestFinished(() => store.close());
  for (let file = 0; file < written; file += 1)
    await store.put(keyOf(file), noise(file, 20_000), { family: 'other' });
  return { store, seen, backends };
}

it.each([0, 300])(
  'a get in the oldest of many runs opens them ahead, after %i other files',
  async (written) => {
    const { store, seen } = await newScene('overlapping', written);
    expect(await store.get(keyOf(50 * FILES), { family: 'cold' })).toBeDefined();
    expect(seen.atOnce).toBeGreaterThanOrEqual(8);
    expect(seen.gets).toBeLessThanOrEqual(FILES + 3);
  },
);

it('files that would push each other out are not opened ahead', async () => {
  const { store, seen } = await newScene('overlapping', 100, { tableBytes: MIB / 4 });
  expect(await store.get(keyOf(50 * FILES), { family: 'cold' })).toBeDefined();
  expect(seen.atOnce).toBeLessThanOrEqual(4);
});

it.each([0, 300])('a scan takes each small file in one request, after %i other files', async (written) => {
  const { store, seen } = await newScene('disjoint', written);
  expect(await rowsOf(store.scan({ family: 'cold' }))).toHaveLength(FILES * ROWS_PER_FILE);
  // Of the first two, which are not opened ahead, it may take the tail and then one block and more.
  expect(seen.gets).toBeLessThanOrEqual(FILES + (written > 0 ? 6 : 0));
});

it('a damaged block of such a file fails only the scans that come to it', async () => {
  const { store, backends, seen } = await newScene('disjoint', 300);
  const cold = (await store.stats()).shards[0]?.families.find(({ family }) => family === 'cold');
  const key = `sst/${cold?.entries[0]?.id}.sst`;
  const bytes = await backends.objects.get(key);
  await backends.objects.delete([key]);
  await backends.objects.put(key, bytes.with(9000, ~(bytes[9000] as number)));
  const before = store.scan({ family: 'cold', lte: keyOf((FILES - 1) * ROWS_PER_FILE) });
  expect(await rowsOf(before)).toHaveLength((FILES - 1) * ROWS_PER_FILE + 1);
  expect(seen.gets).toBeLessThanOrEqual(FILES + 8);
  await expect(rowsOf(store.scan({ family: 'cold' }))).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
});

it('a short scan takes no more than the tail of such a file, and its block', async () => {
  const { store } = await newScene('disjoint', 300);
  await rowsOf(store.scan({ family: 'cold', gte: keyOf(1000), limit: 1 }));
  expect((await store.stats()).blockCache.entries).toBe(1);
});

it('small files whose blocks are large are not decoded before they are needed', async () => {
  const { store } = await newScene('disjoint', 300, {
    valueAt: () => new Uint8Array(8000),
    blockBytes: MIB / 8,
  });
  const most = 5 * ROWS_PER_FILE + 1;
  await rowsOf(store.scan({ family: 'cold', limit: most }));
  expect((await store.stats()).blockCache.bytes).toBeLessThan(8000 * (most + ROWS_PER_FILE / 2));
});

it('a scan whose blocks are cached takes only the tails of files that were pushed out', async () => {
  const { store } = await newScene('disjoint', 300);
  await rowsOf(store.scan({ family: 'cold' }));
  for (let file = 0; file < 300; file += 1) {
    await store.put(keyOf(file), noise(file, 20_000), { family: 'other' });
    for (let read = 0; read < 3; read += 1) await store.get(keyOf(file), { family: 'other' });
  }
  const before = (await store.stats()).objects;
  await rowsOf(store.scan({ family: 'cold' }));
  const after = (await store.stats()).objects;
  expect(after.gets - before.gets).toBe(FILES);
  expect(after.bytesGot - before.bytesGot).toBeLessThan((FILES * ROWS_PER_FILE * 100) / 4);
});

it('what is appended to a log is read from memory, however often older files were read', async () => {
  const { store, seen } = await newScene('disjoint', 0);
  for (let burst = 0; burst < 400; burst += 50) {
    for (let file = burst; file < burst + 50; file += 1)
      await store.put(keyOf(file), noise(file, 20_000), { family: 'other' });
    for (let consumer = 0; consumer < 3; consumer += 1)
      await rowsOf(store.scan({ family: 'other', gte: keyOf(burst) }));
  }
  expect(seen.gets).toBe(0);
});

it('small files are warmed many at a time into a cache that a scan has filled', async () => {
  const { store, seen } = await newScene('disjoint', 2000, { cacheBytes: 32 * MIB, tableBytes: 64 * MIB });
  await rowsOf(store.scan({ family: 'other' }));
  seen.atOnce = 0;
  await store.warm({ family: 'cold' });
  expect(seen.atOnce).toBeGreaterThan(8);
});
