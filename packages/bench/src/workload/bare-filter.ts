/** A split-block Bloom filter of twelve bits for each key, as kernels have it: one array, and nothing checked. */

const LINE_BITS = 256;
const LINE_WORDS = 8;
const BITS_PER_KEY = 12;
const SALTS = [
  0x47b6137b, 0x44974d91, 0x8824ad5b, 0xa2b7289d, 0x705495c7, 0x2df1424b, 0x9efc4947, 0x5c6bfb31,
];

/** See the module. `low` and `high` are the halves of a hash. */
export class BareFilter {
  readonly #lines: number;
  readonly #words: Uint32Array;

  /** Has room for so many keys. */
  constructor(keys: number) {
    this.#lines = Math.ceil((keys * BITS_PER_KEY) / LINE_BITS);
    this.#words = new Uint32Array(this.#lines * LINE_WORDS);
  }

  /** Adds a key. */
  add(low: number, high: number): void {
    const words = this.#words;
    const at = this.#lineOf(high);
    (words[at] as number) |= 1 << (Math.imul(low, 0x47b6137b) >>> 27);
    (words[at + 1] as number) |= 1 << (Math.imul(low, 0x44974d91) >>> 27);
    (words[at + 2] as number) |= 1 << (Math.imul(low, 0x8824ad5b) >>> 27);
    (words[at + 3] as number) |= 1 << (Math.imul(low, 0xa2b7289d) >>> 27);
    (words[at + 4] as number) |= 1 << (Math.imul(low, 0x705495c7) >>> 27);
    (words[at + 5] as number) |= 1 << (Math.imul(low, 0x2df1424b) >>> 27);
    (words[at + 6] as number) |= 1 << (Math.imul(low, 0x9efc4947) >>> 27);
    (words[at + 7] as number) |= 1 << (Math.imul(low, 0x5c6bfb31) >>> 27);
  }

  /** Tells whether a key may have been added. */
  has(low: number, high: number): boolean {
    const at = this.#lineOf(high);
    for (let word = 0; word < LINE_WORDS; word += 1) {
      const bit = Math.imul(low, SALTS[word] as number) >>> 27;
      if ((((this.#words[at + word] as number) >>> bit) & 1) === 0) return false;
    }
    return true;
  }

  #lineOf(high: number): number {
    return Math.floor((high * this.#lines) / 2 ** 32) * LINE_WORDS;
  }
}
