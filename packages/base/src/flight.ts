/**
 * Work that several callers wait for, as a load that they share. It goes on while one of them is left.
 *
 *     caller a   ├───────────✕                      gives up: the work goes on
 *     caller b        ├─────────────✕               the last one: the work is aborted
 *     work       ├──────────────────✕
 *
 * Invariants:
 * - Nobody is told of another one's abort: whoever finds the work abandoned begins it anew.
 * - Nothing is kept of a caller who has given up: work that hangs may see any number of them.
 * - Work that is begun by a caller without a signal has none either, and costs nothing for it.
 */

import { abortedError, addAbortListener, removeAbortListener } from './abort.ts';
import { type Blank, blankOf } from './blank.ts';

/** A caller who may give up. */
interface Waiter<T> {
  readonly resolve: (value: T) => void;
  readonly reject: (error: unknown) => void;
  readonly signal: AbortSignal;
  readonly giveUp: () => void;
}

/** See the module. */
export class Flight<T> {
  static #blank: Blank;
  /** What the work comes to; to look at it does not keep it going. */
  readonly outcome: Promise<T>;
  readonly #stop: AbortController | undefined;
  #waiting = 0;
  #waiters: Set<Waiter<T>> | undefined;

  /** Begins `work`, which must not throw at once. Unless its first callers `mayLeave`, nothing ends it. */
  constructor(mayLeave: boolean, work: (signal: AbortSignal | undefined) => Promise<T>) {
    if (!Flight.#blank) Flight.#blank = blankOf(Flight, this);
    this.#stop = mayLeave ? new AbortController() : undefined;
    this.outcome = work(this.#stop?.signal);
    // Whoever waits is told; where all have left, nobody is concerned.
    if (mayLeave) this.outcome.catch(() => undefined);
  }

  /** How many have joined it, and not given up before its end. */
  get callers(): number {
    return this.#waiting;
  }

  /** Whether all who waited have given up: then it must not be joined. */
  get isAbandoned(): boolean {
    return this.#stop?.signal.aborted === true;
  }

  /**
   * Returns what the work comes to.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` as soon as `signal` aborts; whatever the work throws.
   */
  join(signal: AbortSignal | undefined): Promise<T> {
    if (signal?.aborted === true) return Promise.reject(abortedError(signal));
    this.#waiting += 1;
    if (signal === undefined) return this.outcome;
    const waiters = (this.#waiters ??= this.#follow());
    return new Promise((resolve, reject) => {
      const giveUp = (): void => {
        waiters.delete(waiter);
        this.#waiting -= 1;
        if (this.#waiting === 0) this.#stop?.abort(signal.reason);
        reject(abortedError(signal));
      };
      const waiter = { resolve, reject, signal, giveUp };
      waiters.add(waiter);
      addAbortListener(signal, giveUp);
    });
  }

  /** Returns who is told of the outcome: what `then` is given cannot be taken back. */
  #follow(): Set<Waiter<T>> {
    const waiters = new Set<Waiter<T>>();
    const end = (tell: (waiter: Waiter<T>) => void): void => {
      this.#waiters = undefined;
      for (const waiter of waiters) {
        removeAbortListener(waiter.signal, waiter.giveUp);
        tell(waiter);
      }
    };
    this.outcome.then(
      (value) => end(({ resolve }) => resolve(value)),
      (error: unknown) => end(({ reject }) => reject(error)),
    );
    return waiters;
  }
}
