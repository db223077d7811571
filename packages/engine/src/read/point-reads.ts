/**
 * The read of one key in one state of its shard, by the cheapest way that answers.
 *
 *     known rows ──▶ hash index of Current ──▶ plain lookup ──▶ lookup that does not wait ──▶ lookup that loads
 *
 * Invariants:
 * - Every way comes to the same value, and to the same timestamp where that is asked for.
 */
import { type Hash64, hashBytes, isClorthoError } from '@clortho/base';
import type { Resolved } from '@clortho/compaction';
import { type FamilyFiles, NO_FILES, type ShardState } from '@clortho/manifest';
import { BLOCKED, NEVER, ROW } from '@clortho/sst';
import type { OwnBytes } from '../api.ts';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { checkOutsideFilter } from '../catalog/filter-guard.ts';
import type { KeyHashes } from './key-hashes.ts';
import type { KnownFolds } from './known-folds.ts';
import { type KnownRows, knownValue } from './known-rows.ts';
import { Lookup, LookupTarget } from './lookup.ts';
import { GETS_IN_FLIGHT_MAX } from './lookup-groups.ts';
import { INDEXED, indexedValue, PlainLookup } from './plain-lookup.ts';
import { type Candidates, PrefetchedRows, type SlotRead } from './prefetched-rows.ts';
import { expiredUpTo, hasExpired, NO_FLOOR, type ReadTime } from './read-time.ts';
import { NOT_RESIDENT, type Peeked, peekResolved, runLookup, type UseFound } from './run-lookup.ts';
import { checkHorizon, latestTime, mayExpire, timeOf } from './time-of-read.ts';
import type { Turns } from './turns.ts';
import { valueOf, valueOfWords } from './value-of.ts';
import type { WaveKeys } from './wave-keys.ts';

/** What a read that cannot wait may look at: the memory of the process, or also blocks of files that the system has at hand. */
export type Reach = 'memory' | 'files';

/** The visible version of a key; the value is a copy. */
export interface FoundVersion {
  readonly value: OwnBytes;
  readonly timestamp: number;
}

/** What point reads need. */
export interface PointContext {
  readonly tables: Tables;
  readonly known: KnownRows;
  readonly folds: KnownFolds;
  readonly turns: Turns;
}

/** Until so many keys in a row were known, what a lookup begins with is fetched beside what is known: three waits for memory become one. */
const KNOWN_IN_A_ROW = 4;

/** The keys of a wave that read one family as of one time: a settled one above the horizon, or the newest. */
export interface WaveRead {
  readonly keys: WaveKeys;
  /** By place: the shard of a key, or nothing if it is not among these. */
  readonly states: readonly (ShardState | undefined)[];
  readonly family: Family;
  readonly asOf: number | undefined;
  readonly now: number;
}

/** See the module. For `now` see `nowOf`. */
export class PointReads {
  readonly #context: PointContext;
  readonly #plain: PlainLookup;
  readonly #prefetched = new PrefetchedRows();
  readonly #spare: Lookup[] = [];
  /** Of the key that is looked for. */
  readonly #hash: Hash64 = { low: 0, high: 0 };
  /** How many more keys are to be known before the next one is expected to be. */
  #doubt = 0;

  /** Makes a value of what a lookup found. */
  readonly toValue: UseFound<OwnBytes> = (resolved) => {
    this.#context.turns.noteValue(resolved.valueEnd - resolved.valueStart);
    return valueOf(resolved);
  };

  /** Has read nothing yet. */
  constructor(context: PointContext) {
    this.#context = context;
    this.#plain = new PlainLookup(context.tables);
  }

  /** See {@link PrefetchedRows.fetch}. */
  prefetch(hashes: KeyHashes, count: number): number {
    const { known, tables } = this.#context;
    return this.#prefetched.fetch(hashes, count, known, tables.blocks.index);
  }

