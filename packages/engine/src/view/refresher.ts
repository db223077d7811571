/**
 * Keeps the view from growing old: refreshes it now and then, and tells reads when that is overdue.
 *
 *     refresh ── 1 s ── refresh ── 1 s ── refresh ── ─ ─ ─ the process is stopped for an hour ─ ─ ─ ── read: waits ── refresh
 *
 * A host may stop a process between two requests, and a laptop sleeps. What comes first then is the next request, not the timer.
 *
 * Invariants:
 * - Reads wait for the refresh after a stop, and not for long; never because a backend has been out of reach for a while.
 * - Of a view that grows old all the same, the application is told once, and once more when that is over.
 */
import { type Clock, isClorthoError } from '@clortho/base';
import { finishesWithin } from '../finishes-within.ts';
import type { OpenOptions } from '../options.ts';
import type { ViewKeeper } from './view-keeper.ts';

const REFRESH_MS = 1000;
/** A refresh is overdue when it is later than this, or than the time between two of them. */
const LATE_MS_MIN = 1000;
/** How long reads wait for one. */
const WAIT_MS_MAX = 2000;
/** For how long refreshes fail before that is told. */
const FAILING_MS_MIN = 5000;

/** See the module. */
export class Refresher {
  readonly #clock: Clock;
  readonly #keeper: ViewKeeper;
  readonly #everyMs: number;
  readonly #onEvent: OpenOptions['onEvent'];
  /** When the next look is overdue: by the clock that never goes back, and by that which goes on while a machine sleeps. */
  #overdueMs: number = Number.POSITIVE_INFINITY;
  #overdueMicros: number = Number.POSITIVE_INFINITY;
  #isRefreshing = false;
  #catchingUp: Promise<void> | undefined;
  /** The time between refreshes since the last that succeeded, added up: that of a stop does not count. */
  #failingMs = 0;
  #isFailing = false;
  #cause: unknown;

  /** Creates one that does nothing yet. */
  constructor(clock: Clock, keeper: ViewKeeper, options: Pick<OpenOptions, 'refreshMs' | 'onEvent'>) {
    this.#clock = clock;
    this.#keeper = keeper;
    this.#everyMs = options.refreshMs ?? REFRESH_MS;
    this.#onEvent = options.onEvent;
  }

  /** Refreshes until `signal` aborts, and rejects then. */
  async run(signal: AbortSignal): Promise<void> {
    let readAtMs: number | undefined;
    let lookedMs = this.#clock.monotonic();
    for (;;) {
      this.#expectNext();
      // However long a refresh takes: only a process that was stopped is late.
      await this.#clock.sleep(this.#everyMs, signal, { background: true });
      const sinceMs = this.#clock.monotonic() - lookedMs;
      lookedMs += sinceMs;
      this.#note(this.#keeper.readAtMs !== readAtMs, Math.min(sinceMs, this.#everyMs + LATE_MS_MIN));
      readAtMs = this.#keeper.readAtMs;
      if (this.overdue() === undefined && !this.#isRefreshing) this.#refresh().catch(this.#keepCause);
    }
  }

  /** Returns what reads have to wait for, which never rejects: a refresh that is overdue. */
  overdue(): Promise<void> | undefined {
    const isOverdue = this.#clock.monotonic() >= this.#overdueMs || this.#clock.now() >= this.#overdueMicros;
    if (isOverdue) {
      this.#expectNext();
      this.#catchingUp ??= this.#catchUp();
    }
    return this.#catchingUp;
  }

  #expectNext(): void {
    const lateMs = this.#everyMs + Math.max(this.#everyMs, LATE_MS_MIN);
    this.#overdueMs = this.#clock.monotonic() + lateMs;
    this.#overdueMicros = this.#clock.now() + 1000 * lateMs;
  }

  /** Hears whether the heads were read since the last time. */
  #note(wereRead: boolean, sinceMs: number): void {
    this.#failingMs = wereRead ? 0 : this.#failingMs + sinceMs;
    if (wereRead) this.#cause = undefined;
    const isFailing = this.#failingMs >= FAILING_MS_MIN;
    if (isFailing === this.#isFailing) return;
    this.#isFailing = isFailing;
    this.#onEvent?.(
      isFailing ? { type: 'refreshFailing', cause: this.#cause } : { type: 'refreshRecovered' },
    );
  }

  /** The next refresh tries again. */
  async #refresh(): Promise<void> {
    this.#isRefreshing = true;
    try {
      await this.#keeper.refresh();
    } finally {
      this.#isRefreshing = false;
    }
  }

  async #catchUp(): Promise<void> {
    try {
      await finishesWithin(this.#clock, WAIT_MS_MAX, this.#keeper.refresh()).catch(this.#keepCause);
    } finally {
      this.#catchingUp = undefined;
    }
  }

  readonly #keepCause = (error: unknown): void => {
    if (!isClorthoError(error)) throw error;
    this.#cause = error;
  };
}
