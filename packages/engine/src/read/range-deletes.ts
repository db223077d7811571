/**
 * The range deletes of a delta tier, put together once per state of the tier.
 *
 *     files     [4000 of them]  [300]  [20] [3] [1]       a commit costs the next read what the small ones have
 *     indexes    its own, kept   its    one for all
 *
 * Base has none: compaction turns a range delete that reaches it into the end of what it covered.
 */
import { invariant } from '@clortho/base';
import { clipRangeDeletes, RangeDeleteIndex, type RangeDeletes } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import { BLOCKED, type RangeDelete, type Sst } from '@clortho/sst';
import type { Tables } from '../view/tables.ts';
import { RangeDeleteUnion } from './range-delete-union.ts';

/** A file with so many has an index of its own. */
const OWN_INDEX_MIN = 64;

/** By the delta array of a view, which is never changed in place. `null`: there are none. */
const ofTiers = new WeakMap<readonly FileEntry[], RangeDeletes | null>();
const ofFiles = new WeakMap<FileEntry, RangeDeleteIndex | undefined>();

/** Returns the range deletes, `undefined` if there are none, or BLOCKED if a file must be opened first. */
export function rangeDeletesOf(
  tables: Pick<Tables, 'get'>,
  delta: readonly FileEntry[],
): RangeDeletes | undefined | typeof BLOCKED {
  const known = ofTiers.get(delta);
  if (known !== undefined) return known ?? undefined;
  const few: RangeDelete[] = [];
  for (const file of delta.filter(isToBeRead)) {
    const sst = tables.get(file);
    if (sst === undefined) return BLOCKED;
    const ranges = clipRangeDeletes(sst.rangeDeletes, file);
    if (file.rangeDeletes >= OWN_INDEX_MIN) ofFiles.set(file, RangeDeleteIndex.of(ranges));
    else for (const range of ranges) few.push(range);
  }
  const all = [...delta.map((file) => ofFiles.get(file)), RangeDeleteIndex.of(few)];
  const indexes = all.filter((index) => index !== undefined);
  const rangeDeletes = indexes.length > 1 ? new RangeDeleteUnion(indexes) : indexes[0];
  ofTiers.set(delta, rangeDeletes ?? null);
  return rangeDeletes;
}

/** As {@link rangeDeletesOf}, opening what that is blocked on. */
export async function loadRangeDeletes(
  tables: Tables,
  delta: readonly FileEntry[],
): Promise<RangeDeletes | undefined> {
  const files = ofTiers.has(delta) ? [] : delta.filter(isToBeRead);
  // The tables need not keep them.
  const opened = new Map<FileEntry, Sst>();
  await Promise.all(files.map(async (file) => opened.set(file, await tables.open(file))));
  const rangeDeletes = rangeDeletesOf(opened, delta);
  invariant(rangeDeletes !== BLOCKED, 'files that were opened are at hand');
  return rangeDeletes;
}

function isToBeRead(file: FileEntry): boolean {
  return file.rangeDeletes > 0 && !ofFiles.has(file);
}
