/**
 * A pool of threads that execute merges beside the caller's.
 *
 * A job whose operator, filter or collectors are functions cannot leave its thread, and a small one need not: they run here, in
 * slices. So does one of a few megabytes while no thread is ready: writers may be waiting for it.
 *
 * Range deletes are objects on the heap. A merge of more than its share can hold gets a thread of its own, with a heap that fits them.
 *
 * A worker that dies, of a user's function or for want of memory, fails its merges and is replaced by the next. Where no thread
 * comes up at all, as in a bundle, everything runs here: the process is warned once.
 */
import { ClorthoError, systemClock, throwIfAborted } from '@clortho/base';
import { executeMerge } from '../merge/execute-merge.ts';
import type { MergeIo, MergeJob, MergeResult, MergeRunOptions } from '../merge/merge-job.ts';
import { HEAP_MIB, IDLE_MS, NoThreads, type Threads } from './merge-threads.ts';
import { OwnThreads } from './own-threads.ts';
import { runInWorker } from './run-in-worker.ts';
import { SharedThreads } from './shared-threads.ts';

/** How many threads a pool has. */
export interface CompactionPoolOptions {
  /** At most so many threads; what they have no room for waits. 0 runs all on the caller's thread. Default 1. */
  readonly threads?: number | undefined;
  /** At most so many merges share a thread: while one waits for its input, another goes on. Default 1. */
  readonly mergesPerThread?: number | undefined;
  /** The heap of a worker, in MiB; one that needs more dies. Blocks and files are not on it; range deletes get more. Default 512. */
  readonly heapMiB?: number | undefined;
  /**
   * Whether to use the threads of all pools that say so, `threads × mergesPerThread` merges at a time. Those are one less than there are
   * processors at most, have the default heap, and end with the last such pool. A pool takes threads of its own from its first merge on that
   * has an operator, a user's module, a slower codec than LZ4 or thousands of range deletes, and after one whose thread died.
   * Default `false`.
   */
  readonly shared?: boolean | undefined;
}

/** Runs merges. */
export interface CompactionPool {
  /**
   * Executes a merge like `executeMerge`, in a worker if the job is plain data. `io` is called on this thread.
   *
   * @throws {ClorthoError} as `executeMerge`; `CLORTHO_UNAVAILABLE` if the worker dies; `CLORTHO_CLOSED` after
   *   {@link close}.
   */
  run(job: MergeJob, io: MergeIo, options?: MergeRunOptions): Promise<MergeResult>;
  /** Waits for running merges and ends the threads, unless other pools share them. */
  close(): Promise<void>;
}

/** Of the inputs of a merge. */
interface Size {
  readonly bytes: number;
  readonly rows: number;
}

/** A merge of no more than this takes less time than the way to another thread and back. */
const SMALL: Size = { bytes: 16 * 1024, rows: 256 };
/** And one of no more than this is as a rule done before a thread has started; it runs in slices of so many milliseconds. */
const SOONER_THAN_A_THREAD: Size = { bytes: 4 * 1024 * 1024, rows: 65_536 };
const SLICE_MS = 2;
/** A range delete takes as long as so many rows, and cannot be sliced; it takes so much of the heap at most. */
const RANGE_DELETE_ROWS = 32;
const RANGE_DELETE_MIB = 1 / 1024;
/** More would hold up the merges of other pools, and take their heap. */
const SHARED_RANGE_DELETES_MAX = 4096;
/** How long it takes until threads are tried again where none came up. */
const NO_THREADS_MS = 60_000;

