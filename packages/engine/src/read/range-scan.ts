/**
 * The chunks of a scan over all shards that its range meets, in one view after the other if files vanish.
 *
 *     shard 1   [chunk][chunk]..|              the next one is filled when it is asked for, and what it is blocked on
 *     shard 2                   |[chunk]..     is loaded while the consumer works on the one before
 *
 * Invariants:
 * - One cut across shards; after a restart on a newer view, the rest of the range at the same times. Where those are truncated, a scan of the newest
 *   state that has returned nothing yet takes the newer view for its own.
 * - The event loop is shared: chunks, and scans one after the other, go on without waiting as long as {@link Turns} allow.
 * - At most one chunk is gathered, and one load under way, at a time. Beside it, files of the next shards may be opened (`shards-ahead.ts`).
 */
import {
  abortable,
  type Blank,
  blankOf,
  type Clock,
  intersectIntervals,
  isClorthoError,
  isEmptyInterval,
  type KeyInterval,
  keyInterval,
  keySuccessor,
  throwIfAborted,
} from '@clortho/base';
import { NO_FILES, type ShardState, settledTimestamp, shardPosition } from '@clortho/manifest';
import { BLOCKED, END, ROW, type Step } from '@clortho/sst';
import type { PruneReport, ScanOptions } from '../api.ts';
import { ANY_VIEW, type Epoch } from '../cache/retired-memory.ts';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { finishesWithin } from '../finishes-within.ts';
import { checkOrder } from '../input/range.ts';
import type { TimeMode } from '../options.ts';
import { type NewerViews, RESTARTS_MAX, viewAfter } from '../view/restarts.ts';
import type { ScannedViews } from '../view/scanned-views.ts';
import { positionsOf, positionsWithin, type StoreView, shardInterval } from '../view/store-view.ts';
import { GatheredRows } from './gathered-rows.ts';
import type { KnownFolds } from './known-folds.ts';
import type { KnownGaps } from './known-gaps.ts';
import { LookupTarget } from './lookup.ts';
import { MatchingRows } from './matching-rows.ts';
import type { Pruning } from './pruning.ts';
import { ReadTime } from './read-time.ts';
import { HIDDEN_KEYS_MAX, ShardScan } from './scan-shard.ts';
import { ShardRange } from './shard-cursor.ts';
import { openShardsAhead } from './shards-ahead.ts';
import { checkHorizon, latestTime, mayExpire, nowOf, pastTime, timeOf } from './time-of-read.ts';
import type { Turns } from './turns.ts';

/** The keys and values of a chunk take about as much at most, unless a single row takes more. */
const CHUNK_BYTES = 128 * 1024;
/** Rows of the first chunk where no limit says how many are wanted: whoever stops after a few has not paid for many. */
const FIRST_ROWS = 4;
/** From chunk to chunk there are so many times more … */
const GROWTH = 4;
/** … up to so many. */
const CHUNK_ROWS = 1024;
/** How long a scan that is left waits for what is being loaded for it. */
const LEAVE_MS = 100;

/** Where the views of a scan come from. */
export interface ScanSource extends NewerViews {
  /** Absent where a view is read again and again, as by a snapshot. */
  readonly scanned?: ScannedViews;
}

/** What a scan stands on. */
export interface RangeScanContext {
  readonly tables: Tables;
  readonly folds: KnownFolds;
  readonly gaps: KnownGaps;
  readonly turns: Turns;
  readonly clock: Clock;
  readonly time: TimeMode;
  readonly source: ScanSource;
}

/** Where and when a read begins: a class, because reads may last (see `emptyArray`). */
export class ReadStart {
  static #blank: Blank;
  readonly view: StoreView;
  /** The time of the read; `undefined` for the newest state of each shard. */
  readonly timestamp: number | undefined;

