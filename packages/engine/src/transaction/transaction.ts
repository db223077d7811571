/**
 * A transaction in progress: reads of one view, writes that wait for the commit.
 *
 * Invariants:
 * - All reads see one cut across shards, and the transaction's own writes on top of it.
 * - Nothing of it is visible to others, or durable, before it commits.
 */
import {
  type Blank,
  blankOf,
  type Clock,
  ClorthoError,
  compareBytes,
  eachInSteps,
  type KeyInterval,
  keySuccessor,
  Pace,
  type Steps,
  throwIfAborted,
} from '@clortho/base';
import type { Bytes, CallOptions, KeyRange, Operation, OwnBytes, ScanRow } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import { checkKeys, ownedKeyBytes } from '../input/bytes.ts';
import { KeyList } from '../input/key-list.ts';
import { checkNames } from '../input/known-options.ts';
import { checkOrder, keyIntervalOf, ownedRange } from '../input/range.ts';
import type { FoundVersion } from '../read/point-reads.ts';
import type { Reader } from '../read/reader.ts';
import type { ReadCheck } from '../read/scan.ts';
import type { StoreView } from '../view/store-view.ts';
import { ABSENT, type Effect, type FamilyWrites, UNTOUCHED, type WrittenKey } from './family-writes.ts';
import { PendingWrites, valueAfter } from './pending-writes.ts';
import { RangeRead, ReadSet } from './read-set.ts';

/** Options of a read in a transaction. */
export interface TransactionReadOptions extends CallOptions {
  readonly family?: string | undefined;
}

/** Options of a write in a transaction: conditions are what it reads. */
export interface TransactionWriteOptions {
  readonly family?: string | undefined;
}

/** Options of a scan in a transaction. */
export interface TransactionScanOptions extends TransactionReadOptions, KeyRange {
  readonly reverse?: boolean | undefined;
  readonly limit?: number | undefined;
}

/** What one run of the work reads, and by what. */
export interface Attempt {
  readonly view: StoreView;
  /** At which the clock of `reader` stands. */
  readonly time: number;
  readonly reader: Reader;
  readonly clock: Clock;
  readonly familyOf: (name: string | undefined) => Family;
  readonly check: ReadCheck;
  /** That of reads which have none of their own. */
  readonly signal: AbortSignal | undefined;
}

interface ScanHow {
  readonly reverse: boolean;
  readonly limit: number;
  readonly signal: AbortSignal | undefined;
}

/** The timestamp of a row that the transaction itself has written: it has none yet. */
export const UNCOMMITTED: number = Number.POSITIVE_INFINITY;

/**
 * A scan seeks the end of a range that was deleted here once it has gone through so many rows of it, and as many as it had come before: to seek
 * is to read ahead from one block on again.
 */
const COVERED_ROWS_MIN = 32;
/** So many rows beyond a limit are asked for where keys were written here: who takes row after row away meets the last one again. */
const SPARE_ROWS = 3;
/** Between so many keys of one call there may be a pause. */
const KEYS_PER_STEP = 1000;

/** Reads and writes that take effect together or not at all; see {@link Store.transact}. */
export class Transaction {
  static #blank: Blank;
  readonly #view: StoreView;
  readonly #reader: Reader;
  readonly #clock: Clock;
  readonly #familyOf: (name: string | undefined) => Family;
  readonly #reads: ReadSet;
  readonly #writes: PendingWrites;
  readonly #checkStore: ReadCheck;
  readonly #signal: AbortSignal | undefined;
  #ended = false;

  /** Made by {@link Store.transact}. */
  constructor({ view, time, reader, clock, familyOf, check, signal }: Attempt) {
    if (!Transaction.#blank) Transaction.#blank = blankOf(Transaction, this);
    this.#checkStore = check;
    this.#signal = signal;
    this.#view = view;
    this.#reader = reader;
    this.#clock = clock;
    this.#familyOf = familyOf;
    this.#reads = new ReadSet(view, time);
    this.#writes = new PendingWrites(familyOf);
  }

  /** Returns the value of a key, a copy, or `undefined`. */
  async get(key: Bytes, options: TransactionReadOptions = {}): Promise<OwnBytes | undefined> {
    this.#check(options, 'transactionRead');
    const family = this.#familyOf(options.family);
    const own = ownedKeyBytes(key);
    const effect = this.#writes.effectOn(family, own);
    if (isDecisive(effect)) return valueAfter(family, effect, undefined);
    return this.#valueOf(
      family,
      own,
      effect,
      await this.#reader.rowIn(this.#view, family, own, options.signal ?? this.#signal),
    );
  }

