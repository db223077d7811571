/**
 * Reads all versions of one key from a cursor into a {@link VersionGroup}, and survives a missing block midway.
 *
 *     let step = cursor.seekFirst();
 *     for (;;) {
 *       while (step === BLOCKED) step = await cursor.load(signal);
 *       if (step === END && !group.begun) break;
 *       step = collectGroup(cursor, group, step);       // BLOCKED: load, then call again with the same group
 *       if (step === BLOCKED) continue;
 *       …the group is complete…
 *       group.clear();
 *     }
 *
 * Invariants:
 * - `step` is what the cursor's last move (or load) came to.
 * - A result of ROW means that the cursor stands on the first row of another key and the group is complete; END
 *   that the group is complete and nothing follows.
 * - With `asOf`, the group holds what {@link resolveAt} at exactly that time needs, and nothing else. The cursor is told to pass over the rest.
 */
import { BLOCKED, END, MERGE, ROW, type RowCursor, type Step } from '@clortho/sst';
import type { Resolved } from './resolve-at.ts';
import type { VersionGroup } from './version-group.ts';

/** What a row takes in a decoded block beside its key and value, roughly. */
const ROW_BYTES = 24;
/** Of so many versions that are needed, all but one are operands: there may be many more. */
const LOOK_UP_VERSIONS = 4;

/** Returns what the key of a group resolves to at the time of the read, if it is present and that can be told without its other versions. */
export type LookUp = (group: VersionGroup) => Resolved | undefined;

/** Collects the versions of the key under the cursor moving forward. Without `asOf`, all of them. */
export function collectGroup(
  cursor: RowCursor,
  group: VersionGroup,
  step: Step,
  asOf?: number,
  lookUp?: LookUp,
): Step {
  let at = step;
  if (at === BLOCKED || (at === END && !group.begun)) return at;
  let isFirst = !group.begun;
  if (isFirst) group.begin(cursor);
  for (; at === ROW && group.holds(cursor); isFirst = false) {
    group.bytesPassed += bytesOf(cursor);
    if (asOf === undefined) group.push(cursor);
    else if (cursor.timestamp <= asOf && !isSettled(group)) add(cursor, group, lookUp);
    // Most keys have one version, and nothing to search for.
    if (asOf === undefined || isFirst) at = cursor.next();
    else {
      at = cursor.next(isSettled(group) ? Number.NEGATIVE_INFINITY : asOf);
      group.bytesPassed += cursor.bytesPassed ?? 0;
    }
  }
  return at;
}

/**
 * Collects the versions of the key under the cursor moving backward (a key's oldest version comes first). The
 * complete group is newest first all the same.
 */
export function collectGroupBackward(
  cursor: RowCursor,
  group: VersionGroup,
  step: Step,
  asOf?: number,
  lookUp?: LookUp,
): Step {
  let at = step;
  if (at === BLOCKED || (at === END && !group.begun)) return at;
  let isFirst = !group.begun;
  if (isFirst) group.begin(cursor);
  for (; at === ROW && group.holds(cursor); isFirst = false) {
    group.bytesPassed += bytesOf(cursor);
    if (asOf === undefined) group.push(cursor);
    else if (cursor.timestamp <= asOf && !group.isAnswered) {
      // Whatever is below a version that is no operand can neither be seen nor be folded.
      if (cursor.kind !== MERGE) group.dropVersions();
      add(cursor, group, lookUp);
    }
    if (asOf === undefined || isFirst) at = cursor.previous();
    else {
      at = cursor.previous(group.isAnswered ? Number.NEGATIVE_INFINITY : asOf);
      group.bytesPassed += cursor.bytesPassed ?? 0;
    }
  }
  if (at !== BLOCKED) group.reverse();
  return at;
}

function add(cursor: RowCursor, group: VersionGroup, lookUp: LookUp | undefined): void {
  group.push(cursor);
  const found = group.length === LOOK_UP_VERSIONS ? lookUp?.(group) : undefined;
  if (found !== undefined) group.answer(found);
}

function bytesOf({ keyStart, keyEnd, valueStart, valueEnd }: RowCursor): number {
  return ROW_BYTES + keyEnd - keyStart + valueEnd - valueStart;
}

function isSettled(group: VersionGroup): boolean {
  return group.length > 0 && group.kinds[group.length - 1] !== MERGE;
}
