/** Small files that travel in heads: how many there may be, and that everything finds them there. */
import { randomBytes } from 'node:crypto';
import { systemClock } from '@clortho/base';
import {
  type FileEntry,
  headKey,
  initialHead,
  NO_FILES,
  newShardMap,
  stateOfNewShard,
} from '@clortho/manifest';
import { describe, expect, it } from 'vitest';
import { HeadRoom } from '../src/commit/head-room.ts';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { type Backends, hookedRegisters, newBackends, newGate, objectKeys } from './support/backends.ts';
import { putAlone } from './support/put-alone.ts';

const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, headFileBytes: 4000 },
};

async function headBytes({ registers }: Backends, shard = 0): Promise<number> {
  const [register] = await registers.read([headKey(shard)]);
  return register?.value.length ?? 0;
}

it('stay within their limit, whoever writes at the same time', async () => {
  const backends = newBackends();
  const stores = [
    await open('memory:', { ...quiet, ...backends }),
    await open('memory:', { ...quiet, ...backends }),
  ];
  await stores[0]?.put('first', 'has an object');
  const writes = stores.flatMap((store, one) =>
    Array.from({ length: 12 }, (_, index) => putAlone(store, `${one}/${index}`, { value: randomBytes(900) })),
  );
  await Promise.all(writes);
  expect(await headBytes(backends)).toBeLessThan(4000 + 5120);
  const stored = await objectKeys(backends.objects, 'sst/');
  expect(stored.length).toBeGreaterThan(1);
  expect(stored.length).toBeLessThan(25);
  for (const store of stores) {
    expect(await rowsOf(store.scan({ atLeast: 'latest' }))).toHaveLength(25);
    expect((await store.verify()).findings).toEqual([]);
  }
  for (const store of stores) await store.close();
});

it('take small runs along when they get an object, so that merges are fewer', async () => {
  await using store = await open('memory:', { tuning: { threads: 0, headFileBytes: 16_000 } });
  const isIdle = async (): Promise<boolean> => {
    await new Promise(setImmediate);
    return (await store.stats()).compaction.running.length === 0;
  };
  for (let commit = 0; commit < 300; commit += 1) {
    await store.put(`k${commit}`, randomBytes(1200));
    await expect.poll(isIdle, { interval: 1, timeout: 30_000 }).toBe(true);
  }
  // They are 45, and would be 54 without that.
  expect((await store.stats()).compaction.jobs).toBeLessThan(50);
});

it('are there after a fold, a split and in a snapshot, and leave with the next merge', async () => {
  const backends = newBackends();
  const store = await open('memory:', { ...quiet, ...backends, tuning: { ...quiet.tuning, tailEdits: 3 } });
  for (const key of ['a', 'b', 'c', 'm', 'n', 'o', 'z']) await store.put(key, `is ${key}`);
  expect(await objectKeys(backends.objects, 'sst/')).toHaveLength(1);
  const snapshot = await store.snapshot();
  await store.splitShard(0, 'm');
  const other = await open('memory:', { ...quiet, ...backends });
  expect(await rowsOf(other.scan())).toEqual(await rowsOf(snapshot.scan()));
  await store.compact();
  await store.gc();
  await store.gc();
  expect(text(await snapshot.get('n'))).toBe('is n');
  expect(text(await other.get('n', { atLeast: 'latest' }))).toBe('is n');
  for (const shard of [1, 2]) expect(await headBytes(backends, shard)).toBeLessThan(1000);
  expect((await store.verify()).findings).toEqual([]);
  await snapshot.close();
  await other.close();
  await store.close();
});

it('are none of a log, which may never be merged', async () => {
  const backends = newBackends();
  const store = await open('memory:', { ...quiet, ...backends, families: { events: { kind: 'log' } } });
  await store.put('first', 'has an object');
  await store.put('second', 'has none');
  expect(await objectKeys(backends.objects, 'sst/')).toHaveLength(1);
  await store.put('third', 'has one', { family: 'events' });
  expect(await objectKeys(backends.objects, 'sst/')).toHaveLength(2);
  await store.close();
});

it('can all be read in one call, also where each was filled while the shards were fewer', async () => {
  const options = { ...quiet, ...newBackends(), tuning: { threads: 0, headFileBytes: 200_000 } };
  await using store = await open('memory:', options);
  await store.put('first', 'has an object');
  let last = 0;
  for (let shards = 2; shards <= 100; shards += 1) {
    ({ right: last } = await store.splitShard(last, `k${100 + shards}`));
    // Ever smaller, until the head is full whatever its limit.
    for (let bytes = 64_000; bytes >= 1000; bytes /= 2)
      for (const key of 'ab') await store.put(`k${99 + shards}/${bytes}${key}`, randomBytes(bytes));
  }
  await using again = await open('memory:', options);
  expect(text(await again.get('first'))).toBe('has an object');
});

