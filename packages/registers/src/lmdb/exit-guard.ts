/**
 * The end of a process while its LMDB thread works.
 *
 * Node ends all threads wherever they are, and waits for them. One that is ended within a transaction waits for itself for ever
 * (`EnvWrap::cleanupStrayTxns` of the npm package `lmdb` 3), with the lock that other processes need. One that waits for that lock
 * cannot be ended at all. So whoever exits lets the thread come out first; they share two words for that.
 *
 *     store's thread, on exit    sets `stopped`, waits until `working` is 0
 *     LMDB thread, for a request    raises `working`, and goes on unless `stopped` is set
 *
 * Invariants:
 * - Once a wait has ended in time, the thread begins nothing any more.
 */
import { writeSync } from 'node:fs';
import { inspect } from 'node:util';
import { isMainThread } from 'node:worker_threads';
import { ClorthoError, systemClock } from '@clortho/base';

const WORKING = 0;
const STOPPED = 1;
/** A transaction takes milliseconds. */
const EXIT_MS_MAX = 2000;

const guarded = new Set<Int32Array>();
/** What nobody caught in this turn: Node prints it only after the exit. */
let uncaught: unknown;

/** Returns the words for a new thread. */
export function newExitWords(): Int32Array {
  return new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
}

/** Lets an exit wait for the thread of these words. Returns what to call when that has ended. */
export function guardExit(words: Int32Array): () => void {
  if (guarded.size === 0) process.on('exit', stopAll).on('uncaughtExceptionMonitor', remember);
  guarded.add(words);
  return () => {
    guarded.delete(words);
    if (guarded.size === 0) process.off('exit', stopAll).off('uncaughtExceptionMonitor', remember);
  };
}

/**
 * Does the work of the LMDB thread so that an exit waits for it.
 *
 * @throws {ClorthoError} `CLORTHO_CLOSED` if one has begun; what `work` throws.
 */
export async function beforeExit<T>(words: Int32Array, work: () => Promise<T>): Promise<T> {
  Atomics.add(words, WORKING, 1);
  try {
    if (Atomics.load(words, STOPPED) === 1) throw new ClorthoError('CLORTHO_CLOSED', 'the process ends');
    return await work();
  } finally {
    Atomics.sub(words, WORKING, 1);
    Atomics.notify(words, WORKING);
  }
}

function remember(error: unknown): void {
  uncaught = error;
  queueMicrotask(() => {
    uncaught = undefined;
  });
}

function stopAll(code: number): void {
  const endMs = systemClock.monotonic() + EXIT_MS_MAX;
  for (const words of guarded) Atomics.store(words, STOPPED, 1);
  const areOut = [...guarded].every((words) => comesOut(words, endMs));
  if (!areOut && isMainThread) kill(code);
}

/** The process has said that it is done, and would stay for ever. Does what is left of an exit first. */
function kill(code: number): void {
  try {
    const listeners = process.listeners('exit');
    for (const listener of listeners.slice(listeners.indexOf(stopAll) + 1)) listener(code);
    if (uncaught !== undefined) writeSync(2, `${inspect(uncaught)}\n`);
    writeSync(
      2,
      `clortho: LMDB waits for another process or for the disk, so this one is killed: code=${code}\n`,
    );
  } finally {
    process.kill(process.pid, 'SIGKILL');
  }
}

function comesOut(words: Int32Array, endMs: number): boolean {
  for (let count = Atomics.load(words, WORKING); count > 0; count = Atomics.load(words, WORKING)) {
    if (Atomics.wait(words, WORKING, count, endMs - systemClock.monotonic()) === 'timed-out') return false;
  }
  return true;
}
