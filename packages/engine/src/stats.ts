/** What a store tells about itself: its tree, its caches, its requests. */
import { copyBytes, EMPTY_BYTES } from '@clortho/base';
import type { DiskCacheStats, RowCacheStats } from '@clortho/block-cache';
import { type FileEntry, horizonOf, NO_FILES, type Pin, type ShardState } from '@clortho/manifest';
import type { ObjectCounters } from '@clortho/object-store';
import type { RegisterCounters } from '@clortho/registers';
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
import type { Tables } from './view/tables.ts';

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
  readonly blockCache: Tables['blockStats'];
  /** Rows that were read lately, one by one. Its `bytesMax` grows and shrinks, at the cost of that for blocks. A row that answers only after newer files were asked is a miss, and then a hit. */
  readonly rowCache: RowCacheStats;
  /** Where rows lie in cached blocks, as far as those leave memory for it. */
  readonly hashIndex: Tables['index']['stats'];
  readonly openFiles: Tables['openStats'];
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

/** Returns what a view is made of. `traffic` is since the handle was opened: bytes put, and of those in committed files. */
export function treeStats(
  { map, shards: states }: StoreView,
  families: readonly Family[],
  pins: readonly Pin[],
  traffic: { readonly put: number; readonly committed: number },
): TreeStats {
  const shards = states.map((state, position) => {
    const [lower = EMPTY_BYTES, upper] = [map.splits[position - 1], map.splits[position]];
    const bounds = { lower: copyBytes(lower), upper: upper && copyBytes(upper) };
    return shardStats(state, bounds, families);
  });
  const places = shards.flatMap((shard) => shard.families);
  const total = (tier: keyof StoreStats['totals']): TierStats => ({
    ...tierStats(places.flatMap(({ entries }) => entries.filter((file) => file.tier === tier))),
    runs: places.reduce((sum, place) => sum + place[tier].runs, 0),
  });
  const totals = { delta: total('delta'), current: total('current'), history: total('history') };
  const keeping = new Set(
    families.filter(({ record }) => record.keepVersions > 0).map(({ record }) => record.number),
  );
  return {
    families: families.map((family) => family.record),
    shards,
    totals,
    space: spaceStats(states, pins, (family) => keeping.has(family)),
    amplification: amplificationOf(places, traffic),
    pending: pendingIn(states),
  };
}

function shardStats(
  { head, files }: ShardState,
  bounds: { readonly lower: Uint8Array; readonly upper: Uint8Array | undefined },
  families: readonly Family[],
): ShardStats {
  return {
    shard: head.shard,
    ...bounds,
    version: head.version,
    epoch: head.epoch,
    lastCommit: head.upper,
    floor: head.floor,
    families: families.map(({ record }) => {
      const { delta, current, history } = files.get(record.number) ?? NO_FILES;
      return {
        family: record.name,
        kind: record.kind,
        horizon: horizonOf(head, record.number),
        delta: tierStats(delta),
        current: { ...tierStats(current), runs: Math.min(1, current.length) },
        history: { ...tierStats(history), runs: Math.min(1, history.length) },
        entries: [...delta, ...current, ...history].map(withHiddenContent),
      };
    }),
  };
}

/** Statistics are logged and served as they are, and the content of a file is rows of the user. */
function withHiddenContent(file: FileEntry): FileEntry {
  return file.content === undefined
    ? file
    : Object.defineProperty({ ...file }, 'content', { enumerable: false });
}

function pendingIn(shards: readonly ShardState[]): Debt {
  const places = shards.flatMap(({ files }) => [...files.values()]);
  const debts = places.map(({ delta }) => debtOf(delta));
  const sumOf = (field: keyof Debt): number => debts.reduce((sum, debt) => sum + debt[field], 0);
  const { bytes } = tierStats(places.flatMap(({ delta }) => delta.filter(({ level }) => level === 0)));
  return { runs: sumOf('runs'), bytes, contentBytes: sumOf('contentBytes') };
}

function amplificationOf(
  places: readonly FamilyStats[],
  { put, committed }: Parameters<typeof treeStats>[3],
): Amplification {
  const files = places.flatMap(({ entries }) => entries);
  const all = tierStats(files).bytes;
  const live = tierStats(files.filter(({ tier }) => tier !== 'history')).bytes;
  return {
    write: committed === 0 ? undefined : put / committed,
    space: live === 0 ? undefined : all / live,
    read: places.reduce((most, one) => Math.max(most, one.delta.runs + one.current.runs), 0),
  };
}

function tierStats(files: readonly FileEntry[]): TierStats {
  const whole = new Map(files.map((file) => [file.id, file]));
  let bytes = 0;
  let rows = 0;
  for (const file of whole.values()) {
    bytes += file.bytes;
    rows += file.rows;
  }
  return { runs: new Set(files.map((file) => file.run)).size, files: whole.size, bytes, rows };
}
