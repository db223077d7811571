/** Lets go of cached files that a newer view does not list any more. */
import { allFiles, type FamilyFiles, type FileEntry, NO_FILES, TIERS } from '@clortho/manifest';
import type { Tables } from '../cache/tables.ts';
import { idsIn } from './ids-in.ts';
import { type StoreView, stateOfShard } from './store-view.ts';

/** A tier of fewer files is looked through. */
const INDEXED_FILES_MIN = 64;

/** Forgets the files that are in `before` and neither in `after` nor in `others`. Large tiers that did not change are seldom gone through. */
export function forgetDropped(
  tables: Tables,
  before: StoreView,
  after: StoreView,
  others: readonly StoreView[] = [],
): void {
  const gone = new Map<string, FileEntry>();
  for (const state of before.shards) {
    const next = stateOfShard(after, state.head.shard);
    if (next === state) continue;
    for (const [family, files] of state.files) {
      const kept = next?.files.get(family) ?? NO_FILES;
      if (kept === files) continue;
      for (const file of droppedFrom(files, kept)) gone.set(file.id, file);
    }
  }
  if (gone.size === 0) return;
  // Shards that were one share files until each has merged its part.
  if (after.shards.length > 1) deleteListed(gone, after);
  for (const view of others) deleteListed(gone, view);
  tables.drop([...gone.values()]);
  tables.forgetStrays(() => new Set(listedIn(after)));
}

/** Takes out of `gone` what a view lists. */
function deleteListed(gone: Map<string, FileEntry>, { shards }: StoreView): void {
  const families = new Set(Array.from(gone.values(), ({ family }) => family));
  for (const { files } of shards) {
    for (const family of families) {
      const tree = files.get(family) ?? NO_FILES;
      for (const tier of TIERS) deleteListedIn(gone, tree[tier]);
    }
  }
}

function deleteListedIn(gone: Map<string, FileEntry>, tier: readonly FileEntry[]): void {
  if (tier.length < Math.max(INDEXED_FILES_MIN, gone.size)) {
    for (const { id } of tier) gone.delete(id);
    return;
  }
  const ids = idsIn(tier);
  for (const id of gone.keys()) if (ids.has(id)) gone.delete(id);
}

function* listedIn({ shards }: StoreView): Generator<string> {
  for (const { files } of shards) for (const { id } of allFiles(files)) yield id;
}

function droppedFrom(before: FamilyFiles, after: FamilyFiles): FileEntry[] {
  if (before.current === after.current && before.history === after.history && isPrepended(before, after))
    return [];
  // A file is in one tier at a time: what a tier lost is in another one that changed, or nowhere.
  const changed = TIERS.filter((tier) => before[tier] !== after[tier]);
  const kept = new Set<string>();
  for (const tier of changed) for (const file of after[tier]) kept.add(file.id);
  return changed.flatMap((tier) => before[tier].filter((file) => !kept.has(file.id)));
}

/** Tells whether the newer delta tier is the older one behind newer runs, as after a commit. */
function isPrepended(before: FamilyFiles, after: FamilyFiles): boolean {
  const added = after.delta.length - before.delta.length;
  return added >= 0 && before.delta.every((file, index) => after.delta[added + index] === file);
}
