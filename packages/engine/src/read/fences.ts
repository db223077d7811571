/**
 * Fence pointers: the bounds of the files of Current as numbers, so that a search among them goes through the bytes of its key once.
 *
 *     bounds   tenant/7/a   tenant/7/h   tenant/7/q
 *     stem     tenant/7/                               what those between the files share
 *     ranks    [ a ]        [ h ]        [ q ]         the six bytes after it; one rank for all below the stem, and one for all above
 *
 * Invariants:
 * - Whatever the stem is, a greater key never has a lesser rank. Bytes are compared where ranks are equal.
 */
import { EMPTY_BYTES, type KeyInterval, sharedPrefixLength } from '@clortho/base';
import { spanOf } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import { isBelowUpper, isFromLower } from './file-bounds.ts';

type Bounds = Pick<FileEntry, 'lower' | 'upper'>;

/** As many as a double holds. */
const RANK_BYTES = 6;
const NOT_RANKED = 0;
const BELOW_STEM = 1;
const AT_STEM = 2;
const ABOVE_STEM = AT_STEM + 256 ** RANK_BYTES;
const UNBOUNDED = ABOVE_STEM + 1;

/** The rank of the key that was looked for last. Ranks are written to arrays: one that is returned would be allocated. */
const sought = new Float64Array(1);
let made = 0;
const known = new WeakMap<readonly Bounds[], Fences>();

/** Returns the fences of files whose lower bounds are in order, and whose upper bounds are. `current` must not change. */
export function fencesOf(current: readonly Bounds[]): Fences {
  let fences = known.get(current);
  if (fences === undefined) {
    fences = new Fences(current);
    known.set(current, fences);
  }
  return fences;
}

/**
 * Returns the files of Current that may meet the interval, by bisection: a scan of a few rows must not look at every file.
 * Bounds of Current are in order, lower and upper ones; shortening keeps them so.
 */
export function currentWithin(
  current: readonly FileEntry[],
  { start, end }: KeyInterval,
): readonly FileEntry[] {
  if (end !== undefined) return current.slice(...spanOf(current, { lower: start, upper: end }));
  const first = fencesOf(current).firstReaching(start);
  return first === 0 ? current : current.slice(first);
}

/** See the module. */
export class Fences {
  /** A number for these files together, which no others have: it names them without holding them. */
  readonly run: number = made++;
  readonly #files: readonly Bounds[];
  readonly #stem: Uint8Array;
  /** Of the lower and the upper bound of each file, once a search has come by: there may be more files than reads before the next merge. */
  readonly #ranks: Float64Array;

  /** Made by {@link fencesOf}. */
  constructor(files: readonly Bounds[]) {
    const least = files[0]?.upper ?? EMPTY_BYTES;
    const greatest = files.at(-1)?.lower ?? EMPTY_BYTES;
    this.#files = files;
    this.#stem = least.subarray(0, sharedPrefixLength(least, greatest));
    this.#ranks = new Float64Array(2 * files.length);
  }

  /** Returns the place of the first file whose upper bound is above `key`. */
  firstReaching(key: Uint8Array): number {
    const ranks = this.#ranks;
    writeRank(sought, 0, key, this.#stem);
    const rank = sought[0] as number;
    let low = 0;
    let high = this.#files.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (ranks[2 * middle] === NOT_RANKED) this.#rankFile(middle);
      const upper = ranks[2 * middle + 1] as number;
      if (rank === upper ? isBelowUpper(this.#files[middle] as Bounds, key) : rank < upper) high = middle;
      else low = middle + 1;
    }
    return low;
  }

  /** Returns the place of the first file whose bounds hold `key`; -1 if there is none. */
  firstHolding(key: Uint8Array): number {
    const at = this.firstReaching(key);
    if (at === this.#files.length) return -1;
    // The search has ended by looking at this file.
    const lower = this.#ranks[2 * at] as number;
    const rank = sought[0] as number;
    const isHeld = rank === lower ? isFromLower(this.#files[at] as Bounds, key) : rank > lower;
    return isHeld ? at : -1;
  }

  #rankFile(at: number): void {
    const { lower, upper } = this.#files[at] as Bounds;
    writeRank(this.#ranks, 2 * at, lower, this.#stem);
    if (upper === undefined) this.#ranks[2 * at + 1] = UNBOUNDED;
    else writeRank(this.#ranks, 2 * at + 1, upper, this.#stem);
  }
}

function writeRank(ranks: Float64Array, place: number, key: Uint8Array, stem: Uint8Array): void {
  const from = sharedPrefixLength(key, stem);
  const { length } = key;
  if (from < stem.length) {
    ranks[place] = from < length && (key[from] as number) > (stem[from] as number) ? ABOVE_STEM : BELOW_STEM;
    return;
  }
  let rank = 0;
  for (let at = from; at < from + RANK_BYTES; at += 1)
    rank = rank * 256 + (at < length ? (key[at] as number) : 0);
  ranks[place] = AT_STEM + rank;
}