/** Returns a pool. Threads start with the first large merge, or the second of a few megabytes within 30 s, and end when idle. */
export function compactionPool({
  threads = 1,
  mergesPerThread = 1,
  heapMiB = HEAP_MIB,
  shared = false,
}: CompactionPoolOptions = {}): CompactionPool {
  const own = new OwnThreads(threads, mergesPerThread, heapMiB);
  const common = new SharedThreads(threads, mergesPerThread);
  let isSharing = shared;
  let isClosed = false;
  const running = new Set<Promise<unknown>>();
  let withoutUntil = 0;
  /** When a merge was last begun here for want of a thread. */
  let lastHereMs = Number.NEGATIVE_INFINITY;
  /** Returns what threads come to; `undefined` if none comes up. */
  const orWithout = async <T>(outcome: Promise<T>): Promise<T | undefined> => {
    try {
      return await outcome;
    } catch (error) {
      if (!(error instanceof NoThreads)) throw error;
      withoutUntil = systemClock.monotonic() + NO_THREADS_MS;
      warnOnce(error);
      return undefined;
    }
  };
  const run = async (job: MergeJob, io: MergeIo, options: MergeRunOptions): Promise<MergeResult> => {
    const isHere = threads === 0 || systemClock.monotonic() < withoutUntil;
    if (isHere || !isPlainData(job) || isWithin(job, SMALL)) return executeMerge(job, io, options);
    throwIfAborted(options.signal);
    isSharing &&= !common.hasLostMerge && isHarmless(job);
    const chosen: Threads = isSharing ? common : own;
    if (!chosen.isReady && isWithin(job, SOONER_THAN_A_THREAD)) {
      const now = systemClock.monotonic();
      // Merges that come more seldom would never meet it. One that dies before it has a merge is replaced for the next.
      if (now - lastHereMs < IDLE_MS) orWithout(chosen.summon()).catch(() => undefined);
      lastHereMs = now;
      return executeMerge(job, io, { ...options, sliceMs: SLICE_MS });
    }
    const rangeDeletesMiB = sumOf(job, 'rangeDeletes') * RANGE_DELETE_MIB;
    if (2 * rangeDeletesMiB * mergesPerThread > heapMiB) {
      const larger = compactionPool({ heapMiB: heapMiB + Math.ceil(2 * rangeDeletesMiB) });
      try {
        return await larger.run(job, io, options);
      } finally {
        await larger.close();
      }
    }
    const result = await orWithout(runInWorker(chosen, job, io, options));
    return result ?? executeMerge(job, io, options);
  };
  return {
    run(job, io, options = {}) {
      if (isClosed)
        return Promise.reject(new ClorthoError('CLORTHO_CLOSED', 'the compaction pool is closed'));
      const merge = run(job, io, options).finally(() => running.delete(merge));
      running.add(merge);
      return merge;
    },
    async close() {
      isClosed = true;
      await Promise.allSettled(running);
      await Promise.all([own.end(), common.end()]);
    },
  };
}

function isPlainData(job: MergeJob): boolean {
  const isOperator = typeof job.operator === 'object' && 'merge' in job.operator;
  const isFilter = job.filter !== undefined && 'keep' in job.filter;
  return !isOperator && !isFilter && !(job.collectors ?? []).some((collector) => 'create' in collector);
}

/**
 * Tells whether the size of a merge says how long it takes. A user's function may never return, or end its thread; what operands are folded to
 * may be far more than they; and other codecs than LZ4 make far more of a few bytes.
 */
function isPredictable({ operator, filter, collectors = [], writer }: MergeJob): boolean {
  const { codec = 'lz4' } = writer ?? {};
  if (operator !== undefined || filter !== undefined || collectors.some((one) => 'module' in one))
    return false;
  return codec === 'lz4' || codec === 'none';
}

/** Tells whether a merge may run beside those of other pools. */
function isHarmless(job: MergeJob): boolean {
  return isPredictable(job) && sumOf(job, 'rangeDeletes') <= SHARED_RANGE_DELETES_MAX;
}

/** Tells whether a merge is no more work than a size says, whatever its rows are. */
function isWithin(job: MergeJob, most: Size): boolean {
  if (!isPredictable(job) || (job.collectors ?? []).length > 0) return false;
  const rows = sumOf(job, 'rows') + RANGE_DELETE_ROWS * sumOf(job, 'rangeDeletes');
  return sumOf(job, 'bytes') <= most.bytes && rows <= most.rows;
}

function sumOf({ plan }: MergeJob, what: 'bytes' | 'rows' | 'rangeDeletes'): number {
  return plan.inputs.reduce((sum, file) => sum + file[what], 0);
}

let isWarned = false;

function warnOnce({ message }: NoThreads): void {
  if (isWarned) return;
  isWarned = true;
  process.emitWarning(`merges run on the thread of their caller: ${message}`, 'ClorthoWarning');
}
