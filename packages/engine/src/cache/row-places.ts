/**
 * One table of a hash index: where rows lie in blocks, by the hash of their key.
 *
 *     slots    [ tag, key length | handle, value length | key start, value start ]     from where the hash says, within a window
 *                                    │
 *     handles  [ file | keys | values ]                                                of a block
 *                 │
 *     files    [ id | run ]                                                            who names a run need not find the file first
 *
 * Invariants:
 * - What is found is the newest row of the key in the file, and a put. What is not found may be there all the same.
 * - A run finds only rows that it shows: none of a file that its bounds cut.
 * - No handle is used twice: a slot of a block that was let go of finds nothing, and is free.
 */
import {
  equalSlices,
  equalWords,
  fetched,
  freeMemory,
  type Hash64,
  hasBytesAt,
  hashWords,
  unfilledMemory,
} from '@clortho/base';
import { type Block, PUT } from '@clortho/sst';

/*
 * A slot has three words; one whose handle is 0 was never used.
 *
 *     tag 15 | key length 8 | mark 9
 *     handle 20 | value length 12
 *     key start 16 | value start 16
 */
const SLOT_WORDS = 3;
const TAG_SHIFT = 17;
const NAME_SHIFT = 9;
const MARK = 0x1ff;
const KEY_BYTES_MAX = 0xff;
const HANDLE_SHIFT = 12;
const HANDLES_MAX = 2 ** 20;
const VALUE_BYTES_MAX = 0xfff;
const START_MAX = 0xffff;

/** What a slot takes. */
export const SLOT_BYTES: number = 4 * SLOT_WORDS;
/** The most slots of a table. */
export const SLOTS_MAX: number = 2 ** 26;

/** A row for which none of so many slots is free is left out: one in 130 where seven tenths are taken, and one in 2,700 where half are. */
const WINDOW_SLOTS = 16;
/** Most rows have one of the first three. */
const LIKELY_WORDS = 3 * SLOT_WORDS;
const LOAD_MAX = 0.7;
const SLOTS_PER_HANDLE = 8;
const PAGE_WORDS = 1024;

const ROWS_AT_ONCE = 64;
/** Of the rows that are being added. */
const homes = new Int32Array(ROWS_AT_ONCE);
const names = new Int32Array(ROWS_AT_ONCE);
const rowHash: Hash64 = { low: 0, high: 0 };

const NO_WORDS = new DataView(new ArrayBuffer(0));

/** What a table has of a file: its blocks with their handles, and how many slots they take. */
interface PlacedFile extends Shown {
  readonly handles: Map<Block, number>;
  rows: number;
}

/** Where a file was seen last. */
export interface Shown {
  readonly id: string;
  /** The number of a run that has it, … */
  run: number;
  /** … and whether that shows all of its rows. */
  isWhole: boolean;
}

const NO_FILE = placedFile('');

/** See the module. */
export class RowPlaces {
  /** The value of the row that was found last is `valueWords[valueStart, valueEnd)`, a view that nobody may change. */
  valueStart = 0;
  valueEnd = 0;
  /** How many rows can be found. */
  rows = 0;
  readonly slots: number;
  readonly #words: Int32Array;
  /** Of the upper bits of a hash, which are as many as the largest table needs. */
  readonly #homesPerHash: number = 0;
  readonly #files = new Map<string, PlacedFile>();
  /** By handle. Not one object for each: that would be one more wait. */
  readonly #fileOf: PlacedFile[] = [NO_FILE];
  readonly #keysOf: DataView[] = [NO_WORDS];
  readonly #valuesOf: DataView[] = [NO_WORDS];
  #blocks = 0;
  /** The first word of the slot that was found last. */
  #found = 0;
  #touched = 0;

  /** Makes an empty table of so many slots: none, or more than a few. */
  constructor(slots: number) {
    this.slots = slots;
    this.#homesPerHash = (slots - WINDOW_SLOTS + 1) / SLOTS_MAX;
    this.#words = new Int32Array(unfilledMemory(slots * SLOT_BYTES));
  }

  /** See {@link valueStart}. */
  get valueWords(): DataView {
    return this.#valuesOf[(this.#words[this.#found + 1] as number) >>> HANDLE_SHIFT] as DataView;
  }

  /** The file of the row that was found last. */
  get file(): Shown {
    return this.#fileOf[(this.#words[this.#found + 1] as number) >>> HANDLE_SHIFT] as PlacedFile;
  }

