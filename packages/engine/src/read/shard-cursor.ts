/**
 * The cursors over everything that a scan of one shard can need: delta files, current, and History where the read
 * lies in the past.
 *
 *     run 9      [ · · · ][ · · ·     one cursor per lane of files (see lanes.ts), in one file at a time
 *     current    [ · · · · · ][ ·
 *
 * Invariants:
 * - Files outside the key interval or the read's time are not opened, nor are those that the scan does not come to.
 * - Blocks that are later than that time, or have expired or ended by then, are not decoded, and fetched only between others that are needed. So, too, those buried among old versions, if no row of their file is later.
 * - A scan without a predicate does not go through the files of Current, unless some have expired or are later than its time: most short ones have a limit and no end.
 * - Nothing is loaded here: a file that is not open is opened by the first load of its cursor, at the same time as the others'.
 * - The report tells of a file that it was read if the scan came to it, and that it was skipped if its statistics ruled it out,
 *   however far the scan got. Files behind the end of a scan that was left are neither.
 */
import { arrayOf, type Blank, blankOf, type KeyInterval, keyInterval } from '@clortho/base';
import type { FamilyFiles, FileEntry } from '@clortho/manifest';
import {
  type Block,
  type BlockCursor,
  NEVER,
  type NeededTimes,
  type Sst,
  type SstCursor,
  type SstCursorOptions,
  type Turn,
} from '@clortho/sst';
import type { PruneReport, ScanOptions } from '../api.ts';
import type { Tables } from '../cache/tables.ts';
import { currentWithin, fencesOf } from './fences.ts';
import { cursorWithin, isBelowUpper, isFromLower, overlaps } from './file-bounds.ts';
import { orderOf } from './history-order.ts';
import { isOneLane, type Lane, lanesOf } from './lanes.ts';
import { type FileCursors, LevelCursor, leaveFile } from './level-cursor.ts';
import type { LookupTarget } from './lookup.ts';
import { Pruning } from './pruning.ts';
import { expiredFloor, NO_FLOOR, type ReadTime } from './read-time.ts';

/** Files beyond so many are first looked into by their seeks, which take turns: that decodes an index. */
const AT_ONCE_MAX = 32;
/** A scan that has loaded so often, or has come through blocks of all inputs in another shard, is taken for a long one: from then on, with every load, so many inputs may ask for what they need next. */
const PREFETCH_FROM_LOADS = 12;
const PREFETCHES_PER_LOAD = 32;
/** A limit of more rows is taken for a precaution, and not for what the scan will come to. */
const EXPECTED_ROWS_MAX = 65_536;

/** A scan seldom leaves a file that has so many times as many rows as its limit. */
const NEAR_LIMITS = 16;

const NO_FILES: readonly FileEntry[] = [];
const NO_INPUTS: (SstCursor | LevelCursor)[] = [];

/** Of a tier: the newest timestamp of its oldest file, and the oldest of its newest. */
interface TierTimes {
  readonly firstEnd: number;
  readonly lastBeginning: number;
}

const tierTimes = new WeakMap<readonly FileEntry[], TierTimes>();

/** What to scan of a shard. Not a literal, for it lasts as long as the scan. */
export class ShardRange implements FileCursors {
  static #blank: Blank;
  readonly target: LookupTarget;
  readonly interval: KeyInterval;
  readonly reverse: boolean;
  /** How many rows the first fill asks for. */
  readonly rowsWanted: number;
  readonly report: PruneReport;
  /** Skips files and blocks by their statistics. */
  readonly pruning: Pruning | undefined;
  /** Is asked between sources, where they are many. */
  readonly turn?: Turn | undefined;
  readonly #limit: number | undefined;

