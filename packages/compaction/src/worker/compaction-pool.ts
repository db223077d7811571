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
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { abortable, ClorthoError, isError, systemClock, throwIfAborted } from '@clortho/base';
import { executeMerge } from '../merge/execute-merge.ts';
import type { MergeIo, MergeJob, MergeResult, MergeRunOptions } from '../merge/merge-job.ts';
import type { CompactionFile } from '../strategy/compaction-file.ts';
import type { KeyRange } from '../versions/clip-range-deletes.ts';
import { IDLE_MS, MergeThreads, NoThreads } from './merge-threads.ts';
import { type CallerMessage, decodeError, encodeError, type WorkerMessage } from './wire.ts';

/** How many threads a pool has. */
export interface CompactionPoolOptions {
  /** At most so many threads; what they have no room for waits. 0 runs all on the caller's thread. Default 1. */
  readonly threads?: number | undefined;
  /** At most so many merges share a thread: while one waits for its input, another goes on. Default 1. */
  readonly mergesPerThread?: number | undefined;
  /** The heap of a worker, in MiB; one that needs more dies. Blocks and files are not on it; range deletes get more. Default 512. */
  readonly heapMiB?: number | undefined;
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
  /** Waits for running merges and ends the threads. */
  close(): Promise<void>;
}

/** Of the inputs of a merge. */
interface Size {
  readonly bytes: number;
  readonly rows: number;
}

const HEAP_MIB = 512;
/** A merge of no more than this takes less time than the way to another thread and back. */
const SMALL: Size = { bytes: 16 * 1024, rows: 256 };
/** And one of no more than this is as a rule done before a thread has started; it runs in slices of so many milliseconds. */
const SOONER_THAN_A_THREAD: Size = { bytes: 4 * 1024 * 1024, rows: 65_536 };
const SLICE_MS = 2;
/** A range delete takes as long as so many rows, and cannot be sliced; it takes so much of the heap at most. */
const RANGE_DELETE_ROWS = 32;
const RANGE_DELETE_MIB = 1 / 1024;
/** How long it takes until threads are tried again where none came up. */
const NO_THREADS_MS = 60_000;

/** Returns a pool. Threads start with the first large merge, or the second of a few megabytes within 30 s, and end when idle. */
export function compactionPool({
  threads = 1,
  mergesPerThread = 1,
  heapMiB = HEAP_MIB,
}: CompactionPoolOptions = {}): CompactionPool {
  let starting: Promise<MergeThreads> | undefined;
  let current: MergeThreads | undefined;
  let isClosed = false;
  const running = new Set<Promise<unknown>>();
  const start = async (): Promise<MergeThreads> => {
    current = await MergeThreads.start(threads, mergesPerThread, heapMiB, mend);
    return current;
  };
  /** Where the last worker died, merges that wait for one are told, and the next merge gets new threads. */
  const mend = (): void => {
    if (current?.isStuck !== true) return;
    current.end().catch(() => undefined); // Nothing is left of them.
    starting = undefined;
    current = undefined;
  };
  let withoutUntil = 0;
  /** When a merge was last begun here for want of a thread. */
  let lastHereMs = Number.NEGATIVE_INFINITY;
  /** Returns what `use` makes of the threads; `undefined` if none comes up. */
  const withThreads = async <T>(use: (threads: MergeThreads) => Promise<T>): Promise<T | undefined> => {
    starting ??= start().catch((error: unknown) => {
      starting = undefined;
      throw error;
    });
    try {
      return await use(await starting);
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
    if (current?.isReady !== true && isWithin(job, SOONER_THAN_A_THREAD)) {
      const now = systemClock.monotonic();
      // Merges that come more seldom would never meet it. One that dies before it has a merge is replaced for the next.
      if (now - lastHereMs < IDLE_MS) withThreads((started) => started.summon()).catch(() => undefined);
      lastHereMs = now;
      return executeMerge(job, io, { ...options, sliceMs: SLICE_MS });
    }
    const rangeDeletesMiB = sumOf(job, 'rangeDeletes') * RANGE_DELETE_MIB;
    if (2 * rangeDeletesMiB * mergesPerThread > heapMiB) {
      const own = compactionPool({ heapMiB: heapMiB + Math.ceil(2 * rangeDeletesMiB) });
      try {
        return await own.run(job, io, options);
      } finally {
        await own.close();
      }
    }
    const result = await withThreads((started) => runInWorker(started, job, io, options));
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
      await (await starting?.catch(() => undefined))?.end(); // Nothing is left of what did not start.
    },
  };
}

function isPlainData(job: MergeJob): boolean {
  const isOperator = typeof job.operator === 'object' && 'merge' in job.operator;
  const isFilter = job.filter !== undefined && 'keep' in job.filter;
  return !isOperator && !isFilter && !(job.collectors ?? []).some((collector) => 'create' in collector);
}

/** Tells whether a merge is no more work than a size says, whatever its rows are: other codecs than LZ4 make far more of a few bytes. */
function isWithin(job: MergeJob, most: Size): boolean {
  const { operator, filter, collectors = [], writer } = job;
  const { codec = 'lz4' } = writer ?? {};
  // A user's functions stay where they hold up nobody.
  if (operator !== undefined || filter !== undefined || collectors.length > 0) return false;
  if (codec !== 'lz4' && codec !== 'none') return false;
  const rows = sumOf(job, 'rows') + RANGE_DELETE_ROWS * sumOf(job, 'rangeDeletes');
  return sumOf(job, 'bytes') <= most.bytes && rows <= most.rows;
}

