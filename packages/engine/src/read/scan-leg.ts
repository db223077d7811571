/**
 * A leg of the scan of a shard: one cursor over an interval of keys, in the files that have something above a floor. Most scans have one leg,
 * without a floor; one with a small limit is likely to end in its first.
 *
 * Most rows are puts that are the newest of their key. They are taken without being resolved, by the stretch: rows of one block, up to
 * where another source has its next key. Where sources alternate, stretches are not worth looking for, and rows are taken one by one.
 *
 *     delta     · · c · · · · h · ·
 *     current   a b c d e f g · i j          taken   [a b] [c] [d e f g] [h] [i j]
 *
 * Invariants:
 * - Once puts were taken, the cursor is on a key of which nothing was taken, or blocked: then puts are taken again before anything else.
 */
import {
  type Blank,
  blankOf,
  compareBytes,
  compareSlices,
  equalSlices,
  type KeyInterval,
} from '@clortho/base';
import type { VersionRules } from '@clortho/compaction';
import {
  BLOCKED,
  type Block,
  type BlockCursor,
  MergingCursor,
  NEVER,
  ROW,
  type RowCursor,
  type RowPosition,
  type Step,
} from '@clortho/sst';
import type { GatheredRows } from './gathered-rows.ts';
import { expiredUpTo, type ReadTime } from './read-time.ts';
import { ShardCursor, type ShardRange } from './shard-cursor.ts';

/** To find a stretch takes as long as so many rows one by one. */
const WORTH_ROWS = 3;
/** What longer ones have gained makes up for shorter ones, up to so many rows. Once it is used up, none is looked for among so many keys. */
const CREDIT_ROWS_MAX = 16;
const PAUSE_KEYS = 64;

/** See the module. */
export class ScanLeg {
  static #blank: Blank;
  readonly interval: KeyInterval;
  /** Versions up to this timestamp do not count, in whatever file they are. */
  readonly floor: number;
  readonly sources: ShardCursor;
  readonly cursor: RowCursor;
  /** What the last move of the cursor came to. */
  step: Step;
  readonly #time: ReadTime;
  readonly #reverse: boolean;
  /** The only source, if there is one. */
  readonly #only: BlockCursor | undefined;
  /** The puts that are being taken have timestamps above this one, and keys short of that. */
  #above: number = NEVER;
  #bound: Uint8Array | undefined;
  /** What stretches have gained lately, in rows, and for how many more keys none is looked for. */
  #credit = CREDIT_ROWS_MAX;
  #pause = 0;
  /** The row that was taken last, while older versions of its key may be ahead. */
  #takenBlock: Block | undefined;
  #takenRow = 0;

