/** Checked conversion of moments to timestamps. */
import { ClorthoError, isDate } from '@clortho/base';
import { NEVER } from '@clortho/sst';
import type { Timestamp } from '../api.ts';

/** Returns a moment that its caller cannot change, for a call that looks at it only later. */
export function ownedTime<T extends Timestamp | undefined>(moment: T): T | Date {
  return isDate(moment) ? new Date(moment.getTime()) : moment;
}

/** Tells whether two moments are the same number, or `Date`s of the same millisecond, or both none. */
export function isSameTime(one: Timestamp | undefined, other: Timestamp | undefined): boolean {
  return one === other || (isDate(one) && isDate(other) && one.getTime() === other.getTime());
}

/**
 * Returns the timestamp of a moment in microseconds. A `Date` stands for its whole millisecond: its last
 * microsecond.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if it is no safe integer of zero or more, nor a valid `Date`.
 */
export function timestampOf(moment: Timestamp, what: string): number {
  const timestamp = isDate(moment) ? moment.getTime() * 1000 + 999 : moment;
  if (Number.isSafeInteger(timestamp) && timestamp >= 0) return timestamp;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `${what} is not a timestamp in microseconds: found=${String(moment)}`,
  );
}

/**
 * Returns the timestamp of a moment at which something is committed: as {@link timestampOf}, and below the one that
 * stands for no end.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function commitTimestampOf(moment: Timestamp): number {
  const timestamp = timestampOf(moment, 'timestamp');
  if (timestamp < NEVER) return timestamp;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `the timestamp is too large: timestamp=${timestamp} max=${NEVER - 1}`,
  );
}

/**
 * Returns the first timestamp of a moment: as {@link timestampOf}, but a `Date` begins at its first microsecond.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID`.
 */
export function startTimestampOf(moment: Timestamp, what: string): number {
  return isDate(moment) ? timestampOf(moment.getTime() * 1000, what) : timestampOf(moment, what);
}
