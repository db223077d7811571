/**
 * Whether anything was committed on an interval since an earlier state of its shard, told by the blocks that are newer than that.
 *
 *     delta, current   a row that began after it, or a range delete
 *     history          a row that ended after it: all that a delete leaves in base
 *
 * So what was read is not read again because others write on both sides of it, however much it is.
 *
 * Invariants:
 * - That nothing has changed is certain: while the horizon is not above that state, every later change leaves one of these.
 */
import { compareBytes, hashBytes, isClorthoError, type KeyInterval, keySuccessor, Pace } from '@clortho/base';
import { type FileEntry, horizonOf, type ShardState } from '@clortho/manifest';
import { BLOCKED, END, NEVER } from '@clortho/sst';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import { currentWithin } from '../read/fences.ts';
import { cursorWithin, overlaps } from '../read/file-bounds.ts';
import { orderOf } from '../read/history-order.ts';
import { filesOf } from '../read/point-reads.ts';
import { deletedUpTo, loadRangeDeletes } from '../read/range-deletes.ts';

/** As many as a read has runs. */
const FILES_AT_ONCE = 12;
const FRAGMENTS_PER_LOOK = 256;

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
  const newer = newerFiles(state, family, interval, since);
  if (newer === undefined) return true;
  let isChanged = false;
  try {
    await overlapping(newer.length, FILES_AT_ONCE, async (at) => {
      if (!isChanged && (await hasLaterRow(tables, newer[at] as FileEntry, question))) isChanged = true;
    });
    if (isChanged || newer.every((file) => file.rangeDeletes === 0)) return isChanged;
    return await hasLaterRangeDelete(tables, filesOf(state, family).delta, question);
  } catch (error) {
    if (isClorthoError(error, 'CLORTHO_CORRUPT')) return true; // A scan knows when to start over.
    throw error;
  }
}

/** Tells whether the filters of open files, and range deletes that are at hand, show that no commit in `state` after `since` was on a key. */
export function isKnownUnchanged(
  tables: Tables,
  state: ShardState,
  family: Family,
  key: Uint8Array,
  since: number,
): boolean {
  const newer = newerFiles(state, family, { start: key, end: keySuccessor(key) }, since);
  if (newer === undefined) return false;
  const hash = { low: 0, high: 0 };
  hashBytes(key, 0, key.length, hash);
  if (newer.some((file) => file.rows > 0 && tables.get(file)?.mayContain(hash.low, hash.high) !== false))
    return false;
  return (
    newer.every((file) => file.rangeDeletes === 0) ||
    deletedUpTo(tables, filesOf(state, family).delta, key) <= since
  );
}

/** Returns the files in which commits after `since` have left their traces on an interval; `undefined` if they may have left none. */
function newerFiles(
  state: ShardState,
  family: Family,
  interval: KeyInterval,
  since: number,
): FileEntry[] | undefined {
  // Rows leave a log without a trace.
  if (family.record.kind === 'log' || horizonOf(state.head, family.record.number) > since) return undefined;
  const { delta, current, history } = filesOf(state, family);
  return [
    ...[...delta, ...currentWithin(current, interval)].filter((file) => file.maxTimestamp > since),
    ...orderOf(history).endingAfter(since),
  ].filter((file) => overlaps(file, interval));
}

/** Goes through the fragments within the interval, as its scan has. */
async function hasLaterRangeDelete(
  tables: Tables,
  delta: readonly FileEntry[],
  question: Question,
): Promise<boolean> {
  const { interval, since, signal } = question;
  const rangeDeletes = await loadRangeDeletes(tables, delta, signal);
  if (rangeDeletes === undefined) return false;
  const pace = new Pace(tables.clock, FRAGMENTS_PER_LOOK);
  let key: Uint8Array | undefined = interval.start;
  while (key !== undefined && (interval.end === undefined || compareBytes(key, interval.end) < 0)) {
    if (rangeDeletes.newestAt(rangeDeletes.locate(key, 0, key.length), NEVER) > since) return true;
    key = rangeDeletes.boundAbove(key, 0, key.length);
    if (pace.isDue()) await pace.pause();
  }
  return false;
}

/** Reads the blocks at both ends of the interval, and one within it, at most: any other that it comes to has such a row. */
async function hasLaterRow(tables: Tables, file: FileEntry, question: Question): Promise<boolean> {
  const { interval, since, signal } = question;
  const isHistory = file.tier === 'history';
  const cursor = cursorWithin(await tables.openings.open(file, signal, true), file, {
    lower: interval.start,
    upper: interval.end,
    needed: isHistory ? { endsAbove: since } : { above: since },
  });
  const epoch = tables.retired.enter();
  try {
    for (let step = cursor.seekFirst(); step !== END; step = cursor.next()) {
      while (step === BLOCKED) step = await cursor.load(signal);
      if (step === END) break;
      if ((isHistory ? cursor.endTimestamp : cursor.timestamp) > since) return true;
    }
    return false;
  } finally {
    cursor.release();
    tables.retired.leave(epoch);
  }
}
