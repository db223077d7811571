/**
 * The best index that decoded blocks can have: a hash table says of every row where its key and its value lie.
 *
 *     slot   [ half of the hash, made odd | block | where the key starts | where the value does ]
 *
 * Invariants:
 * - It has the keys that it began with, and takes no others: it is at most half full.
 * - A slot points into the newest file that it was told of and that has the key; blocks of files that were merged away are let go of.
 */
import { type Hash64, hashBytes } from '@clortho/base';
import type { Block } from '@clortho/sst';
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Value } from '../driver.ts';
import { ownValue } from './own-value.ts';

const SLOT_WORDS = 4;
const NO_KEYS = new Uint8Array(0);
const NO_VALUES = new DataView(NO_KEYS.buffer);

/** See the module. */
export class Places {
  /** Bytes that are read only to have key and value fetched at the same time. */
  fetched = 0;
  readonly #hash: Hash64 = { low: 0, high: 0 };
  readonly #slots: Int32Array;
  /** Of each block: its keys, its values, and the run that it belongs to. */
  readonly #keys: Uint8Array[] = [];
  readonly #values: DataView[] = [];
  readonly #runs: number[] = [];
  /** Which blocks a run has. */
  readonly #blocks = new Map<number, readonly number[]>();
  readonly #free: number[] = [];

  /** Begins with the blocks of the oldest run, 0. */
  constructor(blocks: readonly Block[]) {
    const rows = blocks.reduce((sum, block) => sum + block.rows, 0);
    this.#slots = new Int32Array(SLOT_WORDS * 2 ** Math.ceil(Math.log2(2 * rows + 1)));
    for (const block of blocks) this.#point(block, 0);
  }

  /** Returns a copy of the value of a key; `undefined` says nothing. */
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

  /** Takes in the blocks of a run, in place of the runs that it was merged from. */
  tell(blocks: readonly Block[], run: number, merged: readonly number[]): void {
    const added = blocks.map((block) => this.#point(block, run));
    for (const gone of merged) {
      for (const number of this.#blocks.get(gone) ?? []) {
        this.#keys[number] = NO_KEYS;
        this.#values[number] = NO_VALUES;
        this.#free.push(number);
      }
      this.#blocks.delete(gone);
    }
    this.#blocks.set(run, added);
  }

  /** Lets the slots of its rows point into a block, but for those of newer runs. Returns its number. */
  #point(block: Block, run: number): number {
    const slots = this.#slots;
    const number = this.#free.pop() ?? this.#runs.length;
    this.#keys[number] = block.keyBytes;
    this.#values[number] = block.valueWords;
    this.#runs[number] = run;
    for (let row = 0; row < block.rows; row += 1) {
      const keyStart = block.keyStartAt(row);
      const at = this.#slotOf(block.keyBytes, keyStart);
      if (slots[at] === 0 ? run > 0 : (this.#runs[slots[at + 1] as number] as number) > run) continue;
      slots[at] = this.#hash.high | 1;
      slots[at + 1] = number;
      slots[at + 2] = keyStart;
      slots[at + 3] = block.valueStartAt(row);
    }
    return number;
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
