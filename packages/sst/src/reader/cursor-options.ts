/** The options of a cursor over one file. */
import type { WorkMemory } from '../block/work-memory.ts';
import type { MayMatch } from '../collector/collector.ts';
import type { Turn } from '../cursor/merging-cursor.ts';

/** The times of the rows that a reader needs; each bound is none by default. */
export interface NeededTimes {
  /** They began at or before this timestamp, … */
  readonly upTo?: number | undefined;
  /** … after this one, … */
  readonly above?: number | undefined;
  /** … and end after this one. A row that has ended hides older ones: for files where those have ends of their own. */
  readonly endsAbove?: number | undefined;
}

/** How a cursor reads, and what it shows. */
export interface SstCursorOptions {
  /** Blocks for whose statistics it returns `false` are passed over as if they were empty: the caller knows what that hides. */
  readonly mayMatch?: MayMatch | undefined;
  /** Blocks for whose ordinals it returns `true` are passed over as well, though fetched between others where that saves a request. */
  readonly skips?: ((ordinal: number) => boolean) | undefined;
  /** Is told the ordinal of every block that a move passes over, by one of these or by `asOf`. */
  readonly onSkip?: ((ordinal: number) => void) | undefined;
  /** Is asked after each of those blocks: if others are to run, the move is BLOCKED. Without it, one is after 256, which does not count across moves or files. */
  readonly turn?: Turn | undefined;
  /**
   * Moves that miss the cache read about this many bytes of consecutive blocks at once and leave the cache as it
   * is: for scans and merges of whole files. Default 0: through the cache, one block per read, or as `readAheadBytesMax` of
   * the open file says.
   */
  readonly readAheadBytes?: number | undefined;
  /** Shows no row of a lower key, and reads no block that can hold only such rows. Borrowed; must not change. */
  readonly lower?: Uint8Array | undefined;
  /** Shows no row of this or a higher key, and reads no block that can hold only such rows. Borrowed; must not change. */
  readonly upper?: Uint8Array | undefined;
  /**
   * Shows only versions that began at or before this timestamp and had not ended by then, and passes over blocks that have
   * none. Older versions of a key that have no end are shown as well: the first one of a key is the one visible.
   */
  readonly asOf?: number | undefined;
  /**
   * Passes over blocks whose rows all fail one of these bounds, which count neither as read nor as skipped. Unlike `asOf`, it hides
   * no row of the other blocks. Borrowed; must not change.
   */
  readonly needed?: NeededTimes | undefined;
  /**
   * Decodes into this memory and leaves the cache alone: for a merge whose writers have the same, which copies faster.
   * Only with `readAheadBytes`, or where all bytes are in memory.
   */
  readonly memory?: WorkMemory | undefined;
}
