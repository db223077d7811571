/**
 * Memory for blocks that are read, looked at once and let go of. New memory for each would be most of what a process allocates, and V8 begins a
 * full collection for every few megabytes of it.
 *
 * Invariants:
 * - A piece serves one read at a time. One that is not given back is garbage like any other.
 * - At most `PIECES_MAX` wait to be used again.
 */
import { unfilledMemory } from '@clortho/base';

/** A larger block has memory of its own. */
const PIECE_BYTES_MAX = 64 * 1024;
/** As many as one `getMany` loads at a time. */
const PIECES_MAX = 64;

/** See the module. */
export class SpareMemory {
  readonly #pieces: ArrayBufferLike[] = [];
  readonly #lent = new WeakSet<ArrayBufferLike>();

  /** Returns so many bytes, which are not zeroed. */
  readonly allocate = (bytes: number): Uint8Array => {
    if (bytes > PIECE_BYTES_MAX) return new Uint8Array(unfilledMemory(bytes));
    let piece = this.#pieces.pop();
    // Blocks differ little in size: soon any piece will do for any of them.
    if (piece === undefined || piece.byteLength < bytes)
      piece = unfilledMemory(2 ** (32 - Math.clz32(bytes)));
    this.#lent.add(piece);
    return new Uint8Array(piece, 0, bytes);
  };

  /** Takes back bytes that nobody looks at any more, if they are from here. */
  release({ buffer }: Uint8Array): void {
    if (this.#lent.delete(buffer) && this.#pieces.length < PIECES_MAX) this.#pieces.push(buffer);
  }
}
