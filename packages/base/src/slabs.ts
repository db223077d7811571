/**
 * Memory for callers to keep, cut from slabs.
 *
 *     slab   [ piece | piece | piece |            free ]      alive as long as one of its pieces is
 *
 * An array above 64 bytes costs the runtime a memory block of its own, four times the price of a view; so Node's Buffers are
 * cut from slabs as well, and with the same consequence: a small piece that is kept keeps its slab.
 *
 * Invariants:
 * - No byte is given out twice. Pieces are zeros at first, and aligned as memory of their own would be.
 * - Slabs cannot be transferred, to another thread or a byte stream: that would take the bytes of all their pieces away.
 */
import { markAsUntransferable } from 'node:worker_threads';

const ALIGNMENT = 8;

/** One slab after the other. Fields are for reading, and are of the slab that the last piece was cut from. */
export class Slabs {
  memory: ArrayBuffer;
  /** All of the slab, for copying into it. */
  bytes: Uint8Array;
  words: DataView;
  readonly #slabBytes: number;
  #used = 0;

  /** Creates the first slab of `slabBytes`. */
  constructor(slabBytes: number) {
    this.#slabBytes = slabBytes;
    this.memory = newSlab(slabBytes);
    this.bytes = new Uint8Array(this.memory);
    this.words = new DataView(this.memory);
  }

  /** Cuts a piece of `length` bytes, those of a slab at most, and returns where it starts in what {@link Slabs.memory} is afterwards. */
  cut(length: number): number {
    if (this.#used + length >= this.bytes.length) this.#renew();
    const start = this.#used;
    this.#used += (length + ALIGNMENT - 1) & -ALIGNMENT;
    return start;
  }

  #renew(): void {
    this.memory = newSlab(this.#slabBytes);
    this.bytes = new Uint8Array(this.memory);
    this.words = new DataView(this.memory);
    this.#used = 0;
  }
}

function newSlab(bytes: number): ArrayBuffer {
  const memory = new ArrayBuffer(bytes);
  markAsUntransferable(memory);
  return memory;
}
