/** The hashes of the distinct keys of a file, gathered while it is written: eight bytes per key. */
import { type Blank, blankOf, type Hash64, hashWords, unfilledMemory } from '@clortho/base';

/** 64-bit hashes as pairs of 32-bit halves. */
export interface HashPairs {
  readonly count: number;
  /** Hash i is `halves[2 * i]` (low) and `halves[2 * i + 1]` (high); there may be room for more behind them. */
  readonly halves: Uint32Array;
}

const HASHES_LEAST = 32;

/** A growing list of hashes. */
export class KeyHashes implements HashPairs {
  static #blank: Blank;
  count = 0;
  halves: Uint32Array;
  readonly #hash: Hash64 = { low: 0, high: 0 };

  /** Begins without any, and with room for so many: what is not used takes no memory, and growing copies all. */
  constructor(expected = 0) {
    if (!KeyHashes.#blank) KeyHashes.#blank = blankOf(KeyHashes, this);
    this.halves = new Uint32Array(unfilledMemory(8 * Math.max(HASHES_LEAST, expected)));
  }

  /** Hashes and appends the keys `bytes[start + offsets[i], start + offsets[i + 1])` for i in `[from, to)`. */
  addAll(bytes: DataView, start: number, offsets: Int32Array, from: number, to: number): void {
    const hash = this.#hash;
    let at = this.count * 2;
    const end = at + 2 * (to - from);
    this.halves = grownHalves(this.halves, end);
    const { halves } = this;
    for (let key = from; key < to; key += 1, at += 2) {
      hashWords(bytes, start + (offsets[key] as number), start + (offsets[key + 1] as number), hash);
      halves[at] = hash.low;
      halves[at + 1] = hash.high;
    }
    this.count = at / 2;
  }

  /** Appends hashes that were made elsewhere, as pairs of halves. */
  addPairs(pairs: Uint32Array): void {
    const at = this.count * 2;
    this.halves = grownHalves(this.halves, at + pairs.length);
    this.halves.set(pairs, at);
    this.count += pairs.length / 2;
  }

  /** Hashes and appends a key; the caller gives each key once. */
  add(bytes: DataView, start: number, end: number): void {
    const at = this.count * 2;
    this.halves = grownHalves(this.halves, at + 2);
    hashWords(bytes, start, end, this.#hash);
    this.halves[at] = this.#hash.low;
    this.halves[at + 1] = this.#hash.high;
    this.count += 1;
  }
}

function grownHalves(halves: Uint32Array, needed: number): Uint32Array {
  if (needed <= halves.length) return halves;
  const larger = new Uint32Array(Math.max(needed, 2 * halves.length));
  larger.set(halves);
  return larger;
}
