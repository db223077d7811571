/**
 * A scan as its caller has it: rows one by one, or chunks. Where memory answers, a call makes one promise, which is the caller's: also the
 * first and the last call, which are much of a short scan.
 */
import { ClorthoError } from '@clortho/base';
import type { PruneReport, ScanRow } from '../api.ts';
import type { RangeScan } from './range-scan.ts';
import type { ScanChunk, ScanUnit } from './scan-chunk.ts';

type Done = IteratorReturnResult<undefined>;
type Next<T> = IteratorResult<T, undefined>;

/** Looks on while a scan gathers its rows. */
export interface ScanObserver {
  /** Called for every chunk that is gathered; returns what `gather` does. */
  watch(gather: () => Promise<ScanChunk | undefined>): Promise<ScanChunk | undefined>;
  /** Called once when the scan ends, with the error that ended it. */
  end(error?: unknown): void;
}

/** What a scan is made of. */
export interface ScanParts {
  /** Begins: called once, when the first row or chunk is asked for. */
  readonly begin: (unit: ScanUnit) => RangeScan | Promise<RangeScan>;
  /** Called before anything is handed out; throws if the scan may not go on. */
  readonly check: () => void;
  readonly observer?: ScanObserver | undefined;
  /** Called once when the scan ends, however it ends; with nothing if it never began. */
  readonly onEnd: (report: PruneReport | undefined) => void;
}

/**
 * Rows in key order, all of one moment. Use it once: as an iterable of rows, or through {@link Scan.chunks}.
 *
 * The bytes of a row are the caller's, but its `buffer` holds other rows, also of other scans, as that of a small `Buffer` does: keep
 * copies of a few rows rather than the rows, or each keeps some 64 to 128 KiB alive.
 */
export class Scan implements AsyncGenerator<ScanRow, undefined, undefined> {
  readonly #begin: ScanParts['begin'];
  readonly #check: ScanParts['check'];
  readonly #onEnd: ScanParts['onEnd'];
  readonly #observer: ScanObserver | undefined;
  #source: RangeScan | undefined;
  #chunk: ScanChunk | undefined;
  #row = 0;
  #ended = false;
  #unit: ScanUnit = 'rows';
  /** The call that was made last, while it is not answered. */
  #pending: Promise<unknown> | undefined;

  /** Made by `scan` of stores, families, snapshots and transactions. */
  constructor({ begin, check, observer, onEnd }: ScanParts) {
    this.#begin = begin;
    this.#check = check;
    this.#onEnd = onEnd;
    this.#observer = observer;
  }

  /** Returns the next row. */
  next(): Promise<Next<ScanRow>> {
    // No closure in here: its scope would be allocated for every row, whether it is made or not.
    const chunk = this.#chunk;
    if (chunk === undefined || this.#row === chunk.length || this.#pending !== undefined)
      return this.#nextInTurn();
    try {
      this.#check();
    } catch (error) {
      return this.throw(error);
    }
    return Promise.resolve({ value: chunk.row(this.#row++), done: false });
  }

  /**
   * Yields the rows as chunks: columns of up to about 1,000 rows, several times as fast as rows one by one. The chunks, and
   * all views of them, belong to the caller.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if rows were read, or chunks asked for, before.
   */
  chunks(): AsyncGenerator<ScanChunk, void, undefined> {
    if (this.#source !== undefined || this.#ended || this.#pending !== undefined || this.#unit === 'chunks')
      throw readTwice();
    this.#unit = 'chunks';
    return new Chunks(this, () => this.#queued(() => this.#nextOf((chunk) => chunk)));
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

  /** Runs `work` after the calls that were made before, as generators do; it fails by a promise only. */
  #queued<T>(work: () => T | Promise<T>): Promise<T> {
    const result = this.#pending === undefined ? work() : this.#pending.then(work);
    if (!(result instanceof Promise)) return Promise.resolve(result);
    const settled = this.#settle(result, () => this.#pending === settled);
    this.#pending = settled;
    return result;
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
    if (this.#unit === 'chunks' && !this.#ended) return Promise.reject(readTwice());
    return this.#queued(() => this.#nextRow());
  }

  #nextRow(): Next<ScanRow> | Promise<Next<ScanRow>> {
    try {
      if (!this.#ended) this.#check();
      if (this.#chunk !== undefined && this.#row < this.#chunk.length)
        return { value: this.#chunk.row(this.#row++), done: false };
    } catch (error) {
      return this.#fail(error);
    }
    this.#chunk = undefined;
    return this.#nextOf((chunk) => this.#firstRow(chunk));
  }

  /** Returns what `take` makes of the next chunk, or ends the scan: at once where memory can answer. */
  #nextOf<T>(take: (chunk: ScanChunk) => T): Next<T> | Promise<Next<T>> {
    try {
      const next = this.#nextChunk();
      if (!(next instanceof Promise)) return this.#handOut(next, take);
      return next.then((chunk) => this.#handOut(chunk, take)).catch((error: unknown) => this.#fail(error));
    } catch (error) {
      return this.#fail(error);
    }
  }

  #handOut<T>(chunk: ScanChunk | undefined, take: (chunk: ScanChunk) => T): Next<T> | Promise<Done> {
    if (chunk === undefined) return this.#finish();
    this.#check();
    return { value: take(chunk), done: false };
  }

  #firstRow(chunk: ScanChunk): ScanRow {
    this.#chunk = chunk;
    this.#row = 1;
    return chunk.row(0);
  }

  #nextChunk(): ReturnType<RangeScan['next']> {
    if (this.#ended) return undefined;
    const observer = this.#observer;
    return observer === undefined ? this.#gather() : observer.watch(async () => this.#gather());
  }

  #gather(source = this.#source ?? this.#begin(this.#unit)): ReturnType<RangeScan['next']> {
    if (source instanceof Promise) return source.then((begun) => this.#gather(begun));
    this.#source = source;
    return source.next();
  }

  #finish(): Done | Promise<Done> {
    const done: Done = { value: undefined, done: true };
    return this.#end()?.then(() => done) ?? done;
  }

  async #fail(error: unknown): Promise<never> {
    await this.#end(error);
    throw error;
  }

  /** Returns what is left to wait for, if anything is. */
  #end(reason?: unknown): Promise<void> | undefined {
    if (this.#ended) return undefined;
    this.#ended = true;
    this.#chunk = undefined;
    const closing = this.#source?.close();
    if (closing === undefined) this.#tellEnd(reason);
    return closing?.then(() => this.#tellEnd(reason));
  }

  #tellEnd(error: unknown): void {
    this.#observer?.end(error);
    this.#onEnd(this.#source?.report);
  }
}

/** The chunks of a scan. No generator: that makes several promises for each, and would not end the scan if it is left before it began. */
class Chunks implements AsyncGenerator<ScanChunk, void, undefined> {
  readonly next: () => Promise<Next<ScanChunk>>;
  readonly #scan: Scan;

  constructor(scan: Scan, next: Chunks['next']) {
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
