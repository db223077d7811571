/** An object is sound where it lies, and has come damaged once: no call fails for that, here or in a later process that has the same disk. */
import { ClorthoError, systemClock } from '@clortho/base';
import type { ObjectStore } from '@clortho/object-store';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, messageOf } from './support/answers.ts';
import { hookedObjects, newBackends, newGate } from './support/backends.ts';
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

it('a block that stays damaged is fetched again by itself, and the rest of its file stays on disk', async () => {
  const scene = await newScene();
  scene.damage.times = Number.POSITIVE_INFINITY;
  await using store = await scene.open({
    cacheBytes: 0,
    diskCache: { directory: await temporaryDirectory() },
  });
  const rows = Array.from({ length: ROWS / 10 }, (_, at) => 10 * at);
  const readAll = async (): Promise<number[]> => {
    const failed: number[] = [];
    for (const row of rows) if ((await codeOf(() => store.get(keyOf(row)))) !== 'none') failed.push(row);
    return failed;
  };
  const [damaged] = await readAll();
  // It passes over a file while that is being removed.
  const warm = async (): Promise<number> => {
    const { bytes, missingBytes } = await store.warm();
    expect(missingBytes).toBe(0);
    return bytes;
  };
  await vi.waitFor(warm, { timeout: 10_000 });
  expect(await codeOf(() => store.get(keyOf(damaged as number)))).toBe('CLORTHO_CORRUPT');
  expect(await vi.waitFor(warm, { timeout: 10_000 })).toBeLessThan(500_000);
  scene.damage.times = 0;
  expect(await readAll()).toEqual([]);
});

describe('an object that answers wrongly', () => {
  type Answer = (bytes: Uint8Array) => Uint8Array;
  const gone: Answer = () => {
    throw new ClorthoError('CLORTHO_NOT_FOUND', 'no such object');
  };

  async function answeringScene() {
    const backends = newBackends();
    const quiet: OpenOptions = { ...backends, compaction: 'manual', cacheBytes: 0 };
    await using writer = await open('memory:', quiet);
    await writer.write([0, 1].map((row) => ({ type: 'put', key: keyOf(row), value: noise(row, 100_000) })));
    const scene = { answer: undefined as Answer | undefined, events: [] as string[] };
    const objects: ObjectStore = {
      ...hookedObjects(backends.objects, () => undefined),
      get: (key, options) => backends.objects.get(key, options).then(scene.answer),
    };
    const store = await open('memory:', {
      ...quiet,
      objects,
      onEvent: ({ type }) => scene.events.push(type),
    });
    onTestFinished(() => store.close());
    await store.get(keyOf(0));
    return Object.assign(scene, { store });
  }

  it.each<[string, Answer]>([
    ['gone', gone],
    ['short', (bytes) => bytes.subarray(1)],
  ])('as if %s is told of once, and again after it has been whole', async (_, answer) => {
    const scene = await answeringScene();
    const codes: string[] = [];
    for (scene.answer of [answer, answer, undefined, answer, answer])
      codes.push(await codeOf(() => scene.store.scan({ gte: keyOf(1) }).next()));
    expect(codes.map((code) => code === 'none')).toEqual([false, false, true, false, false]);
    expect(scene.events).toEqual(['objectLost', 'objectLost']);
  });

  it('at its end is told of once, however often its beginning is read', async () => {
    const scene = await answeringScene();
    for (let round = 0; round < 2; round += 1) {
      scene.answer = (bytes) => bytes.subarray(1);
      expect(await codeOf(() => scene.store.get(keyOf(1)))).toBe('CLORTHO_CORRUPT');
      scene.answer = undefined;
      await scene.store.get(keyOf(0));
    }
    expect(scene.events).toEqual(['objectLost']);
  });

  it('with too many bytes is not called short', async () => {
    const scene = await answeringScene();
    scene.answer = (bytes) => new Uint8Array(bytes.length + 1);
    expect(await messageOf(() => scene.store.get(keyOf(1)))).toContain('more than was asked for');
    expect(scene.events).toEqual([]);
  });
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
    // Not before the scan has ended, which would put sound pages in their place.
    const gate = newGate();
    const finder = await openOn((call) => call === 'write' && gate.wait().then(() => systemClock.sleep(20)));
    expect(await countRows(finder)).toBe(ROWS);
    gate.open();
    await finder.close();
    await using next = await openOn(readOnly);
    expect(await countRows(next)).toBe(ROWS);
    // Far less than a page. Not by hits: what it has fetched itself answers too, until the disk has refused it.
    expect((await next.stats()).diskCache?.bytesRead).toBeLessThan(64 * 1024);
  });
});
