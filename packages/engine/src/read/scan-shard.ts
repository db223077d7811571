/**
 * Scanning one shard: merged sources, resolved at the read's time, gathered row by row or by the stretch.
 *
 * A scan is a state machine that runs synchronously as long as memory can answer: `fill` until it is BLOCKED, then
 * `load`. Where a put is the only version of its key, which is most rows of most stores, it goes into the chunk by
 * reference, along with those after it.
 *
 * Invariants:
 * - Rows come in key order (reversed with `reverse`), each key at most once. Current is trusted to have one row per key, also across blocks.
 * - A row that is gathered is what a point lookup at the same time finds, unless files or blocks were skipped by `mayMatch`.
 */
import { compareSlices, type KeyInterval } from '@clortho/base';
import {
  collectGroup,
  collectGroupBackward,
  type RangeDeleteIndex,
  resolveAt,
  VersionGroup,
  type VersionRules,
} from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import {
  BLOCKED,
  type Block,
  type BlockCursor,
  ChosenRows,
  END,
  type MayMatch,
  MERGE,
  MergingCursor,
  NEVER,
  ROW,
  type RowCursor,
  type Step,
} from '@clortho/sst';
import { abortable } from '../abortable.ts';
import type { PruneReport } from '../api.ts';
import type { GatheredRows } from './gathered-rows.ts';
import type { LookupTarget } from './lookup.ts';
import { loadRangeDeletes, rangeDeletesOf } from './range-deletes.ts';
import { ShardCursor } from './shard-cursor.ts';

/** After so many keys that are deleted, expired or later than the read, others get their turn … */
export const HIDDEN_KEYS_MAX = 1024;
/** … or so many bytes of versions: rows that wait to be taken keep their blocks, with all else that these have. */
const PASSED_BYTES_MAX = 1024 * 1024;

/** Rows out of several sources, on their way into a chunk: all scans use it in turns, for nothing is awaited meanwhile. */
const chosen = new ChosenRows();

/** What to scan of a shard. */
export interface ShardRange {
  readonly target: LookupTarget;
  readonly interval: KeyInterval;
  readonly reverse: boolean;
  /** How many rows the first fill asks for. */
  readonly rowsWanted: number;
  readonly report: PruneReport;
  /** Skips files and blocks by their statistics. */
  readonly mayMatch: MayMatch | undefined;
}

/** A scan in progress. */
export class ShardScan {
  readonly #target: LookupTarget;
  readonly #interval: KeyInterval;
  readonly #reverse: boolean;
  readonly #sources: ShardCursor;
  readonly #cursor: RowCursor;
  /** The only source, if there is one. */
  readonly #only: BlockCursor | undefined;
  readonly #merged: MergingCursor<BlockCursor> | undefined;
  /** `undefined` until the range deletes are at hand. */
  #rules: VersionRules | undefined;
  /** Whether a put that is alone of its key is taken as it is. */
  #takesPuts = false;
  /** The time at which puts have to be visible; `NEVER` for the newest state, above which no row lies. */
  readonly #putsAt: number;
  /** Of the key that is being resolved; most short scans meet none. */
  #group: VersionGroup | undefined;
  #step: Step;
  /** The block that was last asked for the end of the interval, and the row there. */
  #bounded: Block | undefined;
  #boundedEnd = 0;

  /** Begins a scan; whatever it needs to have loaded, the first fill is blocked on. */
  constructor(range: ShardRange) {
    const { target, interval, reverse, report, mayMatch } = range;
    const sources = new ShardCursor(target, interval, report, mayMatch);
    const { inputs } = sources;
    this.#target = target;
    this.#interval = interval;
    this.#reverse = reverse;
    this.#putsAt = target.time.latest ? NEVER : target.time.asOf;
    this.#sources = sources;
    this.#only = inputs.length === 1 ? inputs[0] : undefined;
    this.#merged = this.#only === undefined ? new MergingCursor(inputs) : undefined;
    this.#cursor = (this.#only ?? this.#merged) as RowCursor;
    const rangeDeletes = rangeDeletesOf(target.tables, target.files.delta);
    if (rangeDeletes !== BLOCKED) this.#setRules(rangeDeletes);
    this.#step = this.#seekStart(range.rowsWanted);
  }

  /** Delta files of which all or some rows may have been skipped. */
  get hidden(): readonly FileEntry[] {
    return this.#sources.hidden;
  }

