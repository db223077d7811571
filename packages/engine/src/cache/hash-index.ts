/**
 * Finds rows of cached blocks by the hash of their key: a search waits for memory a dozen times, one after the other, and this three times.
 * Here is what is indexed, and when; the table is in `row-places.ts`.
 *
 *     no table ──many searches──▶ its pages are touched ──▶ blocks are added, as they are searched
 *         ▲                                                       │
 *         └────────────── the cache needs the memory ─────────────┘
 *
 * Each step comes after about as many searches as it costs. The table lies in memory that the block cache has no use for, and goes as soon
 * as it has: to find a row faster is not worth a request for another one. A cache that has overflowed stays full, so there blocks on probation count
 * as of no use once hardly any has been missed for long.
 *
 * Invariants:
 * - Blocks that the cache evicted, and those of files that were forgotten, are not held: they are freed, and the index is in no epoch.
 */
import type { Hash64 } from '@clortho/base';
import type { BlockCache, BlockCacheStats } from '@clortho/block-cache';
import type { FileEntry } from '@clortho/manifest';
import type { Block } from '@clortho/sst';
import { ROW_OVERHEAD_BYTES } from './cache-balance.ts';
import { RowPlaces, SLOT_BYTES, SLOTS_MAX } from './row-places.ts';

/** What a hash index did, and what it holds. */
export interface HashIndexStats {
  /** Rows that were found without a search, and so without a hit of the block cache. */
  readonly hits: number;
  readonly rows: number;
  /** Of the budget for blocks. */
  readonly bytes: number;
}

/** To index so many rows takes about as long as a search. */
const ROWS_PER_SEARCH = 16;
/** A hit saves about half of one. */
const ROWS_PER_HIT = ROWS_PER_SEARCH / 2;
/** A table is not made before so many searches; four times as many after each of its size that was taken back before it had paid. */
const PATIENCE_MIN = 1024;
const PATIENCE_MAX = 2 ** 24;
/** What a new table has for each row of the cache, and at least. */
const SLOTS_PER_ROW = 2;
const SLOTS_MIN = 4096;
/** A table is given up for one that is so much larger. */
const GROWTH_MIN = 1.5;
const FILE_ROWS_MIN = 16_384;
/** A cache has settled if, during so many searches for each of its blocks, it has evicted no more than one for so many. */
const SETTLED_SEARCHES_PER_BLOCK = 64;
const SETTLED_SEARCHES_PER_EVICTION = 4096;

/** The mark of a row: the tick in which it was found last, and whether it was shortly before that as well. */
const TICK = 0xff;
const TWICE = 0x100;
/**
 * Time is counted in the bytes of rows that are found, as a row cache has them, and a tick is this part of the budget for blocks. A row was
 * found lately if that was in this tick or the one before: a cache of an eighth would have kept it.
 */
const TICK_FRACTION = 1 / 32;

/** See the module. */
export class HashIndex {
  /** The table of the moment; it shows the row that was found last. */
  places: RowPlaces = new RowPlaces(0);
  readonly #cache: BlockCache<Block>;
  readonly #tickBytes: number;
  #hits = 0;
  #foundBytes = 0;
  /** Since the last table went. */
  #searches = 0;
  #hitsBefore = 0;
  /** By {@link sizeOf}: a cache that fills takes back ever smaller tables, which says nothing of a large one once there is room again. */
  readonly #patience = new Map<number, number>();
  /** How many rows the searches since the last block have paid for. */
  #credit = 0;
  /** The counts when it was last looked whether the cache has settled. */
  #looked = { searches: 0, evictions: 0 };

  /** Indexes nothing yet, and takes no memory. */
  constructor(cache: BlockCache<Block>) {
    this.#cache = cache;
    this.#tickBytes = Math.max(1, cache.stats().bytesMax * TICK_FRACTION);
  }

