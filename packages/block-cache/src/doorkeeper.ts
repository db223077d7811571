/**
 * Which keys were turned away lately: a value is let in when it is asked for the second time (the doorkeeper of TinyLFU; Einziger et al., 2017).
 *
 *     place of a key   [ the last key that came here | one that came here, by chance ]
 *
 * By the first alone, keys that share a place and come in turns would put each other out for ever.
 *
 * Invariants:
 * - A key that was never noted is never taken for one that was. One that comes twice in a row is known the second time.
 */
import { hash } from './key-table.ts';

const PLACES_MIN = 64;
/** One in so many keys is remembered for longer; a power of two. */
const CHANCES = 4;

/** See the module. */
export class Doorkeeper {
  #keys = new Float64Array(0);
  #knocks = 0;

  /** Notes a key, and tells whether it is one of those that are remembered: `count` of them, or up to four times as many. */
  knocks(key: number, count: number): boolean {
    const wanted = Math.max(2 * PLACES_MIN, count);
    if (this.#keys.length < wanted || this.#keys.length > 4 * wanted)
      this.#keys = new Float64Array(2 ** Math.ceil(Math.log2(wanted))).fill(Number.NaN);
    const keys = this.#keys;
    const place = hash(key) & (keys.length - 2);
    if (keys[place] === key || keys[place + 1] === key) return true;
    keys[place] = key;
    this.#knocks += 1;
    if ((hash(hash(this.#knocks) >>> 0) & (CHANCES - 1)) === 0) keys[place + 1] = key;
    return false;
  }
}
