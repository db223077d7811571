/**
 * A decoded block: rows as columns in memory, made once when the block is loaded, then only read.
 *
 *     key bytes   [k0 k1 k2 ...]                 expanded, contiguous: compared in place
 *     value bytes [.. v0 v1 ...]                 wherever the codec put them, or behind the keys
 *     row table   [w0 k0 v0  w1 k1 v1  ...]      of each row: the window of its key, where key and value start
 *     timestamps, ends, kinds                    an array, or one number for all rows
 *
 * Invariants:
 * - Immutable: views of its arrays stay valid for as long as they are referenced, whatever the cache does; only its owner may {@link Block.free} it.
 */
import { fetched, freeMemory, WORDS_BYTES_MAX, writeBytes, writeWords } from '@clortho/base';
import type { Integers } from '../column/integers.ts';
import { type Keys, keysWeight, ROW_TABLE } from '../column/keys.ts';
import { countBefore, countShortOf, hasKeyAt, likelyRowOf } from '../column/search-keys.ts';
import { NEVER, PUT, type RowKind } from '../row.ts';

const { KEY_START, ROW_NUMBERS, VALUE_START } = ROW_TABLE;

/** What a cached block costs besides the elements of its arrays, roughly: 900 bytes of V8's heap, and what V8 and the allocator note of its memory. */
const OVERHEAD_BYTES = 1280;

/** So many rows of the row table fit into a line of the processor's cache, and more timestamps. */
const LINE_ROWS = 5;

/** Returns about what a block of so many bytes and rows will weigh once it is decoded: but for what its keys and timestamps grow by. */
export function expectedWeightOf(rawBytes: number, rows: number): number {
  return OVERHEAD_BYTES + rawBytes + rows * ROW_NUMBERS * Uint32Array.BYTES_PER_ELEMENT;
}

/** Rows as columns to write to: row i has the key `keyBytes[keyStarts[i], keyStarts[i + 1])`, the value likewise, and `timestamps[i]`. */
export interface RowColumns {
  readonly keyBytes: Uint8Array;
  readonly keyStarts: Uint32Array;
  readonly valueBytes: Uint8Array;
  readonly valueStarts: Uint32Array;
  readonly timestamps: Float64Array;
}

/** The rows of one data block; see {@link Sst.cursor} for reading them in order. */
export class Block implements Keys {
  /** How many rows there are, at least 1. */
  readonly rows: number;
  readonly shared: number;
  readonly table: Uint32Array;
  /** The keys back to back. */
  readonly keyBytes: Uint8Array;
  /** The array that has the values. */
  readonly valueBytes: Uint8Array;
  /** The same memory, for copying by words. */
  readonly valueWords: DataView;
  /** Whether no key has two rows. */
  readonly isDistinct: boolean;
  /** What a cache charges for the block, in bytes. */
  readonly weight: number;
  readonly #timestamps: Integers;
  /** The arrays of columns that are not constant, at hand: a column as an object would be one more place to touch. */
  readonly #timestampValues: Float64Array | undefined;
  readonly #endValues: Float64Array | undefined;
  /** Numbers from the start: V8 boxes a field that once was `undefined`, and then every timestamp that is returned in its place. */
  readonly #timestamp: number = 0;
  readonly #end: number = 0;
  readonly #kinds: Uint8Array | undefined;
  readonly #kind: RowKind;
  /** Whether all rows are puts without an end, each of a key of its own: as most blocks of most files. */
  readonly #isPlain: boolean;
  readonly #isCompact: boolean;

