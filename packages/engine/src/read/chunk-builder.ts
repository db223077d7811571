/**
 * Gathers the rows of a chunk: by reference while the scan goes on, copied once when the chunk is taken.
 *
 *     pieces   [block 7: rows 3–90] [a row] [a row] [block 8: rows 0–41]
 *
 * Rows that follow each other in a block are one piece: their keys, and their values, are copied at once.
 */
import { emptyArray, writeBytes } from '@clortho/base';
import type { Resolved, VersionGroup } from '@clortho/compaction';
import { Block, type ChosenRows } from '@clortho/sst';
import type { ScanRow } from '../api.ts';
import { ScanChunk, type ScanUnit } from './scan-chunk.ts';

type KeySlice = Pick<VersionGroup, 'keyBytes' | 'keyStart' | 'keyEnd'>;

/** A row that was resolved from the versions of its key. */
type ResolvedRow = KeySlice & Resolved;

/** See the module. Ready for the next chunk after each {@link ChunkBuilder.take}. */
export class ChunkBuilder {
  /** How many rows were gathered. */
  rows = 0;
  /** The bytes of their keys and values. */
  bytes = 0;
  /** Of each piece, the block of its rows `[from, to)`, or the one row that it is. */
  readonly #pieces: (Block | ResolvedRow | undefined)[] = emptyArray();
  readonly #froms: number[] = emptyArray();
  readonly #tos: number[] = emptyArray();
  /** How many pieces there are; the arrays may be longer. */
  #count = 0;
  #keyBytes = 0;

  /** Adds rows `[from, to)` of a block, of which there is at least one. */
  addRows(block: Block, from: number, to: number): void {
    const keys = block.keyStartAt(to) - block.keyStartAt(from);
    this.rows += to - from;
    this.bytes += keys + block.valueStartAt(to) - block.valueStartAt(from);
    this.#keyBytes += keys;
    const last = this.#count - 1;
    if (last >= 0 && this.#pieces[last] === block && this.#tos[last] === from) this.#tos[last] = to;
    else this.#add(block, from, to);
  }

  /** Adds rows that a merge chose. */
  addChosen({ blocks, rows, length }: ChosenRows): void {
    for (let index = 0; index < length; index += 1) {
      const row = rows[index] as number;
      this.addRows(blocks[index] as Block, row, row + 1);
    }
  }

  /** Adds what the versions of a key came to. */
  addResolved({ keyBytes, keyStart, keyEnd }: KeySlice, resolved: Resolved): void {
    const { timestamp, valueBytes, valueStart, valueEnd, owned } = resolved;
    this.#add({ keyBytes, keyStart, keyEnd, timestamp, valueBytes, valueStart, valueEnd, owned }, 0, 1);
    this.rows += 1;
    this.bytes += keyEnd - keyStart + valueEnd - valueStart;
    this.#keyBytes += keyEnd - keyStart;
  }

  /** Adds a row that was handed out before. */
  addRow({ key, value, timestamp }: ScanRow): void {
    this.addResolved(
      { keyBytes: key, keyStart: 0, keyEnd: key.length },
      { timestamp, valueBytes: value, valueStart: 0, valueEnd: value.length, owned: false },
    );
  }

  /** Returns the rows as a chunk to be read by `unit`, and lets go of them; `undefined` if there are none. */
  take(unit: ScanUnit): ScanChunk | undefined {
    if (this.rows === 0) return undefined;
    const chunk = new ScanChunk(this.rows, this.#keyBytes, this.bytes - this.#keyBytes, unit);
    for (let index = 0, row = 0; index < this.#count; index += 1) {
      const piece = this.#pieces[index];
      const from = this.#froms[index] as number;
      const to = this.#tos[index] as number;
      if (piece instanceof Block) copyRows(chunk, row, piece, from, to);
      else copyResolved(chunk, row, piece as ResolvedRow);
      row += to - from;
      this.#pieces[index] = undefined;
    }
    this.#count = 0;
    this.rows = 0;
    this.bytes = 0;
    this.#keyBytes = 0;
    return chunk;
  }

  #add(piece: Block | ResolvedRow, from: number, to: number): void {
    const index = this.#count++;
    this.#pieces[index] = piece;
    this.#froms[index] = from;
    this.#tos[index] = to;
  }
}

/** Copies rows `[from, to)` of a block to where row `row` and those after it start, and notes where they end. */
function copyRows(chunk: ScanChunk, row: number, block: Block, from: number, to: number): void {
  const { keyStarts, valueStarts, timestamps } = chunk;
  const keyStart = block.keyStartAt(from);
  const valueStart = block.valueStartAt(from);
  const keyAt = keyStarts[row] as number;
  const valueAt = valueStarts[row] as number;
  for (let at = from, index = row; at < to; at += 1, index += 1) {
    keyStarts[index + 1] = block.keyStartAt(at + 1) - keyStart + keyAt;
    valueStarts[index + 1] = block.valueStartAt(at + 1) - valueStart + valueAt;
    timestamps[index] = block.timestampAt(at);
  }
  writeBytes(chunk.keyBytes, keyAt, block.keyBytes, keyStart, block.keyStartAt(to));
  writeBytes(chunk.valueBytes, valueAt, block.valueBytes, valueStart, block.valueStartAt(to));
}

function copyResolved(chunk: ScanChunk, row: number, resolved: ResolvedRow): void {
  const { keyStarts, valueStarts, timestamps } = chunk;
  const { keyBytes, keyStart, keyEnd, valueBytes, valueStart, valueEnd } = resolved;
  const keyAt = keyStarts[row] as number;
  const valueAt = valueStarts[row] as number;
  keyStarts[row + 1] = keyAt + keyEnd - keyStart;
  valueStarts[row + 1] = valueAt + valueEnd - valueStart;
  timestamps[row] = resolved.timestamp;
  writeBytes(chunk.keyBytes, keyAt, keyBytes, keyStart, keyEnd);
  writeBytes(chunk.valueBytes, valueAt, valueBytes, valueStart, valueEnd);
}
