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
async function newScene(runs: 'overlapping' | 'disjoint', written: number, tableBytes = 4 * MIB) {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    compaction: 'manual',
    families: { cold: { kind: 'log' }, other: { kind: 'log' } },
    tableBytes,
    tuning: { threads: 0, blockBytes: 4096 },
  };
  await using writer = await open('memory:', options);
  for (let file = 0; file < FILES; file += 1) {
    const rows = Array.from({ length: ROWS_PER_FILE }, (_, row) =>
      runs === 'disjoint' ? file * ROWS_PER_FILE + row : row * FILES + file,
    );
    await writer.write(
      rows.map((row) => ({ type: 'put', family: 'cold', key: keyOf(row), value: noise(row, 100) })),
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
  const { store, seen } = await newScene('overlapping', 100, MIB / 4);
  expect(await store.get(keyOf(50 * FILES), { family: 'cold' })).toBeDefined();
  expect(seen.atOnce).toBeLessThanOrEqual(2);
});

it.each([0, 300])('a scan takes each small file in one request, after %i other files', async (written) => {
  const { store, seen } = await newScene('disjoint', written);
  expect(await rowsOf(store.scan({ family: 'cold' }))).toHaveLength(FILES * ROWS_PER_FILE);
  expect(seen.gets).toBe(FILES);
});

it('a damaged block of such a file fails only the scans that come to it', async () => {
  const { store, backends } = await newScene('disjoint', 300);
  const cold = (await store.stats()).shards[0]?.families.find(({ family }) => family === 'cold');
  const key = `sst/${cold?.entries[0]?.id}.sst`;
  const bytes = await backends.objects.get(key);
  await backends.objects.delete([key]);
  await backends.objects.put(key, bytes.with(100, ~(bytes[100] as number)));
  const last = store.scan({ family: 'cold', gte: keyOf(ROWS_PER_FILE * FILES - 10) });
  expect(await rowsOf(last)).toHaveLength(10);
  await expect(rowsOf(store.scan({ family: 'cold' }))).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
});
