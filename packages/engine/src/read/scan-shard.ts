/**
 * Scanning one shard: merged sources, resolved at the read's time, gathered row by row or by the stretch.
 *
 * A scan is a state machine that runs synchronously as long as memory can answer: `fill` until it is BLOCKED, then
 * `load`. Where it finds that it is in a gap, it goes on in a leg that has only the files with newer rows (see hidden-keys.ts).
 * Its first leg may have only the keys near its beginning ({@link ShardRange.nearKeys}).
 *
 *     keys    a b c · · ·│· · · · · · · · · · x · · ·│· · t u v
 *     legs    all files  │ those above the floor     │ all files
 *
 * Invariants:
 * - Rows come in key order (reversed with `reverse`), each key at most once. Current is trusted to have one row per key, also across blocks.
 * - A row that is gathered is what a point lookup at the same time finds, unless files or blocks were skipped by their statistics.
 */
import { allEnded, type Blank, blankOf, isEmptyInterval, type KeyInterval, keyInterval } from '@clortho/base';
import {
  collectGroup,
  collectGroupBackward,
  type LookUp,
  resolveAt,
  VersionGroup,
  type VersionRules,
} from '@clortho/compaction';
import { BLOCKED, type Block, END, MERGE, ROW, type Step } from '@clortho/sst';
import type { GatheredRows } from './gathered-rows.ts';
import { HiddenKeys } from './hidden-keys.ts';
import type { KnownGaps } from './known-gaps.ts';
import { loadRangeDeletes, rangeDeletesOf } from './range-deletes.ts';
import { NO_FLOOR } from './read-time.ts';
import { lookUpFolded, noteFold } from './scan-folds.ts';
import { ScanLeg } from './scan-leg.ts';
import type { ShardRange } from './shard-cursor.ts';

/** After so many keys that are deleted, expired or later than the read, others get their turn … */
export const HIDDEN_KEYS_MAX = 1024;
/** … or so many bytes of versions: rows that wait to be taken keep their blocks, with all else that these have. */
const PASSED_BYTES_MAX = 1024 * 1024;
/** To fold an operand takes as long as to pass so many. */
const FOLD_BYTES = 1024;
/** To look for files that can be left out is little beside going through so many blocks of old versions. */
const OLDER_BLOCKS_MIN = 2;

/** A scan in progress. */
export class ShardScan {
  static #blank: Blank;
  readonly #range: ShardRange;
  readonly #gaps: KnownGaps;
  #leg: ScanLeg;
  /** `undefined` until the range deletes are at hand. */
  #rules: VersionRules | undefined;
  /** Of the key that is being resolved; most short scans meet none. */
  #group: VersionGroup | undefined;
  #lookUp: LookUp | undefined;
  #hiddenKeys: HiddenKeys | undefined;
  /** What the fills before this one have gathered. */
  #shownBytes = 0;
  /** What it has passed of keys that it shows, since it last looked whether a range delete lies over their old versions. */
  #olderBytes = 0;
  /** Since the last one that did anything. */
  #detachCalls = 0;

