/**
 * The parts of an open store: wired together, started, counted and closed. `store.ts` has the calls.
 *
 *     committer, compactor, refresher ──► keeper: the newest view ──► reads, snapshots ──► tables ──► files
 *
 * Invariants:
 * - Closing waits `closeMsMax` for work at most, and releases files and backends also if that is unfinished.
 */
import {
  allEnded,
  type Clock,
  ClorthoError,
  isClorthoError,
  type Limiter,
  limiter,
  Pace,
  throwIfAborted,
  withEither,
} from '@clortho/base';
import type { DiskCache } from '@clortho/block-cache';
import { type ManifestContext } from '@clortho/manifest';
import type { ObjectCounters } from '@clortho/object-store';
import type { RegisterCounters } from '@clortho/registers';
import { abortableUntilSent } from './abortable-until-sent.ts';
import { BACKGROUND } from './async-context.ts';
import { CacheBalance, shareOf } from './cache/cache-balance.ts';
import { StoredFiles } from './cache/stored-files.ts';
import { Tables } from './cache/tables.ts';
import type { Catalog } from './catalog/catalog.ts';
import type { StoreRecord } from './catalog/record.ts';
import { closedError } from './closed-error.ts';
import { BackPressure } from './commit/back-pressure.ts';
import { Committer } from './commit/committer.ts';
import { HeadRoom } from './commit/head-room.ts';
import { finishesWithin } from './finishes-within.ts';
import { ignoreExpected } from './ignore-expected.ts';
import { BatchMemory } from './input/batch-memory.ts';
import { GarbageCollector } from './maintenance/collect-garbage.ts';
import { Compactor } from './maintenance/compactor.ts';
import { EVERYTHING, TimeCloser } from './maintenance/time-closer.ts';
import type { Metrics } from './metrics/metrics.ts';
import type { Backends } from './open/backends.ts';
import type { OpenOptions } from './options.ts';
import { KnownFolds } from './read/known-folds.ts';
import { KnownGaps } from './read/known-gaps.ts';
import { KnownRows } from './read/known-rows.ts';
import { PointReads } from './read/point-reads.ts';
import { isLive, type ReaderContext } from './read/reader.ts';
import { Turns } from './read/turns.ts';
import { HeldReader } from './snapshot/held.ts';
import { Snapshots } from './snapshot/snapshots.ts';
import { type StatsOptions, type StoreStats, treeStats } from './stats.ts';
import { forgetDropped } from './view/forget-dropped.ts';
import { Refresher } from './view/refresher.ts';
import { ScannedViews } from './view/scanned-views.ts';
import { type StoreView } from './view/store-view.ts';
import type { ViewKeeper } from './view/view-keeper.ts';

/** What {@link open} hands to a store. */
export interface Opened {
  readonly backends: Backends;
  readonly disk: DiskCache | undefined;
  /** What others had asked of the same backends before. */
  readonly before: {
    readonly objects: Readonly<ObjectCounters>;
    readonly registers: Readonly<RegisterCounters>;
  };
  readonly manifest: ManifestContext;
  readonly metrics: Metrics;
  readonly catalog: Catalog;
  readonly keeper: ViewKeeper;
  readonly record: StoreRecord;
  readonly options: OpenOptions;
}

const MIB = 1024 * 1024;
const CACHE_BYTES = 256 * MIB;
/** So much more is for ranges of keys in which scans found nothing, up to a limit: to note one takes the longer, the more there are. */
const GAP_FRACTION = 1 / 128;
const GAP_BYTES_MAX = 8 * MIB;
/** And so much for what operands were folded to. */
const FOLD_FRACTION = 1 / 128;
const CLOSE_MS_MAX = 120_000;
/** So many calls of `warm` are under way at a time: they fill the connections to a bucket, and each takes a step in every turn. */
const WARMINGS_MAX = 64;

