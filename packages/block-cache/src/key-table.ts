/**
 * A hash table from integer keys to objects: open addressing, linear probing.
 *
 *     slot       0      1      2      3      4      5      6      7
 *     keys    [ NaN |  17  |  33  | NaN  | NaN  |  52  | NaN  | NaN ]    NaN: free
 *     values  [     |  A   |  B   |      |      |  C   |      |     ]
 *                      ^ 17 and 33 want slot 1: 33 went one further
 *
 * Cache keys exceed 31 bits, and a `Map` keeps such numbers as heap objects: its lookups take twice as long as
 * these or more (measured at 1,000 and at 100,000 keys).
 *
 * To grow, all keys have to move, which for a million takes a third of a second. So a large table is many small ones, chosen by
 * the high bits of the hash, and each grows by itself.
 *
 * Invariants:
 * - At most half of the slots are taken, so every probe ends at a free one.
 * - No free slot lies between a key's own slot and where it is: a removal shifts its followers back.
 */
import { filledArray } from '@clortho/base';

const SLOTS_MIN = 16;
/** A table of so many keys is divided, into as many parts as these bits of the hash tell apart. */
const UNDIVIDED_KEYS_MAX = 16_384;
const PART_BITS = 8;

/** A table of `size()` keys; see {@link keyTable}. */
export interface KeyTable<T> {
  size(): number;
  /** Returns what `key` maps to, or `undefined`. */
  get(key: number): T | undefined;
  /** Maps `key`, a number other than NaN, to `value`. */
  set(key: number, value: T): void;
  /** Removes `key` if it is there. */
  delete(key: number): void;
  /** Removes all keys and gives their memory back. */
  clear(): void;
}

/** Returns an empty table. It grows as needed and shrinks only when cleared. */
export function keyTable<T>(): KeyTable<T> {
  let parts = [new Slots<T>()];
  let size = 0;

  const partOf = (hashed: number): Slots<T> =>
    parts[(hashed >>> (32 - PART_BITS)) & (parts.length - 1)] as Slots<T>;

  const set = (key: number, value: T): boolean => {
    const hashed = hash(key);
    return partOf(hashed).set(key, hashed, value);
  };

  const divide = (): void => {
    const whole = parts[0] as Slots<T>;
    parts = Array.from({ length: 2 ** PART_BITS }, () => new Slots<T>());
    whole.forEach(set);
  };

  return {
    size: () => size,
    get(key) {
      const hashed = hash(key);
      return partOf(hashed).get(key, hashed);
    },
    set(key, value) {
      if (size === UNDIVIDED_KEYS_MAX && parts.length === 1) divide();
      if (set(key, value)) size += 1;
    },
    delete(key) {
      const hashed = hash(key);
      if (partOf(hashed).delete(key, hashed)) size -= 1;
    },
    clear() {
      size = 0;
      parts = [new Slots<T>()];
    },
  };
}

/** The slots of a table, or of a part of one. Keys come with their {@link hash}. */
class Slots<T> {
  #keys = new Float64Array(SLOTS_MIN).fill(Number.NaN);
  #values = filledArray<T | undefined>(SLOTS_MIN, undefined);
  #taken = 0;

  get(key: number, hashed: number): T | undefined {
    return this.#values[find(this.#keys, key, hashed)];
  }

  /** Tells whether the key is new. */
  set(key: number, hashed: number, value: T): boolean {
    const slot = find(this.#keys, key, hashed);
    const isNew = this.#keys[slot] !== key;
    this.#keys[slot] = key;
    this.#values[slot] = value;
    if (isNew) this.#taken += 1;
    if (2 * this.#taken > this.#keys.length) this.#grow();
    return isNew;
  }

  /** Tells whether the key was there. */
  delete(key: number, hashed: number): boolean {
    const keys = this.#keys;
    const values = this.#values;
    const mask = keys.length - 1;
    let hole = find(keys, key, hashed);
    if (keys[hole] !== key) return false;
    this.#taken -= 1;
    for (let slot = (hole + 1) & mask; ; slot = (slot + 1) & mask) {
      const follower = keys[slot] as number;
      if (Number.isNaN(follower)) break;
      // It may move back unless that would put it before its own slot (distances wrap around).
      const own = hash(follower) & mask;
      if (((slot - own) & mask) < ((slot - hole) & mask)) continue;
      keys[hole] = follower;
      values[hole] = values[slot];
      hole = slot;
    }
    keys[hole] = Number.NaN;
    values[hole] = undefined;
    return true;
  }

  forEach(visit: (key: number, value: T) => unknown): void {
    for (let slot = 0; slot < this.#keys.length; slot += 1) {
      const key = this.#keys[slot] as number;
      if (!Number.isNaN(key)) visit(key, this.#values[slot] as T);
    }
  }

  #grow(): void {
    const keys = new Float64Array(2 * this.#keys.length).fill(Number.NaN);
    const values = filledArray<T | undefined>(keys.length, undefined);
    this.forEach((key, value) => {
      const slot = find(keys, key, hash(key));
      keys[slot] = key;
      values[slot] = value;
    });
    this.#keys = keys;
    this.#values = values;
  }
}

/** Returns the slot that holds `key`, or the free one where it belongs. */
function find(keys: Float64Array, key: number, hashed: number): number {
  const mask = keys.length - 1;
  let slot = hashed & mask;
  for (let held = keys[slot] as number; held === held && held !== key; held = keys[slot] as number) {
    slot = (slot + 1) & mask;
  }
  return slot;
}

/** Returns 32 bits of a key. Both halves of its 53 count; the multiplication by 2^32 / phi spreads runs of consecutive keys. */
export function hash(key: number): number {
  const high = Math.floor(key / 0x1_0000_0000);
  const mixed = Math.imul((key >>> 0) ^ Math.imul(high, 0x85ebca6b), 0x9e3779b1);
  return mixed ^ (mixed >>> 15);
}
