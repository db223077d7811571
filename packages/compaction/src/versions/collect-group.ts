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
import type { VersionGroup } from './version-group.ts';

/** What a row takes in a decoded block beside its key and value, roughly. */
const ROW_BYTES = 24;

/** Collects the versions of the key under the cursor moving forward. Without `asOf`, all of them. */
export function collectGroup(cursor: RowCursor, group: VersionGroup, step: Step, asOf?: number): Step {
  let at = step;
  if (at === BLOCKED || (at === END && !group.begun)) return at;
  if (!group.begun) group.begin(cursor);
  while (at === ROW && group.holds(cursor)) {
    group.bytesPassed += bytesOf(cursor);
    if (asOf === undefined) {
      group.push(cursor);
      at = cursor.next();
    } else {
      if (cursor.timestamp <= asOf && !isSettled(group)) group.push(cursor);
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
): Step {
  let at = step;
  if (at === BLOCKED || (at === END && !group.begun)) return at;
  if (!group.begun) group.begin(cursor);
  while (at === ROW && group.holds(cursor)) {
    group.bytesPassed += bytesOf(cursor);
    if (asOf === undefined) {
      group.push(cursor);
      at = cursor.previous();
    } else {
      if (cursor.timestamp <= asOf) {
        // Whatever is below a version that is no operand can neither be seen nor be folded.
        if (cursor.kind !== MERGE) group.dropVersions();
        group.push(cursor);
      }
      at = cursor.previous(asOf);
      group.bytesPassed += cursor.bytesPassed ?? 0;
    }
  }
  if (at !== BLOCKED) group.reverse();
  return at;
}

function bytesOf({ keyStart, keyEnd, valueStart, valueEnd }: RowCursor): number {
  return ROW_BYTES + keyEnd - keyStart + valueEnd - valueStart;
}

function isSettled(group: VersionGroup): boolean {
  return group.length > 0 && group.kinds[group.length - 1] !== MERGE;
}
