/**
 * Memory of files that are where they belong, for the files after them. A piece of tens of megabytes is mapped anew every
 * time, and each of its pages is a fault when it is first written: that is a tenth of the time of a merge.
 *
 *     writer ──take──▶ [ a file in the making ] ──▶ receiver ──▶ stored ──give──▶ [ . . . ] ──take──▶ the next writer
 *
 * Invariants:
 * - What was given belongs to nobody else: whoever still has a view of it has an empty one.
 */
import { freeMemory, unfilledMemory } from '@clortho/base';

const PIECES_MAX = 3;
/** The default of {@link SparePieces.largeBytes}. */
export const LARGE_BYTES: number = 10 * 1024 * 1024;
/**
 * A large piece gets room for more than 32 MiB, of which only what is written to is memory: glibc maps that by itself, and gives it back
 * when it is freed. Once it was given back a smaller one, it keeps twice as much for every thread.
 */
export const MAPPED_BYTES: number = 34 * 1024 * 1024;

/** Pieces of memory that are free, on one thread; at most three, the largest first. */
export class SparePieces {
  /** A file of more bytes is made in a piece of 34 MiB at least, and handed over in it. */
  readonly largeBytes: number;
  readonly #pieces: Uint8Array[] = [];

  /** Has no piece yet. A `largeBytes` below the default, 10 MiB, is for files that nobody keeps: V8 counts all of a piece. */
  constructor(largeBytes: number = LARGE_BYTES) {
    this.largeBytes = largeBytes;
  }

  /** How many bytes are free. */
  get bytes(): number {
    return this.#pieces.reduce((sum, piece) => sum + piece.length, 0);
  }

  /** Returns the smallest piece of at least `bytes`, with anything in it; `undefined` if none fits. */
  take(bytes: number): Uint8Array | undefined {
    const at = this.#pieces.findLastIndex(({ length }) => length >= bytes);
    return at < 0 ? undefined : this.#pieces.splice(at, 1)[0];
  }

  /** As {@link take}, or else a new piece. */
  allocate(bytes: number): Uint8Array {
    return this.take(bytes) ?? newPiece(bytes, this.largeBytes);
  }

  /** Takes the memory behind `bytes`, all of it, away from everybody. The smallest piece goes where there are too many. */
  give({ buffer }: Uint8Array): void {
    if (!(buffer instanceof ArrayBuffer) || buffer.byteLength === 0) return;
    this.#pieces.push(new Uint8Array(buffer.transfer()));
    this.#pieces.sort((left, right) => right.length - left.length);
    for (const piece of this.#pieces.splice(PIECES_MAX)) freeMemory(piece);
  }

  /** Frees all pieces. */
  clear(): void {
    for (const piece of this.#pieces.splice(0)) freeMemory(piece);
  }
}

/** Returns a piece of at least `bytes`, with anything in it. */
export function newPiece(bytes: number, largeBytes: number = LARGE_BYTES): Uint8Array {
  return new Uint8Array(unfilledMemory(bytes > largeBytes ? Math.max(bytes, MAPPED_BYTES) : bytes));
}
