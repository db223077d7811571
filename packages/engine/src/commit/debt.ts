/** What compaction is behind with in a place: what was never merged, and the runs for which a merge is due. */
import { CONTENT_RUNS_EXTRA, KV_DEFAULTS, LOG_DEFAULTS } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import type { FamilyRecord } from '../catalog/record.ts';
import type { Tuning } from '../options.ts';

/** What commits have left to be merged. */
export interface Debt {
  /** Runs that were never merged. */
  readonly runs: number;
  /** Bytes that were never merged. */
  readonly bytes: number;
  /** Bytes that have no object, merged or not. */
  readonly contentBytes: number;
}

/** By the delta array of a view, which is never changed in place. */
const debts = new WeakMap<readonly FileEntry[], Debt>();

/** Returns what of a delta tier was never merged. */
export function debtOf(delta: readonly FileEntry[]): Debt {
  let debt = debts.get(delta);
  if (debt === undefined) {
    const fresh = delta.filter((file) => file.level === 0);
    const bytes = fresh.reduce((sum, file) => sum + file.bytes, 0);
    debt = { runs: runsOf(fresh).size, bytes, contentBytes: contentBytesOf(delta) };
    debts.set(delta, debt);
  }
  return debt;
}

/** Returns how many bytes of files have no object. */
export function contentBytesOf(files: readonly Pick<FileEntry, 'content'>[]): number {
  return files.reduce((sum, { content }) => sum + (content?.length ?? 0), 0);
}

/** What merges are due for, by the rules of a family's strategy. */
export type Due = Pick<Debt, 'runs' | 'bytes'>;

/** Returns of a family's delta tier how many runs there are where a merge of them is due, and what was never merged and will be. */
export function dueOf(
  delta: readonly FileEntry[],
  { kind, windowMs }: Pick<FamilyRecord, 'kind' | 'windowMs'>,
  tuning: Tuning,
): Due {
  if (kind === 'log') return dueOfLog(delta, windowMs * 1000);
  // What lies in heads is merged in no time: see `roomOf`.
  const runs = runsOf(delta.filter(({ content }) => content === undefined)).size;
  return { runs: runs > runsLeftAlone(tuning) ? runs : 0, bytes: debtOf(delta).bytes };
}

/**
 * Returns how many more runs the delta tier of a `kv` family may get, with objects or without, until it has `runsMax`. Where there is no
 * room, a merge is due.
 */
export function roomOf(delta: readonly FileEntry[], runsMax: number, tuning: Tuning): number {
  return Math.max(runsMax, runsLeftAlone(tuning) + CONTENT_RUNS_EXTRA + 1) - runsOf(delta).size;
}

function runsLeftAlone({ deltaRuns = KV_DEFAULTS.deltaRuns }: Tuning): number {
  return Math.max(1, deltaRuns);
}

/** A few runs of the newest window wait for more, and one of an older window stays alone for good. */
function dueOfLog(delta: readonly FileEntry[], windowMicros: number): Due {
  const windows = new Map<number, FileEntry[]>();
  for (const file of delta) {
    if (file.level !== 0) continue;
    const window = Math.floor(file.run / windowMicros);
    const files = windows.get(window);
    if (files === undefined) windows.set(window, [file]);
    else files.push(file);
  }
  const newest = Math.max(...windows.keys());
  const due = { runs: 0, bytes: 0 };
  for (const [window, files] of windows) {
    const runs = files.length === 1 ? 1 : runsOf(files).size;
    if (runs < (window === newest ? LOG_DEFAULTS.levelZeroRuns : 2)) continue;
    due.runs += runs;
    for (const { bytes } of files) due.bytes += bytes;
  }
  return due;
}

function runsOf(files: readonly FileEntry[]): Set<number> {
  return new Set(files.map((file) => file.run));
}