/** See the module. */
export class Parts {
  readonly files: StoredFiles;
  readonly tables: Tables;
  readonly batchMemory: BatchMemory = new BatchMemory();
  readonly committer: Committer;
  readonly readerContext: ReaderContext;
  readonly snapshots: Snapshots;
  readonly held: HeldReader;
  readonly times: TimeCloser;
  readonly compactor: Compactor;
  readonly collector: GarbageCollector;
  readonly warmings: Limiter = limiter(WARMINGS_MAX);
  readonly #opened: Opened;
  readonly #clock: Clock;
  readonly #known: KnownRows;
  readonly #pressure: BackPressure;
  readonly #heads: HeadRoom;
  readonly #stop = new AbortController();
  readonly #refresher: Refresher;
  readonly #changes = new Set<Promise<unknown>>();
  #refreshing: Promise<void> | undefined;
  /** The catalog lacks a family, and could not be read. */
  #isCatalogBehind = false;

  /** Begins the work of the background. */
  constructor(opened: Opened) {
    const { manifest, metrics, catalog, keeper, record, options, disk } = opened;
    this.#opened = opened;
    this.#clock = manifest.clock;
    this.files = new StoredFiles({
      objects: manifest.objects,
      clock: this.#clock,
      isOwn: options.objects === undefined,
      mayPeek: options.fileReads !== 'threads',
      store: record.id,
      disk,
      onEvent: options.onEvent,
    });
    this.tables = this.tablesOver(this.files, () => balance.noteRead());
    const cacheBytes = options.cacheBytes ?? CACHE_BYTES;
    const blockBytes = options.tuning?.blockBytes ?? 32 * 1024;
    this.#known = new KnownRows(this.tables, shareOf(cacheBytes));
    const balance = new CacheBalance(this.#known, this.tables.blocks);
    this.#pressure = new BackPressure({
      clock: this.#clock,
      tuning: options.tuning ?? {},
      view: () => keeper.view,
      family: (number) => catalog.byNumber(number)?.record,
      isFailing: (shard, family) => this.compactor.isFailing(shard, family),
      lastError: () => this.compactor.stats().lastError,
    });
    // A handle that does not compact waits for nothing: it cannot know whether anybody does.
    if (options.compaction === 'manual') this.#pressure.release();
    keeper.onChange(() => this.#pressure.wake());
    this.#heads = new HeadRoom(manifest.registers, options.tuning?.headFileBytes);
    this.committer = new Committer({
      manifest,
      metrics,
      keeper,
      tables: this.tables,
      known: this.#known,
      blockBytes,
      heads: this.#heads,
      queueBytes: options.queueBytes ?? 64 * MIB,
      batchMemory: this.batchMemory,
      pressure: this.#pressure,
    });
    const turns = new Turns(this.#clock, () => this.#refresher.catchUpIfLate());
    this.#refresher = new Refresher(
      { clock: this.#clock, keeper, stop: this.#stop.signal, holdReads: (caughtUp) => turns.hold(caughtUp) },
      options,
    );
    this.held = new HeldReader(manifest.registers, this.#clock);
    this.times = new TimeCloser(manifest, keeper, options.readOnly === true, this.#stop.signal);
    const folds = new KnownFolds(cacheBytes * FOLD_FRACTION);
    this.readerContext = {
      tables: this.tables,
      points: new PointReads({ tables: this.tables, known: this.#known, folds, turns }),
      folds,
      gaps: new KnownGaps(Math.min(cacheBytes * GAP_FRACTION, GAP_BYTES_MAX), blockBytes),
      turns,
      clock: this.#clock,
      time: record.time,
      family: (name) => catalog.byName(name),
      source: {
        view: () => keeper.view,
        atLeast: ({ atLeast, family, signal }) =>
          atLeast === undefined || catalog.has(family)
            ? keeper.atLeast(atLeast, signal)
            : this.#refreshFamilies(signal).then(() => keeper.atLeast(atLeast, signal)),
        close: (timestamp, read, signal) => this.times.close(timestamp, read, signal),
        scanned: new ScannedViews(this.tables, () => keeper.view),
        replace: async (lost) => {
          const view = await keeper.refresh();
          if (!isLive(view, lost.file)) return view;
          this.tables.files.tellLost(lost);
          throw lost;
        },
      },
    };
    const { source: _, ...ofStore } = this.readerContext;
    // All snapshots share their turns, which wait for no refresh.
    const pinned = { ...ofStore, known: this.#known, turns: new Turns(this.#clock, () => undefined) };
    const reader = { ...pinned, points: new PointReads(pinned) };
    const settle =
      options.readOnly === true ? undefined : (time: number) => this.times.close(time, EVERYTHING);
    this.snapshots = new Snapshots({ manifest, metrics, keeper, reader, settle });
    this.compactor = new Compactor({
      manifest,
      heads: this.#heads,
      metrics,
      keeper,
      catalog,
      held: this.held,
      tables: this.tables,
      tuning: options.tuning ?? {},
      time: record.time,
      isBehind: () => this.#pressure.stats.load > 0,
      onEvent: options.onEvent,
    });
    this.collector = new GarbageCollector({
      manifest,
      keeper,
      held: this.held,
      store: record.id,
      workingSince: () => this.compactor.workingSince,
    });
    const follow = (before: StoreView, after: StoreView): void => {
      this.#followFamilies(before, after);
      this.#known.lineages.follow(before, after);
    };
    keeper.onChange(follow);
    keeper.onChange((before, after) => forgetDropped(this.tables, before, after));
    follow({ map: keeper.view.map, shards: [] }, keeper.view);
    BACKGROUND.runInAsyncScope(() => this.#startBackground());
  }

  /** Returns what all parts have counted. */
  async stats(options: StatsOptions): Promise<StoreStats> {
    const { keeper, catalog, manifest, metrics, record, before } = this.#opened;
    const committed = this.committer.committedBytes;
    const put = manifest.objects.counters.bytesPut - before.objects.bytesPut + this.#heads.carriedBytes;
    const pins = options.listPins ? await this.held.list() : this.held.known;
    const viewAgeMs = this.#clock.monotonic() - keeper.readAtMs;
    // Of the same moment as the view, which may take turns of the event loop to add up.
    const counted = {
      blockCache: this.tables.blocks.stats,
      rowCache: this.#known.stats,
      hashIndex: this.tables.blocks.index.stats,
      openFiles: this.tables.openFiles.stats,
      diskCache: this.files.diskStats,
      objects: countedSince(manifest.objects.counters, before.objects),
      registers: countedSince(manifest.registers.counters, before.registers),
      latencies: metrics.latencies,
      compaction: this.compactor.stats(),
      queued: this.committer.queued,
      backPressure: this.#pressure.stats,
      races: keeper.races.stats,
    };
    const steps = treeStats(keeper.view, catalog.families, pins, { put, committed });
    const tree = await new Pace(this.#clock, 1).run(steps);
    return { name: manifest.objects.name, id: record.id, time: record.time, viewAgeMs, ...tree, ...counted };
  }

  /** Does what `Store.close` says; once. The caches last until the `reads` were made. */
  async close(reads: Promise<void>): Promise<void> {
    const { options, backends, manifest, keeper } = this.#opened;
    const { closeMsMax = CLOSE_MS_MAX } = options;
    const endMs = this.#clock.monotonic() + closeMsMax;
    this.#stop.abort();
    this.#pressure.release();
    const unfinished = new Set<string>();
    const finish = async (part: string, work: Promise<unknown> | undefined): Promise<void> => {
      unfinished.add(part);
      await work;
      unfinished.delete(part);
    };
    const finished = allEnded([
      finish('commits', this.committer.drain()),
      finish('reads', reads),
      finish('changes', Promise.allSettled(this.#changes)),
      finish('compaction', this.compactor.close()),
      finish('pins', this.snapshots.close()),
      finish('folds', manifest.folds?.close()),
      finish('refresh', this.#refreshing),
    ]).then(() => finish('races', keeper.races.close()));
    try {
      if (await finishesWithin(this.#clock, closeMsMax, finished)) return;
      const batches = this.committer.abandon();
      throw new ClorthoError(
        'CLORTHO_UNAVAILABLE',
        `the store was closed with work unfinished: at=${manifest.objects.name} parts=${[...unfinished].join()} batches=${batches}`,
      );
    } finally {
      // The handle may be kept for long.
      this.tables.clear();
      this.#known.close();
      await this.files.close(Math.max(0, endMs - this.#clock.monotonic()));
      await backends.close();
    }
  }

  /** Runs a long call with a signal that closing the store aborts as well; then it fails with `CLORTHO_CLOSED`. */
  async untilClosed<T>(
    signal: AbortSignal | undefined,
    work: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    throwIfAborted(signal);
    try {
      return await withEither(this.#stop.signal, signal, work);
    } catch (error) {
      const isStopped = this.#stop.signal.aborted && signal?.aborted !== true;
      throw isStopped && isClorthoError(error, 'CLORTHO_ABORTED') ? closedError() : error;
    }
  }

  /** Runs work that nobody waits for until `signal` aborts, or the store is closed. */
  inBackground(signal: AbortSignal | undefined, work: (signal: AbortSignal) => Promise<unknown>): void {
    BACKGROUND.runInAsyncScope(() => void this.untilClosed(signal, work).catch(ignoreExpected));
  }

  /** Runs a change that its caller, or closing the store, can give up until it calls `send`. From then on, closing waits for it. */
  async change<T>(
    signal: AbortSignal | undefined,
    work: (send: () => void, signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    const running = this.untilClosed(signal, (either) =>
      abortableUntilSent(either, (send) => work(send, either)),
    );
    this.#changes.add(running);
    try {
      return await running;
    } finally {
      this.#changes.delete(running);
    }
  }

  /** Returns tables with the budgets of the store, and caches of their own. */
  tablesOver(files: StoredFiles, onRead?: () => void): Tables {
    const { catalog, options } = this.#opened;
    return new Tables({
      files,
      clock: this.#clock,
      cacheBytes: options.cacheBytes ?? CACHE_BYTES,
      onRead,
      tableBytes: Math.floor(options.tableBytes ?? 64 * MIB),
      collectors: (family) => catalog.collectorsOf(family),
      isLog: (family) => catalog.isLog(family),
    });
  }

  /** Takes in families that others have created, now. */
  #refreshFamilies(signal?: AbortSignal): Promise<void> {
    return this.untilClosed(signal, (either) => this.#opened.catalog.refresh(either));
  }

  /** Takes in families that others have created, once there is something in them. */
  #followFamilies(before: StoreView, { shards }: StoreView): void {
    const { catalog } = this.#opened;
    const wasBehind = this.#isCatalogBehind;
    this.#isCatalogBehind = false;
    for (const [position, state] of shards.entries()) {
      if (!wasBehind && state === before.shards[position]) continue;
      for (const number of state.files.keys()) {
        if (catalog.byNumber(number) !== undefined) continue;
        catalog.refresh().catch((error: unknown) => {
          this.#isCatalogBehind = true;
          ignoreExpected(error);
        });
        return;
      }
    }
  }

  #startBackground(): void {
    const { options } = this.#opened;
    if (options.readOnly !== true && options.compaction !== 'manual') this.compactor.start();
    this.#refreshing = this.#refresher.run().catch((error: unknown) => {
      if (!this.#stop.signal.aborted) throw error;
    });
  }
}

function countedSince<Counters extends object>(now: Counters, before: Counters): Counters {
  const earlier = before as Record<string, number>;
  return Object.fromEntries(
    Object.entries(now).map(([name, count]) => [name, (count as number) - (earlier[name] ?? 0)]),
  ) as Counters;
}
