/**
 * The blocks that the inputs of a merge stand in: what choosing rows looks at while it stays within them.
 *
 *     lane 0   block  [ b e h k m ]     row 1     limit 4
 *     lane 1   block  [ c f x y z ]     row 0     limit 2: a row that is not wanted follows
 */
import { compareSlices, emptyArray } from '@clortho/base';
import type { Block } from '../block/block.ts';
import type { BlockCursor } from './block-cursor.ts';
import type { KeyStem } from './key-stem.ts';

/** One lane per input; fields are arrays by input, for reading and, but for the rows, not for writing. */
export class BlockLanes {
  readonly blocks: (Block | undefined)[] = emptyArray();
  /** The row that each input has come to. */
  readonly rows: Int32Array;
  /** The first row that is not to be chosen: behind it there may be something of its key. */
  readonly limits: Int32Array;
  readonly #stem: KeyStem;
  /** Whether all rows of the block, from the one on where it was entered, have the stem. */
  readonly #haveStem: boolean[] = emptyArray();

  /** Creates lanes without blocks, for numbers by `stem`. */
  constructor(inputs: number, stem: KeyStem) {
    this.rows = new Int32Array(inputs);
    this.limits = new Int32Array(inputs);
    this.#stem = stem;
  }

  /** Puts an input where its cursor stands. Rows are wanted `below` a key; `hasStem`: its current key is known to have the stem. */
  enter(input: number, cursor: BlockCursor, hasStem: boolean, below: Uint8Array | undefined): void {
    const { row, rowEnd } = cursor;
    const block = cursor.block as Block;
    this.blocks[input] = block;
    this.rows[input] = row;
    this.#haveStem[input] = hasStem && block.shared >= this.#stem.length;
    const last = rowEnd - 1;
    this.limits[input] =
      below === undefined || isBelow(block, last, below)
        ? last
        : Math.min(last, block.lowerBound(below, Number.POSITIVE_INFINITY));
  }

  /** Takes an input out of the race. */
  leave(input: number): void {
    this.blocks[input] = undefined;
    this.limits[input] = -1;
    this.#haveStem[input] = false;
  }

  /** Returns the number of a row of an input's block, at or behind the one that it has come to; infinity if it has not the stem. */
  numberAt(input: number, row: number): number {
    const stem = this.#stem;
    const block = this.blocks[input] as Block;
    const start = block.keyStartAt(row);
    const end = block.keyStartAt(row + 1);
    return this.#haveStem[input] === true || stem.begins(block.keyBytes, start, end)
      ? stem.numberOf(block.keyBytes, start, end)
      : Number.POSITIVE_INFINITY;
  }

  /** Compares the keys of a row and of the one that an input has come to. */
  compareKey(block: Block, row: number, input: number): number {
    const other = this.blocks[input] as Block;
    const otherRow = this.rows[input] as number;
    return compareSlices(
      block.keyBytes,
      block.keyStartAt(row),
      block.keyStartAt(row + 1),
      other.keyBytes,
      other.keyStartAt(otherRow),
      other.keyStartAt(otherRow + 1),
    );
  }

  /** Tells whether the row that one input has come to sorts before that of another. */
  isBefore(left: number, right: number): boolean {
    const a = this.blocks[left];
    const b = this.blocks[right];
    if (a === undefined || b === undefined) return a !== undefined || (b === undefined && left < right);
    const leftRow = this.rows[left] as number;
    const order =
      this.compareKey(a, leftRow, right) ||
      b.timestampAt(this.rows[right] as number) - a.timestampAt(leftRow) ||
      left - right;
    return order < 0;
  }
}

function isBelow(block: Block, row: number, key: Uint8Array): boolean {
  return (
    compareSlices(block.keyBytes, block.keyStartAt(row), block.keyStartAt(row + 1), key, 0, key.length) < 0
  );
}
