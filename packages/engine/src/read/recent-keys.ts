/**
 * About when each key was written here last, as far as a small table tells.
 *
 *     bucket    [ tag epoch | tag epoch | … | tag epoch ]      by the hash of a key; the one that was written last is the first
 *                                                   │          the last entry stands for all keys that have none
 *     epochs    ───────────────┬────────┬────┬──┬──┬┴┬─┬─▶     timestamps; the older an epoch is, the more keys it may have
 *
 * A read that knows when its key was written last need not ask the runs that came later whether they have it, and none at all once that write has gone into base.
 *
 * Epochs are numbered in two series, in turns. When one is used up, neighbours are merged into the first half of the other, as in an exponential histogram
 * (Datar et al., SODA 2002). Entries get the new numbers while its second half passes, a part with each epoch.
 *
 * Invariants:
 * - A key that was written above the timestamp that is returned is never overlooked; one that was not may seem to have been.
 * - The epoch of an entry ends no later than that of the one before it in its bucket.
 * - Memory does not grow with what is written.
 */
import { fetched } from '@clortho/base';

const BUCKET_ENTRIES = 8;
const BUCKETS_MAX = 2 ** 18;
/** Of the 16 bits of an entry. The others are its tag: one key in 512 is mistaken for another one of its bucket. */
const EPOCH_BITS = 7;
const EPOCHS = 1 << EPOCH_BITS;
const EPOCH = EPOCHS - 1;
/** The first number of a series is not given out. */
const SERIES = EPOCHS / 2;
const HALF_SERIES = SERIES / 2;
/** An epoch ends when it has this part of all entries, … */
const EPOCH_FRACTION = 1 / 128;
/** … and may later take in this part of as many as are newer. That leaves 31 epochs at most, which is less than half a series. */
const MERGED_FRACTION = 1 / 4;

/** See the module. `low` and `high` are the halves of a key's hash. */
export class RecentKeys {
  /** A power of two. */
  readonly #buckets: number;
  readonly #epochEntries: number;
  /** Those that were never used are of epoch 0, which ends at 0. */
  #entries: Uint16Array | undefined;
  /** By epoch: the highest timestamp that was taken in until it ended, … */
  readonly #ends = new Float64Array(EPOCHS);
  /** … its number in the series of the moment, … */
  readonly #numbers = Uint8Array.from({ length: EPOCHS }, (_, epoch) => epoch);
  /** … and, by that, how many entries it has. */
  readonly #counts = new Int32Array(EPOCHS);
  #epoch = 1;

  /** Knows nothing yet, and will take `bytesMax` bytes at most, if those are 16 or more. */
  constructor(bytesMax: number) {
    const buckets = bytesMax / (BUCKET_ENTRIES * Uint16Array.BYTES_PER_ELEMENT);
    this.#buckets = 2 ** Math.floor(Math.log2(Math.min(BUCKETS_MAX, Math.max(1, buckets))));
    this.#epochEntries = Math.ceil(EPOCH_FRACTION * this.#buckets * BUCKET_ENTRIES);
    this.#counts[0] = this.#buckets * BUCKET_ENTRIES;
  }

  /** Takes in a key. Timestamps may come in any order. */
  add(low: number, high: number, timestamp: number): void {
    this.#entries ??= new Uint16Array(this.#buckets * BUCKET_ENTRIES);
    const entries = this.#entries;
    const counts = this.#counts;
    // A key that is written again and again takes no more room, and ends no epoch.
    if ((counts[this.#epoch] as number) >= this.#epochEntries) this.#beginEpoch(entries);
    const epoch = this.#epoch;
    const first = this.#bucketOf(low);
    let at = entryFor(entries, first, high);
    (counts[this.#numbers[(entries[at] as number) & EPOCH] as number] as number) -= 1;
    (counts[epoch] as number) += 1;
    for (; at > first; at -= 1) entries[at] = entries[at - 1] as number;
    entries[first] = (tagOf(high) << EPOCH_BITS) | epoch;
    if (timestamp > (this.#ends[epoch] as number)) this.#ends[epoch] = timestamp;
  }

  /** Has the processor fetch what {@link writtenUpTo} begins with. */
  prefetch(low: number): void {
    if (this.#entries !== undefined) fetched[0] = this.#entries[this.#bucketOf(low)] as number;
  }

  /** The same for `count` hashes, side by side: `hashes` has the low and the high half of each. */
  prefetchMany(hashes: Int32Array, count: number): void {
    const entries = this.#entries;
    if (entries === undefined) return;
    let sum = 0;
    for (let at = 0; at < 2 * count; at += 2) sum ^= entries[this.#bucketOf(hashes[at] as number)] as number;
    fetched[0] = sum;
  }

  /** Returns a timestamp above which a key was not taken in so far. */
  writtenUpTo(low: number, high: number): number {
    const entries = this.#entries;
    if (entries === undefined) return 0;
    return this.#ends[(entries[entryFor(entries, this.#bucketOf(low), high)] as number) & EPOCH] as number;
  }

  /** Returns the first entry of the bucket of a hash. */
  #bucketOf(low: number): number {
    return (low & (this.#buckets - 1)) * BUCKET_ENTRIES;
  }

  #beginEpoch(entries: Uint16Array): void {
    const ended = this.#epoch;
    const part = (ended % SERIES) - HALF_SERIES;
    if (part >= 0) this.#renumber(entries, part);
    this.#epoch = 1 + (part === HALF_SERIES - 1 ? this.#mergeEpochs(ended & SERIES) : ended);
    this.#ends[this.#epoch] = this.#ends[ended] as number;
    this.#counts[this.#epoch] = 0;
  }

  /** Gives the entries of one of {@link HALF_SERIES} parts of the buckets their new numbers. */
  #renumber(entries: Uint16Array, part: number): void {
    const numbers = this.#numbers;
    const startOf = (at: number): number => BUCKET_ENTRIES * Math.floor((this.#buckets * at) / HALF_SERIES);
    for (let at = startOf(part), end = startOf(part + 1); at < end; at += 1) {
      const entry = entries[at] as number;
      entries[at] = (entry & ~EPOCH) | (numbers[entry & EPOCH] as number);
    }
  }

  /** Merges the series that begins at a number, of which all entries in use are, into the other. Returns the last of its epochs. */
  #mergeEpochs(series: number): number {
    const [ends, numbers, counts] = [this.#ends, this.#numbers, this.#counts];
    const other = series ^ SERIES;
    for (let epoch = other; epoch < other + SERIES; epoch += 1) numbers[epoch] = epoch;
    let newer = this.#buckets * BUCKET_ENTRIES - (counts[0] as number);
    let last = other;
    for (let epoch = series + 1; epoch < series + SERIES; epoch += 1) {
      const count = counts[epoch] as number;
      if (count === 0) continue;
      newer -= count;
      const together = (counts[last] as number) + count;
      if (last > other && together <= this.#epochEntries + MERGED_FRACTION * newer) counts[last] = together;
      else counts[++last] = count;
      ends[last] = ends[epoch] as number;
      numbers[epoch] = last;
    }
    return last;
  }
}

/** Returns the entry that stands for a hash in the bucket from `first` on: the first with its tag, or else the last. */
function entryFor(entries: Uint16Array, first: number, high: number): number {
  const tag = tagOf(high);
  const last = first + BUCKET_ENTRIES - 1;
  let at = first;
  while (at < last && (entries[at] as number) >>> EPOCH_BITS !== tag) at += 1;
  return at;
}

function tagOf(high: number): number {
  return high >>> (16 + EPOCH_BITS);
}