  /**
   * Gathers rows until there are `rowsMax` or `bytesMax` of them (ROW; there may be no further), a load is needed (BLOCKED)
   * or the interval ends (END); ROW as well, with fewer rows or none, after many keys or versions that are not shown. `onFolded` hears of
   * rows whose value was folded from operands, before they are added.
   */
  fill(into: GatheredRows, rowsMax: number, bytesMax: number, onFolded?: (row: number) => void): Step {
    const interval = this.#interval;
    const reverse = this.#reverse;
    const { time } = this.#target;
    const rules = this.#rules;
    if (rules === undefined) return BLOCKED;
    const collect = reverse ? collectGroupBackward : collectGroup;
    let hidden = 0;
    let passed = 0;
    while (into.length < rowsMax && into.bytes < bytesMax) {
      if (this.#step === BLOCKED) return BLOCKED;
      if (this.#group?.begun !== true) {
        if (this.#takesPuts && this.#step === ROW) this.#takePuts(into, rowsMax, bytesMax);
        if (into.length >= rowsMax || into.bytes >= bytesMax) break;
        if (this.#step !== ROW) return this.#step;
        if (!isWithin(this.#cursor, interval, reverse)) return END;
      }
      this.#group ??= new VersionGroup();
      const group = this.#group;
      this.#step = collect(this.#cursor, group, this.#step, time.asOf);
      if (this.#step === BLOCKED) return BLOCKED;
      const resolved = resolveAt(group, time.asOf, rules, time.expiryAt);
      if (resolved !== undefined) {
        if (group.kinds[0] === MERGE) onFolded?.(into.length);
        into.addResolved(group, resolved);
      } else hidden += 1;
      passed += group.bytesPassed;
      group.clear();
      if (hidden === HIDDEN_KEYS_MAX || passed >= PASSED_BYTES_MAX) break;
    }
    return ROW;
  }

  /** Loads what the last fill was blocked on. */
  async load(signal?: AbortSignal): Promise<void> {
    const rules = this.#rules === undefined ? this.#loadRules(signal) : undefined;
    // Heard of below, unless the cursor fails: that is waited for in any case, because it must not be let go of while it loads.
    rules?.catch(() => undefined);
    if (this.#step === BLOCKED) this.#step = await this.#cursor.load(signal);
    await rules;
  }

  /** Returns the key that comes next, a copy; `undefined` where that is not known yet. */
  nextKey(): Uint8Array | undefined {
    if (this.#step !== ROW) return undefined;
    const { keyBytes, keyStart, keyEnd } = this.#group?.begun === true ? this.#group : this.#cursor;
    return keyBytes.slice(keyStart, keyEnd);
  }

  /** Lets go of all files and completes the report. No load may be under way. */
  close(): void {
    this.#sources.close();
  }

  #seekStart(rowsWanted: number): Step {
    const { start, end } = this.#interval;
    if (this.#reverse) return end === undefined ? this.#cursor.seekLast() : this.#cursor.seekBefore(end);
    return this.#only?.seek(start, Number.POSITIVE_INFINITY, rowsWanted) ?? this.#cursor.seek(start);
  }

  async #loadRules(signal: AbortSignal | undefined): Promise<void> {
    const { tables, files } = this.#target;
    this.#setRules(await abortable(loadRangeDeletes(tables, files.delta), signal));
  }

  #setRules(rangeDeletes: RangeDeleteIndex | undefined): void {
    const rules = this.#target.family.rulesWith(rangeDeletes);
    const { ttlMicros, filter } = rules;
    this.#rules = rules;
    this.#takesPuts =
      !this.#reverse && rangeDeletes === undefined && ttlMicros === undefined && filter === undefined;
  }

  #takePuts(into: GatheredRows, rowsMax: number, bytesMax: number): void {
    if (this.#only !== undefined) this.#takeStretches(this.#only, into, rowsMax, bytesMax);
    else this.#takeLone(this.#merged as MergingCursor<BlockCursor>, into, rowsMax, bytesMax);
  }

  /** The last row of a block is taken of Current only: elsewhere the next block may begin with an older version of it. */
  #takeStretches(cursor: BlockCursor, into: GatheredRows, rowsMax: number, bytesMax: number): void {
    const spared = this.#sources.isCurrentOnly ? 0 : 1;
    while (this.#step === ROW && into.length < rowsMax && into.bytes < bytesMax) {
      const block = cursor.block as Block;
      const { row: from, rowEnd } = cursor;
      const end = Math.min(rowEnd - spared, this.#endIn(block), from + rowsMax - into.length);
      const to = block.lonePutsEnd(from, end, this.#putsAt);
      if (to === from) return;
      into.addRows(block, from, to);
      this.#step = cursor.moveTo(Math.min(to, rowEnd - 1));
      if (to === rowEnd) this.#step = cursor.next();
    }
  }

  #takeLone(cursor: MergingCursor<BlockCursor>, into: GatheredRows, rowsMax: number, bytesMax: number): void {
    do {
      chosen.clear(rowsMax - into.length);
      cursor.chooseLone(chosen, this.#putsAt, this.#interval.end);
      into.addChosen(chosen);
      this.#step = cursor.step;
    } while (!chosen.hasRoom && into.length < rowsMax && into.bytes < bytesMax);
    chosen.release();
  }

  /** Returns where the rows of the block end that lie within the interval. */
  #endIn(block: Block): number {
    const { end } = this.#interval;
    if (end === undefined) return block.rows;
    if (this.#bounded !== block) {
      this.#bounded = block;
      this.#boundedEnd = block.lowerBound(end, Number.POSITIVE_INFINITY);
    }
    return this.#boundedEnd;
  }
}

function isWithin(cursor: RowCursor, { start, end }: KeyInterval, reverse: boolean): boolean {
  const { keyBytes, keyStart, keyEnd } = cursor;
  if (reverse) return compareSlices(keyBytes, keyStart, keyEnd, start, 0, start.length) >= 0;
  return end === undefined || compareSlices(keyBytes, keyStart, keyEnd, end, 0, end.length) < 0;
}