  /** Returns the values of keys, in their order. */
  async getMany(
    keys: readonly Bytes[],
    options: TransactionReadOptions = {},
  ): Promise<(OwnBytes | undefined)[]> {
    this.#check(options, 'transactionRead');
    const family = this.#familyOf(options.family);
    checkKeys(keys);
    const list = new KeyList(keys);
    // What the transaction writes from here on is not seen, however long the reads take.
    const writes = this.#writes.of(family);
    const seen = list.length < KEYS_PER_STEP ? writes : writes.within(keyIntervalOf({}));
    const { own, effects, asked } = await new Pace(this.#clock, 1).run(sortOut(list, seen));
    const found = await this.#reader.manyIn(
      this.#view,
      family,
      asked,
      (version) => version,
      options.signal ?? this.#signal,
    );
    const values: (OwnBytes | undefined)[] = [];
    let next = 0;
    const conclude = (effect: Effect): unknown =>
      values.push(
        isDecisive(effect)
          ? valueAfter(family, effect, undefined)
          : this.#valueOf(family, own[values.length] as Uint8Array, effect, found[next++]),
      );
    await new Pace(this.#clock, 1).run(eachInSteps(effects, conclude));
    return values;
  }

  /** Notes what the store has of a key, and returns what the transaction's own writes make of it. */
  #valueOf(
    family: Family,
    key: Uint8Array,
    effect: Effect,
    found: FoundVersion | undefined,
  ): OwnBytes | undefined {
    this.#reads.addPoint(family, key, found?.timestamp);
    return valueAfter(family, effect, found?.value);
  }

  /**
   * Yields the rows of a range in key order; those that the transaction wrote have {@link UNCOMMITTED} as timestamp. What it writes
   * after the call is not seen.
   */
  scan(options: TransactionScanOptions = {}): AsyncGenerator<ScanRow> {
    this.#check(options, 'transactionScan');
    checkOrder(options);
    const family = this.#familyOf(options.family);
    const interval = keyIntervalOf(ownedRange(options));
    const own = this.#writes.of(family).within(interval);
    const { reverse = false, limit = Number.POSITIVE_INFINITY, signal = this.#signal } = options;
    const how = { reverse, limit, signal };
    return own.isEmpty ? this.#scanStored(family, interval, how) : this.#scan(family, interval, own, how);
  }

  /** Puts a value when the transaction commits. Throws `CLORTHO_INVALID`. */
  put(key: Bytes, value: Bytes, options: TransactionWriteOptions = {}): void {
    this.#add({ type: 'put', key, value, family: familyIn(options) });
  }

  /** Deletes a key when the transaction commits. Throws `CLORTHO_INVALID`. */
  del(key: Bytes, options: TransactionWriteOptions = {}): void {
    this.#add({ type: 'del', key, family: familyIn(options) });
  }

  /** Merges an operand into a value when the transaction commits, without reading it. Throws `CLORTHO_INVALID`. */
  merge(key: Bytes, value: Bytes, options: TransactionWriteOptions = {}): void {
    this.#add({ type: 'merge', key, value, family: familyIn(options) });
  }

  /** Deletes the keys of `[start, end)` when the transaction commits, without reading them. Throws `CLORTHO_INVALID`. */
  deleteRange(start: Bytes, end: Bytes, options: TransactionWriteOptions = {}): void {
    this.#add({ type: 'deleteRange', start, end, family: familyIn(options) });
  }

  /** What was read, for the commit. */
  get reads(): ReadSet {
    return this.#reads;
  }

  /** What is to be written, for the commit. */
  get operations(): readonly Operation[] {
    return this.#writes.operations;
  }

  /** Ends the transaction for its user: later calls throw `CLORTHO_CLOSED`. */
  end(): void {
    this.#ended = true;
  }

  #add(operation: Operation): void {
    this.#check({});
    this.#writes.add(operation);
  }