  /** See the fields. */
  constructor(
    target: LookupTarget,
    interval: KeyInterval,
    { reverse, prune, limit }: Pick<ScanOptions, 'reverse' | 'prune' | 'limit'>,
    rowsWanted: number,
    report: PruneReport,
    turn?: Turn,
  ) {
    if (!ShardRange.#blank) ShardRange.#blank = blankOf(ShardRange, this);
    this.target = target;
    this.interval = interval;
    this.reverse = reverse === true;
    this.rowsWanted = rowsWanted;
    this.report = report;
    this.pruning = prune && new Pruning(prune.mayMatch, target.family.collectors, this.reverse, turn);
    this.turn = turn;
    this.#limit = limit;
  }

  /**
   * Returns the part of the interval that a scan is likely to end in: up to where the file of Current ends in which it begins, if that has
   * many times as many rows as the limit, all deletes of the runs taken off. Runs that lie beyond, as those of whoever appends, are not sought then.
   */
  nearKeys(): KeyInterval {
    const { interval, reverse } = this;
    const { start, end } = interval;
    const { current, delta } = this.target.files;
    if (this.#limit === undefined || this.pruning !== undefined) return interval;
    const from = reverse ? end : start;
    const file = current[from === undefined ? current.length - 1 : fencesOf(current).firstReaching(from)];
    if (
      file === undefined ||
      file.rows - deletedBy(delta) < NEAR_LIMITS * this.#limit ||
      !overlaps(file, interval)
    )
      return interval;
    if (reverse) return isFromLower(file, start) ? interval : keyInterval(file.lower, end);
    return end !== undefined && isBelowUpper(file, end) ? interval : keyInterval(start, file.upper);
  }

  /** Whether a limit says anything of how many rows are read: not where they are pruned, folded, or deleted by the range. */
  get showsMost(): boolean {
    const { delta } = this.target.files;
    return (
      this.pruning === undefined &&
      delta.every((file) => file.merges + file.rangeDeletes === 0 || !overlaps(file, this.interval))
    );
  }

  /** Returns a cursor over what the scan needs of a file. */
  cursorOver(sst: Sst, file: FileEntry): SstCursor {
    const { tables, time } = this.target;
    const cursor = cursorWithin(sst, file, this.#optionsOf(sst, file));
    if (file.maxTimestamp <= time.asOf && tables.mayBury(file)) cursor.skipBuried();
    return cursor;
  }

  /** Tells whether the scan may need any block of a file. */
  needsAll(file: FileEntry): boolean {
    return this.pruning === undefined && this.#neededOf(file) === undefined;
  }

  #optionsOf(sst: Sst, file: FileEntry): SstCursorOptions | undefined {
    const options = this.pruning?.optionsOf(sst, file);
    const needed = this.#neededOf(file);
    if (needed === undefined && options === undefined) return undefined;
    // Without bounds it would pass over all that is needless or does not match, far beyond them.
    const { start: lower, end: upper } = this.interval;
    return { lower, upper, needed, ...options };
  }

  /** Returns the times of the rows that count, if a file has others. */
  #neededOf(file: FileEntry): NeededTimes | undefined {
    const { family, time } = this.target;
    const { asOf } = time;
    const above = expiredFloor(family, time);
    const endsAbove = file.tier === 'history' ? asOf : NO_FLOOR;
    const isAll = file.maxTimestamp <= asOf && file.minTimestamp > above && file.minEndTimestamp > endsAbove;
    return isAll ? undefined : { upTo: asOf, above, endsAbove };
  }
}

/** The sources of a scan of one shard. */
export class ShardCursor {
  static #blank: Blank;
  /** Whether only files of Current are read: then no key has more than one row. */
  readonly isCurrentOnly: boolean;
  #inputs = NO_INPUTS;
  /** How often it was blocked, and how often inputs were told to prefetch, one after the other. */
  #loads = 0;
  #prefetches = 0;
  /** How often it was told of a load: with every round of its inputs it asks the budget again. */
  #turns = 0;
  #isLong = false;
  readonly #tables: Tables;
  readonly #report: PruneReport;
  readonly #range: ShardRange;