  /** Of the newest state, unless a time is given. */
  constructor(view: StoreView, timestamp?: number) {
    if (!ReadStart.#blank) ReadStart.#blank = blankOf(ReadStart, this);
    this.view = view;
    this.timestamp = timestamp;
  }
}

/** How to scan. */
export type RangeScanOptions = Pick<ScanOptions, 'reverse' | 'prune' | 'signal' | 'limit'>;

/** What a scan has read and skipped so far. */
export class ReadCounts implements PruneReport {
  filesRead = 0;
  filesSkipped = 0;
  blocksRead = 0;
  blocksSkipped = 0;
}

/** See the module. */
export class RangeScan {
  static #blank: Blank;
  readonly #context: RangeScanContext;
  readonly #family: Family;
  readonly #options: RangeScanOptions;
  /** The view that the scan began on, and {@link ReadStart.timestamp}. */
  #first: StoreView;
  readonly #timestamp: number | undefined;
  readonly #range: KeyInterval;
  /** How often it may yet begin anew on a later view. */
  #beginningsLeft: number;
  /** See {@link nowOf}. */
  readonly #now: number;
  readonly #report = new ReadCounts();
  readonly #rows = new GatheredRows();
  readonly #matching: MatchingRows | undefined;
  /** The rows of the next chunk at most. */
  #rowsMax: number;
  #isTakenSingly = false;
  #view: StoreView;
  #hasEntered = false;
  /** From its first shard until it is closed, one after the other: rows that were gathered are references to blocks. */
  #epoch: Epoch | undefined;
  /** The number of the first. */
  #firstEpoch = 0;
  /** In which its first view was the newest. */
  readonly #viewEpoch: number;
  #rest: KeyInterval;
  /** Rows that may still be returned. */
  #left: number;
  /** How many shards of the view, in the order of the scan, are done. */
  #done = 0;
  /** How many were when files of the next ones were opened. */
  #openedFrom = 0;
  #shard: ShardScan | undefined;
  /** Why it has started over since it last got any further. */
  #restarts: string[] | undefined;
  /** A load that was begun ahead. */
  #loading: Promise<void> | undefined;

