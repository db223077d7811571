/**
 * Values that were read or written lately, and when they are known to have been the truth: facts about the past, which never change.
 *
 *     key k      put 10 ........................ read at 20 ─────────▶ "k is this from 10 up to 20"
 *     read at 15                                                       answered
 *     read at 30, whatever was committed since was told to us          answered: had it been k's, the row would be another one
 *     read at 30, no run of delta has anything above 20                answered, and known up to 30
 *                 that could be k's
 *     read at 30, a run of 25 went into base at k                      not known: the delete that ended it may be gone
 *
 * Invariants:
 * - What is known is what a lookup would find. A row says which version is the newest; whether that has expired is asked by each read.
 *   That a key has no value holds from the moment on by which expiry was judged, which may lie after the time that it was read as of.
 *   Logs are left out: they drop rows by the file.
 * - A row that is {@link FOLLOWED} goes or is replaced when we are told of a commit on its key. Range deletes, which find no rows by
 *   their hashes, are asked for by each read.
 */
import { EMPTY_BYTES, type Hash64 } from '@clortho/base';
import type { MissCurve, RowCache, RowCacheStats } from '@clortho/block-cache';
import type { Resolved } from '@clortho/compaction';
import type { FamilyFiles, FileEntry } from '@clortho/manifest';
import { NEVER, PUT } from '@clortho/sst';
import type { OwnBytes } from '../api.ts';
import { curveOfShares, ROW_OVERHEAD_BYTES, type RowShareholder } from '../cache/cache-balance.ts';
import { MissCosts } from '../cache/miss-costs.ts';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import type { ReducedRows } from '../commit/reduce.ts';
import { holdsKey } from './file-bounds.ts';
import { KeyHashes } from './key-hashes.ts';
import { Lineages } from './lineages.ts';
import { MissedKeys } from './missed-keys.ts';
import type { SlotRead } from './prefetched-rows.ts';
import { deletedUpTo } from './range-deletes.ts';
import { hasExpired, type ReadTime } from './read-time.ts';
import { RecentKeys } from './recent-keys.ts';
import { RowShares } from './row-shares.ts';
import type { Peeked } from './run-lookup.ts';
import { TellingCredit } from './telling-credit.ts';
import { mayExpire } from './time-of-read.ts';
import { valueOfWords } from './value-of.ts';
import { KEY_BYTES_MAX } from './wave-keys.ts';

/** The mark of a row that was the truth after the last commit that we knew of then, … */
const FOLLOWED = 1;
/** … and of one before it: we may have been told of a commit on its key when it was not here yet. */
const PAST = 0;
/** Larger values are not worth a copy: to find them is the least of what a read does. */
const VALUE_BYTES_MAX = 4096;
/** The part of the budget for the table of what was written. */
const WRITTEN_FRACTION = 1 / 32;
const SAMPLED_PER_SHARE = 256;

/** So many rows of a commit are told in one call. */
export const TOLD_AT_ONCE_MAX = 32;

/** A row where it lies in the cache, until the next call: `since` is the timestamp of its version. */
export type KnownRow = Readonly<Pick<RowCache, 'since' | 'words' | 'valueStart' | 'valueEnd'>>;

/** What a lookup reads, and when. */
interface Read {
  readonly family: Family;
  readonly files: FamilyFiles;
  readonly time: ReadTime;
}

/** See the module. */
export class KnownRows implements RowShareholder {
  /** Of rows that are there, and small enough. */
  readonly curve: MissCurve;
  /** Of the same rows. */
  readonly costs: MissCosts = new MissCosts();
  /** Follows the views of the store. */
  readonly lineages: Lineages = new Lineages();
  readonly #tables: Tables;
  readonly #shareBytes: number;
  #rows: RowShares;
  readonly #toldHashes = new KeyHashes(TOLD_AT_ONCE_MAX);
  readonly #toldSlots = new Int32Array(TOLD_AT_ONCE_MAX);
  #missed: MissedKeys | undefined;
  readonly #written: RecentKeys;
  readonly #credit = new TellingCredit();
  #hits = 0;
  #misses = 0;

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

  /** Has the processor fetch what {@link find} and {@link writtenUpTo} begin with, while the caller waits for something else. */
  prefetch(low: number): void {
    this.#rows.prefetch(low);
    this.#written.prefetch(low);
  }

  /** See {@link RowCache.prefetchMany}. */
  prefetchMany(hashes: Int32Array, count: number, found: Int32Array): void {
    this.#rows.prefetchMany(hashes, count, found);
  }

  /** Has the processor fetch what {@link writtenUpTo} begins with, for so many hashes. */
  prefetchWritten(hashes: Int32Array, count: number): void {
    this.#written.prefetchMany(hashes, count);
  }

