/**
 * Tells a disk that keeps being slow from one that was so for a moment, and from a process that is busy.
 *
 *     a read takes   1  1  400    1    1  …  300  300  …  300          1     1  …  1
 *     excess         0  0  350  301  252  …  250  500  …  2000: slow   1951  …     0: well again
 *
 * What reads take beyond `slowMs` is added up, and what they take less is taken off: a cumulative sum (Page, 1954). Only time counts in
 * which the event loop had nothing to do. A busy process hears of every answer late, and to go round the disk would make it busier.
 */
import { performance } from 'node:perf_hooks';

const EXCESS_MS_MAX = 2000;
/** No single read decides: the process may have been stopped. */
const READ_EXCESS_MS_MAX = 500;

/** Returns for how many milliseconds the event loop of this thread has had nothing to do. */
export const systemIdleMs = (): number => performance.nodeTiming.idleTime;

/** See the module. */
export class Slowness {
  readonly #slowMs: number;
  #excessMs = 0;
  #isWell = true;

  /** Knows of no read yet. */
  constructor(slowMs: number) {
    this.#slowMs = slowMs;
  }

  /** Whether the disk was never slow, or has made up for it since. */
  get isWell(): boolean {
    return this.#isWell;
  }

  /** Takes in how long a read took, and tells whether the disk is slow. */
  add(tookMs: number): boolean {
    const sum = this.#excessMs + Math.min(tookMs - this.#slowMs, READ_EXCESS_MS_MAX);
    const isSlow = sum >= EXCESS_MS_MAX;
    this.#excessMs = Math.min(Math.max(0, sum), EXCESS_MS_MAX);
    if (isSlow || sum <= 0) this.#isWell = !isSlow;
    return isSlow;
  }
}
