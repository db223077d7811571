/**
 * Clortho's writes and merges with reads that search nothing: all rows lie in one hash table, each in its slot, so that a read is a hash,
 * one place of memory and a copy. No block is read: it is a store in memory that has sorted files as its log.
 */
import { type Hash64, hashBytes, writeBytes } from '@clortho/base';
import { KEY_BYTES } from '../../workload/rows.ts';
import type { Driver, Opening, Value } from '../driver.ts';
import { openClortho } from '../drivers/clortho.ts';
import { ownValue } from './own-value.ts';

/** Two lines of a processor's cache. */
const SLOT_BYTES = 128;

/** Opens it. The table has the rows that were there before, and is not even told of writes; other keys are left to the store. */
export async function openHashedReads(opening: Opening): Promise<Driver> {
  const driver = await openClortho(opening);
  let count = 0;
  await driver.scan(() => {
    count += 1;
  });
  const rows = new HashedRows(count);
  await driver.scan((key, value) => rows.set(key as Uint8Array, value));
  return { ...driver, read: (key) => rows.get(key as Uint8Array) ?? driver.get(key) };
}

/** Open addressing, at most half full; no key begins with a zero. */
class HashedRows {
  readonly #hash: Hash64 = { low: 0, high: 0 };
  readonly #mask: number;
  readonly #bytes: Uint8Array;
  readonly #words: DataView;

  constructor(rows: number) {
    const slots = 2 ** Math.ceil(Math.log2(2 * rows + 1));
    this.#mask = slots - 1;
    this.#bytes = new Uint8Array(slots * SLOT_BYTES);
    this.#words = new DataView(this.#bytes.buffer);
  }

  set(key: Uint8Array, value: Uint8Array): void {
    const start = this.#startOf(key);
    writeBytes(this.#bytes, start, key, 0, KEY_BYTES);
    this.#bytes.set(value, start + KEY_BYTES);
  }

  get(key: Uint8Array): Value {
    const start = this.#startOf(key);
    return this.#bytes[start] === 0 ? undefined : ownValue(this.#words, start + KEY_BYTES);
  }

  /** Returns where the slot of a key begins, or the free one where it belongs. */
  #startOf(key: Uint8Array): number {
    const bytes = this.#bytes;
    hashBytes(key, 0, KEY_BYTES, this.#hash);
    for (let slot = this.#hash.low & this.#mask; ; slot = (slot + 1) & this.#mask) {
      const start = slot * SLOT_BYTES;
      let at = KEY_BYTES - 1;
      while (at >= 0 && bytes[start + at] === key[at]) at -= 1;
      if (at < 0 || bytes[start] === 0) return start;
    }
  }
}
