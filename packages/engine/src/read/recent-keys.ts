/**
 * Which keys were written here lately, as far as pairs of filters tell.
 *
 *     timestamps ──────────┬───────────────────┬──────────────▶
 *       neither filter has │ the older one has │ the newer one
 *       these keys         │ all keys of these │ has all of these      once it is full, it becomes the older one
 *
 * A read that knows when its key was written last need not ask every run that came later whether it has it. Where a large pair cannot tell, a small one is
 * asked, of the last few commits: else the mistakes of the first would open each of their runs, which are merged away a moment later.
 *
 * Invariants:
 * - A key that was written above the timestamp that is returned is never overlooked; one that was not may seem to have been.
 * - Memory does not grow with what is written.
 */
import { fetched } from '@clortho/base';
import { NEVER } from '@clortho/sst';

/** Three are set for a key, in one word: of the others, one in a hundred seems to be there when a filter is full. */
const BITS_PER_KEY = 16;
/** In the small pair a mistake opens a run: there it is one in five hundred. */
const SMALL_BITS_PER_KEY = 32;
/** All words are gone through at once when a filter is full. */
const WORDS_MAX = 2 ** 19;
/** Of the large pair, for the small one. */
const SMALL_FRACTION = 1 / 32;

/** See the module. `low` and `high` are the halves of a key's hash, which the pairs take in opposite order: so they make other mistakes. */
export class RecentKeys {
  readonly #large: FilterPair;
  readonly #small: FilterPair;

  /** Knows nothing yet, and will take `bytesMax` bytes and a 32nd more at most, if those are 256 or more. */
  constructor(bytesMax: number) {
    this.#large = new FilterPair(bytesMax, BITS_PER_KEY);
    this.#small = new FilterPair(SMALL_FRACTION * bytesMax, SMALL_BITS_PER_KEY);
  }

  /** Takes in a key. Timestamps may come in any order. */
  add(low: number, high: number, timestamp: number): void {
    this.#large.add(low, high, timestamp);
    this.#small.add(high, low, timestamp);
  }

  /** Has the processor fetch what {@link writtenUpTo} begins with. */
  prefetch(low: number): void {
    this.#large.prefetch(low);
  }

  /** The same for `count` hashes, side by side: `hashes` has the low and the high half of each. */
  prefetchMany(hashes: Int32Array, count: number): void {
    this.#large.prefetchMany(hashes, count);
  }

  /** Returns a timestamp above which a key was not taken in; `NEVER` if it may have been just now. */
  writtenUpTo(low: number, high: number): number {
    const upTo = this.#large.writtenUpTo(low, high);
    return upTo === NEVER ? this.#small.writtenUpTo(high, low) : upTo;
  }
}

class FilterPair {
  /** How many words a filter has, a power of two. */
  readonly #words: number;
  readonly #keysMax: number;
  /** The words of both filters in turns, so that a key has one place of memory: the newer one's, the older one's. */
  #filters: Int32Array | undefined;
  /** All keys that were written above this timestamp are in the newer filter, … */
  #newerFrom = 0;
  /** … and above this one in either. */
  #olderFrom = 0;
  #last = 0;
  #count = 0;

  constructor(bytesMax: number, bitsPerKey: number) {
    this.#words = 2 ** Math.floor(Math.log2(Math.min(WORDS_MAX, Math.max(1, bytesMax / 8))));
    this.#keysMax = (32 * this.#words) / bitsPerKey;
  }

  add(low: number, high: number, timestamp: number): void {
    this.#filters ??= new Int32Array(2 * this.#words);
    const filters = this.#filters;
    if (this.#count >= this.#keysMax) this.#turn(filters);
    const newer = 2 * (low & (this.#words - 1));
    const word = (filters[newer] as number) | bitsOf(high);
    // A key that is written again and again takes no more room.
    if (word !== filters[newer]) this.#count += 1;
    filters[newer] = word;
    if (timestamp > this.#last) this.#last = timestamp;
  }

  prefetch(low: number): void {
    if (this.#filters !== undefined) fetched[0] = this.#filters[2 * (low & (this.#words - 1))] as number;
  }

  prefetchMany(hashes: Int32Array, count: number): void {
    const filters = this.#filters;
    if (filters === undefined) return;
    const mask = this.#words - 1;
    let sum = 0;
    for (let at = 0; at < 2 * count; at += 2) sum ^= filters[2 * ((hashes[at] as number) & mask)] as number;
    fetched[0] = sum;
  }

  writtenUpTo(low: number, high: number): number {
    const filters = this.#filters;
    if (filters === undefined) return 0;
    const newer = 2 * (low & (this.#words - 1));
    const bits = bitsOf(high);
    if (((filters[newer] as number) & bits) === bits) return NEVER;
    return ((filters[newer + 1] as number) & bits) === bits ? this.#newerFrom : this.#olderFrom;
  }

  /** Begins another filter. What comes from now on above the last timestamp so far will be in it. */
  #turn(filters: Int32Array): void {
    for (let newer = 0; newer < filters.length; newer += 2) {
      filters[newer + 1] = filters[newer] as number;
      filters[newer] = 0;
    }
    this.#olderFrom = this.#newerFrom;
    this.#newerFrom = this.#last;
    this.#count = 0;
  }
}

function bitsOf(high: number): number {
  return (1 << (high >>> 27)) | (1 << ((high >>> 22) & 31)) | (1 << ((high >>> 17) & 31));
}
