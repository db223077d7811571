/**
 * Whether anything was committed on an interval since an earlier state of its shard, told by the blocks that are newer than that.
 *
 *     delta, current   a row that began after it, or a range delete
 *     history          a row that ended after it: all that a delete leaves in base
 *
 * So what was read is not read again because others write on both sides of it, however much it is.
 *
 * Invariants:
 * - `false` is certain: while the horizon is not above that state, every later change leaves one of these.
 */
import {
  compareBytes,
  equalBytes,
  hashBytes,
  isClorthoError,
  type KeyInterval,
  keySuccessor,
  partitionPoint,
} from '@clortho/base';
import { type FileEntry, horizonOf, type ShardState } from '@clortho/manifest';
import { BLOCKED, END, NEVER, type Sst } from '@clortho/sst';
import type { Family } from '../catalog/family.ts';
import { overlapping } from '../overlapping.ts';
import { Pace } from '../pace.ts';
import { currentWithin } from '../read/fences.ts';
import { cursorWithin, overlaps } from '../read/file-bounds.ts';
import { byLastEnd } from '../read/history-order.ts';
import { filesOf } from '../read/point-reads.ts';
import { loadRangeDeletes } from '../read/range-deletes.ts';
import type { Tables } from '../view/tables.ts';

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
  // Rows leave a log without a trace.
  if (family.record.kind === 'log' || horizonOf(state.head, family.record.number) > since) return true;
  const { delta, current, history } = filesOf(state, family);
  const byEnd = byLastEnd(history);
  const newer = [
    ...[...delta, ...currentWithin(current, interval)].filter((file) => file.maxTimestamp > since),
    ...byEnd.slice(partitionPoint(byEnd, (file) => file.maxEndTimestamp <= since)),
  ].filter((file) => overlaps(file, interval));
  let isChanged = false;
  try {
    await overlapping(newer.length, FILES_AT_ONCE, async (at) => {
      if (!isChanged && (await hasLaterRow(tables, newer[at] as FileEntry, question))) isChanged = true;
    });
    if (isChanged || newer.every((file) => file.rangeDeletes === 0)) return isChanged;
    return await hasLaterRangeDelete(tables, delta, question);
  } catch (error) {
    if (isClorthoError(error, 'CLORTHO_CORRUPT')) return true; // A scan knows when to start over.
    throw error;
  }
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
  const sst = await tables.open(file, signal, true);
  if (isFilteredOut(sst, interval)) return false;
  const cursor = cursorWithin(sst, file, {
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

/** Tells whether an interval is one key, of which the filter of a file knows nothing. */
function isFilteredOut(sst: Sst, { start, end }: KeyInterval): boolean {
  if (end === undefined || !equalBytes(end, keySuccessor(start))) return false;
  const hash = { low: 0, high: 0 };
  hashBytes(start, 0, start.length, hash);
  return !sst.mayContain(hash.low, hash.high);
}
