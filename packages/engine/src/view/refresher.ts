/**
 * Keeps the view from growing old: refreshes it now and then, and tells reads when that is overdue.
 *
 *     refresh ── 1 s ── refresh ── 1 s ── refresh ── ─ ─ ─ the process is stopped for an hour ─ ─ ─ ── read: waits ── refresh
 *
 * A host may stop a process between two requests, and a laptop sleeps. What comes first then is the next request, not the timer.
 *
 * Invariants:
 * - Reads wait for the refresh after a stop, and not for long; never because a backend has been out of reach for a while.
 * - A catch-up that a stop has interrupted is of no use to the reads after it: they get another.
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

/** What a refresher stands on. */
export interface RefresherContext {
  readonly clock: Clock;
  readonly keeper: ViewKeeper;
  /** Ends it. */
  readonly stop: AbortSignal;
  /** Hears what the reads from now on have to wait for. It rejects only for what no backend should throw. */
  readonly holdReads: (caughtUp: Promise<void>) => void;
}

/** See the module. */
export class Refresher {
  readonly #clock: Clock;
  readonly #keeper: ViewKeeper;
  readonly #stop: AbortSignal;
  readonly #holdReads: RefresherContext['holdReads'];
  readonly #everyMs: number;
  readonly #onEvent: OpenOptions['onEvent'];
  /** When the next look is overdue: by the clock that never goes back, and by that which goes on while a machine sleeps. */
  #overdueMs: number = Number.POSITIVE_INFINITY;
  #overdueMicros: number = Number.POSITIVE_INFINITY;
  #isRefreshing = false;
  /** How many stops were noticed, and after which of them reads went on last. */
  #stops = 0;
  #caughtUp = 0;
  /** What the keeper said when it was last asked. */
  #readAtMs: number | undefined;
  /** The time between refreshes since the last that succeeded, added up: that of a stop does not count. */
  #failingMs = 0;
  #isFailing = false;
  #cause: unknown;

  /** Creates one that does nothing yet. */
  constructor(
    { clock, keeper, stop, holdReads }: RefresherContext,
    options: Pick<OpenOptions, 'refreshMs' | 'onEvent'>,
  ) {
    this.#clock = clock;
    this.#keeper = keeper;
    this.#stop = stop;
    this.#holdReads = holdReads;
    this.#everyMs = options.refreshMs ?? REFRESH_MS;
    this.#onEvent = options.onEvent;
  }

  /** Refreshes until it is stopped, and rejects then. */
  async run(): Promise<void> {
    let lookedMs = this.#clock.monotonic();
    for (;;) {
      this.#expectNext();
      // However long a refresh takes: only a process that was stopped is late.
      await this.#clock.sleep(this.#everyMs, this.#stop, { background: true });
      const sinceMs = this.#clock.monotonic() - lookedMs;
      lookedMs += sinceMs;
      this.#note(this.#keeper.readAtMs !== this.#readAtMs, Math.min(sinceMs, this.#everyMs + LATE_MS_MIN));
      this.#readAtMs = this.#keeper.readAtMs;
      this.catchUpIfLate();
      if (this.#caughtUp === this.#stops && !this.#isRefreshing) this.#refresh().catch(this.#keepCause);
    }
  }

  /** Holds reads for a refresh, if one is overdue. */
  catchUpIfLate(): void {
    if (this.#clock.monotonic() < this.#overdueMs && this.#clock.now() < this.#overdueMicros) return;
    this.#expectNext();
    this.#stops += 1;
    this.#holdReads(this.#catchUp(this.#stops));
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
    if (isFailing === this.#isFailing || this.#stop.aborted) return;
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

  async #catchUp(stop: number): Promise<void> {
    try {
      // The timer would tell, too, but it may be far off.
      const refresh = this.#keeper.refresh().then(() => this.#note(true, 0));
      const refreshed = finishesWithin(this.#clock, WAIT_MS_MAX, refresh);
      if ((await refreshed.catch(this.#keepCause)) === true || this.#stop.aborted) return;
      // It may have been one more stop that used up the time.
      this.catchUpIfLate();
      // Reads go on with what is as old as the stop was long.
      if (stop !== this.#stops) return;
      this.#readAtMs = this.#keeper.readAtMs;
      this.#note(false, FAILING_MS_MIN);
    } finally {
      this.#caughtUp = Math.max(this.#caughtUp, stop);
    }
  }

  readonly #keepCause = (error: unknown): void => {
    if (!isClorthoError(error)) throw error;
    this.#cause = error;
  };
}
