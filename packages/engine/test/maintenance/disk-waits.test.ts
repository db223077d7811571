/** Merges and the queue of the cache on disk. */
import { systemClock } from '@clortho/base';
import type { DiskCacheStats } from '@clortho/block-cache';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { DiskWaits } from '../../src/maintenance/disk-waits.ts';
import { codeOf } from '../support/answers.ts';
import { hookedObjects, newBackends, newGate } from '../support/backends.ts';
import { hookedFiles } from '../support/cache-files.ts';
import { noise } from '../support/noise.ts';
import { temporaryDirectory } from '../support/temporary-directory.ts';

const MIB = 1024 * 1024;

/** A merge that has worked for a second, beside a queue of 40 MiB. */
async function newScene() {
  const clock = virtualClock();
  const state = { queuedBytes: 40 * MIB, isBehind: false };
  const stop = new AbortController();
  const files = { diskStats: state as unknown as DiskCacheStats };
  const waits = new DiskWaits({ clock, files, isBehind: () => state.isBehind });
  await clock.advance(1000);
  /** Resolves to how long so many MiB have waited. */
  const keep = (size: number): Promise<number> => {
    const sinceMs = clock.monotonic();
    return waits.whenRoom(size * MIB, stop.signal, () => {
      state.queuedBytes += size * MIB;
      return clock.monotonic() - sinceMs;
    });
  };
  return { clock, state, stop, keep };
}

it('does not wait with what fits, nor for an empty queue', async () => {
  const { state, keep } = await newScene();
  expect(await keep(8)).toBe(0);
  state.queuedBytes = 0;
  expect(await keep(100)).toBe(0);
});

it.each([{ queuedBytes: 16 * MIB }, { isBehind: true }])('waits until %o', async (change) => {
  const { clock, state, keep } = await newScene();
  const kept = keep(32);
  await clock.advance(95);
  Object.assign(state, change);
  await clock.advance(100);
  expect(await kept).toBe(100);
});

it('waits no longer, all in all, than it has worked', async () => {
  const { clock, keep } = await newScene();
  const first = keep(32);
  await clock.advance(1300);
  const second = keep(32);
  await clock.advance(1000);
  expect([await first, await second]).toEqual([1000, 300]);
});

it('ends with its merge', async () => {
  const { clock, stop, keep } = await newScene();
  const kept = codeOf(() => keep(32));
  stop.abort();
  expect([await kept, clock.pending]).toEqual(['CLORTHO_ABORTED', 0]);
});

it('a merge that writes more than the queue holds loses no page to a disk that is late', async () => {
  const backends = newBackends();
  const slow = { isOn: false, puts: 0, disk: newGate() };
  const files = hookedFiles((call) => call === 'write' && slow.isOn && slow.disk.wait());
  const objects = hookedObjects(backends.objects, async (call, key) => {
    if (!slow.isOn || call !== 'put' || !key.startsWith('sst/')) return;
    slow.puts += 1;
    // The merge earns its patience here.
    if (slow.puts === 1) await systemClock.sleep(1000);
    if (slow.puts === 3) setTimeout(() => slow.disk.open(), 300);
  });
  await using store = await open('memory:', {
    ...backends,
    objects,
    compaction: 'manual',
    diskCache: { directory: await temporaryDirectory(), files },
    tuning: { threads: 0, fileBytes: 23 * MIB },
  });
  const queued = async () => (await store.stats()).diskCache?.queuedBytes;
  for (let first = 0; first < 3; first += 1) {
    const rows = Array.from({ length: 92 }, (_, row) => 3 * row + first);
    await store.write(
      rows.map((row) => ({ type: 'put', key: `k${1000 + row}`, value: noise(row, MIB / 4) })),
    );
    await expect.poll(queued, { timeout: 20_000 }).toBe(0);
  }
  slow.isOn = true;
  await store.compact();
  expect(slow.puts).toBeGreaterThanOrEqual(3);
  expect((await store.stats()).diskCache?.overflows).toBe(0);
});
