/**
 * Where rows lie in the blocks of the cache, by the hash of their key: a search waits for memory a dozen times, one after the other, and this
 * three times.
 *
 *     slots    [ tag, key length | handle, value length | key start, value start ]     from where the hash says, within a window
 *                                    │
 *     handles  [ file | keys | values ]                                                of a block
 *
 * A block is indexed whole, after about as many searches as that costs. The table lies in memory that the block cache has no use for, and
 * goes as soon as it has: to find a row faster is not worth a request for another one.
 *
 * Invariants:
 * - What is found is the newest row of the key in the file, and a put. What is not found may be there all the same.
 * - Blocks that the cache evicted, and those of files that were forgotten, are not held.
 * - A handle is not used twice with one table: a slot of a block that has gone finds nothing, and is free.
 */
import { compareSlices, EMPTY_BYTES, fetched, freeMemory, type Hash64, hashBytes } from '@clortho/base';
import type { BlockCache } from '@clortho/block-cache';
import type { FileEntry } from '@clortho/manifest';
import { type Block, PUT } from '@clortho/sst';

/** What a hash index did, and what it holds. */
export interface HashIndexStats {
  /** Rows that were found without a search. */
  readonly hits: number;
  readonly rows: number;
  /** Of the budget for blocks. */
  readonly bytes: number;
}

/*
 * A slot has three words; one whose handle is 0 was never used.
 *
 *     tag 15 | key length 8 | was found twice 1 | when it was found last 8
 *     handle 20 | value length 12
 *     key start 16 | value start 16
 */
const SLOT_WORDS = 3;
const SLOT_BYTES = 12;
const NAME_SHIFT = 9;
const TWICE = 0x100;
const WHEN = 0xff;
const KEY_BYTES_MAX = 0xff;
const HANDLE_SHIFT = 12;
const HANDLES_MAX = 2 ** 20;
const VALUE_BYTES_MAX = 0xfff;
const START_MAX = 0xffff;

/** A row for which none of so many slots is free is left out: one in forty where the table is full. */
const WINDOW_SLOTS = 8;
/** The share of the slots that the rows of all cached blocks would take in a new table, and that beyond which none is added. */
const LOAD_PLANNED = 0.5;
const LOAD_MAX = 0.7;
const SLOTS_MIN = 4096;
const SLOTS_MAX = 2 ** 26;
const SLOTS_PER_HANDLE = 8;
/** To index so many rows takes about as long as a search. */
const ROWS_PER_SEARCH = 16;
/** A table is not made before so many searches; four times as many after each that was taken back before it had paid. */
const PATIENCE_MIN = 1024;
const PATIENCE_MAX = 2 ** 24;
/** A new table is written over with so many words after each search: the first touch of a page takes longer than one. */
const WORDS_PER_SEARCH = 1024;
const RUN_ROWS_MIN = 16_384;
/**
 * Time is counted in the bytes of rows that are found, as a row cache has them, and a tick is this part of the budget for blocks. A row was
 * found lately if that was in this tick or the one before: a cache of an eighth would have kept it.
 */
const TICK_FRACTION = 1 / 32;
const ROW_OVERHEAD_BYTES = 64;

const ROWS_AT_ONCE = 64;
/** Of the rows that are being added. */
const homes = new Int32Array(ROWS_AT_ONCE);
const names = new Int32Array(ROWS_AT_ONCE);

const NO_FILE = '';
const NO_WORDS = new DataView(new ArrayBuffer(0));

/** What is indexed of a file: its blocks with their handles, and how many slots they have. */
interface IndexedFile {
  readonly handles: Map<Block, number>;
  rows: number;
}

