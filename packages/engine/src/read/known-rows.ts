/**
 * Values that were read lately, and when they are known to have been the truth: facts about the past, which never change.
 *
 *     key k      put 10 ........................ read at 20 ─────────▶ "k is this from 10 up to 20"
 *     read at 15                                                       answered
 *     read at 30, whatever was committed since was told to us          answered: had it been k's, the row would be another one
 *     read at 30, no run of delta has anything above 20                answered, and known up to 30
 *                 that could be k's
 *     read at 30, runs were merged into base meanwhile                 not known: the delete that ended it may be gone
 *
 * Invariants:
 * - What is known is what a lookup would find. A family whose rows end by themselves (a time to live, a filter, a log) is left out.
 * - The states of a family's files form a chain for as long as commits add runs to delta and merges replace runs by runs: merges
 *   of runs keep the newest version of every key, deletes above all, and range deletes. So along a chain, what was committed after
 *   a read of the newest state shows in delta.
 * - A row with the mark of a chain was read of the newest state, and goes or is replaced when we are told of a commit on its key.
 */
import { EMPTY_BYTES, type Hash64, hashBytes } from '@clortho/base';
import type { MissCurve, RowCache, RowCacheStats } from '@clortho/block-cache';
import type { Resolved } from '@clortho/compaction';
import { type Edit, type FamilyFiles, NO_FILES, type ShardState } from '@clortho/manifest';
import { NEVER, PUT } from '@clortho/sst';
import type { OwnBytes } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import type { ReducedRows } from '../commit/reduce.ts';
import { curveOfShares, type RowShareholder } from '../view/cache-balance.ts';
import { MissCosts } from '../view/miss-costs.ts';
import { editsSince, type StoreView } from '../view/store-view.ts';
import type { Tables } from '../view/tables.ts';
import { holdsKey } from './file-bounds.ts';
import type { LookupTarget } from './lookup.ts';
import { RecentKeys } from './recent-keys.ts';
import { RowShares } from './row-shares.ts';
import { valueOfWords } from './value-of.ts';

/** The mark of what may not be carried on. */
const NO_CHAIN = 0;
/** Larger values are not worth a copy: to find them is the least of what a read does. */
const VALUE_BYTES_MAX = 4096;
/** For so many bytes of rows it is remembered of one key that it was missed, in 4 bytes. */
const BYTES_PER_MISSED = 128;
/** So many go with the largest cache of rows that there is. */
const MISSED_MAX = 2 ** 23;
/** The part of the budget for filters of what was written. */
const WRITTEN_FRACTION = 1 / 32;
/** What a row takes of a cache beside its key and value, about. */
const ROW_OVERHEAD_BYTES = 64;
const SAMPLED_PER_SHARE = 256;

/** The commits on a family's part of a shard, along all states of its files. */
interface Commits {
  /** We were told of all commits above this timestamp. */
  toldFrom: number;
  /** The timestamp of the last commit. */
  last: number;
  /** What `toldFrom` was when a chain ended last: what was read before it says nothing of the present. */
  lostBelow: number;
}

/** One state of a family's files. */
interface Files {
  readonly chain: number;
  /** The newest timestamp of the delta tier. */
  readonly newest: number;
  readonly commits: Commits;
}

/** See the module. */
export class KnownRows implements RowShareholder {
  /** Of rows that are there, and small enough. */
  readonly curve: MissCurve;
  /** Of the same rows. */
  readonly costs: MissCosts = new MissCosts();
  readonly #tables: Tables;
  readonly #shareBytes: number;
  #rows: RowShares;
  readonly #hash: Hash64 = { low: 0, high: 0 };
  /** Of the last keys that were read and not known, half of the hash, by the other half. */
  #missed: Uint32Array | undefined;
  readonly #written: RecentKeys;
  readonly #states = new WeakMap<FamilyFiles, Files>();
  #nextChain = NO_CHAIN + 1;
  #hits = 0;
  #misses = 0;
  /** The files that were asked about last. */
  #files: FamilyFiles = NO_FILES;
  #state: Files = { chain: NO_CHAIN, newest: 0, commits: nothingTold() };