  /** As {@link PointReads.peekByHash} of the keys that were prefetched last, where their slots answer. Fills in `values`, which are NOT_RESIDENT at first. */
  peekBySlots(read: WaveRead, values: Peeked[]): void {
    const rows = this.#context.known;
    const { known, indexed } = this.#prefetched;
    for (let some = nextRead(read, known, 0); some !== undefined; some = nextRead(read, known, some.to))
      rows.findMany(some, values);
    if (read.asOf !== undefined || mayExpire(read.family)) return;
    for (let some = nextRead(read, indexed, 0); some !== undefined; some = nextRead(read, indexed, some.to))
      rows.noteMiss(read.family, this.#plain.findMany(some, rows, values));
  }

  /** The same, and then by their hashes. */
  peekWave(read: WaveRead, values: Peeked[]): void {
    const { keys, states, family, asOf, now } = read;
    this.peekBySlots(read, values);
    for (let place = 0; place < keys.count; place += 1) {
      const state = states[place];
      if (values[place] !== NOT_RESIDENT || state === undefined) continue;
      values[place] = this.peekByHash(state, family, keys.keyAt(place), asOf, now, keys.hashes.at(place));
    }
  }

  /**
   * The read that is made most, as of a settled time or of the newest state: what is known is told without anything being allocated but the value.
   * `prefetchedBy` is the hash of a key that {@link PointReads.prefetch} was told of.
   */
  peek(
    state: ShardState,
    family: Family,
    key: Uint8Array,
    asOf: number | undefined,
    now: number,
    reach: Reach,
    prefetchedBy?: Hash64,
  ): Peeked {
    checkOutsideFilter();
    const hash = prefetchedBy ?? this.#hashAndPrefetch(key);
    const value = this.peekByHash(state, family, key, asOf, now, hash);
    if (value !== NOT_RESIDENT) return value;
    this.#context.known.noteMiss(family);
    return this.#search(this.target(state, family, asOf, now), key, hash, reach);
  }

  /** As {@link PointReads.peek}, by the ways that search nothing: known rows and the hash index. Their values have 4 KiB at most. */
  peekByHash(
    state: ShardState,
    family: Family,
    key: Uint8Array,
    asOf: number | undefined,
    now: number,
    hash: Hash64,
  ): Peeked {
    if (asOf !== undefined) checkHorizon(state, family, asOf);
    const { known, tables } = this.#context;
    const files = filesOf(state, family);
    const row = known.find(family, files, asOf ?? state.head.upper, asOf === undefined ? now : 0, key, hash);
    if (row !== undefined) return knownValue(row);
    this.#doubt = KNOWN_IN_A_ROW;
    if (asOf !== undefined || mayExpire(family)) return NOT_RESIDENT;
    const writtenUpTo = known.writtenUpTo(files, hash);
    if (!this.#plain.isIndexed(files, key, hash.low | 0, hash.high | 0, writtenUpTo)) return NOT_RESIDENT;
    known.noteMiss(family);
    return indexedValue(tables.blocks.index);
  }

  /** Returns what a lookup reads where {@link peek} has no answer. */
  target(state: ShardState, family: Family, asOf: number | undefined, now: number): LookupTarget {
    const time = timeOf(state, family, asOf, now);
    return new LookupTarget(this.#context, family, filesOf(state, family), time, this.#context.known);
  }

  /** Returns the newest version of a key if it is known, `undefined` if it is known to have none, or else what a lookup of it reads. */
  version(
    state: ShardState,
    family: Family,
    key: Uint8Array,
    now: number,
  ): FoundVersion | undefined | LookupTarget {
    checkOutsideFilter();
    const files = filesOf(state, family);
    // There a merge gives rows other timestamps than they are known by.
    if (family.record.forgetTimestamps)
      return new LookupTarget(this.#context, family, files, latestTime(state, now));
    hashBytes(key, 0, key.length, this.#hash);
    const row = this.#context.known.find(family, files, state.head.upper, now, key, this.#hash);
    if (row === null) return undefined;
    if (row !== undefined)
      return { value: valueOfWords(row.words, row.valueStart, row.valueEnd), timestamp: row.since };
    this.#context.known.noteMiss(family);
    return this.target(state, family, undefined, now);
  }

  /** As `runLookup`. */
  async load<T>(
    target: LookupTarget,
    key: Uint8Array,
    use: UseFound<T>,
    signal?: AbortSignal,
  ): Promise<T | undefined> {
    const lookup = this.#spare.pop() ?? new Lookup();
    try {
      return await runLookup(lookup, target, key, use, this.#context.turns, signal);
    } finally {
      this.#keep(lookup);
    }
  }

  /** A processor looks some two hundred instructions ahead: only what is asked for within those is fetched side by side. */
  #hashAndPrefetch(key: Uint8Array): Hash64 {
    const hash = this.#hash;
    hashBytes(key, 0, key.length, hash);
    if (this.#doubt > 0) {
      const { known, tables } = this.#context;
      this.#doubt -= 1;
      tables.blocks.index.places.prefetch(hash.low | 0);
      known.prefetch(hash.low | 0);
    }
    return hash;
  }

  #search(target: LookupTarget, key: Uint8Array, hash: Hash64, reach: Reach): Peeked {
    const { known, turns } = this.#context;
    const writtenUpTo = known.writtenUpTo(target.files, hash);
    turns.noteFiles(target.files.delta.length);
    const isPlain = target.time.latest && target.family.record.kind === 'kv';
    const value = isPlain ? this.#searchPlain(target, key, hash, writtenUpTo) : NOT_RESIDENT;
    if (value === NOT_RESIDENT) return this.#searchVersions(target, key, hash, writtenUpTo, reach);
    if (value === undefined) known.noteAbsent(target, key, hash, 0);
    else turns.noteValue(value.length);
    return value;
  }

  #searchPlain(target: LookupTarget, key: Uint8Array, hash: Hash64, writtenUpTo: number): Peeked {
    const { family, files, time } = target;
    const { found } = this.#plain;
    const mayEnd = mayExpire(family);
    try {
      const step = this.#plain.find(
        files,
        key,
        hash,
        writtenUpTo,
        mayEnd ? judgedUpTo(family, time) : NO_FLOOR,
      );
      if (step === INDEXED) return indexedValue(target.tables.blocks.index);
      if (step !== ROW) return step === BLOCKED ? NOT_RESIDENT : undefined;
      if (mayEnd && hasExpired(family, key, found.timestamp, found.valueBytes, found, time.expiryAt))
        return undefined;
      this.#context.known.note(target, key, hash, found, 0);
      return valueOfWords(found.valueWords, found.valueStart, found.valueEnd);
    } finally {
      found.clear();
    }
  }

  #searchVersions(
    target: LookupTarget,
    key: Uint8Array,
    hash: Hash64,
    writtenUpTo: number,
    reach: Reach,
  ): Peeked {
    const lookup = this.#spare.pop() ?? new Lookup();
    try {
      lookup.start(target, key, hash, writtenUpTo);
      // Operands may lie in any number of blocks, and all would be read again if the last one is not at hand.
      const mayRead = reach === 'files' && target.family.record.merge === undefined;
      let step = lookup.step();
      while (step === BLOCKED && mayRead && this.#loadAtOnce(lookup)) step = lookup.step();
      this.#context.turns.noteVersions(lookup.versions);
      return step === BLOCKED ? NOT_RESIDENT : peekResolved(lookup, target, key, this.toValue);
    } finally {
      lookup.end();
      this.#keep(lookup);
    }
  }

  #loadAtOnce(lookup: Lookup): boolean {
    try {
      if (!lookup.loadAtOnce()) return false;
    } catch (error) {
      if (isClorthoError(error, 'CLORTHO_CORRUPT')) return false; // The lookup that loads knows when to start over.
      throw error;
    }
    this.#context.turns.noteRead();
    return true;
  }

  /** Keeps a lookup that has ended for the next read. */
  #keep(lookup: Lookup): void {
    if (this.#spare.length < GETS_IN_FLIGHT_MAX) this.#spare.push(lookup);
  }
}

/** Returns the files that a shard has of a family. */
export function filesOf({ files }: ShardState, { record }: Family): FamilyFiles {
  return files.get(record.number) ?? NO_FILES;
}

/** Makes a version of what a lookup found. */
export function toVersion(resolved: Resolved): FoundVersion {
  return { value: valueOf(resolved), timestamp: resolved.timestamp };
}

/** Brings together the candidates of the next shard from `start` on, and returns them; nothing if none is left that has a shard. */
function nextRead(
  { keys, states, family, asOf, now }: WaveRead,
  candidates: Candidates,
  start: number,
): SlotRead | undefined {
  const { count, places } = candidates;
  for (let from = start; from < count; from += 1) {
    const state = states[places[from] as number];
    if (state === undefined) continue;
    let to = from + 1;
    for (let at = to; at < count; at += 1)
      if (states[places[at] as number] === state) candidates.swap(at, to++);
    const files = filesOf(state, family);
    return {
      family,
      files,
      asOf: asOf ?? state.head.upper,
      now: asOf === undefined ? now : 0,
      keys,
      candidates,
      from,
      to,
    };
  }
  return undefined;
}

/** Returns up to which timestamp a row may have expired. */
function judgedUpTo(family: Family, time: ReadTime): number {
  return family.record.filter === undefined ? expiredUpTo(family.rulesWith(undefined), time) : NEVER;
}
