/**
 * A scan as its caller has it: rows one by one, or chunks. Where memory answers, a call makes one promise, which is the caller's: also the
 * first and the last call, which are much of a short scan. On that way no method has a closure in it: its scope would be allocated for every
 * call, whether it is made or not.
 */
import { type Blank, blankOf, ClorthoError } from '@clortho/base';
import type { ChunkOptions, ScanOptions, ScanRow } from '../api.ts';
import { checkChunkOptions } from '../input/range.ts';
import { ChunkMemory } from './chunk-memory.ts';
import type { GatheredRows } from './gathered-rows.ts';
import { type RangeScan, ReadCounts } from './range-scan.ts';
import type { ScanChunk } from './scan-chunk.ts';
import { finished, yielded } from './scan-items.ts';

type Done = IteratorReturnResult<undefined>;
type Next<T> = IteratorResult<T, undefined>;
type Item = ScanRow | ScanChunk;

/** Stands for the call that is being answered on this very stack. */
const ANSWERING: Promise<unknown> = Promise.resolve();

/** Looks on while a scan gathers its rows. */
export interface ScanObserver {
  /** Called for every chunk that is gathered; returns what `gather` does. */
  watch(gather: () => Promise<GatheredRows | undefined>): Promise<GatheredRows | undefined>;
  /** Called once when the scan ends, with the error that ended it. */
  end(error?: unknown): void;
}

/** Begins a scan: called once, when the first row or chunk is asked for. */
export type BeginScan = (options: ScanOptions) => RangeScan | Promise<RangeScan>;

/** Called with the signal of a read before anything is handed out; throws if the read may not go on. */
export type ReadCheck = (signal: AbortSignal | undefined) => void;

/**
 * Rows in key order, all of one moment. Use it once: as an iterable of rows, or through {@link Scan.chunks}.
 *
 * The bytes of a row are the caller's, but its `buffer` holds other rows, also of other scans, as that of a small `Buffer` does: keep
 * copies of a few rows rather than the rows, or each keeps some 128 KiB alive.
 */
export class Scan implements AsyncGenerator<ScanRow, undefined, undefined> {
  static #blank: Blank;
  readonly #begin: BeginScan;
  readonly #options: ScanOptions;
  readonly #signal: AbortSignal | undefined;
  readonly #check: ReadCheck;
  readonly #observer: ScanObserver | undefined;
  #source: RangeScan | undefined;
  /** What is handed out row by row. */
  #rows: GatheredRows | undefined;
  /** Once chunks were asked for, and until the scan ends. */
  #chunkMemory: ChunkMemory | undefined;
  #ended = false;
  /** The call that was made last, while it is not answered. */
  #pending: Promise<unknown> | undefined;