function sumOf({ plan }: MergeJob, what: 'bytes' | 'rows' | 'rangeDeletes'): number {
  return plan.inputs.reduce((sum, file) => sum + file[what], 0);
}

async function runInWorker(
  threads: MergeThreads,
  job: MergeJob,
  io: MergeIo,
  { signal, onProgress }: MergeRunOptions,
): Promise<MergeResult> {
  const { port1: port, port2 } = new MessageChannel();
  const failures = new Map<number, unknown>();
  const inputs = new Map(job.plan.inputs.map((file) => [file.id, file]));
  let refuse: (error: unknown) => void;
  const refused = new Promise<never>((_, reject) => {
    refuse = reject;
  });
  port.on('message', (message: WorkerMessage) => {
    if (message.type === 'progress') {
      try {
        onProgress?.(message.progress);
      } catch (error) {
        refuse(error);
      }
      return;
    }
    answer(message, inputs, io, signal, failures)
      .then((reply) => port.postMessage(reply, transfers(reply)))
      .catch(() => port.close());
  });
  const task = threads.run({ job: detached(job), port: port2 });
  try {
    const outcome = await abortable(Promise.race([refused, task.catch(throwDeath)]), signal);
    // Its last report may wait behind the outcome.
    for (let rest = receive(port); rest !== undefined; rest = receive(port)) {
      if (rest.type === 'progress') onProgress?.(rest.progress);
    }
    if ('result' in outcome) return outcome.result;
    const { call } = outcome.error;
    throw call !== undefined && failures.has(call) ? failures.get(call) : decodeError(outcome.error);
  } finally {
    // Tells a worker that is not done, or has not begun, to give up.
    port.close();
  }
}

let isWarned = false;

function warnOnce({ message }: NoThreads): void {
  if (isWarned) return;
  isWarned = true;
  process.emitWarning(`merges run on the thread of their caller: ${message}`, {
    type: 'ClorthoWarning',
    detail: 'A bundle has no file for the threads: leave @clortho/* outside of it, or ignore this.',
  });
}

/** Outcomes are data: a task is rejected only if its worker did not live to report one. */
function throwDeath(cause: unknown): never {
  if (cause instanceof NoThreads) throw cause;
  const what = isError(cause) ? cause.message : String(cause);
  throw new ClorthoError('CLORTHO_UNAVAILABLE', `a worker thread died while it merged: ${what}`, { cause });
}

function receive(port: MessagePort): WorkerMessage | undefined {
  return receiveMessageOnPort(port)?.message as WorkerMessage | undefined;
}

function transfers(reply: CallerMessage): ArrayBuffer[] {
  return reply.type === 'done' ? reply.bytes.map(({ buffer }) => buffer as ArrayBuffer) : [];
}

/** Carries out a call of the worker. The original error stays here, to be thrown if the merge fails of it. */
async function answer(
  message: Exclude<WorkerMessage, { type: 'progress' }>,
  inputs: ReadonlyMap<string, CompactionFile>,
  io: MergeIo,
  signal: AbortSignal | undefined,
  failures: Map<number, unknown>,
): Promise<CallerMessage> {
  const { call } = message;
  try {
    if (message.type === 'emit') {
      const spent = await io.emit({ ...message.facts, chunks: message.chunks });
      return {
        type: 'done',
        call,
        bytes: message.chunks.filter((chunk) => Array.isArray(spent) && spent.includes(chunk)),
      };
    }
    const file = inputs.get(message.file);
    if (file === undefined) throw new ClorthoError('CLORTHO_INVALID', `not an input: file=${message.file}`);
    const bytes = await io.open(file).read(message.offset, message.length, signal);
    // A small Buffer is part of memory that others use.
    const isGiven = io.givesReads === true && bytes.length === bytes.buffer.byteLength;
    return { type: 'done', call, bytes: [isGiven ? bytes : new Uint8Array(bytes)] };
  } catch (error) {
    failures.set(call, error);
    return { type: 'failed', call, error: encodeError(error, call) };
  }
}

/**
 * Returns the job with what a merge asks of its inputs and nothing else that their entries may hold. Bounds get memory of their own:
 * structured cloning copies the memory behind a view.
 */
function detached(job: MergeJob): MergeJob {
  const { plan } = job;
  const copy = (bytes: Uint8Array): Uint8Array => new Uint8Array(bytes);
  const bounds = ({ lower, upper }: KeyRange): KeyRange => ({
    lower: copy(lower),
    upper: upper && copy(upper),
  });
  const facts = (file: CompactionFile): CompactionFile => ({
    id: file.id,
    tier: file.tier,
    level: file.level,
    run: file.run,
    bytes: file.bytes,
    tailBytes: file.tailBytes,
    rows: file.rows,
    deletes: file.deletes,
    merges: file.merges,
    rangeDeletes: file.rangeDeletes,
    minTimestamp: file.minTimestamp,
    maxTimestamp: file.maxTimestamp,
    minEndTimestamp: file.minEndTimestamp,
    maxEndTimestamp: file.maxEndTimestamp,
    uniform: file.uniform,
    ...bounds(file),
  });
  return {
    ...job,
    plan: { ...plan, inputs: plan.inputs.map(facts), range: plan.range && bounds(plan.range) },
  };
}