  /**
   * Takes ownership of decoded columns of equal length; the row table of the keys has the starts of the values. `isDistinct`: no key has two rows.
   * `isCompact`: they lie in one piece of memory, and nothing else does.
   */
  constructor(
    keys: Keys,
    isDistinct: boolean,
    timestamps: Integers,
    ends: Integers,
    kinds: Integers,
    valueBytes: Uint8Array,
    isCompact = false,
  ) {
    this.#isCompact = isCompact;
    this.rows = keys.rows;
    this.shared = keys.shared;
    this.table = keys.table;
    this.keyBytes = keys.keyBytes;
    this.valueBytes = valueBytes;
    this.valueWords = new DataView(valueBytes.buffer, valueBytes.byteOffset, valueBytes.length);
    this.isDistinct = isDistinct;
    this.#timestamps = timestamps;
    this.#timestampValues = timestamps.values;
    this.#endValues = ends.values;
    this.#timestamp = timestamps.constant;
    this.#end = ends.constant;
    this.#kinds = kinds.values === undefined ? undefined : Uint8Array.from(kinds.values);
    // Constants of columns are doubles to V8, and the kind of every cursor would become one.
    this.#kind = (kinds.constant | 0) as RowKind;
    this.#isPlain = isDistinct && isAll(kinds, PUT) && isAll(ends, NEVER);
    this.weight =
      OVERHEAD_BYTES +
      keysWeight(keys) +
      valueBytes.length +
      (timestamps.values?.byteLength ?? 0) +
      (ends.values?.byteLength ?? 0) +
      (this.#kinds?.byteLength ?? 0);
  }

  /**
   * Gives the memory of a block that was decoded for a cache back at once; V8 would with a full collection. It is for whoever knows that no
   * cache, cursor or row has the block any more: all views of it are empty afterwards. Large blocks, whose values were not copied, stay as they are.
   */
  free(): void {
    if (this.#isCompact) freeMemory(this.keyBytes);
  }

  /** Returns where the key of a row starts in `keyBytes`; for `rows`, where the last one ends. */
  keyStartAt(row: number): number {
    return (this.table[row * ROW_NUMBERS + KEY_START] as number) | 0;
  }

  /** Returns where the value of a row starts in `valueBytes`; for `rows`, where the last one ends. */
  valueStartAt(row: number): number {
    return (this.table[row * ROW_NUMBERS + VALUE_START] as number) | 0;
  }

  /** Returns how many bytes key and value of a row have. */
  bytesAt(row: number): number {
    const { table } = this;
    const at = row * ROW_NUMBERS;
    const next = at + ROW_NUMBERS;
    return (
      (table[next + KEY_START] as number) -
      (table[at + KEY_START] as number) +
      ((table[next + VALUE_START] as number) - (table[at + VALUE_START] as number))
    );
  }

  /** Returns the share that the rows `[from, to)` have in the weight, if all rows are alike. */
  weightOf(from: number, to: number): number {
    return from === to ? 0 : Math.trunc((this.weight * (to - from)) / this.rows);
  }

  /** Has the processor fetch the bounds and timestamps of the rows `[from, to)` side by side, for whoever reads them one after the other. */
  prefetch(from: number, to: number): void {
    let sum = 0;
    for (let row = from; row < to; row += LINE_ROWS) sum += this.keyStartAt(row) + this.timestampAt(row);
    fetched[0] = sum;
  }

  /** Returns the timestamp of a row. */
  timestampAt(row: number): number {
    const values = this.#timestampValues;
    return values === undefined ? this.#timestamp : (values[row] as number);
  }

  /** Returns the end timestamp of a row. */
  endAt(row: number): number {
    const values = this.#endValues;
    return values === undefined ? this.#end : (values[row] as number);
  }

  /** Returns the kind of a row. */
  kindAt(row: number): RowKind {
    return this.#kinds === undefined ? this.#kind : (this.#kinds[row] as RowKind);
  }

  /** Tells whether a row is a put that had begun, after `above`, and not ended at `asOf`; at `NEVER`, one that has no end. */
  isPutAt(row: number, asOf: number, above: number): boolean {
    const timestamp = this.timestampAt(row);
    if (this.kindAt(row) !== PUT || timestamp > asOf || timestamp <= above) return false;
    const end = this.endAt(row);
    return end > asOf || end === NEVER;
  }

  /**
   * Returns up to where the rows `[from, end)` are puts at `asOf` ({@link Block.isPutAt}) that no other version of their key follows in
   * this block. It may stop short of one that is. At `NEVER` and above nothing it looks at no row of most blocks.
   */
  lonePutsEnd(from: number, end: number, asOf: number, above = -1): number {
    if (this.#isPlain && asOf === NEVER && above < 0) return Math.max(from, end);
    let row = from;
    while (row < end && this.isPutAt(row, asOf, above) && this.#isLastOfKey(row)) row += 1;
    return row;
  }

  /** As {@link Block.lonePutsEnd}, backwards: returns from where on the rows `[from, end)` are such puts, and no other version comes before them. `from` is above 0. */
  lonePutsStart(from: number, end: number, asOf: number, above = -1): number {
    if (this.#isPlain && asOf === NEVER && above < 0) return Math.min(from, end);
    let row = end;
    while (row > from && this.isPutAt(row - 1, asOf, above) && this.#isLastOfKey(row - 2)) row -= 1;
    return row;
  }

  /** Tells whether no other version of its key follows a row in this block. It may say no where none does. */
  #isLastOfKey(row: number): boolean {
    return this.isDistinct || this.table[row * ROW_NUMBERS] !== this.table[(row + 1) * ROW_NUMBERS];
  }

  /** Returns how many of `count` rows, from `row` on, have keys below `bytes[start, stop)`; with a `direction` of -1, from `row` back and above it. */
  countShortOf(
    row: number,
    count: number,
    direction: 1 | -1,
    bytes: Uint8Array,
    start: number,
    stop: number,
  ): number {
    return countShortOf(this, row, count, direction, bytes, start, stop);
  }

  /**
   * Copies the rows `[from, to)` to where row `at` of the columns starts, and notes where each of them ends. There must be room. With `valueWords`, a
   * view of the columns' `valueBytes`, a row or two take half of the time.
   */
  copyRows(from: number, to: number, columns: RowColumns, at: number, valueWords?: DataView): void {
    const { keyStarts, valueStarts, timestamps } = columns;
    const { table } = this;
    const keyStart = this.keyStartAt(from);
    const valueStart = this.valueStartAt(from);
    const keyAt = (keyStarts[at] as number) | 0;
    const valueAt = (valueStarts[at] as number) | 0;
    const keyShift = keyAt - keyStart;
    const valueShift = valueAt - valueStart;
    for (let row = from, index = at; row < to; row += 1, index += 1) {
      const next = (row + 1) * ROW_NUMBERS;
      keyStarts[index + 1] = ((table[next + KEY_START] as number) + keyShift) | 0;
      valueStarts[index + 1] = ((table[next + VALUE_START] as number) + valueShift) | 0;
      timestamps[index] = this.timestampAt(row);
    }
    writeBytes(columns.keyBytes, keyAt, this.keyBytes, keyStart, this.keyStartAt(to));
    const valueEnd = this.valueStartAt(to);
    if (valueWords !== undefined && valueEnd - valueStart <= WORDS_BYTES_MAX)
      writeWords(valueWords, valueAt, this.valueWords, valueStart, valueEnd);
    else writeBytes(columns.valueBytes, valueAt, this.valueBytes, valueStart, valueEnd);
  }

  /**
   * Returns the first row of a key above `key`, or of `key` itself with a timestamp at or below `timestamp`;
   * `rows` if there is none. With `Infinity` that is the first row of a key at or above, with `-Infinity` of a
   * key above. `rowsWanted` changes no answer: the memory of so many rows from there on is fetched beside the search.
   */
  lowerBound(key: Uint8Array, timestamp: number, rowsWanted = 1): number {
    const row = this.#likelyRowOf(key, rowsWanted);
    const isInTime = timestamp === Number.POSITIVE_INFINITY || this.timestampAt(row) <= timestamp;
    if (isInTime && hasKeyAt(this, row, key)) return row;
    return countBefore(this, this.#timestamps, key, timestamp, false);
  }

  /** Returns the first row of `key`; if it has none, `~row` of the row that it would be. */
  find(key: Uint8Array): number {
    const likely = this.#likelyRowOf(key, 1);
    if (hasKeyAt(this, likely, key)) return likely;
    const row = countBefore(this, this.#timestamps, key, Number.POSITIVE_INFINITY, false);
    return row < this.rows && hasKeyAt(this, row, key) ? row : ~row;
  }

  /**
   * Returns {@link likelyRowOf}. What is read next, of so many rows from there on, is fetched beside the search: most of the wait for a page
   * that was not used lately is for its address, and several are found at once. The rows are taken to be as long as the first, for to look
   * where they end would be one wait more.
   */
  #likelyRowOf(key: Uint8Array, rowsWanted: number): number {
    const { table, keyBytes, valueBytes, valueWords } = this;
    fetched[0] =
      (table[table.length - 1] as number) +
      keyBytes.length +
      valueBytes.length +
      valueWords.getUint8(0) +
      (this.#timestampValues?.length ?? 0);
    const row = likelyRowOf(this, key);
    const count = Math.min(rowsWanted, this.rows - row);
    const start = this.valueStartAt(row);
    const end = Math.min(start + count * (this.valueStartAt(row + 1) - start), valueBytes.length);
    if (start < end)
      fetched[0] =
        valueWords.getUint8(start) +
        valueWords.getUint8((start + end) >>> 1) +
        valueWords.getUint8(end - 1) +
        this.timestampAt(row);
    if (count > 1) {
      const keyStart = this.keyStartAt(row);
      const keyEnd = Math.min(keyStart + count * (this.keyStartAt(row + 1) - keyStart), keyBytes.length);
      if (keyStart < keyEnd)
        fetched[0] =
          (keyBytes[keyStart] as number) +
          (keyBytes[(keyStart + keyEnd) >>> 1] as number) +
          (keyBytes[keyEnd - 1] as number) +
          this.keyStartAt(row + count) +
          this.timestampAt(row + count - 1);
    }
    return row;
  }
}

function isAll({ values, constant }: Integers, number: number): boolean {
  return values === undefined && constant === number;
}
