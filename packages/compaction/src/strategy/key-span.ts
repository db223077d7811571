/**
 * Which of many ranges of keys a range meets, by bisection: a plan must not compare all files with each other.
 *
 *     positions   0          1      2             3
 *     ranges      [a ─── c)  [d ─ f)[f ───── k)   [p ─── t)
 *     range                     [e ──────────── m)               meets those at [1, 3)
 *
 * Invariants:
 * - Both bounds of the ranges ascend. Where long keys are cut and files begin alike, order by `compareBounds` sees to it.
 */
import { compareBytes, partitionPoint } from '@clortho/base';
import type { KeyRange } from '../versions/clip-range-deletes.ts';
import { compareUppers, isAtOrBelow } from './overlap.ts';

/** Positions `[start, end)`. */
export type Span = readonly [start: number, end: number];

/** Returns the positions of the ranges that share a key with `range`. */
export function spanOf(ranges: readonly KeyRange[], { lower, upper }: KeyRange): Span {
  const start = partitionPoint(ranges, (other) => isAtOrBelow(other.upper, lower));
  if (upper === undefined) return [start, ranges.length];
  return [start, partitionPoint(ranges, (other) => compareBytes(other.lower, upper) < 0)];
}

/** Returns the positions that two spans share; they are none where the end is not above the start. */
export function commonSpan(left: Span, right: Span): Span {
  return [Math.max(left[0], right[0]), Math.min(left[1], right[1])];
}

/** Returns the least range that has all keys of one range or more. */
export function coverOf(ranges: readonly KeyRange[]): KeyRange {
  let { lower, upper } = ranges[0] as KeyRange;
  for (const range of ranges) {
    if (compareBytes(range.lower, lower) < 0) ({ lower } = range);
    if (compareUppers(range.upper, upper) > 0) ({ upper } = range);
  }
  return { lower, upper };
}