  /** Where the transaction has written nothing, as mostly: every generator that a row passes costs it more than the scan. */
  async *#scanStored(family: Family, interval: KeyInterval, how: ScanHow): AsyncGenerator<ScanRow> {
    const { reverse, limit, signal } = how;
    this.#check(how);
    if (limit === 0) return;
    const range = new RangeRead(family, interval, reverse);
    this.#reads.addRange(range);
    const options = { reverse, limit: Number.isFinite(limit) ? limit : undefined, signal };
    for await (const row of this.#reader.rowsIn(this.#view, family, interval, options)) {
      range.row(row.key, row.timestamp);
      yield row;
      this.#check(how);
      if (range.digest.rows >= limit) return;
    }
    range.end();
  }

  async *#scan(
    family: Family,
    interval: KeyInterval,
    own: FamilyWrites,
    how: ScanHow,
  ): AsyncGenerator<ScanRow> {
    const { reverse, limit } = how;
    this.#check(how);
    let left = limit;
    if (left === 0) return;
    let isFirst = true;
    let hasPassedAny = false;
    for await (const row of this.#overlaid(family, interval, own, how)) {
      hasPassedAny ||= row === undefined;
      if (row === undefined) continue;
      if (isFirst && hasPassedAny) this.#writes.of(family).noteEmpty(before(row.key, interval, reverse), own);
      isFirst = false;
      left -= 1;
      yield row;
      this.#check(how);
      if (left <= 0) return;
    }
    if (isFirst && hasPassedAny) this.#writes.of(family).noteEmpty(interval, own);
  }

  /**
   * Yields the rows of the store with the transaction's own writes in their places, and `undefined` for each key that these have deleted. As many
   * as the limit are asked for at once; there is no telling how many more it takes if some of them were deleted here.
   */
  async *#overlaid(
    family: Family,
    interval: KeyInterval,
    own: FamilyWrites,
    how: ScanHow,
  ): AsyncGenerator<ScanRow | undefined> {
    const { reverse, signal } = how;
    const keys = own.keys(reverse);
    let next = keys.next().value;
    const wanted = how.limit + (next === undefined ? 0 : SPARE_ROWS);
    let read = 0;
    for (let stored = own.undeleted(interval, reverse); stored !== undefined;) {
      let covered = 0;
      let isLeft = false;
      const limit = read === 0 && Number.isFinite(wanted) ? wanted : undefined;
      const range = new RangeRead(family, stored, reverse);
      this.#reads.addRange(range);
      for await (const { key, value, timestamp } of this.#reader.rowsIn(this.#view, family, stored, {
        reverse,
        limit,
        signal,
      })) {
        range.row(key, timestamp);
        read += 1;
        for (; next !== undefined; next = keys.next().value) {
          if ((reverse ? compareBytes(key, next.key) : compareBytes(next.key, key)) >= 0) break;
          yield ownRow(family, next);
        }
        const written = next !== undefined && compareBytes(next.key, key) === 0 ? next : undefined;
        if (written !== undefined) next = keys.next().value;
        const effect = written?.effect ?? (own.covers(key) ? ABSENT : UNTOUCHED);
        const shown = valueAfter(family, effect, value);
        yield shown && {
          key,
          value: shown,
          timestamp: effect.kind === 'untouched' ? timestamp : UNCOMMITTED,
        };
        covered = effect === ABSENT && written === undefined ? covered + 1 : 0;
        isLeft =
          read >= (limit ?? Number.POSITIVE_INFINITY) ||
          covered >= Math.max(COVERED_ROWS_MIN, read - covered);
        if (isLeft) break;
      }
      if (!isLeft) range.end();
      stored = isLeft ? own.undeleted(range.rest, reverse) : undefined;
    }
    for (; next !== undefined; next = keys.next().value) yield ownRow(family, next);
  }

  #check(options: CallOptions, call?: 'transactionRead' | 'transactionScan'): void {
    if (call !== undefined) checkNames(options, call);
    this.#checkStore(options.signal);
    if (call !== undefined) throwIfAborted(this.#signal);
    if (this.#ended) throw new ClorthoError('CLORTHO_CLOSED', 'the transaction has ended');
  }
}

/** Returns keys, what writes make of each, and those of them that the store is asked for. */
function* sortOut(
  keys: KeyList,
  writes: FamilyWrites,
): Steps<{ readonly own: Uint8Array[]; readonly effects: Effect[]; readonly asked: Uint8Array[] }> {
  const own: Uint8Array[] = [];
  const effects: Effect[] = [];
  const asked: Uint8Array[] = [];
  for (const key of keys) {
    const effect = writes.effectOn(key);
    effects.push(effect);
    if (!isDecisive(effect)) asked.push(key);
    if (own.push(key) % KEYS_PER_STEP === 0) yield;
  }
  return { own, effects, asked };
}

/** Returns the row of a key that the store does not have. */
function ownRow(family: Family, { key, effect }: WrittenKey): ScanRow | undefined {
  const value = valueAfter(family, effect, undefined);
  return value && { key: new Uint8Array(key), value, timestamp: UNCOMMITTED };
}

/** Returns the part of an interval that a scan has passed when it comes to a key. */
function before(key: Uint8Array, { start, end }: KeyInterval, reverse: boolean): KeyInterval {
  return reverse ? { start: keySuccessor(key), end } : { start, end: key };
}

/** Tells whether own writes leave nothing of what the store has of a key. */
function isDecisive({ kind }: Effect): boolean {
  return kind === 'absent' || kind === 'value';
}

function familyIn(options: TransactionWriteOptions): string | undefined {
  checkNames(options, 'transactionWrite');
  return options.family;
}
