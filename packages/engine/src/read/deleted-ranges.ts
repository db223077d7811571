/**
 * Where and when range deletes were committed, roughly, in little memory. Unlike delta, it does not forget one that is merged into base.
 *
 *     bounds            timer/03    timer/08   timer/09        window/a   window/b
 *     deleted up to   0     │    70     │    80    │       0       │    75    │    0
 *
 * Where there are too many pieces, the two that are the narrowest together become one: so the wide gaps between kinds of keys last.
 *
 * Invariants:
 * - The timestamp of a key is never below that of a range delete over it.
 */
import { compareBytes, copyBytes, sharedPrefixLength } from '@clortho/base';
import type { RangeDelete } from '@clortho/sst';

const BOUNDS_MAX = 32;
/** More range deletes of one commit count as one, from the first to the last. */
const RANGES_MAX = 32;

type Range = Pick<RangeDelete, 'start' | 'end'>;

/** See the module. */
export class DeletedRanges {
  readonly #bounds: Uint8Array[] = [];
  /** Of the keys below each bound, and of those from the last one on. */
  readonly #timestamps: number[] = [0];
  #newest = 0;

  /** No range delete lies above this timestamp. */
  get newest(): number {
    return this.#newest;
  }

  /** Takes in the ranges of a commit, which are disjoint and ascending. Their bounds are copied. */
  add(ranges: readonly Range[], timestamp: number): void {
    if (ranges.length === 0) return;
    this.#newest = Math.max(this.#newest, timestamp);
    if (ranges.length > RANGES_MAX) this.#cover((ranges[0] as Range).start, (ranges.at(-1) as Range).end);
    else for (const { start, end } of ranges) this.#cover(start, end);
    if (this.#bounds.length > BOUNDS_MAX) this.#coarsen();
  }

  /** Returns a timestamp above which no range delete covers a key. */
  upTo(key: Uint8Array): number {
    return this.#timestamps[this.#pieceOf(key)] as number;
  }

  /** Tells whether a range delete above a timestamp may cover a key. */
  mayCover(key: Uint8Array, above: number): boolean {
    return above < this.#newest && above < this.upTo(key);
  }

  #cover(start: Uint8Array, end: Uint8Array): void {
    const first = this.#cutAt(start);
    const count = this.#cutAt(end) - first;
    this.#join(first, count, this.#newest);
  }

  /** Returns the piece that begins at a key from now on. */
  #cutAt(key: Uint8Array): number {
    const piece = this.#pieceOf(key);
    if (piece > 0 && compareBytes(this.#bounds[piece - 1] as Uint8Array, key) === 0) return piece;
    this.#bounds.splice(piece, 0, copyBytes(key));
    this.#timestamps.splice(piece, 0, this.#timestamps[piece] as number);
    return piece + 1;
  }

  #join(first: number, count: number, timestamp: number): void {
    this.#bounds.splice(first, count - 1);
    this.#timestamps.splice(first, count, timestamp);
  }

  #coarsen(): void {
    const bounds = this.#bounds;
    // For each piece, how long a prefix all of its keys share. The outermost have no other end, and stay.
    const shared = bounds.map((bound, at) =>
      at === 0 ? -1 : sharedPrefixLength(bounds[at - 1] as Uint8Array, bound),
    );
    while (bounds.length > BOUNDS_MAX) {
      let [narrowest, longest] = [1, 0];
      for (let piece = 1; piece + 1 < bounds.length; piece += 1) {
        const together = Math.min(shared[piece] as number, shared[piece + 1] as number);
        if (together > longest) [narrowest, longest] = [piece, together];
      }
      shared.splice(narrowest, 2, longest);
      this.#join(narrowest, 2, Math.max(...this.#timestamps.slice(narrowest, narrowest + 2)));
    }
  }

  #pieceOf(key: Uint8Array): number {
    let low = 0;
    let high = this.#bounds.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (compareBytes(this.#bounds[middle] as Uint8Array, key) <= 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
