/** One timer for many who want to be woken: it rings at the earliest of their times, and they say again what they still wait for. */
import { type Clock, isClorthoError } from '@clortho/base';

/** See the module. */
export class Alarm {
  readonly #clock: Clock;
  readonly #ring: () => void;
  #timer: AbortController | undefined;
  /** When it rings, by the monotonic clock. */
  #atMs: number = Number.POSITIVE_INFINITY;
  #isStopped = false;

  /** Creates one that is not set. */
  constructor(clock: Clock, ring: () => void) {
    this.#clock = clock;
    this.#ring = ring;
  }

  /** Rings in `ms` milliseconds at the latest. */
  set(ms: number): void {
    const atMs = this.#clock.monotonic() + ms;
    if (this.#isStopped || atMs >= this.#atMs) return;
    this.#timer?.abort();
    const timer = new AbortController();
    this.#timer = timer;
    this.#atMs = atMs;
    const ring = (): void => {
      if (this.#timer !== timer) return;
      this.#atMs = Number.POSITIVE_INFINITY;
      this.#ring();
    };
    // Never less than a millisecond: what is left of a time after rounding might not move a clock.
    this.#clock.sleep(Math.ceil(ms), timer.signal, { background: true }).then(ring, ignoreAborted);
  }

  /** Ends it for good. */
  stop(): void {
    this.#isStopped = true;
    this.#timer?.abort();
  }
}

function ignoreAborted(error: unknown): void {
  if (!isClorthoError(error, 'CLORTHO_ABORTED')) throw error;
}
