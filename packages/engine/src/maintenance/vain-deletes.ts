/**
 * Places whose deletes have freed nothing of base, as those of a short queue between large rows: they count for little, for a while.
 *
 *     merges in vain    ×───×───────×───────────────×──────        twice as long with each, until one frees what it was to
 *
 * Invariants:
 * - The while is of this machine's clock: timestamps may be counters.
 */
import type { Clock } from '@clortho/base';
import type { JobResult } from './compaction-job.ts';
import { type Place, placeKey } from './place.ts';

/** The first while is as long as the merge takes at 1 MiB a second, … */
const BYTES_PER_MS = 1024 ** 2 / 1000;
/** … and the longest so many times that. */
const TIMES_MAX = 32;

/** See the module. */
export class VainDeletes {
  readonly #clock: Clock;
  readonly #places = new Map<string, { readonly times: number; readonly untilMs: number }>();

  /** Begins by trusting all. */
  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Tells whether the deletes of a place count for little. */
  has(place: Place): boolean {
    const known = this.#places.get(placeKey(place));
    return known !== undefined && this.#clock.monotonic() < known.untilMs;
  }

  /** Takes in what a merge came to. */
  note(
    place: Place,
    { wereDeletesInVain, bytesRead }: Pick<JobResult, 'wereDeletesInVain' | 'bytesRead'>,
  ): void {
    const key = placeKey(place);
    if (wereDeletesInVain === false) this.#places.delete(key);
    if (wereDeletesInVain !== true) return;
    const last = this.#places.get(key);
    const times = last === undefined ? 1 : Math.min(TIMES_MAX, 2 * last.times);
    this.#places.set(key, { times, untilMs: this.#clock.monotonic() + (times * bytesRead) / BYTES_PER_MS });
  }
}
