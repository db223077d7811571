/** An object is sound where it lies, and has come damaged once: no call fails for that, here or in a later process that has the same disk. */
import { systemClock } from '@clortho/base';
import type { ObjectStore } from '@clortho/object-store';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { type FileHook, hookedFiles, systemError } from './support/cache-files.ts';
import { noise } from './support/noise.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const ROWS = 2000;
const keyOf = (row: number): string => `key/${10_000 + row}`;

/** A base of 2 MB under a commit that spans it. Handles get a bit of the next object changed whose key begins with what `damage` says. */
async function newScene() {
  const backends = newBackends();
  const quiet: OpenOptions = { ...backends, compaction: 'manual', tuning: { threads: 0 } };
  await using first = await open('memory:', quiet);
  const put = (row: number) => ({ type: 'put' as const, key: keyOf(row), value: noise(row, 1000) });
  await first.write(Array.from({ length: ROWS }, (_, row) => put(row)));
  await first.compact();
  const { shards } = await first.stats();
  const [base] = shards.flatMap(({ families }) => families.flatMap(({ entries }) => entries));
  await first.write([put(0), put(ROWS - 1)]);
  const damage = { prefix: `sst/${base?.id}`, at: 1_800_000, times: 1 };
  const objects: ObjectStore = {
    ...hookedObjects(backends.objects, () => undefined),
    async get(key, options) {
      const bytes = await backends.objects.get(key, options);
      const place = damage.at - (options?.offset ?? 0);
      if (!key.startsWith(damage.prefix) || place < 0 || place >= bytes.length || damage.times === 0)
        return bytes;
      damage.times -= 1;
      return bytes.map((byte, at) => (at === place ? byte ^ 1 : byte));
    },
  };
  return { damage, open: (options?: OpenOptions) => open('memory:', { ...quiet, objects, ...options }) };
}

async function countRows(store: Store): Promise<number> {
  let rows = 0;
  for await (const { value } of store.scan()) if (Buffer.compare(value, noise(rows, 1000)) === 0) rows += 1;
  return rows;
}

it('compaction on demand starts over, but once only for the same damage', async () => {
  const scene = await newScene();
  await using store = await scene.open();
  scene.damage.times = 3;
  expect(await codeOf(() => store.compact())).toBe('CLORTHO_CORRUPT');
  expect(scene.damage.times).toBe(1);
  expect(await store.compact()).toMatchObject({ jobs: 1 });
  expect(await countRows(store)).toBe(ROWS);
});

it.each([
  [1, []],
  [2, ['damaged']],
])('verifying a file that comes damaged %i times finds %j', async (times, problems) => {
  const scene = await newScene();
  await using store = await scene.open();
  scene.damage.times = times;
  expect((await store.verify()).findings.map(({ problem }) => problem)).toEqual(problems);
  expect(scene.damage.times).toBe(0);
});

it('what a snapshot holds is fetched again by a collector, and for verifying', async () => {
  const scene = await newScene();
  await using store = await scene.open();
  await using _snapshot = await store.snapshot();
  Object.assign(scene.damage, { prefix: 'pin/', at: 20 });
  await store.gc();
  expect(scene.damage.times).toBe(0);
  scene.damage.times = 1;
  expect((await store.verify()).findings).toEqual([]);
  expect(scene.damage.times).toBe(0);
});

describe('a page that came damaged and lies on disk', () => {
  async function warmedScene(): Promise<(hook: FileHook) => Promise<Store>> {
    const scene = await newScene();
    const directory = await temporaryDirectory();
    await using store = await scene.open({ diskCache: { directory } });
    await store.warm();
    expect(scene.damage.times).toBe(0);
    return (hook) => scene.open({ diskCache: { directory, files: hookedFiles(hook) } });
  }

  const readOnly: FileHook = (call, flags) => {
    if (call === 'open' && flags !== 'r') throw systemError('EROFS');
  };

  it.each([
    ['scans', countRows],
    ['merges', (store: Store) => store.compact()],
  ])('is gone round by %s where it cannot be removed', async (_, call) => {
    await using store = await (await warmedScene())(readOnly);
    await call(store);
    expect(await countRows(store)).toBe(ROWS);
  });

  it('is removed before the process that found it has closed', async () => {
    const openOn = await warmedScene();
    const finder = await openOn((call) => call === 'write' && systemClock.sleep(20));
    expect(await countRows(finder)).toBe(ROWS);
    await finder.close();
    await using next = await openOn(readOnly);
    expect(await countRows(next)).toBe(ROWS);
    expect((await next.stats()).diskCache?.hits).toBeLessThan(3);
  });
});