  /** @throws {ClorthoError} `CLORTHO_INVALID`, `CLORTHO_HISTORY_TRUNCATED`. */
  constructor(
    context: RangeScanContext,
    family: Family,
    start: ReadStart,
    range: KeyInterval,
    options: RangeScanOptions,
  ) {
    if (!RangeScan.#blank) RangeScan.#blank = blankOf(RangeScan, this);
    checkOrder(options);
    const limit = options.limit === undefined ? undefined : Math.ceil(options.limit);
    const { time, clock } = context;
    const { timestamp, view } = start;
    this.#context = context;
    this.#family = family;
    this.#options = options;
    this.#matching = options.prune && new MatchingRows(context, options.prune, options.signal);
    this.#first = view;
    this.#viewEpoch = context.source.scanned?.epochOf(view) ?? ANY_VIEW;
    this.#timestamp = timestamp;
    this.#range = range;
    this.#beginningsLeft = timestamp === undefined ? RESTARTS_MAX : 0;
    this.#now = nowOf(family, time, clock);
    // Fails before the first row; a shard that is not read may have lost more of its history.
    if (timestamp !== undefined)
      for (const position of positionsOf(view, range))
        checkHorizon(view.shards[position] as ShardState, family, timestamp);
    this.#view = view;
    this.#rest = range;
    this.#left = limit ?? Number.POSITIVE_INFINITY;
    this.#rowsMax = Math.min(limit ?? FIRST_ROWS, CHUNK_ROWS);
  }

  /**
   * Returns the next rows, at least one: at once where memory can answer. `undefined`: there are no more. One call at a time, none
   * before all rows of the last one were taken, and none after one has failed.
   */
  next(): GatheredRows | undefined | Promise<GatheredRows | undefined> {
    const turn = this.#context.turns.goOn(Math.min(this.#rowsMax, this.#left));
    if (this.#options.prune !== undefined || this.#loading !== undefined || turn !== undefined)
      return this.#nextSlowly();
    try {
      const chunk = this.#fill();
      return chunk === BLOCKED ? this.#nextSlowly() : chunk;
    } catch (error) {
      return this.#startOver(error).then(() => this.#nextSlowly());
    }
  }

  /** Hears that the rows which it has just returned are taken one by one. */
  noteSingly(rows: GatheredRows): void {
    this.#isTakenSingly = true;
    this.#context.turns.noteRows(rows.length);
  }

  /** Lets go of everything and reports: at once, unless a load is under way. Idempotent. */
  close(): Promise<void> | undefined {
    this.#left = 0;
    this.#rows.clear();
    this.#matching?.clear();
    if (this.#loading !== undefined) return this.#closeAfter(this.#loading);
    this.#leave();
    return undefined;
  }

  /** What was read and skipped; complete once the scan is closed. */
  get report(): PruneReport {
    return this.#report;
  }

  /** A load that takes long is left to end by itself. Pruned scans load nothing ahead, so their report never waits for one. */
  async #closeAfter(loading: Promise<void>): Promise<void> {
    const leave = async (): Promise<void> => {
      // What it came to matters to nobody any more.
      await loading.catch(() => undefined);
      this.#loading = undefined;
      this.#leave();
    };
    await finishesWithin(this.#context.clock, LEAVE_MS, leave());
  }

  async #nextSlowly(): Promise<GatheredRows | undefined> {
    const { signal } = this.#options;
    const { turns } = this.#context;
    for (;;) {
      throwIfAborted(signal);
      try {
        if (this.#loading !== undefined) {
          await this.#loading;
          this.#arrive();
        }
        const turn = turns.queueScan();
        if (turn !== undefined) await abortable(turn, signal);
        throwIfAborted(signal);
        const chunk = this.#matching === undefined ? this.#fill() : await this.#fillMatching(this.#matching);
        if (chunk !== BLOCKED) return chunk;
      } catch (error) {
        await this.#startOver(error);
      }
    }
  }

  /** Returns how many rows may be handed out at once: every busy store does that once in a turn at least. Chunks stay whole: small ones cost as much. */
  #rowsNow(): number {
    const rows = this.#isTakenSingly ? Math.ceil(this.#context.turns.shareOf(CHUNK_ROWS)) : CHUNK_ROWS;
    return Math.min(rows, this.#left);
  }

  /** Goes back to behind the last row that was returned, on a view that has all files; throws `error` if that is not worth it. */
  async #startOver(error: unknown): Promise<void> {
    this.#loading = undefined;
    this.#rows.clear();
    this.#matching?.clear();
    this.#leaveView();
    this.#done = 0;
    if (this.#beginningsLeft > 0 && isClorthoError(error, 'CLORTHO_HISTORY_TRUNCATED')) {
      this.#beginningsLeft -= 1;
      this.#first = this.#view;
      this.#rest = this.#range;
      return;
    }
    this.#restarts ??= [];
    this.#view = await viewAfter(
      this.#context.source,
      error,
      this.#view,
      this.#restarts,
      this.#options.signal,
    );
  }

