/**
 * A bounded amount that is given out in order of arrival.
 *
 * Invariants:
 * - What is in use stays within the limit; only an amount above the whole limit gets more, once nothing else is in use.
 * - Nobody is overtaken: a small amount waits behind a large one. Who was aborted while waiting holds up no one.
 */
import { abortedError, addAbortListener, removeAbortListener, throwIfAborted } from './abort.ts';

/** See the module. */
export interface Budget {
  /** What is in use. */
  readonly used: number;
  /** How many wait. */
  readonly waiting: number;
  /**
   * Takes `amount`: at once, and then returns `undefined`, or after all that came before. `enter` is called in the turn in
   * which it is taken, in order of arrival, whatever is called in that turn, too; it must not throw.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` if `signal` has aborted, or rejects with it if it aborts before.
   */
  take(amount: number, signal?: AbortSignal, enter?: () => void): Promise<void> | undefined;
  /** Gives back what was taken, whole or in parts. */
  give(amount: number): void;
}

/** A link of the queue. No `Set`: to find the first of one takes longer with each that has left it. */
interface Waiter {
  readonly amount: number;
  readonly admit: () => void;
  before: Waiter | undefined;
  behind: Waiter | undefined;
}

/** Returns a budget of which nothing is in use. */
export function budget(limit: number): Budget {
  let used = 0;
  let isAdmitting = false;
  let waiting = 0;
  let first: Waiter | undefined;
  let last: Waiter | undefined;
  const join = (waiter: Waiter): void => {
    if (last === undefined) first = waiter;
    else last.behind = waiter;
    last = waiter;
    waiting += 1;
  };
  const leave = (waiter: Waiter): void => {
    const { before, behind } = waiter;
    if (before === undefined) first = behind;
    else before.behind = behind;
    if (behind === undefined) last = before;
    else behind.before = before;
    waiting -= 1;
  };
  const hasRoom = (amount: number): boolean => used === 0 || used + amount <= limit;
  const admit = (): void => {
    if (isAdmitting) return; // Who gives back on entering makes room for the next round of this loop.
    isAdmitting = true;
    for (let waiter = first; waiter !== undefined && hasRoom(waiter.amount); waiter = first) {
      leave(waiter);
      used += waiter.amount;
      waiter.admit();
    }
    isAdmitting = false;
  };
  return {
    get used() {
      return used;
    },
    get waiting() {
      return waiting;
    },
    take(amount, signal, enter) {
      throwIfAborted(signal);
      if (waiting === 0 && hasRoom(amount)) {
        used += amount;
        enter?.();
        return undefined;
      }
      return new Promise((resolve, reject) => {
        const onAbort = (): void => {
          leave(waiter);
          reject(abortedError(signal));
          admit();
        };
        const waiter: Waiter = {
          amount,
          admit: () => {
            removeAbortListener(signal, onAbort);
            enter?.();
            resolve();
          },
          before: last,
          behind: undefined,
        };
        join(waiter);
        addAbortListener(signal, onAbort);
      });
    },
    give(amount) {
      used -= amount;
      admit();
    },
  };
}
