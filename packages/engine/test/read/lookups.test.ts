/** Keys of one call that lie in the same block. */
import { expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open, type Store } from '../../src/index.ts';
import { text } from '../support/answers.ts';
import { hookedObjects, newBackends } from '../support/backends.ts';

const ROWS = 2000;
const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0, blockBytes: 2048 } };
const keys = Array.from({ length: ROWS }, (_, row) => `key/${String(row).padStart(5, '0')}`);

/** Returns a new handle on a store of one file, and how many blocks that has. */
async function newScene(isLocal: boolean, options: OpenOptions = {}): Promise<[Store, number]> {
  const backends = newBackends();
  await using writer = await open('memory:', { ...quiet, ...backends });
  await writer.write(keys.map((key) => ({ type: 'put', key, value: key })));
  const objects = { ...hookedObjects(backends.objects, () => undefined), isLocal };
  const store = await open('memory:', { ...quiet, ...backends, objects, ...options });
  onTestFinished(() => store.close());
  const [shard] = (await store.stats()).shards;
  return [store, shard?.families[0]?.entries[0]?.blocks as number];
}

it.each([false, true])('miss it once together; it lies on this machine: %s', async (isLocal) => {
  const [store, blocks] = await newScene(isLocal);
  expect((await store.getMany(keys)).map(text)).toEqual(keys);
  expect((await store.stats()).blockCache.misses).toBeLessThanOrEqual(blocks);
});

it.each([false, true])('share its load without a cache; it lies on this machine: %s', async (isLocal) => {
  const [store, blocks] = await newScene(isLocal, { cacheBytes: 0 });
  expect((await store.getMany(keys)).map(text)).toEqual(keys);
  // A thousand wait at a time: one block has keys of both.
  expect((await store.stats()).blockCache.loads).toBeLessThanOrEqual(blocks + 1);
});

it('take one request also where the second may be in the next block', async () => {
  const backends = newBackends();
  await using writer = await open('memory:', { ...quiet, ...backends });
  // A block with newer rows may have a newer version of the key that begins the next one.
  const some = keys.slice(0, 60);
  for (const key of some.toReversed()) await writer.put(key, key.repeat(30));
  await writer.compact();
  const objects = hookedObjects(backends.objects, () => undefined);
  await using store = await open('memory:', { ...quiet, ...backends, objects, cacheBytes: 0 });
  await store.get(some[0] as string);
  const before = (await store.stats()).objects.gets;
  for (let at = 1; at < some.length; at += 1) await store.getMany(some.slice(at - 1, at + 1));
  expect((await store.stats()).objects.gets - before).toBe(some.length - 1);
});
