/**
 * The rows of a chunk that a predicate takes, as they are in the store.
 *
 * Invariants:
 * - A row is returned only if it is the version that a point lookup at the same time finds: a skipped block or file
 *   never makes an older version reappear.
 */
import { compareBytes, keySuccessor, throwIfAborted } from '@clortho/base';
import type { Resolved } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import type { OwnBytes, Prune, ScanRow } from '../api.ts';
import { holdsKey, overlaps } from './file-bounds.ts';
import { Lookup, type LookupTarget } from './lookup.ts';
import { runLookup } from './run-lookup.ts';
import type { ScanChunk } from './scan-chunk.ts';
import { valueOf } from './value-of.ts';

/** For so many rows the hidden files are looked through at once; each row is compared with those few that they leave. */
const STRETCH_ROWS = 32;

/** What is known of the rows. */
export interface MatchOptions {
  readonly prune: Prune;
  readonly target: LookupTarget;
  /** Delta files of which all or some rows may have been skipped. */
  readonly hidden: readonly FileEntry[];
  /** Rows whose value was folded from operands. */
  readonly folded: ReadonlySet<number>;
  /** So many rows at most; the others are not asked about. */
  readonly limit: number;
  readonly signal?: AbortSignal | undefined;
}

/** Returns the rows that match in their order. */
export async function matchingRows(
  chunk: ScanChunk,
  { prune, target, hidden: allHidden, folded, limit, signal }: MatchOptions,
): Promise<ScanRow[]> {
  const rows: ScanRow[] = [];
  const nearChunk = filesBetween(allHidden, chunk, 0, chunk.length - 1);
  let hidden = nearChunk;
  for (let index = 0; index < chunk.length && rows.length < limit; index += 1) {
    if (index % STRETCH_ROWS === 0)
      hidden = filesBetween(nearChunk, chunk, index, Math.min(index + STRETCH_ROWS, chunk.length) - 1);
    const row = chunk.row(index);
    const isFolded = folded.has(index);
    if (!isFolded && !prune.where(row)) continue;
    const mayBeHidden = hidden.some((file) => file.maxTimestamp > row.timestamp && holdsKey(file, row.key));
    if (!mayBeHidden && !isFolded) {
      rows.push(row);
      continue;
    }
    const found = await lookUp(target, row.key, signal);
    // An operand was folded onto what the predicate let through; only a full lookup knows its true value.
    if (found === undefined) continue;
    if (isFolded ? prune.where(found) : found.timestamp === row.timestamp) rows.push(found);
  }
  return rows;
}

/** Returns the files that may hold keys from that of one row to that of another, of a chunk in either order. */
function filesBetween(
  files: readonly FileEntry[],
  chunk: ScanChunk,
  from: number,
  to: number,
): readonly FileEntry[] {
  if (files.length === 0) return files;
  const [one, other] = [chunk.key(from), chunk.key(to)];
  const [start, last] = compareBytes(one, other) <= 0 ? [one, other] : [other, one];
  const interval = { start, end: keySuccessor(last) };
  return files.filter((file) => overlaps(file, interval));
}

function lookUp(
  target: LookupTarget,
  key: OwnBytes,
  signal: AbortSignal | undefined,
): Promise<ScanRow | undefined> {
  const use = (resolved: Resolved): ScanRow => {
    return { key, value: valueOf(resolved), timestamp: resolved.timestamp };
  };
  throwIfAborted(signal);
  return runLookup(new Lookup(), target, key, use, signal);
}
