/**
 * Memory for the bytes of batches. They lie side by side in it, so that a group of them is sorted and encoded from where it is.
 *
 *     in use    [ batch | batch | ...         free ]
 *     before    [ done  | done  | done  | batch    ]     comes next, if all are done by then
 *
 * Invariants:
 * - What was reserved is given to nobody else until all that was reserved in its chunk is done with. Then the chunk begins anew, which keeps it in the
 *   caches of the processor and out of garbage collection.
 * - Two chunks are kept: where writers overlap, the one in use is never without a batch. Any other goes when the last batch in it does.
 */
import { unfilledMemory } from '@clortho/base';

/** A chunk has room for so many reservations like the one that begins it, … */
const RESERVATIONS_PER_CHUNK = 32;
/** … within these bounds. */
const CHUNK_BYTES_MIN = 64 * 1024;
const CHUNK_BYTES_MAX = 4 * 1024 * 1024;

interface Chunk {
  readonly bytes: Uint8Array;
  /** How many reservations in it are not done with. */
  reservations: number;
}

/** See the module; of one store. */
export class BatchMemory {
  #inUse = chunkOf(0);
  #before = chunkOf(0);
  #end = 0;

  /** The chunk of the last reservation. Only what was reserved in it is known to its owner, and the rest is not cleared. */
  get bytes(): Uint8Array {
    return this.#inUse.bytes;
  }

  /** Sets `length` bytes aside and returns where they begin in {@link bytes}. */
  reserve(length: number): number {
    if (this.#end + length > this.bytes.length) this.#changeChunk(length);
    this.#inUse.reservations += 1;
    const start = this.#end;
    this.#end += length;
    return start;
  }

  /** Takes back what the last reservation, which ends at `to`, did not use from `from` on. */
  release(bytes: Uint8Array, from: number, to: number): void {
    if (bytes === this.bytes && to === this.#end) this.#end = from;
  }

  /** Hears, at most once, that nobody will look at a reservation in `chunk` again. */
  done(chunk: Uint8Array): void {
    if (chunk === this.#before.bytes) this.#before.reservations -= 1;
    if (chunk !== this.bytes) return;
    this.#inUse.reservations -= 1;
    if (this.#inUse.reservations === 0) this.#end = 0;
  }

  #changeChunk(length: number): void {
    const wanted = Math.min(CHUNK_BYTES_MAX, Math.max(CHUNK_BYTES_MIN, RESERVATIONS_PER_CHUNK * length));
    const before = this.#before;
    // Batches differ in size: one that is a little larger is no reason for new memory.
    const fits = before.reservations === 0 && before.bytes.length >= Math.max(wanted / 2, length);
    this.#before = this.#inUse;
    this.#inUse = fits ? before : chunkOf(Math.max(wanted, length));
    this.#end = 0;
  }
}

function chunkOf(bytes: number): Chunk {
  return { bytes: new Uint8Array(unfilledMemory(bytes)), reservations: 0 };
}
