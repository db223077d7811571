/**
 * Tells a follower when a cache on disk can take what it has missed.
 *
 * A disk need not be off to miss files: after one write that failed it is taken for full, for a pause. And it may be off and on again
 * between two looks. So failures are counted, beside the state that is seen.
 *
 * Invariant: a disk that stays full is tried ever less often.
 */
import type { Clock } from '@clortho/base';
import type { DiskCacheStats } from '@clortho/block-cache';
import { DISK_PAUSE_MS } from './stored-files.ts';

const CALM_MS_MAX = 10 * 60_000;

/** What is looked at of a disk. */
export type DiskHealth = Pick<DiskCacheStats, 'state' | 'failures'>;

/** See the module. */
export class DiskOutages {
  readonly #clock: Pick<Clock, 'monotonic'>;
  #failures = 0;
  #wasOff = false;
  /** For how long nothing must fail. */
  #calmMs = DISK_PAUSE_MS;
  /** When the last failure was seen, unless its outage has ended. */
  #failedMs: number | undefined;
  #endedMs = Number.NEGATIVE_INFINITY;

  /** Knows of no outage yet. */
  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  /** Takes in how the disk is, if there is one. */
  watch(disk: DiskHealth | undefined): void {
    if (disk === undefined) return;
    this.#wasOff ||= disk.state !== 'on';
    if (disk.failures === this.#failures) return;
    const nowMs = this.#clock.monotonic();
    if (this.#failedMs === undefined) {
      const isRelapse = nowMs < this.#endedMs + this.#calmMs;
      this.#calmMs = isRelapse ? Math.min(2 * this.#calmMs, CALM_MS_MAX) : DISK_PAUSE_MS;
    }
    this.#failures = disk.failures;
    this.#failedMs = nowMs;
  }

  /** As {@link watch}, and tells whether an outage has ended, once. */
  hasEnded(disk: DiskHealth | undefined): boolean {
    this.watch(disk);
    if (disk?.state !== 'on') return false;
    const nowMs = this.#clock.monotonic();
    const isCalm = this.#failedMs !== undefined && nowMs >= this.#failedMs + this.#calmMs;
    if (isCalm) {
      this.#failedMs = undefined;
      this.#endedMs = nowMs;
    }
    const isBack = this.#wasOff;
    this.#wasOff = false;
    return isCalm || isBack;
  }
}