/** See the module. */
export class HashIndex {
  /** The value of the row that was found last is `valueWords[valueStart, valueEnd)`, a view that nobody may change. */
  valueStart = 0;
  valueEnd = 0;
  readonly #cache: BlockCache<Block>;
  readonly #tickBytes: number;
  readonly #hash: Hash64 = { low: 0, high: 0 };
  readonly #files = new Map<string, IndexedFile>();
  #slots = new Int32Array(0);
  /** How many of its words were touched; until all are, nothing is added. */
  #touched = 0;
  /** How many slots a window may begin at; 0 without a table. */
  #homes = 0;
  /** By handle. Not one object for each: that would be one more wait. */
  #fileOf: string[] = [NO_FILE];
  #keysOf: Uint8Array[] = [EMPTY_BYTES];
  #valuesOf: DataView[] = [NO_WORDS];
  #found = 0;
  #blocks = 0;
  #rows = 0;
  #hits = 0;
  #foundBytes = 0;
  /** Since the table was made, or went. */
  #searches = 0;
  #hitsBefore = 0;
  #patience = PATIENCE_MIN;
  /** How many rows the searches since the last block have paid for. */
  #credit = 0;

  /** Indexes nothing yet, and takes no memory. */
  constructor(cache: BlockCache<Block>) {
    this.#cache = cache;
    this.#tickBytes = Math.max(1, cache.stats().bytesMax * TICK_FRACTION);
  }

