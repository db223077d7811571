/** A read does not go through all files of Current, nor open those that it has no use for. */
import { expect, it } from 'vitest';
import { open, type Store } from '../src/index.ts';
import { rowsOf } from './support/answers.ts';
import { newBackends } from './support/backends.ts';

const ROWS = 2000;
const tuning = { threads: 0, blockBytes: 64, fileBytes: 64 };
const options = { time: 'external', compaction: 'manual', tuning } as const;
const keyOf = (row: number): string => `${row}`.padStart(4, '0');

/** Returns a store of hundreds of files, and how often one of them was asked for its rows. */
async function newStore() {
  const store = await open('memory:', options);
  for (const timestamp of [1, 2]) {
    const keys = Array.from({ length: ROWS / 2 }, (_, row) => keyOf(2 * row + timestamp - 1));
    await store.write(
      keys.map((key) => ({ type: 'put', key, value: key })),
      { timestamp },
    );
  }
  await store.compact();
  await store.put(keyOf(0), 'later', { timestamp: 3 });
  const counted = { looks: 0 };
  const files = (await store.stats()).shards[0]?.families[0]?.entries ?? [];
  for (const file of files) {
    const { rows } = file;
    const get = (): number => {
      counted.looks += 1;
      return rows;
    };
    Object.defineProperty(file, 'rows', { get });
  }
  expect(files.length).toBeGreaterThan(200);
  return { store, counted };
}

async function versionsOf(store: Store): Promise<number[]> {
  const timestamps: number[] = [];
  for await (const { timestamp } of store.history(keyOf(100))) timestamps.push(timestamp);
  return timestamps;
}

it.each([
  ['a history', versionsOf, [1]],
  ['a short scan of the past', (store: Store) => rowsOf(store.scan({ limit: 1, asOf: 2 })), ['0000=0000']],
] as const)('%s', async (_, read, expected) => {
  const { store, counted } = await newStore();
  expect(await read(store)).toEqual(expected);
  expect(counted.looks).toBeLessThan(30);
  await store.close();
});

it('a scan of the past leaves out the files that are later', async () => {
  const backends = newBackends();
  await using writer = await open('memory:', { ...options, ...backends });
  const put = (row: number) => ({ type: 'put', key: keyOf(row), value: 'v' }) as const;
  await writer.write([put(1)], { timestamp: 1 });
  await writer.write(
    Array.from({ length: ROWS }, (_, row) => put(2 * row)),
    { timestamp: 2 },
  );
  await writer.compact();
  await using store = await open('memory:', { ...options, ...backends });
  expect(await rowsOf(store.scan({ asOf: 1 }))).toEqual(['0001=v']);
  const { openFiles, totals } = await store.stats();
  expect(totals.current.files).toBeGreaterThan(200);
  expect(openFiles.loads).toBe(1);
});
