/**
 * The keys without a row to show that a scan of one shard has passed since its last row, and ways past more of them.
 *
 *     keys     a  b  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  t       · is deleted, has expired, or comes later than the read
 *                    └ first  └ look: a gap ──────────────┘       └ the end: noted, for the next scan
 *
 * To jump is to seek again in all files, to let go of what was read ahead, and to read ahead from one block on. That costs the more, the
 * further a scan has come. So it looks for a gap only once it has walked as far through hidden rows as it had come before, and jumps only
 * over several times as much. One that has had all from memory reads nothing ahead: after a long stretch, it counts hidden rows anew.
 */
import {
  type Blank,
  blankOf,
  copyBytes,
  EMPTY_BYTES,
  intersectIntervals,
  isEmptyInterval,
  keyInterval,
  keySuccessor,
} from '@clortho/base';
import type { VersionGroup, VersionRules } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import { currentWithin } from './fences.ts';
import { isInside } from './file-bounds.ts';
import type { Gap, KnownGaps } from './known-gaps.ts';
import { expiredFloor } from './read-time.ts';
import type { ScanLeg } from './scan-leg.ts';
import { historyAt, type ShardRange, wantedOf } from './shard-cursor.ts';

/** To walk through this part of a block takes as long as to seek. */
const WALKED_BLOCKS_MIN = 1 / 8;
/** To walk through so many keys takes about as long as to seek in all runs, however small or large their rows are. */
const LONG_STRETCH_KEYS = 24;
/** A scan that has come further than this reads no more ahead. */
const COME_BYTES_MAX = 1024 * 1024;
/** To read so many times that from S3 takes as long as the requests in which it has grown. */
const SAVED_TIMES_MIN = 4;
/** To walk past a row takes as long as to read so many bytes more: a delete has two or three in its file. */
const ROW_BYTES = 20;

/** See the module. */
export class HiddenKeys {
  static #blank: Blank;
  readonly #gaps: KnownGaps;
  readonly #range: ShardRange;
  /** The first of them, in its block unless it was detached; `undefined` while there is none. */
  #firstBytes: Uint8Array | undefined;
  #firstStart = 0;
  #firstEnd = 0;
  /** How many of them it has walked through. */
  #count = 0;
  /** The bytes of the hidden rows that count, and at how many it looks next. */
  #walked = 0;
  #lookAt = 0;
  /** Whether they are so many that it has looked. */
  #areMany = false;
  #hasLoaded = false;

