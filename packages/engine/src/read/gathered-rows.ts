/**
 * The rows that a scan has gathered, by reference. They are copied once, when they are taken: all as a chunk, or one by one.
 *
 *     pieces   [block 7: rows 3–90] [a row] [a row] [block 8: rows 0–41]
 *
 * Invariants:
 * - Once a row was taken, none is added until all are.
 * - Nothing refers to a block of which all rows were taken.
 */
import type { Resolved } from '@clortho/compaction';
import type { Block } from '@clortho/sst';
import type { ScanRow } from '../api.ts';
import type { ChunkMemory } from './chunk-memory.ts';
import { Piece } from './piece.ts';
import type { KeySlice } from './resolved-row.ts';
import { ScanChunk } from './scan-chunk.ts';

/** See the module. */
export class GatheredRows {
  /** How many rows there are. */
  length = 0;
  /** The bytes of their keys and values, as long as none was taken. */
  bytes = 0;
  #keyBytes = 0;
  readonly #first = new Piece();
  #last: Piece | undefined;
  /** The piece that has the next row. */
  #taking = this.#first;

  /** Adds rows `[from, to)` of a block, of which there is at least one. */
  addRows(block: Block, from: number, to: number): void {
    this.#count(block, from, to);
    const last = this.#last;
    if (last?.block === block && last.to === from) last.to = to;
    else this.#add(from, to, false).block = block;
  }

  /** As {@link GatheredRows.addRows}, the last one first. Rows of blocks are added all in this way, or none. */
  addRowsBack(block: Block, from: number, to: number): void {
    this.#count(block, from, to);
    this.#add(from, to, true).block = block;
  }

  /** Adds what the versions of a key came to. */
  addResolved(key: KeySlice, resolved: Resolved): void {
    this.#add(0, 1, false).resolve(key, resolved);
    this.length += 1;
    this.bytes += key.keyEnd - key.keyStart + resolved.valueEnd - resolved.valueStart;
    this.#keyBytes += key.keyEnd - key.keyStart;
  }

  /** Adds a row that was handed out before. */
  addRow({ key, value, timestamp }: ScanRow): void {
    this.addResolved(
      { keyBytes: key, keyStart: 0, keyEnd: key.length },
      { timestamp, valueBytes: value, valueStart: 0, valueEnd: value.length, owned: false },
    );
  }

  /** Returns the key of the last row, a view that is not to be written to. There must be one. */
  lastKey(): Uint8Array {
    return (this.#last as Piece).lastKey();
  }

  /** Takes all rows, of which there is at least one, and of which none was taken by itself. */
  takeChunk(memory?: ChunkMemory): ScanChunk {
    const chunk = new ScanChunk(this.length, this.#keyBytes, this.bytes - this.#keyBytes, memory);
    const { buffer, byteOffset, length } = chunk.valueBytes;
    const words =
      this.#last === this.#first && !this.#first.isBackward
        ? undefined
        : new DataView(buffer, byteOffset, length);
    for (let piece = this.#first, row = 0; row < chunk.length; piece = piece.next as Piece) {
      piece.copyInto(chunk, row, words);
      row += piece.to - piece.from;
    }
    this.clear();
    return chunk;
  }

  /** Takes the next row. There must be one. */
  takeRow(): ScanRow {
    const row = this.#taking.takeRow();
    this.length -= 1;
    if (this.#taking.isEmpty) this.#leavePiece();
    return row;
  }

  /** Lets go of all rows. */
  clear(): void {
    while (this.#last !== undefined) this.#leavePiece();
  }

  #leavePiece(): void {
    const piece = this.#taking;
    piece.clear();
    if (piece !== this.#last) {
      this.#taking = piece.next as Piece;
      return;
    }
    this.#taking = this.#first;
    this.#last = undefined;
    this.length = 0;
    this.bytes = 0;
    this.#keyBytes = 0;
  }

  #count(block: Block, from: number, to: number): void {
    const keys = block.keyStartAt(to) - block.keyStartAt(from);
    this.length += to - from;
    this.bytes += keys + block.valueStartAt(to) - block.valueStartAt(from);
    this.#keyBytes += keys;
  }

  #add(from: number, to: number, isBackward: boolean): Piece {
    const last = this.#last;
    if (last !== undefined) last.next ??= new Piece();
    const piece = last?.next ?? this.#first;
    piece.from = from;
    piece.to = to;
    piece.isBackward = isBackward;
    this.#last = piece;
    return piece;
  }
}
