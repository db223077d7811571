/** Cancellation: an `AbortSignal` becomes a `CLORTHO_ABORTED` error whose cause is the signal's reason. */

import { setMaxListeners } from 'node:events';
import { type Blank, blankOf } from './blank.ts';
import { ClorthoError } from './errors.ts';

/** Returns the error that a call aborted by `signal` rejects with. */
export function abortedError(signal?: AbortSignal): ClorthoError {
  return new ClorthoError('CLORTHO_ABORTED', 'the call was aborted', { cause: signal?.reason });
}

/** Returns `signal`, which any number of calls may share from now on: their listeners go with them, that is no leak. */
export function shared<T extends AbortSignal | undefined>(signal: T): T {
  try {
    if (signal !== undefined) setMaxListeners(0, signal);
  } catch {
    // A signal that is not of Node, as jsdom has them, does not count its listeners.
  }
  return signal;
}

/** Who waits on each signal. */
const listenersOf = new WeakMap<AbortSignal, Set<() => void>>();

/**
 * Calls `listener`, which must not throw, when `signal` aborts; not if it has already. A signal itself looks at all its listeners
 * for each that comes or goes, which takes seconds where ten thousand calls share it: here they are one.
 */
export function addAbortListener(signal: AbortSignal | undefined, listener: () => void): void {
  if (signal === undefined || signal.aborted) return;
  const others = listenersOf.get(signal);
  if (others !== undefined) {
    others.add(listener);
    return;
  }
  listenersOf.set(signal, new Set([listener]));
  shared(signal).addEventListener('abort', callListeners, { once: true });
}

/** Forgets a listener of {@link addAbortListener}. With the last one, nothing is left on the signal. */
export function removeAbortListener(signal: AbortSignal | undefined, listener: () => void): void {
  const listeners = signal && listenersOf.get(signal);
  if (signal === undefined || listeners?.delete(listener) !== true || listeners.size > 0) return;
  listenersOf.delete(signal);
  signal.removeEventListener('abort', callListeners);
}

function callListeners(this: AbortSignal): void {
  for (const listener of listenersOf.get(this) ?? []) listener();
  listenersOf.delete(this);
}

/** Returns the options of a call of the AWS SDK that `signal` aborts. */
export function sendOptions(signal: AbortSignal | undefined): { readonly abortSignal?: AbortSignal } {
  return signal === undefined ? {} : { abortSignal: shared(signal) };
}

/**
 * Returns normally unless `signal` has aborted.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED`.
 */
export function throwIfAborted(signal?: AbortSignal): void {
  if (signal?.aborted) throw abortedError(signal);
}

/**
 * Returns what `work` comes to. If `signal` aborts before, and the caller may still be told so, rejects at once: the work goes on, and nobody
 * hears of it.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED`.
 */
export function abortable<T>(
  work: Promise<T>,
  signal: AbortSignal | undefined,
  mayAbort: () => boolean = () => true,
): Promise<T> {
  if (signal === undefined) return work;
  return new Promise((resolve, reject) => {
    const onAbort = (): void => {
      if (!mayAbort()) return;
      wait.caller = undefined;
      reject(abortedError(signal));
    };
    const wait = new Wait<T>();
    wait.caller = new Caller(resolve, reject, signal, onAbort);
    if (signal.aborted) onAbort();
    addAbortListener(signal, onAbort);
    follow(work, wait);
  });
}

/** A wait for work. Of a caller who has given up, work that goes on for long keeps no more than this: not its signal, nor its error. */
class Wait<T> {
  static #blank: Blank;
  caller: Caller<T> | undefined;

  constructor() {
    if (!Wait.#blank) Wait.#blank = blankOf(Wait, this);
  }
}

/** Who waits. Both are classes, because waits may last (see `emptyArray`). */
class Caller<T> {
  static #blank: Blank;
  readonly resolve: (value: T) => void;
  readonly reject: (error: unknown) => void;
  readonly signal: AbortSignal;
  readonly onAbort: () => void;

  constructor(
    resolve: (value: T) => void,
    reject: (error: unknown) => void,
    signal: AbortSignal,
    onAbort: () => void,
  ) {
    if (!Caller.#blank) Caller.#blank = blankOf(Caller, this);
    this.resolve = resolve;
    this.reject = reject;
    this.signal = signal;
    this.onAbort = onAbort;
  }
}

function follow<T>(work: Promise<T>, wait: Wait<T>): void {
  const end = (): Caller<T> | undefined => {
    if (wait.caller !== undefined) removeAbortListener(wait.caller.signal, wait.caller.onAbort);
    return wait.caller;
  };
  work.then(
    (value) => end()?.resolve(value),
    (error: unknown) => end()?.reject(error),
  );
}

/** Calls `work` with a signal that aborts with either of the two. Nothing is left behind on them, as `AbortSignal.any` does on one that lives long. */
export async function withEither<T>(
  first: AbortSignal,
  second: AbortSignal | undefined,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  if (second === undefined) return work(first);
  const either = new AbortController();
  const onFirst = (): void => either.abort(first.reason);
  const onSecond = (): void => either.abort(second.reason);
  if (first.aborted) onFirst();
  if (second.aborted) onSecond();
  addAbortListener(first, onFirst);
  addAbortListener(second, onSecond);
  try {
    return await work(either.signal);
  } finally {
    removeAbortListener(first, onFirst);
    removeAbortListener(second, onSecond);
  }
}
