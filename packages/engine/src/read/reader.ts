/**
 * Reads of one view: points, scans and histories, for the store and for snapshots alike.
 *
 * Invariants:
 * - One call sees one cut across shards.
 * - A read that loses a file to garbage collection starts over on a newer view, a scan where it left off and at
 *   the same times, a history below its last version; a file that is missing although it is live is `CLORTHO_CORRUPT`.
 */
import {
  abortable,
  arrayOfLength,
  type Clock,
  emptyArray,
  type Hash64,
  type KeyInterval,
  Pace,
  throwIfAborted,
} from '@clortho/base';
import { allFiles, horizonOf, type ShardState, settledTimestamp, shardPosition } from '@clortho/manifest';
import { NEVER } from '@clortho/sst';
import type {
  Bytes,
  HistoryEntry,
  HistoryOptions,
  OwnBytes,
  ReadOptions,
  ScanOptions,
  Timestamp,
} from '../api.ts';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { checkOutsideFilter } from '../catalog/filter-guard.ts';
import { checkKeys, heldKeyBytes, keyBytes } from '../input/bytes.ts';
import { KeyList } from '../input/key-list.ts';
import { checkReadNames, NO_OPTIONS } from '../input/known-options.ts';
import { keyIntervalOf, OwnedRead } from '../input/range.ts';
import { isSameTime, startTimestampOf, timestampOf } from '../input/time.ts';
import type { TimeMode } from '../options.ts';
import { viewAfter } from '../view/restarts.ts';
import { type KeysRead, positionsOf, type StoreView } from '../view/store-view.ts';
import { GetWaves, type Got, type WaveGets } from './get-waves.ts';
import { KeyHashes } from './key-hashes.ts';
import type { KnownFolds } from './known-folds.ts';
import type { KnownGaps } from './known-gaps.ts';
import { LookupTarget } from './lookup.ts';
import { Lookups, resolvingTo } from './lookups.ts';
import { type FoundVersion, filesOf, type PointReads, type Reach, toVersion } from './point-reads.ts';
import { PREFETCHED_MAX } from './prefetched-rows.ts';
import { RangeScan, ReadStart, type ScanSource } from './range-scan.ts';
import { checkStillKept, entryOf, type HistoryPages, readHistory } from './read-history.ts';
import { NOT_RESIDENT, type Peeked } from './run-lookup.ts';
import { type BeginScan, type ReadCheck, Scan, type ScanObserver } from './scan.ts';
import { checkedAsOf, checkHorizon, nowOf, refuseMilliseconds, truncated } from './time-of-read.ts';
import { BYTES_PER_LOOK, FILES_PER_LOOK, type Turns } from './turns.ts';
import { KEY_BYTES_MAX, WaveKeys } from './wave-keys.ts';

/** Where a reader gets its views from. */
export interface ViewSource extends ScanSource {
  /** Returns the view that a call reads which asks for nothing else. */
  view(): StoreView;
  /** Returns a view in which `atLeast` holds; by then `family` is known, if it existed. */
  atLeast(options: Pick<ReadOptions, 'atLeast' | 'family' | 'signal'>): Promise<StoreView>;
  /** Returns a view in which `timestamp` is settled on every shard that is read. */
  close(timestamp: number, read: KeysRead, signal: AbortSignal | undefined): Promise<StoreView>;
}

/** What a reader needs. */
export interface ReaderContext {
  readonly source: ViewSource;
  readonly tables: Tables;
  readonly points: PointReads;
  readonly folds: KnownFolds;
  readonly gaps: KnownGaps;
  readonly turns: Turns;
  readonly clock: Clock;
  readonly time: TimeMode;
  family(name: string | undefined): Family;
}

/**
 * Returns a reader for which rows are alive or not as of `timestamp`, if that is later than what it reads. With clock time no row
 * expires before the clock says so, however far ahead a commit lies.
 */
