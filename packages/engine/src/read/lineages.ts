/**
 * What has happened to the files of each family and shard since this process first saw them: which commits it was told of, and which
 * still show in delta.
 *
 *     delta       [ ── 50 ── ] [ ───── 31 to 40 ───── ]      whatever was committed on a key above the number
 *     current     [ a … f ) [ f … m )     [ q … z )          under it is still in delta
 *     merged up to    10        30     30     20
 *
 * Invariants:
 * - Merges of runs keep the newest version of every key, deletes above all, and range deletes: only a merge into base, or the end of a time
 *   to live, makes a commit leave delta.
 * - A merge into base replaces, or cuts, every file of Current within whose bounds it takes something of delta. So while such a file, or a part
 *   of it, stays, nothing leaves delta there: that takes no edits to tell, of which a head has only the last few.
 */
import { compareBytes } from '@clortho/base';
import { compareUppers } from '@clortho/compaction';
import { type Edit, type FamilyFiles, type FileEntry, NO_FILES, type ShardState } from '@clortho/manifest';
import { NEVER } from '@clortho/sst';
import { editsSince, type StoreView } from '../view/store-view.ts';
import { DeletedRanges } from './deleted-ranges.ts';
import { fencesOf } from './fences.ts';

/** The commits on a family's part of a shard, along all states of its files. */
export interface Commits {
  /** We were told of all above this timestamp, … */
  toldFrom: number;
  /** … up to this one. */
  toldUpTo: number;
  /** We know of none above this, not even of one that is being told. */
  last: number;
  /** Of those that we were told of. */
  readonly deleted: DeletedRanges;
}

/** What led to one state of a family's files. */
interface Lineage {
  readonly commits: Commits;
  /** No commit above this has left delta, … */
  readonly mergedUpTo: number;
  /** … nor above these within the files of Current, by their places. */
  readonly byFile: readonly number[];
}

/** Of files that no view of this process has had. */
const UNKNOWN: Lineage = {
  commits: commitsAbove(NEVER),
  mergedUpTo: NEVER,
  byFile: [],
};

/** See the module. */
export class Lineages {
  readonly #lineages = new WeakMap<FamilyFiles, Lineage>();
  /** The files that were asked about last. */
  #files: FamilyFiles = NO_FILES;
  #lineage: Lineage = UNKNOWN;

  /** Returns what is known of the commits that led to `files`, and of those that came after. */
  commitsOf(files: FamilyFiles): Readonly<Commits> {
    return this.#of(files).commits;
  }

  /** Returns a timestamp above which the newest commit on a key, if there is one, shows in delta or has expired. */
  mergedUpTo(files: FamilyFiles, key: Uint8Array): number {
    const { mergedUpTo, byFile } = this.#of(files);
    const at = fencesOf(files.current).firstHolding(key);
    const isInFile = at >= 0 && at < byFile.length;
    return isInFile ? (byFile[at] as number) : mergedUpTo;
  }

  /** Notes the commit that comes next after `files`, before we are told of its first row, … */
  noteCommit(files: FamilyFiles, timestamp: number): void {
    const { commits } = this.#of(files);
    commits.last = Math.max(commits.last, timestamp);
  }

  /** … and after the last. */
  noteTold(files: FamilyFiles, timestamp: number): void {
    this.#of(files).commits.toldUpTo = timestamp;
  }

  /** Takes in a change of the view. */
  follow(before: StoreView, after: StoreView): void {
    const states = new Map<number, ShardState>();
    for (const state of before.shards) states.set(state.head.shard, state);
    const children: ShardState[] = [];
    for (const state of after.shards) {
      const known = states.get(state.head.shard);
      states.delete(state.head.shard);
      if (known === undefined) children.push(state);
      else if (known.files !== state.files) this.#followShard(known, state);
    }
    const [parent] = states.size === 1 ? states.values() : [];
    for (const child of children) this.#followChild(parent, child);
    // Of a shard that was split, no state is the newest any more.
    for (const { files } of states.values())
      for (const last of files.values()) this.#of(last).commits.last = NEVER;
    this.#of(NO_FILES);
  }

