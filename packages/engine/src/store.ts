/**
 * The store: validates calls and wires the parts together. What it promises is in the README; how, in the parts:
 *
 *     write                     commit/      queue, group, upload, swap
 *     get, scan, history, peek  read/        views, lookups, cursors, times
 *     snapshot                  snapshot/    pinned views
 *     compact, truncate, gc     maintenance/
 *     stats, channels           metrics/      what is told of all of these
 *
 * Invariants:
 * - Every call checks its input before it does anything, and throws `CLORTHO_CLOSED` once the store is closed.
 */
import {
  abortable,
  allEnded,
  type Clock,
  ClorthoError,
  EMPTY_BYTES,
  isClorthoError,
  type KeyInterval,
  throwIfAborted,
  withEither,
} from '@clortho/base';
import type { DiskCache } from '@clortho/block-cache';
import { type ManifestContext, settledTimestamp } from '@clortho/manifest';
import type { ObjectCounters } from '@clortho/object-store';
import type { RegisterCounters } from '@clortho/registers';
import { abortableUntilSent } from './abortable-until-sent.ts';
import type {
  Bytes,
  CallOptions,
  DelOptions,
  HistoryEntry,
  HistoryOptions,
  Operation,
  OwnBytes,
  PutOptions,
  ReadOptions,
  ScanOptions,
  Timestamp,
  WarmOptions,
  WarmResult,
  WriteOptions,
  WriteResult,
} from './api.ts';
import type { Catalog } from './catalog/catalog.ts';
import type { StoreRecord } from './catalog/record.ts';
import { BackPressure } from './commit/back-pressure.ts';
import { Committer } from './commit/committer.ts';
import { conditionOf, readEarly } from './commit/condition.ts';
import { HeadRoom } from './commit/head-room.ts';
import type { CommitRequest } from './commit/pending.ts';
import { FamilyHandle } from './family-handle.ts';
import { finishesWithin } from './finishes-within.ts';
import { parseBatch } from './input/batch.ts';
import { BatchMemory } from './input/batch-memory.ts';
import { owned, ownedKeyBytes } from './input/bytes.ts';
import { checkFunction, checkListener, checkNames } from './input/known-options.ts';
import { keyIntervalOf, ownedHistory, ownedRange, ownedScan } from './input/range.ts';
import { commitTimestampOf, ownedTime } from './input/time.ts';
import { GarbageCollector, type GcResult } from './maintenance/collect-garbage.ts';
import { Compactor, type CompactResult } from './maintenance/compactor.ts';
import { type SplitResult, splitShard } from './maintenance/split-shard.ts';
import { TimeCloser } from './maintenance/time-closer.ts';
import { type TruncateResult, truncateHistory } from './maintenance/truncate.ts';
import type { Metrics } from './metrics/metrics.ts';
import { ObservedReader } from './metrics/observed-reader.ts';
import { observedTransaction, observedWrite } from './metrics/observed-write.ts';
import type { Backends } from './open/backends.ts';
import { checkFamilyName, checkFamilyOptions } from './open/check-options.ts';
import { ownedFamilyOptions } from './open/owned-options.ts';
import type { FamilyOptions, OpenOptions } from './options.ts';
import { KnownFolds } from './read/known-folds.ts';
import { KnownGaps } from './read/known-gaps.ts';
import { KnownRows } from './read/known-rows.ts';
import { PointReads } from './read/point-reads.ts';
import { isLive, NO_OPTIONS, Reader, type ReaderContext, readerAt } from './read/reader.ts';
import type { NOT_RESIDENT } from './read/run-lookup.ts';
import type { ReadCheck, Scan } from './read/scan.ts';
import { checkedAsOf } from './read/time-of-read.ts';
import { Turns } from './read/turns.ts';
import { HeldReader } from './snapshot/held.ts';
import { PinSession } from './snapshot/pin-session.ts';
import { Snapshot } from './snapshot/snapshot.ts';
import { type StatsOptions, type StoreStats, treeStats } from './stats.ts';
import { runTransaction, type TransactOptions, type TransactResult } from './transaction/run-transaction.ts';
import type { Transaction } from './transaction/transaction.ts';
import type { VerifyOptions, VerifyReport } from './verify/verify-report.ts';
import { verifyStore } from './verify/verify-store.ts';
import { CacheBalance, shareOf } from './view/cache-balance.ts';
import { forgetDropped } from './view/forget-dropped.ts';
import { Refresher } from './view/refresher.ts';
import { ScannedViews } from './view/scanned-views.ts';
import { type StoreView } from './view/store-view.ts';
import { StoredFiles } from './view/stored-files.ts';
import { Tables } from './view/tables.ts';
import type { ViewKeeper } from './view/view-keeper.ts';
import { warmRange } from './view/warm-range.ts';

