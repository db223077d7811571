/** What a store tells about itself: its tree, its caches, its requests. */
import { copyBytes, EMPTY_BYTES, eachInSteps, type Steps } from '@clortho/base';
import type { BlockCacheStats, DiskCacheStats, RowCacheStats } from '@clortho/block-cache';
import {
  type FamilyFiles,
  type FileEntry,
  horizonOf,
  NO_FILES,
  type Pin,
  type ShardState,
  TIERS,
  type Tier,
} from '@clortho/manifest';
import type { ObjectCounters } from '@clortho/object-store';
import type { RegisterCounters } from '@clortho/registers';
import type { HashIndexStats } from './cache/hash-index.ts';
import type { Family } from './catalog/family.ts';
import type { FamilyRecord } from './catalog/record.ts';
import type { BackPressureStats } from './commit/back-pressure.ts';
import { type Debt, debtOf } from './commit/debt.ts';
import type { CompactionStats } from './maintenance/compaction-stats.ts';
import type { LatencyStats } from './metrics/metrics.ts';
import type { TimeMode } from './options.ts';
import { type Amplification, type SpaceStats, spaceStats } from './space-stats.ts';
import type { RaceStats } from './view/races.ts';
import type { StoreView } from './view/store-view.ts';

/**
 * Files of one part of a tree. After a split, or a merge of a range of keys, several parts of a tree have a part of a file each: all of
 * them count the whole of it, a sum counts it once.
 */
export interface TierStats {
  readonly runs: number;
  readonly files: number;
  readonly bytes: number;
  readonly rows: number;
}

/** One family of one shard. */
export interface FamilyStats {
  readonly family: string;
  readonly kind: string;
  /** Reads below this timestamp are refused. */
  readonly horizon: number;
  readonly delta: TierStats;
  readonly current: TierStats;
  readonly history: TierStats;
  /** All files, newest first within a tier. They are the store's own, with their bytes: not to be changed. `content` is not enumerable. */
  readonly entries: readonly FileEntry[];
}

/** One shard. */
export interface ShardStats {
  readonly shard: number;
  /** The first key, inclusive. */
  readonly lower: Uint8Array;
  /** The end, exclusive; `undefined` for the last shard. */
  readonly upper: Uint8Array | undefined;
  readonly version: number;
  readonly epoch: number;
  /** The timestamp of the last commit. */
  readonly lastCommit: number;
  readonly floor: number;
  readonly families: readonly FamilyStats[];
}

/** What {@link Store.stats} looks at. */
export interface StatsOptions {
  /**
   * Whether the pins of all processes are listed first, which is a request; otherwise they are those that compaction and
   * garbage collection of this process saw last.
   */
  readonly listPins?: boolean | undefined;
}

/** See {@link Store.stats}. */
export interface StoreStats {
  readonly name: string;
  readonly id: string;
  readonly time: TimeMode;
  /** How long ago the heads were last read: what others have committed since, reads without `atLeast` may miss. */
  readonly viewAgeMs: number;
  /** What the store remembers of its families: its own records, not to be changed. */
  readonly families: readonly FamilyRecord[];
  readonly shards: readonly ShardStats[];
  readonly totals: { readonly delta: TierStats; readonly current: TierStats; readonly history: TierStats };
  readonly blockCache: BlockCacheStats;
  /** Rows that were read lately, one by one. Its `bytesMax` grows and shrinks, at the cost of that for blocks. A row that answers only after newer files were asked is a miss, and then a hit. */
  readonly rowCache: RowCacheStats;
  /** Where rows lie in cached blocks, as far as those leave memory for it. */
  readonly hashIndex: HashIndexStats;
  readonly openFiles: BlockCacheStats;
  /** `undefined` without a cache on disk. */
  readonly diskCache: DiskCacheStats | undefined;
  /** Of the backends since this handle was opened: with the requests of others that share them, as those of `memory:NAME` do. */
  readonly objects: Readonly<ObjectCounters>;
  readonly registers: Readonly<RegisterCounters>;
  readonly latencies: LatencyStats;
  readonly compaction: CompactionStats;
  readonly space: SpaceStats;
  /** Since the store was opened. */
  readonly amplification: Amplification;
  /** What was committed and never merged, and what has no object, over all families and shards. */
  readonly pending: Debt;
  readonly queued: { readonly batches: number; readonly bytes: number };
  readonly backPressure: BackPressureStats;
  readonly races: RaceStats;
}