  /**
   * Returns the row of a key as of a time if it is known, or `null` if it is known to have none, or to have expired by then or by `now`;
   * `undefined` says nothing. `hash` is that of the key.
   */
  find(
    family: Family,
    files: FamilyFiles,
    asOf: number,
    now: number,
    key: Uint8Array,
    hash: Hash64,
  ): KnownRow | null | undefined {
    return isLog(family) ? undefined : this.#find(family, files, asOf, now, key, hash, 0);
  }

  /** As {@link find} of some keys of a wave, in the slots that {@link prefetchMany} has named. Fills in the `values` that are known, as copies. */
  findMany({ family, files, asOf, now, keys, candidates, from, to }: SlotRead, values: Peeked[]): void {
    const { places, slots } = candidates;
    const { toldFrom, deleted } = this.lineages.commitsOf(files);
    // Of a value that was followed since then `#judge` would ask nothing, and it is too long for V8 to inline.
    const followedFrom = mayExpire(family) ? NEVER : Math.max(toldFrom, deleted.newest);
    const space = family.record.number;
    const { words, lengths, hashes } = keys;
    for (let at = from; at < to; at += 1) {
      const place = places[at] as number;
      const length = lengths[place] as number;
      const rows = this.#rows.findAt(slots[at] as number, space, words, place * KEY_BYTES_MAX, length);
      if (rows === undefined) continue;
      const { mark, since, until, valueStart, valueEnd } = rows;
      if (mark !== FOLLOWED || until < followedFrom || asOf < since || valueEnd < valueStart) {
        const row = this.#judge(rows, family, files, asOf, now, keys.keyAt(place), hashes.at(place), 0);
        if (row !== undefined) values[place] = knownValue(row);
        continue;
      }
      this.#credit.noteHit();
      this.#hits += 1;
      if (asOf > until) rows.extend(asOf);
      if (!this.curve.isPaused) this.#sampleHit(rows, files, hashes.highAt(place) ^ space, keys.keyAt(place));
      values[place] = valueOfWords(rows.words, valueStart, valueEnd);
    }
  }