/** What {@link open} hands to a store. */
export interface StoreParts {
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
/** So much more is for ranges of keys in which scans found nothing. */
const GAP_FRACTION = 1 / 128;
/** And so much for what operands were folded to. */
const FOLD_FRACTION = 1 / 128;
const CLOSE_MS_MAX = 120_000;
const EVERYTHING: KeyInterval = { start: EMPTY_BYTES, end: undefined };

/** An open store. Made by {@link open}. */
export class Store {
  readonly #parts: StoreParts;
  readonly #clock: Clock;
  readonly #files: StoredFiles;
  readonly #tables: Tables;
  readonly #known: KnownRows;
  readonly #pressure: BackPressure;
  readonly #heads: HeadRoom;
  readonly #committer: Committer;
  readonly #batchMemory = new BatchMemory();
  readonly #reader: Reader;
  /** The reads that callers make. */
  readonly #reads: ObservedReader;
  readonly #readerContext: ReaderContext;
  #session: PinSession;
  readonly #held: HeldReader;
  readonly #times: TimeCloser;
  readonly #compactor: Compactor;
  readonly #collector: GarbageCollector;
  readonly #stop = new AbortController();
  readonly #refresher: Refresher;
  #refreshing: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  /** Wires the parts; callers use {@link open}. */
  constructor(parts: StoreParts) {
    const { manifest, metrics, catalog, keeper, record, options } = parts;
    this.#parts = parts;
    this.#clock = manifest.clock;
    const { disk } = parts;
    this.#files = new StoredFiles({
      objects: manifest.objects,
      isOwn: options.objects === undefined,
      store: record.id,
      disk,
      onEvent: options.onEvent,
    });
    this.#tables = this.#tablesOver(this.#files, () => balance.noteRead());
    const cacheBytes = options.cacheBytes ?? CACHE_BYTES;
    const blockBytes = options.tuning?.blockBytes ?? 32 * 1024;
    this.#known = new KnownRows(this.#tables, shareOf(cacheBytes));
    const balance = new CacheBalance(this.#known, this.#tables);
    this.#pressure = new BackPressure({
      clock: this.#clock,
      tuning: options.tuning ?? {},
      view: () => keeper.view,
      family: (number) => catalog.byNumber(number)?.record,
      isFailing: (shard, family) => this.#compactor.isFailing(shard, family),
    });
    // A handle that does not compact waits for nothing: it cannot know whether anybody does.
    if (options.compaction === 'manual') this.#pressure.release();
    keeper.onChange(() => this.#pressure.wake());
    this.#heads = new HeadRoom(manifest.registers, options.tuning?.headFileBytes);
    this.#committer = new Committer({
      manifest,
      metrics,
      keeper,
      tables: this.#tables,
      known: this.#known,
      blockBytes,
      heads: this.#heads,
      queueBytes: options.queueBytes ?? 64 * MIB,
      pressure: this.#pressure,
    });
    const turns = new Turns(this.#clock, () => this.#refresher.catchUpIfLate());
    this.#refresher = new Refresher(
      { clock: this.#clock, keeper, stop: this.#stop.signal, holdReads: (caughtUp) => turns.hold(caughtUp) },
      options,
    );
    this.#held = new HeldReader(manifest.registers, this.#clock);
    this.#times = new TimeCloser(manifest, keeper, options.readOnly === true, this.#stop.signal);
    this.#session = this.#newSession();
    const folds = new KnownFolds(cacheBytes * FOLD_FRACTION);
    this.#readerContext = {
      tables: this.#tables,
      points: new PointReads({ tables: this.#tables, known: this.#known, folds, turns }),
      folds,
      gaps: new KnownGaps(cacheBytes * GAP_FRACTION, blockBytes),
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
        close: (timestamp, read, signal) => this.#times.close(timestamp, read, signal),
        scanned: new ScannedViews(this.#tables, () => keeper.view),
        replace: async (lost) => {
          const view = await keeper.refresh();
          if (!isLive(view, lost.file)) return view;
          this.#tables.tellLost(lost);
          throw lost;
        },
      },
    };
    this.#reader = new Reader(this.#readerContext);
    this.#reads = new ObservedReader(this.#reader, metrics);
    this.#compactor = new Compactor({
      manifest,
      heads: this.#heads,
      metrics,
      keeper,
      catalog,
      held: this.#held,
      tables: this.#tables,
      tuning: options.tuning ?? {},
      time: record.time,
      onEvent: options.onEvent,
    });
    this.#collector = new GarbageCollector({
      manifest,
      keeper,
      held: this.#held,
      store: record.id,
      workingSince: () => this.#compactor.workingSince,
    });
    const follow = (before: StoreView, after: StoreView): void => {
      this.#followFamilies(before, after);
      this.#known.lineages.follow(before, after);
    };
    keeper.onChange(follow);
    keeper.onChange((before, after) => forgetDropped(this.#tables, before, after));
    follow({ map: keeper.view.map, shards: [] }, keeper.view);
    this.#startBackground();
  }

  /** The name of the place, without credentials. */
  get name(): string {
    return this.#parts.manifest.objects.name;
  }

  /**
   * Commits a batch atomically, over all families and shards that it touches, and returns when it is durable. Batches that
   * wait at the same time share a commit, unless they have conditions or name their timestamp.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if the batch is malformed; `CLORTHO_CONFLICT` if a condition does not hold
   *   or a named timestamp is not above what was committed or read; `CLORTHO_OUTCOME_UNKNOWN` if it may or may not have been committed;
   *   `CLORTHO_UNAVAILABLE` if a backend cannot be reached, or compaction has fallen behind and did not catch up within 30 s;
   *   `CLORTHO_ABORTED`, `CLORTHO_CLOSED`.
   */
  write(operations: readonly Operation[], options: WriteOptions = {}): Promise<WriteResult> {
    return this.#write(operations, options, 'write');
  }

  #write(
    operations: readonly Operation[],
    options: WriteOptions,
    call: 'write' | 'put' | 'del',
  ): Promise<WriteResult> {
    // Not `async`: that would keep the operations in memory until they are durable, though they were copied.
    try {
      checkNames(options, call);
      const request = this.#request(operations, options);
      return observedWrite(this.#parts.metrics, request.batch, () => this.#committer.submit(request));
    } catch (error) {
      // oxlint-disable-next-line typescript/prefer-promise-reject-errors -- What a merge operator throws is passed on as it is.
      return Promise.reject(error);
    }
  }

  /** Puts one value; see {@link Store.write}. With a condition, throws `CLORTHO_CONFLICT` if it does not hold. */
  put(key: Bytes, value: Bytes, options: PutOptions = {}): Promise<WriteResult> {
    // Options that are no object are refused there.
    const { family, ifAbsent, ifVersion } = options ?? {};
    return this.#write([{ type: 'put', key, value, family, ifAbsent, ifVersion }], options, 'put');
  }

  /**
   * Runs `work` and commits what it wrote, atomically and serializably: as if all its reads and writes happened at the commit
   * timestamp. After a conflict it runs again, on a newer view. Without writes it commits nothing, and its reads are of
   * one cut.
   *
   * @throws {ClorthoError} `CLORTHO_CONFLICT` if every attempt met one; as {@link Store.write}; whatever `work` throws,
   *   after which nothing was written.
   */
  async transact<T>(
    work: (transaction: Transaction) => Promise<T> | T,
    options: TransactOptions = {},
  ): Promise<TransactResult<T>> {
    this.#checkWritable();
    checkFunction(work, 'work');
    checkNames(options, 'transact');
    const { manifest, metrics, keeper, catalog } = this.#parts;
    const context = {
      keeper,
      committer: this.#committer,
      reader: this.#readerContext,
      clock: this.#clock,
      random: manifest.random,
      check: this.#checkRead,
      familyOf: (name: string | undefined) => catalog.byName(name),
      request: (operations: readonly Operation[], given: TransactOptions) => this.#request(operations, given),
    };
    return observedTransaction(metrics, work, (counted) => runTransaction(context, counted, options));
  }

  /** Deletes one key; see {@link Store.write}. */
  del(key: Bytes, options: DelOptions = {}): Promise<WriteResult> {
    return this.#write([{ type: 'del', key, family: options?.family }], options, 'del');
  }

  /**
   * Returns the value of a key as bytes that the caller owns, or `undefined` if it has none.
   *
   * @throws {ClorthoError} `CLORTHO_HISTORY_TRUNCATED` if `asOf` lies below the horizon; `CLORTHO_INVALID`,
   *   `CLORTHO_CORRUPT`, `CLORTHO_UNAVAILABLE`, `CLORTHO_ABORTED`, `CLORTHO_CLOSED`.
   */
  async get(key: Bytes, options: ReadOptions = NO_OPTIONS): Promise<OwnBytes | undefined> {
    this.#check();
    return this.#reads.get(key, options);
  }

  /** Returns the values of keys in their order, duplicates included, all of one moment. */
  async getMany(
    keys: readonly Bytes[],
    options: ReadOptions = NO_OPTIONS,
  ): Promise<(OwnBytes | undefined)[]> {
    this.#check();
    return this.#reads.getMany(keys, options);
  }

  /** Returns what {@link Store.get} would, at once, or {@link NOT_RESIDENT} if memory cannot answer. */
  peek(
    key: Bytes,
    options: { readonly family?: string | undefined } = NO_OPTIONS,
  ): OwnBytes | undefined | typeof NOT_RESIDENT {
    this.#check();
    if (options !== NO_OPTIONS) checkNames(options, 'peek');
    return this.#reader.peek(key, options.family);
  }

  /** Yields the visible rows of a range in key order, all of one moment; its `chunks()`, as columns. */
  scan(options: ScanOptions = {}): Scan {
    return this.#reads.scan(ownedScan(options), this.#checkRead);
  }

  /**
   * Brings near what reads of a range will want: the indexes and filters of the files that hold its newest rows, and their
   * bytes to the cache on disk; without one, their blocks into memory. Stops short of pushing out anything else, but for
   * pages on disk that this process has neither written nor asked for. History stays where it is.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID`, `CLORTHO_CORRUPT`, `CLORTHO_UNAVAILABLE`, `CLORTHO_ABORTED`, `CLORTHO_CLOSED`.
   */
  async warm(options: WarmOptions = {}): Promise<WarmResult> {
    this.#check();
    checkNames(options, 'warm');
    checkListener(options.onProgress, 'onProgress');
    const family = this.#parts.catalog.byName(options.family);
    const { source, clock, turns } = this.#readerContext;
    const context = { source, clock, turns, tables: this.#tables, files: this.#files };
    const interval = keyIntervalOf(ownedRange(options));
    const { onProgress } = options;
    return this.#untilClosed(options.signal, (signal) =>
      abortable(warmRange(context, family, interval, { signal, onProgress }), signal),
    );
  }

  /** Yields the versions of a key, newest first, merges resolved. */
  history(key: Bytes, options: HistoryOptions = {}): AsyncGenerator<HistoryEntry> {
    return this.#reads.history(owned(key), ownedHistory(options), this.#checkRead);
  }

  /**
   * Pins the newest state of all shards until the snapshot is closed. Closes the time of the last commit on all of them:
   * later commits land above it. Writes an object and a register, on a read-only handle too, which closes no time. A call that is aborted
   * closes none either, unless it had begun to.
   */
  async snapshot(options: CallOptions = {}): Promise<Snapshot> {
    this.#check();
    checkNames(options, 'call');
    return this.#untilClosed(options.signal, async (signal) => {
      const taken = this.#takeAnySnapshot(signal);
      try {
        return await abortable(taken, signal);
      } catch (error) {
        // One that comes after its caller gave up is nobody's.
        taken.then((snapshot) => snapshot.close()).catch(() => undefined);
        throw error;
      }
    });
  }

  async #takeAnySnapshot(signal: AbortSignal): Promise<Snapshot> {
    const session = this.#liveSession();
    try {
      return await this.#takeSnapshot(session, signal);
    } catch (error) {
      // A session without snapshots is not renewed: that it was ended shows when it is used again.
      if (!session.isLost || signal.aborted) throw error;
      return this.#takeSnapshot(this.#liveSession(), signal);
    }
  }

  #takeSnapshot(session: PinSession, signal: AbortSignal): Promise<Snapshot> {
    const { manifest, metrics, keeper, options } = this.#parts;
    const { source: _, ...reader } = this.#readerContext;
    const settle =
      options.readOnly === true ? undefined : (time: number) => this.#times.close(time, EVERYTHING);
    return Snapshot.take({ manifest, metrics, keeper, session, reader, settle }, signal);
  }

  /** A session that was lost took its snapshots with it; those to come are pinned by another one. */
  #liveSession(): PinSession {
    if (this.#session.isLost) this.#session = this.#newSession();
    return this.#session;
  }

  /** Returns a handle whose calls mean this family. @throws {ClorthoError} `CLORTHO_INVALID` if there is none. */
  family(name: string): FamilyHandle {
    this.#check();
    checkFamilyName(name);
    return new FamilyHandle(this, this.#parts.catalog.byName(name).record.name);
  }

  /** Creates a family, or returns the existing one if the options do not contradict it. */
  async createFamily(name: string, options: FamilyOptions = {}): Promise<FamilyHandle> {
    this.#checkWritable();
    checkFamilyName(name);
    checkFamilyOptions(options);
    const family = await this.#parts.catalog.create(name, ownedFamilyOptions(options));
    return new FamilyHandle(this, family.record.name);
  }

  /**
   * Makes `timestamp` the horizon of all `kv` families: reads at it and later stay exact, earlier ones throw. If it fails, that may be so
   * on some shards already: call it again. It can be aborted until it begins to change something.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if it lies beyond now (external time: beyond the last commit).
   */
  async truncateHistory(timestamp: Timestamp, options: CallOptions = {}): Promise<TruncateResult> {
    this.#checkWritable();
    checkNames(options, 'call');
    const { manifest, keeper, catalog, record } = this.#parts;
    const moment = ownedTime(timestamp);
    return abortableUntilSent(options.signal, async (send) => {
      await catalog.refresh();
      const view = await keeper.refresh();
      const horizon = checkedAsOf(moment, view, record.time, this.#clock);
      // To close a time is a change, too.
      if (view.shards.some(({ head }) => horizon > settledTimestamp(head))) send();
      await this.#times.close(horizon, EVERYTHING);
      const context = { manifest, keeper, held: this.#held, families: catalog.families };
      return truncateHistory(context, horizon, send);
    });
  }

  /** Merges everything that was committed before the call into its final place and returns what was done. */
  async compact(options: CallOptions = {}): Promise<CompactResult> {
    this.#checkWritable();
    checkNames(options, 'call');
    return this.#untilClosed(options.signal, async (signal) => {
      await this.#parts.keeper.refresh(signal);
      return this.#compactor.compactAll(signal);
    });
  }

  /**
   * Runs one pass of garbage collection. An object that nothing references goes if it was made before the last pass of this handle, or an hour before its first. A pass that is aborted may have
   * deleted some garbage.
   */
  async gc(options: CallOptions = {}): Promise<GcResult> {
    this.#checkWritable();
    checkNames(options, 'call');
    return this.#untilClosed(options.signal, (signal) => abortable(this.#collector.pass(signal), signal));
  }

  /**
   * Splits a shard in two at `key`, which becomes the first key of the right one. No row is read or written; writes and
   * reads go on meanwhile. It can be aborted until it is sent.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if there is no such shard, or the key is not inside it, above its first
   *   key, or longer than 64 bytes; `CLORTHO_UNSUPPORTED` with registers that cannot change several at once;
   *   `CLORTHO_CONFLICT`, `CLORTHO_OUTCOME_UNKNOWN`, `CLORTHO_UNAVAILABLE`.
   */
  async splitShard(shard: number, key: Bytes, options: CallOptions = {}): Promise<SplitResult> {
    this.#checkWritable();
    checkNames(options, 'call');
    const { manifest, keeper } = this.#parts;
    const first = ownedKeyBytes(key);
    return abortableUntilSent(options.signal, (send) => splitShard(manifest, keeper, shard, first, send));
  }

  /** Returns the tree, the caches and the requests made since the store was opened. Costs no request unless asked to. */
  async stats(options: StatsOptions = {}): Promise<StoreStats> {
    this.#check();
    checkNames(options, 'stats');
    const { keeper, catalog, manifest, metrics, record, before } = this.#parts;
    const committed = this.#committer.committedBytes;
    const put = manifest.objects.counters.bytesPut - before.objects.bytesPut + this.#heads.carriedBytes;
    const pins = options.listPins ? await this.#held.list() : this.#held.known;
    return {
      name: this.name,
      id: record.id,
      time: record.time,
      viewAgeMs: this.#clock.monotonic() - keeper.readAtMs,
      ...treeStats(keeper.view, catalog.families, pins, { put, committed }),
      blockCache: this.#tables.blockStats,
      rowCache: this.#known.stats,
      hashIndex: this.#tables.index.stats,
      openFiles: this.#tables.openStats,
      diskCache: this.#files.diskStats,
      objects: countedSince(manifest.objects.counters, before.objects),
      registers: countedSince(manifest.registers.counters, before.registers),
      latencies: metrics.latencies,
      compaction: this.#compactor.stats(),
      queued: this.#committer.queued,
      backPressure: this.#pressure.stats,
    };
  }

  /**
   * Reads everything again that the store references, and tells all that is wrong: checksums, the order of rows, key bounds
   * and times, statistics against rows, what is missing. Writes nothing, so it works on a read-only handle; others may go
   * on meanwhile. Holds one file at a time in memory. Does not compare versions of a key across files, nor tell apart two
   * objects of which the manifest says the very same.
   *
   * @throws {ClorthoError} `CLORTHO_UNAVAILABLE`, `CLORTHO_ABORTED`, `CLORTHO_CLOSED`; what is wrong is returned.
   */
  async verify(options: VerifyOptions = {}): Promise<VerifyReport> {
    this.#check();
    checkNames(options, 'verify');
    checkListener(options.onProgress, 'onProgress');
    const { manifest, keeper, catalog, record } = this.#parts;
    // What is verified is the object store, not what this process keeps of it.
    const tables = this.#tablesOver(new StoredFiles({ objects: manifest.objects, store: record.id }));
    const context = { manifest, keeper, catalog, tables, store: record.id };
    return this.#untilClosed(options.signal, (signal) =>
      abortable(verifyStore(context, { onProgress: options.onProgress, signal }), signal),
    );
  }

  /**
   * Finishes what was accepted, stops background work and releases everything. Idempotent.
   *
   * @throws {ClorthoError} `CLORTHO_UNAVAILABLE` if that took longer than `closeMsMax`, because a backend does not
   *   answer; it says what was not finished. Calls that were still waiting have failed then.
   */
  async close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  /** Closes the store at the end of an `await using` block. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #close(): Promise<void> {
    const { options, backends } = this.#parts;
    const { closeMsMax = CLOSE_MS_MAX } = options;
    const endMs = this.#clock.monotonic() + closeMsMax;
    this.#stop.abort();
    this.#pressure.release();
    const unfinished = new Set<string>();
    const finish = async (part: string, work: Promise<void> | undefined): Promise<void> => {
      unfinished.add(part);
      await work;
      unfinished.delete(part);
    };
    const finished = allEnded([
      finish('commits', this.#committer.drain()),
      finish('compaction', this.#compactor.close()),
      finish('pins', this.#session.close()),
      finish('folds', this.#parts.manifest.folds?.close()),
      finish('refresh', this.#refreshing),
    ]);
    try {
      if (await finishesWithin(this.#clock, closeMsMax, finished)) return;
      const batches = this.#committer.abandon();
      throw new ClorthoError(
        'CLORTHO_UNAVAILABLE',
        `the store was closed with work unfinished: at=${this.name} parts=${[...unfinished].join()} batches=${batches}`,
      );
    } finally {
      // The handle may be kept for long.
      this.#tables.clear();
      this.#known.close();
      await this.#files.close(this.#clock, Math.max(0, endMs - this.#clock.monotonic()));
      await backends.close();
    }
  }

  /** Runs a long call with a signal that closing the store aborts as well; then it fails with `CLORTHO_CLOSED`. */
  async #untilClosed<T>(
    signal: AbortSignal | undefined,
    work: (signal: AbortSignal) => Promise<T>,
  ): Promise<T> {
    throwIfAborted(signal);
    try {
      return await withEither(this.#stop.signal, signal, work);
    } catch (error) {
      if (isClorthoError(error, 'CLORTHO_ABORTED') && signal?.aborted !== true) this.#check();
      throw error;
    }
  }

  #request(operations: readonly Operation[], options: WriteOptions): CommitRequest {
    this.#checkWritable();
    const { keeper, catalog, record } = this.#parts;
    const { timestamp } = options;
    if (record.time === 'external' && timestamp === undefined) {
      throw new ClorthoError(
        'CLORTHO_INVALID',
        'a store with external time takes a timestamp with every write',
      );
    }
    if (record.time === 'clock' && timestamp !== undefined) {
      throw new ClorthoError('CLORTHO_INVALID', 'a store with clock time takes no timestamp');
    }
    const named = timestamp === undefined ? undefined : commitTimestampOf(timestamp);
    const batch = parseBatch(operations, (name) => catalog.byName(name), this.#batchMemory);
    const readerOf = (time: number): Reader => readerAt(this.#readerContext, time);
    const condition = conditionOf(batch.expectations, readerOf, keeper, options.signal);
    if (condition !== undefined && this.#committer.queued.bytes > 0 && this.#tables.mayLoadEarly)
      readEarly(batch.expectations, readerOf(0), keeper.view, options.signal);
    return { batch, timestamp: named, condition, signal: options.signal };
  }

  #tablesOver(files: StoredFiles, onRead?: () => void): Tables {
    const { catalog, options } = this.#parts;
    return new Tables({
      files,
      clock: this.#parts.manifest.clock,
      cacheBytes: options.cacheBytes ?? CACHE_BYTES,
      onRead,
      tableBytes: Math.floor(options.tableBytes ?? 64 * MIB),
      collectors: (family) => catalog.collectorsOf(family),
    });
  }

  #newSession(): PinSession {
    const { registers, ids, random } = this.#parts.manifest;
    return new PinSession(registers, this.#clock, random, ids.mint());
  }

  /** Takes in families that others have created, now. */
  #refreshFamilies(signal?: AbortSignal): Promise<void> {
    return this.#untilClosed(signal, (either) => this.#parts.catalog.refresh(either));
  }

  /** Takes in families that others have created, once there is something in them. */
  #followFamilies(before: StoreView, { shards }: StoreView): void {
    const { catalog } = this.#parts;
    for (const [position, state] of shards.entries()) {
      if (state === before.shards[position]) continue;
      for (const number of state.files.keys()) {
        if (catalog.byNumber(number) !== undefined) continue;
        // What fails here is tried again with the next change.
        catalog.refresh().catch(ignoreExpected);
        return;
      }
    }
  }

  #startBackground(): void {
    const { options } = this.#parts;
    if (options.readOnly !== true && options.compaction !== 'manual') this.#compactor.start();
    this.#refreshing = this.#refresher.run().catch((error: unknown) => {
      if (!this.#stop.signal.aborted) throw error;
    });
  }

  #check(): void {
    if (this.#closing !== undefined) throw new ClorthoError('CLORTHO_CLOSED', 'the store is closed');
  }

  readonly #checkRead: ReadCheck = (signal) => {
    this.#check();
    throwIfAborted(signal);
  };

  #checkWritable(): void {
    this.#check();
    if (this.#parts.options.readOnly === true)
      throw new ClorthoError('CLORTHO_INVALID', 'the store was opened read-only');
  }
}

function countedSince<Counters extends object>(now: Counters, before: Counters): Counters {
  const earlier = before as Record<string, number>;
  return Object.fromEntries(
    Object.entries(now).map(([name, count]) => [name, (count as number) - (earlier[name] ?? 0)]),
  ) as Counters;
}

function ignoreExpected(error: unknown): void {
  if (!isClorthoError(error)) throw error;
}
