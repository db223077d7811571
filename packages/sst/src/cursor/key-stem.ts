/**
 * Keys as numbers: most comparisons of a merge are of two of them.
 *
 *     stem          "user:00"                    bytes that all inputs' keys begin with
 *     key           "user:00|417:ab|cdef"
 *     its number             417:ab              the six bytes behind the stem, big-endian; missing ones count as zeros
 *
 * Sorted inputs leave the stem in one direction only, so a key without it is beyond all that have it.
 */
import { EMPTY_BYTES, writeBytes } from '@clortho/base';

/** The bytes behind the stem that make a key's number: six fit a double exactly. */
const WINDOW_BYTES = 6;
/** How much shorter the stem is than what the keys share: the longer it lasts, the less of the window tells apart. */
const SLACK_BYTES = 3;

/** See the module. */
export class KeyStem {
  /** How many bytes the stem has. */
  length = 0;
  /** The stem is the beginning of the first key that was added. A copy: it outlasts the block of that key. */
  #bytes: Uint8Array = EMPTY_BYTES;
  #shared = -1;
  #shortest = 0;

  /** Forgets all keys; {@link add} those that the next stem is made of. */
  clear(): void {
    this.length = 0;
    this.#shared = -1;
  }

  /** Makes the stem one that `bytes[start, end)` begins with, too. */
  add(bytes: Uint8Array, start: number, end: number): void {
    if (this.#shared < 0) {
      if (this.#bytes.length < end - start) this.#bytes = new Uint8Array(end - start);
      writeBytes(this.#bytes, 0, bytes, start, end);
      this.#shared = end - start;
      this.#shortest = end - start;
    }
    this.#shortest = Math.min(this.#shortest, end - start);
    const most = Math.min(this.#shared, this.#shortest);
    let shared = 0;
    while (shared < most && bytes[start + shared] === this.#bytes[shared]) shared += 1;
    this.#shared = shared;
    this.length = Math.max(0, Math.min(shared - SLACK_BYTES, this.#shortest - WINDOW_BYTES));
  }

  /** Tells whether `bytes[start, end)` begins with the stem. */
  begins(bytes: Uint8Array, start: number, end: number): boolean {
    const { length } = this;
    const stem = this.#bytes;
    if (end - start < length) return false;
    // From the end, where neighbours differ.
    for (let index = length - 1; index >= 0; index -= 1) {
      if (bytes[start + index] !== stem[index]) return false;
    }
    return true;
  }

  /** Returns the number of `bytes[start, end)`, which begins with the stem. */
  numberOf(bytes: Uint8Array, start: number, end: number): number {
    const at = start + this.length;
    if (at + WINDOW_BYTES <= end) {
      const high =
        ((bytes[at] as number) << 16) | ((bytes[at + 1] as number) << 8) | (bytes[at + 2] as number);
      const low =
        ((bytes[at + 3] as number) << 16) | ((bytes[at + 4] as number) << 8) | (bytes[at + 5] as number);
      return high * 0x100_0000 + low;
    }
    let number = 0;
    for (let index = at; index < at + WINDOW_BYTES; index += 1) {
      number = number * 0x100 + (index < end ? (bytes[index] as number) : 0);
    }
    return number;
  }
}