  /** Made by `scan` of stores, families, snapshots and transactions. */
  constructor(begin: BeginScan, options: ScanOptions, check: ReadCheck, observer?: ScanObserver) {
    if (!Scan.#blank) Scan.#blank = blankOf(Scan, this);
    this.#begin = begin;
    this.#options = options;
    this.#signal = options.signal;
    this.#check = check;
    this.#observer = observer;
  }

  /** Returns the next row. */
  next(): Promise<Next<ScanRow>> {
    const rows = this.#rows;
    if (rows === undefined || rows.length === 0 || this.#pending !== undefined) return this.#nextInTurn();
    try {
      this.#check(this.#signal);
      return Promise.resolve(yielded(rows.takeRow()));
    } catch (error) {
      return this.throw(error);
    }
  }

  /**
   * Yields the rows as chunks: columns of up to about 1,000 rows, several times as fast as rows one by one. The chunks, and
   * all views of them, belong to the caller: for good, unless `reuse` is set.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if rows were read, or chunks asked for, before; or if the options are not what their type says.
   */
  chunks(options?: ChunkOptions): AsyncGenerator<ScanChunk, void, undefined> {
    if (this.#source !== undefined || this.#ended || this.#pending !== undefined || this.#isChunked)
      throw readTwice();
    if (options !== undefined) checkChunkOptions(options);
    this.#chunkMemory = new ChunkMemory(options?.reuse === true);
    return new Chunks(this, () => this.#queued(this.#answer) as Promise<Next<ScanChunk>>);
  }

  /** Ends the scan. */
  return(): Promise<Done> {
    return this.#queued(async () => this.#finish());
  }

  /** Ends the scan with an error. */
  throw(error: unknown): Promise<Done> {
    return this.#queued(() => this.#fail(error));
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /** Ends the scan. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }

  get #isChunked(): boolean {
    return this.#chunkMemory !== undefined;
  }

  /** Runs `work` after the calls that were made before, as generators do; it fails by a promise only. */
  #queued<T>(work: (this: Scan) => T | Promise<T>): Promise<T> {
    if (this.#pending === ANSWERING) return this.#queuedAfterwards(work);
    const result = this.#pending === undefined ? this.#runNow(work) : this.#pending.then(work.bind(this));
    if (!(result instanceof Promise)) return Promise.resolve(result);
    this.#waitFor(result);
    return result;
  }

  #runNow<T>(work: (this: Scan) => T): T {
    this.#pending = ANSWERING;
    try {
      return work.call(this);
    } finally {
      this.#pending = undefined;
    }
  }

  /** For a call from a function that the scan itself has called, as a predicate: what it would have to wait for is not known yet. */
  async #queuedAfterwards<T>(work: (this: Scan) => T | Promise<T>): Promise<T> {
    await ANSWERING;
    return this.#queued(work);
  }

  #waitFor(call: Promise<unknown>): void {
    const settled = this.#settle(call, () => this.#pending === settled);
    this.#pending = settled;
  }

  /** Resolves when a call was answered, however; only then may calls be answered at once again, unless others wait. */
  async #settle(call: Promise<unknown>, isLast: () => boolean): Promise<void> {
    try {
      await call;
    } catch {
      // Whoever made the call is told; the next one is answered all the same.
    }
    if (isLast()) this.#pending = undefined;
  }

  #nextInTurn(): Promise<Next<ScanRow>> {
    if (this.#isChunked) return Promise.reject(readTwice());
    return this.#queued(this.#answer) as Promise<Next<ScanRow>>;
  }

  /** Returns the next row or chunk, or ends the scan: at once where memory can answer. */
  #answer(): Next<Item> | Promise<Next<Item>> {
    if (this.#ended) return finished();
    try {
      // Whoever has had the last chunk may close the store before the loop asks for another.
      if (!this.#isChunked || this.#source === undefined) this.#check(this.#signal);
      if (this.#rows !== undefined && this.#rows.length > 0) return yielded(this.#rows.takeRow());
      const rows =
        this.#observer === undefined ? this.#gather() : this.#observer.watch(this.#gatherLater.bind(this));
      return rows instanceof Promise ? this.#handOutLater(rows) : this.#handOut(rows);
    } catch (error) {
      return this.#fail(error);
    }
  }

  #gather(): ReturnType<RangeScan['next']> {
    const source = this.#source ?? this.#begin(this.#options);
    if (source instanceof Promise) return this.#gatherFrom(source);
    this.#source = source;
    return source.next();
  }

  async #gatherLater(): Promise<GatheredRows | undefined> {
    return this.#gather();
  }

  async #gatherFrom(source: Promise<RangeScan>): Promise<GatheredRows | undefined> {
    this.#source = await source;
    return this.#source.next();
  }

  #handOut(rows: GatheredRows | undefined): Next<Item> | Promise<Done> {
    if (rows === undefined) return this.#finish();
    this.#check(this.#signal);
    if (this.#isChunked) return yielded(rows.takeChunk(this.#chunkMemory));
    this.#rows = rows;
    this.#source?.noteSingly(rows);
    return yielded(rows.takeRow());
  }

  async #handOutLater(rows: Promise<GatheredRows | undefined>): Promise<Next<Item>> {
    try {
      return await this.#handOut(await rows);
    } catch (error) {
      return this.#fail(error);
    }
  }

  #finish(): Done | Promise<Done> {
    return this.#end()?.then(finished) ?? finished();
  }

  async #fail(error: unknown): Promise<never> {
    await this.#end(error);
    throw error;
  }

  /** Returns what is left to wait for, if anything is. */
  #end(reason?: unknown): Promise<void> | undefined {
    if (this.#ended) return undefined;
    this.#ended = true;
    this.#chunkMemory = undefined;
    const closing = this.#source?.close();
    if (closing !== undefined) return closing.then(this.#tellEnd.bind(this, reason));
    this.#tellEnd(reason);
    return undefined;
  }

  #tellEnd(error: unknown): void {
    const report = this.#source?.report;
    this.#source = undefined;
    this.#rows = undefined;
    this.#observer?.end(error);
    this.#options.prune?.onEnd?.(report ?? new ReadCounts());
  }
}

/** The chunks of a scan. No generator: that makes several promises for each, and would not end the scan if it is left before it began. */
class Chunks implements AsyncGenerator<ScanChunk, void, undefined> {
  static #blank: Blank;
  readonly next: () => Promise<Next<ScanChunk>>;
  readonly #scan: Scan;

  constructor(scan: Scan, next: Chunks['next']) {
    if (!Chunks.#blank) Chunks.#blank = blankOf(Chunks, this);
    this.#scan = scan;
    this.next = next;
  }

  return(): Promise<Done> {
    return this.#scan.return();
  }

  throw(error: unknown): Promise<Done> {
    return this.#scan.throw(error);
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }
}

function readTwice(): ClorthoError {
  return new ClorthoError('CLORTHO_INVALID', 'a scan is read once, by rows or by chunks');
}
