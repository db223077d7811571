/**
 * Entries in the order of their texts, in pages: to put one in its place moves no more than a page.
 *
 *     [ a c d ]  [ f k ]  [ m n p x ]
 *
 * Invariants:
 * - No page is empty, and no two entries have the same text.
 * - A page that copies share is not changed: whoever wants to takes a copy of it.
 */
import { partitionPoint } from '@clortho/base';

/** What is ordered. */
export interface Entry {
  readonly text: string;
}

/** A page with more is cut in two. */
const PAGE_ENTRIES_MAX = 512;

/** See the module. */
export class Ordered<T extends Entry> {
  readonly #pages: T[][] = [];
  /** The pages that are not shared. */
  readonly #own = new Set<T[]>();

  /** Whether it has no entry. */
  get isEmpty(): boolean {
    return this.#pages.length === 0;
  }

  /** Returns a copy of the entries in `[low, high)`, which shares the pages that lie within. */
  copy(low: string, high: string): Ordered<T> {
    const copy = new Ordered<T>();
    for (const page of this.#pages.slice(this.#pageOf(low), this.#pageOf(high) + 1)) {
      const isWithin = (page[0] as T).text >= low && (page.at(-1) as T).text < high;
      if (isWithin) this.#own.delete(page);
      const part = isWithin ? page : page.slice(countBelow(page, low), countBelow(page, high));
      if (part.length > 0) copy.#pages.push(part);
    }
    return copy;
  }

  /** Returns the last entry that is not above a text. */
  floor(text: string): T | undefined {
    return floorOf(this.#pages[this.#pageOf(text)] ?? [], text);
  }

  /** Adds an entry, in the place of one with its text. */
  set(entry: T): void {
    const at = this.#pageOf(entry.text);
    if (this.#pages.length === 0) return void this.#pages.push([entry]);
    const page = this.#ownPage(at);
    const place = countBelow(page, entry.text);
    page.splice(place, page[place]?.text === entry.text ? 1 : 0, entry);
    if (page.length > PAGE_ENTRIES_MAX) this.#pages.splice(at + 1, 0, page.splice(PAGE_ENTRIES_MAX / 2));
  }

  /** Returns the last entry that is below a text. */
  below(text: string): T | undefined {
    const page = this.#pages[partitionPoint(this.#pages, (each) => (each[0] as T).text < text) - 1];
    return page?.[countBelow(page, text) - 1];
  }

  /** Yields all entries; nothing may change meanwhile. */
  *entries(reverse: boolean): Generator<T, undefined> {
    for (const page of reverse ? this.#pages.toReversed() : this.#pages)
      yield* reverse ? page.toReversed() : page;
  }

  /** Removes the entries in `[low, high)`; `low` is not above `high`. */
  delete(low: string, high: string): void {
    const first = this.#pageOf(low);
    for (let at = Math.min(this.#pageOf(high), this.#pages.length - 1); at >= first; at -= 1) {
      const page = this.#ownPage(at);
      const from = countBelow(page, low);
      page.splice(from, countBelow(page, high) - from);
      if (page.length === 0) this.#pages.splice(at, 1);
    }
  }

  #ownPage(at: number): T[] {
    const page = this.#pages[at] as T[];
    if (this.#own.has(page)) return page;
    const own = page.slice();
    this.#pages[at] = own;
    this.#own.add(own);
    return own;
  }

  /** Returns the last page that does not begin above a text, or the first one. */
  #pageOf(text: string): number {
    return Math.max(0, partitionPoint(this.#pages, (page) => (page[0] as T).text <= text) - 1);
  }
}

/** Returns the last of ascending entries that is not above a text. */
function floorOf<T extends Entry>(entries: readonly T[], text: string): T | undefined {
  const count = partitionPoint(entries, (entry) => entry.text <= text);
  return count === 0 ? undefined : entries[count - 1];
}

function countBelow(entries: readonly Entry[], text: string): number {
  return partitionPoint(entries, (entry) => entry.text < text);
}
