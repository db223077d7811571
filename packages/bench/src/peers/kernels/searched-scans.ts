/**
 * The least that a short scan of sorted files needs, where rows belong to their caller and come by `for await`: one search in one file
 * whose blocks are all decoded, one copy, and a promise and two views for each row. There is no engine: no options, no view, no other run,
 * no budget, no timestamps, and nothing that could end a scan early.
 */
import { Slabs } from '@clortho/base';
import { type Block, ROW, type SstCursor } from '@clortho/sst';
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Driver, Opening } from '../driver.ts';
import { openClortho } from '../drivers/clortho.ts';
import { decodedFile } from './decoded-file.ts';

const slabs = new Slabs(64 * 1024);

/** Opens it. Short scans read the rows that were there before; all else is left to the store. */
export async function openSearchedScans(opening: Opening): Promise<Driver> {
  const driver = await openClortho(opening);
  const cursor = (await decodedFile(driver)).sst.cursor();
  return {
    ...driver,
    async scanFrom(from, count, visit) {
      for await (const { key, value } of new CopiedRows(cursor, from as Uint8Array, count)) visit(key, value);
    },
  };
}

/** Rows from a key on, as many as fit into a slab at most: their keys back to back, then their values. */
class CopiedRows {
  readonly #memory: ArrayBuffer;
  readonly #keys: number;
  readonly #values: number;
  #length = 0;
  #row = 0;

  constructor(cursor: SstCursor, from: Uint8Array, count: number) {
    this.#keys = slabs.cut(count * (KEY_BYTES + VALUE_BYTES));
    this.#values = this.#keys + count * KEY_BYTES;
    this.#memory = slabs.memory;
    for (let step = cursor.seek(from); step === ROW; step = cursor.nextBlock()) {
      const rows = Math.min(cursor.rowEnd - cursor.row, count - this.#length);
      const { keyBytes, valueBytes } = cursor.block as Block;
      const keys = keyBytes.subarray(cursor.keyStart, cursor.keyStart + rows * KEY_BYTES);
      const values = valueBytes.subarray(cursor.valueStart, cursor.valueStart + rows * VALUE_BYTES);
      slabs.bytes.set(keys, this.#keys + this.#length * KEY_BYTES);
      slabs.bytes.set(values, this.#values + this.#length * VALUE_BYTES);
      this.#length += rows;
      if (this.#length === count) break;
    }
  }

  next(): Promise<IteratorResult<{ key: Uint8Array; value: Uint8Array }, undefined>> {
    if (this.#row === this.#length) return Promise.resolve({ value: undefined, done: true });
    const row = this.#row++;
    const key = new Uint8Array(this.#memory, this.#keys + row * KEY_BYTES, KEY_BYTES);
    const value = new Uint8Array(this.#memory, this.#values + row * VALUE_BYTES, VALUE_BYTES);
    return Promise.resolve({ value: { key, value }, done: false });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}