describe('what is merged of them', () => {
  const merging = {
    ...quiet,
    compaction: 'auto',
    tuning: { threads: 0, headFileBytes: 16_000 },
  } as const;

  async function untilMerged(store: Store): Promise<void> {
    const isDone = async (): Promise<boolean> => {
      const { totals, compaction } = await store.stats();
      return totals.delta.runs < 10 && compaction.running.length === 0;
    };
    while (!(await isDone())) await systemClock.sleep(1);
  }

  it('stays in the head up to a quarter of its room, and counts there', async () => {
    const backends = newBackends();
    await using store = await open('memory:', { ...merging, ...backends });
    const carried = new Set<number>();
    let commits = 0;
    for (; (await objectKeys(backends.objects, 'sst/')).length < 2; commits += 1) {
      await store.put(`k${commits}`, randomBytes(100));
      await untilMerged(store);
      const { shards, pending } = await store.stats();
      const entries = shards[0]?.families[0]?.entries.filter(({ content }) => content !== undefined) ?? [];
      for (const { level, bytes } of entries) if (level > 0) carried.add(bytes);
      expect(pending.contentBytes).toBe(entries.reduce((sum, { bytes }) => sum + bytes, 0));
    }
    expect(carried.size).toBeGreaterThan(1);
    expect(Math.max(...carried)).toBeLessThanOrEqual(4000);
    await using other = await open('memory:', { ...quiet, ...backends });
    expect(await rowsOf(other.scan())).toHaveLength(commits);
    expect((await other.verify()).findings).toEqual([]);
  });

  it('gets another id, and still no object, if garbage is collected meanwhile', async () => {
    const [backends, gate] = [newBackends(), newGate()];
    let swaps = Number.NEGATIVE_INFINITY;
    const registers = hookedRegisters(backends.registers, (call, _, when) => {
      if (call === 'swap' && when === 'before') swaps += 1;
      return swaps === 11 ? gate.wait() : undefined;
    });
    await using store = await open('memory:', { ...merging, ...backends, registers });
    await using other = await open('memory:', { ...quiet, ...backends });
    swaps = 0;
    for (let index = 0; index < 10; index += 1) await store.put(`k${index}`, 'v');
    await gate.reached;
    for (let pass = 0; pass < 3; pass += 1) await other.gc();
    gate.open();
    await untilMerged(store);
    expect((await store.stats()).compaction).toMatchObject({ jobs: 1, failures: 0 });
    expect(await objectKeys(backends.objects, 'sst/')).toHaveLength(1);
    expect(await rowsOf(other.scan({ atLeast: 'latest' }))).toHaveLength(10);
  });
});

it('rows in a head are not written out with the statistics', async () => {
  await using store = await open('memory:', { compaction: 'manual', tuning: { headFileBytes: 4096 } });
  for (const key of 'ab') await store.put(key, 'secret');
  const stats = await store.stats();
  expect(stats.shards[0]?.families[0]?.entries[0]?.content).toBeDefined();
  expect(JSON.stringify(stats)).not.toContain('"content"');
});

it.each([
  ['several files', ['a', 'a', 'a', 'b', 'b', 'b', 'b', 'b']],
  ['one file each', ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h']],
])('of families that rest, %s, make room for those that are written', async (_, resting) => {
  const families = Object.fromEntries(resting.map((name) => [name, {}]));
  await using store = await open('memory:', { ...quiet, compaction: 'auto', families });
  await store.put('first', 'has an object');
  const values = resting.map(() => randomBytes(220));
  for (const [at, family] of resting.entries()) await store.put(`${at}`, values[at] as Buffer, { family });
  const putsOf = async (commits: number): Promise<number> => {
    const { puts } = (await store.stats()).objects;
    for (let commit = 0; commit < commits; commit += 1) {
      await store.put('key', `${commit}`);
      await systemClock.sleep(5);
    }
    return (await store.stats()).objects.puts - puts;
  };
  let puts = await putsOf(40);
  expect(puts).toBeGreaterThan(20);
  for (let round = 0; round < 20 && puts >= 10; round += 1) puts = await putsOf(40);
  expect(puts).toBeLessThan(10);
  for (const [at, family] of resting.entries())
    expect(await store.get(`${at}`, { family })).toEqual(new Uint8Array(values[at] as Buffer));
  expect((await store.verify()).findings).toEqual([]);
});

describe('of four families, two of which are turned away', () => {
  const newFile = (run: number) => ({ content: new Uint8Array(300), bytes: 300, run, level: 1 }) as FileEntry;

  function crowded() {
    const room = new HeadRoom(newBackends().registers, 8000);
    const files = new Map([0, 1, 2].map((family) => [family, { ...NO_FILES, delta: [newFile(1)] }]));
    files.set(3, { ...NO_FILES, delta: [newFile(1), newFile(1), { ...newFile(1), content: undefined }] });
    const state = { ...stateOfNewShard(initialHead('store', 0, 'token')), files };
    const view = { map: newShardMap([]), shards: [state] };
    const roomOf = (family: number): number => room.forMerge(family, [newFile(2)], state, view);
    for (let merge = 0; merge < 32; merge += 1) {
      expect(room.bystandersIn(state)).toEqual([]);
      roomOf(merge % 2);
    }
    return { files, roomOf, bystanders: () => room.bystandersIn(state) };
  }

  it('are in the way until they are gone, but for theirs and parts of runs with objects', () => {
    const { files, bystanders } = crowded();
    expect([bystanders(), bystanders()]).toEqual([[2], [2]]);
    files.set(2, { ...NO_FILES, delta: [newFile(2)] });
    expect(bystanders()).toEqual([]);
  });

  it('a bystander leaves none in the head, whichever it merges: that would go on without end', () => {
    const { roomOf, bystanders } = crowded();
    bystanders();
    expect([roomOf(0), roomOf(2)]).toEqual([300, 0]);
  });
});
