/**
 * All versions of one key that lie in a span of time, resolved.
 *
 *     older   put @1   put @4   │   put @7 ── put @9 ──▶       newest first: 9, 7, 4 if three versions are kept
 *                            horizon                           a delete at the horizon or below is never listed
 *
 * Versions are read a page at a time. A page ends with one that is no operand, which tells all that newer ones need of the past; it is listed
 * with the next page, where what came before it is known.
 *
 *     versions   put 9   merge 8   put 7   del 5   put 4
 *     pages      [listed  listed     ·  ]
 *                                [listed  listed  listed]
 */
import { ClorthoError, keyInterval, keySuccessor } from '@clortho/base';
import { historyOf, historyWithNewest, VersionGroup, type VersionRules } from '@clortho/compaction';
import { type FamilyFiles, type FileEntry, horizonOf, type ShardState } from '@clortho/manifest';
import { BLOCKED, MERGE, NEVER, ROW, type Step, type Turn } from '@clortho/sst';
import type { HistoryEntry, OwnBytes } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import { currentWithin } from './fences.ts';
import { holdsKey } from './file-bounds.ts';
import { orderOf } from './history-order.ts';
import { KeyVersions } from './key-versions.ts';
import type { LookupTarget } from './lookup.ts';
import { loadRangeDeletes, rangeDeletesOf } from './range-deletes.ts';

/** A page has about so many bytes of values, or so many versions. */
const PAGE_BYTES = 1024 * 1024;
const PAGE_VERSIONS = 1024;
/** Many want only the newest: the first page has so many, and each has so many times those of the last. */
const PAGE_GROWTH = 4;

/** Versions, newest first. Their values are made when they are asked for: in that order, and before the history goes on. */
type Page = ReturnType<typeof historyOf>;

/** Pages, and between them what has to be waited for. */
export type HistoryPages = Generator<Page | Promise<unknown>, void, undefined>;

/** What to list. */
export interface HistorySpan {
  /** Versions with timestamps in `[from, to)`, and the one alive at `from`. */
  readonly from: number;
  readonly to: number;
  /** At or below `from`, and `from` if `versions` are asked for. What a delete up to here ended may have been dropped already. */
  readonly horizon: number;
  /** So many of the newest values of the key are listed as far as they lie below `to`, however old they are. */
  readonly versions: number;
}

/** Yields the versions of `key`, without a wait as far as memory has them. `turn` is asked between files, where they are many. */
export function* readHistory(
  target: Pick<LookupTarget, 'tables' | 'family' | 'files'>,
  key: Uint8Array,
  span: HistorySpan,
  turn: Turn | undefined,
  signal?: AbortSignal,
): HistoryPages {
  const { tables, family, files } = target;
  // The newest values are counted from the very newest one.
  const read = span.versions > 0 ? { ...span, to: NEVER } : span;
  // Were files of these gone when they are needed, any commit since would end the history: see `checkStillKept`.
  const stored = new KeyVersions(tables, filesWith(files, key, read), key, read.to, turn, span.versions > 0);
  const epoch = tables.retired.enter();
  try {
    if ((yield* unblocked(stored, signal)) !== ROW) return;
    let rangeDeletes = rangeDeletesOf(tables, files.delta);
    while (rangeDeletes === BLOCKED) {
      yield loadRangeDeletes(tables, files.delta, signal);
      rangeDeletes = rangeDeletesOf(tables, files.delta);
    }
    for (const page of pagesOf(stored, family.rulesWith(rangeDeletes), read, span.to, signal))
      yield Array.isArray(page) ? page.filter(({ timestamp }) => timestamp < span.to) : page;
  } finally {
    stored.close();
    tables.retired.leave(epoch);
  }
}

/** Returns what a caller is given for a version of a page. */
export function entryOf({ timestamp, value }: Page[number]): HistoryEntry {
  return value === undefined
    ? { timestamp, kind: 'del', value }
    : { timestamp, kind: 'put', value: value as OwnBytes };
}

