/**
 * Places that are left to other processes: whoever loses a merge to another one stays away for a while, longer with every loss, so that
 * of many that have a store open one merges, and not all of them the same files.
 *
 *     lost ─ 1 s ─► looks again, and loses ─ 2 s ─► … ─ 32 s ─►          carried out one: stays away no more
 *
 * A place where runs have piled up is left to the other one only while its merges are seen to come: it may be gone.
 */
import { type Clock, type Random, randomFraction } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { type Place, placeKey } from './place.ts';

const DELAY_MS = 1000;
const DELAY_MS_MAX = 32_000;
/** Whoever makes merges that take longer may be gone. */
const JOB_MS_MAX = 300_000;
/** The next merge of another process is expected within so many times what the lost one took here, and within so long. */
const PATIENCE_TIMES = 3;
const PATIENCE_MS_MAX = 1000;

/** The last merge that was lost in a place. */
interface Loss {
  /** How many were in a row. */
  readonly count: number;
  readonly untilMs: number;
  readonly patienceMs: number;
  /** The newest file of delta that a merge has made, and since when. */
  seen?: { readonly id: string | undefined; readonly sinceMs: number };
}

/** See the module. */
export class YieldedPlaces {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #losses = new Map<string, Loss>();

  /** Begins without having lost anything. */
  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Notes how a job of so many milliseconds ended: carried out here, or by another process before. */
  note(place: Place, isLost: boolean, tookMs: number): void {
    const key = placeKey(place);
    if (!isLost) {
      this.#losses.delete(key);
      return;
    }
    const count = (this.#losses.get(key)?.count ?? 0) + 1;
    // The other one has begun the next by now, which may take as long.
    const delayMs = Math.max(
      Math.min(tookMs, JOB_MS_MAX),
      Math.min(DELAY_MS * 2 ** (count - 1), DELAY_MS_MAX),
    );
    // By chance, or all who lost at the same time would come back at the same time.
    const untilMs = this.#clock.monotonic() + delayMs * (0.5 + randomFraction(this.#random));
    this.#losses.set(key, { count, untilMs, patienceMs: Math.min(PATIENCE_TIMES * tookMs, PATIENCE_MS_MAX) });
  }

  /** Looks at the delta of a place that is left to others, the newest file first; tells whether they have merged there lately. */
  isTended(place: Place, delta: readonly Pick<FileEntry, 'id' | 'level'>[]): boolean {
    const loss = this.#losses.get(placeKey(place));
    if (loss === undefined) return false;
    const nowMs = this.#clock.monotonic();
    const id = delta.find(({ level }) => level > 0)?.id;
    if (loss.seen === undefined || loss.seen.id !== id) loss.seen = { id, sinceMs: nowMs };
    return nowMs - loss.seen.sinceMs < loss.patienceMs;
  }

  /** For how many milliseconds a place is still left to others; 0 if it is not. */
  leftMs(place: Place): number {
    const loss = this.#losses.get(placeKey(place));
    return loss === undefined ? 0 : Math.max(0, loss.untilMs - this.#clock.monotonic());
  }
}
