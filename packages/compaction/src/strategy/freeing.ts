/**
 * What a file of delta counts for beyond its bytes, when a merge into base is weighed: a delete is small, and what it ends need not be.
 *
 *     a range delete, alone in its file     the files of Current that it covers
 *     a delete                              an average row of Current; up to 128 bytes, where a merge has shown that to be wrong
 *     a row that a filter may have ended    an average row of Current, up to 32 bytes: scans go through it like any other
 *     any other range delete                a guess
 *
 * What is guessed would have a queue's neighbours written again whenever it is trimmed. So it counts no further than for what the range deletes
 * and the rows beside them cost readers in delta, and for so much more the longer they have waited.
 */
import type { CompactionFile } from './compaction-file.ts';
import type { MergePlan } from './plan.ts';

/** Which files count for more than their bytes, and how far that is trusted. */
export interface Freeing {
  /** Tells whether the deletes of a file count. */
  readonly counts: (file: CompactionFile) => boolean;
  /** Until when range deletes have waited; infinite where they need not. */
  readonly upper: number;
  /** See `CompactionState.wereDeletesInVain`. */
  readonly areDoubted: boolean;
  /** Any row may have ended. */
  readonly isFiltered: boolean;
}

/** What lies in Current beneath a file, within one part of a merge. */
export interface Beneath {
  /** How much of the file the part takes, from 0 to 1. */
  readonly share: number;
  readonly rows: number;
  readonly bytes: number;
  /** Those of the rows that a range delete is known to end. */
  readonly coveredRows: number;
}

/** Which part of Current that a range delete may reach it is taken to delete. */
const RANGE_DELETE_FRACTION = 0.01;
/** What a delete counts for at most where it may free nothing: merges then write no more for it than for a row of ordinary size. */
const DOUBTED_BYTES_MAX = 128;
const GUESSED_BYTES = { perRangeDelete: 4096, perRow: 32, perMicro: (32 * 1024) / 1e6 };
/** A merge tells whether deletes were in vain if they were to free this fraction of what it has read; they were if it has freed less than the same of that. */
const TELLING_FRACTION = 1 / 4;

/** What the files of one part count for beyond their bytes. */
export class Freed {
  /** What their deletes free if each ends a row of Current. */
  expectedBytes = 0;
  readonly #freeing: Freeing;
  #counted = 0;
  #guessed = 0;
  #guessedMax = 0;
  #waited = 0;

  /** Begins without files. */
  constructor(freeing: Freeing) {
    this.#freeing = freeing;
  }

  /** What they count for. */
  get bytes(): number {
    return this.#counted + Math.min(this.#guessed, this.#guessedMax + GUESSED_BYTES.perMicro * this.#waited);
  }

  /** Takes in a file of delta. */
  add(file: CompactionFile, { share, rows, bytes, coveredRows }: Beneath): void {
    const { counts, upper, areDoubted, isFiltered } = this.#freeing;
    const bytesPerRow = bytes / Math.max(1, rows);
    const rowBytes = Math.min(bytesPerRow, GUESSED_BYTES.perRow);
    if (isFiltered) this.#counted += share * Math.max(0, rowBytes * (file.rows - file.deletes) - file.bytes);
    if (file.deletes + file.rangeDeletes === 0 || !counts(file)) return;
    const freedBy = (deleted: number): number =>
      bytesPerRow * Math.min(rows, Math.max(deleted * share, coveredRows));
    const expected = freedBy(file.deletes);
    const doubted = freedBy(0) + DOUBTED_BYTES_MAX * file.deletes * share;
    this.expectedBytes += expected;
    this.#counted += areDoubted ? Math.min(expected, doubted) : expected;
    if (file.rangeDeletes === 0) return;
    this.#guessed += freedBy(file.deletes + file.rangeDeletes * rows * RANGE_DELETE_FRACTION) - expected;
    this.#guessedMax += GUESSED_BYTES.perRangeDelete * file.rangeDeletes + GUESSED_BYTES.perRow * file.rows;
    this.#waited = Math.max(this.#waited, upper - file.minTimestamp);
  }
}

/**
 * Tells whether a merge has freed much less of Current than its deletes were counted for, as where they end rows of delta; `undefined` if too little
 * was expected of them to tell. It has read `bytesRead` of its inputs, and written `outputs`. For `CompactionState.wereDeletesInVain`.
 */
export function wereDeletesInVain(
  { freedBytes = 0 }: MergePlan,
  bytesRead: number,
  outputs: readonly Pick<CompactionFile, 'tier' | 'bytes'>[],
): boolean | undefined {
  if (freedBytes <= TELLING_FRACTION * bytesRead) return undefined;
  const kept = outputs.reduce((sum, { tier, bytes }) => sum + (tier === 'current' ? bytes : 0), 0);
  return bytesRead - kept < TELLING_FRACTION * freedBytes;
}
