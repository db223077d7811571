/** Pools that share threads. Each test loads the built package anew, so that no other pool of the process takes part. */
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import type { Worker } from 'node:worker_threads';
import { encodeUtf8 } from '@clortho/base';
import type * as Compaction from '@clortho/compaction';
import {
  type CompactionPool,
  type MergeIo,
  type MergeJob,
  type MergePlan,
  manualStrategy,
} from '@clortho/compaction';
import { PUT } from '@clortho/sst';
import { expect, it, onTestFinished, vi } from 'vitest';
import { FileStore } from '../file-store.ts';

const store = new FileStore();
store.commit(
  1,
  Array.from({ length: 200 }, (_, row) => ({
    key: Uint8Array.of(row),
    timestamp: 1,
    kind: PUT,
    value: Uint8Array.of(row),
  })),
);
/** With a collector it goes to a thread, however small it is. */
const job: MergeJob = {
  plan: planOf(store),
  collectors: [{ type: 'bloom', name: 'all', column: { type: 'bytes', offset: 0, length: 1 } }],
};
const io: MergeIo = { open: store.io.open, emit: () => Promise.resolve() };
let loads = 0;

function planOf({ files }: FileStore): MergePlan {
  const plan = manualStrategy()({ files, horizon: 1, pins: [], upper: 1 });
  if (plan.kind !== 'merge') throw new Error('expected a merge');
  return plan;
}

async function machineOf(processors: number) {
  const built = new URL(`../../dist/linked/index.js?load=${loads++}`, import.meta.url);
  const { compactionPool } = (await import(built.href)) as typeof Compaction;
  const counted = vi.spyOn(os, 'availableParallelism').mockReturnValue(processors);
  syncBuiltinESMExports();
  const started: Worker[] = [];
  const note = (worker: Worker): void => void started.push(worker);
  process.on('worker', note);
  onTestFinished(() => {
    process.off('worker', note);
    counted.mockRestore();
    syncBuiltinESMExports();
  });
  const pool = (options?: Compaction.CompactionPoolOptions): CompactionPool => {
    const made = compactionPool({ shared: true, ...options });
    onTestFinished(() => made.close());
    return made;
  };
  return { pool, started, living: () => started.filter(({ threadId }) => threadId >= 0).length };
}

/** Begins a merge whose reads are never answered. */
function hang(pool: CompactionPool) {
  const stop = new AbortController();
  const read = vi.fn(() => new Promise<never>(() => undefined));
  const code = pool
    .run(job, { ...io, open: () => ({ read }) }, { signal: stop.signal })
    .catch((error) => error.code);
  onTestFinished(() => stop.abort());
  return { read, code, stop, begun: () => vi.waitFor(() => expect(read).toHaveBeenCalled(), 30_000) };
}

const rowsOf = async (pool: CompactionPool): Promise<number> => (await pool.run(job, io)).rowsWritten;

it('a thread serves all pools, and ends with the last that has used it', async () => {
  const { pool, started, living } = await machineOf(8);
  const [first, second, late] = [pool(), pool(), pool()];
  expect([await rowsOf(first), await rowsOf(second)]).toEqual([200, 200]);
  await first.close();
  expect([await rowsOf(second), started.length]).toEqual([200, 1]);
  await second.close();
  expect(living()).toBe(0);
  expect(await rowsOf(late)).toBe(200);
});

it.each([
  { processors: 1, pools: 2, threads: 1 },
  { processors: 3, pools: 4, threads: 2 },
  { processors: 64, pools: 3, threads: 3 },
])(
  '$pools busy pools have $threads threads on $processors processors',
  async ({ processors, pools, threads }) => {
    const { pool, started } = await machineOf(processors);
    const all = Array.from({ length: pools }, () => pool({ mergesPerThread: 2 }));
    await Promise.all([...all, ...all].map((one) => hang(one).begun()));
    expect(started).toHaveLength(threads);
  },
);

it('a merge that hangs holds up those of its own pool only', async () => {
  const { pool } = await machineOf(2);
  const stuck = pool();
  const [first, second] = [hang(stuck), hang(stuck)];
  await first.begun();
  expect(await rowsOf(pool())).toBe(200);
  expect(second.read).not.toHaveBeenCalled();
  first.stop.abort();
  await second.begun();
});

it('merges that were given up while they waited keep no thread from ending', async () => {
  const { pool, living } = await machineOf(2);
  const [leaving, other] = [pool(), pool()];
  await rowsOf(other);
  for (const { stop } of [hang(leaving), hang(leaving), hang(leaving)]) stop.abort();
  await leaving.close();
  await rowsOf(other);
  await other.close();
  expect(living()).toBe(0);
});

it("a user's module that ends its thread fails no merge of another pool", async () => {
  const { pool } = await machineOf(2);
  const innocent = hang(pool());
  await innocent.begun();
  const deadly = { module: 'data:text/javascript,process.exit(3)', export: 'bad', name: 'bad', version: 1 };
  await expect(pool().run({ ...job, collectors: [deadly] }, io)).rejects.toMatchObject({
    code: 'CLORTHO_UNAVAILABLE',
  });
  innocent.stop.abort();
  expect(await innocent.code).toBe('CLORTHO_ABORTED');
});

it.each<Partial<MergeJob>>([{ operator: 'append' }, { writer: { codec: 'deflate' } }])(
  'a merge with %j, of which one key may take seconds, runs apart',
  async (slow) => {
    const { pool, living } = await machineOf(2);
    await rowsOf(pool());
    const apart = pool();
    await apart.run({ ...job, ...slow }, io);
    expect(living()).toBe(2);
    await apart.close();
    expect(living()).toBe(1);
  },
);

it('thousands of range deletes are merged apart', async () => {
  const { pool, started } = await machineOf(2);
  const deleted = new FileStore();
  const rangeAt = (_: unknown, at: number) => ({
    start: encodeUtf8(`${at}a`),
    end: encodeUtf8(`${at}b`),
    timestamp: 1,
  });
  deleted.commit(1, [], Array.from({ length: 5000 }, rangeAt));
  await rowsOf(pool());
  await pool().run({ plan: planOf(deleted) }, deleted.io);
  expect(started).toHaveLength(2);
});

it('a pool whose merge was on a thread that died goes on apart, and the others together', async () => {
  const { pool, started, living } = await machineOf(2);
  const suspect = pool();
  const lost = hang(suspect);
  await lost.begun();
  await started[0]?.terminate();
  expect(await lost.code).toBe('CLORTHO_UNAVAILABLE');
  expect(await Promise.all([suspect, pool(), pool()].map(rowsOf))).toEqual([200, 200, 200]);
  expect(living()).toBe(2);
});

it('a thread that exits while it loads leaves its merge to the caller, who is warned', async () => {
  const pool = (await machineOf(2)).pool();
  const warned = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warned.mockRestore());
  let exited: Promise<number> | undefined;
  process.once('worker', (worker) => {
    exited = worker.terminate();
  });
  expect((await pool.run(job, io)).rowsRead).toBe(200);
  await exited;
  expect(warned.mock.lastCall?.[0]).toMatch('exited while it loaded');
});
