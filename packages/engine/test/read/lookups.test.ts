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
