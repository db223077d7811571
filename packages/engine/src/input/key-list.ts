/** The keys of a call that looks at them only later, checked and copied back to back: an array for each takes ten times as long. */
import { type Blank, blankOf, emptyArray, writeBytes } from '@clortho/base';
import type { Bytes } from '../api.ts';
import { keyBytes } from './bytes.ts';

/** Keys lie in pieces of memory of about this size, or of their own. */
const PIECE_BYTES_MAX = 64 * 1024;

/** See the module. */
export class KeyList implements Iterable<Uint8Array> {
  static #blank: Blank;
  readonly length: number;
  readonly #pieces = emptyArray<Uint8Array>();
  /** A key that does not fit behind the one before begins the next piece. */
  readonly #lengths: Uint32Array;

  /**
   * Copies the keys.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` as {@link keyBytes} does.
   */
  constructor(keys: readonly Bytes[]) {
    if (!KeyList.#blank) KeyList.#blank = blankOf(KeyList, this);
    this.length = keys.length;
    this.#lengths = new Uint32Array(keys.length);
    let piece = new Uint8Array(0);
    let end = 0;
    this.#pieces.push(piece);
    for (let place = 0; place < this.length; place += 1) {
      const key = keyBytes(keys[place] as Bytes);
      if (end + key.length > piece.length) {
        const expected = Math.min(PIECE_BYTES_MAX, 2 * key.length * (this.length - place));
        piece = new Uint8Array(Math.max(key.length, expected));
        end = 0;
        this.#pieces.push(piece);
      }
      writeBytes(piece, end, key, 0, key.length);
      end += key.length;
      this.#lengths[place] = key.length;
    }
  }

  /** Yields the keys in their order, as views that nobody may change. */
  *[Symbol.iterator](): Generator<Uint8Array, void, undefined> {
    let next = 1;
    let piece = this.#pieces[0] as Uint8Array;
    let end = 0;
    for (const length of this.#lengths) {
      if (end + length > piece.length) {
        piece = this.#pieces[next++] as Uint8Array;
        end = 0;
      }
      end += length;
      yield piece.subarray(end - length, end);
    }
  }
}
