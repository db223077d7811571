/**
 * Which keys were turned away lately: a value is let in when it is asked for the second time (the doorkeeper of TinyLFU; Einziger et al., 2017).
 *
 * Invariants:
 * - A key that was never noted is never taken for one that was.
 */
import { hash } from './key-table.ts';

const SLOTS_MIN = 64;

/** Remembers one key in each slot, until another one takes it. */
export class Doorkeeper {
  #keys = new Float64Array(0);

  /** Notes a key, and tells whether it is among the last ones before: about `window` of them, and up to twice as many. */
  knocks(key: number, window: number): boolean {
    const wanted = Math.max(SLOTS_MIN, window);
    if (this.#keys.length < wanted || this.#keys.length > 4 * wanted)
      this.#keys = new Float64Array(2 ** Math.ceil(Math.log2(wanted))).fill(Number.NaN);
    const keys = this.#keys;
    const slot = hash(key) & (keys.length - 1);
    const isAgain = keys[slot] === key;
    keys[slot] = key;
    return isAgain;
  }
}
