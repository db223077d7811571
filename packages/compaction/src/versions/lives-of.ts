/**
 * The lives of a key: the intervals in which it had a value, oldest first.
 *
 *     rows         put a @1     merge b @4     del @6               put c @9
 *     lives        [1 ---- a ----)[4 -- ab --)                      [9 ---- c ---- NEVER)
 *
 * Compaction into base turns lives into Current and History rows, and a history read lists them.
 *
 * Invariants:
 * - Lives are disjoint and ascend. A life ends at the next version, at the next range delete that covers the key,
 *   or where its row says, whichever is first; a life that another one succeeds directly ends where that begins.
 * - Expiry does not end a life: it depends on the time of the read. It does decide what an operand is applied to. What
 *   expires at its very timestamp has no life.
 */
import { DELETE, MERGE, NEVER, NO_FRAGMENT } from '@clortho/sst';
import type { VersionGroup } from './version-group.ts';
import { expiryOf, type VersionRules } from './version-rules.ts';

/** One interval `[timestamp, end)`; `end` is `NEVER` while it lasts. {@link LifeValues} has its value. */
export interface Life {
  readonly timestamp: number;
  readonly end: number;
  /** From when on the value has expired, or was filtered out; `NEVER` if it does not. Above `timestamp`. */
  readonly expiry: number;
  /** The version of the group that began it. */
  readonly version: number;
  /** The version, this one or an older one, onto which all from there to {@link version} are folded. */
  readonly base: number;
}

/** Returns the lives of the group's key, oldest first. */
export function livesOf(group: VersionGroup, rules: VersionRules): Life[] {
  const lives: Life[] = [];
  const fragment = rules.rangeDeletes?.locate(group.keyBytes, group.keyStart, group.keyEnd) ?? NO_FRAGMENT;
  let base = 0;
  /** From when on an operand rests on nothing, judged with the range deletes at its very timestamp. */
  let goneAt = Number.NEGATIVE_INFINITY;
  for (let index = group.length - 1; index >= 0; index -= 1) {
    const timestamp = group.timestamps[index] as number;
    const expiry = expiryOf(rules, group, index);
    // A put that the filter never lets be there is a delete.
    if (group.kinds[index] === DELETE || expiry <= timestamp) {
      goneAt = timestamp;
      continue;
    }
    const deletedAt = rules.rangeDeletes?.oldestAfter(fragment, timestamp) ?? NEVER;
    const end = Math.min(group.ends[index] as number, deletedAt);
    if (group.kinds[index] !== MERGE || goneAt <= timestamp) base = index;
    goneAt = Math.min(end, expiry);
    const next = index > 0 ? (group.timestamps[index - 1] as number) : NEVER;
    lives.push({ timestamp, end: Math.min(end, next), expiry, version: index, base });
  }
  return lives;
}
