/**
 * Which files of a commit travel in the heads of their shards, without objects of their own.
 *
 *     a small commit     file ──────────────► head          one request
 *     any other          file ──► object ───► head          two, one after the other
 *
 * The merge that takes such a file writes an object, and there is room again.
 *
 * Invariants:
 * - What heads hold stays within the limits of a register, and of the call that reads all of them.
 * - A store has an object with its first rows: a place without any is taken for a new one.
 */
import type { ShardState } from '@clortho/manifest';
import { CALL_BYTES_MAX, REGISTER_BYTES_MAX, type RegisterStore } from '@clortho/registers';
import { type StoreView, stateOfShard } from '../view/store-view.ts';
import { debtOf } from './debt.ts';
import type { EncodedRows } from './encode-rows.ts';

/**
 * What the heads of a store share. A head keeps what it took while the shards were fewer, and the n-th oldest was born among n or more: of
 * a hundred heads, each with half a register at most, all hold 4.4 times as much at worst. That leaves a quarter of a call for the rest.
 */
const SHARED_BYTES = CALL_BYTES_MAX / 6;

/** Returns how many bytes of files a head may hold: what was asked for, or what its register takes at no price. */
export function headFileBytesOf({ supports }: RegisterStore, asked: number | undefined): number {
  return Math.min(asked ?? supports.cheapBytes ?? 0, REGISTER_BYTES_MAX / 2);
}

/**
 * Returns those of `files` for which there is room, at most `bytesMax` in a head. What is committed to a log is not among them: it may
 * never be merged.
 */
export function filesForHeads(
  files: readonly EncodedRows[],
  view: StoreView,
  bytesMax: number,
): ReadonlySet<EncodedRows> {
  const chosen = new Set<EncodedRows>();
  if (bytesMax === 0 || !view.shards.some(hasObjects)) return chosen;
  const most = Math.min(bytesMax, SHARED_BYTES / view.shards.length);
  const mergeable = files.filter(({ place }) => place.family.record.kind === 'kv');
  for (const [shard, own] of groupByShard(mergeable)) {
    const state = stateOfShard(view, shard);
    const bytes = own.reduce((sum, file) => sum + file.bytes.length, 0);
    // Several commits have room: one that takes all of it would send the next ones away.
    if (state === undefined || bytes > most / 2 || bytes + contentBytesIn(state) > most) continue;
    for (const file of own) chosen.add(file);
  }
  return chosen;
}

function groupByShard(files: readonly EncodedRows[]): Map<number, EncodedRows[]> {
  const groups = new Map<number, EncodedRows[]>();
  for (const file of files) {
    const group = groups.get(file.place.shard);
    if (group === undefined) groups.set(file.place.shard, [file]);
    else group.push(file);
  }
  return groups;
}

/** What was folded into a checkpoint counts as well: where nothing is merged, contents would gather there without end. */
function contentBytesIn({ files }: ShardState): number {
  let bytes = 0;
  for (const { delta } of files.values()) bytes += debtOf(delta).contentBytes;
  return bytes;
}

function hasObjects({ head, files }: ShardState): boolean {
  if (head.segments.length > 0) return true;
  for (const { delta, current } of files.values())
    if (current.length > 0 || delta.some(({ content }) => content === undefined)) return true;
  return false;
}
