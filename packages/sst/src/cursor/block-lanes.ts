/**
 * The blocks that the inputs of a merge stand in: what choosing rows looks at while it stays within them.
 *
 *     lane 0   block  [ b e h k m ]     row 1     limit 4
 *     lane 1   block  [ c f x y z ]     row 0     limit 2: a row that is not wanted follows
 *
 * Invariant: an input is entered when it is first looked at. Of a thousand, a few rows concern a few.
 */
import { type Blank, blankOf, compareSlices, filledArray } from '@clortho/base';
import type { Block } from '../block/block.ts';
import { ROW, type Step } from '../row.ts';
import type { BlockCursor } from './block-cursor.ts';
import type { KeyStem } from './key-stem.ts';

const NOT_ENTERED = -1;

/** One lane per input; fields are arrays by input, for reading and, but for the rows, not for writing. */
export class BlockLanes {
  static #blank: Blank;
  readonly blocks: (Block | undefined)[];
  /** The row that each input has come to. */
  readonly rows: Int32Array;
  /** The first row that is not to be chosen: behind it there may be something of its key. */
  readonly limits: Int32Array;
  readonly #cursors: readonly BlockCursor[];
  readonly #steps: readonly Step[];
  readonly #numbers: Float64Array;
  readonly #stem: KeyStem;
  /** Whether all rows of the block, from the one on where it was entered, have the stem. */
  readonly #haveStem: boolean[];
  /** The inputs that were entered since {@link begin}, and how many. The row of all others is NOT_ENTERED. */
  readonly #entered: Int32Array;
  #enteredCount = 0;
  #below: Uint8Array | undefined;

  /** Creates lanes for the inputs of a merge; borrows what the merge knows of them. */
  constructor(cursors: readonly BlockCursor[], steps: readonly Step[], numbers: Float64Array, stem: KeyStem) {
    if (!BlockLanes.#blank) BlockLanes.#blank = blankOf(BlockLanes, this);
    this.blocks = filledArray<Block | undefined>(cursors.length, undefined);
    this.rows = new Int32Array(cursors.length).fill(NOT_ENTERED);
    this.limits = new Int32Array(cursors.length);
    this.#cursors = cursors;
    this.#steps = steps;
    this.#numbers = numbers;
    this.#stem = stem;
    this.#haveStem = filledArray(cursors.length, false);
    this.#entered = new Int32Array(cursors.length);
  }

  /** Begins to choose rows `below` a key. */
  begin(below: Uint8Array | undefined): void {
    this.#below = below;
  }

  /** Puts an input where its cursor stands, unless it was entered already. */
  enter(input: number): void {
    if (this.rows[input] === NOT_ENTERED) this.#enter(input);
  }

  /** Moves the cursors to where their inputs have come. */
  end(): void {
    while (this.#enteredCount > 0) {
      this.#enteredCount -= 1;
      const input = this.#entered[this.#enteredCount] as number;
      const cursor = this.#cursors[input] as BlockCursor;
      const row = this.rows[input] as number;
      if (this.blocks[input] !== undefined && cursor.row !== row) cursor.moveTo(row);
      this.blocks[input] = undefined;
      this.rows[input] = NOT_ENTERED;
    }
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
    this.enter(input);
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
    this.enter(left);
    this.enter(right);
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

  #enter(input: number): void {
    this.#entered[this.#enteredCount] = input;
    this.#enteredCount += 1;
    this.rows[input] = 0;
    this.limits[input] = 0;
    if (this.#steps[input] !== ROW) return;
    const cursor = this.#cursors[input] as BlockCursor;
    const block = cursor.block as Block;
    const below = this.#below;
    const last = cursor.rowEnd - 1;
    this.blocks[input] = block;
    this.rows[input] = cursor.row;
    this.#haveStem[input] = Number.isFinite(this.#numbers[input]) && block.shared >= this.#stem.length;
    this.limits[input] =
      below === undefined || isBelow(block, last, below)
        ? last
        : Math.min(last, block.lowerBound(below, Number.POSITIVE_INFINITY));
  }
}

function isBelow(block: Block, row: number, key: Uint8Array): boolean {
  return (
    compareSlices(block.keyBytes, block.keyStartAt(row), block.keyStartAt(row + 1), key, 0, key.length) < 0
  );
}
