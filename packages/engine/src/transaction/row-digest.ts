/**
 * Keys with their timestamps, in order, in bounded memory: whether two lists of them are the same is all that can be asked, and the last key.
 *
 *     SHA-256 of all before | timestamp, key length, key | timestamp, key length, key
 *
 * Invariant: the last few are kept as they are, and which those are follows from the list alone.
 */
import { createHash } from 'node:crypto';
import { writeBytes } from '@clortho/base';

/** Once there are so many, they go behind their hash. */
const KEPT_BYTES_MAX = 4096;
/** Room for the row that crosses that line, and for the first few. */
const SPARE_BYTES = 256;
const HEADER_BYTES = 12;
const NO_BYTES = Buffer.alloc(0);

/** See the module. */
export class RowDigest {
  rows = 0;
  #bytes: Buffer = NO_BYTES;
  #length = 0;
  #keyStart = 0;

  /** The key that was added last: a view, until the next one is. */
  get lastKey(): Uint8Array {
    return this.#bytes.subarray(this.#keyStart, this.#length);
  }

  /** Adds the next row. */
  add(key: Uint8Array, timestamp: number): void {
    if (this.#length >= KEPT_BYTES_MAX)
      this.#length = createHash('sha256').update(this.#kept()).digest().copy(this.#bytes);
    const start = this.#length + HEADER_BYTES;
    const bytes = this.#withRoomFor(start + key.length);
    bytes.writeDoubleLE(timestamp, this.#length);
    bytes.writeUInt32LE(key.length, this.#length + 8);
    writeBytes(bytes, start, key, 0, key.length);
    this.rows += 1;
    this.#keyStart = start;
    this.#length = start + key.length;
  }

  /** Tells whether the same rows were added to both. */
  equals(other: RowDigest): boolean {
    return this.rows === other.rows && this.#kept().equals(other.#kept());
  }

  #kept(): Buffer {
    return this.#bytes.subarray(0, this.#length);
  }

  #withRoomFor(length: number): Buffer {
    if (length <= this.#bytes.length) return this.#bytes;
    // Not of the pool: it would keep what others have there for as long as the transaction lasts.
    const larger = Buffer.allocUnsafeSlow(
      Math.max(length, Math.min(2 * length, KEPT_BYTES_MAX) + SPARE_BYTES),
    );
    this.#bytes.copy(larger, 0, 0, this.#length);
    this.#bytes = larger;
    return larger;
  }
}