  /** Nine bits that the row that was found last keeps for the caller. */
  get mark(): number {
    return (this.#words[this.#found] as number) & MARK;
  }
  set mark(mark: number) {
    this.#words[this.#found] = ((this.#words[this.#found] as number) & ~MARK) | mark;
  }

  /** Whether the handles are used up, most of them by blocks that have gone. */
  get isSpent(): boolean {
    return !this.#hasHandles() && 2 * this.#blocks < this.#fileOf.length;
  }

  /** Clears the next page of a new table: the first touch takes longer than a search. Tells whether there was one. */
  touch(): boolean {
    if (this.#touched >= this.#words.length) return false;
    this.#words.fill(0, this.#touched, this.#touched + PAGE_WORDS);
    this.#touched += PAGE_WORDS;
    return true;
  }

  /** Has the processor fetch what {@link find} begins with, while the caller waits for something else. */
  prefetch(low: number): void {
    if (this.rows > 0) fetched[0] = this.#words[this.#homeOf(low) + 1] as number;
  }

  /**
   * Has the processor fetch the rows of `count` hashes side by side: all windows, then all rows. `hashes` has the low and the high half
   * of each, and is written over. For each, `found` gets the slot that seems to have its row, for {@link findAt}, or -1.
   */
  prefetchMany(hashes: Int32Array, count: number, found: Int32Array): void {
    if (this.rows === 0) {
      found.fill(-1, 0, count);
      return;
    }
    const words = this.#words;
    let sum = 0;
    for (let at = 0; at < 2 * count; at += 2) {
      const home = this.#homeOf(hashes[at] as number);
      sum ^= (words[home] as number) ^ (words[home + LIKELY_WORDS - 1] as number);
    }
    let rows = 0;
    for (let at = 0; at < count; at += 1) {
      const slot = this.#slotWithTag(hashes[2 * at] as number, hashes[2 * at + 1] as number);
      found[at] = slot;
      if (slot >= 0) hashes[rows++] = slot;
    }
    fetched[0] = sum;
    this.#fetchRows(hashes, rows);
  }

  /** Looks for the newest row of a key in the file with an id, or in those that the run with a number shows whole. `low` and `high` are the halves of its hash. */
  find(where: string | number, key: Uint8Array, low: number, high: number): boolean {
    if (this.rows === 0 || key.length > KEY_BYTES_MAX) return false;
    const words = this.#words;
    const name = nameOf(high, key.length);
    const home = this.#homeOf(low);
    for (let at = home; at < home + WINDOW_SLOTS * SLOT_WORDS; at += SLOT_WORDS) {
      const handle = (words[at + 1] as number) >>> HANDLE_SHIFT;
      if (handle === 0) return false;
      if ((words[at] as number) >>> NAME_SHIFT !== name) continue;
      const file = this.#fileOf[handle] as PlacedFile;
      if (!(typeof where === 'string' ? file.id === where : isShownBy(where, file))) continue;
      fetched[0] = fetchRow(words, at, this.#keysOf, this.#valuesOf);
      if (hasBytesAt(this.#keysOf[handle] as DataView, this.#show(at), key)) return true;
    }
    return false;
  }

  /** As {@link find} in a run, of the key with `length` bytes at `start` of `keys`, in one slot only: one that {@link prefetchMany} of any table has named. */
  findAt(slot: number, run: number, keys: DataView, start: number, length: number): boolean {
    if (this.rows === 0) return false; // Its pages may not have been cleared yet.
    const handle = (this.#words[slot + 1] ?? 0) >>> HANDLE_SHIFT;
    return (
      isShownBy(run, this.#fileOf[handle] as PlacedFile) &&
      (((this.#words[slot] as number) >>> NAME_SHIFT) & KEY_BYTES_MAX) === length &&
      equalWords(this.#keysOf[handle] as DataView, this.#show(slot), keys, start, length)
    );
  }

  /** Returns how many rows of a file can be found. */
  rowsOf(file: string): number {
    return this.#files.get(file)?.rows ?? 0;
  }

  /** Tells whether a block can be added. None is before all pages were touched. */
  hasRoomFor({ rows }: Block): boolean {
    return (
      this.#touched >= this.#words.length && this.rows + rows <= LOAD_MAX * this.slots && this.#hasHandles()
    );
  }

  /** Holds a block that there is room for, and gives its rows slots with this mark, unless that was done before. */
  add(file: string, block: Block, mark: number): void {
    const placed = this.#files.get(file) ?? placedFile(file);
    if (placed.handles.has(block)) return;
    const handle = this.#fileOf.length;
    this.#files.set(file, placed);
    placed.handles.set(block, handle);
    this.#fileOf.push(placed);
    const keys = new DataView(block.keyBytes.buffer, block.keyBytes.byteOffset, block.keyBytes.length);
    this.#keysOf.push(keys);
    this.#valuesOf.push(block.valueWords);
    this.#blocks += 1;
    // The first row is left out: its key may have a newer one in the block before.
    for (let from = 1; from < block.rows && block.valueStartAt(from) <= START_MAX; from += ROWS_AT_ONCE) {
      const to = Math.min(from + ROWS_AT_ONCE, block.rows);
      this.#fetchWindows(block, keys, from, to);
      const rows = this.#addRows(handle, block, from, to, mark);
      placed.rows += rows;
      this.rows += rows;
    }
  }

  /** Lets go of the blocks of a file. */
  forget(file: string): void {
    const placed = this.#files.get(file);
    if (placed === undefined) return;
    this.#files.delete(file);
    this.#blocks -= placed.handles.size;
    this.rows -= placed.rows;
    for (const handle of placed.handles.values()) {
      this.#fileOf[handle] = NO_FILE;
      this.#keysOf[handle] = NO_WORDS;
      this.#valuesOf[handle] = NO_WORDS;
    }
  }

  /** Gives its memory back. It must not be used afterwards. */
  free(): void {
    freeMemory(new Uint8Array(this.#words.buffer));
  }

  /** Returns the first word of the window of a hash. */
  #homeOf(low: number): number {
    return Math.imul((low >>> 6) * this.#homesPerHash, SLOT_WORDS);
  }

  #hasHandles(): boolean {
    return this.#fileOf.length < Math.min(HANDLES_MAX, this.slots / SLOTS_PER_HANDLE);
  }

  /** Returns the first slot with the tag of a hash whose block is held; -1 if there is none. */
  #slotWithTag(low: number, high: number): number {
    const words = this.#words;
    const home = this.#homeOf(low);
    for (let at = home; at < home + WINDOW_SLOTS * SLOT_WORDS; at += SLOT_WORDS) {
      const handle = (words[at + 1] as number) >>> HANDLE_SHIFT;
      if (handle === 0) break;
      if (((words[at] as number) ^ high) >>> TAG_SHIFT === 0 && this.#keysOf[handle] !== NO_WORDS) return at;
    }
    return -1;
  }

  #fetchRows(slots: Int32Array, count: number): void {
    const words = this.#words;
    const keysOf = this.#keysOf;
    const valuesOf = this.#valuesOf;
    let sum = 0;
    for (let at = 0; at < count; at += 1) sum ^= fetchRow(words, slots[at] as number, keysOf, valuesOf);
    fetched[0] = sum;
  }

  /** Shows the row of a slot, and returns where its key starts. */
  #show(at: number): number {
    const starts = this.#words[at + 2] as number;
    this.#found = at;
    this.valueStart = starts & START_MAX;
    this.valueEnd = this.valueStart + ((this.#words[at + 1] as number) & VALUE_BYTES_MAX);
    return starts >>> 16;
  }

  /** Notes the homes and names of the rows `[from, to)`, and has their windows fetched side by side. */
  #fetchWindows(block: Block, keys: DataView, from: number, to: number): void {
    for (let row = from; row < to; row += 1) {
      const start = block.keyStartAt(row);
      const end = block.keyStartAt(row + 1);
      hashWords(keys, start, end, rowHash);
      homes[row - from] = this.#homeOf(rowHash.low);
      names[row - from] = nameOf(rowHash.high, end - start);
    }
    let sum = 0;
    for (let index = 0; index < to - from; index += 1)
      sum ^= this.#words[(homes[index] as number) + 1] as number;
    fetched[0] = sum;
  }

  /** Gives slots to the rows that were noted, and returns how many got one. */
  #addRows(handle: number, block: Block, from: number, to: number, mark: number): number {
    const words = this.#words;
    let added = 0;
    for (let row = from; row < to; row += 1) {
      const at = isPlaceable(block, row) ? this.#freeSlot(homes[row - from] as number) : -1;
      if (at < 0) continue;
      const valueStart = block.valueStartAt(row);
      words[at] = ((names[row - from] as number) << NAME_SHIFT) | mark;
      words[at + 1] = (handle << HANDLE_SHIFT) | (block.valueStartAt(row + 1) - valueStart);
      words[at + 2] = (block.keyStartAt(row) << 16) | valueStart;
      added += 1;
    }
    return added;
  }

  /** Returns the first slot of a window that no block has; -1 if there is none. */
  #freeSlot(home: number): number {
    for (let at = home; at < home + WINDOW_SLOTS * SLOT_WORDS; at += SLOT_WORDS)
      if (this.#fileOf[(this.#words[at + 1] as number) >>> HANDLE_SHIFT] === NO_FILE) return at;
    return -1;
  }
}

/** Reads the row of a slot whose block is held, and returns a number that means nothing. Its key is above another one, and so not empty. */
function fetchRow(words: Int32Array, at: number, keysOf: DataView[], valuesOf: DataView[]): number {
  const second = words[at + 1] as number;
  const starts = words[at + 2] as number;
  const key = (keysOf[second >>> HANDLE_SHIFT] as DataView).getUint8(starts >>> 16);
  const start = starts & START_MAX;
  const end = start + (second & VALUE_BYTES_MAX);
  if (start === end) return key;
  const values = valuesOf[second >>> HANDLE_SHIFT] as DataView;
  return key ^ values.getUint8(start) ^ values.getUint8((start + end) >>> 1) ^ values.getUint8(end - 1);
}

function isShownBy(run: number, file: Shown): boolean {
  return file.run === run && file.isWhole;
}

function placedFile(id: string): PlacedFile {
  return { id, run: -1, isWhole: false, handles: new Map(), rows: 0 };
}

/** Tells whether a row, not the first, is a put, has another key than the one before, and fits a slot. */
function isPlaceable(block: Block, row: number): boolean {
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
    !equalSlices(keyBytes, block.keyStartAt(row - 1), keyStart, keyBytes, keyStart, keyEnd)
  );
}

/** Returns the tag of a key and its length, as one number. */
function nameOf(high: number, keyLength: number): number {
  return ((high >>> TAG_SHIFT) << 8) | keyLength;
}
