/**
 * Clortho's writes and merges with the best index that decoded blocks can have: a hash table says of every row where its key and its value
 * lie. It is complete from the start, no merge makes it stale, and no engine stands before it.
 */
import { type Hash64, hashBytes } from '@clortho/base';
import type { Block } from '@clortho/sst';
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Driver, Opening, Value } from '../driver.ts';
import { openClortho } from '../drivers/clortho.ts';
import { decodedFile } from './decoded-file.ts';
import { openMergedCommits } from './merged-commits.ts';
import { ownValue } from './own-value.ts';

/** Half of the hash, which is made odd; the block; where the key starts; where the value does. */
const SLOT_WORDS = 4;

/** Opens it. The blocks have the rows that were there before; other keys are left to the store. */
export async function openIndexedReads(opening: Opening): Promise<Driver> {
  const driver = await openClortho(opening);
  const places = new Places((await decodedFile(driver)).blocks);
  return { ...driver, read: (key) => places.get(key as Uint8Array) ?? driver.read?.(key) };
}

/** Opens the same index over the least of commits and merges: both halves of a store at their best. */
export async function openIndexedCommits(opening: Opening): Promise<Driver> {
  const driver = await openMergedCommits(opening);
  const places = new Places((await decodedFile(driver)).blocks);
  return { ...driver, get: (key) => places.get(key as Uint8Array) ?? driver.get(key) };
}

/** Open addressing, at most half full. */
class Places {
  /** Bytes that are read only to have key and value fetched at the same time. */
  fetched = 0;
  readonly #hash: Hash64 = { low: 0, high: 0 };
  readonly #slots: Int32Array;
  readonly #keys: readonly Uint8Array[];
  readonly #values: readonly DataView[];

  constructor(blocks: readonly Block[]) {
    const rows = blocks.reduce((sum, block) => sum + block.rows, 0);
    this.#slots = new Int32Array(SLOT_WORDS * 2 ** Math.ceil(Math.log2(2 * rows + 1)));
    this.#keys = blocks.map(({ keyBytes }) => keyBytes);
    this.#values = blocks.map(({ valueWords }) => valueWords);
    for (const [ordinal, block] of blocks.entries()) {
      for (let row = 0; row < block.rows; row += 1) {
        const at = this.#slotOf(block.keyBytes, block.keyStartAt(row));
        this.#slots.set([this.#hash.high | 1, ordinal, block.keyStartAt(row), block.valueStartAt(row)], at);
      }
    }
  }

  get(key: Uint8Array): Value {
    const slots = this.#slots;
    const at = this.#slotOf(key, 0);
    if (slots[at] === 0) return undefined;
    const keys = this.#keys[slots[at + 1] as number] as Uint8Array;
    const values = this.#values[slots[at + 1] as number] as DataView;
    const keyStart = slots[at + 2] as number;
    const start = slots[at + 3] as number;
    this.fetched =
      (keys[keyStart] as number) + values.getUint8(start) + values.getUint8(start + VALUE_BYTES - 1);
    for (let index = 0; index < KEY_BYTES; index += 1)
      if (keys[keyStart + index] !== key[index]) return undefined;
    return ownValue(values, start);
  }

  /** Returns where the slot with the hash of a key begins, or the free one where it belongs. */
  #slotOf(bytes: Uint8Array, start: number): number {
    const slots = this.#slots;
    hashBytes(bytes, start, start + KEY_BYTES, this.#hash);
    const mask = slots.length - SLOT_WORDS;
    let at = this.#hash.low & mask;
    while (slots[at] !== 0 && slots[at] !== (this.#hash.high | 1)) at = (at + SLOT_WORDS) & mask;
    return at;
  }
}
