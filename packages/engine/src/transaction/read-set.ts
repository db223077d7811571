/**
 * What a transaction has read: keys with the version that was visible, absent ones included, and ranges with a digest of their rows.
 *
 * A read stands if the newest state shows the same version: then the transaction read, at its commit, what it read before.
 * Versions are told apart by their commit timestamps, of which a key never has the same one twice.
 *
 * Invariants:
 * - A range is noted as far as it was read: rows that come to be behind the place where a scan was left do not matter.
 * - What no commit since can have changed is not read again: commits of others to a shard cost a transaction nothing, unless they are
 *   on what it read.
 */
import {
  type Blank,
  blankOf,
  ClorthoError,
  copyBytes,
  eachInSteps,
  intersectIntervals,
  isEmptyInterval,
  type KeyInterval,
  keySuccessor,
  type Pace,
} from '@clortho/base';
import { type Edit, type ShardState, shardPosition } from '@clortho/manifest';
import { NEVER } from '@clortho/sst';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import { overlaps } from '../read/file-bounds.ts';
import { GETS_IN_FLIGHT_MAX } from '../read/lookup-groups.ts';
import type { Reader } from '../read/reader.ts';
import {
  editsSince,
  positionsWithin,
  type StoreView,
  shardInterval,
  stateOfShard,
} from '../view/store-view.ts';
import { isKnownUnchanged, mayHaveChanged } from './changed-since.ts';
import { RowDigest } from './row-digest.ts';

/** So many shards of a range are looked into at a time. */
const SHARDS_AT_ONCE = 8;
/** Longer ranges are read again one after the other: they read ahead by themselves, and the first conflict saves the rest. */
const SHORT_ROWS_MAX = 256;

interface PointRead {
  readonly family: Family;
  readonly key: Uint8Array;
  /** The timestamp of the visible version; `undefined` if there was none. */
  readonly timestamp: number | undefined;
}

/** With what, and for which commit, reads are validated. */
export interface Validation {
  readonly reader: Reader;
  readonly tables: Tables;
  /** That of the commit. */
  readonly timestamp: number;
  readonly pace: Pace;
  readonly signal: AbortSignal | undefined;
}

/** A range under way: the rows of the store that were read, and how far. */
export class RangeRead {
  readonly family: Family;
  readonly reverse: boolean;
  readonly digest: RowDigest = new RowDigest();
  /** The lowest timestamp of those rows. */
  oldest: number = NEVER;
  readonly #whole: KeyInterval;
  /** `undefined` while it reaches to the last row, and nobody has asked. */
  #interval: KeyInterval | undefined;

  /** Begins to read `whole`; nothing of it was read so far. */
  constructor(family: Family, whole: KeyInterval, reverse: boolean) {
    this.family = family;
    this.reverse = reverse;
    this.#whole = whole;
    this.#interval = { start: whole.start, end: whole.start };
  }

  /** What was read. */
  get interval(): KeyInterval {
    const { start, end } = this.#whole;
    this.#interval ??= this.reverse
      ? { start: copyBytes(this.digest.lastKey), end }
      : { start, end: keySuccessor(this.digest.lastKey) };
    return this.#interval;
  }

  /** What lies behind the last row, once there was one. */
  get rest(): KeyInterval {
    const { start, end } = this.#whole;
    return this.reverse
      ? { start, end: this.interval.start }
      : { start: this.interval.end as Uint8Array, end };
  }

  /** Notes the next row of the store. */
  row(key: Uint8Array, timestamp: number): void {
    this.digest.add(key, timestamp);
    this.oldest = Math.min(this.oldest, timestamp);
    this.#interval = undefined;
  }

  /** Notes that there is no further row. */
  end(): void {
    this.#interval = this.#whole;
  }
}

/** The read set of one attempt, all of one view. */
export class ReadSet {
  static #blank: Blank;
  /** A view in which all reads stand. */
  #view: StoreView;
  /** Rows that they have not seen may have expired as late as this. */
  #time: number;
  readonly #points: PointRead[] = [];
  /** The shards of those, in the view that was last asked about: a number stands for the same keys as long as it is there. */
  #pointShards = new Set<number>();
  readonly #ranges: RangeRead[] = [];