  /** Begins a scan; whatever it needs to have loaded, the first fill is blocked on. */
  constructor(range: ShardRange, gaps: KnownGaps) {
    if (!ShardScan.#blank) ShardScan.#blank = blankOf(ShardScan, this);
    const { tables, family, files } = range.target;
    this.#range = range;
    this.#gaps = gaps;
    const rangeDeletes = rangeDeletesOf(tables, files.delta);
    if (rangeDeletes !== BLOCKED) this.#setRules(family.rulesWith(rangeDeletes));
    this.#leg = new ScanLeg(range, range.nearKeys(), NO_FLOOR);
  }

  /** What it scans. */
  get range(): ShardRange {
    return this.#range;
  }

  /**
   * Gathers rows, of which `into` has none, until there are `rowsMax` or `bytesMax` of them (ROW; there may be no further), a load is needed (BLOCKED)
   * or the interval ends (END); ROW as well, with fewer rows or none, after many keys or versions that are not shown. `onFolded` hears of
   * rows whose newest version is an operand, before they are added: a pruned scan does not fold them.
   */
  fill(into: GatheredRows, rowsMax: number, bytesMax: number, onFolded?: (row: number) => void): Step {
    if (this.#rules === undefined) return BLOCKED;
    const step = this.#gather(into, this.#rules, rowsMax, bytesMax, onFolded);
    this.#shownBytes += into.bytes;
    return step;
  }

  /** As `ShardCursor.resumeReadAhead`, before the first load. */
  resumeReadAhead(blocks: number): void {
    this.#leg.sources.resumeReadAhead(blocks);
  }

  /** Loads what the last fill was blocked on, for a scan whose limit leaves so many rows. */
  load(rowsLeft: number = Number.POSITIVE_INFINITY, signal?: AbortSignal): Promise<void> {
    if (this.#rules !== undefined) return this.#loadRows(rowsLeft, signal);
    // A cursor must not be let go of while it loads, and who starts over must not find the load of range deletes that is about to fail.
    return allEnded([this.#loadRules(signal), this.#loadRows(rowsLeft, signal)]);
  }

  /** Returns the key that comes next, a copy; `undefined` where that is not known yet. */
  nextKey(): Uint8Array | undefined {
    // Beyond its end, a leg knows nothing of the files that it leaves out.
    if (!this.#leg.isWithin()) return undefined;
    const { keyBytes, keyStart, keyEnd } = this.#group?.begun === true ? this.#group : this.#leg.cursor;
    return keyBytes.slice(keyStart, keyEnd);
  }

  /**
   * Lets go of the blocks that it has passed, and returns all others that it has. No load may be under way. That takes time for each input, so of
   * as many calls as there are inputs all but one return `undefined`; so do those amid the versions of a key.
   */
  detach(): Block[] | undefined {
    this.#detachCalls += 1;
    if (this.#detachCalls < this.#leg.sources.inputs.length || this.#group?.begun === true) return undefined;
    this.#detachCalls = 0;
    this.#hiddenKeys?.detach();
    return this.#leg.blocksInUse();
  }

  /** Lets go of all files and completes the report. No load may be under way. */
  close(): void {
    this.#leg.sources.close();
  }

  #gather(
    into: GatheredRows,
    rules: VersionRules,
    rowsMax: number,
    bytesMax: number,
    onFolded: ((row: number) => void) | undefined,
  ): Step {
    const { target, pruning } = this.#range;
    const { time } = target;
    const collect = this.#range.reverse ? collectGroupBackward : collectGroup;
    let hidden = 0;
    let passed = 0;
    while (into.length < rowsMax && into.bytes < bytesMax) {
      const leg = this.#leg;
      if (this.#group?.begun !== true) {
        if (this.#hiddenKeys?.areAny !== true) {
          const older = leg.takePuts(into, rules, rowsMax, bytesMax);
          passed += older;
          this.#olderBytes += older;
          if (rules.rangeDeletes !== undefined && this.#leavesCleared(rules, into)) continue;
        }
        if (into.length >= rowsMax || into.bytes >= bytesMax || passed >= PASSED_BYTES_MAX) break;
        if (leg.step !== BLOCKED && !leg.isWithin()) {
          if (this.#leaveLeg()) continue;
          return END;
        }
      }
      if (leg.step === BLOCKED) return BLOCKED;
      this.#group ??= new VersionGroup();
      this.#lookUp ??= lookUpFolded.bind(undefined, target);
      const group = this.#group;
      leg.step = collect(leg.cursor, group, leg.step, time.asOf, this.#lookUp);
      if (leg.step === BLOCKED) return BLOCKED;
      group.dropUpTo(leg.floor);
      // What lies beneath an operand may have been replaced by what was skipped: its check folds it.
      if (pruning !== undefined && group.kinds[0] === MERGE)
        group.dropUpTo((group.timestamps[0] as number) - 1);
      const resolved = resolveAt(group, time.asOf, rules, time.expiryAt);
      if (resolved === undefined) {
        hidden += 1;
        this.#pass(group, rules, this.#shownBytes + into.bytes);
      } else {
        this.#hiddenKeys?.endAt(group);
        if (group.kinds[0] === MERGE) onFolded?.(into.length);
        if (resolved.owned) noteFold(target, group, resolved);
        into.addResolved(group, resolved);
        this.#olderBytes += group.bytesPassed;
      }
      passed += group.bytesPassed + FOLD_BYTES * Math.max(0, group.length - 1);
      group.clear();
      if (hidden === HIDDEN_KEYS_MAX || passed >= PASSED_BYTES_MAX) break;
    }
    return ROW;
  }

  /** Passes a key that has no row to show, and what is known to be like it. */
  #pass(group: VersionGroup, rules: VersionRules, shownBytes: number): void {
    // What a pruned scan does not show may be there all the same.
    if (this.#range.pruning !== undefined) return;
    const gap = this.#hidden().add(group, rules, this.#leg.floor, shownBytes);
    if (gap !== undefined) this.#enter(gap, gap.floor);
  }

  /** Looks now and then whether the files that a range delete has cleared can be left out from the next key on. Tells whether they are. */
  #leavesCleared(rules: VersionRules, into: GatheredRows): boolean {
    const isDue = this.#olderBytes >= OLDER_BLOCKS_MIN * this.#gaps.blockBytes;
    const key = isDue && this.#range.pruning === undefined ? this.nextKey() : undefined;
    if (key === undefined) return false;
    this.#olderBytes = 0;
    const gap = this.#hidden().clearedFrom(key, rules, this.#leg, this.#shownBytes + into.bytes);
    if (gap !== undefined) this.#enter(gap, gap.floor);
    return gap !== undefined;
  }

  #hidden(): HiddenKeys {
    this.#hiddenKeys ??= new HiddenKeys(this.#gaps, this.#range);
    return this.#hiddenKeys;
  }

  /** Goes on behind the leg, in all files; `false` if the interval ends with it. */
  #leaveLeg(): boolean {
    const { interval, reverse } = this.#range;
    if (this.#leg.interval !== interval) {
      const { start, end } = this.#leg.interval;
      const rest = reverse ? keyInterval(interval.start, start) : end && keyInterval(end, interval.end);
      if (rest !== undefined && !isEmptyInterval(rest)) {
        this.#enter(rest, NO_FLOOR);
        return true;
      }
    }
    this.#hiddenKeys?.end();
    return false;
  }

  #enter(interval: KeyInterval, floor: number): void {
    const leg = new ScanLeg(this.#range, interval, floor);
    this.#leg.sources.close();
    this.#leg = leg;
  }

  async #loadRows(rowsLeft: number, signal: AbortSignal | undefined): Promise<void> {
    const leg = this.#leg;
    if (leg.step !== BLOCKED) return;
    this.#hidden().noteLoad();
    leg.sources.willLoad(leg.interval, rowsLeft, signal);
    leg.step = await leg.cursor.load(signal);
  }

  async #loadRules(signal: AbortSignal | undefined): Promise<void> {
    const { tables, family, files } = this.#range.target;
    this.#setRules(family.rulesWith(await loadRangeDeletes(tables, files.delta, signal)));
  }

  #setRules(rules: VersionRules): void {
    const { pruning } = this.#range;
    this.#rules = rules;
    if (pruning !== undefined) pruning.gapIn = (file, key) => this.#hidden().gapIn(file, key, rules);
  }
}
