/** `warm({ follow: true })`: a handle stays warm beside another one that writes and merges. */
import { ClorthoError, systemClock } from '@clortho/base';
import { expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { codeOf, rowsOf } from './support/answers.ts';
import { hookedObjects, newBackends, newGate } from './support/backends.ts';
import { hookedFiles, systemError } from './support/cache-files.ts';
import { noise } from './support/noise.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const MIB = 1024 * 1024;
const ROWS = 3000;
/** Some rests of a follower. */
const QUIET_MS = 400;

const keyOf = (row: number): string => `key/${10_000 + row}`;

/** Returns the clock of the system, and what moves its monotonic time on by so many milliseconds. */
function skippingClock() {
  let skippedMs = 0;
  const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + skippedMs };
  return { clock, skip: (ms: number): void => void (skippedMs += ms) };
}

async function newScene(own: OpenOptions = {}) {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    compaction: 'manual',
    refreshMs: 1e9,
    families: { other: {}, events: { kind: 'log' } },
    tuning: { threads: 0, fileBytes: MIB, headFileBytes: 0 },
  };
  const writer = await open('memory:', options);
  const write = (step: number, family?: string) =>
    writer.write(
      Array.from({ length: ROWS / step }, (_, row) => ({
        type: 'put',
        key: keyOf(row * step),
        value: noise(row + step, 1000),
        family,
      })),
    );
  await write(1);
  await writer.compact();
  const far = { gets: 0, lastMs: 0, onGet: (): unknown => undefined };
  const objects = hookedObjects(backends.objects, (call, key) => {
    if (call !== 'get' || !key.startsWith('sst/')) return undefined;
    far.gets += 1;
    far.lastMs = systemClock.monotonic();
    return far.onGet();
  });
  const store = await open('memory:', { ...options, objects, readOnly: true, ...own });
  onTestFinished(() => store.close().then(() => writer.close()));
  /** Refreshes, and returns how many requests the handle makes by itself; at least one, if it `isDue`. */
  const catchUp = async (isDue = true): Promise<number> => {
    const before = far.gets;
    far.lastMs = systemClock.monotonic();
    await store.get('', { atLeast: 'latest' });
    const isDone = () => (!isDue || far.gets > before) && systemClock.monotonic() - far.lastMs > QUIET_MS;
    await expect.poll(isDone, { timeout: 20_000 }).toBe(true);
    return far.gets - before;
  };
  const getsOfScan = async (): Promise<number> => {
    const before = far.gets;
    expect(await rowsOf(store.scan())).toHaveLength(ROWS);
    return far.gets - before;
  };
  /** Appends runs of half a MiB, one by one. */
  const append = async (first: number, end: number, family = 'events'): Promise<void> => {
    for (let run = first; run < end; run += 1)
      await writer.write(
        Array.from({ length: 500 }, (_, row) => ({
          type: 'put',
          key: `run/${100 + run}/${row}`,
          value: noise(500 * run + row, 1000),
          family,
        })),
      );
  };
  const getsOfRun = async (run: number, family = 'events'): Promise<number> => {
    const before = far.gets;
    expect(await rowsOf(store.scan({ family, prefix: `run/${100 + run}/` }))).toHaveLength(500);
    return far.gets - before;
  };
  return { writer, write, append, store, far, catchUp, getsOfScan, getsOfRun };
}

it.each(['memory', 'disk'])('in %s, where the store fits only once, reads ask for nothing', async (where) => {
  const diskCache = { directory: await temporaryDirectory(), bytesMax: 5.5 * MIB };
  const scene = await newScene(where === 'disk' ? { diskCache, cacheBytes: 0 } : { cacheBytes: 5 * MIB });
  expect((await scene.store.warm({ follow: true })).missingBytes).toBe(0);
  for (const step of [10, 20]) {
    await scene.write(step);
    await scene.catchUp();
    expect(await scene.getsOfScan()).toBe(0);
    await scene.writer.compact();
    await scene.catchUp();
    expect(await scene.getsOfScan()).toBe(0);
  }
});