  /** Knows nothing yet, and has one share of memory; it takes a sixteenth more for keys that were missed or written. */
  constructor(tables: Tables, shareBytes: number) {
    this.#tables = tables;
    this.#rows = new RowShares(shareBytes);
    this.#shareBytes = shareBytes;
    this.#written = new RecentKeys(shareBytes * WRITTEN_FRACTION);
    this.curve = curveOfShares(shareBytes, SAMPLED_PER_SHARE);
  }

  /** The counters of the cache; a hit is an answer. */
  get stats(): RowCacheStats {
    return { hits: this.#hits, misses: this.#misses, ...this.#rows.stats };
  }

  /** Whether rows that come take the place of others. */
  get isFull(): boolean {
    return this.#rows.isFull;
  }

  /** Takes so many shares from now on. */
  resize(shares: number): void {
    this.#rows.resize(shares);
    this.#missed = undefined;
  }

  /** Lets go of all rows, and keeps none from now on. */
  close(): void {
    this.#rows = new RowShares(0);
  }

  /** Has the processor fetch what {@link writtenUpTo} looks at, while the caller waits for something else. */
  prefetch({ low }: Hash64): void {
    this.#written.prefetch(low | 0);
  }

  /**
   * Returns the value of a key as of a time, which the caller owns, if it is known, or `null` if it is known to have none; `undefined` says
   * nothing. `hash` is that of the key.
   */
  get(
    family: Family,
    files: FamilyFiles,
    asOf: number,
    key: Uint8Array,
    hash: Hash64,
  ): OwnBytes | null | undefined {
    if (!isSteady(family)) return undefined;
    const space = family.record.number;
    const rows = this.#rows.find(space, key, hash.low | 0, hash.high | 0);
    if (
      rows === undefined ||
      asOf < rows.since ||
      (asOf > rows.until && !this.#holdsUpTo(rows, files, asOf, key, hash))
    ) {
      this.#misses += 1;
      return undefined;
    }
    this.#hits += 1;
    if (rows.valueEnd < rows.valueStart) return null;
    if (!this.curve.isPaused) this.#sampleHit(rows, files, hash.high ^ space, key);
    return valueOfWords(rows.words, rows.valueStart, rows.valueEnd);
  }

  /**
   * Takes in that a lookup in the newest state found nothing, if that has happened before, lately: most keys that are not there are asked
   * for once, and found out by a filter as fast as a row is written here. `hash` is that of the key.
   */
  noteAbsent({ family, files, time }: LookupTarget, key: Uint8Array, { low, high }: Hash64): void {
    if (!isSteady(family) || !time.latest) return;
    const { chain, commits } = this.#stateOf(files);
    // We may have been told of a commit on the key after the state that was read.
    if (time.asOf < commits.last) return;
    if (!this.#wasMissed(low, high)) return;
    const space = family.record.number;
    const rows = this.#rows.homeOf(space, key, low, high);
    rows.put(space, key, low, high, time.asOf, time.asOf, chain, EMPTY_BYTES, 0, -1);
  }

  /**
   * Takes in what a lookup of a key came to. In place of other rows only if the key was missed before, lately; so, too, a version of the past
   * in place of what is known of its key. `hash` is that of the key; the row `wasLoaded` if memory could not answer.
   */
  note(
    { family, files, time }: LookupTarget,
    key: Uint8Array,
    hash: Hash64,
    found: Omit<Resolved, 'owned'>,
    wasLoaded: boolean,
  ): void {
    const { timestamp, valueBytes, valueStart, valueEnd } = found;
    if (!isSteady(family) || valueEnd - valueStart > VALUE_BYTES_MAX) return;
    const low = hash.low | 0;
    const high = hash.high | 0;
    const { chain, commits } = this.#stateOf(files);
    // We may have been told of a commit on the key after the state that was read, when the row was not here yet.
    const isPresent = time.latest && time.asOf >= commits.last;
    const mark = isPresent ? chain : NO_CHAIN;
    const space = family.record.number;
    const weight = key.length + valueEnd - valueStart + ROW_OVERHEAD_BYTES;
    if (this.curve.samples(high ^ space, weight))
      this.curve.note(high ^ space, weight, this.#versionOf(files, mark, timestamp, time.asOf));
    this.costs.note(found, wasLoaded);
    const displaces = this.#rows.mayHold(low, high) ? !isPresent : this.#rows.isFull;
    // Misses of the past are told from those of the present.
    if (displaces && !this.#wasMissed(low, isPresent ? high : ~high)) return;
    const rows = this.#rows.homeOf(space, key, low, high);
    rows.put(space, key, low, high, timestamp, time.asOf, mark, valueBytes, valueStart, valueEnd);
  }

  /**
   * Takes in what a commit of this process wrote to one shard and family, whose files are still `files`: called right before the view with
   * the commit is there.
   */
  tell(files: FamilyFiles, family: Family, rows: ReducedRows, timestamp: number): void {
    const { columns, order, kinds, values } = rows;
    if (!isSteady(family)) return;
    const { chain, commits } = this.#stateOf(files);
    const { bytes, keyStarts, keyEnds, valueEnds } = columns;
    const { number } = family.record;
    for (let row = 0; row < order.length; row += 1) {
      const operation = order[row] as number;
      const [keyStart, keyEnd] = [keyStarts[operation] as number, keyEnds[operation] as number];
      hashBytes(bytes, keyStart, keyEnd, this.#hash);
      const { low, high } = this.#hash;
      this.#written.add(low, high, timestamp);
      if (!this.#rows.mayHold(low, high)) continue;
      const key = bytes.subarray(keyStart, keyEnd);
      const folded = values.get(operation);
      const [value, start, end] =
        folded === undefined ? [bytes, keyEnd, valueEnds[operation] as number] : [folded, 0, folded.length];
      if (kinds[row] !== PUT || end - start > VALUE_BYTES_MAX) this.#rows.remove(number, key, low, high);
      else {
        const home = this.#rows.homeOf(number, key, low, high);
        home.put(number, key, low, high, timestamp, timestamp, chain, value, start, end);
      }
    }
    if (commits.toldFrom === NEVER) commits.toldFrom = timestamp - 1;
    commits.last = Math.max(commits.last, timestamp);
  }

  /** Returns a timestamp above which no commit that led to `files` wrote the key with this hash; `NEVER` says nothing. */
  writtenUpTo(files: FamilyFiles, { low, high }: Hash64): number {
    const { toldFrom } = this.#stateOf(files).commits;
    return toldFrom === NEVER ? NEVER : Math.max(toldFrom, this.#written.writtenUpTo(low | 0, high | 0));
  }

  /** Looks at a change of the view, to tell which of the files that it leads to continue a chain, and what we were not told of. */
  follow(before: StoreView, after: StoreView): void {
    const states = new Map<number, ShardState>();
    for (const state of before.shards) states.set(state.head.shard, state);
    for (const state of after.shards) {
      const known = states.get(state.head.shard);
      states.delete(state.head.shard);
      if (known === undefined || known.files === state.files) continue;
      const edits = editsSince(known, state);
      for (const [family, next] of state.files) {
        const last = known.files.get(family);
        if (last === undefined || last === next) continue;
        const { chain, commits } = this.#stateOf(last);
        const newest = lastCommitOn(family, edits, state);
        if (newest > commits.last) {
          commits.toldFrom = newest;
          commits.last = newest;
        }
        const isSameChain = edits?.every((edit) => keepsRuns(edit, family)) === true;
        if (!isSameChain) commits.lostBelow = Math.min(commits.toldFrom, commits.last);
        this.#states.set(next, this.#newState(next, isSameChain ? chain : this.#nextChain++, commits));
      }
    }
    // Of a shard that was split, no state is the newest any more.
    for (const { files } of states.values())
      for (const last of files.values()) this.#stateOf(last).commits.last = NEVER;
  }

  #sampleHit(rows: RowCache, files: FamilyFiles, id: number, key: Uint8Array): void {
    const weight = key.length + rows.valueEnd - rows.valueStart + ROW_OVERHEAD_BYTES;
    if (this.curve.samples(id, weight))
      this.curve.note(id, weight, this.#versionOf(files, rows.mark, rows.since, rows.until));
  }

  /** Returns a number that is the same for two reads of a key if the row of the first, had it been kept, would answer the second. */
  #versionOf(files: FamilyFiles, mark: number, since: number, until: number): number {
    if (mark === NO_CHAIN) return -until;
    const { toldFrom, lostBelow } = this.#stateOf(files).commits;
    return lostBelow + (since > toldFrom ? 0 : since);
  }

  /** Notes that a key is not known, and tells whether it was not before, lately. */
  #wasMissed(low: number, high: number): boolean {
    this.#missed ??= new Uint32Array(missedFor(this.#rows.count * this.#shareBytes));
    const slot = low & (this.#missed.length - 1);
    const wasMissed = this.#missed[slot] === high >>> 0;
    this.#missed[slot] = high;
    return wasMissed;
  }

  /** Tells whether the row that `rows` show is still the truth at a later time, and notes that. */
  #holdsUpTo(
    rows: RowCache,
    files: FamilyFiles,
    asOf: number,
    key: Uint8Array,
    { low, high }: Hash64,
  ): boolean {
    const { mark, until } = rows;
    if (mark === NO_CHAIN) return false;
    const { chain, newest, commits } = this.#stateOf(files);
    if (until >= commits.toldFrom) return true;
    if (mark !== chain) return false;
    if (newest <= until) return true;
    for (const file of files.delta) {
      if (file.maxTimestamp <= until || !holdsKey(file, key)) continue;
      if (file.rangeDeletes > 0) return false;
      const sst = this.#tables.get(file);
      if (sst === undefined || sst.mayContain(low, high)) return false;
    }
    rows.extend(asOf);
    return true;
  }

  #stateOf(files: FamilyFiles): Files {
    if (files === this.#files) return this.#state;
    let state = this.#states.get(files);
    if (state === undefined) {
      state = this.#newState(files, this.#nextChain++, nothingTold());
      this.#states.set(files, state);
    }
    this.#files = files;
    this.#state = state;
    return state;
  }

  #newState(files: FamilyFiles, chain: number, commits: Commits): Files {
    const newest = files.delta.reduce((newest, file) => Math.max(newest, file.maxTimestamp), 0);
    return { chain, newest, commits };
  }
}

/** Tells whether a row of the family stays until another one takes its place. */
export function isSteady({ record }: Family): boolean {
  return record.kind === 'kv' && record.ttlMs === 0 && record.filter === undefined;
}

/** Returns how many keys that were missed are remembered beside so many bytes of rows, a power of two. */
function missedFor(bytes: number): number {
  return 2 ** Math.floor(Math.log2(Math.min(MISSED_MAX, Math.max(1, bytes / BYTES_PER_MISSED))));
}

function nothingTold(): Commits {
  return { toldFrom: NEVER, last: 0, lostBelow: 0 };
}

/** Returns the timestamp of the last commit on a family that led to a state, or one above it; 0 if none did. */
function lastCommitOn(family: number, edits: readonly Edit[] | undefined, { head }: ShardState): number {
  if (edits === undefined) return head.upper;
  const isOnFamily = (edit: Edit): boolean => edit.added.some((file) => file.family === family);
  return edits.reduce((last, edit) => (isOnFamily(edit) ? Math.max(last, edit.timestamp) : last), 0);
}

/** Tells whether what delta has of a family is there after an edit as well, in the same runs, in others, or beside new ones. */
export function keepsRuns({ added, removed }: Edit, family: number): boolean {
  const came = added.filter((file) => file.family === family && file.tier !== 'history');
  const went = removed.filter((file) => file.family === family && file.tier !== 'history');
  if ([...came, ...went].some(({ tier }) => tier !== 'delta')) return false;
  // A merge into base of a range leaves parts of its inputs, which are the same files.
  const ids = new Set(went.map(({ id }) => id));
  return went.length === 0 || (came.length > 0 && !came.some(({ id }) => ids.has(id)));
}
