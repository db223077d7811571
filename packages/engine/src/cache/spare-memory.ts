/**
 * Memory for blocks that are read, looked at once and let go of. New memory for each would be most of what a process allocates, and V8 begins a
 * full collection for every few megabytes of it.
 *
 * Invariants:
 * - A piece serves one read at a time. One that is not given back is garbage like any other.
 * - At most `PIECES_MAX` wait to be used again.
 */
import { freeMemory, unfilledMemory } from '@clortho/base';

/** More has memory of its own, which is freed when it is given back. */
export const PIECE_BYTES_MAX: number = 64 * 1024;
/** As many as one `getMany` loads at a time. */
const PIECES_MAX = 64;

/** See the module. */
export class SpareMemory {
  readonly #pieces: ArrayBufferLike[] = [];
  readonly #lent = new WeakSet<ArrayBufferLike>();

  /** Returns so many bytes, which are not zeroed. */
  readonly allocate = (bytes: number): Uint8Array => {
    const piece = bytes > PIECE_BYTES_MAX ? unfilledMemory(bytes) : this.#pieceFor(bytes);
    this.#lent.add(piece);
    return new Uint8Array(piece, 0, bytes);
  };

  /** Takes back bytes that nobody looks at any more, if they are from here. */
  release(bytes: Uint8Array): void {
    if (!this.#lent.delete(bytes.buffer)) return;
    if (bytes.length > PIECE_BYTES_MAX) freeMemory(bytes);
    else if (this.#pieces.length < PIECES_MAX) this.#pieces.push(bytes.buffer);
  }

  #pieceFor(bytes: number): ArrayBufferLike {
    const piece = this.#pieces.pop();
    // Blocks differ little in size: soon any piece will do for any of them.
    const fits = piece !== undefined && piece.byteLength >= bytes;
    return fits ? piece : unfilledMemory(2 ** (32 - Math.clz32(bytes)));
  }
}
