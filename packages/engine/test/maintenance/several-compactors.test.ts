/** Several processes that compact one store: one of them does. */
import { seededRandom, systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { open, type Store } from '../../src/index.ts';
import { rowsOf } from '../support/answers.ts';
import { hookedObjects, newBackends } from '../support/backends.ts';

it('whoever loses merges to another process leaves them to it', async () => {
  const backends = newBackends();
  const tuning = { threads: 0, deltaRuns: 2, runsMax: 1000 };
  const objects = hookedObjects(backends.objects, () => systemClock.sleep(5));
  const openOne = () => open('memory:', { ...backends, objects, tuning, tableBytes: 0, refreshMs: 1 });
  const stores = await Promise.all([openOne(), openOne(), openOne(), openOne()]);
  const [writer] = stores;
  for (let index = 0; index < 300; index += 1) {
    await writer?.put(`k${index % 50}`, `${index}`);
    await systemClock.sleep(1);
  }
  const counts = await Promise.all(stores.map(async (store) => (await store.stats()).compaction));
  const jobs = counts.reduce((sum, own) => sum + own.jobs, 0);
  const lost = counts.reduce((sum, own) => sum + own.lost, 0);
  expect(jobs).toBeGreaterThan(20);
  // Each lost as many as there were.
  expect(lost).toBeLessThan(jobs / 4);
  expect(await rowsOf(stores[3]?.scan({ atLeast: 'latest' }) ?? [])).toHaveLength(50);
  await Promise.all(stores.map((store) => store.close()));
});

describe('of writers that keep runs piled up', () => {
  /** Returns three handles whose uploads take their time, on a virtual clock, and a way to let some of them write for so long. */
  async function newScene() {
    const [clock, backends] = [virtualClock(), newBackends()];
    const objects = hookedObjects(backends.objects, (call) => clock.sleep(call === 'put' ? 60 : 15));
    const options = { ...backends, objects, clock, tuning: { threads: 0, headFileBytes: 0 } };
    const run = async <T>(work: Promise<T>): Promise<T> => {
      expect(await clock.advanceUntil(work, 60_000)).toBe(true);
      return work;
    };
    await (await open('memory:', backends)).close();
    const stores = await run(
      Promise.all([1, 2, 3].map((seed) => open('memory:', { ...options, random: seededRandom(seed) }))),
    );
    const write = async (store: Store, ms: number): Promise<number> => {
      let longestMs = 0;
      for (const end = clock.monotonic() + ms; clock.monotonic() < end;) {
        const began = clock.monotonic();
        await store.put(`k${began % 50}`, 'v');
        longestMs = Math.max(longestMs, clock.monotonic() - began);
      }
      return longestMs;
    };
    return {
      stores,
      write: (some: Store[], ms: number) => run(Promise.all(some.map((store) => write(store, ms)))),
      counts: () => Promise.all(stores.map(async (store) => (await store.stats()).compaction)),
      close: (some: Store[]) => run(Promise.all(some.map((store) => store.close()))),
    };
  }

  it('mostly one merges, and nobody waits long for it', async () => {
    const { stores, write, counts, close } = await newScene();
    expect(Math.max(...(await write(stores, 10_000)))).toBeLessThan(600);
    const all = await counts();
    const sumOf = (what: 'jobs' | 'lost'): number => all.reduce((sum, own) => sum + own[what], 0);
    expect(sumOf('lost')).toBeLessThan(sumOf('jobs') / 4);
    await close(stores);
  });

  it('another takes over within a second when that one ends', async () => {
    const { stores, write, counts, close } = await newScene();
    await write(stores, 10_000);
    const before = await counts();
    await write(stores, 500);
    const merging = (await counts()).map(({ jobs }, at) => jobs > (before[at]?.jobs ?? 0));
    await close(stores.filter((_, at) => merging[at]));
    const others = stores.filter((_, at) => !merging[at]);
    expect(others.length).toBeGreaterThan(0);
    expect(Math.max(...(await write(others, 3000)))).toBeLessThan(1000);
    await close(others);
  });
});
