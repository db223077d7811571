/** The caller's side of a merge in a worker: it sends the job, and does all input and output. `merge-worker.ts` is the other side. */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { abortable, ClorthoError, isError } from '@clortho/base';
import type { MergeIo, MergeJob, MergeResult, MergeRunOptions } from '../merge/merge-job.ts';
import type { CompactionFile } from '../strategy/compaction-file.ts';
import type { KeyRange } from '../versions/clip-range-deletes.ts';
import { NoThreads, type Threads } from './merge-threads.ts';
import type { CallerMessage, WorkerMessage } from './wire.ts';
import { WorkerCalls } from './worker-calls.ts';

/**
 * Has one of the threads execute a job that is plain data.
 *
 * @throws {ClorthoError} as `executeMerge`; `CLORTHO_UNAVAILABLE` if the worker dies. {@link NoThreads} if none comes up.
 */
export async function runInWorker(
  threads: Threads,
  job: MergeJob,
  io: MergeIo,
  { signal, onProgress }: MergeRunOptions,
): Promise<MergeResult> {
  const { port1: port, port2 } = new MessageChannel();
  const calls = new WorkerCalls(job, io, signal);
  const { promise: refused, reject: refuse } = Promise.withResolvers<never>();
  port.on('message', (message: WorkerMessage) => {
    if (message.type === 'progress') {
      try {
        onProgress?.(message.progress);
      } catch (error) {
        refuse(error);
      }
      return;
    }
    calls
      .answer(message)
      .then((reply) => port.postMessage(reply, transfers(reply)))
      .catch(() => port.close());
  });
  const task = threads.run({ job: detached(job), port: port2, hasDrafts: io.draft !== undefined });
  try {
    const outcome = await abortable(Promise.race([refused, task.catch(throwDeath)]), signal);
    // Its last report may wait behind the outcome.
    for (let rest = receive(port); rest !== undefined; rest = receive(port)) {
      if (rest.type === 'progress') onProgress?.(rest.progress);
    }
    if ('result' in outcome) return outcome.result;
    throw calls.errorOf(outcome.error);
  } finally {
    // Tells a worker that is not done, or has not begun, to give up.
    port.close();
    await calls.end();
  }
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
