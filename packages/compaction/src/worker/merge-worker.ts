/**
 * The worker's side: executes one merge, with input and output through the caller's thread, but for the bytes of drafts.
 *
 * Loaded by the pool from the built package.
 */
import { abortedError, freeMemory, systemClock, throwIfAborted } from '@clortho/base';
import { FOOTER_BYTES, SparePieces } from '@clortho/sst';
import { executeMerge } from '../merge/execute-merge.ts';
import type { MergeIo, MergeOutputFacts, MergeProgress } from '../merge/merge-job.ts';
import { bytesOf } from '../strategy/runs.ts';
import {
  type Answer,
  type CallerMessage,
  encodeError,
  RemoteError,
  type WorkerMessage,
  type WorkerOutcome,
  type WorkerTask,
} from './wire.ts';
import { writeDraft } from './write-draft.ts';

/** Merges that share a thread take turns. Writers may be waiting for a small one, so its turns are the longer ones. */
const SMALL_BYTES = 8 * 1024 * 1024;
const SMALL_SLICE_MS = 16;
const LARGE_SLICE_MS = 2;

/** Large merges come one after the other, or seldom: the memory of their outputs waits so long for the next. */
const SPARE_MS = 500;

/** A smaller output is not worth the question. */
const DRAFTED_BYTES_MIN = 1024 * 1024;

const smallSpare = new SparePieces();
/** Its pieces go back to the system, also where files are small: glibc would keep the most that this thread has ever had. */
const largeSpare = new SparePieces(DRAFTED_BYTES_MIN);
let largeMerges = 0;

/** Executes a merge; never rejects. Without a task the thread was only to be started. */
export async function mergeInWorker(task: WorkerTask | undefined): Promise<WorkerOutcome | undefined> {
  if (task === undefined) return undefined;
  const { job, port } = task;
  const isLarge = bytesOf(job.plan.inputs) > SMALL_BYTES;
  const spare = isLarge ? largeSpare : smallSpare;
  const caller = callerThread(task, spare);
  if (isLarge) largeMerges += 1;
  try {
    const onProgress = (progress: MergeProgress): void => caller.send({ type: 'progress', progress });
    const result = await executeMerge(job, caller.io, {
      signal: caller.signal,
      onProgress,
      spare,
      sliceMs: isLarge ? LARGE_SLICE_MS : SMALL_SLICE_MS,
    });
    return { result };
  } catch (error) {
    return { error: encodeError(error) };
  } finally {
    port.close();
    if (isLarge) systemClock.sleep(SPARE_MS, undefined, { background: true }).then(endLarge, endLarge);
  }
}

function endLarge(): void {
  largeMerges -= 1;
  if (largeMerges === 0) largeSpare.clear();
}

interface CallerThread {
  readonly io: MergeIo;
  readonly signal: AbortSignal;
  send(message: WorkerMessage): void;
}

interface Pending {
  resolve(answer: Answer): void;
  reject(error: Error): void;
}

function callerThread({ port, hasDrafts }: WorkerTask, spare: SparePieces): CallerThread {
  const pending = new Map<number, Pending>();
  const controller = new AbortController();
  let calls = 0;
  port.on('close', () => {
    controller.abort();
    for (const waiting of pending.values()) waiting.reject(abortedError(controller.signal));
    pending.clear();
  });
  port.on('message', (message: CallerMessage) => {
    const waiting = pending.get(message.call);
    pending.delete(message.call);
    if (message.type === 'done') waiting?.resolve(message);
    else waiting?.reject(new RemoteError(message.error));
  });
  const call = (send: (call: number) => void): Promise<Answer> =>
    new Promise((resolve, reject) => {
      throwIfAborted(controller.signal); // Nobody would answer.
      const id = calls++;
      pending.set(id, { resolve, reject });
      send(id);
    });
  /** Tells whether the caller has got the output as a file. */
  const isDrafted = async (facts: MergeOutputFacts, whole: Uint8Array): Promise<boolean> => {
    const { path } = await call((id) => port.postMessage({ type: 'draft', call: id, facts }));
    if (path === undefined || !(await writeDraft(path, whole, controller.signal))) return false;
    const footer = whole.slice(-FOOTER_BYTES);
    await call((id) => port.postMessage({ type: 'drafted', call: id, footer }));
    return true;
  };
  const io: MergeIo = {
    open: ({ id: file }) => ({
      read: async (offset, length) => {
        const { bytes } = await call((id) =>
          port.postMessage({ type: 'read', call: id, file, offset, length }),
        );
        return bytes[0] as Uint8Array;
      },
      done: freeMemory,
    }),
    emit: async ({ chunks, ordinal, file, summary }) => {
      const facts = { ordinal, file, summary };
      const whole = inOnePiece(chunks, spare);
      if (hasDrafts && whole.length > DRAFTED_BYTES_MIN && (await isDrafted(facts, whole))) return [whole];
      const sent = fitted(whole, spare);
      const spent = await call((id) =>
        port.postMessage({ type: 'emit', call: id, facts, chunks: [sent] }, [sent.buffer as ArrayBuffer]),
      );
      return spent.bytes;
    },
  };
  return { io, signal: controller.signal, send: (message) => port.postMessage(message) };
}

/** Returns the bytes of a file as one chunk; a file that became larger than expected has several, which are freed. */
function inOnePiece(chunks: readonly Uint8Array[], spare: SparePieces): Uint8Array {
  const [first] = chunks;
  if (first !== undefined && chunks.length === 1) return first;
  const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  const whole = spare.allocate(length).subarray(0, length);
  let end = 0;
  for (const chunk of chunks) {
    whole.set(chunk, end);
    end += chunk.length;
    freeMemory(chunk);
  }
  return whole;
}

/** Returns a file in memory that can be sent along with it: V8 counts all of that on the thread which keeps it. */
function fitted(whole: Uint8Array, spare: SparePieces): Uint8Array {
  if (whole.length > SMALL_BYTES || whole.buffer.byteLength <= 2 * whole.length) return whole;
  const copy = whole.slice();
  spare.give(whole);
  return copy;
}
