/**
 * How much a commit does for known rows: about as much as that saves readers.
 *
 *     a read meets a known row            ──▶  larger commits are told, so that it stays known
 *     a read searches a run just written  ──▶  rows are kept as they are written, so that the next need not
 *
 * Invariants:
 * - Who only writes keeps no row, and tells of small commits alone.
 */
import type { FileEntry } from '@clortho/manifest';
import { isWorthIndexing } from '../cache/hash-index.ts';

/** Files with so many rows are told, … */
const ALWAYS_TOLD_ROWS = 1024;
/** … larger ones at so many rows for each read that met a known one, which takes about as long as a lookup, … */
const TOLD_PER_HIT = 4;
/** … and no more than so many after reads have ended. */
const TOLD_MAX = 2 ** 17;
/** Until then a commit holds its rows beside its files, outside of every budget. */
const HELD_BYTES_MAX = 4 * 2 ** 20;
/** To keep so much takes about as long as to open a small run and decode a block of it, which is soon merged away, … */
const KEPT_BYTES_PER_SEARCH = 32 * 1024;
/** … and no more than this is kept after such searches have ended. */
const KEPT_BYTES_MAX = 2 * 2 ** 20;

/** See the module. */
export class TellingCredit {
  #rowsToTell = 0;
  #bytesToKeep = 0;

  /** Hears that a read met a known row. */
  noteHit(): void {
    if (this.#rowsToTell < TOLD_MAX) this.#rowsToTell += TOLD_PER_HIT;
  }

  /** Hears that a row of a commit that was told had to be searched for. */
  noteSearch(delta: readonly FileEntry[], timestamp: number): void {
    if (this.#bytesToKeep < KEPT_BYTES_MAX && isInSmallRun(delta, timestamp))
      this.#bytesToKeep += KEPT_BYTES_PER_SEARCH;
  }

  /** Tells whether a file is told, and spends what that takes. */
  mayTell(rows: number, bytes: number): boolean {
    if (rows <= ALWAYS_TOLD_ROWS) return true;
    if (rows > this.#rowsToTell || bytes > HELD_BYTES_MAX) return false;
    this.#rowsToTell -= rows;
    return true;
  }

  /** Tells whether a row is kept although nobody has asked for it yet, and spends what that takes. */
  mayKeep(bytes: number): boolean {
    if (bytes > this.#bytesToKeep) return false;
    this.#bytesToKeep -= bytes;
    return true;
  }
}

/** Tells whether a commit lies in one of the small runs at the top of delta. */
function isInSmallRun(delta: readonly FileEntry[], timestamp: number): boolean {
  for (const file of delta) {
    if (isWorthIndexing(file)) return false;
    if (file.minTimestamp <= timestamp) return true;
  }
  return false;
}
