/** Loads that several reads wait for: they end with the last of them, and no sooner. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { abortable } from '@clortho/base';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, rowsOf } from './support/answers.ts';
import { hookedObjects, newBackends, newGate } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const ROWS = 2000;
const quiet: OpenOptions = { compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0 } };

const keyOf = (row: number): string => `key/${String(row).padStart(6, '0')}`;

/** A store whose one file is open, and whose GETs wait until they are let go. */
interface Scene {
  readonly store: Store;
  /** Of the GETs that have waited. */
  readonly signals: (AbortSignal | undefined)[];
  letGo(): void;
}

async function newScene(hasDisk: boolean): Promise<Scene> {
  const backends = newBackends();
  const writer = await open('memory:', { ...quiet, ...backends });
  await writer.write(
    Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: keyOf(row), value: noise(row, 1000) })),
  );
  await writer.close();
  const gate = newGate();
  const signals: Scene['signals'] = [];
  let isStalling = false;
  const objects = hookedObjects(backends.objects, (call, _, signal) => {
    if (!isStalling || call !== 'get') return undefined;
    signals.push(signal);
    return abortable(gate.wait(), signal);
  });
  const diskCache = hasDisk ? { directory: await temporaryDirectory(), bytesMax: 2 ** 25 } : undefined;
  const store = await open('memory:', { ...quiet, ...backends, objects, diskCache });
  onTestFinished(() => store.close());
  await store.get(keyOf(0));
  isStalling = true;
  return { store, signals, letGo: gate.open };
}

describe.each([false, true])('with a cache on disk: %s', (hasDisk) => {
  const reads: Record<string, (store: Store, signal?: AbortSignal) => Promise<unknown>> = {
    get: (store, signal) => store.get(keyOf(1000), { signal }),
    getMany: (store, signal) => store.getMany([keyOf(1000), keyOf(1030)], { signal }),
    scan: (store, signal) => rowsOf(store.scan({ gte: keyOf(1000), signal })),
    warm: (store, signal) => store.warm({ signal }),
  };

  it.each(Object.entries(reads))(
    '%s that is given up ends its requests, and the next one makes its own',
    async (_, read) => {
      const { store, signals, letGo } = await newScene(hasDisk);
      const stop = new AbortController();
      const code = codeOf(() => read(store, stop.signal));
      await expect.poll(() => signals.length).toBeGreaterThan(0);
      stop.abort();
      expect(signals.map((signal) => signal?.aborted)).not.toContain(false);
      expect(signals).not.toContain(undefined);
      const next = codeOf(() => read(store));
      letGo();
      expect([await code, await next]).toEqual(['CLORTHO_ABORTED', 'none']);
    },
  );

  it.each([
    ['the same block', 1001],
    ['the next block', 1030],
  ])('a request goes on for whoever wants %s', async (_, row) => {
    const { store, signals, letGo } = await newScene(hasDisk);
    const [leaving, staying] = [new AbortController(), new AbortController()];
    const code = codeOf(() => store.get(keyOf(1000), { signal: leaving.signal }));
    const value = store.get(keyOf(row), { signal: staying.signal });
    await expect.poll(() => signals.length).toBe(1);
    leaving.abort();
    expect(await code).toBe('CLORTHO_ABORTED');
    letGo();
    expect(await value).toEqual(noise(row, 1000));
    expect(signals).toHaveLength(1);
  });

  it.each<[string, (store: Store) => Promise<unknown>]>([
    ['warm', (store) => store.warm()],
    ['verify', (store) => store.verify()],
    ['compact', (store) => store.put(keyOf(1), 'x').then(() => store.compact())],
  ])('%s ends when the store is closed, though its backends stay open', async (_, call) => {
    const { store, signals } = await newScene(hasDisk);
    const code = codeOf(() => call(store));
    await expect.poll(() => signals.length).toBeGreaterThan(0);
    await store.close();
    expect(await code).toBe('CLORTHO_CLOSED');
  });
});

it('a read that is given up at whatever moment leaves no request running', async () => {
  const { store, signals } = await newScene(false);
  for (let steps = 0; steps < 40; steps += 1) {
    const stop = new AbortController();
    const code = codeOf(() => store.get(keyOf(1000), { signal: stop.signal }));
    for (let step = 0; step < steps; step += 1) await Promise.resolve();
    stop.abort();
    expect(await code).toBe('CLORTHO_ABORTED');
    await new Promise(setImmediate);
  }
  expect(signals.length).toBeGreaterThan(0);
  expect(signals.filter((signal) => signal?.aborted !== true)).toEqual([]);
});

it('a read that goes on when the store is closed asks for nothing more', async () => {
  const { store, signals, letGo } = await newScene(false);
  const keys = Array.from({ length: 3000 }, (_, index) => keyOf(index < 1500 ? 1000 : 1900));
  const code = codeOf(() => store.getMany(keys));
  await expect.poll(() => signals.length).toBe(1);
  await store.close();
  letGo();
  expect([await code, signals.length]).toEqual(['CLORTHO_CLOSED', 1]);
});

it('a block that is loaded counts as missed once, and a file that is opened, too', async () => {
  const { store, letGo } = await newScene(false);
  letGo();
  await Promise.all([100, 500, 900].map((row) => store.get(keyOf(row))));
  const { blockCache, openFiles } = await store.stats();
  expect([blockCache.misses, blockCache.loads, openFiles.misses]).toEqual([4, 4, 1]);
  await store.warm();
  await store.warm();
  expect((await store.stats()).blockCache).toMatchObject({ misses: 4, hits: blockCache.hits });
});

it.each(['gets', 'scans'])(
  '%s that give up on a file that never opens leave nothing behind',
  async (kind) => {
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends });
    const keys = Array.from({ length: 100 }, (_, row) => keyOf(row));
    const puts = keys.map((key, row) => ({ type: 'put', key, value: noise(row, 1000) }) as const);
    // Scans wait for the range deletes, of whatever keys.
    await writer.write(kind === 'gets' ? puts : [...puts, { type: 'deleteRange', start: 'y', end: 'z' }]);
    await writer.close();
    const gate = newGate();
    const objects = hookedObjects(backends.objects, (call, key, signal) =>
      call === 'get' && key.startsWith('sst/') ? abortable(gate.wait(), signal) : undefined,
    );
    const store = await open('memory:', { ...quiet, ...backends, objects });
    onTestFinished(() => store.close());
    const read = (key: string, signal: AbortSignal): Promise<unknown> =>
      kind === 'gets' ? store.get(key, { signal }) : store.scan({ gte: key, signal }).next();
    setFlagsFromString('--expose-gc');
    const heapAfter = async (rounds: number): Promise<number> => {
      for (let round = 0; round < rounds; round += 1) {
        const stop = new AbortController();
        const reads = keys.map((key) => codeOf(() => read(key, stop.signal)));
        await new Promise(setImmediate);
        stop.abort();
        await Promise.all(reads);
      }
      (runInNewContext('gc') as () => void)();
      return process.memoryUsage().heapUsed;
    };
    const before = await heapAfter(100);
    // Each had left 200 bytes and more.
    expect((await heapAfter(400)) - before).toBeLessThan(400 * keys.length * 50);
    gate.open();
    expect(await store.get(keyOf(7))).toEqual(noise(7, 1000));
  },
);
