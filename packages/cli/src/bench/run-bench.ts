/**
 * Runs workloads one after the other on the rows of the bench, which are loaded first unless they are there.
 *
 * Invariants:
 * - Workloads take turns with compaction: each begins when the merges that the last one caused are done, or a minute later.
 * - The store that has loaded the rows has them in memory: another one reads them.
 */
import { type Clock, ClorthoError, isClorthoError, type LatencySummary, seededRandom } from '@clortho/base';
import type { Store, StoreLocation } from '@clortho/engine';
import type { Progress, ProgressOptions } from '../output/progress.ts';
import { BENCH_FAMILY, beginLoad, endLoad, usableLoad } from './bench-family.ts';
import { bytesIn, dollarsOf, requestsIn, trafficBetween } from './requests.ts';
import { type CallersOptions, type CallersResult, runCallers } from './run-callers.ts';
import {
  BATCH_ROWS,
  BATCHES_IN_FLIGHT,
  type BenchContext,
  loading,
  type TimedName,
  WORKLOADS,
  type Workload,
  type WorkloadName,
} from './workloads.ts';

/** What to measure, and on what. */
export interface BenchOptions {
  readonly store: Store;
  /** Closes the store, and returns one with cold caches in its place. */
  readonly reopen: () => Promise<Store>;
  readonly signal: AbortSignal;
  readonly location: StoreLocation;
  readonly clock: Clock;
  readonly entries: number;
  readonly seconds: number;
  readonly callers: number;
  readonly seed: number;
  /** The workloads; rows that are missing are loaded in any case. */
  readonly only: readonly WorkloadName[];
  readonly progress: (options: ProgressOptions) => Progress;
}

/** What a workload came to. An op is a call: a batch of a load, all the keys of a getMany, a whole scan. */
export interface WorkloadResult extends Pick<LatencySummary, 'p50Ms' | 'p99Ms' | 'maxMs'> {
  readonly name: WorkloadName;
  readonly title: string;
  readonly ops: number;
  readonly rows: number;
  readonly ms: number;
  readonly opsPerSecond: number;
  readonly rowsPerSecond: number;
  /** With those of compaction meanwhile. */
  readonly requestsPerOp: number;
  readonly bytesPerOp: number;
  /** On S3 only: of the requests, at list prices. */
  readonly dollarsPerMillionOps?: number | undefined;
}

const REST_LOOK_MS = 20;
/** For how long nothing must have been merged. After writes it is longer: some merges begin when nobody has written for a second. */
const CALM_MS = 100;
const CALM_MS_AFTER_WRITES = 1500;
const REST_MS_MAX = 60_000;

/** See the module. */
export async function runBench(options: BenchOptions): Promise<readonly WorkloadResult[]> {
  const timed = options.only.filter((name) => name !== 'load');
  const found = options.only.includes('load') ? undefined : await timeOfLoad(options);
  if (found !== undefined) return runAll(options, found, timed);
  const { loadedAt, result } = await loadRows(options);
  if (timed.length === 0) return [result];
  await comeToRest(options, CALM_MS_AFTER_WRITES);
  return [result, ...(await runAll({ ...options, store: await options.reopen() }, loadedAt, timed))];
}

async function timeOfLoad({ store, clock, entries, seed }: BenchOptions): Promise<number | undefined> {
  return (await usableLoad(store, { entries, seed }, clock.now() / 1000))?.loadedAt;
}

async function runAll(
  options: BenchOptions,
  loadedAt: number,
  names: readonly TimedName[],
): Promise<readonly WorkloadResult[]> {
  const results: WorkloadResult[] = [];
  let calmMs = CALM_MS;
  try {
    for (const name of names) {
      await comeToRest(options, calmMs);
      results.push(await runTimed(options, loadedAt, name));
      calmMs = WORKLOADS[name].writes === true ? CALM_MS_AFTER_WRITES : CALM_MS;
    }
    return results;
  } catch (cause) {
    if (!isClorthoError(cause, 'CLORTHO_CORRUPT') || (await timeOfLoad(options)) === loadedAt) throw cause;
    const problem = 'another bench has replaced or removed the rows meanwhile';
    throw new ClorthoError('CLORTHO_CONFLICT', `${problem}: at=${options.store.name}`, { cause });
  }
}

async function loadRows(
  options: BenchOptions,
): Promise<{ readonly loadedAt: number; readonly result: WorkloadResult }> {
  const { store, clock, entries, seed, signal } = options;
  const random = seededRandom(seed);
  await beginLoad(store, { entries, seed }, signal);
  let loadedAt = 0;
  const call = loading({ store, random, entries }, (timestamp) => {
    loadedAt = Math.max(loadedAt, timestamp);
  });
  const progress = options.progress({ title: 'load', unit: 'rows', total: entries });
  const how = {
    clock,
    callers: BATCHES_IN_FLIGHT,
    ms: Number.POSITIVE_INFINITY,
    callsMost: Math.ceil(entries / BATCH_ROWS),
    timedEvery: 1,
    signal,
    onProgress: (calls: number) => progress.update(Math.min(entries, calls * BATCH_ROWS)),
  };
  const result = await measured(options, 'load', 'load', () =>
    runCallers(how, call).finally(() => progress.stop()),
  );
  await endLoad(store, { entries, seed, loadedAt });
  return { loadedAt, result };
}

async function runTimed(options: BenchOptions, loadedAt: number, name: TimedName): Promise<WorkloadResult> {
  const { store, clock, entries, seconds, seed, callers, signal } = options;
  const workload: Workload = WORKLOADS[name];
  const family = store.family(BENCH_FAMILY);
  const context: BenchContext = { store, family, random: seededRandom(seed), entries, loadedAt, signal };
  const call = workload.prepare(context);
  const totalMs = seconds * 1000;
  const progress = options.progress({ title: workload.title, unit: 'ms', total: totalMs });
  const how: CallersOptions = {
    clock,
    callers: Math.min(callers, workload.callersMost ?? callers),
    ms: totalMs,
    timedEvery: workload.timedEvery ?? 1,
    signal,
    onProgress: (_, ms) => progress.update(Math.min(totalMs, Math.round(ms))),
  };
  return measured(options, name, workload.title, () => runCallers(how, call).finally(() => progress.stop()));
}

async function measured(
  { store, location }: BenchOptions,
  name: WorkloadName,
  title: string,
  run: () => Promise<CallersResult>,
): Promise<WorkloadResult> {
  const before = await store.stats();
  const { calls: ops, rows, ms, latencies } = await run();
  const traffic = trafficBetween(before, await store.stats());
  const { p50Ms, p99Ms, maxMs } = latencies.summary();
  const dollars = dollarsOf(traffic, location);
  return {
    name,
    title,
    ops,
    rows,
    ms,
    opsPerSecond: (1000 * ops) / ms,
    rowsPerSecond: (1000 * rows) / ms,
    p50Ms,
    p99Ms,
    maxMs,
    requestsPerOp: requestsIn(traffic) / ops,
    bytesPerOp: bytesIn(traffic) / ops,
    dollarsPerMillionOps: dollars === undefined ? undefined : (1e6 * dollars) / ops,
  };
}

/** Waits until nothing has been merged for so long. */
async function comeToRest({ store, clock, signal }: BenchOptions, calmMs: number): Promise<void> {
  const began = clock.monotonic();
  let busyAt = began;
  while (clock.monotonic() < Math.min(busyAt + calmMs, began + REST_MS_MAX)) {
    if ((await store.stats()).compaction.running.length > 0) busyAt = clock.monotonic();
    await clock.sleep(REST_LOOK_MS, signal);
  }
}
