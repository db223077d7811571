/**
 * The cursors over everything that a scan of one shard can need: delta files, current, and History where the read
 * lies in the past.
 *
 *     run 9      [ · · · ][ · · ·     one cursor per lane of files (see lanes.ts), in one file at a time
 *     current    [ · · · · · ][ ·
 *
 * Invariants:
 * - Files outside the key interval or the read's time are not opened, nor are those that the scan does not come to.
 * - Blocks that are later than that time are not decoded, and fetched only between others that are needed.
 * - A scan of the newest state without a predicate does not go through the files of Current: most short ones have a limit and no end.
 * - Nothing is loaded here: a file that is not open is opened by the first load of its cursor, at the same time as the others'.
 * - The report tells of a file that it was read if the scan came to it, and that it was skipped if its statistics ruled it out,
 *   however far the scan got. Files behind the end of a scan that was left are neither.
 */
import { arrayOf, type KeyInterval } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { BlockCursor, Sst, SstCursor, Turn } from '@clortho/sst';
import type { PruneReport, ScanOptions } from '../api.ts';
import type { Tables } from '../view/tables.ts';
import { currentWithin, cursorWithin, overlaps } from './file-bounds.ts';
import { isOneLane, type Lane, lanesOf } from './lanes.ts';
import { type FileCursors, LevelCursor, leaveFile } from './level-cursor.ts';
import type { LookupTarget } from './lookup.ts';
import { Pruning } from './pruning.ts';
import { isSuperseded, NO_FLOOR, type ReadTime } from './read-time.ts';

/** Files beyond so many are first looked into by their seeks, which take turns: that decodes an index. */
const AT_ONCE_MAX = 32;
/** A scan that has loaded so often is taken for a long one: from then on, with every load, so many inputs may ask for what they need next. */
const PREFETCH_FROM_LOADS = 12;
const PREFETCHES_PER_LOAD = 32;

const NO_FILES: readonly FileEntry[] = [];
const NO_INPUTS: (SstCursor | LevelCursor)[] = [];

/** What to scan of a shard. Not a literal, for it lasts as long as the scan. */
export class ShardRange implements FileCursors {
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

  /** See the fields. */
  constructor(
    target: LookupTarget,
    interval: KeyInterval,
    { reverse, prune }: Pick<ScanOptions, 'reverse' | 'prune'>,
    rowsWanted: number,
    report: PruneReport,
    turn?: Turn,
  ) {
    this.target = target;
    this.interval = interval;
    this.reverse = reverse === true;
    this.rowsWanted = rowsWanted;
    this.report = report;
    this.pruning = prune && new Pruning(prune.mayMatch, target.family.collectors, this.reverse);
    this.turn = turn;
  }

  /** Returns a cursor over what the scan needs of a file. */
  cursorOver(sst: Sst, file: FileEntry): SstCursor {
    const { asOf } = this.target.time;
    const options = this.pruning?.optionsOf(sst, file);
    if (file.maxTimestamp <= asOf) return cursorWithin(sst, file, options);
    // Without bounds it would pass over all that is later, far beyond them.
    const { start: lower, end: upper } = this.interval;
    return cursorWithin(sst, file, { ...options, lower, upper, neededUpTo: asOf });
  }
}

/** The sources of a scan of one shard. */
export class ShardCursor {
  /** Whether only files of Current are read: then no key has more than one row. */
  readonly isCurrentOnly: boolean;
  #inputs = NO_INPUTS;
  /** How often it was blocked, and how often inputs were told to prefetch, one after the other. */
  #loads = 0;
  #prefetches = 0;
  readonly #tables: Tables;
  readonly #report: PruneReport;
  readonly #range: ShardRange;

  /** The sources of a part of a range that have something above `floor`. With `pruning`, skips by statistics and counts into `report`. */
  constructor(range: ShardRange, interval: KeyInterval, floor: number) {
    const { target, report, pruning } = range;
    const { tables, files, time } = target;
    let delta = wantedOf(files.delta, interval, time, floor);
    let current = currentWithin(files.current, interval);
    if (!time.latest || floor !== NO_FLOOR) current = wantedOf(current, interval, time, floor);
    let history = time.latest ? NO_FILES : wantedOf(files.history, interval, time, floor);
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

  /** Lets its inputs read ahead so many blocks, together, for a scan that comes from another shard. */
  resumeReadAhead(blocks: number): void {
    const each = Math.floor(blocks / this.#inputs.length);
    if (each > 1) for (const input of this.#inputs) input.resumeReadAhead(each);
  }

  /** Is told before every load. A merge waits for one input at a time: the others would each make it wait in turn. */
  willLoad(interval: KeyInterval, signal: AbortSignal | undefined): void {
    const [inputs, tables] = [this.#inputs, this.#tables];
    if (this.#loads === 0)
      for (const input of inputs) input.limitReadAhead(tables.readAheadShare(inputs.length), interval);
    this.#loads += 1;
    if (this.#loads < PREFETCH_FROM_LOADS || inputs.length === 1) return;
    for (let left = Math.min(inputs.length, PREFETCHES_PER_LOAD); left > 0 && tables.mayReadEarly; left -= 1)
      inputs[this.#prefetches++ % inputs.length]?.prefetch(signal);
  }

  /** Lets go of all files and completes the report. */
  close(): void {
    for (const input of this.#inputs) {
      if (!(input instanceof LevelCursor)) leaveFile(input, this.#report);
      else {
        input.release();
        if (this.#range.pruning !== undefined) this.#report.filesRead -= input.filesAhead;
      }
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

/** Returns the files that may have rows of an interval which count at a time, and lie above `floor`. */
export function wantedOf(
  files: readonly FileEntry[],
  interval: KeyInterval,
  time: ReadTime,
  floor: number,
): readonly FileEntry[] {
  if (files.length === 0) return files;
  return files.filter((file) => file.rows > 0 && file.maxTimestamp > floor && isWanted(file, interval, time));
}

function isWanted(file: FileEntry, interval: KeyInterval, time: ReadTime): boolean {
  return file.minTimestamp <= time.asOf && !isSuperseded(file, time.asOf) && overlaps(file, interval);
}