  /** The sources of a part of a range that have something above `floor`. With `pruning`, skips by statistics and counts into `report`. */
  constructor(range: ShardRange, interval: KeyInterval, floor: number) {
    if (!ShardCursor.#blank) ShardCursor.#blank = blankOf(ShardCursor, this);
    const { target, report, pruning } = range;
    const { tables, family, files, time } = target;
    const above = Math.max(floor, expiredFloor(family, time));
    let delta = wantedOf(files.delta, interval, time, above);
    let current = currentWithin(files.current, interval);
    if (hasNeedlessFile(files.current, time, above)) current = wantedOf(current, interval, time, above);
    let history = wantedOf(historyAt(files, time), interval, time, above);
    if (pruning !== undefined) {
      const isRead = (file: FileEntry): boolean => {
        const isSkipped = pruning.skips(file);
        report[isSkipped ? 'filesSkipped' : 'filesRead'] += 1;
        if (isSkipped) report.blocksSkipped += file.blocks;
        return !isSkipped;
      };
      delta = delta.filter(isRead);
      current = current.filter(isRead);
      history = history.filter(isRead);
    }
    this.isCurrentOnly = delta.length === 0 && history.length === 0;
    this.#tables = tables;
    this.#report = report;
    this.#range = range;
    this.#addAll(delta);
    if (current.length > 0 && isOneLane(files.current)) this.#add(current as Readonly<Lane>);
    else this.#addAll(current);
    this.#addAll(history);
  }

  /** What is to be merged. */
  get inputs(): readonly BlockCursor[] {
    return this.#inputs;
  }

  /** Returns the blocks that its inputs have in use. */
  blocksInUse(): Block[] {
    return this.#inputs.flatMap((input) => input.blocksInUse());
  }

  /** Lets its inputs read ahead so many blocks, together, for a scan that comes from another shard. */
  resumeReadAhead(blocks: number): void {
    const each = Math.floor(blocks / this.#inputs.length);
    if (each <= 1) return;
    for (const input of this.#inputs) input.resumeReadAhead(each);
    this.#isLong = true;
  }

  /** Is told before every load, and how many rows the limit leaves. A merge waits for one input at a time: the others would each make it wait in turn. */
  willLoad(interval: KeyInterval, rowsLeft: number, signal: AbortSignal | undefined): void {
    const [inputs, tables] = [this.#inputs, this.#tables];
    if (this.#turns++ % inputs.length === 0) this.#shareReadAhead(interval);
    const expects = !this.#isLong && rowsLeft <= EXPECTED_ROWS_MAX && this.#range.showsMost;
    if (expects) this.#expect(rowsLeft, signal);
    // To come to what was asked for by the limit is no sign of a long scan.
    if (!expects || !inputs.some((input) => input.awaitsAsked)) this.#loads += 1;
    this.#isLong ||= this.#loads >= PREFETCH_FROM_LOADS;
    if (!this.#isLong || inputs.length === 1) return;
    for (
      let left = Math.min(inputs.length, PREFETCHES_PER_LOAD);
      left > 0 && tables.files.mayReadEarly;
      left -= 1
    )
      inputs[this.#prefetches++ % inputs.length]?.prefetch(signal);
  }

  /** Lets go of all files and completes the report. */
  close(): void {
    if (this.#turns > 0) this.#tables.readAhead.leave(this);
    for (const input of this.#inputs) {
      if (!(input instanceof LevelCursor)) leaveFile(input, this.#report);
      else {
        input.release();
        if (this.#range.pruning !== undefined) this.#report.filesRead -= input.filesAhead;
      }
    }
  }

  #shareReadAhead(interval: KeyInterval): void {
    const inputs = this.#inputs;
    const held = inputs.map((input) => input.bytesAhead);
    const share = this.#tables.readAhead.share(this, held);
    for (const input of inputs) input.limitReadAhead(share, interval);
  }

  /** Tells each input its share of so many rows, by what it has ahead, and a standard deviation more. */
  #expect(rows: number, signal: AbortSignal | undefined): void {
    const ahead = this.#inputs.map((input) => input.rowsAhead);
    // Seeks take turns: some may be made by this very load.
    if (!ahead.every((each) => each !== undefined)) return;
    const all = ahead.reduce((sum, each) => sum + each, 0);
    for (const [at, input] of this.#inputs.entries()) {
      const share = (ahead[at] as number) / Math.max(1, all);
      const own = Math.floor(rows * share + Math.sqrt(rows * share * (1 - share)));
      input.expect(own, signal);
    }
  }

  #addAll(files: readonly FileEntry[]): void {
    if (files.length > 0) for (const lane of lanesOf(files)) this.#add(lane);
  }

  #add(lane: Readonly<Lane>): void {
    const tables = this.#tables;
    // A file that is open needs nobody to open it.
    const isNear = lane.length === 1 && (this.#inputs.length < AT_ONCE_MAX || tables.isRead(lane[0]));
    const sst = isNear ? tables.get(lane[0]) : undefined;
    const input =
      sst === undefined
        ? new LevelCursor(tables, lane, this.#report, this.#range)
        : this.#range.cursorOver(sst, lane[0]);
    // Mostly it is the only one, and the first push would make room for 17.
    if (this.#inputs === NO_INPUTS) this.#inputs = arrayOf(input);
    else this.#inputs.push(input);
  }
}

/** Returns the files of History in which something had not ended at a time. */
export function historyAt({ history }: FamilyFiles, { latest, asOf }: ReadTime): readonly FileEntry[] {
  return latest ? NO_FILES : orderOf(history).endingAfter(asOf);
}

/** Returns the files that may have rows of an interval which count at a time, and lie above `floor`. */
export function wantedOf(
  files: readonly FileEntry[],
  interval: KeyInterval,
  time: ReadTime,
  floor: number,
): readonly FileEntry[] {
  if (files.length === 0 || floor >= time.asOf) return NO_FILES;
  return files.filter((file) => file.rows > 0 && file.maxTimestamp > floor && isWanted(file, interval, time));
}

/** Returns how many rows the runs may hide. */
function deletedBy(delta: readonly FileEntry[]): number {
  let rows = 0;
  for (const file of delta) rows += file.rangeDeletes > 0 ? Number.POSITIVE_INFINITY : file.deletes;
  return rows;
}

/** Tells whether a tier has a file with nothing that is above a floor, and there at a time. Looks at them once: `tier` must not change. */
function hasNeedlessFile(tier: readonly FileEntry[], { latest, asOf }: ReadTime, floor: number): boolean {
  if (latest && floor === NO_FLOOR) return false;
  let times = tierTimes.get(tier);
  if (times === undefined) {
    times = {
      firstEnd: tier.reduce((least, { maxTimestamp }) => Math.min(least, maxTimestamp), NEVER),
      lastBeginning: tier.reduce((most, { minTimestamp }) => Math.max(most, minTimestamp), 0),
    };
    tierTimes.set(tier, times);
  }
  return times.firstEnd <= floor || (!latest && (times.lastBeginning > asOf || floor >= asOf));
}

function isWanted(file: FileEntry, interval: KeyInterval, time: ReadTime): boolean {
  return file.minTimestamp <= time.asOf && overlaps(file, interval);
}
