/** A cold cache that is read all over fills in fewer requests than it has blocks, and at nobody's cost. */
import { abortable, systemClock } from '@clortho/base';
import { expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { codeOf } from './support/answers.ts';
import { hookedObjects, newBackends, newGate } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const MIB = 1024 * 1024;
const ROWS = 16_000;
/** A prime, and more rows than a neighbourhood has. */
const STRIDE = 1237;
const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 16 * 1024 },
};

const keyOf = (row: number): string => `key/${String(row).padStart(6, '0')}`;

/** A store of 16 MB in one file, and a handle that has opened it. */
async function newScene(options: OpenOptions = {}, isFar = true) {
  const backends = newBackends();
  const writer = await open('memory:', { ...quiet, ...backends });
  await writer.write(
    Array.from({ length: ROWS }, (_, row) => ({ type: 'put', key: keyOf(row), value: noise(row, 1000) })),
  );
  await writer.close();
  const gets = { signals: [] as (AbortSignal | undefined)[], gate: undefined as Promise<void> | undefined };
  const far = hookedObjects(backends.objects, (call, _, signal) => {
    if (call === 'get') gets.signals.push(signal);
    return gets.gate && abortable(gets.gate, signal);
  });
  const objects = isFar ? far : backends.objects;
  const store = await open('memory:', { ...quiet, ...backends, objects, ...options });
  onTestFinished(() => store.close());
  await store.get(keyOf(ROWS - 1));
  gets.signals.length = 0;
  const read = async (...rows: number[]): Promise<void> => {
    for (const row of rows)
      expect(Buffer.compare((await store.get(keyOf(row))) as Uint8Array, noise(row, 1000))).toBe(0);
    await new Promise(setImmediate);
  };
  return { store, gets, read, blocks: async () => (await store.stats()).blockCache };
}

const allOver = (count: number): number[] =>
  Array.from({ length: count }, (_, step) => (step * STRIDE) % ROWS);

it('all blocks come in less than a third as many requests', async () => {
  const { gets, read, blocks } = await newScene();
  await read(...allOver(4000));
  const { entries } = await blocks();
  expect(entries).toBeGreaterThan(900);
  expect(gets.signals.length).toBeLessThan(entries / 3);
});

it('no block is read around others into the last quarter of the cache', async () => {
  const { gets, read, blocks } = await newScene({ cacheBytes: 8 * MIB });
  for (const row of allOver(300)) {
    const before = await blocks();
    await read(row);
    const after = await blocks();
    if (after.inserted > before.inserted + 1) expect(after.bytes).toBeLessThan(0.78 * after.bytesMax);
  }
  expect((await blocks()).inserted).toBeGreaterThan(gets.signals.length);
});

it('no more than 8 MiB are on their way at once', async () => {
  const { store, gets, read, blocks } = await newScene();
  const every = (first: number): number[] => Array.from({ length: 160 }, (_, step) => first + 100 * step);
  await store.getMany(every(0).map(keyOf));
  const before = await blocks();
  const gate = newGate();
  gets.gate = gate.wait();
  const reads = Promise.all(every(50).map((row) => read(row)));
  // Until no more are made.
  for (let made = -1; made < gets.signals.length; await systemClock.sleep(50)) made = gets.signals.length;
  gate.open();
  await reads;
  const around = (await blocks()).bytes - before.bytes - 160 * (before.bytes / before.entries);
  expect(around).toBeGreaterThan(4 * MIB);
  expect(around).toBeLessThan(8.5 * MIB);
});

it.each(['a folder', 'a disk cache'])('nothing is read around from %s', async (place) => {
  const { read, blocks } = await (place === 'a folder'
    ? newScene({}, false)
    : newScene({ diskCache: { directory: await temporaryDirectory(), bytesMax: 64 * MIB } }));
  await read(0, 40, 80, 120);
  expect((await blocks()).entries).toBe(5);
});

it('who wants a neighbour joins the request, which goes on for it', async () => {
  const { store, gets, read } = await newScene();
  await read(0, 40);
  const gate = newGate();
  gets.gate = gate.wait();
  const stop = new AbortController();
  const code = codeOf(() => store.get(keyOf(80), { signal: stop.signal }));
  await expect.poll(() => gets.signals.length).toBe(3);
  const joined = read(120);
  await new Promise(setImmediate);
  stop.abort();
  gate.open();
  await joined;
  expect([await code, gets.signals.length]).toEqual(['CLORTHO_ABORTED', 3]);
});

it('a request that is given up ends, and the next one is of a block: more may take longer than anybody waits', async () => {
  const { store, gets, read, blocks } = await newScene();
  await read(0, 40);
  gets.gate = newGate().wait();
  const stop = new AbortController();
  const code = codeOf(() => store.get(keyOf(80), { signal: stop.signal }));
  await expect.poll(() => gets.signals.length).toBe(3);
  stop.abort();
  expect([await code, gets.signals[2]?.aborted]).toEqual(['CLORTHO_ABORTED', true]);
  gets.gate = undefined;
  await read();
  await read(80);
  expect((await blocks()).entries).toBe(4);
});