  /** Creates the empty set of reads in `view`, at a time. */
  constructor(view: StoreView, time: number) {
    if (!ReadSet.#blank) ReadSet.#blank = blankOf(ReadSet, this);
    this.#view = view;
    this.#time = time;
  }

  /** Notes what was found of a key. */
  addPoint(family: Family, key: Uint8Array, timestamp: number | undefined): void {
    this.#points.push({ family, key, timestamp });
    this.#pointShards.add(shardOf(this.#view, key));
  }

  /** Notes a range that is about to be read. */
  addRange(range: RangeRead): void {
    this.#ranges.push(range);
  }

  /** Returns the numbers of the shards of `view`, this one or a later one, that hold what was read. */
  shardsIn(view: StoreView): Set<number> {
    const { map } = view;
    const isSplit = [...this.#pointShards].some((shard) => !map.shards.includes(shard));
    if (isSplit) this.#pointShards = new Set(this.#points.map(({ key }) => shardOf(view, key)));
    const numbers = new Set(this.#pointShards);
    for (const { interval } of this.#ranges) {
      for (const [position, shard] of map.shards.entries()) {
        if (!isEmptyInterval(intersectIntervals(interval, shardInterval(view, position)))) numbers.add(shard);
      }
    }
    return numbers;
  }

  /**
   * Returns normally if all reads stand in `newest`, a later view.
   *
   * @throws {ClorthoError} `CLORTHO_CONFLICT` naming one that does not.
   */
  async validate(newest: StoreView, validation: Validation): Promise<void> {
    const { reader, tables, timestamp: time, pace, signal } = validation;
    const edits = newest.shards.map((state) => this.#editsUpTo(state));
    const doubtful: PointRead[] = [];
    await pace.run(
      eachInSteps(this.#points, (point) => {
        const { family, key, timestamp = NEVER } = point;
        const since = edits[shardPosition(newest.map, key)];
        const keys = { start: key, end: keySuccessor(key) };
        if (this.#mayHaveExpired(family, timestamp, time) || mayDiffer(family, keys, since))
          doubtful.push(point);
      }),
    );
    // The first lookups open the newer files, whose filters then answer for most other keys: their old blocks may be in no cache any more.
    await overlapping(doubtful.length, GETS_IN_FLIGHT_MAX, async (index) => {
      const { family, key, timestamp } = doubtful[index] as PointRead;
      const state = newest.shards[shardPosition(newest.map, key)] as ShardState;
      const since = stateOfShard(this.#view, state.head.shard)?.head.upper;
      const isLasting = since !== undefined && !this.#mayHaveExpired(family, timestamp ?? NEVER, time);
      if (isLasting && isKnownUnchanged(tables, state, family, key, since)) return pace.step();
      const version = await reader.versionIn(newest, family, key, signal);
      if (version !== timestamp)
        throw conflict(`a key that was read: ${timestamp ?? 'absent'} is ${version ?? 'absent'}`);
    });
    const long: RangeRead[] = [];
    await overlapping(this.#ranges.length, GETS_IN_FLIGHT_MAX, async (index) => {
      const range = this.#ranges[index] as RangeRead;
      if (await this.#isDoubtful(range, newest, edits, validation)) {
        if (range.digest.rows > SHORT_ROWS_MAX) long.push(range);
        else await validateRange(range, newest, validation);
      }
      await pace.step();
    });
    for (const range of long) await validateRange(range, newest, validation);
    this.#view = newest;
    this.#time = Math.max(this.#time, time);
  }

  /** Tells whether a range has to be read again. `edits` are those of the shards of `newest`. */
  async #isDoubtful(
    { family, interval: whole, oldest }: RangeRead,
    newest: StoreView,
    edits: readonly (readonly Edit[] | undefined)[],
    { tables, timestamp, signal }: Validation,
  ): Promise<boolean> {
    if (isEmptyInterval(whole)) return false;
    if (this.#mayHaveExpired(family, oldest, timestamp)) return true;
    const [first, last] = positionsWithin(newest, whole);
    let isDoubtful = false;
    await overlapping(last + 1 - first, SHARDS_AT_ONCE, async (index) => {
      const state = newest.shards[first + index] as ShardState;
      const interval = intersectIntervals(whole, shardInterval(newest, first + index));
      if (isDoubtful || !mayDiffer(family, interval, edits[first + index])) return;
      const since = stateOfShard(this.#view, state.head.shard)?.head.upper;
      if (since === undefined || (await mayHaveChanged(tables, state, { family, interval, since, signal })))
        isDoubtful = true;
    });
    return isDoubtful;
  }

  /** Tells whether other rows may be alive at `time` although nobody has committed anything; the `oldest` that was seen is of that timestamp. */
  #mayHaveExpired({ record }: Family, oldest: number, time: number): boolean {
    if (record.filter !== undefined) return true;
    return record.ttlMs !== 0 && (time < this.#time || oldest + record.ttlMs * 1000 <= time);
  }

  /** Returns what happened to a shard since the reads were known to stand; `undefined` if that is not known any more. */
  #editsUpTo(newest: ShardState): readonly Edit[] | undefined {
    const known = stateOfShard(this.#view, newest.head.shard);
    return known && editsSince(known, newest);
  }
}

function shardOf({ map }: StoreView, key: Uint8Array): number {
  return map.shards[shardPosition(map, key)] as number;
}

/** Tells whether `edits` may have been on an interval, by the bounds of their files. */
function mayDiffer({ record }: Family, interval: KeyInterval, edits: readonly Edit[] | undefined): boolean {
  if (edits === undefined) return true;
  const isOn = ({ family }: { readonly family: number }): boolean => family === record.number;
  // What commits no rows leaves the newest state as it is, as merges do; but logs drop files.
  return edits.some(({ timestamp, added, removed }) =>
    timestamp > 0
      ? added.some((file) => isOn(file) && overlaps(file, interval))
      : record.kind === 'log' && removed.some(isOn),
  );
}

async function validateRange(
  range: RangeRead,
  view: StoreView,
  { reader, signal }: Validation,
): Promise<void> {
  const { digest, reverse, family, interval } = range;
  const found = new RowDigest();
  for await (const { key, timestamp } of reader.rowsIn(view, family, interval, { reverse, signal })) {
    found.add(key, timestamp);
    if (found.rows > digest.rows) break;
  }
  if (found.equals(digest)) return;
  throw conflict(`a row of a range that was read${found.rows < digest.rows ? ' is gone' : ''}`);
}

function conflict(what: string): ClorthoError {
  return new ClorthoError('CLORTHO_CONFLICT', `another commit changed ${what}`);
}
