/**
 * The store: validates calls and hands them to its parts, which `parts.ts` wires together. What it promises is in the README; how, in the parts:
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
import { abortable, ClorthoError, EMPTY_BYTES, throwIfAborted } from '@clortho/base';
import { settledTimestamp } from '@clortho/manifest';
import { DELETE, PUT } from '@clortho/sst';
import type {
  Bytes,
  CallOptions,
  DelOptions,
  HistoryEntry,
  HistoryOptions,
  Operation,
  OwnBytes,
  PutCondition,
  PutOptions,
  ReadOptions,
  ScanOptions,
  Timestamp,
  WarmOptions,
  WarmResult,
  WriteOptions,
  WriteResult,
} from './api.ts';
import { RangeFollower } from './cache/range-follower.ts';
import { StoredFiles } from './cache/stored-files.ts';
import { warmRange } from './cache/warm-range.ts';
import { closedError } from './closed-error.ts';
import { conditionOf, readEarly } from './commit/condition.ts';
import type { CommitRequest } from './commit/pending.ts';
import { maySharePuts } from './commit/shared-batch.ts';
import { FamilyHandle } from './family-handle.ts';
import { parseBatch } from './input/batch.ts';
import { keyBytes, owned, ownedKeyBytes, valueBytes } from './input/bytes.ts';
import { checkFunction, checkListener, checkNames, NO_OPTIONS } from './input/known-options.ts';
import { checkFlag, keyIntervalOf, ownedHistory, ownedRange, ownedScan } from './input/range.ts';
import { commitTimestampOf, ownedTime } from './input/time.ts';
import { type GcResult } from './maintenance/collect-garbage.ts';
import { type CompactResult } from './maintenance/compactor.ts';
import { type SplitResult, splitShard } from './maintenance/split-shard.ts';
import { EVERYTHING } from './maintenance/time-closer.ts';
import { type TruncateResult, truncateHistory } from './maintenance/truncate.ts';
import { writeChannel } from './metrics/channels.ts';
import { ObservedReader } from './metrics/observed-reader.ts';
import { observedTransaction, observedWrite } from './metrics/observed-write.ts';
import { checkFamilyName, checkFamilyOptions } from './open/check-options.ts';
import { ownedFamilyOptions } from './open/owned-options.ts';
import type { FamilyOptions } from './options.ts';
import { type Opened, Parts } from './parts.ts';
import { Reader, readerAt } from './read/reader.ts';
import type { NOT_RESIDENT } from './read/run-lookup.ts';
import type { ReadCheck, Scan } from './read/scan.ts';
import { checkedAsOf } from './read/time-of-read.ts';
import type { Snapshot } from './snapshot/snapshot.ts';
import type { StatsOptions, StoreStats } from './stats.ts';
import { runTransaction, type TransactOptions, type TransactResult } from './transaction/run-transaction.ts';
import type { Transaction } from './transaction/transaction.ts';
import type { VerifyOptions, VerifyReport } from './verify/verify-report.ts';
import { verifyStore } from './verify/verify-store.ts';

/** What `put` and `del` write. */
type RowOperation = Extract<Operation, { type: 'put' | 'del' }> & PutCondition;

/** An open store. Made by {@link open}. */
export class Store {
  readonly #opened: Opened;
  readonly #parts: Parts;
  readonly #reader: Reader;
  /** The reads that callers make. */
  readonly #reads: ObservedReader;
  #closing: Promise<void> | undefined;

  /** Callers use {@link open}. */
  constructor(opened: Opened) {
    this.#opened = opened;
    this.#parts = new Parts(opened);
    this.#reader = new Reader(this.#parts.readerContext, { hasWaves: true });
    this.#reads = new ObservedReader(this.#reader, opened.metrics);
  }

  /** The name of the place, without credentials. */
  get name(): string {
    return this.#opened.manifest.objects.name;
  }

  /**
   * Commits a batch atomically, over all families and shards that it touches, and returns when it is durable. Batches that
   * wait at the same time share a commit, unless they name their timestamp, or one with a condition puts or deletes a key that another one writes.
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
      if (options !== NO_OPTIONS) checkNames(options, call);
      const shared = call === 'write' ? undefined : this.#share(operations[0] as RowOperation, options);
      if (shared !== undefined) return shared;
      const request = this.#request(operations, options);
      return observedWrite(this.#opened.metrics, request.batch, () => this.#parts.committer.submit(request));
    } catch (error) {
      // oxlint-disable-next-line typescript/prefer-promise-reject-errors -- What a merge operator throws is passed on as it is.
      return Promise.reject(error);
    }
  }

  /** Puts one value; see {@link Store.write}. With a condition, throws `CLORTHO_CONFLICT` if it does not hold. */
  put(key: Bytes, value: Bytes, options: PutOptions = NO_OPTIONS): Promise<WriteResult> {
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
    const { manifest, metrics, keeper, catalog } = this.#opened;
    const context = {
      keeper,
      committer: this.#parts.committer,
      reader: this.#parts.readerContext,
      clock: manifest.clock,
      random: manifest.random,
      check: this.#checkRead,
      familyOf: (name: string | undefined) => catalog.byName(name),
      request: (operations: readonly Operation[], given: TransactOptions) => this.#request(operations, given),
    };
    return observedTransaction(metrics, work, (counted) => runTransaction(context, counted, options));
  }

