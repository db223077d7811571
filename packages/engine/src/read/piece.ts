/**
 * A piece of what a scan has gathered: rows that follow each other in a block, or one row that was resolved from versions.
 *
 * Rows that are taken one by one are views of copies in shared memory. A merge cuts the rows of a block into many pieces, mostly of one row;
 * they are copied at once all the same, and the block tells where each of them lies in the copy.
 *
 *     pieces   [A: 3] [B: 7] [A: 4, 5] [B: 8] [A: 6]
 *     slab     … [keys of A 3–6 | their values] [keys of B 7, 8 | their values] …
 *
 * Invariants:
 * - Only rows of pieces are copied. Nothing but a row refers to its bytes: whoever has it may write to them.
 */
import { EMPTY_BYTES, writeBytes } from '@clortho/base';
import type { Resolved } from '@clortho/compaction';
import type { Block } from '@clortho/sst';
import type { ScanRow } from '../api.ts';
import { type KeySlice, ResolvedRow } from './resolved-row.ts';
import type { ScanChunk } from './scan-chunk.ts';
import { roomFor, scanRow } from './scan-items.ts';

/** Over so many pieces of other blocks the next one of a block is looked for. */
const OTHERS_MAX = 32;

/** See the module. Pieces are a list that is used again and again: behind the last one that has rows, it may go on. */
export class Piece {
  /** It has the rows `[from, to)` of the block. */
  block: Block | undefined;
  from = 0;
  to = 0;
  next: Piece | undefined;
  /** Without a block it has this row, as `[0, 1)`. */
  #resolved: ResolvedRow | undefined;
  /** Where the rows were copied to, and how much further on than in the block their keys lie there, and their values. */
  #memory: ArrayBuffer | undefined;
  #keyShift = 0;
  #valueShift = 0;
  /** All of that memory: empty before, and once a byte stream has detached it with a row of any scan. */
  #copied: Uint8Array = EMPTY_BYTES;

  /** Whether it has no rows. */
  get isEmpty(): boolean {
    return this.from === this.to;
  }

  /** Makes what the versions of a key came to its row. */
  resolve(key: KeySlice, resolved: Resolved): void {
    this.#resolved ??= new ResolvedRow();
    this.#resolved.borrow(key, resolved);
  }

  /** Returns the key of the last row, a view that is not to be written to. */
  lastKey(): Uint8Array {
    const { block, to } = this;
    if (block !== undefined) return block.keyBytes.subarray(block.keyStartAt(to - 1), block.keyStartAt(to));
    return (this.#resolved as ResolvedRow).key();
  }

  /** Copies all rows into a chunk, the first as its row `at`. */
  copyInto(chunk: ScanChunk, at: number): void {
    if (this.block !== undefined) this.block.copyRows(this.from, this.to, chunk, at);
    else (this.#resolved as ResolvedRow).copyInto(chunk, at);
  }

  /** Takes the first row. */
  takeRow(): ScanRow {
    const { block, from } = this;
    this.from = from + 1;
    if (block === undefined) return (this.#resolved as ResolvedRow).copy();
    if (this.#copied.length === 0) Piece.#copy(this, block, from);
    const memory = this.#memory as ArrayBuffer;
    // All is read before the first view is made: afterwards the compiler would look for the arrays of the block again.
    const keyStart = block.keyStartAt(from);
    const keyLength = block.keyStartAt(from + 1) - keyStart;
    const valueStart = block.valueStartAt(from);
    const valueLength = block.valueStartAt(from + 1) - valueStart;
    const keyAt = keyStart + this.#keyShift;
    const valueAt = valueStart + this.#valueShift;
    const timestamp = block.timestampAt(from);
    return scanRow(
      new Uint8Array(memory, keyAt, keyLength),
      new Uint8Array(memory, valueAt, valueLength),
      timestamp,
    );
  }

  /** Lets go of all that it refers to, except for the next piece. */
  clear(): void {
    this.block = undefined;
    this.#resolved?.clear();
    this.#memory = undefined;
    this.#copied = EMPTY_BYTES;
    this.from = this.to;
  }

  /** Copies the rows of a piece from `from` on, and those of later pieces that follow them in the block. */
  static #copy(first: Piece, block: Block, from: number): void {
    const last = lastToFollow(first);
    block.prefetch(from, last.to);
    const keyStart = block.keyStartAt(from);
    const keyEnd = block.keyStartAt(last.to);
    const valueStart = block.valueStartAt(from);
    const valueEnd = block.valueStartAt(last.to);
    const bytes = keyEnd - keyStart + valueEnd - valueStart;
    const room = roomFor(bytes);
    const keyAt = room.cut(bytes);
    const valueAt = keyAt + keyEnd - keyStart;
    writeBytes(room.bytes, keyAt, block.keyBytes, keyStart, keyEnd);
    // Not `subarray`, which takes longer.
    const { buffer, byteOffset } = block.valueWords;
    room.bytes.set(new Uint8Array(buffer, byteOffset + valueStart, valueEnd - valueStart), valueAt);
    for (let piece = first; piece !== last.next; piece = piece.next as Piece) {
      if (piece.block !== block) continue;
      piece.#memory = room.memory;
      piece.#copied = room.bytes;
      piece.#keyShift = keyAt - keyStart;
      piece.#valueShift = valueAt - valueStart;
    }
  }
}

/** Returns the last piece up to which those of the block of `first` go on without a gap: `first`, if none follows. */
function lastToFollow(first: Piece): Piece {
  let last = first;
  let others = 0;
  for (let piece = first.next; piece?.isEmpty === false && others < OTHERS_MAX; piece = piece.next) {
    if (piece.block !== first.block) others += 1;
    else if (piece.from !== last.to) break;
    else {
      last = piece;
      others = 0;
    }
  }
  return last;
}
