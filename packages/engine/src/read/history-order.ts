/**
 * The order in which a lookup asks the files of History. Lives of a key follow each other, so of those that end after the time of a read, the
 * first to end is the only one that may have begun by then.
 *
 *     lives      [──1──)[───2───)[─3─)[────4────)[─5─)
 *     files      │  ended before │   asked first │ then │ …
 *                           as of ┘
 *
 * Invariants:
 * - A read of the recent past looks at no file that ended before.
 * - It is an order and no more: files may overlap in their ends, and a lookup goes on until it has its version.
 */
import { partitionPoint } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';

/** To sort a larger part of the files takes longer than to look at all. */
const SORTED_FRACTION = 1 / 8;

/** The files of one state of History. */
class HistoryOrder {
  /** By the last ends of their rows. */
  readonly byLastEnd: readonly FileEntry[];
  readonly #history: readonly FileEntry[];
  /** Where each of them is in History. */
  readonly #places: Uint32Array;
  /** The last answer of {@link HistoryOrder.endingAfter}. */
  #ending: readonly FileEntry[];

  /** Made by {@link orderOf}. */
  constructor(history: readonly FileEntry[]) {
    const ends = history.map(({ maxEndTimestamp }) => maxEndTimestamp);
    const places = ends
      .map((_, at) => at)
      .sort((left, right) => (ends[left] as number) - (ends[right] as number));
    this.byLastEnd = places.map((at) => history[at] as FileEntry);
    this.#history = history;
    this.#places = Uint32Array.from(places);
    this.#ending = history;
  }

  /** Returns the place in `byLastEnd` of the first file in which something ends after a timestamp. */
  firstAfter(timestamp: number): number {
    return partitionPoint(this.byLastEnd, (file) => file.maxEndTimestamp <= timestamp);
  }

  /** Returns those files in the order of History; a few, without a look at the others. */
  endingAfter(timestamp: number): readonly FileEntry[] {
    const first = this.firstAfter(timestamp);
    if (first === 0) return this.#history;
    const count = this.#places.length - first;
    if (this.#ending.length === count) return this.#ending;
    const leastEnd = this.byLastEnd[first]?.maxEndTimestamp ?? 0;
    this.#ending =
      count > SORTED_FRACTION * this.#places.length
        ? this.#history.filter((file) => file.maxEndTimestamp >= leastEnd)
        : Array.from(this.#places.slice(first).sort(), (at) => this.#history[at] as FileEntry);
    return this.#ending;
  }
}

const orders = new WeakMap<readonly FileEntry[], HistoryOrder>();

/** Returns the order of the files of History. Sorts them once: `history` must not change. */
export function orderOf(history: readonly FileEntry[]): HistoryOrder {
  let order = orders.get(history);
  if (order === undefined) {
    order = new HistoryOrder(history);
    orders.set(history, order);
  }
  return order;
}
