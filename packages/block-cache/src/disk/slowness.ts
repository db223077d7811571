/**
 * Tells a disk that keeps being slow from one that was so for a moment, and from a process that is busy.
 *
 *     a read takes   1  1  400  1  1  1  1  1  1  1  1  300  300  300  300  300  300  300  300
 *     excess         0  0  350  301  …              0   250  500  750   …                 2000: slow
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
  readonly #idleMs: () => number;
  #excessMs = 0;

  /** Knows of no read yet. */
  constructor(slowMs: number, idleMs: () => number) {
    this.#slowMs = slowMs;
    this.#idleMs = idleMs;
  }

  /** Returns a function that tells by how much a read that begins now has been too slow; below zero if it was not. */
  begin(): () => number {
    const beganMs = this.#idleMs();
    return () => this.#idleMs() - beganMs - this.#slowMs;
  }

  /** Takes in the excess of a read, and tells whether the disk is slow. */
  add(excessMs: number): boolean {
    const sum = this.#excessMs + Math.min(excessMs, READ_EXCESS_MS_MAX);
    this.#excessMs = Math.min(Math.max(0, sum), EXCESS_MS_MAX);
    return sum >= EXCESS_MS_MAX;
  }
}
