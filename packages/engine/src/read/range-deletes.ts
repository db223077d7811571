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
import { allSteps, Flight, Pace, type Steps } from '@clortho/base';
import { clipRangeDeletes } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import {
  BLOCKED,
  NEVER,
  NO_RANGE_DELETE,
  type RangeDelete,
  RangeDeleteIndex,
  type RangeDeletes,
  type Sst,
} from '@clortho/sst';
import type { Tables } from '../cache/tables.ts';
import { RangeDeleteUnion } from './range-delete-union.ts';

/** So few are one index, made anew for every state of the tier. */
const FEW_MAX = 256;
const NEWER_TIMES = 3;
/** An index of more is made in turns. */
const AT_ONCE_MAX = 2048;

/** Files of neighbouring ages. */
interface Group {
  readonly files: readonly FileEntry[];
  readonly kept: Kept;
}

/** What lasts of a group, as long as its oldest file. It must not hold the newer ones: they keep later groups, and so on for ever. */
interface Kept {
  readonly serials: readonly number[];
  /** `undefined` until it is made; `null` if the parts of the files that are shown have none. */
  index?: RangeDeleteIndex | null;
  loading?: Promise<void> | undefined;
}

/** By the delta array of a view, which is never changed in place. `null`: there are none; a flight: they are being loaded. */
const ofTiers = new WeakMap<readonly FileEntry[], RangeDeletes | null | Flight<RangeDeletes | undefined>>();
/** By their oldest files. */
const keptGroups = new WeakMap<FileEntry, Kept>();
/** Ids do not tell a file from what is left of it when it is cut. */
const serials = new WeakMap<FileEntry, number>();
let lastSerial = 0;

/** Returns the range deletes, `undefined` if there are none, or BLOCKED if a file must be opened first, or many are not in an index yet. */
export function rangeDeletesOf(
  tables: Tables,
  delta: readonly FileEntry[],
): RangeDeletes | undefined | typeof BLOCKED {
  const known = ofTiers.get(delta);
  if (known !== undefined) return known instanceof Flight ? BLOCKED : (known ?? undefined);
  const all = groupsOf(delta);
  for (const group of all) {
    if (group.kept.index !== undefined) continue;
    if (countOf(group.files) > AT_ONCE_MAX) return BLOCKED;
    const opened = group.files.flatMap((file) => tables.get(file) ?? []);
    if (opened.length < group.files.length) return BLOCKED;
    group.kept.index = allSteps(indexOf(group, opened));
  }
  return noted(delta, all);
}

/** Returns the timestamp of the newest range delete over a key up to `asOf`, or `NO_RANGE_DELETE`; `NEVER` if memory cannot tell. */
export function deletedUpTo(
  tables: Tables,
  delta: readonly FileEntry[],
  key: Uint8Array,
  asOf: number = NEVER,
): number {
  const rangeDeletes = rangeDeletesOf(tables, delta);
  if (rangeDeletes === BLOCKED) return NEVER;
  return rangeDeletes?.newestAt(rangeDeletes.locate(key, 0, key.length), asOf) ?? NO_RANGE_DELETE;
}

/** As {@link rangeDeletesOf}, doing what that is blocked on: once, for all who ask meanwhile. `signal` ends the wait, not the work. */
export async function loadRangeDeletes(
  tables: Tables,
  delta: readonly FileEntry[],
  signal?: AbortSignal,
): Promise<RangeDeletes | undefined> {
  const known = ofTiers.get(delta);
  if (known instanceof Flight) return known.join(signal);
  if (known !== undefined) return known ?? undefined;
  const all = groupsOf(delta);
  const loading = Promise.all(all.map((group) => load(tables, group))).then(
    () => noted(delta, all),
    (error: unknown) => {
      ofTiers.delete(delta);
      throw error;
    },
  );
  // Whoever waits is told, and there may be nobody.
  loading.catch(() => undefined);
  const flight = new Flight(false, () => loading);
  ofTiers.set(delta, flight);
  return flight.join(signal);
}

function groupsOf(delta: readonly FileEntry[]): Group[] {
  const files = delta.filter((file) => file.rangeDeletes > 0).reverse();
  const found: Group[] = [];
  for (let first = 0, left = countOf(files); first < files.length;) {
    const group = keptGroup(files, first, left) ?? newGroup(files.slice(first, groupEnd(files, first, left)));
    found.push(group);
    first += group.files.length;
    left -= countOf(group.files);
  }
  return found;
}

/** Returns the group that began at `first` before, if it still serves. */
function keptGroup(all: readonly FileEntry[], first: number, left: number): Group | undefined {
  const kept = keptGroups.get(all[first] as FileEntry);
  if (kept === undefined) return undefined;
  const files = all.slice(first, first + kept.serials.length);
  const areSame =
    files.length === kept.serials.length && files.every((file, at) => serialOf(file) === kept.serials[at]);
  return areSame && (left > FEW_MAX ? 2 : 1) * countOf(files) >= left ? { files, kept } : undefined;
}

function newGroup(files: readonly FileEntry[]): Group {
  const kept = { serials: files.map(serialOf) };
  keptGroups.set(files[0] as FileEntry, kept);
  return { files, kept };
}

function serialOf(file: FileEntry): number {
  if (!serials.has(file)) serials.set(file, ++lastSerial);
  return serials.get(file) as number;
}

/** Returns where a new group ends that begins at `first`; from there on the files have `left` range deletes. */
function groupEnd(files: readonly FileEntry[], first: number, left: number): number {
  if (left <= FEW_MAX) return files.length;
  let end = first;
  for (let taken = 0; taken < NEWER_TIMES * (left - taken); end += 1)
    taken += (files[end] as FileEntry).rangeDeletes;
  return end;
}

/** Gives a group its index. */
async function load(tables: Tables, group: Group): Promise<void> {
  if (group.kept.index !== undefined) return;
  const make = async (): Promise<void> => {
    const opened = await Promise.all(group.files.map((file) => tables.openings.open(file)));
    group.kept.index ??= await new Pace(tables.clock, 1).run(indexOf(group, opened));
  };
  group.kept.loading ??= make().finally(() => {
    group.kept.loading = undefined;
  });
  return group.kept.loading;
}

/** Comes to the index of a group; `opened` are its files. */
function* indexOf({ files }: Group, opened: readonly Sst[]): Steps<RangeDeleteIndex | null> {
  const ranges: RangeDelete[] = [];
  for (const [at, sst] of opened.entries()) {
    for (const some of sst.rangeDeletesBy(AT_ONCE_MAX)) {
      ranges.push(...clipRangeDeletes(some, files[at] as FileEntry));
      yield;
    }
  }
  return (yield* RangeDeleteIndex.inSteps(ranges)) ?? null;
}

/** Returns the range deletes of a tier whose groups all have their indexes, and remembers them. */
function noted(delta: readonly FileEntry[], all: readonly Group[]): RangeDeletes | undefined {
  const indexes = all.flatMap(({ kept }) => kept.index ?? []);
  const rangeDeletes = indexes.length > 1 ? new RangeDeleteUnion(indexes) : indexes[0];
  ofTiers.set(delta, rangeDeletes ?? null);
  return rangeDeletes;
}

function countOf(files: readonly FileEntry[]): number {
  return files.reduce((sum, { rangeDeletes }) => sum + rangeDeletes, 0);
}
