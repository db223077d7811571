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
  ClorthoError,
  copyBytes,
  eachInSteps,
  intersectIntervals,
  isEmptyInterval,
  type KeyInterval,
  keySuccessor,
} from '@clortho/base';
import { type Edit, type ShardState, shardPosition } from '@clortho/manifest';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import type { Pace } from '../pace.ts';
import { overlaps } from '../read/file-bounds.ts';
import { GETS_IN_FLIGHT_MAX } from '../read/lookups.ts';
import type { Reader } from '../read/reader.ts';
import { editsSince, type StoreView, shardInterval, stateOfShard } from '../view/store-view.ts';
import { RowDigest } from './row-digest.ts';

interface PointRead {
  readonly family: Family;
  readonly key: Uint8Array;
  /** The timestamp of the visible version; `undefined` if there was none. */
  readonly timestamp: number | undefined;
}

/** A range under way: the rows of the store that were read, and how far. */
export class RangeRead {
  readonly family: Family;
  readonly reverse: boolean;
  readonly digest: RowDigest = new RowDigest();
  readonly #whole: KeyInterval;
  #interval: KeyInterval;

  /** Begins to read `whole`; nothing of it was read so far. */
  constructor(family: Family, whole: KeyInterval, reverse: boolean) {
    this.family = family;
    this.reverse = reverse;
    this.#whole = whole;
    this.#interval = { start: whole.start, end: whole.start };
  }

  /** What was read. */
  get interval(): KeyInterval {
    return this.#interval;
  }

  /** What lies behind the last row, once there was one. */
  get rest(): KeyInterval {
    const { start, end } = this.#whole;
    return this.reverse
      ? { start, end: this.#interval.start }
      : { start: this.#interval.end as Uint8Array, end };
  }

  /** Notes the next row of the store. */
  row(key: Uint8Array, timestamp: number): void {
    const { start, end } = this.#whole;
    this.digest.add(key, timestamp);
    // The key is the caller's.
    this.#interval = this.reverse ? { start: copyBytes(key), end } : { start, end: keySuccessor(key) };
  }

  /** Notes that there is no further row. */
  end(): void {
    this.#interval = this.#whole;
  }
}

/** The read set of one attempt, all of one view. */
export class ReadSet {
  /** A view in which all reads stand. */
  #view: StoreView;
  readonly #points: PointRead[] = [];
  /** The shards of those, in the view that was last asked about: a number stands for the same keys as long as it is there. */
  #pointShards = new Set<number>();
  readonly #ranges: RangeRead[] = [];

  /** Creates the empty set of reads in `view`. */
  constructor(view: StoreView) {
    this.#view = view;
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
  async validate(reader: Reader, newest: StoreView, pace: Pace, signal?: AbortSignal): Promise<void> {
    const edits = newest.shards.map((state) => this.#editsUpTo(state));
    const doubtful: PointRead[] = [];
    await pace.run(
      eachInSteps(this.#points, (point) => {
        const { family, key } = point;
        const since = edits[shardPosition(newest.map, key)];
        if (mayDiffer(family, { start: key, end: keySuccessor(key) }, since)) doubtful.push(point);
      }),
    );
    await overlapping(doubtful.length, GETS_IN_FLIGHT_MAX, async (index) => {
      const { family, key, timestamp } = doubtful[index] as PointRead;
      const version = await reader.versionIn(newest, family, key, signal);
      if (version !== timestamp)
        throw conflict(`a key that was read: ${timestamp ?? 'absent'} is ${version ?? 'absent'}`);
    });
    for (const range of this.#ranges) {
      const isDoubtful = edits.some((since, position) => {
        const part = intersectIntervals(range.interval, shardInterval(newest, position));
        return !isEmptyInterval(part) && mayDiffer(range.family, part, since);
      });
      if (isDoubtful) await validateRange(reader, newest, range, signal);
      if (pace.isDue()) await pace.pause();
    }
    this.#view = newest;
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

/** Tells whether rows of an interval may be others than before `edits`. */
function mayDiffer({ record }: Family, interval: KeyInterval, edits: readonly Edit[] | undefined): boolean {
  // Rows may end although nobody commits anything.
  if (edits === undefined || record.ttlMs !== 0 || record.filter !== undefined) return true;
  const isOn = ({ family }: { readonly family: number }): boolean => family === record.number;
  // What commits no rows leaves the newest state as it is, as merges do; but logs drop files.
  return edits.some(({ timestamp, added, removed }) =>
    timestamp > 0
      ? added.some((file) => isOn(file) && overlaps(file, interval))
      : record.kind === 'log' && removed.some(isOn),
  );
}

async function validateRange(
  reader: Reader,
  view: StoreView,
  range: RangeRead,
  signal: AbortSignal | undefined,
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
