/**
 * A leg of the scan of a shard: one cursor over an interval of keys, in the files that have something above a floor. Most scans have one leg,
 * without a floor.
 *
 * Most rows are puts that are alone of their key. They are taken without being resolved: whole stretches of a block where there is one
 * source, as the merge chooses them where there are more.
 */
import { compareBytes, compareSlices, type KeyInterval } from '@clortho/base';
import type { VersionRules } from '@clortho/compaction';
import {
  type Block,
  type BlockCursor,
  ChosenRows,
  MergingCursor,
  NEVER,
  ROW,
  type RowCursor,
  type Step,
} from '@clortho/sst';
import type { GatheredRows } from './gathered-rows.ts';
import { expiredUpTo, type ReadTime } from './read-time.ts';
import { ShardCursor, type ShardRange } from './shard-cursor.ts';

/** To choose takes about as long as to resolve a key. Where it finds nothing again and again, ever more keys are resolved without it, up to so many. */
const PAUSE_KEYS_MAX = 31;

/** Rows out of several sources, on their way into a chunk: all scans use it in turns, for nothing is awaited meanwhile. */
const chosen = new ChosenRows();

/** See the module. */
export class ScanLeg {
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
  /** The puts that are being taken have timestamps above this one, and keys below that. */
  #above = 0;
  #below: Uint8Array | undefined;
  /** The block that was last asked for that key, and the row there. */
  #bounded: Block | undefined;
  #boundedEnd = 0;
  /** For how many keys the merge is not asked to choose, and for how many if it finds none the next time either. */
  #pause = 0;
  #nextPause = 0;

  /** Moves to the first row of `interval`, which is within that of `range`, or is blocked on the way. */
  constructor(range: ShardRange, interval: KeyInterval, floor: number) {
    this.interval = interval;
    this.floor = floor;
    this.sources = new ShardCursor(range, interval, floor);
    this.#time = range.target.time;
    this.#reverse = range.reverse;
    this.#above = floor;
    this.#below = interval.end;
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
    const { keyBytes, keyStart, keyEnd } = this.cursor;
    const { start, end } = this.interval;
    if (this.#reverse) return compareSlices(keyBytes, keyStart, keyEnd, start, 0, start.length) >= 0;
    return end === undefined || compareSlices(keyBytes, keyStart, keyEnd, end, 0, end.length) < 0;
  }

  /** Takes puts that need not be resolved, from the first version of a key on, until there are about `rowsMax` or `bytesMax` of rows. */
  takePuts(into: GatheredRows, rules: VersionRules, rowsMax: number, bytesMax: number): void {
    if (this.step !== ROW || this.#reverse || rules.filter !== undefined) return;
    if (rules.rangeDeletes !== undefined || rules.ttlMicros !== undefined) this.#narrow(rules);
    // No row lies above the newest state.
    const asOf = this.#time.latest ? NEVER : this.#time.asOf;
    if (this.#only !== undefined) this.#takeStretches(this.#only, asOf, into, rowsMax, bytesMax);
    else this.#takeLone(this.cursor as MergingCursor<BlockCursor>, asOf, into, rowsMax, bytesMax);
  }

  /** Finds which puts have neither expired nor been deleted, up to where the next range delete begins or ends. */
  #narrow(rules: VersionRules): void {
    const { rangeDeletes } = rules;
    this.#above = Math.max(this.floor, expiredUpTo(rules, this.#time));
    if (rangeDeletes === undefined) return;
    const { keyBytes, keyStart, keyEnd } = this.cursor;
    const fragment = rangeDeletes.locate(keyBytes, keyStart, keyEnd);
    this.#above = Math.max(this.#above, rangeDeletes.newestAt(fragment, this.#time.asOf) - 1);
    const bound = rangeDeletes.boundAbove(keyBytes, keyStart, keyEnd);
    const { end } = this.interval;
    const below = bound === undefined || (end !== undefined && compareBytes(end, bound) < 0) ? end : bound;
    if (below !== this.#below) this.#bounded = undefined;
    this.#below = below;
  }

  /** The last row of a block is taken of Current only: elsewhere the next block may begin with an older version of it. */
  #takeStretches(
    cursor: BlockCursor,
    asOf: number,
    into: GatheredRows,
    rowsMax: number,
    bytesMax: number,
  ): void {
    const spared = this.sources.isCurrentOnly ? 0 : 1;
    while (this.step === ROW && into.length < rowsMax && into.bytes < bytesMax) {
      const block = cursor.block as Block;
      const { row: from, rowEnd } = cursor;
      const end = Math.min(rowEnd - spared, this.#endIn(block), from + rowsMax - into.length);
      const to = block.lonePutsEnd(from, end, asOf, this.#above);
      if (to === from) return;
      into.addRows(block, from, to);
      this.step = cursor.moveTo(Math.min(to, rowEnd - 1));
      if (to === rowEnd) this.step = cursor.next();
    }
  }

  #takeLone(
    cursor: MergingCursor<BlockCursor>,
    asOf: number,
    into: GatheredRows,
    rowsMax: number,
    bytesMax: number,
  ): void {
    if (this.#pause > 0) {
      this.#pause -= 1;
      return;
    }
    const before = into.length;
    do {
      chosen.clear(rowsMax - into.length);
      cursor.chooseLone(chosen, asOf, this.#below, this.#above);
      into.addChosen(chosen);
      this.step = cursor.step;
    } while (!chosen.hasRoom && into.length < rowsMax && into.bytes < bytesMax);
    chosen.release();
    this.#pause = into.length > before ? 0 : this.#nextPause;
    this.#nextPause = into.length > before ? 0 : Math.min(2 * this.#pause + 1, PAUSE_KEYS_MAX);
  }

  /** Returns where the rows of the block end that may be taken. */
  #endIn(block: Block): number {
    if (this.#below === undefined) return block.rows;
    if (this.#bounded !== block) {
      this.#bounded = block;
      this.#boundedEnd = block.lowerBound(this.#below, Number.POSITIVE_INFINITY);
    }
    return this.#boundedEnd;
  }
}