  /** Moves those candidates to the front whose {@link writtenUpTo} is below `oldest`, and returns where they end. */
  keepUnwritten({ files, keys, candidates, from, to }: SlotRead, oldest: number): number {
    if (this.lineages.commitsOf(files).toldFrom >= oldest) return from;
    const { places, slots } = candidates;
    const { hashes } = keys;
    let end = from;
    for (let at = from; at < to; at += 1) {
      const place = places[at] as number;
      if (this.#written.writtenUpTo(hashes.lowAt(place), hashes.highAt(place)) >= oldest) continue;
      places[end] = place;
      slots[end++] = slots[at] as number;
    }
    return end;
  }

  /** Counts a read that goes another way after {@link find}, which it may have asked twice. */
  noteMiss(family: Family, count = 1): void {
    if (!isLog(family)) this.#misses += count;
  }

  /** Tells whether there is a row of a key, of whatever time. `hash` is that of the key. */
  has({ record }: Family, key: Uint8Array, { low, high }: Hash64): boolean {
    return this.#rows.find(record.number, key, low | 0, high | 0) !== undefined;
  }

  /** As {@link find}, for a lookup that has found nothing in the first files of delta: their filters may have been wrong, or not at hand. */
  recall(
    { family, files, time }: Read,
    key: Uint8Array,
    hash: Hash64,
    passed: number,
  ): KnownRow | null | undefined {
    return this.#find(family, files, time.asOf, time.expiryAt, key, hash, passed);
  }

  /**
   * Takes in that a lookup found nothing, if that has happened before, lately: most keys that are not there are asked for once, and found out by
   * a filter as fast as a row is written here. In place of other rows, and of the past, only if it took `reads` of files; never the past in place of the present. `hash` is that of the key.
   */
  noteAbsent({ family, files, time }: Read, key: Uint8Array, { low, high }: Hash64, reads: number): void {
    const isPresent = this.#isPresent(files, time.asOf);
    if (isLog(family) || (reads === 0 && (!isPresent || this.#rows.isFull))) return;
    if (!this.#wasMissed(low, isPresent ? high : ~high)) return;
    const space = family.record.number;
    if (!isPresent && this.#rows.find(space, key, low | 0, high | 0)?.mark === FOLLOWED) return;
    const rows = this.#rows.homeOf(space, key, low, high);
    // What has expired is still there as of the last commit.
    const since = mayExpire(family) ? time.expiryAt : time.asOf;
    rows.put(space, key, low, high, since, time.asOf, isPresent ? FOLLOWED : PAST, EMPTY_BYTES, 0, -1);
  }

  /**
   * Takes in what a lookup of a key came to. In place of other rows only if the key was missed before, lately; so, too, a version of the past
   * in place of what is known of its key. `hash` is that of the key; the lookup cost as much as so many `reads` of files.
   */
  note(
    { family, files, time }: Read,
    key: Uint8Array,
    hash: Hash64,
    found: Omit<Resolved, 'owned'>,
    reads: number,
  ): void {
    const { timestamp, valueBytes, valueStart, valueEnd } = found;
    if (isLog(family) || valueEnd - valueStart > VALUE_BYTES_MAX) return;
    const low = hash.low | 0;
    const high = hash.high | 0;
    const isPresent = this.#isPresent(files, time.asOf);
    const mark = isPresent ? FOLLOWED : PAST;
    const space = family.record.number;
    const weight = key.length + valueEnd - valueStart + ROW_OVERHEAD_BYTES;
    if (this.curve.samples(high ^ space, weight))
      this.curve.note(high ^ space, weight, this.#versionOf(files, key, timestamp, time.asOf));
    this.costs.note(reads);
    if (isPresent && timestamp > this.lineages.commitsOf(files).toldFrom)
      this.#credit.noteSearch(files.delta, timestamp);
    const displaces = this.#rows.mayHold(low, high) ? !isPresent : this.#rows.isFull;
    // Misses of the past are told from those of the present.
    if (displaces && !this.#wasMissed(low, isPresent ? high : ~high)) return;
    const rows = this.#rows.homeOf(space, key, low, high);
    rows.put(space, key, low, high, timestamp, time.asOf, mark, valueBytes, valueStart, valueEnd);
  }

  /** Tells whether it pays to be told of the rows of a file: of a large one, if readers have come by rows here since the last. */
  wants({ order, columns: { family, length: bytes } }: ReducedRows): boolean {
    // Without its filter, no read could tell whether a row is there.
    if (isLog(family) || (family.record.filter !== undefined && !family.hasFilter)) return false;
    return this.#credit.mayTell(order.length, bytes);
  }

  /** Takes in the rows `[from, to)`, {@link TOLD_AT_ONCE_MAX} at most, of a commit of this process, which no view has yet: those of keys that are here, and others while that pays. */
  tell(family: Family, rows: ReducedRows, from: number, to: number, timestamp: number): void {
    const { columns, order, kinds, values } = rows;
    const { bytes, keyStarts, keyEnds, valueEnds } = columns;
    const { number } = family.record;
    // Elsewhere a row that is pushed out may cost a request.
    const mayKeep = this.#tables.files.isLocal && !this.#tables.blocks.isFull;
    const hashes = this.#prefetchTold(rows, from, to);
    for (let row = from; row < to; row += 1) {
      const operation = order[row] as number;
      const [keyStart, keyEnd] = [keyStarts[operation] as number, keyEnds[operation] as number];
      const { low, high } = hashes.at(row - from);
      this.#written.add(low, high, timestamp);
      const weight = (valueEnds[operation] as number) - keyStart + ROW_OVERHEAD_BYTES;
      if (!this.#rows.mayHold(low, high) && !(mayKeep && this.#credit.mayKeep(weight))) continue;
      const key = bytes.subarray(keyStart, keyEnd);
      const folded = values.get(operation);
      const [value, start, end] =
        folded === undefined ? [bytes, keyEnd, valueEnds[operation] as number] : [folded, 0, folded.length];
      if (kinds[row] !== PUT || end - start > VALUE_BYTES_MAX) this.#rows.remove(number, key, low, high);
      else {
        const home = this.#rows.homeOf(number, key, low, high);
        home.put(number, key, low, high, timestamp, timestamp, FOLLOWED, value, start, end);
      }
    }
  }

  /** Returns a timestamp above which no commit that led to `files` wrote the key with this hash; `NEVER` says nothing. */
  writtenUpTo(files: FamilyFiles, { low, high }: Hash64): number {
    const { toldFrom } = this.lineages.commitsOf(files);
    return Math.max(toldFrom, this.#written.writtenUpTo(low | 0, high | 0));
  }

  /** Hashes the keys of the rows `[from, to)`, and has the processor fetch side by side what is written over for them. */
  #prefetchTold({ columns, order }: ReducedRows, from: number, to: number): KeyHashes {
    const { bytes, keyStarts, keyEnds } = columns;
    const hashes = this.#toldHashes;
    for (let row = from; row < to; row += 1) {
      const operation = order[row] as number;
      hashes.setSlice(row - from, keyStarts[operation] as number, keyEnds[operation] as number);
    }
    hashes.hashSlices(new DataView(bytes.buffer, bytes.byteOffset, bytes.length), to - from);
    this.#written.prefetchMany(hashes.halves, to - from);
    this.#rows.prefetchMany(hashes.halves, to - from, this.#toldSlots);
    return hashes;
  }

  #find(
    family: Family,
    files: FamilyFiles,
    asOf: number,
    now: number,
    key: Uint8Array,
    hash: Hash64,
    passed: number,
  ): KnownRow | null | undefined {
    const rows = this.#rows.find(family.record.number, key, hash.low | 0, hash.high | 0);
    return rows && this.#judge(rows, family, files, asOf, now, key, hash, passed);
  }

  /** Returns what the row that `rows` show says of a read. */
  #judge(
    rows: RowCache,
    family: Family,
    files: FamilyFiles,
    asOf: number,
    now: number,
    key: Uint8Array,
    hash: Hash64,
    passed: number,
  ): KnownRow | null | undefined {
    if (asOf < rows.since && !isGoneBy(rows, asOf, now)) return undefined;
    this.#credit.noteHit();
    const isLater = asOf > rows.until;
    if (isLater && !this.#isStillNewest(rows, files, key, hash, passed)) return undefined;
    this.#hits += 1;
    // It is not carried on: a newer version that has expired as well may be gone without a trace.
    if (mayExpire(family) && hasNoValue(family, key, rows, Math.max(asOf, now))) return null;
    if (isLater) rows.extend(asOf, rows.mark === PAST && !this.#isPresent(files, asOf) ? PAST : FOLLOWED);
    if (rows.valueEnd < rows.valueStart) return null;
    if (!this.curve.isPaused) this.#sampleHit(rows, files, hash.high ^ family.record.number, key);
    return rows;
  }

  /** Tells whether nothing was committed on a key since the row that `rows` show was the truth. So many files of delta have no row of it. */
  #isStillNewest(rows: RowCache, files: FamilyFiles, key: Uint8Array, hash: Hash64, passed: number): boolean {
    const { mark, until } = rows;
    const { toldFrom, deleted } = this.lineages.commitsOf(files);
    if (mark === FOLLOWED && until >= toldFrom && !deleted.mayCover(key, until)) return true;
    if (until < this.lineages.mergedUpTo(files, key)) return false;
    let mayBeDeleted = false;
    for (let at = 0; at < files.delta.length; at += 1) {
      const file = files.delta[at] as FileEntry;
      if (file.maxTimestamp <= until || !holdsKey(file, key)) continue;
      mayBeDeleted ||= file.rangeDeletes > 0;
      if (at < passed || file.rows === 0) continue;
      if (this.#tables.get(file)?.mayContain(hash.low | 0, hash.high | 0) !== false) return false;
    }
    return !mayBeDeleted || deletedUpTo(this.#tables, files.delta, key) <= until;
  }

  /** Tells whether we know of no commit on the family of `files` after a time. */
  #isPresent(files: FamilyFiles, asOf: number): boolean {
    return asOf >= this.lineages.commitsOf(files).last;
  }

  #sampleHit(rows: RowCache, files: FamilyFiles, id: number, key: Uint8Array): void {
    const weight = key.length + rows.valueEnd - rows.valueStart + ROW_OVERHEAD_BYTES;
    if (this.curve.samples(id, weight))
      this.curve.note(id, weight, this.#versionOf(files, key, rows.since, rows.until));
  }

  /** Returns a number that is the same for two reads of a key if the row of the first, had it been kept, would answer the second. */
  #versionOf(files: FamilyFiles, key: Uint8Array, since: number, until: number): number {
    const mergedUpTo = this.lineages.mergedUpTo(files, key);
    if (until < mergedUpTo) return -until;
    const { toldFrom, deleted } = this.lineages.commitsOf(files);
    return Math.min(Math.max(toldFrom, deleted.upTo(key)), mergedUpTo) + (since > toldFrom ? 0 : since);
  }

  /** Notes that a key is not known, and tells whether it was not before, lately. */
  #wasMissed(low: number, high: number): boolean {
    this.#missed ??= new MissedKeys(this.#rows.count * this.#shareBytes);
    return this.#missed.knocks(low, high);
  }
}

/** Returns a copy of the value of a row, if it has one. */
export function knownValue(row: KnownRow | null): OwnBytes | undefined {
  return row === null ? undefined : valueOfWords(row.words, row.valueStart, row.valueEnd);
}

/** Tells whether a row says that its key had no value by the clock, after the last commit then, and a read is no earlier in either. */
function isGoneBy({ since, until }: RowCache, asOf: number, now: number): boolean {
  return until <= asOf && since <= now;
}

function hasNoValue(family: Family, key: Uint8Array, rows: RowCache, expiryAt: number): boolean {
  return rows.valueEnd < rows.valueStart || hasExpired(family, key, rows.since, rows.bytes, rows, expiryAt);
}

function isLog({ record }: Family): boolean {
  return record.kind !== 'kv';
}