  /** The counters as of this call. */
  get stats(): HashIndexStats {
    return { hits: this.#hits, rows: this.#rows, bytes: this.#slots.byteLength };
  }

  /** See {@link valueStart}. */
  get valueWords(): DataView {
    return this.#valuesOf[this.#found] as DataView;
  }

  /** Has the processor fetch what {@link find} begins with, while the caller waits for something else. */
  prefetch({ low }: Hash64): void {
    if (this.#rows > 0) fetched[0] = this.#slots[this.#homeOf(low) + 1] as number;
  }

  /**
   * Looks for the newest row of a key in a file; `hash` is that of the key. A row that was found twice lately is not found a third time: whoever
   * searches for it may keep a copy where it is found faster still.
   */
  find(file: string, key: Uint8Array, { low, high }: Hash64): boolean {
    if (this.#rows === 0 || key.length > KEY_BYTES_MAX) return false;
    const slots = this.#slots;
    const name = nameOf(high, key.length);
    const home = this.#homeOf(low);
    for (let at = home; at < home + WINDOW_SLOTS * SLOT_WORDS; at += SLOT_WORDS) {
      const handle = (slots[at + 1] as number) >>> HANDLE_SHIFT;
      if (handle === 0) return false;
      const isNamed = (slots[at] as number) >>> NAME_SHIFT === name && this.#fileOf[handle] === file;
      if (isNamed && this.#show(at, handle, key)) return this.#count(at);
    }
    return false;
  }

  /** Hears that a row had to be searched for in a block that is in the cache. */
  noteSearch(file: string, block: Block): void {
    this.#searches += 1;
    if (this.#touched < this.#slots.length) {
      this.#slots.fill(0, this.#touched, this.#touched + WORDS_PER_SEARCH);
      this.#touched += WORDS_PER_SEARCH;
      return;
    }
    this.#credit += ROWS_PER_SEARCH;
    if (this.#credit < block.rows) return;
    this.#credit = 0;
    if (this.#hasRoomFor(block)) this.offer(file, block);
    else if (this.#searches >= this.#patience) this.#renew(block);
  }

  /** Indexes a block that is in the cache without waiting for searches, if there is room for it. */
  offer(file: string, block: Block): void {
    const isReady = this.#touched >= this.#slots.length && this.#hasRoomFor(block);
    if (isReady && !this.#files.get(file)?.handles.has(block)) this.#add(file, block);
  }

  /** Returns how many rows of a file can be found. */
  rowsOf(file: string): number {
    return this.#files.get(file)?.rows ?? 0;
  }

  /** Lets go of the blocks of a file. */
  forget(file: string): void {
    const indexed = this.#files.get(file);
    if (indexed === undefined) return;
    this.#files.delete(file);
    this.#blocks -= indexed.handles.size;
    this.#rows -= indexed.rows;
    for (const handle of indexed.handles.values()) {
      this.#fileOf[handle] = NO_FILE;
      this.#keysOf[handle] = EMPTY_BYTES;
      this.#valuesOf[handle] = NO_WORDS;
    }
  }

  #homeOf(low: number): number {
    return ((((low >>> 6) * this.#homes) / 2 ** 26) | 0) * SLOT_WORDS;
  }

  #now(): number {
    return (this.#foundBytes / this.#tickBytes) & WHEN;
  }

  /** Shows the row of a slot, and tells whether it has the key. */
  #show(at: number, handle: number, key: Uint8Array): boolean {
    const starts = this.#slots[at + 2] as number;
    const keys = this.#keysOf[handle] as Uint8Array;
    const values = this.#valuesOf[handle] as DataView;
    const start = starts & START_MAX;
    const end = start + ((this.#slots[at + 1] as number) & VALUE_BYTES_MAX);
    const keyStart = starts >>> 16;
    if (start < end)
      fetched[0] =
        (keys[keyStart] as number) +
        values.getUint8(start) +
        values.getUint8((start + end) >>> 1) +
        values.getUint8(end - 1);
    this.#found = handle;
    this.valueStart = start;
    this.valueEnd = end;
    for (let index = key.length - 1; index >= 0; index -= 1)
      if (keys[keyStart + index] !== key[index]) return false;
    return true;
  }

  /** Counts that the row of a slot was found, unless it was twice already, lately: then it begins anew. */
  #count(at: number): boolean {
    const word = this.#slots[at] as number;
    const now = this.#now();
    const isAgain = ((now - word) & WHEN) <= 1;
    const isLeft = isAgain && (word & TWICE) !== 0;
    const state = isLeft ? longBefore(now) : now | (isAgain ? TWICE : 0);
    this.#slots[at] = (word & ~(TWICE | WHEN)) | state;
    if (isLeft) return false;
    this.#hits += 1;
    this.#foundBytes += this.valueEnd - this.valueStart + ROW_OVERHEAD_BYTES;
    return true;
  }

  /** A block that is heavier than two tables may be one that the cache does not take. */
  #hasRoomFor({ rows, weight }: Block): boolean {
    return (
      this.#rows + rows <= LOAD_MAX * this.#homes &&
      this.#hasHandles() &&
      weight <= 2 * this.#slots.byteLength
    );
  }

  #hasHandles(): boolean {
    return this.#fileOf.length < Math.min(HANDLES_MAX, this.#homes / SLOTS_PER_HANDLE);
  }

  /** Begins anew, with a table for as many rows as the cache has if all blocks are like this one, if that is a better one. */
  #renew(block: Block): void {
    const { bytes, bytesMax } = this.#cache.stats();
    const wanted = Math.max(SLOTS_MIN, (bytes * block.rows) / block.weight / LOAD_PLANNED);
    // Half is left for blocks to come, which would take all of it back.
    const count = Math.floor(Math.min(wanted, SLOTS_MAX, (bytesMax - bytes) / 2 / SLOT_BYTES));
    const isBetter = count >= SLOTS_MIN && (count >= 1.5 * this.#homes || this.#isSpent());
    const slots = count + WINDOW_SLOTS - 1;
    const patience = this.#patience;
    if (!isBetter || !this.#cache.lend(slots * SLOT_BYTES, () => this.#clear())) return;
    this.#patience = patience; // It was not the cache that took the last one back.
    this.#slots = new Int32Array(slots * SLOT_WORDS);
    this.#homes = count;
    this.#searches = 0;
  }

  /** Tells whether the handles are used up, most of them by blocks that have gone. */
  #isSpent(): boolean {
    return !this.#hasHandles() && 2 * this.#blocks < this.#fileOf.length;
  }

  #clear(): void {
    const hasPaid = this.#hits - this.#hitsBefore > this.#rows;
    this.#patience = hasPaid ? PATIENCE_MIN : Math.min(PATIENCE_MAX, 4 * this.#patience);
    this.#hitsBefore = this.#hits;
    freeMemory(new Uint8Array(this.#slots.buffer));
    this.#slots = new Int32Array(0);
    this.#homes = 0;
    this.#files.clear();
    this.#fileOf = [NO_FILE];
    this.#keysOf = [EMPTY_BYTES];
    this.#valuesOf = [NO_WORDS];
    this.#touched = 0;
    this.#blocks = 0;
    this.#rows = 0;
    this.#searches = 0;
  }

  #add(file: string, block: Block): void {
    const handle = this.#fileOf.length;
    this.#fileOf.push(file);
    this.#keysOf.push(block.keyBytes);
    this.#valuesOf.push(block.valueWords);
    const indexed = this.#files.get(file) ?? { handles: new Map<Block, number>(), rows: 0 };
    this.#files.set(file, indexed);
    indexed.handles.set(block, handle);
    this.#blocks += 1;
    // The first row is left out: its key may have a newer one in the block before.
    for (let from = 1; from < block.rows && block.valueStartAt(from) <= START_MAX; from += ROWS_AT_ONCE) {
      const rows = this.#addRows(handle, block, from, Math.min(from + ROWS_AT_ONCE, block.rows));
      indexed.rows += rows;
      this.#rows += rows;
    }
  }

  /** Gives slots to the rows `[from, to)`, whose windows are fetched side by side. Returns how many got one. */
  #addRows(handle: number, block: Block, from: number, to: number): number {
    const slots = this.#slots;
    const hash = this.#hash;
    for (let row = from; row < to; row += 1) {
      const start = block.keyStartAt(row);
      const end = block.keyStartAt(row + 1);
      hashBytes(block.keyBytes, start, end, hash);
      homes[row - from] = this.#homeOf(hash.low);
      names[row - from] = nameOf(hash.high, end - start);
    }
    let sum = 0;
    for (let index = 0; index < to - from; index += 1) sum ^= slots[(homes[index] as number) + 1] as number;
    fetched[0] = sum;
    const longAgo = longBefore(this.#now());
    let added = 0;
    for (let row = from; row < to; row += 1) {
      const at = isIndexable(block, row) ? this.#freeSlot(homes[row - from] as number) : -1;
      if (at < 0) continue;
      const valueStart = block.valueStartAt(row);
      slots[at] = ((names[row - from] as number) << NAME_SHIFT) | longAgo;
      slots[at + 1] = (handle << HANDLE_SHIFT) | (block.valueStartAt(row + 1) - valueStart);
      slots[at + 2] = (block.keyStartAt(row) << 16) | valueStart;
      added += 1;
    }
    return added;
  }

  /** Returns the first slot of a window that no block has; -1 if there is none. */
  #freeSlot(home: number): number {
    for (let at = home; at < home + WINDOW_SLOTS * SLOT_WORDS; at += SLOT_WORDS)
      if (this.#fileOf[(this.#slots[at + 1] as number) >>> HANDLE_SHIFT] === NO_FILE) return at;
    return -1;
  }
}

/** Tells whether a file stays long enough for an index of it to pay: small runs are merged before. */
export function isWorthIndexing({ tier, rows }: Pick<FileEntry, 'tier' | 'rows'>): boolean {
  return tier === 'current' || rows >= RUN_ROWS_MIN;
}

/** Tells whether a row, not the first, is a put, has another key than the one before, and fits a slot. */
function isIndexable(block: Block, row: number): boolean {
  const { keyBytes } = block;
  const keyStart = block.keyStartAt(row);
  const keyEnd = block.keyStartAt(row + 1);
  const valueStart = block.valueStartAt(row);
  return (
    keyStart <= START_MAX &&
    keyEnd - keyStart <= KEY_BYTES_MAX &&
    valueStart <= START_MAX &&
    block.valueStartAt(row + 1) - valueStart <= VALUE_BYTES_MAX &&
    block.kindAt(row) === PUT &&
    compareSlices(keyBytes, block.keyStartAt(row - 1), keyStart, keyBytes, keyStart, keyEnd) !== 0
  );
}

function longBefore(tick: number): number {
  return (tick - 2) & WHEN;
}

/** Returns the tag of a key and its length, as one number. */
function nameOf(high: number, keyLength: number): number {
  return ((high >>> 17) << 8) | keyLength;
}
