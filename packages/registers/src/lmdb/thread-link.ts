/**
 * The link to one LMDB thread: requests out, answers back, each within a deadline.
 *
 * The thread may be held up for as long as another process holds LMDB's write lock and does not run. Nothing can
 * interrupt that wait, so a call whose deadline passes is given up here and its answer, if one comes, is dropped.
 *
 * Invariants:
 * - Every call settles: by its answer, its deadline or signal, or the end of the thread.
 * - Only a deadline that has passed tells that the thread is held up; a call that was aborted keeps its own.
 * - The thread keeps the process alive only while it has a call that is not overdue, through the timer of its deadline.
 */
import { existsSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import {
  abortedError,
  addAbortListener,
  ClorthoError,
  checkDescriptors,
  removeAbortListener,
  THREAD_CODE_MIB,
} from '@clortho/base';
import type { Deadlines } from './deadlines.ts';
import { guardExit, newExitWords } from './exit-guard.ts';
import {
  decodeFailure,
  parcelOf,
  type ThreadReply,
  type ThreadRequest,
  type ThreadResults,
  type ThreadStart,
} from './messages.ts';

/** Whether a thread has calls, aborted ones too, and whether one of them is past its deadline. */
export type ThreadState = 'idle' | 'busy' | 'blocked';

/** A running LMDB thread. */
export interface ThreadLink {
  /** False once the thread has ended, or is about to: it answers no new call. */
  readonly alive: boolean;
  /**
   * Sends a request and returns its answer.
   *
   * @throws {ClorthoError} what the thread answered; `CLORTHO_UNAVAILABLE` if the deadline passes, the thread ends
   *   or too many calls wait; `CLORTHO_ABORTED`. For a swap none of these but the thread's own answer decides.
   */
  call<R extends ThreadRequest>(request: R, limits?: CallLimits): Promise<ThreadResults[R['kind']]>;
  /** What the thread is doing. */
  state(): ThreadState;
  /** Resolves with the next answer, or the next deadline that passes. */
  changed(): Promise<void>;
  /** Closes the file and ends the thread; resolves when it has ended or the deadline passes. */
  end(): Promise<void>;
}

/** What ends a call early. */
export interface CallLimits {
  readonly signal?: AbortSignal | undefined;
  /** Waits for the answer or the end of the thread, beyond its deadline. */
  readonly patient?: boolean | undefined;
}

/** Starts the LMDB thread; replaced in tests that end threads. */
export type StartWorker = (start: ThreadStart) => Worker;

/** Calls that wait beyond this are refused: each takes memory until the thread comes to it. */
const CALLS_MAX = 16_384;
const PRELOAD = /(?:^|\s)(?:-r|--require|--import)[=\s]/;

/**
 * Starts a thread of this package. The arguments of the process are not its own: `--input-type` would refuse a file.
 *
 * @throws {ClorthoError} `CLORTHO_UNSUPPORTED` in a bundle, which does not have the thread's file, nor LMDB; `CLORTHO_UNAVAILABLE` at a limit of the process.
 */
export const startWorker: StartWorker = (start) => {
  const url = workerUrl();
  try {
    checkDescriptors();
    return new Worker(url, {
      name: 'clortho-lmdb',
      workerData: start,
      // Yarn's loader may be among them.
      ...(process.execArgv.some((argument) => argument.includes('.pnp.')) ? {} : { execArgv: [] }),
      env: withoutPreloads(process.env),
      resourceLimits: { codeRangeSizeMb: THREAD_CODE_MIB },
    });
  } catch (cause) {
    const message = `the LMDB thread cannot be started: file=${start.path} reason=${String(cause)}`;
    throw new ClorthoError('CLORTHO_UNAVAILABLE', message, { cause });
  }
};

/** What the application loads first would run again in the thread, and listen on its ports. Yarn's is needed to find packages. */
function withoutPreloads(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (!PRELOAD.test(env['NODE_OPTIONS'] ?? '') || 'pnp' in process.versions) return env;
  // All or none: in a list that is not the very one of the process, Node refuses options that hold for all threads.
  return { ...env, NODE_OPTIONS: '' };
}

/** Thread and store share no source file loader, so the thread is always the linked one. */
function workerUrl(): URL {
  // A bundle of CommonJS has no URL.
  const isModule = typeof import.meta.url === 'string';
  const url = isModule ? new URL('../../dist/linked/lmdb-worker.js', import.meta.url) : undefined;
  // webpack copies that one file, under another name.
  if (url?.pathname.endsWith('/linked/lmdb-worker.js') === true && existsSync(url)) return url;
  const advice = 'a bundle cannot hold LMDB, leave @clortho/* outside of it';
  const file = url?.href ?? 'none';
  throw new ClorthoError(
    'CLORTHO_UNSUPPORTED',
    `the file of the LMDB thread is missing, ${advice}: file=${file}`,
  );
}

/** Others send on a thread's port, too: under `--watch`, Node tells of every import. */
function isReply(message: unknown): message is ThreadReply {
  return (
    typeof message === 'object' &&
    message !== null &&
    'id' in message &&
    ('result' in message || 'failure' in message)
  );
}

interface Call {
  readonly settle: (reply: ThreadReply) => void;
  /** Past its deadline, and still with the thread. */
  overdue: boolean;
}

/** Starts an LMDB thread on a file. */
export function threadLink(
  start: Omit<ThreadStart, 'exitWords'>,
  limits: Deadlines,
  begin: StartWorker,
): ThreadLink {
  const exitWords = newExitWords();
  const worker = begin({ ...start, exitWords });
  worker.once('exit', guardExit(exitWords));
  const calls = new Map<number, Call>();
  const waiters = new Set<() => void>();
  let lastId = 0;
  let overdue = 0;
  let alive = true;
  let cause: unknown;
  const ended = new Promise<void>((resolve) => worker.once('exit', () => resolve()));

  const tellChange = (): void => {
    for (const resolve of waiters) resolve();
    waiters.clear();
  };
  const settle = (id: number, reply: ThreadReply): void => {
    const call = calls.get(id);
    if (call === undefined) return;
    calls.delete(id);
    if (call.overdue) overdue -= 1;
    call.settle(reply);
    tellChange();
  };
  const lose = (error: unknown): void => {
    alive = false;
    cause ??= error;
    const reason = cause === undefined ? 'none' : String(cause);
    const message = `the LMDB thread ended: file=${start.path} reason=${reason}`;
    const reply: ThreadReply = { id: undefined, failure: { code: 'CLORTHO_UNAVAILABLE', message } };
    for (const id of calls.keys()) settle(id, reply);
  };
  worker.on('message', (reply: unknown) => {
    if (!isReply(reply)) return;
    if (reply.id !== undefined) {
      settle(reply.id, reply);
      return;
    }
    alive = false;
    for (const id of calls.keys()) settle(id, reply);
  });
  worker.on('error', (error) => {
    cause ??= error; // The exit follows; only then is it certain that nothing is written any more.
    alive = false;
  });
  worker.on('exit', () => lose(undefined));
  worker.unref(); // After the listeners: to listen for messages keeps the process alive.

  const call: ThreadLink['call'] = (request, { signal, patient = false } = {}) =>
    new Promise((resolve, reject) => {
      if (!alive || calls.size >= CALLS_MAX) {
        const facts = `file=${start.path} calls=${calls.size}`;
        reject(new ClorthoError('CLORTHO_UNAVAILABLE', `the LMDB thread takes no calls: ${facts}`));
        return;
      }
      lastId += 1;
      const id = lastId;
      const giveUp = (error: ClorthoError): void => {
        removeAbortListener(signal, onAbort);
        reject(error);
      };
      const onAbort = (): void => giveUp(abortedError(signal));
      const clearDeadline = limits.set(() => {
        entry.overdue = true;
        overdue += 1;
        if (!patient) giveUp(lockedError(start.path));
        tellChange();
      });
      const entry: Call = {
        overdue: false,
        settle: (reply) => {
          clearDeadline();
          removeAbortListener(signal, onAbort);
          if ('failure' in reply) reject(decodeFailure(reply.failure));
          else resolve(reply.result as never);
        },
      };
      calls.set(id, entry);
      addAbortListener(signal, onAbort);
      const parcel = parcelOf(request);
      worker.postMessage({ id, request: parcel.request }, parcel.memory);
    });

  return {
    get alive() {
      return alive;
    },
    call,
    state() {
      if (overdue > 0) return 'blocked';
      return calls.size > 0 ? 'busy' : 'idle';
    },
    changed: () => new Promise((resolve) => waiters.add(resolve)),
    async end() {
      worker.ref(); // The process waits for the end of a thread that it ends itself.
      if (alive) await call({ kind: 'close' }).catch(() => undefined);
      alive = false;
      if (overdue === 0) await ended;
      worker.unref();
    },
  };
}

/** Returns the error for a call that waited too long, as for LMDB's lock, and was certainly not carried out. */
export function lockedError(path: string): ClorthoError {
  const message =
    'the registers gave no answer in time: another process holds their lock, or the disk is slow';
  return new ClorthoError('CLORTHO_UNAVAILABLE', `${message}: file=${path}`);
}