  /** There are none yet. */
  constructor(gaps: KnownGaps, range: ShardRange) {
    if (!HiddenKeys.#blank) HiddenKeys.#blank = blankOf(HiddenKeys, this);
    this.#gaps = gaps;
    this.#range = range;
  }

  /** Whether the last key was hidden. */
  get areAny(): boolean {
    return this.#firstBytes !== undefined;
  }

  /**
   * Adds the key of a group, which a leg with `floor` has come to after `shownBytes` of rows in all. Now and then returns keys of the scan right
   * behind it, some at least, that have a higher floor and are worth a jump.
   */
  add(group: VersionGroup, rules: VersionRules, floor: number, shownBytes: number): Gap | undefined {
    if (this.#firstBytes === undefined) {
      this.#firstBytes = group.keyBytes;
      this.#firstStart = group.keyStart;
      this.#firstEnd = group.keyEnd;
      if (!this.#hasLoaded && this.#count >= LONG_STRETCH_KEYS) this.#walked = 0;
      this.#count = 0;
      this.#lookLater(shownBytes);
    }
    this.#count += 1;
    this.#walked += group.bytesPassed;
    if (this.#walked < this.#lookAt) return undefined;
    const come = this.#lookLater(shownBytes);
    this.#areMany = true;
    const { interval, reverse } = this.#range;
    const key = group.key();
    const gap = this.#gapAround(key, group.length > 0 ? (group.timestamps[0] as number) : floor, rules);
    const rest = reverse ? keyInterval(interval.start, key) : keyInterval(keySuccessor(key), interval.end);
    const { start, end } = intersectIntervals(rest, gap);
    const ahead = { start, end, floor: gap.floor };
    if (gap.floor <= floor || isEmptyInterval(ahead)) return undefined;
    // Within its first block, a scan has nothing to lose.
    return this.#saves(ahead, floor, SAVED_TIMES_MIN * (come - this.#gaps.blockBytes)) ? ahead : undefined;
  }

  /**
   * Returns a gap that begins at a key, to which a leg has come after `shownBytes` of rows: where a range was cleared and filled again, no key
   * is hidden, but all old versions are. It must leave out enough to pay for all inputs of the leg, which read ahead anew after a jump.
   */
  clearedFrom(
    key: Uint8Array,
    rules: VersionRules,
    { floor, sources }: ScanLeg,
    shownBytes: number,
  ): Gap | undefined {
    const { interval, reverse, target } = this.#range;
    const { rangeDeletes } = rules;
    const deleted = rangeDeletes?.newestAt(rangeDeletes.locate(key, 0, key.length), target.time.asOf);
    if (deleted === undefined || deleted - 1 <= floor) return undefined;
    const gap = this.#gapAround(key, deleted - 1, rules);
    const rest = reverse ? keyInterval(interval.start, keySuccessor(key)) : keyInterval(key, interval.end);
    const { start, end } = intersectIntervals(rest, gap);
    const ahead = { start, end, floor: gap.floor };
    const come = Math.max(this.#gaps.blockBytes, Math.min(shownBytes, COME_BYTES_MAX));
    return this.#saves(ahead, floor, SAVED_TIMES_MIN * come * sources.inputs.length) ? ahead : undefined;
  }

  /** Returns a gap that holds a key, and in which no row of a file counts. */
  gapIn(file: FileEntry, key: Uint8Array, rules: VersionRules): Gap | undefined {
    const newest = Math.min(file.maxTimestamp, this.#range.target.time.asOf);
    const gap = this.#gapAround(key, newest, rules);
    return gap.floor >= newest ? gap : undefined;
  }

  /** Hears that memory did not have what comes next. */
  noteLoad(): void {
    this.#hasLoaded = true;
  }

  /** Lets go of the block of the first one. */
  detach(): void {
    if (this.#firstBytes === undefined) return;
    this.#firstBytes = copyBytes(this.#firstBytes, this.#firstStart, this.#firstEnd);
    this.#firstStart = 0;
    this.#firstEnd = this.#firstBytes.length;
  }

  /** They end at the key of a group, which has a row. */
  endAt(group: VersionGroup): void {
    if (this.#areMany) this.#note(this.#range.reverse ? keySuccessor(group.key()) : group.key());
    this.#firstBytes = undefined;
  }

  /** The scan has come to the end of its interval. */
  end(): void {
    const { interval, reverse } = this.#range;
    if (this.#areMany) this.#note(reverse ? interval.start : interval.end);
    this.#firstBytes = undefined;
  }

  /** Returns how far the scan counts as having come. */
  #lookLater(shownBytes: number): number {
    const come = Math.min(shownBytes + this.#walked, COME_BYTES_MAX);
    this.#lookAt = this.#walked + Math.max(WALKED_BLOCKS_MIN * this.#gaps.blockBytes, come);
    return come;
  }

  /** Returns the gap with the highest floor that holds a key: by the time to live, by range deletes above its `newest` version, or a known one. */
  #gapAround(key: Uint8Array, newest: number, rules: VersionRules): Gap {
    const { family, time } = this.#range.target;
    let best: Gap = { start: EMPTY_BYTES, end: undefined, floor: expiredFloor(family, time) };
    const deleted = rules.rangeDeletes?.coverFrom(key, this.#range.reverse ? -1 : 1, newest, time.asOf);
    if (deleted !== undefined && deleted.timestamp - 1 > best.floor)
      best = { start: deleted.start, end: deleted.end, floor: deleted.timestamp - 1 };
    const known = this.#gaps.find(family, time, key);
    return known !== undefined && known.floor > best.floor ? known : best;
  }

  /** Tells whether a gap has so many bytes in files that its floor leaves out, and `floor` does not. One that is not open counts if it lies within. */
  #saves(gap: Gap, floor: number, bytesMin: number): boolean {
    const { tables, files, time } = this.#range.target;
    let left = bytesMin;
    for (const tier of [currentWithin(files.current, gap), files.delta, historyAt(files, time)]) {
      for (const file of left > 0 ? wantedOf(tier, gap, time, floor) : []) {
        if (Math.min(file.maxTimestamp, time.asOf) > gap.floor) continue;
        const { start, end } = intersectIntervals(gap, keyInterval(file.lower, file.upper));
        const bytes = tables.get(file)?.extentOf(start, end).bytes ?? (isInside(file, gap) ? file.bytes : 0);
        left -= bytes * (1 + (ROW_BYTES * file.rows) / file.bytes);
        if (left <= 0) break;
      }
    }
    return left <= 0;
  }

  #note(bound: Uint8Array | undefined): void {
    const { target, reverse } = this.#range;
    const first = (this.#firstBytes as Uint8Array).subarray(this.#firstStart, this.#firstEnd);
    const keys = reverse ? keyInterval(bound as Uint8Array, keySuccessor(first)) : keyInterval(first, bound);
    this.#gaps.note(target.family, target.time, keys);
    this.#areMany = false;
  }
}
