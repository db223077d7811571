/**
 * The range deletes of a delta tier, in a few indexes of which a commit leaves the large ones as they are.
 *
 *     files, the oldest first   [4000] [2500] [900] [700] [300] [20] [3] [1]
 *     indexes                   └──── one ──────┘   └ one ──┘   └── one ───┘
 *
 * An index is made of three times as many as come after it, and is kept until those outnumber it or one of its files is gone. So there are
 * logarithmically many, and as often does a range delete go into one.
 *
 * Base has none: compaction turns a range delete that reaches it into the end of what it covered.
 */
import { invariant } from '@clortho/base';
import { clipRangeDeletes, RangeDeleteIndex, type RangeDeletes } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import { BLOCKED, type RangeDelete, type Sst } from '@clortho/sst';
import type { Tables } from '../view/tables.ts';
import { RangeDeleteUnion } from './range-delete-union.ts';

/** So few are one index, made anew for every state of the tier. */
const FEW_MAX = 256;
const NEWER_TIMES = 3;

/** Files of neighbouring ages. */
interface Group {
  readonly files: readonly FileEntry[];
  /** `undefined` until it is made; `null` if the parts of the files that are shown have none. */
  index?: RangeDeleteIndex | null;
}

/** By the delta array of a view, which is never changed in place. `null`: there are none. */
const ofTiers = new WeakMap<readonly FileEntry[], RangeDeletes | null>();
/** By their oldest files. */
const groups = new WeakMap<FileEntry, Group>();

/** Returns the range deletes, `undefined` if there are none, or BLOCKED if a file must be opened first. */
export function rangeDeletesOf(
  tables: Tables,
  delta: readonly FileEntry[],
): RangeDeletes | undefined | typeof BLOCKED {
  const known = ofTiers.get(delta);
  return known === undefined ? indexed(tables, delta, groupsOf(delta)) : (known ?? undefined);
}

/** As {@link rangeDeletesOf}, opening what that is blocked on. */
export async function loadRangeDeletes(
  tables: Tables,
  delta: readonly FileEntry[],
): Promise<RangeDeletes | undefined> {
  if (ofTiers.has(delta)) return ofTiers.get(delta) ?? undefined;
  const all = groupsOf(delta);
  const files = all.flatMap((group) => (group.index === undefined ? group.files : []));
  // The tables need not keep them.
  const opened = new Map<FileEntry, Sst>();
  await Promise.all(files.map(async (file) => opened.set(file, await tables.open(file))));
  const rangeDeletes = indexed(opened, delta, all);
  invariant(rangeDeletes !== BLOCKED, 'files that were opened are at hand');
  return rangeDeletes;
}

function groupsOf(delta: readonly FileEntry[]): Group[] {
  const files = delta.filter((file) => file.rangeDeletes > 0).reverse();
  const found: Group[] = [];
  for (let first = 0, left = countOf(files); first < files.length; ) {
    const oldest = files[first] as FileEntry;
    let group = groups.get(oldest);
    const isKept =
      group?.files.every((file, at) => file === files[first + at]) === true &&
      (left > FEW_MAX ? 2 : 1) * countOf(group.files) >= left;
    if (group === undefined || !isKept) {
      group = { files: files.slice(first, groupEnd(files, first, left)) };
      groups.set(oldest, group);
    }
    found.push(group);
    first += group.files.length;
    left -= countOf(group.files);
  }
  return found;
}

/** Returns where a new group ends that begins at `first`; from there on the files have `left` range deletes. */
function groupEnd(files: readonly FileEntry[], first: number, left: number): number {
  if (left <= FEW_MAX) return files.length;
  let end = first;
  for (let taken = 0; taken < NEWER_TIMES * (left - taken); end += 1)
    taken += (files[end] as FileEntry).rangeDeletes;
  return end;
}

function indexed(
  tables: Pick<Tables, 'get'>,
  delta: readonly FileEntry[],
  all: readonly Group[],
): RangeDeletes | undefined | typeof BLOCKED {
  for (const group of all) {
    if (group.index !== undefined) continue;
    const ranges: RangeDelete[] = [];
    for (const file of group.files) {
      const sst = tables.get(file);
      if (sst === undefined) return BLOCKED;
      // One by one: there may be more than a call takes arguments.
      for (const range of clipRangeDeletes(sst.rangeDeletes, file)) ranges.push(range);
    }
    group.index = RangeDeleteIndex.of(ranges) ?? null;
  }
  const indexes = all.flatMap(({ index }) => index ?? []);
  const rangeDeletes = indexes.length > 1 ? new RangeDeleteUnion(indexes) : indexes[0];
  ofTiers.set(delta, rangeDeletes ?? null);
  return rangeDeletes;
}

function countOf(files: readonly FileEntry[]): number {
  return files.reduce((sum, { rangeDeletes }) => sum + rangeDeletes, 0);
}
