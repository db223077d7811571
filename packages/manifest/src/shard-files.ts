/**
 * The live files of a shard, by family and tier, as immutable values.
 *
 * Invariants:
 * - `delta` is ordered newest run first, then by bounds; `current` and `history` by bounds: the lower ones, then the upper ones, so that
 *   those of `current` ascend both, although long keys are cut and files may begin alike. Equal bounds are ordered by id: every way
 *   to the same files leads to the same order.
 * - A family that loses its last file is absent, like one that never had any: edits and checkpoints lead to the same set.
 * - Files of one id in a tier are disjoint parts of it; a reference to the id means all of them.
 * - Applying an edit shares every array that the edit does not touch: a commit costs the size of one delta tier,
 *   not of the shard.
 */
import { allSteps, ClorthoError, compareBytes, eachInSteps, type Steps, sortedInSteps } from '@clortho/base';
import { boundsOverlap } from './clip-file.ts';
import type { Edit } from './edit.ts';
import type { FileEntry, FileReference, Tier } from './file-entry.ts';

/** The files of one family. */
export interface FamilyFiles {
  readonly delta: readonly FileEntry[];
  readonly current: readonly FileEntry[];
  readonly history: readonly FileEntry[];
}

/** The files of a shard by family number. A family without files is absent. */
export type ShardFiles = ReadonlyMap<number, FamilyFiles>;

/** A family without files. */
export const NO_FILES: FamilyFiles = { delta: [], current: [], history: [] };

/** What an edit, or several in a row, changes. */
export type FileChange = Pick<Edit, 'added' | 'removed'>;

/**
 * Returns the file set after a change.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT` if the change removes a file that is not there or adds one that is.
 */
export function applyChange(files: ShardFiles, change: FileChange): ShardFiles {
  return allSteps(applyChangeInSteps(files, change));
}

/** As {@link applyChange}, in steps. */
export function* applyChangeInSteps(files: ShardFiles, change: FileChange): Steps<ShardFiles> {
  const next = new Map(files);
  for (const [family, tiers] of yield* groupByPlace(change)) {
    const tree: Record<Tier, readonly FileEntry[]> = { ...(next.get(family) ?? NO_FILES) };
    for (const [tier, place] of tiers) tree[tier] = yield* changeTier(tree[tier], place, ORDER[tier]);
    if (tree.delta.length + tree.current.length + tree.history.length === 0) next.delete(family);
    else next.set(family, tree);
  }
  return next;
}

/** Yields every live file of the shard. */
export function* allFiles(files: ShardFiles): Generator<FileEntry> {
  for (const tree of files.values()) {
    yield* tree.delta;
    yield* tree.current;
    yield* tree.history;
  }
}

interface PlaceChange {
  readonly added: FileEntry[];
  /** Those that are added, by id. */
  readonly parts: Map<string, FileEntry[]>;
  readonly removed: Set<string>;
}

type Order = (left: FileEntry, right: FileEntry) => number;

const byId: Order = (left, right) => (left.id < right.id ? -1 : left.id > right.id ? 1 : 0);
const byUpper: Order = ({ upper: left }, { upper: right }) => {
  if (left === undefined || right === undefined) return left === right ? 0 : left === undefined ? 1 : -1;
  return compareBytes(left, right);
};
const byBounds: Order = (left, right) =>
  compareBytes(left.lower, right.lower) || byUpper(left, right) || byId(left, right);
const byRun: Order = (left, right) => right.run - left.run || byBounds(left, right);
const ORDER: Readonly<Record<Tier, Order>> = { delta: byRun, current: byBounds, history: byBounds };

/** Merges what is kept of a sorted tier with what is added: comparisons for the added files only. */
function* changeTier(
  tier: readonly FileEntry[],
  { added, parts, removed }: PlaceChange,
  order: Order,
): Steps<FileEntry[]> {
  const kept: FileEntry[] = [];
  const missing = new Set(removed);
  yield* eachInSteps(tier, (file) => {
    if (removed.has(file.id)) missing.delete(file.id);
    else if (parts.has(file.id)) throw misfit('adds a file that is live', file.id);
    else kept.push(file);
  });
  for (const id of missing) throw misfit('removes a file that is not live', id);
  if (added.length === 0) return kept;
  const merged: FileEntry[] = [];
  let start = 0;
  yield* eachInSteps(yield* sortedInSteps(added, order), (file) => {
    const end = positionAbove(kept, file, start, order);
    for (; start < end; start += 1) merged.push(kept[start] as FileEntry);
    merged.push(file);
  });
  for (; start < kept.length; start += 1) merged.push(kept[start] as FileEntry);
  return merged;
}

/** Returns the position of the first file at or after `start` that sorts above `file`. */
function positionAbove(files: readonly FileEntry[], file: FileEntry, start: number, order: Order): number {
  let low = start;
  let high = files.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (order(files[middle] as FileEntry, file) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

function* groupByPlace(change: FileChange): Steps<Map<number, Map<Tier, PlaceChange>>> {
  const families = new Map<number, Map<Tier, PlaceChange>>();
  const placeOf = ({ family, tier }: FileReference): PlaceChange => {
    const tiers = families.getOrInsertComputed(family, () => new Map<Tier, PlaceChange>());
    return tiers.getOrInsertComputed(tier, () => ({ added: [], parts: new Map(), removed: new Set() }));
  };
  yield* eachInSteps(change.added, (file) => {
    const { added, parts } = placeOf(file);
    const others = parts.get(file.id);
    if (others === undefined) parts.set(file.id, [file]);
    else if (others.some((part) => boundsOverlap(part, file))) throw misfit('adds a file twice', file.id);
    else others.push(file);
    added.push(file);
  });
  yield* eachInSteps(change.removed, (reference) => {
    const { removed } = placeOf(reference);
    if (removed.has(reference.id)) throw misfit('removes a file twice', reference.id);
    removed.add(reference.id);
  });
  return families;
}

function misfit(problem: string, id: string | undefined): ClorthoError {
  return new ClorthoError('CLORTHO_CORRUPT', `an edit ${problem}: file=${id}`);
}
