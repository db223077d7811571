/** Rows of a scan as columns. */
import { type Blank, blankOf } from '@clortho/base';
import type { OwnBytes, ScanRow } from '../api.ts';
import type { ChunkMemory } from './chunk-memory.ts';
import { scanRow } from './scan-items.ts';

/**
 * Rows next to each other in the order of a scan. Row `i` has the key `keyBytes[keyStarts[i], keyStarts[i + 1])`, the value
 * likewise, and the timestamp `timestamps[i]`.
 *
 * The arrays belong to the caller: for good, or with {@link ChunkOptions.reuse} until the next chunk is asked for. They share one piece
 * of memory, and what {@link ScanChunk.key} and {@link ScanChunk.value} return are views of it.
 */
export class ScanChunk {
  static #blank: Blank;
  /** How many rows there are, at least 1. */
  readonly length: number;
  /** Keys back to back. */
  readonly keyBytes: Uint8Array;
  /** Where each key starts; one more, where the last one ends. */
  readonly keyStarts: Uint32Array;
  /** Values back to back. */
  readonly valueBytes: Uint8Array;
  /** Where each value starts; one more, where the last one ends. */
  readonly valueStarts: Uint32Array;
  /** Of each row, the commit timestamp of the newest version that contributed. */
  readonly timestamps: Float64Array;
  /** What `subarray` asks of an array, at hand: a view takes half the time. */
  readonly #memory: ArrayBuffer;
  readonly #keyOffset: number;
  readonly #valueOffset: number;

  /** Made by scans: columns to fill, in one piece of memory. Five would take longer to come by than a few rows to copy. */
  constructor(rows: number, keyBytes: number, valueBytes: number, source?: ChunkMemory) {
    if (!ScanChunk.#blank) ScanChunk.#blank = blankOf(ScanChunk, this);
    const startBytes = (rows + 1) * Uint32Array.BYTES_PER_ELEMENT;
    const timestampBytes = rows * Float64Array.BYTES_PER_ELEMENT;
    const bytes = timestampBytes + 2 * startBytes + keyBytes + valueBytes;
    const memory = source?.take(bytes) ?? new ArrayBuffer(bytes);
    this.length = rows;
    this.#memory = memory;
    this.#keyOffset = timestampBytes + 2 * startBytes;
    this.#valueOffset = this.#keyOffset + keyBytes;
    this.timestamps = new Float64Array(memory, 0, rows);
    this.keyStarts = new Uint32Array(memory, timestampBytes, rows + 1);
    this.valueStarts = new Uint32Array(memory, timestampBytes + startBytes, rows + 1);
    this.keyBytes = new Uint8Array(memory, this.#keyOffset, keyBytes);
    this.valueBytes = new Uint8Array(memory, this.#valueOffset, valueBytes);
    this.keyStarts[0] = 0;
    this.valueStarts[0] = 0;
  }

  /** Returns a key as a view. */
  key(row: number): OwnBytes {
    const start = this.keyStarts[row] as number;
    const length = (this.keyStarts[row + 1] as number) - start;
    return new Uint8Array(this.#memory, this.#keyOffset + start, length);
  }

  /** Returns a value as a view. */
  value(row: number): OwnBytes {
    const start = this.valueStarts[row] as number;
    const length = (this.valueStarts[row + 1] as number) - start;
    return new Uint8Array(this.#memory, this.#valueOffset + start, length);
  }

  /** Returns a row, key and value as views. */
  row(row: number): ScanRow {
    return scanRow(this.key(row), this.value(row), this.timestamps[row] as number);
  }
}