export function readerAt(context: ReaderContext, timestamp: number): Reader {
  const { clock, time } = context;
  const at = time === 'clock' ? Math.min(timestamp, clock.now()) : timestamp;
  const stopped: Clock = {
    now: () => at,
    monotonic: () => clock.monotonic(),
    sleep: (ms, signal, options) => clock.sleep(ms, signal, options),
  };
  return new Reader({ ...context, time: 'clock', clock: stopped });
}

/** To hand out a version of a history takes as long as so many rows of a scan. */
const ROWS_PER_VERSION = 8;
/** More keys of one `getMany` are looked up with pauses for the rest of the process. */
const KEYS_AT_ONCE_MAX = 1000;
/** So are fewer that take long, which shows after so many: in files that were just written, each may have a block to decode. */
const KEYS_PER_LOOK = 16;
/** The rows of fewer keys are not prefetched. */
const PREFETCHED_MIN = 8;
/** A `getMany` that has to load begins anew, and what it has read until then counts twice with the caches: so many after it read no key ahead of its turn. */
const DOUBTFUL_CALLS = 8;

/** For the next `getMany`. One that is under way has taken it: a merge operator may read, too. */
let spareWave: WaveKeys | undefined;

/** See the module. */
export class Reader {
  readonly #context: ReaderContext;
  readonly #points: PointReads;
  readonly #waves: GetWaves | undefined;
  /** How many of the {@link DOUBTFUL_CALLS} are left. */
  #doubt = 0;

  readonly #beginScan: BeginScan = (options) => {
    const interval = keyIntervalOf(options);
    const start = this.#startNow(options, interval);
    if (start === undefined) return this.#beginScanLater(options, interval);
    return new RangeScan(this.#context, this.#context.family(options.family), start, interval, options);
  };

  /** Creates a reader. One that `hasWaves` makes gets that come together a few microtasks later: its views must last until {@link Reader.rest}. */
  constructor(context: ReaderContext, { hasWaves = false }: { readonly hasWaves?: boolean } = {}) {
    this.#context = context;
    this.#points = context.points;
    this.#waves = hasWaves
      ? new GetWaves(context.points, context.turns, {
          peekAll: (gets) => this.#peekAll(gets),
          get: (key, options, hash) => this.#get(key, key, options, hash),
        })
      : undefined;
  }

  /**
   * Returns the value of a key, a copy, or `undefined`: at once if memory can answer, and the call joins no wave. Otherwise the key is copied before the
   * call returns.
   */
  get(key: Bytes, options: ReadOptions): Got {
    if (options !== NO_OPTIONS) checkReadNames(options);
    throwIfAborted(options.signal);
    const bytes = keyBytes(key);
    const waves = options.atLeast === undefined ? this.#waves : undefined;
    if (waves?.wants(bytes) !== true) return this.#get(key, bytes, options);
    checkOutsideFilter();
    return waves.join(bytes, ownedRead(options));
  }

  /** Resolves when all gets that have joined a wave were made. */
  async rest(): Promise<void> {
    await this.#waves?.rest();
  }

  /** Returns the timestamp of the visible version of a key in the newest state of `view`, or of a newer view. */
  async versionIn(
    view: StoreView,
    family: Family,
    key: Uint8Array,
    signal?: AbortSignal,
  ): Promise<number | undefined> {
    const found = await this.rowIn(view, family, key, signal);
    return found?.timestamp;
  }

