/** Rows are known from their commit on while readers look for what was just written, and only then. */
import { expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';

function newStore(options: OpenOptions = {}, isLocal = true): Promise<Store> {
  const { objects, registers } = newBackends();
  const backends = { objects: { ...hookedObjects(objects, () => undefined), isLocal }, registers };
  return open('memory:', { compaction: 'manual', tuning: { threads: 0 }, ...backends, ...options });
}

/** Commits a hundred rows, and returns how many of them were kept. */
async function keptOf(store: Store, name: string, value = name): Promise<number> {
  const before = (await store.stats()).rowCache.inserted;
  await store.write(Array.from({ length: 100 }, (_, row) => ({ type: 'put', key: `${name}${row}`, value })));
  return (await store.stats()).rowCache.inserted - before;
}

it('a search in a new run has the next rows kept, and no more of them than it is worth', async () => {
  await using store = await newStore();
  expect([await keptOf(store, 'a'), await keptOf(store, 'b')]).toEqual([0, 0]);
  await store.get('b1');
  expect(await keptOf(store, 'c')).toBe(100);
  const { inserted } = (await store.stats()).blockCache;
  expect(text(await store.get('c7'))).toBe('c');
  expect((await store.stats()).blockCache.inserted).toBe(inserted);
  expect(await keptOf(store, 'd', 'v'.repeat(1000))).toBeLessThan(32);
});

it('a row that was kept is not there before its commit, nor after its end', async () => {
  await using store = await newStore();
  await keptOf(store, 'a');
  const { timestamp } = await store.put('b', '');
  await store.get('b');
  expect(await keptOf(store, 'c')).toBe(100);
  expect(await store.get('c0', { asOf: timestamp })).toBeUndefined();
  await store.del('c1');
  await store.write([{ type: 'deleteRange', start: 'c2', end: 'c3' }]);
  expect((await store.getMany(['c1', 'c2', 'c3'])).map(text)).toEqual([undefined, undefined, 'c']);
});

it('none is kept for readers of base', async () => {
  await using store = await newStore();
  for (const name of 'ab') await keptOf(store, name);
  await store.compact();
  await keptOf(store, 'c');
  await store.getMany(['b1', 'b2', 'absent']);
  expect(await keptOf(store, 'd')).toBe(0);
});

it.each([
  ['memory is short', { cacheBytes: 2 ** 20 }, true],
  ['the rows that it pushes out would cost requests', {}, false],
])('none is kept where %s', async (_, options, isLocal) => {
  await using store = await newStore(options, isLocal);
  await keptOf(store, 'a', 'v'.repeat(20_000));
  for (let row = 0; row < 100; row += 1) await store.get(`a${row}`);
  await keptOf(store, 'b');
  await store.get('b1');
  expect(await keptOf(store, 'c')).toBe(0);
});
