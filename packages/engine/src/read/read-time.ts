/** The times of one read on one shard. */
import { type Blank, blankOf } from '@clortho/base';
import { filteredAt, isExpired, type Resolved, type VersionRules } from '@clortho/compaction';
import type { Family } from '../catalog/family.ts';

/** Below every timestamp. */
export const NO_FLOOR = -1;

/**
 * When a read happens.
 *
 * Invariants:
 * - `asOf` is settled on the shard: no later commit lands at or below it, so the answer never changes.
 */
export class ReadTime {
  static #blank: Blank;
  /** Versions up to this timestamp are visible. */
  readonly asOf: number;
  /** Rows whose lifetime ended at or before this moment are invisible; at least `asOf`. */
  readonly expiryAt: number;
  /** Nothing was committed above `asOf`: superseded versions cannot be visible. */
  readonly latest: boolean;

  /** See the fields. */
  constructor(asOf: number, expiryAt: number, latest: boolean) {
    if (!ReadTime.#blank) ReadTime.#blank = blankOf(ReadTime, this);
    this.asOf = asOf;
    this.expiryAt = expiryAt;
    this.latest = latest;
  }
}

/** Returns up to which timestamp versions have outlived their time to live. */
export function expiredUpTo({ ttlMicros }: VersionRules, { expiryAt }: ReadTime): number {
  return ttlMicros === undefined ? NO_FLOOR : expiryAt - ttlMicros;
}

/** Returns up to which timestamp no version counts for that reason. Where there are operands all do: one may have been applied in time. */
export function expiredFloor({ record }: Family, { expiryAt }: ReadTime): number {
  return record.ttlMs === 0 || record.merge !== undefined ? NO_FLOOR : expiryAt - record.ttlMs * 1000;
}

/** Tells whether a version, whose value lies in `bytes`, has outlived its time or was filtered out by `expiryAt`. Throws as the filter does. */
export function hasExpired(
  family: Family,
  key: Uint8Array,
  timestamp: number,
  bytes: Uint8Array,
  value: Pick<Resolved, 'valueStart' | 'valueEnd'>,
  expiryAt: number,
): boolean {
  const rules = family.rulesWith(undefined);
  if (isExpired(rules, timestamp, expiryAt)) return true;
  if (rules.filter === undefined) return false;
  return (
    filteredAt(rules.filter, key, bytes.subarray(value.valueStart, value.valueEnd), timestamp) <= expiryAt
  );
}
