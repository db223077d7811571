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
import { bytesOf, writeBytes } from '@clortho/base';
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
  /** The last of them comes first. */
  isBackward = false;
  next: Piece | undefined;
  /** Without a block it has this row, as `[0, 1)`. */
  #resolved: ResolvedRow | undefined;
  /** Where the rows were copied to, and how much further on than in the block their keys lie there, and their values. */
  #memory: ArrayBuffer | undefined;
  #keyShift = 0;
  #valueShift = 0;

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
    const { block } = this;
    const row = this.isBackward ? this.from : this.to - 1;
    if (block !== undefined) return block.keyBytes.subarray(block.keyStartAt(row), block.keyStartAt(row + 1));
    return (this.#resolved as ResolvedRow).key();
  }

  /** Copies all rows into a chunk, the first as its row `at`; see {@link Block.copyRows}. */
  copyInto(chunk: ScanChunk, at: number, valueWords: DataView | undefined): void {
    const { block, from, to } = this;
    if (block === undefined) (this.#resolved as ResolvedRow).copyInto(chunk, at);
    else if (!this.isBackward) block.copyRows(from, to, chunk, at, valueWords);
    else
      for (let end = to; end > from; end -= 1) block.copyRows(end - 1, end, chunk, at + to - end, valueWords);
  }

  /** Takes the first row. */
  takeRow(): ScanRow {
    const { block } = this;
    if (block !== undefined && this.#memory === undefined) Piece.#copy(this, block);
    const row = this.isBackward ? --this.to : this.from++;
    if (block === undefined) return (this.#resolved as ResolvedRow).copy();
    const memory = this.#memory as ArrayBuffer;
    // All is read before the first view is made: afterwards the compiler would look for the arrays of the block again.
    const keyStart = block.keyStartAt(row);
    const keyLength = block.keyStartAt(row + 1) - keyStart;
    const valueStart = block.valueStartAt(row);
    const valueLength = block.valueStartAt(row + 1) - valueStart;
    const keyAt = keyStart + this.#keyShift;
    const valueAt = valueStart + this.#valueShift;
    const timestamp = block.timestampAt(row);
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
    this.from = this.to;
  }

  /** Copies the rows of a piece, and those of later pieces that follow them in the block. */
  static #copy(first: Piece, block: Block): void {
    const last = lastToFollow(first);
    const from = Math.min(first.from, last.from);
    const to = Math.max(first.to, last.to);
    block.prefetch(from, to);
    const keyStart = block.keyStartAt(from);
    const keyEnd = block.keyStartAt(to);
    const valueStart = block.valueStartAt(from);
    const valueEnd = block.valueStartAt(to);
    const bytes = keyEnd - keyStart + valueEnd - valueStart;
    const room = roomFor(bytes);
    const keyAt = room.cut(bytes);
    const valueAt = keyAt + keyEnd - keyStart;
    writeBytes(room.bytes, keyAt, block.keyBytes, keyStart, keyEnd);
    room.bytes.set(bytesOf(block.valueWords, valueStart, valueEnd), valueAt);
    for (let piece = first; piece !== last.next; piece = piece.next as Piece) {
      if (piece.block !== block) continue;
      piece.#memory = room.memory;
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
    else if (first.isBackward ? piece.to !== last.from : piece.from !== last.to) break;
    else {
      last = piece;
      others = 0;
    }
  }
  return last;
}
