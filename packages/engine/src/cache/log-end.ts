/**
 * What is kept warm of a log that has outgrown its cache: a log is read at its end, so its oldest files make room for the newest.
 *
 *     time ──▶   given up │ kept ··········· │ a file that has found no room
 *                       floor
 *
 * Invariants:
 * - The floor only rises, and stays below the file that it rises for.
 */
import type { FileEntry } from '@clortho/manifest';
import type { Tables } from './tables.ts';
import type { Destination, Part } from './warm-destinations.ts';

/** So much of the room is made at once at least: a page on disk has few places that it may take. */
const STEP_FRACTION = 1 / 32;

/** See the module. */
export class LogEnd {
  readonly #tables: Pick<Tables, 'forget'>;
  #floor = Number.NEGATIVE_INFINITY;

  /** Nothing is given up yet. */
  constructor(tables: Pick<Tables, 'forget'>) {
    this.#tables = tables;
  }

  /** Tells whether a file is still to be warm. */
  keeps({ maxTimestamp }: FileEntry): boolean {
    return maxTimestamp > this.#floor;
  }

  /** Takes the oldest of the parts that are `kept` out of the caches until they have freed so many `bytes` for files up to a `timestamp`. Tells whether they have freed any. */
  async makeRoom(
    { timestamp, bytes }: { readonly timestamp: number; readonly bytes: number },
    kept: readonly Part[],
    destination: Pick<Destination, 'room' | 'held'>,
  ): Promise<boolean> {
    const older = kept
      .map(({ file }) => file)
      .filter(({ maxTimestamp }) => maxTimestamp < timestamp)
      .sort((one, other) => one.maxTimestamp - other.maxTimestamp);
    const wanted = Math.max(bytes, STEP_FRACTION * destination.room());
    let freed = 0;
    for (const oldest of older) {
      // Files of one time go together.
      if (freed >= wanted && this.keeps(oldest)) break;
      this.#floor = Math.max(this.#floor, oldest.maxTimestamp);
      freed += await destination.held(oldest);
      this.#tables.forget([oldest]);
    }
    return freed > 0;
  }
}
