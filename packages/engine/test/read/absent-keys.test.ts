/** Keys without a value: some had none at a time and have one now, others never had one. */
import { expect, it } from 'vitest';
import { type OpenOptions, open } from '../../src/index.ts';
import { text } from '../support/answers.ts';
import { hookedObjects, newBackends } from '../support/backends.ts';
import { noise } from '../support/noise.ts';

const keyOf = (row: number): string => `row/${10_000 + row}`;
/** Each in a block of its own, of which the cache holds half. */
const KEYS = Array.from({ length: 100 }, (_, at) => keyOf(40 * at));

async function newReader(own: OpenOptions = {}) {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    time: 'external',
    compaction: 'manual',
    tuning: { threads: 0 },
  };
  await using writer = await open('memory:', options);
  const rows = Array.from({ length: 4000 }, (_, row) => ({ key: keyOf(row), value: noise(row, 1000) }));
  await writer.write(
    rows.map((row, at) => (at % 40 === 0 ? { type: 'del', key: row.key } : { type: 'put', ...row })),
    { timestamp: 2 },
  );
  const objects = hookedObjects(backends.objects, () => undefined);
  const store = await open('memory:', { ...options, objects, cacheBytes: 2 ** 20, ...own });
  await store.write(
    KEYS.map((key) => ({ type: 'put', key, value: 'new' })),
    { timestamp: 3 },
  );
  return store;
}

it('take no request once they were asked for again and again', async () => {
  await using store = await newReader();
  const pass = async (): Promise<number> => {
    const before = (await store.stats()).objects.gets;
    for (const key of KEYS) expect(await store.get(key, { asOf: 2 })).toBeUndefined();
    return (await store.stats()).objects.gets - before;
  };
  for (const _ of [1, 2, 3, 4]) await pass();
  expect(await pass()).toBe(0);
  for (const key of KEYS) expect(text(await store.get(key))).toBe('new');
});

it('are not kept where it took no read to find that out', async () => {
  await using store = await newReader();
  const { inserted } = (await store.stats()).rowCache;
  for (const _ of [1, 2, 3]) expect(await store.get(keyOf(1), { asOf: 1 })).toBeUndefined();
  expect((await store.stats()).rowCache.inserted).toBe(inserted);
});

it('leave the present known', async () => {
  await using store = await newReader();
  for (const key of KEYS) await store.get(key);
  for (const _ of [1, 2, 3]) for (const key of KEYS) await store.get(key, { asOf: 2 });
  const { hits } = (await store.stats()).rowCache;
  for (const key of KEYS) await store.get(key);
  expect((await store.stats()).rowCache.hits).toBe(hits + KEYS.length);
});

it('those that never had one, and take no read, push no row out of a full cache', async () => {
  await using store = await newReader();
  for (let row = 0; row < 4000; row += 1) await store.get(keyOf(row));
  const { rowCache } = await store.stats();
  for (let row = 0; row < 2000; row += 1) for (const _ of [1, 2]) await store.get(`none/${row}`);
  expect((await store.stats()).rowCache.inserted).toBe(rowCache.inserted);
});

it('those for which a file had to be opened do', async () => {
  await using store = await newReader({ tableBytes: 0 });
  for (let row = 0; row < 4000; row += 1) await store.get(keyOf(row));
  for (const _ of [1, 2]) await store.get(`${keyOf(7)}/none`);
  const { gets } = (await store.stats()).objects;
  await store.get(`${keyOf(7)}/none`);
  expect((await store.stats()).objects.gets).toBe(gets);
});
