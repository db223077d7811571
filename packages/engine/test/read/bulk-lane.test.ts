/** In which lane of the object store reads wait. */
import type { ObjectStore } from '@clortho/object-store';
import { expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { hookedObjects, newBackends } from '../support/backends.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';

const keyOf = (row: number): string => `key/${String(row).padStart(4, '0')}`;
const keysFrom = (first: number, length: number): string[] =>
  Array.from({ length }, (_, at) => keyOf(first + 4 * at));

it.each(['a bucket', 'a cache on disk', 'a folder, with a full cache'])(
  'only a call with many loads is bulk: %s',
  async (from) => {
    const isLocal = from.startsWith('a folder');
    const backends = newBackends();
    const options = { ...backends, compaction: 'manual', families: { default: { codec: 'none' } } } as const;
    await using writer = await open('memory:', options);
    const value = new Uint8Array(40_000);
    await writer.write(Array.from({ length: 300 }, (_, row) => ({ type: 'put', key: keyOf(row), value })));
    let lanes: (string | undefined)[] = [];
    const objects: ObjectStore = {
      ...hookedObjects(backends.objects, () => undefined),
      isLocal,
      get(key, range) {
        lanes.push(range?.lane);
        return backends.objects.get(key, range);
      },
    };
    const disk = from.endsWith('disk')
      ? { diskCache: { directory: await temporaryDirectory(), bytesMax: 2 ** 26 } }
      : {};
    await using store = await open('memory:', {
      ...options,
      objects,
      ...disk,
      ...(isLocal && { cacheBytes: 2 ** 19 }),
    });
    const lanesOf = async (read: () => Promise<unknown>): Promise<unknown[]> => {
      lanes = [];
      await read();
      return [...new Set(lanes)];
    };
    for (const key of isLocal ? keysFrom(0, 70) : [keyOf(0)]) await store.get(key);
    expect(await lanesOf(() => store.getMany(keysFrom(10, 30)))).toEqual(['bulk']);
    // With the cursors that this has left.
    expect(await lanesOf(() => store.get(keyOf(150)))).toEqual([undefined]);
    expect(await lanesOf(() => store.getMany(keysFrom(160, 8)))).toEqual([undefined]);
    expect(await lanesOf(() => store.scan({ gte: keyOf(250), limit: 1 }).next())).toEqual([undefined]);
  },
);
