/**
 * Rows that a merge chose from the blocks of its inputs, in the order in which they are to be written. They are copied together:
 * to go through one column of many rows takes half of the time that all columns of row after row do.
 *
 *     input 0   [ b . e . . ]        chosen    block   1  0  1  1  0
 *     input 1   [ a . c d . ]                  row     0  0  2  3  2
 */
import { ROW_TABLE } from '../column/keys.ts';
import type { Block } from './block.ts';

const { KEY_START, ROW_NUMBERS, VALUE_START } = ROW_TABLE;

const ROWS_MAX = 256;
const BYTES_MAX = 32 * 1024;

/** Slices of byte arrays: number i is `sources[i][starts[i], ends[i])`. There may be more behind those that are meant. */
export interface Slices {
  readonly sources: readonly Uint8Array[];
  readonly starts: Int32Array;
  readonly ends: Int32Array;
}

/** See the module. Fields are for reading. Holds on to the blocks of the rows last chosen. */
export class ChosenRows {
  /** How many rows there are. */
  length = 0;
  /** How many bytes their keys and values have. */
  bytes = 0;
  /** The block of each row, and which of its rows it is. */
  readonly blocks: Block[] = [];
  readonly rows: Int32Array = new Int32Array(ROWS_MAX);
  readonly keys: Slices = newSlices();
  readonly values: Slices = newSlices();

  #rowsMax = ROWS_MAX;

  /** Whether one more row may be added: there are few, and they are small. */
  get hasRoom(): boolean {
    return this.length < this.#rowsMax && this.bytes < BYTES_MAX;
  }

  /** Adds row `row` of a block; only while there is room. */
  add(block: Block, row: number): void {
    const at = this.length;
    const { keys, values } = this;
    const { table, keyBytes, valueBytes } = block;
    const entry = row * ROW_NUMBERS;
    const next = entry + ROW_NUMBERS;
    const keyStart = (table[entry + KEY_START] as number) | 0;
    const keyEnd = (table[next + KEY_START] as number) | 0;
    const valueStart = (table[entry + VALUE_START] as number) | 0;
    const valueEnd = (table[next + VALUE_START] as number) | 0;
    this.blocks[at] = block;
    this.rows[at] = row;
    (keys.sources as Uint8Array[])[at] = keyBytes;
    keys.starts[at] = keyStart;
    keys.ends[at] = keyEnd;
    (values.sources as Uint8Array[])[at] = valueBytes;
    values.starts[at] = valueStart;
    values.ends[at] = valueEnd;
    this.bytes += keyEnd - keyStart + (valueEnd - valueStart);
    this.length = at + 1;
  }

  /** Returns how many bytes key and value of row `index` have. */
  bytesAt(index: number): number {
    const { keys, values } = this;
    return (
      (keys.ends[index] as number) -
      (keys.starts[index] as number) +
      ((values.ends[index] as number) - (values.starts[index] as number))
    );
  }

  /** Forgets all rows, and makes room for others: `rowsMax` or a few hundred at most. */
  clear(rowsMax: number = ROWS_MAX): void {
    this.#rowsMax = Math.min(rowsMax, ROWS_MAX);
    this.length = 0;
    this.bytes = 0;
  }
}

function newSlices(): Slices {
  return { sources: [], starts: new Int32Array(ROWS_MAX), ends: new Int32Array(ROWS_MAX) };
}
