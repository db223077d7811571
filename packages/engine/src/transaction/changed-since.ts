/**
 * Whether anything was committed on an interval since an earlier state of its shard, told by the blocks that are newer than that.
 *
 *     delta, current   a row that began after it, or a range delete
 *     history          a row that ended after it: all that a delete leaves in base
 *
 * So a range that was read is not read again because others write on both sides of it, however long it is.
 *
 * Invariants:
 * - `false` is certain: while the horizon is not above that state, every later change leaves one of these.
 */
import { isClorthoError, type KeyInterval } from '@clortho/base';
import { type FileEntry, horizonOf, type ShardState } from '@clortho/manifest';
import { BLOCKED, END } from '@clortho/sst';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import { currentWithin } from '../read/fences.ts';
import { cursorWithin, overlaps } from '../read/file-bounds.ts';
import { filesOf } from '../read/point-reads.ts';
import type { Tables } from '../view/tables.ts';

/** As many as a read has runs. */
const FILES_AT_ONCE = 12;

/** What is asked. */
export interface Question {
  readonly family: Family;
  readonly interval: KeyInterval;
  /** The timestamp of the last commit in the earlier state. */
  readonly since: number;
  readonly signal: AbortSignal | undefined;
}

/** Tells whether a commit in `state` after `since` may have been on the interval. */
export async function mayHaveChanged(
  tables: Tables,
  state: ShardState,
  question: Question,
): Promise<boolean> {
  const { family, interval, since } = question;
  // Rows leave a log without a trace.
  if (family.record.kind === 'log' || horizonOf(state.head, family.record.number) > since) return true;
  const { delta, current, history } = filesOf(state, family);
  const newer = [
    ...[...delta, ...currentWithin(current, interval)].filter((file) => file.maxTimestamp > since),
    ...history.filter((file) => file.maxEndTimestamp > since),
  ].filter((file) => overlaps(file, interval));
  let isChanged = newer.some((file) => file.rangeDeletes > 0);
  try {
    await overlapping(newer.length, FILES_AT_ONCE, async (at) => {
      if (!isChanged && (await hasLaterRow(tables, newer[at] as FileEntry, question))) isChanged = true;
    });
  } catch (error) {
    if (isClorthoError(error, 'CLORTHO_CORRUPT')) return true; // A scan knows when to start over.
    throw error;
  }
  return isChanged;
}

/** Reads the blocks at both ends of the interval, and one within it, at most: any other that it comes to has such a row. */
async function hasLaterRow(tables: Tables, file: FileEntry, question: Question): Promise<boolean> {
  const { interval, since, signal } = question;
  const isHistory = file.tier === 'history';
  const cursor = cursorWithin(await tables.open(file, signal, true), file, {
    lower: interval.start,
    upper: interval.end,
    needed: isHistory ? { endsAbove: since } : { above: since },
  });
  try {
    for (let step = cursor.seekFirst(); step !== END; step = cursor.next()) {
      while (step === BLOCKED) step = await cursor.load(signal);
      if (step === END) break;
      if ((isHistory ? cursor.endTimestamp : cursor.timestamp) > since) return true;
    }
    return false;
  } finally {
    cursor.release();
  }
}
