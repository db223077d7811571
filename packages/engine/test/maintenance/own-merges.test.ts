/** A process that compacts alone. */
import { randomBytes } from 'node:crypto';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from '../support/backends.ts';

it('does not merge again what a job has merged while the pins were being read', async () => {
  const [clock, backends] = [virtualClock(), newBackends()];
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
    clock,
    tuning: { threads: 0, deltaRuns: 2, headFileBytes: 0 },
  });
  const compaction = async () => (await store.stats()).compaction;
  for (const key of 'abc') await store.put(key, 'first');
  await merging.reached;
  await clock.advance(1000); // Pins are read anew.
  for (const key of 'ab') await store.put(key, 'second');
  await planning.reached;
  merging.open();
  await expect.poll(compaction).toMatchObject({ jobs: 1, running: [] });
  planning.open();
  await expect.poll(() => compaction().then(({ jobs, lost }) => jobs + lost)).toBeGreaterThan(1);
  expect(await compaction()).toMatchObject({ lost: 0, failures: 0 });
});

describe('tiny merges of many places', () => {
  const PLACES = 50;

  /** Returns how many merges wait for their uploads at once, and how often pins were read for them. */
  async function atOnce({
    shards = PLACES,
    commits = 2,
    rows = 1,
    valueBytes = 1,
    jobs = 0,
  }): Promise<{ merges: number; lists: number }> {
    const [backends, gate] = [newBackends(), newGate()];
    const prefixes = Array.from({ length: shards }, (_, number) => `${100 + number}/`);
    const names = Array.from({ length: PLACES / shards }, (_, number) => `f${number}`);
    const options = {
      families: Object.fromEntries(names.map((name) => [name, {}])),
      tuning: { threads: 0, deltaRuns: 1, headFileBytes: 0, ...(jobs > 0 && { jobs }) },
    };
    await using writer = await open('memory:', {
      ...options,
      ...backends,
      shards: prefixes.slice(1),
      compaction: 'manual',
    });
    const keys = prefixes.flatMap((prefix) => Array.from({ length: rows }, (_, row) => prefix + row));
    for (let commit = 0; commit < commits; commit += 1)
      await writer.write(
        names.flatMap((family) =>
          keys.map((key) => ({ type: 'put', key, value: randomBytes(valueBytes), family }) as const),
        ),
      );
    const counts = { merges: 0, lists: 0 };
    const clock = virtualClock();
    await using store = await open('memory:', {
      ...options,
      clock,
      objects: hookedObjects(backends.objects, (call) => {
        counts.merges += call === 'put' ? 1 : 0;
        return call === 'put' ? gate.wait() : undefined;
      }),
      registers: hookedRegisters(backends.registers, (call) => (counts.lists += call === 'list' ? 1 : 0)),
    });
    await clock.advance(100);
    await gate.reached;
    for (let turn = 0; turn < 500; turn += 1) await clock.advance(0);
    const seen = { ...counts };
    gate.open();
    await expect.poll(async () => (await store.stats()).compaction.jobs, { timeout: 30_000 }).toBe(PLACES);
    return seen;
  }

  it('wait for their requests side by side, after one look at the pins', async () => {
    expect(await atOnce({})).toEqual({ merges: 32, lists: 1 });
  });

  it.each([
    ['are three in a shard', { shards: 2 }, 6],
    ['are no more than the jobs that were asked for', { jobs: 4 }, 4],
    ['have few bytes', { valueBytes: 40_000 }, 3],
    ['have few rows', { rows: 600 }, 3],
    ['have few files', { commits: 17 }, 3],
  ])('%s', async (_, scene, merges) => {
    expect(await atOnce(scene)).toMatchObject({ merges });
  });
});
