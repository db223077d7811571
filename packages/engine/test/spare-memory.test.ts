/** Blocks that are read for one row pass through memory that is used again. */

import { randomBytes } from 'node:crypto';
import { fileObjectStore, type ObjectStore } from '@clortho/object-store';
import { expect, it, onTestFinished, vi } from 'vitest';
import { SpareMemory } from '../src/cache/spare-memory.ts';
import { type OpenOptions, open } from '../src/index.ts';
import { text } from './support/answers.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

it('a piece is lent again once it was released, to one at a time, and where it is large enough', () => {
  const spare = new SpareMemory();
  const first = spare.allocate(5000);
  spare.release(first);
  spare.release(first);
  spare.release(new Uint8Array(8192));
  const [second, third] = [spare.allocate(6000), spare.allocate(10)];
  expect([second.length, second.buffer === first.buffer]).toEqual([6000, true]);
  expect(third.buffer.byteLength).toBe(16);
  spare.release(third);
  expect(spare.allocate(17)).toHaveLength(17);
});

it('few pieces are kept, and none that is large', () => {
  const spare = new SpareMemory();
  const keptOf = (bytes: number): number => {
    const lend = (): Uint8Array[] => Array.from({ length: 100 }, () => spare.allocate(bytes));
    const first = lend();
    for (const one of first) spare.release(one);
    return lend().filter(({ buffer }) => first.some((one) => one.buffer === buffer)).length;
  };
  expect([keptOf(100), keptOf(65_537)]).toEqual([64, 0]);
});

it('what is large is freed when it comes back, if it is from here', () => {
  const spare = new SpareMemory();
  const both = [spare.allocate(65_537), new Uint8Array(65_537)];
  for (const bytes of both) spare.release(bytes);
  expect(both.map(({ length }) => length)).toEqual([0, 65_537]);
});

it.each([
  { codec: 'lz4', valueBytes: 1000 },
  { codec: 'none', valueBytes: 1000 },
  { codec: 'none', valueBytes: 600_000 },
] as const)(
  'what blocks are loaded from is freed unless they are views of it: $codec, $valueBytes',
  async (row) => {
    const url = `file:${await temporaryDirectory()}`;
    const options: OpenOptions = { compaction: 'manual', families: { default: { codec: row.codec } } };
    const values = Array.from({ length: 1_200_000 / row.valueBytes }, () => randomBytes(row.valueBytes));
    {
      await using writer = await open(url, options);
      await writer.write(values.map((value, at) => ({ type: 'put', key: `key/${at}`, value })));
    }
    await using store = await open(url, options);
    const release = vi.spyOn(SpareMemory.prototype, 'release');
    onTestFinished(() => release.mockRestore());
    await store.warm();
    expect(release.mock.calls.some(([{ length }]) => length === 0)).toBe(row.valueBytes === 1000);
    expect(values.every((value, at) => value.equals(store.peek(`key/${at}`) as Uint8Array))).toBe(true);
  },
);

const ROWS = Array.from({ length: 4000 }, (_, row) => (row * 1237) % 4000);
const valueOf = (row: number): string => `${row} `.repeat(row % 10 === 0 ? 400 : 30);

/** Writes rows, and reads all of them with little memory, many at a time. Returns how often memory came back that had done so before. */
async function releasesOfReading(given: OpenOptions, reading: OpenOptions = {}): Promise<number> {
  const url = `file:${await temporaryDirectory()}`;
  const options: OpenOptions = {
    ...given,
    compaction: 'manual',
    tuning: { threads: 0, blockBytes: 2048, headFileBytes: 0 },
  };
  {
    await using writer = await open(url, options);
    await writer.write(ROWS.map((row) => ({ type: 'put', key: `key/${row}`, value: valueOf(row) })));
  }
  await using store = await open(url, { ...options, ...reading, cacheBytes: 16_384 });
  await store.warm();
  const release = vi.spyOn(SpareMemory.prototype, 'release');
  onTestFinished(() => release.mockRestore());
  const values: (Uint8Array | undefined)[] = [];
  for (let from = 0; from < ROWS.length; from += 20)
    values.push(...(await Promise.all(ROWS.slice(from, from + 20).map((row) => store.get(`key/${row}`)))));
  expect(values.map(text)).toEqual(ROWS.map(valueOf));
  return release.mock.calls.length - new Set(release.mock.calls.map(([{ buffer }]) => buffer)).size;
}

it.each([
  { codec: 'lz4', hasDisk: false },
  { codec: 'none', hasDisk: false },
  { codec: 'none', hasDisk: true },
] as const)('values stay as they were read: $codec, on disk: $hasDisk', async ({ codec, hasDisk }) => {
  const diskCache = hasDisk ? { directory: await temporaryDirectory(), bytesMax: 2 ** 25 } : undefined;
  // Blocks that the cache takes in have memory of their own.
  expect(await releasesOfReading({ families: { default: { codec } } }, { diskCache })).toBeGreaterThan(
    ROWS.length / 2,
  );
});

it('an object store of the caller that remembers its answers is not written over', async () => {
  const folder = fileObjectStore(await temporaryDirectory());
  onTestFinished(() => folder.close());
  const answers = new Map<string, Promise<Uint8Array>>();
  const get: ObjectStore['get'] = (key, options) => {
    const name = `${key} ${options?.offset} ${options?.length}`;
    const answer = answers.get(name) ?? folder.get(key, options);
    answers.set(name, answer);
    return answer;
  };
  await releasesOfReading({ objects: { ...folder, get } });
});
