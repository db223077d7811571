/** One object against itself and against the entries that list it. */
import { type Clock, isClorthoError, Pace, throwIfAborted } from '@clortho/base';
import { type FileEntry, horizonOf, NO_FILES, objectKey, onceMoreIfDamaged } from '@clortho/manifest';
import { DELETE, type RowKind, Sst } from '@clortho/sst';
import type { HistoryEntry } from '../api.ts';
import { VanishedFile } from '../cache/stored-files.ts';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { holdsKey } from '../read/file-bounds.ts';
import { entryOf, type HistoryPages, readHistory } from '../read/read-history.ts';
import { startsOverFor } from '../view/restarts.ts';
import { type StoreView, shardInterval } from '../view/store-view.ts';
import { isDamage, type ListedFile } from './references.ts';
import { differencesOf, impossibilitiesOf } from './verify-entry.ts';
import type { VerifyFinding, VerifyProblem } from './verify-report.ts';
import { type HiddenRow, type RowProblems, storedCollectors, verifyRows } from './verify-rows.ts';

/** What verifying a file needs. */
export interface FileContext {
  readonly tables: Tables;
  readonly view: StoreView;
  readonly clock: Clock;
  family(number: number): Family | undefined;
}

/** What a file came to. */
export interface VerifiedFile {
  readonly findings: readonly VerifyFinding[];
  readonly rows: number;
  /** `undefined` if the object is gone, or not sound. */
  readonly problems: RowProblems | undefined;
  readonly isMissing: boolean;
}

/**
 * Reads a file that `listed` list, which are several if it is in several parts or shards. `fetch` is called for its bytes, and once more if they are damaged.
 *
 * @throws what the objects throw, damage aside.
 */
export async function verifyFile(
  context: FileContext,
  listed: readonly [ListedFile, ...ListedFile[]],
  fetch: (file: FileEntry) => Promise<Uint8Array>,
  signal: AbortSignal | undefined,
): Promise<VerifiedFile> {
  const [{ entry }] = listed;
  const at = objectKey(entry.id);
  const family = context.family(entry.family);
  const findings: VerifyFinding[] = [];
  const report = (problem: VerifyProblem, message: string, one: ListedFile = listed[0]): void => {
    findings.push({ problem, at, shard: one.shard, family: family?.record.name, message });
  };
  if (family === undefined) report('entry', `the store has no such family: family=${entry.family}`);
  const pace = new Pace(context.clock, 1);
  const collectors = family?.collectors ?? [];
  let sst: Sst;
  try {
    sst = await onceMoreIfDamaged(async () => {
      const options = { name: at, timestamp: 0, collectors: storedCollectors(collectors) };
      const opened = Sst.openBytes(await fetch(entry), options);
      await opened.verify(signal, () => pace.step());
      return opened;
    });
  } catch (error) {
    const isMissing = isClorthoError(error, 'CLORTHO_NOT_FOUND');
    if (isMissing) report('missing', 'the object is gone');
    else if (isDamage(error)) report('damaged', error.message);
    else throw error;
    return { findings, rows: 0, problems: undefined, isMissing };
  }
  for (const one of listed) {
    for (const message of differencesOf(one.entry, sst.summary)) report('entry', message, one);
    for (const message of impossibilitiesOf(one.entry, one.upper)) report('entry', message, one);
  }
  throwIfAborted(signal);
  const live = listed.filter((one) => one.live !== undefined);
  const showing = live.length === 0 ? listed : live;
  const isShown = (key: Uint8Array): boolean => showing.some((one) => holdsKey(one.entry, key));
  const problems = await pace.run(verifyRows(sst, { tier: entry.tier, collectors, isShown }));
  if (problems.order !== undefined) report('order', problems.order);
  for (const name of problems.statistics) report('statistics', `the rows say otherwise: name=${name}`);
  const lost = family === undefined ? [] : await lostRows(context, live, family, problems.hidden, signal);
  const [first] = lost;
  if (first !== undefined)
    report('bounds', `rows are hidden: rows=${lost.length} first=0x${first.key.toHex()}`);
  return { findings, rows: sst.summary.rows, problems, isMissing: false };
}

/**
 * Returns those of the hidden rows that the store does not show anywhere else, although it must: a file is shown in part
 * where a shard ends, or where a compaction took the rest to another file.
 */
async function lostRows(
  { tables, view }: FileContext,
  live: readonly ListedFile[],
  family: Family,
  hidden: readonly HiddenRow[],
  signal: AbortSignal | undefined,
): Promise<readonly HiddenRow[]> {
  const lost: HiddenRow[] = [];
  // A filter may have taken them away.
  if (family.record.filter !== undefined) return lost;
  for (const { entry, shard, live: state } of live) {
    const position = view.map.shards.indexOf(shard);
    if (state === undefined || position === -1) continue;
    const { start, end } = shardInterval(view, position);
    const horizon = horizonOf(state.head, entry.family);
    const files = state.files.get(entry.family) ?? NO_FILES;
    for (const row of hidden) {
      const timestamp = entry.uniform ? entry.run : row.timestamp;
      if (timestamp <= horizon || !isWithin(row.key, start, end)) continue;
      const target = { tables, family, files };
      const span = { from: timestamp, to: timestamp + 1, horizon, versions: 0 };
      const versions = await allOf(() => readHistory(target, row.key, span, undefined, signal));
      if (versions !== undefined && !tells(versions, row.kind, timestamp)) lost.push(row);
    }
  }
  return lost;
}

/** Returns the versions of a key; `undefined` if nobody can tell. */
async function allOf(read: () => HistoryPages): Promise<readonly HistoryEntry[] | undefined> {
  for (const restarts: string[] = []; ;) {
    try {
      const all: HistoryEntry[] = [];
      for (const page of read()) {
        if (Array.isArray(page)) for (const version of page) all.push(entryOf(version));
        else await page;
      }
      return all;
    } catch (error) {
      if (!startsOverFor(error, restarts)) return nothingIfUnreadable(error);
    }
  }
}

function isWithin(key: Uint8Array, start: Uint8Array, end: Uint8Array | undefined): boolean {
  return Buffer.compare(key, start) >= 0 && (end === undefined || Buffer.compare(key, end) < 0);
}

/** Tells whether the versions from a timestamp on know of a row of that time: a value, or that there was none. */
function tells(versions: readonly HistoryEntry[], kind: RowKind, timestamp: number): boolean {
  if (kind === DELETE) return versions.every((version) => version.kind === 'del');
  return versions.some((version) => version.kind === 'put' && version.timestamp === timestamp);
}

/**
 * Another damaged file is found by itself, and shows nothing; without the merge operator nobody can tell, nor where a file was
 * merged and collected since the references were read.
 */
function nothingIfUnreadable(error: unknown): readonly HistoryEntry[] | undefined {
  if (error instanceof VanishedFile) return undefined;
  if (isDamage(error)) return [];
  if (isClorthoError(error, 'CLORTHO_INVALID')) return undefined;
  throw error;
}
