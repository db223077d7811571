/**
 * One cursor over many: their rows in one order, by a tree of losers.
 *
 *               winner 2
 *                  |
 *              [loser 0]            each inner node keeps the input that lost there; after the winner moves, only
 *              /        \           the path from its leaf to the root is played again: log2(inputs) comparisons
 *        [loser 1]    [loser 3]
 *         /    \       /    \
 *        0      1     2      3      inputs
 *
 * Invariants:
 * - Order: key ascending, timestamp descending, then earlier input first; backward moves give exactly the reverse.
 * - Forward moves follow `seekFirst` and `seek`, backward moves `seekLast` and `seekBefore`; to turn, seek.
 * - Only a seek, and a new stem, take time for every input. A stem that has not lasted as long as it took to find is followed by a shorter one.
 * - Nothing is compared while an input is blocked: the order of its rows is not known.
 *
 * Most comparisons are of two numbers; see key-stem.ts. When the tree is built, a stem is found. A key without it is beyond all that
 * have it: infinity. When the winner is beyond, so is everyone, and the tree is built again with a new stem. So it is
 * after a thousand rows or so, for keys may have come to share more.
 */
import { allEnded, type Blank, blankOf, compareSlices, invariant, throwIfAborted } from '@clortho/base';
import type { Block } from '../block/block.ts';
import type { ChosenRows } from '../block/chosen-rows.ts';
import { BLOCKED, END, ROW, type RowCursor, type RowKind, type Step } from '../row.ts';
import type { BlockCursor } from './block-cursor.ts';
import { BlockLanes } from './block-lanes.ts';
import { emptyCursor } from './empty-cursor.ts';
import { KeyStem } from './key-stem.ts';

/** Returns what to wait for if others are to run before more is done, else `undefined`. It never fails, and need not be waited for. */
export type Turn = () => Promise<void> | undefined;

type Seek = (input: RowCursor) => Step;

/** A seek of an input may decode a block. */
const SEEKS_PER_LOOK = 16;
const LOADS_MAX = 64;
/** To build the tree takes about as long as so many moves, and one more for so many inputs. */
const BUILD_MOVES = 8;
const INPUTS_PER_MOVE = 16;
/** A stem lasts so many times as long at most: by then a longer one may do. */
const STEM_BUILDS_MAX = 128;

const seekFirst: Seek = (input) => input.seekFirst();
const seekLast: Seek = (input) => input.seekLast();

/** Merges sorted cursors; see {@link RowCursor} for the moves. The inputs must not be moved by others meanwhile. */
export class MergingCursor<Input extends RowCursor = RowCursor> implements RowCursor {
  static #blank: Blank;
  bytesPassed = 0;
  readonly #cursors: readonly Input[];
  /** Where each input stands. */
  readonly #steps: Step[];
  /** The number of each input's key; infinity for one that has ended. */
  readonly #numbers: Float64Array;
  /** `tree[0]` is the winner, `tree[node]` the loser of that node; -1 while the tree is built. */
  readonly #tree: Int32Array;
  readonly #stem: KeyStem = new KeyStem();
  readonly #turn: Turn | undefined;
  #lanes: BlockLanes | undefined;
  /** The last seek, and the first input that has yet to make it. */
  #seek: Seek = seekFirst;
  #unsought: number;
  #forward = true;
  /** Whether the last move was blocked, and whether it has to build the tree anew. */
  #waiting = false;
  #rebuild = false;
  /** Since the tree was built. */
  #moves = 0;
  readonly #buildMoves: number;
  #source = 0;
  #current: Input;