  /** The counters as of this call. */
  get stats(): HashIndexStats {
    return { hits: this.#hits, rows: this.places.rows, bytes: this.places.slots * SLOT_BYTES };
  }

  /**
   * As {@link RowPlaces.find} in a file, but a row that was found twice lately is not found the third time: whoever searches for it may keep a
   * copy where it is found faster still.
   */
  find(file: string, key: Uint8Array, { low, high }: Hash64): boolean {
    if (!this.places.find(file, key, low | 0, high | 0)) return false;
    if (this.#count()) return true;
    this.places.mark = longBefore(this.#tick());
    return false;
  }

  /** The same in a run. A row that it passes over as the third is passed over in its file as well, which is asked next. */
  findInRun(run: number, key: Uint8Array, low: number, high: number): boolean {
    return this.places.find(run, key, low, high) && this.#count();
  }

  /** The same by {@link RowPlaces.findAt}. */
  findAt(slot: number, run: number, keys: DataView, start: number, length: number): boolean {
    return this.places.findAt(slot, run, keys, start, length) && this.#count();
  }

  /** Hears that a row had to be searched for in a block that the cache was asked for. */
  noteSearch(file: string, block: Block): void {
    this.#searches += 1;
    if (this.places.touch()) return;
    this.#credit += ROWS_PER_SEARCH;
    if (this.#credit < block.rows) return;
    this.#credit = 0;
    if (!this.offer(file, block)) this.#renew(block);
  }

  /** Indexes such a block without waiting for searches. Tells whether there was room for it. */
  offer(file: string, block: Block): boolean {
    const { places } = this;
    // A table takes half of the budget at most: the cache has taken a block that is no heavier than two.
    if (!places.hasRoomFor(block) || block.weight > 2 * places.slots * SLOT_BYTES) return false;
    places.add(file, block, longBefore(this.#tick()));
    return true;
  }

  /** Lets go of the table. */
  clear(): void {
    this.places.free();
    this.places = new RowPlaces(0);
  }

  /** Counts the row that was found, unless it was found twice lately. Tells whether it did. */
  #count(): boolean {
    const { places } = this;
    const { mark } = places;
    const now = this.#tick();
    const isAgain = ((now - mark) & TICK) <= 1;
    if (isAgain && (mark & TWICE) !== 0) return false;
    places.mark = isAgain ? now | TWICE : now;
    this.#hits += 1;
    this.#foundBytes += places.valueEnd - places.valueStart + ROW_OVERHEAD_BYTES;
    return true;
  }

  #tick(): number {
    return (this.#foundBytes / this.#tickBytes) & TICK;
  }

  /** Begins anew, with a table for as many rows as the cache has if all blocks are like this one, if that is a better one. */
  #renew(block: Block): void {
    const stats = this.#cache.stats();
    const { bytesMax } = stats;
    const bytes = stats.bytes - (this.#hasSettled(stats) ? this.#cache.probationBytes() : 0);
    const wanted = Math.max(SLOTS_MIN, (SLOTS_PER_ROW * bytes * block.rows) / block.weight);
    // Half is left for blocks to come, which would take all of it back.
    const slots = Math.floor(Math.min(wanted, SLOTS_MAX, (bytesMax - bytes) / 2 / SLOT_BYTES));
    const isBetter = slots >= SLOTS_MIN && (slots >= GROWTH_MIN * this.places.slots || this.places.isSpent);
    if (!isBetter || this.#searches < this.#patienceFor(slots)) return;
    if (!this.#cache.shed(2 * slots * SLOT_BYTES)) return;
    this.clear(); // The last one goes for this one, not for blocks.
    if (this.#cache.lend(slots * SLOT_BYTES, () => this.#giveBack())) this.places = new RowPlaces(slots);
  }

  /** Says yes once for each stretch of searches at most, and never of a cache that all has fitted into. */
  #hasSettled({ entries, evictions }: BlockCacheStats): boolean {
    const searches = this.#searches - this.#looked.searches;
    if (searches < SETTLED_SEARCHES_PER_BLOCK * entries) return false;
    const evicted = evictions - this.#looked.evictions;
    this.#looked = { searches: this.#searches, evictions };
    return evictions > 0 && evicted * SETTLED_SEARCHES_PER_EVICTION <= searches;
  }

  #patienceFor(slots: number): number {
    return this.#patience.get(sizeOf(slots)) ?? PATIENCE_MIN;
  }

  #giveBack(): void {
    const { slots, rows } = this.places;
    const hasPaid = ROWS_PER_HIT * (this.#hits - this.#hitsBefore) > rows;
    this.#patience.set(
      sizeOf(slots),
      hasPaid ? PATIENCE_MIN : Math.min(PATIENCE_MAX, 4 * this.#patienceFor(slots)),
    );
    this.#hitsBefore = this.#hits;
    this.#searches = 0;
    this.#looked.searches = 0;
    this.clear();
  }
}

/** Tells whether a file stays long enough for an index of it to pay: small ones of delta are merged before. */
export function isWorthIndexing({ tier, rows }: Pick<FileEntry, 'tier' | 'rows'>): boolean {
  return tier === 'current' || rows >= FILE_ROWS_MIN;
}

/** Returns the same for tables between two powers of two. */
function sizeOf(slots: number): number {
  return Math.clz32(slots);
}

function longBefore(tick: number): number {
  return (tick - 2) & TICK;
}
