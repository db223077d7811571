/** A process that compacts alone. */
import { expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from '../support/backends.ts';

it('does not merge again what a job has merged while the pins were being read', async () => {
  const backends = newBackends();
  const [merging, planning] = [newGate(), newGate()];
  let looks = 0;
  let isMerging = false;
  await using store = await open('memory:', {
    objects: hookedObjects(backends.objects, (call) => {
      if (call !== 'put' || !isMerging) return undefined;
      isMerging = false;
      return merging.wait();
    }),
    registers: hookedRegisters(backends.registers, (call) => {
      if (call !== 'list') return undefined;
      looks += 1;
      isMerging = looks === 1;
      return looks === 2 ? planning.wait() : undefined;
    }),
    tuning: { threads: 0, deltaRuns: 2, headFileBytes: 0 },
  });
  const compaction = async () => (await store.stats()).compaction;
  for (const key of 'abc') await store.put(key, 'first');
  await merging.reached;
  for (const key of 'ab') await store.put(key, 'second');
  await planning.reached;
  merging.open();
  await expect.poll(compaction).toMatchObject({ jobs: 1, running: [] });
  planning.open();
  await expect.poll(() => compaction().then(({ jobs, lost }) => jobs + lost)).toBeGreaterThan(1);
  expect(await compaction()).toMatchObject({ lost: 0, failures: 0 });
});