/** What statistics say of a view. */
export type TreeStats = Pick<
  StoreStats,
  'families' | 'shards' | 'totals' | 'space' | 'amplification' | 'pending'
>;

/**
 * Comes to what a view is made of, a family of a shard in each step. `traffic` is since the handle was opened: bytes put, and of those in
 * committed files.
 */
export function* treeStats(
  { map, shards: states }: StoreView,
  families: readonly Family[],
  pins: readonly Pin[],
  { put, committed }: { readonly put: number; readonly committed: number },
): Steps<TreeStats> {
  const tallies = { delta: new Tally(), current: new Tally(), history: new Tally() };
  const live = new Tally();
  const shards: ShardStats[] = [];
  for (const [position, { head, files }] of states.entries()) {
    const own: FamilyStats[] = [];
    for (const { record } of families) {
      const tree = files.get(record.number) ?? NO_FILES;
      own.push(yield* familyStats(record, horizonOf(head, record.number), tree));
      for (const tier of TIERS) yield* tallies[tier].add(tree[tier]);
      yield* live.add(tree.delta);
      yield* live.add(tree.current);
      yield;
    }
    const [lower = EMPTY_BYTES, upper] = [map.splits[position - 1], map.splits[position]];
    const { shard, version, epoch, upper: lastCommit, floor } = head;
    const bounds = { lower: copyBytes(lower), upper: upper && copyBytes(upper) };
    shards.push({ shard, ...bounds, version, epoch, lastCommit, floor, families: own });
  }
  const places = shards.flatMap((shard) => shard.families);
  const total = (tier: Tier): TierStats => ({
    runs: places.reduce((sum, place) => sum + place[tier].runs, 0),
    ...tallies[tier].sums,
  });
  const keeping = new Set(
    families.filter(({ record }) => record.keepVersions > 0).map(({ record }) => record.number),
  );
  const liveBytes = live.sums.bytes;
  return {
    families: families.map((family) => family.record),
    shards,
    totals: { delta: total('delta'), current: total('current'), history: total('history') },
    space: yield* spaceStats(states, pins, (family) => keeping.has(family)),
    amplification: {
      write: committed === 0 ? undefined : put / committed,
      space: liveBytes === 0 ? undefined : (liveBytes + tallies.history.sums.bytes) / liveBytes,
      read: places.reduce((most, one) => Math.max(most, one.delta.runs + one.current.runs), 0),
    },
    pending: yield* pendingIn(states),
  };
}

function* familyStats(
  { name, kind }: FamilyRecord,
  horizon: number,
  { delta, current, history }: FamilyFiles,
): Steps<FamilyStats> {
  return {
    family: name,
    kind,
    horizon,
    delta: { runs: new Set(delta.map(({ run }) => run)).size, ...(yield* new Tally().add(delta)) },
    current: { runs: Math.min(1, current.length), ...(yield* new Tally().add(current)) },
    history: { runs: Math.min(1, history.length), ...(yield* new Tally().add(history)) },
    entries: [...delta, ...current, ...history].map(withHiddenContent),
  };
}

/** Statistics are logged and served as they are, and the content of a file is rows of the user. */
function withHiddenContent(file: FileEntry): FileEntry {
  return file.content === undefined
    ? file
    : Object.defineProperty({ ...file }, 'content', { enumerable: false });
}

function* pendingIn(shards: readonly ShardState[]): Steps<Debt> {
  const unmerged = new Tally();
  let [runs, contentBytes] = [0, 0];
  for (const { delta } of shards.flatMap(({ files }) => [...files.values()])) {
    const debt = debtOf(delta);
    runs += debt.runs;
    contentBytes += debt.contentBytes;
    yield* unmerged.add(delta.filter(({ level }) => level === 0));
    yield;
  }
  return { runs, bytes: unmerged.sums.bytes, contentBytes };
}

/** Adds up files; each counts once, however many parts of it there are. */
class Tally {
  readonly sums = { files: 0, bytes: 0, rows: 0 };
  readonly #ids = new Set<string>();

  /** Comes to the sums so far. */
  *add(files: readonly FileEntry[]): Steps<Omit<TierStats, 'runs'>> {
    const { sums } = this;
    yield* eachInSteps(files, ({ id, bytes, rows }) => {
      if (this.#ids.add(id).size === sums.files) return;
      sums.files += 1;
      sums.bytes += bytes;
      sums.rows += rows;
    });
    return sums;
  }
}
