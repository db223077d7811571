/** The hashes of keys that are read one after the other: made once, to prefetch by and to look up by. */
import { type Blank, blankOf, type Hash64, hashBytes, hashWords } from '@clortho/base';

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
    this.#keep(place);
  }

  /** The same for the key `words[start, end)`, and faster. */
  setWords(place: number, words: DataView, start: number, end: number): void {
    hashWords(words, start, end, this.#hash);
    this.#keep(place);
  }

  /** Returns the hash of the key of a place, until the next call. */
  at(place: number): Hash64 {
    const hash = this.#hash;
    hash.low = (this.halves[2 * place] as number) >>> 0;
    hash.high = (this.halves[2 * place + 1] as number) >>> 0;
    return hash;
  }

  #keep(place: number): void {
    this.halves[2 * place] = this.#hash.low;
    this.halves[2 * place + 1] = this.#hash.high;
  }
}