  /** What a new shard has of a file of Current is as that was in the shard that it comes from, if that is known. */
  #followChild(parent: ShardState | undefined, { head, files }: ShardState): void {
    for (const [family, next] of files) {
      const last = parent?.files.get(family) ?? NO_FILES;
      const before = this.#of(last).byFile;
      const byFile = placesIn(last.current, next.current).map((at) => before[at] ?? head.upper);
      this.#lineages.set(next, { ...begun(next, head.upper), byFile });
    }
  }

  #followShard(known: ShardState, state: ShardState): void {
    const edits = editsSince(known, state);
    const { upper } = state.head;
    for (const [family, next] of state.files) {
      const last = known.files.get(family);
      if (last === next) continue;
      const change = last && (edits === undefined ? anyChange(upper) : changeOf(edits, family, last));
      this.#lineages.set(next, change ? this.#after(last, change, next) : begun(next, upper));
    }
  }

  #after(last: FamilyFiles, { committed, merged }: Change, next: FamilyFiles): Lineage {
    const { commits, mergedUpTo: before, byFile } = this.#of(last);
    if (committed > commits.toldUpTo) {
      commits.toldFrom = committed;
      commits.toldUpTo = committed;
      commits.last = Math.max(commits.last, committed);
    }
    const mergedUpTo = Math.max(before, merged);
    if (last.current === next.current) return { commits, mergedUpTo, byFile };
    const places = placesIn(last.current, next.current);
    return { commits, mergedUpTo, byFile: places.map((at) => byFile[at] ?? mergedUpTo) };
  }

  #of(files: FamilyFiles): Lineage {
    if (files !== this.#files) {
      this.#files = files;
      this.#lineage = this.#lineages.get(files) ?? UNKNOWN;
    }
    return this.#lineage;
  }
}

/** The newest timestamps, at most, that were committed on a family, and that left its delta; 0 for none. */
interface Change {
  readonly committed: number;
  readonly merged: number;
}

function commitsAbove(timestamp: number): Commits {
  return { toldFrom: timestamp, toldUpTo: timestamp, last: timestamp, deleted: new DeletedRanges() };
}

function begun({ current }: FamilyFiles, upper: number): Lineage {
  return {
    commits: commitsAbove(upper),
    mergedUpTo: upper,
    byFile: current.map(() => upper),
  };
}

function anyChange(upper: number): Change {
  return { committed: upper, merged: upper };
}

function changeOf(edits: readonly Edit[], family: number, { delta }: FamilyFiles): Change {
  let committed = 0;
  let merged = 0;
  for (const edit of edits) {
    if (edit.added.some((file) => file.family === family)) committed = Math.max(committed, edit.timestamp);
    if (keepsRuns(edit, family)) continue;
    const went = new Set(edit.removed.map(({ id }) => id));
    for (const file of delta.concat(...edits.map(({ added }) => added)))
      if (went.has(file.id)) merged = Math.max(merged, file.maxTimestamp);
  }
  return { committed, merged };
}

/** Returns for each file of Current where it was before, whole or with more keys; a place beyond all if it was not. */
function placesIn(before: readonly FileEntry[], current: readonly FileEntry[]): number[] {
  const places = new Map(before.map(({ id }, at) => [id, at]));
  return current.map((file) => {
    const at = places.get(file.id);
    return at !== undefined && isPartOf(file, before[at] as FileEntry) ? at : before.length;
  });
}

function isPartOf(part: FileEntry, whole: FileEntry): boolean {
  return compareBytes(whole.lower, part.lower) <= 0 && compareUppers(part.upper, whole.upper) <= 0;
}

/** Tells whether what delta has of a family is there after an edit as well, in the same runs, in others, or beside new ones. */
export function keepsRuns({ added, removed }: Edit, family: number): boolean {
  const came = added.filter((file) => file.family === family && file.tier !== 'history');
  const went = removed.filter((file) => file.family === family && file.tier !== 'history');
  if ([...came, ...went].some(({ tier }) => tier !== 'delta')) return false;
  // A merge into base of a range leaves parts of its inputs, which are the same files.
  const ids = new Set(went.map(({ id }) => id));
  return went.length === 0 || (came.length > 0 && !came.some(({ id }) => ids.has(id)));
}
