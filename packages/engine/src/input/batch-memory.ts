/**
 * Memory for the bytes of batches. They lie side by side in it, so that a group of them is sorted and encoded from where it is.
 *
 *     chunk    [ batch | batch | batch | ...  free ]
 *
 * Invariants:
 * - What was reserved is given to nobody else until all that was reserved in its chunk is done with. Then the chunk in use begins anew,
 *   which keeps it in the caches of the processor and out of garbage collection. Any other goes when the last batch in it does.
 */
import { unfilledMemory } from '@clortho/base';

/** A chunk has room for so many reservations like the one that begins it, … */
const RESERVATIONS_PER_CHUNK = 32;
/** … within these bounds. */
const CHUNK_BYTES_MIN = 64 * 1024;
const CHUNK_BYTES_MAX = 4 * 1024 * 1024;

/** See the module; of one store. */
export class BatchMemory {
  /** The chunk of the last reservation. Only what was reserved in it is known to its owner, and the rest is not cleared. */
  bytes: Uint8Array = new Uint8Array(0);
  #end = 0;
  /** How many reservations in the chunk are not done with. */
  #reservations = 0;

  /** Sets `length` bytes aside and returns where they begin in {@link bytes}. */
  reserve(length: number): number {
    if (this.#end + length > this.bytes.length) {
      const wanted = Math.min(CHUNK_BYTES_MAX, Math.max(CHUNK_BYTES_MIN, RESERVATIONS_PER_CHUNK * length));
      this.bytes = new Uint8Array(unfilledMemory(Math.max(wanted, length)));
      this.#end = 0;
      this.#reservations = 0;
    }
    this.#reservations += 1;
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
    if (chunk !== this.bytes) return;
    this.#reservations -= 1;
    if (this.#reservations === 0) this.#end = 0;
  }
}