/**
 * Returns normally if a history that was begun in one state, and lists all that is kept, can go on in a later one.
 *
 * @throws {ClorthoError} `CLORTHO_HISTORY_TRUNCATED` if its oldest versions may be gone: below the horizon, or not among the newest any more.
 */
export function checkStillKept({ record }: Family, first: ShardState, later: ShardState): void {
  const horizon = horizonOf(later.head, record.number);
  const mayBeOutnumbered = record.keepVersions > 0 && later.head.upper > first.head.upper;
  if (horizon <= horizonOf(first.head, record.number) && !mayBeOutnumbered) return;
  throw new ClorthoError(
    'CLORTHO_HISTORY_TRUNCATED',
    `history was truncated while it was read, read it again or from a snapshot: family=${record.name} horizon=${horizon}`,
  );
}

function filesWith(
  { delta, current, history }: FamilyFiles,
  key: Uint8Array,
  span: HistorySpan,
): FileEntry[] {
  const near = currentWithin(current, keyInterval(key, keySuccessor(key)));
  return [...delta, ...near, ...orderOf(history).endingAfter(oldestOf(span) - 1)].filter(
    (file) => file.rows > 0 && file.minTimestamp < span.to && holdsKey(file, key),
  );
}

/** Yields what is to be listed, from the version that `stored` is at. What lies at `listedTo` or above is read only while it is counted. */
function* pagesOf(
  stored: KeyVersions,
  rules: VersionRules,
  span: HistorySpan,
  listedTo: number,
  signal: AbortSignal | undefined,
): HistoryPages {
  const { from, horizon } = span;
  const group = new VersionGroup();
  // What was alive at the horizon is told by the versions up to it.
  const skippedTo = Math.max(listedTo, horizon + 1);
  let { to, versions } = span;
  let bytes = 0;
  let pageVersions = PAGE_GROWTH;
  /** With how many versions the last page is counted next. */
  let countedAt = 0;
  const lastPage = (): Page =>
    span.versions === 0
      ? historyOf(group, from, to, rules, horizon)
      : historyWithNewest(group, versions, rules, horizon).filter(({ timestamp }) => timestamp < to);
  for (let step: Step = ROW; ; step = group.begun ? stored.next() : stored.skipTo(to)) {
    if (step === BLOCKED) step = yield* unblocked(stored, signal);
    if (step !== ROW) break;
    const { row } = stored;
    if (!group.begun) group.begin(row);
    group.push(row);
    bytes += row.valueEnd - row.valueStart;
    const { timestamp, kind } = row;
    if (kind === MERGE) continue;
    if (timestamp < from && group.length >= countedAt) {
      if (versions <= 0 || putsIn(lastPage()) >= versions) break;
      countedAt = 2 * group.length;
    }
    if (timestamp < from || (bytes < PAGE_BYTES && group.length < pageVersions)) continue;
    const page = historyOf(group, timestamp + 1, to, rules, horizon).filter(
      (entry) => entry.timestamp > timestamp,
    );
    versions -= putsIn(page);
    yield page;
    to = timestamp + 1;
    bytes = 0;
    pageVersions = Math.min(PAGE_GROWTH * pageVersions, PAGE_VERSIONS);
    group.begin(row);
    group.push(row);
    if (versions <= 0 && timestamp >= skippedTo) {
      to = skippedTo;
      group.clear();
    }
  }
  if (group.begun) yield lastPage();
}

function putsIn(page: Page): number {
  return page.filter(({ kind }) => kind === 'put').length;
}

/** Returns the timestamp below which one version is needed at most, beside operands. */
function oldestOf({ from, versions }: HistorySpan): number {
  return versions > 0 ? 0 : from;
}

/** Completes a move that was blocked: comes to ROW or END. */
function* unblocked(
  stored: KeyVersions,
  signal: AbortSignal | undefined,
): Generator<Promise<unknown>, Step, undefined> {
  if (stored.loadAtOnce() === BLOCKED) yield stored.load(signal);
  return stored.step;
}