  /** Moves to the first row of `interval`, which is within that of `range`, or is blocked on the way. */
  constructor(range: ShardRange, interval: KeyInterval, floor: number) {
    if (!ScanLeg.#blank) ScanLeg.#blank = blankOf(ScanLeg, this);
    this.interval = interval;
    this.floor = floor;
    this.sources = new ShardCursor(range, interval, floor);
    this.#time = range.target.time;
    this.#reverse = range.reverse;
    this.#above = floor;
    this.#bound = range.reverse ? interval.start : interval.end;
    const { inputs } = this.sources;
    const { start, end } = interval;
    this.#only = inputs.length === 1 ? inputs[0] : undefined;
    const cursor = this.#only ?? new MergingCursor(inputs, range.turn);
    this.cursor = cursor;
    if (range.reverse) this.step = end === undefined ? cursor.seekLast() : cursor.seekBefore(end);
    else
      this.step = this.#only?.seek(start, Number.POSITIVE_INFINITY, range.rowsWanted) ?? cursor.seek(start);
  }

  /** Tells whether the cursor stands on a row of the interval. */
  isWithin(): boolean {
    if (this.step !== ROW) return false;
    const { start, end } = this.interval;
    if (this.#reverse) return compareKey(this.cursor, start) >= 0;
    return end === undefined || compareKey(this.cursor, end) < 0;
  }

  /**
   * Takes puts that need not be resolved, from the first version of a key on, until there are about `rowsMax` or `bytesMax` of rows. Returns the bytes of the
   * older versions that it has passed, which count among those.
   */
  takePuts(into: GatheredRows, rules: VersionRules, rowsMax: number, bytesMax: number): number {
    if (this.step !== ROW || rules.filter !== undefined) return 0;
    if (!this.#reverse) this.#narrow(rules);
    if (this.#reverse) this.#takeBack(into, rules, rowsMax, bytesMax);
    else if (this.#only !== undefined) this.#takeOfOne(this.#only, into, rowsMax, bytesMax);
    else return this.#takeOfMany(this.cursor as MergingCursor<BlockCursor>, into, rowsMax, bytesMax);
    return 0;
  }

  /** Returns all blocks that it may look at again. */
  blocksInUse(): Block[] {
    return this.sources.blocksInUse().concat(this.#takenBlock ?? []);
  }

  /** No row lies above the newest state. */
  get #asOf(): number {
    return this.#time.latest ? NEVER : this.#time.asOf;
  }

  /** Finds which puts have neither expired nor been deleted, up to where the next range delete begins or ends. */
  #narrow(rules: VersionRules): void {
    const { rangeDeletes } = rules;
    if (rangeDeletes === undefined && rules.ttlMicros === undefined) return;
    this.#above = Math.max(this.floor, expiredUpTo(rules, this.#time));
    if (rangeDeletes === undefined) return;
    const { keyBytes, keyStart, keyEnd } = this.cursor;
    const fragment = rangeDeletes.locate(keyBytes, keyStart, keyEnd);
    this.#above = Math.max(this.#above, rangeDeletes.newestAt(fragment, this.#time.asOf) - 1);
    const { start, end } = this.interval;
    if (this.#reverse) {
      const bound = rangeDeletes.boundBelow(keyBytes, keyStart, keyEnd);
      this.#bound = bound === undefined || compareBytes(start, bound) > 0 ? start : bound;
    } else {
      const bound = rangeDeletes.boundAbove(keyBytes, keyStart, keyEnd);
      this.#bound = bound === undefined || (end !== undefined && compareBytes(end, bound) < 0) ? end : bound;
    }
  }

  /** The last row of a block is taken of Current only: elsewhere the next block may begin with an older version of it. */
  #takeOfOne(cursor: BlockCursor, into: GatheredRows, rowsMax: number, bytesMax: number): void {
    const spared = this.sources.isCurrentOnly ? 0 : 1;
    while (this.step === ROW && into.length < rowsMax && into.bytes < bytesMax) {
      const block = cursor.block as Block;
      const { row: from, rowEnd } = cursor;
      const to = this.#putsEnd(block, from, Math.min(rowEnd - spared - from, rowsMax - into.length));
      if (to === from) return;
      into.addRows(block, from, to);
      this.step = cursor.moveTo(Math.min(to, rowEnd - 1));
      if (to === rowEnd) this.step = cursor.next();
    }
  }

  #takeOfMany(
    cursor: MergingCursor<BlockCursor>,
    into: GatheredRows,
    rowsMax: number,
    bytesMax: number,
  ): number {
    let passed = this.#passOlder(cursor);
    while (this.step === ROW && into.length < rowsMax && into.bytes + passed < bytesMax) {
      const { current } = cursor;
      const block = current.block as Block;
      const from = current.row;
      if (!block.isPutAt(from, this.#asOf, this.#above)) break;
      const count = this.#looks()
        ? cursor.lead(Math.min(current.rowEnd - 1 - from, rowsMax - into.length))
        : 0;
      const to = count === 0 ? from : this.#putsEnd(block, from, count);
      this.#noteStretch(to - from);
      if (to > from) {
        into.addRows(block, from, to);
        cursor.moveTo(to);
      } else if (this.#bound === undefined || compareKey(current, this.#bound) < 0) {
        into.addRows(block, from, from + 1);
        this.#takenBlock = block;
        this.#takenRow = from;
        this.step = cursor.next();
        passed += this.#passOlder(cursor);
      } else break;
    }
    return passed;
  }

  /** Moves past the versions beneath the row that was taken last, as far as memory goes, and returns their bytes. */
  #passOlder(cursor: MergingCursor<BlockCursor>): number {
    const taken = this.#takenBlock;
    let passed = 0;
    while (taken !== undefined && this.step === ROW && hasKeyOf(cursor.current, taken, this.#takenRow)) {
      const { block, row } = cursor.current;
      this.step = cursor.next(Number.NEGATIVE_INFINITY);
      passed += (block as Block).bytesAt(row) + cursor.bytesPassed;
    }
    if (this.step !== BLOCKED) this.#takenBlock = undefined;
    return passed;
  }

  /** The first row of a block is not taken: the block before may end with a newer version of it. */
  #takeBack(into: GatheredRows, rules: VersionRules, rowsMax: number, bytesMax: number): void {
    const merge = this.#only === undefined ? (this.cursor as MergingCursor<BlockCursor>) : undefined;
    while (into.length < rowsMax && into.bytes < bytesMax) {
      const current = this.#only ?? (this.cursor as MergingCursor<BlockCursor>).current;
      const block = current.block as Block;
      const { row } = current;
      const to = row + 1;
      let count = Math.min(row - current.rowStart, rowsMax - into.length);
      if (count === 0 || !this.#looks()) return;
      count = merge?.lead(count) ?? count;
      if (count > 0) this.#narrow(rules);
      const lowest = this.#bound as Uint8Array;
      if (lowest.length > 0) count = block.countShortOf(row, count, -1, lowest, 0, lowest.length);
      const from = block.lonePutsStart(to - count, to, this.#asOf, this.#above);
      this.#noteStretch(to - from);
      if (from === to) return;
      into.addRowsBack(block, from, to);
      if (merge === undefined) current.moveTo(from - 1);
      else merge.moveTo(from - 1);
    }
  }

  /** Returns up to where `count` rows of a block may be taken, if no other source has their keys. */
  #putsEnd(block: Block, from: number, count: number): number {
    const below = this.#bound;
    const within = below === undefined ? count : block.countShortOf(from, count, 1, below, 0, below.length);
    return block.lonePutsEnd(from, from + within, this.#asOf, this.#above);
  }

  /** Counts a key, and tells whether to look for a stretch that begins with it. */
  #looks(): boolean {
    if (this.#pause > 0) this.#pause -= 1;
    return this.#pause === 0;
  }

  #noteStretch(rows: number): void {
    if (this.#pause > 0) return;
    this.#credit = Math.min(this.#credit + rows - WORTH_ROWS, CREDIT_ROWS_MAX);
    if (this.#credit >= 0) return;
    this.#credit = WORTH_ROWS;
    this.#pause = PAUSE_KEYS;
  }
}

function compareKey({ keyBytes, keyStart, keyEnd }: RowPosition, key: Uint8Array): number {
  return compareSlices(keyBytes, keyStart, keyEnd, key, 0, key.length);
}

function hasKeyOf({ keyBytes, keyStart, keyEnd }: RowPosition, block: Block, row: number): boolean {
  return equalSlices(
    keyBytes,
    keyStart,
    keyEnd,
    block.keyBytes,
    block.keyStartAt(row),
    block.keyStartAt(row + 1),
  );
}
