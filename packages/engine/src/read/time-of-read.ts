/**
 * From what a caller asks (`asOf`, or nothing) to the settled time of the read on every shard.
 *
 * Invariants:
 * - A time above what is settled on a shard is closed there first, so that the answer never changes. No read closes
 *   a time that has not come.
 */
import { type Clock, ClorthoError, isDate } from '@clortho/base';
import { horizonOf, type ShardState, settledTimestamp } from '@clortho/manifest';
import type { Timestamp } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import { timestampOf } from '../input/time.ts';
import type { TimeMode } from '../options.ts';
import type { StoreView } from '../view/store-view.ts';
import { ReadTime } from './read-time.ts';

/** What `Date.now()` returns from 2001 to 2286. As microseconds it would be the beginning of 1970, when nothing was committed. */
const MILLISECONDS_MIN = 1e12;
const MILLISECONDS_MAX = 1e13;

/**
 * Returns the timestamp of an `asOf`.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if it is malformed, or lies beyond now (clock time) or beyond the
 *   store's last commit (external time).
 */
export function checkedAsOf(asOf: Timestamp, view: StoreView, time: TimeMode, clock: Clock): number {
  const timestamp = timestampOf(asOf, 'asOf');
  refuseMilliseconds(asOf, 'asOf', time, clock);
  // What is settled anywhere has come: the clock need not be asked.
  for (const { head } of view.shards) if (timestamp <= settledTimestamp(head)) return timestamp;
  const newest = newestReadable(view, time, clock);
  if (timestamp <= newest) return timestamp;
  // The current millisecond is meant by `new Date()` although it has not ended: all of it, or the next read as of then would see more.
  if (isDate(asOf) && time === 'clock' && timestamp - 999 <= newest) return timestamp;
  const limit = time === 'clock' ? 'now' : 'the last commit';
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `asOf lies beyond ${limit}: asOf=${timestamp} ${limit}=${newest}`,
  );
}

/**
 * Returns normally unless a moment of a read seems to be what `Date.now()` returns.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function refuseMilliseconds(
  moment: Timestamp | undefined,
  what: string,
  time: TimeMode,
  clock: Clock,
): void {
  const mayBe = typeof moment === 'number' && moment >= MILLISECONDS_MIN && moment < MILLISECONDS_MAX;
  if (!mayBe || time !== 'clock' || clock.now() <= MILLISECONDS_MAX) return;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `${what} is in microseconds, was it \`Date.now()\`? pass a Date: ${what}=${moment}`,
  );
}

/** Returns the highest time that may be closed. */
function newestReadable(view: StoreView, time: TimeMode, clock: Clock): number {
  let newest = time === 'clock' ? clock.now() : 0;
  for (const { head } of view.shards) newest = Math.max(newest, settledTimestamp(head));
  return newest;
}

/** Returns the moment by which rows of a family have expired or not; 0 where the last commit decides. One read has one such moment. */
export function nowOf(family: Family, time: TimeMode, clock: Clock): number {
  return mayExpire(family) && time === 'clock' ? clock.now() : 0;
}

/** Tells whether rows of a family end as time passes. */
export function mayExpire({ record }: Family): boolean {
  return record.ttlMs !== 0 || record.filter !== undefined;
}

/** Returns the time of a read of the newest state of a shard; for `now` see {@link nowOf}. */
export function latestTime({ head }: ShardState, now: number): ReadTime {
  const asOf = head.upper;
  return new ReadTime(asOf, Math.max(asOf, now), true);
}

/**
 * Returns the time of a read of a shard in the past.
 *
 * @throws {ClorthoError} `CLORTHO_HISTORY_TRUNCATED` if it lies below the family's horizon.
 */
export function pastTime(state: ShardState, family: Family, asOf: number): ReadTime {
  checkHorizon(state, family, asOf);
  return new ReadTime(asOf, asOf, asOf >= state.head.upper);
}

/**
 * Throws if a shard cannot be read at a time any more.
 *
 * @throws {ClorthoError} `CLORTHO_HISTORY_TRUNCATED` if it lies below the family's horizon.
 */
export function checkHorizon({ head }: ShardState, family: Family, asOf: number): void {
  const horizon = horizonOf(head, family.record.number);
  if (asOf < horizon) throw truncated(family, 'asOf', asOf, horizon);
}

/** Returns the time of a read of a shard: {@link pastTime}, and throws as that does; {@link latestTime} where there is no `asOf`. */
export function timeOf(state: ShardState, family: Family, asOf: number | undefined, now: number): ReadTime {
  return asOf === undefined ? latestTime(state, now) : pastTime(state, family, asOf);
}

/** Returns the error for a read below the horizon. */
export function truncated(family: Family, what: string, timestamp: number, horizon: number): ClorthoError {
  return new ClorthoError(
    'CLORTHO_HISTORY_TRUNCATED',
    `history was truncated, ask for a later time: family=${family.record.name} ${what}=${timestamp} horizon=${horizon}`,
  );
}