  /**
   * Merges `inputs`, of which there may be none. They may stand anywhere: begin with a seek. Where they are many, `turn` is asked in between: if it
   * says so, a seek is BLOCKED, and {@link load} goes on with it after the wait.
   */
  constructor(inputs: readonly Input[], turn?: Turn) {
    if (!MergingCursor.#blank) MergingCursor.#blank = blankOf(MergingCursor, this);
    const cursors = inputs.length > 0 ? inputs : [emptyCursor as Input];
    this.#cursors = cursors;
    this.#turn = turn;
    this.#buildMoves = BUILD_MOVES + Math.floor(cursors.length / INPUTS_PER_MOVE);
    this.#unsought = cursors.length;
    this.#steps = cursors.map(() => END);
    this.#numbers = new Float64Array(cursors.length);
    this.#tree = new Int32Array(cursors.length);
    this.#current = cursors[0] as Input;
  }

  /** The index of the input that the current row comes from. */
  get source(): number {
    return this.#source;
  }
  /** The input that the current row comes from. */
  get current(): Input {
    return this.#current;
  }
  /** What the last move came to. */
  get step(): Step {
    if (this.#waiting) return BLOCKED;
    return this.#steps[this.#source] === ROW ? ROW : END;
  }
  get keyBytes(): Uint8Array {
    return this.#current.keyBytes;
  }
  get keyStart(): number {
    return this.#current.keyStart;
  }
  get keyEnd(): number {
    return this.#current.keyEnd;
  }
  get timestamp(): number {
    return this.#current.timestamp;
  }
  get endTimestamp(): number {
    return this.#current.endTimestamp;
  }
  get kind(): RowKind {
    return this.#current.kind;
  }
  get valueBytes(): Uint8Array {
    return this.#current.valueBytes;
  }
  get valueStart(): number {
    return this.#current.valueStart;
  }
  get valueEnd(): number {
    return this.#current.valueEnd;
  }

  seekFirst(): Step {
    return this.#begin(true, seekFirst);
  }

  seekLast(): Step {
    return this.#begin(false, seekLast);
  }

  seek(key: Uint8Array, timestamp?: number): Step {
    return this.#begin(true, (input) => input.seek(key, timestamp));
  }

  seekBefore(key: Uint8Array): Step {
    return this.#begin(false, (input) => input.seekBefore(key));
  }

  next(asOf?: number): Step {
    invariant(this.#forward, 'a merging cursor moves on only after a forward seek');
    if (this.#waiting) return BLOCKED;
    const input = this.#source;
    if (this.#steps[input] !== ROW) return END;
    this.#steps[input] = this.#current.next(asOf);
    if (asOf !== undefined) this.bytesPassed = this.#current.bytesPassed ?? 0;
    return this.#settle();
  }

  previous(asOf?: number): Step {
    invariant(!this.#forward, 'a merging cursor moves back only after a backward seek');
    if (this.#waiting) return BLOCKED;
    const input = this.#source;
    if (this.#steps[input] !== ROW) return END;
    this.#steps[input] = this.#current.previous(asOf);
    if (asOf !== undefined) this.bytesPassed = this.#current.bytesPassed ?? 0;
    return this.#settle();
  }

  /**
   * Returns how many of the next `count` rows of the current input, which are in its block, come before the keys of all other inputs: from the current row on, in
   * the direction of the moves. With {@link moveTo}, this merges by the stretch: where one input has most rows, most are not compared.
   */
  lead(this: MergingCursor<BlockCursor>, count: number): number {
    const second = this.#runnerUp();
    if (second < 0 || this.#steps[second] !== ROW) return count;
    const { block, row } = this.#current;
    const { keyBytes, keyStart, keyEnd } = this.#at(second);
    return (block as Block).countShortOf(row, count, this.#forward ? 1 : -1, keyBytes, keyStart, keyEnd);
  }

  /** Moves on to another row of the current input's block, past rows that are in the {@link lead}. */
  moveTo(this: MergingCursor<BlockCursor>, row: number): Step {
    const input = this.#current;
    this.#moves += Math.abs(row - input.row) - 1;
    this.#steps[this.#source] = input.moveTo(row);
    return this.#settle();
  }

  /**
   * Adds rows to `chosen`, from the current one on, and moves on behind them: for as long as each is alone of its key, they
   * lie in the blocks at hand, and there is room. The last row of a block is not chosen: what follows it is not known. With
   * `asOf` rows are puts that are visible then ({@link Block.isPutAt}), with `below` they have keys below it. No row of the current key may have been
   * passed before.
   */
  chooseLone(
    this: MergingCursor<BlockCursor>,
    chosen: ChosenRows,
    asOf: number | undefined,
    below: Uint8Array | undefined,
  ): void {
    invariant(this.#forward, 'a merging cursor moves on only after a forward seek');
    if (this.#waiting || this.#steps[this.#source] !== ROW) return;
    const numbers = this.#numbers;
    const tree = this.#tree;
    const inputs = this.#cursors.length;
    this.#lanes ??= new BlockLanes(this.#cursors, this.#steps, numbers, this.#stem);
    const lanes = this.#lanes;
    lanes.begin(below);
    const { blocks, rows, limits } = lanes;
    const chosenBefore = chosen.length;
    let winner = this.#source;
    while (chosen.hasRoom) {
      lanes.enter(winner);
      const row = rows[winner] as number;
      const number = numbers[winner] as number;
      if (row >= (limits[winner] as number) || number === Number.POSITIVE_INFINITY) break;
      const block = blocks[winner] as Block;
      if (asOf !== undefined && !block.isPutAt(row, asOf, -1)) break;
      rows[winner] = row + 1;
      numbers[winner] = lanes.numberAt(winner, row + 1);
      let best = winner;
      for (let node = (inputs + winner) >>> 1; node > 0; node >>>= 1) {
        const keeper = tree[node] as number;
        const a = numbers[keeper] as number;
        const b = numbers[best] as number;
        if (a < b || (a === b && lanes.isBefore(keeper, best))) {
          tree[node] = best;
          best = keeper;
        }
      }
      tree[0] = best;
      // Who comes next is the only one that may have the same key.
      if (numbers[best] === number && lanes.compareKey(block, row, best) === 0) {
        rows[winner] = row;
        numbers[winner] = number;
        this.#unplay(winner);
        break;
      }
      chosen.add(block, row);
      winner = best;
    }
    lanes.end();
    this.#moves += chosen.length - chosenBefore;
    this.#show(tree[0] as number);
  }

  /** Ends a seek, and loads all inputs that are blocked, up to 64 at the same time. If one fails, the others keep what they loaded. */
  async load(signal?: AbortSignal): Promise<Step> {
    while (this.#unsought < this.#cursors.length) {
      await this.#turn?.();
      throwIfAborted(signal);
      this.#seekOn();
    }
    const blocked = this.#blockedInputs();
    const loaders = Array.from({ length: Math.min(blocked.length, LOADS_MAX) }, () =>
      this.#loadEach(blocked, signal),
    );
    await allEnded(loaders);
    return this.#settle();
  }

  /** Takes inputs out of `blocked` and loads them, until there are none or one fails. */
  async #loadEach(blocked: number[], signal: AbortSignal | undefined): Promise<void> {
    const steps = this.#steps;
    try {
      for (let input = blocked.pop(); input !== undefined; input = blocked.pop()) {
        while (steps[input] === BLOCKED) steps[input] = await this.#at(input).load(signal);
        if (blocked.length > 0) await this.#turn?.();
      }
    } finally {
      blocked.length = 0;
    }
  }

  #begin(forward: boolean, seek: Seek): Step {
    this.#forward = forward;
    this.#rebuild = true;
    this.#seek = seek;
    this.#unsought = 0;
    this.#seekOn();
    return this.#settle();
  }

  /** Has inputs make the seek, until all have or others are to get their turn. */
  #seekOn(): void {
    while (this.#unsought < this.#cursors.length) {
      this.#steps[this.#unsought] = this.#seek(this.#at(this.#unsought));
      this.#unsought += 1;
      if (this.#unsought % SEEKS_PER_LOOK === 0 && this.#turn?.() !== undefined) return;
    }
  }

  /** Finds the winner after inputs moved. */
  #settle(): Step {
    const steps = this.#steps;
    if (this.#rebuild) {
      if (this.#unsought < steps.length || steps.includes(BLOCKED)) return this.#wait();
      this.#rebuild = false;
      this.#stem.clear();
      this.#build();
    } else {
      const moved = this.#source;
      if (steps[moved] === BLOCKED) return this.#wait();
      this.#numbers[moved] = steps[moved] === ROW ? this.#numberOf(moved) : Number.POSITIVE_INFINITY;
      this.#play(moved);
      const winner = this.#tree[0] as number;
      this.#moves += 1;
      const isOver =
        !Number.isFinite(this.#numbers[winner]) || this.#moves > STEM_BUILDS_MAX * this.#buildMoves;
      if (isOver && steps[winner] === ROW) {
        // Else the next stem is one that the keys of this one have, too.
        if (this.#moves >= this.#buildMoves) this.#stem.clear();
        this.#build();
      }
    }
    this.#waiting = false;
    return this.#show(this.#tree[0] as number);
  }

  #show(winner: number): Step {
    this.#source = winner;
    this.#current = this.#at(winner);
    return this.#steps[winner] === ROW ? ROW : END;
  }

  #wait(): Step {
    this.#waiting = true;
    return BLOCKED;
  }

  /** Makes the stem one of all inputs' keys, and plays all games. */
  #build(): void {
    const stem = this.#stem;
    const steps = this.#steps;
    this.#moves = 0;
    for (let input = 0; input < steps.length; input += 1) {
      if (steps[input] !== ROW) continue;
      const { keyBytes, keyStart, keyEnd } = this.#at(input);
      stem.add(keyBytes, keyStart, keyEnd);
    }
    this.#numbers.fill(Number.POSITIVE_INFINITY);
    for (let input = 0; input < steps.length; input += 1) {
      if (steps[input] === ROW) this.#numbers[input] = this.#numberOf(input);
    }
    this.#playAll();
  }

  #playAll(): void {
    const inputs = this.#cursors.length;
    const tree = this.#tree;
    tree.fill(-1);
    for (let input = 0; input < inputs; input += 1) {
      let winner = input;
      let node = (inputs + input) >>> 1;
      // The first to arrive at a node waits there for the other side.
      while (node > 0 && tree[node] !== -1) {
        winner = this.#match(node, winner);
        node >>>= 1;
      }
      tree[node] = winner;
    }
  }

  /** Plays the path of an input that moved. */
  #play(input: number): void {
    let winner = input;
    for (let node = (this.#cursors.length + input) >>> 1; node > 0; node >>>= 1)
      winner = this.#match(node, winner);
    this.#tree[0] = winner;
  }

  /** Returns the input that comes next, -1 if there is only one: it has lost against the winner, and against no other. */
  #runnerUp(): number {
    let best = -1;
    for (let node = (this.#cursors.length + this.#source) >>> 1; node > 0; node >>>= 1) {
      const loser = this.#tree[node] as number;
      if (best < 0 || this.#beats(loser, best)) best = loser;
    }
    return best;
  }

  /** Takes back the last play of an input, which makes it the winner again: all that it let go on return to where their paths meet its own. */
  #unplay(input: number): void {
    const tree = this.#tree;
    const inputs = this.#cursors.length;
    while (tree[0] !== input) {
      const other = tree[0] as number;
      const node = commonNode(inputs + input, inputs + other);
      tree[0] = tree[node] as number;
      tree[node] = other;
    }
  }

  /** Lets `challenger` meet the loser kept at a node: the better goes on, the other stays. */
  #match(node: number, challenger: number): number {
    const keeper = this.#tree[node] as number;
    if (!this.#beats(keeper, challenger)) return challenger;
    this.#tree[node] = challenger;
    return keeper;
  }

  #beats(left: number, right: number): boolean {
    const steps = this.#steps;
    if (steps[right] !== ROW) return steps[left] === ROW || left < right;
    if (steps[left] !== ROW) return false;
    const a = this.#numbers[left] as number;
    const b = this.#numbers[right] as number;
    if (a !== b) return this.#forward === a < b;
    const order = this.#compare(left, right, Number.isFinite(a) ? this.#stem.length : 0);
    return this.#forward === order < 0;
  }

  /** Compares the rows of two inputs whose keys have their first `known` bytes in common. */
  #compare(left: number, right: number, known: number): number {
    const a = this.#at(left);
    const b = this.#at(right);
    const order = compareSlices(
      a.keyBytes,
      a.keyStart + known,
      a.keyEnd,
      b.keyBytes,
      b.keyStart + known,
      b.keyEnd,
    );
    if (order !== 0) return order;
    return b.timestamp - a.timestamp || left - right;
  }

  /** Returns the number of an input's key; infinity in the direction of the moves if it has not the stem. */
  #numberOf(input: number): number {
    const { keyBytes, keyStart, keyEnd, shared = 0 } = this.#at(input);
    const stem = this.#stem;
    // An input that had the stem and shares as much with the row before still has it.
    const hasStem = shared >= stem.length && Number.isFinite(this.#numbers[input]);
    if (hasStem || stem.begins(keyBytes, keyStart, keyEnd)) return stem.numberOf(keyBytes, keyStart, keyEnd);
    return this.#forward ? Number.POSITIVE_INFINITY : Number.NEGATIVE_INFINITY;
  }

  #at(input: number): Input {
    return this.#cursors[input] as Input;
  }

  /** Returns them the last one first. Once the tree is built, only the winner moves. */
  #blockedInputs(): number[] {
    const inputs = this.#rebuild ? [...this.#steps.keys()].reverse() : [this.#source];
    return inputs.filter((input) => this.#steps[input] === BLOCKED);
  }
}

/** Returns the lowest node that two others are below. */
function commonNode(left: number, right: number): number {
  let [one, other] = [left, right];
  while (one !== other) {
    if (one > other) one >>>= 1;
    else other >>>= 1;
  }
  return one;
}