  /** Deletes one key; see {@link Store.write}. */
  del(key: Bytes, options: DelOptions = NO_OPTIONS): Promise<WriteResult> {
    return this.#write([{ type: 'del', key, family: options?.family }], options, 'del');
  }

  /**
   * Returns the value of a key as bytes that the caller owns, or `undefined` if it has none.
   *
   * @throws {ClorthoError} `CLORTHO_HISTORY_TRUNCATED` if `asOf` lies below the horizon; `CLORTHO_INVALID`,
   *   `CLORTHO_CORRUPT`, `CLORTHO_UNAVAILABLE`, `CLORTHO_ABORTED`, `CLORTHO_CLOSED`.
   */
  get(key: Bytes, options: ReadOptions = NO_OPTIONS): Promise<OwnBytes | undefined> {
    // Not `async`: that would take two more microtasks to pass on a promise.
    try {
      this.#check();
      return Promise.resolve(this.#reads.get(key, options));
    } catch (error) {
      // oxlint-disable-next-line typescript/prefer-promise-reject-errors -- What a merge operator throws is passed on as it is.
      return Promise.reject(error);
    }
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
   * blocks that were hardly used, and pages on disk of files that were replaced, or that this process has neither written nor asked for in ten minutes.
   * History stays where it is. With `follow`, it goes on in the background once it has resolved. Beyond 64 calls at a time, the next ones wait.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID`, `CLORTHO_CORRUPT`, `CLORTHO_UNAVAILABLE`, `CLORTHO_ABORTED`, `CLORTHO_CLOSED`.
   */
  async warm(options: WarmOptions = {}): Promise<WarmResult> {
    this.#check();
    checkNames(options, 'warm');
    checkListener(options.onProgress, 'onProgress');
    checkFlag(options.follow, 'follow');
    const { catalog, keeper } = this.#opened;
    const parts = this.#parts;
    const range = { family: catalog.byName(options.family), interval: keyIntervalOf(ownedRange(options)) };
    const { signal, onProgress } = options;
    const follower =
      options.follow === true ? new RangeFollower(parts.readerContext, keeper, range) : undefined;
    const result = await parts.untilClosed(signal, (either) => {
      const warm = () => warmRange(parts.readerContext, range, { signal: either, onProgress });
      return abortable(parts.warmings.run(warm, either), either);
    });
    if (follower !== undefined) parts.inBackground(signal, (either) => follower.run(either));
    return result;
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
    return this.#parts.untilClosed(options.signal, (signal) => this.#parts.snapshots.take(signal));
  }

  /** Returns a handle whose calls mean this family. @throws {ClorthoError} `CLORTHO_INVALID` if there is none. */
  family(name: string): FamilyHandle {
    this.#check();
    checkFamilyName(name);
    return new FamilyHandle(this, this.#opened.catalog.byName(name).record.name);
  }

  /** Creates a family, or returns the existing one if the options do not contradict it. */
  async createFamily(name: string, options: FamilyOptions = {}): Promise<FamilyHandle> {
    this.#checkWritable();
    checkFamilyName(name);
    checkFamilyOptions(options);
    const own = ownedFamilyOptions(options);
    const family = await this.#parts.change(undefined, (send) => {
      send();
      return this.#opened.catalog.create(name, own);
    });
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
    const { manifest, keeper, catalog, record } = this.#opened;
    const moment = ownedTime(timestamp);
    return this.#parts.change(options.signal, async (send, signal) => {
      await catalog.refresh(signal);
      const view = await keeper.refresh(signal);
      const horizon = checkedAsOf(moment, view, record.time, manifest.clock);
      // To close a time is a change, too.
      if (view.shards.some(({ head }) => horizon > settledTimestamp(head))) send();
      await this.#parts.times.close(horizon, EVERYTHING);
      const context = { manifest, keeper, held: this.#parts.held, families: catalog.families };
      return truncateHistory(context, horizon, send);
    });
  }

  /** Merges everything that was committed before the call into its final place and returns what was done. */
  async compact(options: CallOptions = {}): Promise<CompactResult> {
    this.#checkWritable();
    checkNames(options, 'call');
    return this.#parts.untilClosed(options.signal, async (signal) => {
      await this.#opened.keeper.refresh(signal);
      return this.#parts.compactor.compactAll(signal);
    });
  }

  /**
   * Runs one pass of garbage collection. An object that nothing references goes if it was made before the last pass of this handle, or an hour before its first. A pass that is aborted may have
   * deleted some garbage.
   */
  async gc(options: CallOptions = {}): Promise<GcResult> {
    this.#checkWritable();
    checkNames(options, 'call');
    return this.#parts.untilClosed(options.signal, (signal) =>
      abortable(this.#parts.collector.pass(signal), signal),
    );
  }

  /**
   * Splits a shard in two at `key`, which becomes the first key of the right one. No row is read or written; writes and
   * reads go on meanwhile. It can be aborted until it is sent.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if there is no such shard, or the key is not inside it, above its first
   *   key, or longer than 64 bytes; `CLORTHO_UNSUPPORTED` with registers that cannot change several at once;
   *   `CLORTHO_OUTCOME_UNKNOWN`, `CLORTHO_UNAVAILABLE`.
   */
  async splitShard(shard: number, key: Bytes, options: CallOptions = {}): Promise<SplitResult> {
    this.#checkWritable();
    checkNames(options, 'call');
    const { manifest, keeper } = this.#opened;
    const first = ownedKeyBytes(key);
    return this.#parts.change(options.signal, (send) => splitShard(manifest, keeper, shard, first, send));
  }

  /** Returns the tree, the caches and the requests made since the store was opened. Costs no request unless asked to. */
  async stats(options: StatsOptions = {}): Promise<StoreStats> {
    this.#check();
    checkNames(options, 'stats');
    return this.#parts.stats(options);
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
    const { manifest, keeper, catalog, record } = this.#opened;
    // What is verified is the object store, not what this process keeps of it.
    const tables = this.#parts.tablesOver(
      new StoredFiles({ objects: manifest.objects, clock: manifest.clock, store: record.id }),
    );
    const context = { manifest, keeper, catalog, tables, store: record.id };
    return this.#parts.untilClosed(options.signal, (signal) =>
      abortable(verifyStore(context, { onProgress: options.onProgress, signal }), signal),
    );
  }

  /**
   * Finishes the writes that were accepted, and other changes that have begun to be sent; ends all other work and releases everything. Idempotent.
   *
   * @throws {ClorthoError} `CLORTHO_UNAVAILABLE` if that took longer than `closeMsMax`, because a backend does not
   *   answer; it says what was not finished. Calls that were still waiting have failed then.
   */
  async close(): Promise<void> {
    this.#closing ??= this.#parts.close(this.#reader.rest());
    return this.#closing;
  }

  /** Closes the store at the end of an `await using` block. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** Returns the outcome of a put or a delete if it can share a batch with others: it asks for nothing else, and nobody listens to each. */
  #share(operation: RowOperation, { timestamp, signal }: WriteOptions): Promise<WriteResult> | undefined {
    const { catalog, record } = this.#opened;
    if (timestamp !== undefined || signal !== undefined || record.time !== 'clock') return undefined;
    if (operation.ifAbsent !== undefined || operation.ifVersion !== undefined) return undefined;
    this.#checkWritable();
    const family = catalog.byName(operation.family);
    if (!maySharePuts(family) || writeChannel.hasSubscribers) return undefined;
    const key = keyBytes(operation.key);
    return operation.type === 'put'
      ? this.#parts.committer.submitRow(family, PUT, key, valueBytes(operation.value))
      : this.#parts.committer.submitRow(family, DELETE, key, EMPTY_BYTES);
  }

  #request(operations: readonly Operation[], options: WriteOptions): CommitRequest {
    this.#checkWritable();
    const { keeper, catalog, record } = this.#opened;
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
    const batch = parseBatch(operations, (name) => catalog.byName(name), this.#parts.batchMemory);
    const readerOf = (time: number): Reader => readerAt(this.#parts.readerContext, time);
    const condition = conditionOf(batch.expectations, readerOf, keeper);
    if (condition !== undefined && this.#parts.committer.hasQueue && this.#parts.tables.mayLoadEarly)
      readEarly(batch.expectations, readerOf(0), keeper.view, options.signal);
    return { batch, timestamp: named, condition, signal: options.signal };
  }

  #check(): void {
    if (this.#closing !== undefined) throw closedError();
  }

  readonly #checkRead: ReadCheck = (signal) => {
    this.#check();
    throwIfAborted(signal);
  };

  #checkWritable(): void {
    this.#check();
    if (this.#opened.options.readOnly === true)
      throw new ClorthoError('CLORTHO_INVALID', 'the store was opened read-only');
  }
}