it('asks for nothing of other families and keys, and nothing again that found no room', async () => {
  const { writer, write, store, far, catchUp } = await newScene({ cacheBytes: MIB });
  await store.warm();
  const before = far.gets;
  await store.warm();
  const gets = 2 * far.gets - before;
  expect((await store.warm({ lt: 'l', follow: true })).missingBytes).toBeGreaterThan(0);
  await write(10, 'other');
  await writer.put('m', 'm');
  await catchUp(false);
  expect(far.gets).toBe(gets);
});

it('ends with its signal, and is not begun without the option', async () => {
  const { write, store, catchUp } = await newScene();
  const stop = new AbortController();
  await store.warm();
  await store.warm({ follow: true, signal: stop.signal });
  stop.abort();
  await write(10);
  expect(await catchUp(false)).toBe(0);
  expect(await codeOf(() => store.warm({ follow: 'yes' as never }))).toBe('CLORTHO_INVALID');
});

it('takes in what came while the call was under way', async () => {
  const { write, store, far, catchUp, getsOfScan } = await newScene();
  const gate = newGate();
  far.onGet = () => gate.wait();
  const warming = store.warm({ follow: true });
  await gate.reached;
  await write(10);
  await store.get('', { atLeast: 'latest' });
  gate.open();
  await warming;
  await systemClock.sleep(QUIET_MS);
  await catchUp(false);
  expect(await getsOfScan()).toBe(0);
});

it('goes on after a file that failed, which it tries once more', async () => {
  const { clock, skip } = skippingClock();
  const { write, store, far, catchUp } = await newScene({ clock });
  await store.warm({ follow: true });
  far.onGet = () => Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'refused'));
  await write(10);
  expect(await catchUp()).toBe(1);
  skip(6000);
  expect(await catchUp()).toBe(1);
  skip(6000);
  far.onGet = () => undefined;
  await write(20);
  expect(await catchUp()).toBe(2);
});

it('does not go on with files that were replaced before their turn', async () => {
  const { writer, write, store, far, catchUp } = await newScene();
  await store.warm({ follow: true });
  const gate = newGate();
  far.onGet = () => gate.wait();
  for (let run = 0; run < 12; run += 1) await write(10);
  await store.get('', { atLeast: 'latest' });
  await gate.reached;
  await writer.compact();
  await store.get('', { atLeast: 'latest' });
  gate.open();
  await catchUp(false);
  // Four were under way, and Current has three files.
  expect((await store.stats()).openFiles.loads).toBeLessThanOrEqual(3 + 4 + 3);
});

it('does not take the room of its own files on disk, however long nobody has read them', async () => {
  const { clock, skip } = skippingClock();
  const diskCache = { directory: await temporaryDirectory(), bytesMax: 8 * MIB };
  const { write, store, catchUp, getsOfScan } = await newScene({ clock, diskCache, cacheBytes: 0 });
  await store.warm({ follow: true });
  await write(1, 'other');
  await catchUp(false);
  skip(2000);
  await store.warm({ family: 'other' });
  skip(11 * 60_000);
  await write(1);
  await catchUp();
  expect(await getsOfScan()).toBe(0);
});

it('nor do others take it while nothing is written there', async () => {
  const { clock, skip } = skippingClock();
  const diskCache = { directory: await temporaryDirectory(), bytesMax: 4 * MIB };
  const { write, store, catchUp, getsOfScan } = await newScene({ clock, diskCache, cacheBytes: 0 });
  await store.warm({ follow: true });
  await write(1, 'other');
  skip(11 * 60_000);
  await catchUp(false);
  await store.warm({ family: 'other' });
  expect(await getsOfScan()).toBe(0);
});

it('keeps no block of a file that was replaced while it was fetched', async () => {
  const { writer, write, store, far, catchUp } = await newScene();
  await store.warm({ follow: true });
  const gate = newGate();
  far.onGet = () => gate.wait();
  await write(2);
  await store.get('', { atLeast: 'latest' });
  await gate.reached;
  await writer.compact();
  await store.get('', { atLeast: 'latest' });
  gate.open();
  await catchUp(false);
  const { blockCache, shards } = await store.stats();
  const live = shards[0]?.families[0]?.entries.filter(({ tier }) => tier !== 'history') ?? [];
  expect(blockCache.entries).toBe(live.reduce((sum, { blocks }) => sum + blocks, 0));
});

