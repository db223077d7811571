/**
 * For how long a small group waits for others to join it: most of what a commit costs is the same for any size.
 *
 *     all come       callers ───────────── │ commit ···· │ callers ───────────── │ …        ···· the thread waits for the swap
 *     most do        callers ───────── │ commit ──── │ callers ───────── │ …                ──── the others go on meanwhile
 *
 * It waits turn by turn, while some come in each. Callers who do other things between their writes may take longer to come than a commit takes: then
 * it pays to go without the last of them, whose work fills the wait. How many they are shows when nobody comes any more, so now and then all are waited for.
 *
 * Invariants:
 * - No group waits longer than {@link CROWD_MS_MAX} and a turn.
 * - Only a group with most of the callers goes without the others, and only where commits are faster than callers.
 */
import type { Clock, Pace } from '@clortho/base';

/** The batches that wait. */
export interface Waiting {
  /** Each call that shares one counts. */
  readonly calls: number;
  readonly bytes: number;
}

/** A group of so many bytes waits for nobody. */
const SMALL_BYTES_MAX = 64 * 1024;
/** It waits no longer than this, … */
const GATHER_MS_MAX = 4;
/** … or than this, while so many come in every turn: then the thread is busy with callers, and commits take it from them. */
const CROWD_MS_MAX = 16;
const CROWD_BATCHES = 4;
/** This part of the callers is most of them, … */
const MOST = 3 / 4;
/** … for so many groups after all were there. */
const EARLY_GROUPS_MAX = 15;

/** See the module. */
export class Gathering {
  /** How long the last commit took, in milliseconds; for the committer to set. */
  commitMs: number = Number.POSITIVE_INFINITY;
  readonly #waiting: Waiting;
  readonly #clock: Clock;
  readonly #pace: Pick<Pace, 'pause'>;
  /** How many batches were there when nobody more came. */
  #callers = 0;
  #earlyGroups = 0;

  /** Waits by pauses of `pace`, that of the commit: it would pause once more before the swap, and those who were left out would do their work then. */
  constructor(waiting: Waiting, clock: Clock, pace: Pick<Pace, 'pause'>) {
    this.#waiting = waiting;
    this.#clock = clock;
    this.#pace = pace;
  }

  /** Whether what waits is small enough to wait for more. */
  get isSmall(): boolean {
    return this.#waiting.bytes < SMALL_BYTES_MAX;
  }

  /** Resolves when the group is to go. */
  async wait(): Promise<void> {
    const beganMs = this.#clock.monotonic();
    for (let before = 0; this.isSmall;) {
      const { calls } = this.#waiting;
      const waitedMs = this.#clock.monotonic() - beganMs;
      const isCrowd = calls >= before + CROWD_BATCHES;
      if (calls <= before || (!isCrowd && waitedMs >= GATHER_MS_MAX)) {
        this.#callers = calls;
        this.#earlyGroups = EARLY_GROUPS_MAX;
        return;
      }
      if (isCrowd && this.#earlyGroups > 0 && this.#paysToGo(calls, waitedMs)) {
        this.#earlyGroups -= 1;
        return;
      }
      if (waitedMs >= CROWD_MS_MAX) return;
      before = calls;
      await this.#pace.pause();
    }
  }

  /** Tells whether most callers are there, all would take longer to come than a commit takes, and those who are missing less long. */
  #paysToGo(batches: number, waitedMs: number): boolean {
    const allMs = (waitedMs * this.#callers) / batches;
    return batches >= MOST * this.#callers && allMs > this.commitMs && allMs - waitedMs <= this.commitMs;
  }
}