  /** Returns the visible version of a key, a copy, in the newest state of `view`, or of a newer view. */
  async rowIn(
    view: StoreView,
    family: Family,
    key: Uint8Array,
    signal?: AbortSignal,
  ): Promise<FoundVersion | undefined> {
    const turn = this.#context.turns.wait(1);
    if (turn !== undefined) await abortable(turn, signal);
    const now = this.#nowOf(family);
    return this.#restarting(view, signal, (known) => {
      const found = this.#points.version(stateOf(known, key), family, key, now);
      return found instanceof LookupTarget ? this.#points.load(found, key, toVersion, signal) : found;
    });
  }

  /** As {@link Reader.rowIn}, of keys that do not change any more; what they need is loaded by file and block. Returns what `keep` does of each version. */
  async manyIn<T>(
    view: StoreView,
    family: Family,
    keys: readonly Uint8Array[],
    keep: (version: FoundVersion) => T,
    signal?: AbortSignal,
  ): Promise<(T | undefined)[]> {
    const turn = this.#context.turns.wait(1);
    if (turn !== undefined) await abortable(turn, signal);
    const now = this.#nowOf(family);
    return this.#restarting(view, signal, async (known) => {
      const found = arrayOfLength<T | undefined>(keys.length);
      const conclude = resolvingTo((resolved) => keep(toVersion(resolved)));
      await new Lookups(found, conclude, this.#context, signal).run(keys, (key, place) => {
        const version = this.#points.version(stateOf(known, key), family, key, now);
        if (version instanceof LookupTarget) return version;
        found[place] = version && keep(version);
        return undefined;
      });
      return found;
    });
  }

  /** Scans the newest state of `view`; where files vanished, of a newer one. */
  rowsIn(
    view: StoreView,
    family: Family,
    interval: KeyInterval,
    options: Pick<ScanOptions, 'reverse' | 'limit' | 'signal'>,
  ): Scan {
    const begin = () => new RangeScan(this.#context, family, new ReadStart(view), interval, options);
    return new Scan(begin, options, throwIfAborted);
  }

  /** Returns the newest value if memory can answer, else NOT_RESIDENT. */
  peek(key: Bytes, familyName: string | undefined): Peeked {
    if (this.#context.turns.refreshed !== undefined) return NOT_RESIDENT;
    return this.#find(keyBytes(key), familyName, NO_OPTIONS, 'memory');
  }

  /**
   * Returns the values of keys, in their order, all of one cut: at once if memory can answer. Otherwise the keys are copied
   * before the call returns, and as many as may be are loaded at the same time.
   */
  getMany(
    keys: readonly Bytes[],
    options: ReadOptions,
  ): (OwnBytes | undefined)[] | Promise<(OwnBytes | undefined)[]> {
    if (options !== NO_OPTIONS) checkReadNames(options);
    throwIfAborted(options.signal);
    checkKeys(keys);
    const { turns } = this.#context;
    const turn = turns.wait(keys.length);
    if (turn !== undefined || keys.length > KEYS_AT_ONCE_MAX)
      return this.#loadMany(new KeyList(keys), ownedRead(options), turn);
    const all = arrayOfLength<Uint8Array>(keys.length);
    // Not `map`, which passes over holes.
    for (let at = 0; at < keys.length; at += 1) all[at] = keyBytes(keys[at] as Bytes);
    const start = this.#startNow(options, all);
    if (start === undefined) return this.#loadMany(new KeyList(all), ownedRead(options));
    const values = this.#peekMany(all, this.#context.family(options.family), start);
    return values ?? this.#loadMany(new KeyList(all), ownedRead(options), turns.goOn(all.length));
  }

  /** Scans a range; `check` is called before anything is handed out. */
  scan(options: ScanOptions, check: ReadCheck, observer?: ScanObserver): Scan {
    return new Scan(this.#beginScan, options, check, observer);
  }

  /** Yields the versions of a key, newest first; `check` is called before anything is handed out. */
  async *history(given: Bytes, options: HistoryOptions, check: ReadCheck): AsyncGenerator<HistoryEntry> {
    check(options.signal);
    const key = keyBytes(given);
    for (const name of ['from', 'to'] as const)
      refuseMilliseconds(options[name], name, this.#context.time, this.#context.clock);
    const { turns } = this.#context;
    const turn = turns.wait(KEYS_PER_LOOK);
    if (turn !== undefined) await abortable(turn, options.signal);
    let view = this.#viewNow(options) ?? (await this.#viewFor(options));
    const family = this.#context.family(options.family);
    let below = NEVER;
    let listed = 0;
    for (const restarts = emptyArray<string>(); ;) {
      const state = stateOf(view, key);
      try {
        for (const page of this.#historyIn(state, family, key, options, below)) {
          if (!Array.isArray(page)) {
            await page;
            // Many may have waited for the same.
            const others = turns.queueBegun(KEYS_PER_LOOK);
            if (others !== undefined) await abortable(others, options.signal);
            continue;
          }
          for (const version of page) {
            listed += 1;
            const others = listed % KEYS_PER_LOOK === 0 ? turns.queueScan() : undefined;
            if (others !== undefined) await abortable(others, options.signal);
            turns.noteRows(ROWS_PER_VERSION);
            check(options.signal);
            const entry = entryOf(version);
            below = entry.timestamp;
            restarts.length = 0;
            yield entry;
          }
        }
        return;
      } catch (error) {
        view = await viewAfter(this.#context.source, error, view, restarts, options.signal);
        if (below !== NEVER && options.from === undefined) checkStillKept(family, state, stateOf(view, key));
      }
    }
  }

  /** Yields the versions below a timestamp that a shard has. */
  #historyIn(
    state: ShardState,
    family: Family,
    key: Uint8Array,
    options: HistoryOptions,
    below: number,
  ): HistoryPages {
    const horizon = horizonOf(state.head, family.record.number);
    const last = options.from === undefined ? horizon : timestampOf(options.from, 'from');
    if (last < horizon) throw truncated(family, 'from', last, horizon);
    // A horizon that was given as a `Date` is the end of its millisecond.
    const from =
      options.from === undefined ? horizon : Math.max(horizon, startTimestampOf(options.from, 'from'));
    const to = options.to === undefined ? below : Math.min(below, startTimestampOf(options.to, 'to'));
    const target = { tables: this.#context.tables, family, files: filesOf(state, family) };
    const versions = options.from === undefined ? family.record.keepVersions : 0;
    return readHistory(
      target,
      key,
      { from, to, horizon, versions },
      this.#context.turns.look,
      options.signal,
    );
  }

  /** `bytes` are those of `key`; for `hash` see {@link PointReads.peek}. */
  #get(key: Bytes, bytes: Uint8Array, options: ReadOptions, hash?: Hash64): Got {
    const turn = this.#context.turns.wait(1);
    if (turn !== undefined) return this.#getAfter(turn, heldKeyBytes(key, bytes), ownedRead(options));
    const found = this.#find(bytes, options.family, options, 'files', hash);
    return found === NOT_RESIDENT ? this.#load(heldKeyBytes(key, bytes), ownedRead(options)) : found;
  }

  /** Answers those gets of a wave that read the family and the time of the first, where that takes no search. */
  #peekAll({ keys, options, values }: WaveGets): void {
    const first = options[0] as ReadOptions;
    try {
      const family = this.#context.family(first.family);
      const view = this.#viewNow(first);
      if (view === undefined || family.record.filter !== undefined) return;
      const asOf = first.asOf === undefined ? undefined : this.#timestampNow(first.asOf, view);
      if (asOf === undefined && first.asOf !== undefined) return;
      const states = arrayOfLength<ShardState | undefined>(keys.count);
      const only = view.shards.length === 1 ? view.shards[0] : undefined;
      for (let place = 0; place < keys.count; place += 1) {
        const own = options[place] as ReadOptions;
        if (own !== first && (own.family !== first.family || !isSameTime(own.asOf, first.asOf))) continue;
        const state = only ?? stateOf(view, keys.keyAt(place));
        if (asOf !== undefined) checkHorizon(state, family, asOf);
        if (asOf === undefined || asOf <= settledTimestamp(state.head)) states[place] = state;
      }
      this.#points.peekWave({ keys, states, family, asOf, now: this.#nowOf(family) }, values);
    } catch {
      // Those that are left are made one by one: whom the error concerns meets it again.
    }
  }

  /** Returns the values of keys, wave by wave, unless memory cannot answer one, or all take too long. */
  #peekMany(
    keys: readonly Uint8Array[],
    family: Family,
    start: ReadStart,
  ): (OwnBytes | undefined)[] | undefined {
    checkOutsideFilter();
    const values = arrayOfLength<OwnBytes | undefined>(keys.length);
    const now = this.#nowOf(family);
    const pace = new Pace(this.#context.clock, KEYS_PER_LOOK);
    const hasWaves = keys.length >= PREFETCHED_MIN && keys.every(({ length }) => length <= KEY_BYTES_MAX);
    const wave = hasWaves ? (spareWave ?? new WaveKeys()) : undefined;
    if (hasWaves) spareWave = undefined;
    let bySlots: readonly Peeked[] | undefined;
    let index = 0;
    for (; index < keys.length; index += 1) {
      const place = index % PREFETCHED_MAX;
      if (wave !== undefined && place === 0)
        bySlots = this.#peekBySlots(wave, keys, index, family, start, now);
      const key = keys[index] as Uint8Array;
      const state = stateOf(start.view, key);
      let found = bySlots === undefined ? NOT_RESIDENT : bySlots[place];
      if (found === NOT_RESIDENT)
        found = this.#points.peek(state, family, key, start.timestamp, now, 'memory', wave?.hashes.at(place));
      if (found === NOT_RESIDENT) this.#doubt = DOUBTFUL_CALLS + 1;
      if (found === NOT_RESIDENT || pace.isDue(stepsOf(found, family, state))) break;
      values[index] = found;
    }
    spareWave ??= wave;
    this.#doubt = Math.max(0, this.#doubt - 1);
    return index === keys.length ? values : undefined;
  }

  /** Makes a wave of the next keys, from a place on, and returns the values that their slots have. A row filter may take long: it is asked key by key. */
  #peekBySlots(
    wave: WaveKeys,
    keys: readonly Uint8Array[],
    from: number,
    family: Family,
    { view, timestamp: asOf }: ReadStart,
    now: number,
  ): Peeked[] {
    const states = arrayOfLength<ShardState>(Math.min(PREFETCHED_MAX, keys.length - from));
    wave.count = 0;
    for (let place = 0; place < states.length; place += 1) {
      const key = keys[from + place] as Uint8Array;
      const state = stateOf(view, key);
      if (asOf !== undefined) checkHorizon(state, family, asOf);
      states[wave.add(key)] = state;
    }
    this.#points.prefetch(wave.hash(), wave.count);
    const values: Peeked[] = wave.unanswered();
    if (family.record.filter === undefined && this.#doubt === 0)
      this.#points.peekBySlots({ keys: wave, states, family, asOf, now }, values);
    return values;
  }

  /** Yields keys, and prefetches the rows of the next ones. */
  *#prefetching(keys: KeyList): Generator<Uint8Array, void, undefined> {
    const hashes = new KeyHashes(PREFETCHED_MAX);
    const next = emptyArray<Uint8Array>();
    let left = keys.length;
    for (const key of keys) {
      left -= 1;
      hashes.set(next.length, key);
      if (next.push(key) < PREFETCHED_MAX && left > 0) continue;
      this.#points.prefetch(hashes, next.length);
      for (const one of next) yield one;
      next.length = 0;
    }
  }

  /** Returns what `get` would if that takes no wait, else NOT_RESIDENT. */
  #find(
    key: Uint8Array,
    familyName: string | undefined,
    { asOf, atLeast }: ReadOptions,
    reach: Reach,
    hash?: Hash64,
  ): Peeked {
    if (atLeast !== undefined) return NOT_RESIDENT;
    const family = this.#context.family(familyName);
    const view = this.#context.source.view();
    const state = stateOf(view, key);
    const now = this.#nowOf(family);
    if (asOf === undefined) return this.#points.peek(state, family, key, undefined, now, reach, hash);
    const timestamp = this.#timestampNow(asOf, view);
    if (timestamp === undefined || timestamp > settledTimestamp(state.head)) return NOT_RESIDENT;
    return this.#points.peek(state, family, key, timestamp, now, reach, hash);
  }

  async #beginScanLater(options: ScanOptions, interval: KeyInterval): Promise<RangeScan> {
    const view = await this.#viewFor(options);
    const family = this.#context.family(options.family);
    const start = await this.#settle(view, options, interval);
    return new RangeScan(this.#context, family, start, interval, options);
  }

  async #getAfter(turn: Promise<void>, key: Uint8Array, options: ReadOptions): Promise<OwnBytes | undefined> {
    await abortable(turn, options.signal);
    const found = this.#find(key, options.family, options, 'files');
    return found === NOT_RESIDENT ? this.#load(key, options) : found;
  }

  /** Waits only where it has to: a row from a local disk costs little more than its promises. */
  async #load(key: Uint8Array, options: ReadOptions): Promise<OwnBytes | undefined> {
    const { asOf, signal } = options;
    let view = this.#viewNow(options) ?? (await this.#viewFor(options));
    const family = this.#context.family(options.family);
    const now = this.#nowOf(family);
    for (const restarts = emptyArray<string>(); ;) {
      try {
        const settled = asOf === undefined ? undefined : await this.#settle(view, options, [key]);
        const state = stateOf(settled?.view ?? view, key);
        // Memory was not asked yet.
        if (options.atLeast !== undefined || (settled !== undefined && settled.view !== view)) {
          const found = this.#points.peek(state, family, key, settled?.timestamp, now, 'memory');
          if (found !== NOT_RESIDENT) return found;
        }
        const target = this.#points.target(state, family, settled?.timestamp, now);
        return await this.#points.load(target, key, this.#points.toValue, signal);
      } catch (error) {
        view = await viewAfter(this.#context.source, error, view, restarts, signal);
      }
    }
  }

  async #loadMany(
    keys: KeyList,
    options: ReadOptions,
    turn?: Promise<void>,
  ): Promise<(OwnBytes | undefined)[]> {
    if (turn !== undefined) await abortable(turn, options.signal);
    // The newest view: the files of an older one may be gone from memory.
    const first = await this.#viewFor(options);
    const family = this.#context.family(options.family);
    const now = this.#nowOf(family);
    return this.#restarting(first, options.signal, async (view) => {
      const asOf = await this.#settle(view, options, keys);
      const values = arrayOfLength<OwnBytes | undefined>(keys.length);
      await new Lookups(values, resolvingTo(this.#points.toValue), this.#context, options.signal).run(
        keys.length < PREFETCHED_MIN ? keys : this.#prefetching(keys),
        (key, place) => {
          const state = stateOf(asOf.view, key);
          const found = this.#points.peek(state, family, key, asOf.timestamp, now, 'memory');
          if (found === NOT_RESIDENT) return this.#points.target(state, family, asOf.timestamp, now);
          values[place] = found;
          return undefined;
        },
      );
      return values;
    });
  }

  #nowOf(family: Family): number {
    return nowOf(family, this.#context.time, this.#context.clock);
  }

  /** Returns the view and time of a read of several keys or of an interval, if that takes no request. */
  #startNow(options: ReadOptions, read: KeysRead): ReadStart | undefined {
    const view = this.#viewNow(options);
    if (view === undefined) return undefined;
    const { asOf } = options;
    if (asOf === undefined) return new ReadStart(view);
    const timestamp = this.#timestampNow(asOf, view);
    return timestamp !== undefined && isSettledIn(view, timestamp, read)
      ? new ReadStart(view, timestamp)
      : undefined;
  }

  /** Returns the checked timestamp of an `asOf`, unless it takes a newer view to judge it. */
  #timestampNow(asOf: Timestamp, view: StoreView): number | undefined {
    const { time, clock, turns } = this.#context;
    if (turns.refreshed !== undefined || (time === 'external' && isBeyond(view, asOf))) return undefined;
    return checkedAsOf(asOf, view, time, clock);
  }

  /** Returns the view that a read takes, unless it has to wait for one. */
  #viewNow({ atLeast }: ReadOptions): StoreView | undefined {
    const { source, turns } = this.#context;
    return atLeast === undefined && turns.refreshed === undefined ? source.view() : undefined;
  }

  async #viewFor(options: Pick<ReadOptions, 'atLeast' | 'family' | 'signal'>): Promise<StoreView> {
    throwIfAborted(options.signal);
    const { source, turns } = this.#context;
    const { refreshed } = turns;
    if (refreshed !== undefined) await abortable(refreshed, options.signal);
    const view = await source.atLeast(options);
    // All who waited for one refresh go on at once.
    const turn = options.atLeast === undefined ? undefined : turns.queue(1);
    if (turn !== undefined) await abortable(turn, options.signal);
    return view;
  }

  /** Returns the view and time of a read; closes the time where it is not settled. */
  async #settle(view: StoreView, options: ReadOptions, read: KeysRead): Promise<ReadStart> {
    if (options.asOf === undefined) return new ReadStart(view);
    const { time, clock, source } = this.#context;
    let known = view;
    if (time === 'external' && isBeyond(known, options.asOf))
      known = await source.atLeast({ atLeast: 'latest', signal: options.signal });
    const timestamp = checkedAsOf(options.asOf, known, time, clock);
    const isSettled = isSettledIn(known, timestamp, read);
    return new ReadStart(isSettled ? known : await source.close(timestamp, read, options.signal), timestamp);
  }

  async #restarting<T>(
    first: StoreView,
    signal: AbortSignal | undefined,
    read: (view: StoreView) => T | Promise<T>,
  ): Promise<T> {
    let view = first;
    for (const restarts = emptyArray<string>(); ;) {
      try {
        return await read(view);
      } catch (error) {
        view = await viewAfter(this.#context.source, error, view, restarts, signal);
      }
    }
  }
}

