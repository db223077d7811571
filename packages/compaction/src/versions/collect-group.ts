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
import { BLOCKED, MERGE, ROW, type RowCursor, type Step } from '@clortho/sst';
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
  if (at === ROW && !group.begun) {
    begin(cursor, group, asOf);
    at = cursor.next();
  }
  while (at === ROW && group.holds(cursor)) at = takeOlder(cursor, group, asOf, lookUp);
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
  if (at === ROW && !group.begun) {
    begin(cursor, group, asOf);
    at = cursor.previous();
  }
  while (at === ROW && group.holds(cursor)) at = takeNewer(cursor, group, asOf, lookUp);
  if (at !== BLOCKED) group.reverse();
  return at;
}

/** Takes the first version. Most keys have no other, and nothing to search for. */
function begin(cursor: RowCursor, group: VersionGroup, asOf: number | undefined): void {
  group.begin(cursor);
  group.bytesPassed = bytesOf(cursor);
  if (asOf === undefined || cursor.timestamp <= asOf) group.push(cursor);
}

function takeOlder(cursor: RowCursor, group: VersionGroup, asOf?: number, lookUp?: LookUp): Step {
  group.bytesPassed += bytesOf(cursor);
  if (asOf === undefined) {
    group.push(cursor);
    return cursor.next();
  }
  if (cursor.timestamp <= asOf && !isSettled(group)) add(cursor, group, lookUp);
  const step = cursor.next(isSettled(group) ? Number.NEGATIVE_INFINITY : asOf);
  group.bytesPassed += cursor.bytesPassed ?? 0;
  return step;
}

function takeNewer(cursor: RowCursor, group: VersionGroup, asOf?: number, lookUp?: LookUp): Step {
  group.bytesPassed += bytesOf(cursor);
  if (asOf === undefined) {
    group.push(cursor);
    return cursor.previous();
  }
  if (cursor.timestamp <= asOf && !group.isAnswered) {
    // Whatever is below a version that is no operand can neither be seen nor be folded.
    if (cursor.kind !== MERGE) group.dropVersions();
    add(cursor, group, lookUp);
  }
  const step = cursor.previous(group.isAnswered ? Number.NEGATIVE_INFINITY : asOf);
  group.bytesPassed += cursor.bytesPassed ?? 0;
  return step;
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