  /** Returns rows, `undefined` at the end, or BLOCKED: a load was begun, or others have to get their turn. */
  #fill(): GatheredRows | undefined | typeof BLOCKED {
    const rows = this.#rows;
    if (this.#epoch !== undefined) this.#renew(this.#epoch);
    while (this.#left > 0) {
      const shard = this.#shard ?? this.#enterShard();
      if (shard === undefined) return undefined;
      const step = shard.fill(rows, Math.min(this.#rowsMax, this.#rowsNow()), CHUNK_BYTES);
      this.#left -= rows.length;
      // At its limit, its cursors serve the next scan while these rows are taken.
      if (step === END || this.#left === 0) this.#leaveShard();
      if (rows.length > 0 && this.#left > 0) this.#pass(rows.lastKey());
      if (step === BLOCKED && this.#left > 0) this.#load();
      if (rows.length > 0) return rows;
      if (step === BLOCKED || this.#context.turns.goOn(HIDDEN_KEYS_MAX) !== undefined) return BLOCKED;
    }
    return undefined;
  }

  #enterEpoch(): void {
    const { retired } = this.#context.tables;
    this.#epoch = retired.enter(this.#viewEpoch);
    this.#firstEpoch = retired.now;
  }

  /** Between chunks: what has left the cache meanwhile need not wait for the end of the scan. */
  #renew(epoch: Epoch): void {
    const { retired } = this.#context.tables;
    if (!retired.isStale(epoch)) return;
    const inUse = this.#shard === undefined ? [] : this.#shard.detach();
    if (inUse !== undefined) this.#epoch = retired.renew(epoch, this.#firstEpoch, this.#viewEpoch, inUse);
  }

  /** As {@link #fill}, of rows that a predicate takes. */
  async #fillMatching(matching: MatchingRows): Promise<GatheredRows | undefined | typeof BLOCKED> {
    const rows = this.#rows;
    const { turns } = this.#context;
    const { signal } = this.#options;
    while (this.#left > 0) {
      if (this.#handOut(matching)) return rows;
      const shard = this.#shard ?? this.#enterShard();
      if (shard === undefined) return undefined;
      const step = matching.isDue(this.#left) ? ROW : this.#read(shard, matching);
      // A scan that is blocked, or at its end, says so again in the next round.
      if (matching.isDue(this.#left) || (step === END && matching.areUnchecked))
        this.#pass(await matching.check(shard.range.target, this.#left));
      else if (step === END) this.#leaveShard();
      else if (step === BLOCKED) {
        this.#load();
        return BLOCKED;
      }
      const turn = turns.queueScan();
      if (turn !== undefined) await abortable(turn, signal);
      throwIfAborted(signal);
    }
    return undefined;
  }

  /** Reads a chunk of a pruned scan. */
  #read(shard: ShardScan, matching: MatchingRows): Step {
    const rows = this.#rows;
    const folded = new Set<number>();
    const step = shard.fill(rows, this.#rowsMax, CHUNK_BYTES, (row) => folded.add(row));
    if (rows.length > 0) matching.add(rows.takeChunk(), folded, shard.range.pruning as Pruning, this.#left);
    return step;
  }

  /** Gathers rows that were checked, and tells whether there are any. */
  #handOut(matching: MatchingRows): boolean {
    const rows = this.#rows;
    matching.handOut(rows, this.#rowsNow(), CHUNK_BYTES);
    this.#left -= rows.length;
    if (rows.length > 0) this.#beginningsLeft = 0;
    return rows.length > 0;
  }

  /** Notes that rows of the view were read up to the key `last`; the next chunk is larger. */
  #pass(last: Uint8Array): void {
    this.#enterView();
    const { start, end } = this.#rest;
    this.#rest =
      this.#options.reverse === true
        ? keyInterval(start, new Uint8Array(last))
        : keyInterval(keySuccessor(last), end);
    this.#rowsMax = Math.min(GROWTH * this.#rowsMax, CHUNK_ROWS);
    this.#restarts = undefined;
    if (this.#rows.length > 0) this.#beginningsLeft = 0;
  }

  /** Notes where a load has led: past keys that have no row to show, which a scan that starts over need not go through again. */
  #arrive(): void {
    const next = this.#shard?.nextKey();
    if (next === undefined || this.#matching?.areUnchecked === true) return;
    const { start, end } = this.#rest;
    const reached =
      this.#options.reverse === true ? keyInterval(start, keySuccessor(next)) : keyInterval(next, end);
    const rest = intersectIntervals(this.#rest, reached);
    if (rest.start === start && rest.end === end) return;
    this.#rest = rest;
    this.#restarts = undefined;
  }

  /** Begins to load what the scan is blocked on, unless that was begun already. */
  #load(): void {
    if (this.#loading !== undefined || this.#shard === undefined) return;
    this.#enterView();
    const work = this.#shard.load(this.#left, this.#options.signal);
    // What it failed with stays until it is asked for.
    const finish = async (): Promise<void> => {
      await work;
      this.#loading = undefined;
    };
    this.#loading = finish();
    // Whoever asks for the next chunk awaits it; if nobody does, nobody is concerned.
    this.#loading.catch(() => undefined);
    this.#openAhead();
  }

  /** Enters the next shard that has keys of the range; `undefined` after the last one. */
  #enterShard(): ShardScan | undefined {
    const [low, high] = positionsWithin(this.#view, this.#rest);
    // From a position to its place in the scan is the same way as back.
    const [one, other] = [this.#positionAt(low), this.#positionAt(high)];
    this.#done = Math.max(this.#done, Math.min(one, other));
    for (; this.#done <= Math.max(one, other); this.#done += 1) {
      const range = this.#rangeAt(this.#done);
      if (range === undefined) continue;
      if (this.#epoch === undefined) this.#enterEpoch();
      this.#shard = new ShardScan(range, this.#context.gaps);
      if (this.#restarts === undefined) this.#shard.resumeReadAhead(this.#blocksAhead());
      return this.#shard;
    }
    return undefined;
  }

  /** Returns what is left to scan of the shard with a place in the scan, if there is something. */
  #rangeAt(index: number): ShardRange | undefined {
    const position = this.#positionAt(index);
    const interval = intersectIntervals(this.#rest, shardInterval(this.#view, position));
    if (isEmptyInterval(interval)) return undefined;
    const { look } = this.#context.turns;
    return new ShardRange(
      this.#targetOf(position),
      interval,
      this.#options,
      this.#rowsMax,
      this.#report,
      look,
    );
  }

  *#rangesFrom(first: number): Generator<ShardRange> {
    for (let index = first; index < this.#view.shards.length; index += 1) {
      const range = this.#rangeAt(index);
      if (range === undefined) return;
      yield range;
    }
  }

  /** Once in a shard. Not where statistics may rule files out, nor in a later view, in which the time of another shard may be gone. */
  #openAhead(): void {
    if (this.#openedFrom === this.#done || this.#matching !== undefined || this.#view !== this.#first) return;
    this.#openedFrom = this.#done;
    const blocks = this.#blocksAhead();
    if (blocks > 0) openShardsAhead(this.#rangesFrom(this.#done), blocks, this.#options.signal);
  }

  /** Returns for how many more blocks the scan is taken to go on: as many as it has come through, or as its limit lets it. */
  #blocksAhead(): number {
    const { blocksRead } = this.#report;
    const { limit = 0 } = this.#options;
    return limit > 2 * this.#left ? (blocksRead * this.#left) / (limit - this.#left) : blocksRead;
  }

  #leaveShard(): void {
    if (this.#shard === undefined) return;
    this.#shard.close();
    this.#shard = undefined;
    this.#done += 1;
  }

  /** A scan that is done at once is overtaken by nothing. */
  #enterView(): void {
    if (!this.#hasEntered) this.#context.source.scanned?.enter(this.#view);
    this.#hasEntered = true;
  }

  #leaveView(): void {
    this.#leaveShard();
    if (this.#hasEntered) this.#context.source.scanned?.leave(this.#view);
    this.#hasEntered = false;
  }

  #leave(): void {
    this.#leaveView();
    if (this.#epoch !== undefined) this.#context.tables.retired.leave(this.#epoch);
    this.#epoch = undefined;
  }

  #positionAt(index: number): number {
    return this.#options.reverse === true ? this.#view.shards.length - 1 - index : index;
  }

  #targetOf(position: number): LookupTarget {
    const { files } = this.#view.shards[position] as ShardState;
    const family = this.#family;
    return new LookupTarget(
      this.#context,
      family,
      files.get(family.record.number) ?? NO_FILES,
      this.#timeOf(position),
    );
  }

  /** Returns the time at which a shard of the first view is read. */
  #firstTimeOf(position: number): ReadTime {
    return timeOf(this.#first.shards[position] as ShardState, this.#family, this.#timestamp, this.#now);
  }

  /** In a later view, a shard is read at the time of the one that held its keys at first. */
  #timeOf(position: number): ReadTime {
    const first = this.#first;
    const timestamp = this.#timestamp;
    const view = this.#view;
    if (view === first) return this.#firstTimeOf(position);
    const origin = shardPosition(first.map, shardInterval(view, position).start);
    const settled = timestamp ?? settledTimestamp((first.shards[origin] as ShardState).head);
    const { expiryAt } = this.#firstTimeOf(origin);
    const state = view.shards[position] as ShardState;
    // Rows that have expired since may be gone, though the time that is settled is not.
    if (mayExpire(this.#family) && state.head.upper > expiryAt) checkHorizon(state, this.#family, expiryAt);
    // Where nothing was committed since, the newest state is what was asked for, however much of the history went meanwhile.
    const isNewest = timestamp === undefined && state.head.upper <= settled;
    const { asOf, latest } = isNewest ? latestTime(state, expiryAt) : pastTime(state, this.#family, settled);
    return new ReadTime(asOf, expiryAt, latest);
  }
}
