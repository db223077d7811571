/** Verifying while other processes split shards, and let go of pins. */
import { headKey } from '@clortho/manifest';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { type OpenOptions, open } from '../../src/index.ts';
import { hookedObjects, hookedRegisters, newBackends } from '../support/backends.ts';

const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 3_600_000,
  tuning: { threads: 0, headFileBytes: 0 },
};

it.each([1, 2])(
  'reads each shard once that takes the place of one which is split meanwhile: splits=%i',
  async (count) => {
    const backends = newBackends();
    const other = await open('memory:', { ...quiet, ...backends });
    await other.write('abcdefghij'.split('').map((key) => ({ type: 'put', key, value: 'v' })));
    const splits = new Map<string, () => Promise<unknown>>();
    const registers = hookedRegisters(backends.registers, async (call, [key = '', ...more], when) => {
      if (call !== 'read' || when !== 'before' || more.length > 0) return;
      const split = splits.get(key);
      splits.delete(key);
      await split?.();
    });
    const store = await open('memory:', { ...quiet, ...backends, registers });
    splits.set(headKey(0), () => other.splitShard(0, 'f'));
    if (count > 1) splits.set(headKey(1), () => other.splitShard(1, 'c'));
    const report = await store.verify();
    expect(splits.size).toBe(0);
    const calm = await other.verify();
    // The heads that were sealed were read, too.
    expect(report).toEqual({ ...calm, findings: [], registers: calm.registers + count });
    await Promise.all([store.close(), other.close()]);
  },
);

it('misses nothing of a snapshot that is closed and collected meanwhile', async () => {
  const clock = virtualClock();
  const backends = newBackends();
  const other = await open('memory:', { ...quiet, ...backends, clock });
  await other.put('k', 'v');
  const snapshot = await other.snapshot();
  const objects = hookedObjects(backends.objects, async (call, key) => {
    if (call !== 'get' || !key.startsWith('pin/')) return;
    await snapshot.close();
    await backends.objects.delete([key]);
  });
  const store = await open('memory:', { ...quiet, ...backends, objects, clock });
  expect(await store.verify()).toMatchObject({ findings: [], pins: 1 });
  await Promise.all([store.close(), other.close()]);
});