/** Returns for how many keys a value counts that was looked up in a shard. */
function stepsOf(value: OwnBytes | undefined, family: Family, state: ShardState): number {
  // With operands, one file is enough.
  const isLong =
    (value?.length ?? 0) >= BYTES_PER_LOOK ||
    filesOf(state, family).delta.length >= (family.record.merge === undefined ? FILES_PER_LOOK : 1);
  return isLong ? KEYS_PER_LOOK : 1;
}

/** Returns options for a call that looks at them only later. */
function ownedRead(options: ReadOptions): ReadOptions {
  return options === NO_OPTIONS ? options : new OwnedRead(options);
}

/** Tells whether a view still lists a file. */
export function isLive(view: StoreView, file: string): boolean {
  for (const state of view.shards)
    for (const entry of allFiles(state.files)) if (entry.id === file) return true;
  return false;
}

function isSettledIn(view: StoreView, timestamp: number, read: KeysRead): boolean {
  for (const position of positionsOf(view, read))
    if (timestamp > settledTimestamp((view.shards[position] as ShardState).head)) return false;
  return true;
}

function isBeyond(view: StoreView, asOf: Timestamp): boolean {
  const timestamp = timestampOf(asOf, 'asOf');
  return view.shards.every((state) => settledTimestamp(state.head) < timestamp);
}

function stateOf(view: StoreView, key: Uint8Array): ShardState {
  return view.shards[shardPosition(view.map, key)] as ShardState;
}
