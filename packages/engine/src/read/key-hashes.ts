/** The hashes of keys that are read one after the other: made once, to prefetch by and to look up by. */
import { type Blank, blankOf, type Hash64, hashBytes, hashMany } from '@clortho/base';

/** See the module. */
export class KeyHashes {
  static #blank: Blank;
  /** Of each key the low half, then the high one. */
  readonly halves: Int32Array;
  readonly #hash: Hash64 = { low: 0, high: 0 };

  /** Has room for so many keys. */
  constructor(count: number) {
    if (!KeyHashes.#blank) KeyHashes.#blank = blankOf(KeyHashes, this);
    this.halves = new Int32Array(2 * count);
  }

  /** Takes in the key of a place. */
  set(place: number, key: Uint8Array): void {
    hashBytes(key, 0, key.length, this.#hash);
    this.halves[2 * place] = this.#hash.low;
    this.halves[2 * place + 1] = this.#hash.high;
  }

  /** Notes where the key of a place lies, for {@link KeyHashes.hashSlices}: until then it has no hash. */
  setSlice(place: number, start: number, end: number): void {
    this.halves[2 * place] = start;
    this.halves[2 * place + 1] = end - start;
  }

  /** Takes in the keys of the first `count` places, which are slices of `words`. */
  hashSlices(words: DataView, count: number): void {
    hashMany(words, this.halves, count);
  }

  /** Returns the low half of the hash of the key of a place, with a sign, … */
  lowAt(place: number): number {
    return this.halves[2 * place] as number;
  }

  /** … and the high one. */
  highAt(place: number): number {
    return this.halves[2 * place + 1] as number;
  }

  /** Returns the hash of the key of a place, until the next call. */
  at(place: number): Hash64 {
    const hash = this.#hash;
    hash.low = this.lowAt(place) >>> 0;
    hash.high = this.highAt(place) >>> 0;
    return hash;
  }
}
