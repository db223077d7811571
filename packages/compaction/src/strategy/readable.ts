/**
 * The readable times of a family, R = [horizon, ∞) ∪ pins: what compaction must preserve.
 *
 * A version may go if its interval misses R. The rule is exact, because intervals come from inputs that are
 * contiguous in age: nothing unseen lies between a version and the one that supersedes it. Where histories list the
 * newest versions of a key however old they are, those stay as well: a merge counts the versions that it sees, which
 * keeps too many rather than too few.
 */

import { partitionPoint } from '@clortho/base';

/** More pins than this are searched. */
const FEW_PINS = 8;

/** Many pins, in ascending order. */
const sortedPins = new WeakMap<readonly number[], readonly number[]>();

/** The times at which reads are still answered. Serialisable. */
export interface Readable {
  /** Every time from here on; `-Infinity` for all times. */
  readonly horizon: number;
  /** Single times below the horizon (others are harmless), in any order. They must not change. */
  readonly pins: readonly number[];
  /** So many of the newest versions of a key are kept for histories, whatever their times. None by default. */
  readonly versions?: number | undefined;
}

/** Returns what a merge of a family must preserve. */
export function readableOf(
  { horizon, pins }: Readable,
  { versions }: { readonly versions: number },
): Readable {
  return { horizon, pins: [...pins], ...(versions === 0 ? {} : { versions }) };
}

/** Returns up to which end only histories need a version, so that its window no longer matters. */
export function archivedUpTo(
  { horizon }: Pick<Readable, 'horizon'>,
  { versions }: { readonly versions: number },
): number | undefined {
  return versions === 0 ? undefined : horizon;
}

/** All times: nothing may be dropped. */
export const ALL_TIMES: Readable = { horizon: Number.NEGATIVE_INFINITY, pins: [] };

/** Tells whether a read can fall into `[start, end)`. */
export function isReadable(readable: Readable, start: number, end: number): boolean {
  if (start >= end) return false;
  if (end > readable.horizon) return true;
  const { pins } = readable;
  if (pins.length > FEW_PINS) return firstFrom(pins, start) < end;
  for (const pin of pins) if (pin >= start && pin < end) return true;
  return false;
}

/** Returns the least pin at or above a time: there may be thousands, and a merge asks for every version. */
function firstFrom(pins: readonly number[], start: number): number {
  let sorted = sortedPins.get(pins);
  if (sorted === undefined) {
    sorted = pins.toSorted((left, right) => left - right);
    sortedPins.set(pins, sorted);
  }
  return sorted[partitionPoint(sorted, (pin) => pin < start)] ?? Number.POSITIVE_INFINITY;
}
