/** Small files that travel in heads: how many there may be, and that everything finds them there. */
import { randomBytes } from 'node:crypto';
import { headKey } from '@clortho/manifest';
import { expect, it } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { type Backends, newBackends, objectKeys } from './support/backends.ts';

const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, headFileBytes: 4000 },
};

async function headBytes({ registers }: Backends, shard = 0): Promise<number> {
  const [register] = await registers.read([headKey(shard)]);
  return register?.value.length ?? 0;
}

it('stay within their limit, whoever writes at the same time', async () => {
  const backends = newBackends();
  const stores = [
    await open('memory:', { ...quiet, ...backends }),
    await open('memory:', { ...quiet, ...backends }),
  ];
  await stores[0]?.put('first', 'has an object');
  const writes = stores.flatMap((store, one) =>
    Array.from({ length: 12 }, (_, index) =>
      // With a condition, each is a commit of its own, and several are on their way.
      store.put(`${one}/${index}`, randomBytes(900), { ifAbsent: true }),
    ),
  );
  await Promise.all(writes);
  expect(await headBytes(backends)).toBeLessThan(4000 + 5120);
  const stored = await objectKeys(backends.objects, 'sst/');
  expect(stored.length).toBeGreaterThan(1);
  expect(stored.length).toBeLessThan(25);
  for (const store of stores) {
    expect(await rowsOf(store.scan({ atLeast: 'latest' }))).toHaveLength(25);
    expect((await store.verify()).findings).toEqual([]);
  }
  for (const store of stores) await store.close();
});

it('are there after a fold, a split and in a snapshot, and leave with the next merge', async () => {
  const backends = newBackends();
  const store = await open('memory:', { ...quiet, ...backends, tuning: { ...quiet.tuning, tailEdits: 3 } });
  for (const key of ['a', 'b', 'c', 'm', 'n', 'o', 'z']) await store.put(key, `is ${key}`);
  expect(await objectKeys(backends.objects, 'sst/')).toHaveLength(1);
  const snapshot = await store.snapshot();
  await store.splitShard(0, 'm');
  const other = await open('memory:', { ...quiet, ...backends });
  expect(await rowsOf(other.scan())).toEqual(await rowsOf(snapshot.scan()));
  await store.compact();
  await store.gc();
  await store.gc();
  expect(text(await snapshot.get('n'))).toBe('is n');
  expect(text(await other.get('n', { atLeast: 'latest' }))).toBe('is n');
  for (const shard of [1, 2]) expect(await headBytes(backends, shard)).toBeLessThan(1000);
  expect((await store.verify()).findings).toEqual([]);
  await snapshot.close();
  await other.close();
  await store.close();
});

it('are none of a log, which may never be merged', async () => {
  const backends = newBackends();
  const store = await open('memory:', { ...quiet, ...backends, families: { events: { kind: 'log' } } });
  await store.put('first', 'has an object');
  await store.put('second', 'has none');
  expect(await objectKeys(backends.objects, 'sst/')).toHaveLength(1);
  await store.put('third', 'has one', { family: 'events' });
  expect(await objectKeys(backends.objects, 'sst/')).toHaveLength(2);
  await store.close();
});

it('can all be read in one call, also where each was filled while the shards were fewer', async () => {
  const options = { ...quiet, ...newBackends(), tuning: { threads: 0, headFileBytes: 200_000 } };
  await using store = await open('memory:', options);
  await store.put('first', 'has an object');
  let last = 0;
  for (let shards = 2; shards <= 100; shards += 1) {
    ({ right: last } = await store.splitShard(last, `k${100 + shards}`));
    // Ever smaller, until the head is full whatever its limit.
    for (let bytes = 64_000; bytes >= 1000; bytes /= 2)
      for (const key of 'ab') await store.put(`k${99 + shards}/${bytes}${key}`, randomBytes(bytes));
  }
  await using again = await open('memory:', options);
  expect(text(await again.get('first'))).toBe('has an object');
});
