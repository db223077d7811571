/** How files that are forgotten leave the cache on disk. */
import { setImmediate } from 'node:timers/promises';
import { type DiskCache, openDiskCache } from '@clortho/block-cache';
import { memoryObjectStore } from '@clortho/object-store';
import { expect, it } from 'vitest';
import { StoredFiles } from '../../src/view/stored-files.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';

/** Forgets so many files at once; returns those that were removed, in order, and how many at a time. */
async function removals(count: number, bytesMax: number): Promise<{ names: string[]; most: number }> {
  await using inner = await openDiskCache({ directory: await temporaryDirectory(), bytesMax });
  const names: string[] = [];
  let [running, most] = [0, 0];
  const disk: DiskCache = {
    ...inner,
    async delete(object) {
      names.push(object.name);
      most = Math.max(most, ++running);
      await inner.delete(object);
      running -= 1;
    },
  };
  const files = new StoredFiles({ objects: memoryObjectStore(), store: 'store', disk });
  files.forget(Array.from({ length: count }, (_, id) => ({ id: `${id}`, bytes: 100 })));
  do await setImmediate();
  while (running > 0);
  return { names, most };
}

it('a few at a time, the last ones first, and of very many not all', async () => {
  const { names, most } = await removals(17_000, 2 ** 22);
  expect([names.length, names[0], most]).toEqual([16_384, 'store/sst/16999.sst', 4]);
});

it('not where the cache has no pages, and nothing would let the event loop turn', async () => {
  expect((await removals(1000, 0)).names).toHaveLength(1);
});
