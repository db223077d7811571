/**
 * The last keys that were read and not known: a row takes the place of others when it is missed the second time.
 *
 *     place by half of the hash   [ the other half, of the last key that came here | of one that came here, by chance ]
 *
 * By the first alone, keys that share a place and come in turns would put each other out for ever. Blocks have a doorkeeper of the same kind.
 */

/** For so many bytes of rows it is remembered of one key that it was missed, in 4 bytes. */
const BYTES_PER_KEY = 128;
/** So many go with the largest cache of rows that there is. */
const KEYS_MAX = 2 ** 23;

/** See the module. */
export class MissedKeys {
  readonly #keys: Int32Array;
  /** The state of a linear congruential generator. */
  #chance = 0;

  /** Remembers none yet, beside so many bytes of rows. */
  constructor(rowBytes: number) {
    const count = Math.min(KEYS_MAX, Math.max(2, rowBytes / BYTES_PER_KEY));
    this.#keys = new Int32Array(2 ** Math.floor(Math.log2(count)));
  }

  /** Notes a key by the halves of its hash, and tells whether it is one of those that are remembered. */
  knocks(low: number, high: number): boolean {
    const keys = this.#keys;
    const place = low & (keys.length - 2);
    if (keys[place] === (high | 0) || keys[place + 1] === (high | 0)) return true;
    keys[place] = high;
    this.#chance = (Math.imul(this.#chance, 1_664_525) + 1_013_904_223) | 0;
    // One in four.
    if (this.#chance >>> 30 === 0) keys[place + 1] = high;
    return false;
  }
}
