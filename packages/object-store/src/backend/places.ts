/**
 * The places for requests that are under way, and two lanes that lead to them: a commit must not wait behind thousands of reads.
 *
 *     get     ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒ ─┐
 *                                 ├─► places
 *     other                    ▒ ─┘
 *
 * Invariants:
 * - Either lane may have all places, and is in order of arrival.
 * - A place that becomes free goes to the lane that has fewer: where both are full each has half, however long its requests take.
 * - Nobody waits while a place is free.
 */
import { abortedError, addAbortListener, removeAbortListener, throwIfAborted } from '@clortho/base';

/** Where a request waits. */
export type Lane = 'get' | 'other';

/** Runs `task` once it has a place; throws `CLORTHO_ABORTED` if `signal` aborts before. */
export type InPlace = <T>(lane: Lane, task: () => Promise<T>, signal: AbortSignal | undefined) => Promise<T>;

/** The requests of a lane. */
class Requests {
  placed = 0;
  readonly #waiting = new Set<() => void>();

  /** Resolves once it has a place. */
  wait(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const admit = (): void => {
        removeAbortListener(signal, onAbort);
        resolve();
      };
      const onAbort = (): void => {
        this.#waiting.delete(admit);
        reject(abortedError(signal));
      };
      this.#waiting.add(admit);
      addAbortListener(signal, onAbort);
    });
  }

  /** Gives a place to the first that waits; `false` if none does. */
  admit(): boolean {
    const [first] = this.#waiting;
    if (first === undefined) return false;
    this.#waiting.delete(first);
    this.placed += 1;
    first();
    return true;
  }
}

/** Returns the way to so many places, at least one. */
export function places(count: number): InPlace {
  const [gets, others] = [new Requests(), new Requests()];
  return async (lane, task, signal) => {
    throwIfAborted(signal);
    const [own, rival] = lane === 'get' ? [gets, others] : [others, gets];
    const isFree = own.placed + rival.placed < Math.max(1, count);
    if (isFree) own.placed += 1;
    await (isFree ? undefined : own.wait(signal));
    try {
      return await task();
    } finally {
      own.placed -= 1;
      const [first, second] = own.placed < rival.placed ? [own, rival] : [rival, own];
      if (!first.admit()) second.admit();
    }
  };
}