it('goes on beside a request that hangs, and beside no more than two', async () => {
  const { write, store, far, catchUp } = await newScene();
  await store.warm({ follow: true });
  const gate = newGate();
  onTestFinished(() => gate.open());
  far.onGet = () => gate.wait();
  for (const isDue of [true, true, true, false]) {
    await write(10);
    expect(await catchUp(isDue)).toBe(isDue ? 1 : 0);
  }
  gate.open();
  expect(await catchUp()).toBeGreaterThan(3);
});

it.each(['memory', 'disk'])('in %s, a log that outgrows it keeps its end', async (where) => {
  const diskCache = { directory: await temporaryDirectory(), bytesMax: 4 * MIB };
  const { append, store, catchUp, getsOfRun } = await newScene(
    where === 'disk' ? { diskCache, cacheBytes: 0 } : { cacheBytes: 4 * MIB },
  );
  await store.warm({ family: 'events', follow: true });
  for (let run = 0; run < 15; run += 3) {
    await append(run, run + 3);
    await catchUp();
  }
  for (const run of [14, 13, 12, 11, 10]) expect(await getsOfRun(run)).toBe(0);
  expect(await getsOfRun(0)).toBeGreaterThan(0);
});

it.each([
  ['of another kind of family', 'other', undefined],
  ['while its disk is off', 'events', { directory: import.meta.filename, bytesMax: 64 * MIB }],
])('gives up nothing %s', async (_, family, diskCache) => {
  const { append, store, catchUp, getsOfRun } = await newScene({ cacheBytes: 4 * MIB, diskCache });
  await store.warm({ family, follow: true });
  for (const run of [0, 5]) {
    await append(run, run + 5, family);
    await catchUp();
  }
  expect(await getsOfRun(0, family)).toBe(0);
});

it('gives up nothing of a log for a file that has failed', async () => {
  const { append, store, far, catchUp, getsOfRun } = await newScene();
  await append(0, 1);
  await catchUp(false);
  await store.warm({ family: 'events', follow: true });
  far.onGet = () => Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'refused'));
  await append(1, 2);
  await catchUp();
  expect(await getsOfRun(0)).toBe(0);
});

it('brings a disk that is back what it has missed, and no more', async () => {
  const { clock, skip } = skippingClock();
  let isBroken = false;
  const files = hookedFiles((call) => isBroken && call === 'write' && Promise.reject(systemError('EIO')));
  const diskCache = { directory: await temporaryDirectory(), files };
  const { write, store, catchUp, getsOfScan } = await newScene({ clock, diskCache, cacheBytes: 0 });
  await store.warm({ follow: true });
  isBroken = true;
  await write(3);
  await catchUp();
  skip(6000);
  await catchUp(false);
  isBroken = false;
  skip(30_000);
  expect(await catchUp()).toBe(1);
  expect(await getsOfScan()).toBe(0);
});

// One failure does not turn a disk off: it is taken for full, for longer than a file waits for its second round.
it.each(['first', 'last'])('brings a disk what it missed by one failure in the %s round', async (round) => {
  const { clock, skip } = skippingClock();
  let failuresLeft = 0;
  const files = hookedFiles(
    (call) => call === 'write' && failuresLeft-- > 0 && Promise.reject(systemError('EIO')),
  );
  // So small that no set is empty: such a one would take a page all the same.
  const diskCache = { directory: await temporaryDirectory(), files, bytesMax: 8 * MIB };
  const { write, store, far, catchUp, getsOfScan } = await newScene({ clock, diskCache, cacheBytes: 0 });
  await store.warm({ follow: true });
  failuresLeft = 1;
  if (round === 'last') far.onGet = () => Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'refused'));
  await write(30);
  await catchUp();
  far.onGet = () => undefined;
  // Without a refresh, which would have the follower look at the disk.
  skip(6000);
  await expect
    .poll(async () => (await store.stats()).diskCache, { timeout: 20_000 })
    .toMatchObject({ state: 'on', failures: 1 });
  await systemClock.sleep(2 * QUIET_MS);
  skip(30_000);
  expect(await catchUp()).toBe(1);
  expect(await getsOfScan()).toBe(0);
});
