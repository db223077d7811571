/**
 * Work that several callers wait for, as a load that they share. It goes on while one of them is left.
 *
 *     caller a   ├───────────✕                      gives up: the work goes on
 *     caller b        ├─────────────✕               the last one: the work is aborted
 *     work       ├──────────────────✕
 *
 * Invariants:
 * - Nobody is told of another one's abort: whoever finds the work abandoned begins it anew.
 * - Work that is begun by a caller without a signal has none either, and costs nothing for it.
 */
import { abortable, abortedError } from './abort.ts';

/** See the module. */
export class Flight<T> {
  /** What the work comes to; to look at it does not keep it going. */
  readonly outcome: Promise<T>;
  readonly #stop: AbortController | undefined;
  #waiting = 0;

  /** Begins `work`, which must not throw at once. Unless its first callers `mayLeave`, nothing ends it. */
  constructor(mayLeave: boolean, work: (signal: AbortSignal | undefined) => Promise<T>) {
    this.#stop = mayLeave ? new AbortController() : undefined;
    this.outcome = work(this.#stop?.signal);
    // Whoever waits is told; where all have left, nobody is concerned.
    if (mayLeave) this.outcome.catch(() => undefined);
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
    return abortable(this.outcome, signal, () => {
      this.#waiting -= 1;
      if (this.#waiting === 0) this.#stop?.abort(signal.reason);
      return true;
    });
  }
}
