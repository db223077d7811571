/**
 * Point lookup: all versions of one key that a read at one time can need, newest source first.
 *
 *     delta runs, newest first  ->  current  ->  history, by its ends (only if nothing newer was found)
 *
 * A lookup is a state machine that runs synchronously as long as memory can answer: `step` until it is not
 * BLOCKED, awaiting `load` in between. `peek` is a lookup that gives up when blocked.
 *
 * Invariants:
 * - A read at or above every commit of the shard never looks at History.
 * - A file is opened only if its key range and its times allow the key, and read only if its filter does.
 * - Operands are followed no further than to a range delete, once those are at hand: the first load below an operand brings them.
 * - No load begins with a block whose keys are all above the key.
 * - Nothing is loaded for a row that is known, once the files that are newer have been passed.
 * - With a file that has to be opened, up to as many others are opened as it has asked before, open or not, and 64 at most. From the second on, so may the runs of a `kv` family and its file of Current be.
 */
import {
  allEnded,
  type Blank,
  blankOf,
  EMPTY_BYTES,
  equalSlices,
  type Hash64,
  hashBytes,
} from '@clortho/base';
import { type Resolved, resolveAt, VersionGroup } from '@clortho/compaction';
import type { FamilyFiles, FileEntry } from '@clortho/manifest';
import { BLOCKED, END, MERGE, NEVER, ROW, type Sst, type SstCursor, type Step } from '@clortho/sst';
import { OPENINGS_AHEAD_MAX } from '../cache/openings.ts';
import type { Epoch } from '../cache/retired-memory.ts';
import type { Tables } from '../cache/tables.ts';
import type { Family } from '../catalog/family.ts';
import { EarlySeeks } from './early-seeks.ts';
import { fencesOf } from './fences.ts';
import { holdsKey, isFromLower } from './file-bounds.ts';
import { orderOf } from './history-order.ts';
import type { KnownFolds } from './known-folds.ts';
import type { KnownRow, KnownRows } from './known-rows.ts';
import { deletedUpTo, loadRangeDeletes, rangeDeletesOf } from './range-deletes.ts';
import { expiredFloor, NO_FLOOR, type ReadTime } from './read-time.ts';
import { valueOfWords } from './value-of.ts';

/** What a lookup reads. */
export class LookupTarget {
  static #blank: Blank;
  readonly tables: Tables;
  readonly folds: KnownFolds;
  readonly family: Family;
  readonly files: FamilyFiles;
  readonly time: ReadTime;
  /** They are asked before a load, and told what was found. */
  readonly known: KnownRows | undefined;

  /** See the fields. */
  constructor(
    store: Pick<LookupTarget, 'tables' | 'folds'>,
    family: Family,
    files: FamilyFiles,
    time: ReadTime,
    known?: KnownRows,
  ) {
    if (!LookupTarget.#blank) LookupTarget.#blank = blankOf(LookupTarget, this);
    this.tables = store.tables;
    this.folds = store.folds;
    this.family = family;
    this.files = files;
    this.time = time;
    this.known = known;
  }

  /** Whether a key may have operands. */
  get mayFold(): boolean {
    return this.family.record.merge !== undefined && this.files.delta.length > 0;
  }
}

/** No more lie above Current while compaction keeps up. */
const RUNS_AT_ONCE_MAX = 11;
const NO_FILES: readonly FileEntry[] = [];
/** Below an operand so many files are looked at early for each that was asked before. */
const EARLY_PER_ASKED = 8;
/** To fold operands takes about so much of the time of a read on this machine; beside a request it is nothing. */
const READS_PER_FOLD = 1 / 16;

/** One lookup at a time; {@link Lookup.start} makes it ready for the next. */
export class Lookup {
  readonly #group = new VersionGroup();
  readonly #hash: Hash64 = { low: 0, high: 0 };
  #target: LookupTarget | undefined;
  #epoch: Epoch | undefined;
  #key: Uint8Array = EMPTY_BYTES;
  /** What began later does not matter. */
  #latest = 0;
  /** Nor does what began by then, and has expired or lies beneath a range delete. */
  #floor = NO_FLOOR;
  #hasAskedRangeDeletes = false;
  /** A later version began then: what ended later still does not matter. */
  #endedBy: number = NEVER;
  #tier: readonly FileEntry[] = NO_FILES;
  #next = 0;
  /** The tier is sorted by lower bound: the search ends at the first one above the key. */
  #sorted = false;
  #tiersLeft = 0;
  /** How many files it has asked. */
  #asked = 0;
  #file: FileEntry | undefined;
  #opening: FileEntry | undefined;
  #opened: Sst | undefined;
  #cursor: SstCursor | undefined;
  #step: Step = END;
  #early: EarlySeeks | undefined;
  /** What the known rows have answered; `null` is that there is no row. */
  #recalled: Resolved | null | undefined;
  /** How many blocks were read for it. */
  #reads = 0;
  /** How many files it had to open that are not in the head. */
  #openings = 0;
  /** So many of its versions hold no block. */
  #detached = 0;

  /** The file that the last step was blocked on, … */
  get file(): FileEntry | undefined {
    return this.#file;
  }

  /** … and which of its blocks; -1 for its tail. */
  get block(): number {
    return this.#cursor?.awaitedBlock ?? -1;
  }

  /** Whether one block is all that it wants now: with an operand, its load would begin others. */
  get mayFollow(): boolean {
    return this.#cursor?.awaitsTwo === false && this.#group.length === 0;
  }

  /** How many versions it has come to. */
  get versions(): number {
    return this.#group.length;
  }

  /** The timestamp of the newest of them, of whatever kind. */
  get newestTimestamp(): number | undefined {
    return this.#group.length > 0 ? this.#group.timestamps[0] : undefined;
  }

  /**
   * Begins the lookup of `key`, which must not change until the lookup ends; `hash` is its own, if that is known. Above `writtenUpTo`
   * nobody has written it.
   */
  start(target: LookupTarget, key: Uint8Array, hash?: Hash64, writtenUpTo: number = NEVER): void {
    this.end();
    if (hash === undefined) hashBytes(key, 0, key.length, this.#hash);
    else {
      this.#hash.low = hash.low;
      this.#hash.high = hash.high;
    }
    this.#target = target;
    this.#epoch = target.tables.retired.enter();
    this.#latest = Math.min(target.time.asOf, writtenUpTo);
    this.#floor = expiredFloor(target.family, target.time);
    this.#hasAskedRangeDeletes = false;
    this.#endedBy = NEVER;
    this.#key = key;
    this.#tier = target.files.delta;
    this.#next = 0;
    this.#sorted = false;
    this.#tiersLeft = 2;
    this.#asked = 0;
    this.#reads = 0;
    this.#openings = 0;
    this.#detached = 0;
  }

  /** Goes on until the versions are complete (ROW if there are any, else END) or a load is needed (BLOCKED). */
  step(): Step {
    for (;;) {
      if (this.#cursor !== undefined && this.#readVersions(this.#cursor) === BLOCKED) return this.#recall();
      if (this.#isSettled()) return ROW;
      const file = this.#opening ?? this.#nextFile();
      if (file === undefined) return this.#group.length > 0 ? ROW : END;
      this.#file = file;
      const sst = this.#opened ?? this.#open().tables.get(file);
      if (sst === undefined) {
        this.#opening = file;
        return this.#recall();
      }
      this.#opening = undefined;
      this.#opened = undefined;
      this.#asked += 1;
      if (!sst.mayContain(this.#hash.low, this.#hash.high)) continue;
      this.#cursor = this.#early?.take(file) ?? sst.cursor();
      this.#step = this.#cursor.seek(this.#key, this.#open().time.asOf);
    }
  }

  /** Tells whether the last step was blocked on the block that its file has for another key as well. */
  awaitsAround(key: Uint8Array): boolean {
    return this.#cursor?.awaitsAround(key) === true && holdsKey(this.#file as FileEntry, key);
  }

  /** Lets go of the blocks in which it has found operands: a thousand lookups that wait would hold one of every run each. */
  detach(): void {
    if (this.#group.length > this.#detached) this.#group.detach(this.#detached);
    this.#detached = this.#group.length;
  }

  /** Lets the loads of other callers go before that of its block. */
  markBulk(): void {
    this.#cursor?.markBulk();
  }

  /** Loads what the last step was blocked on. Where it `isAlone` to want a block, it may take no more of it than its own rows. */
  load(isAlone: boolean, signal?: AbortSignal): Promise<void> {
    const loading = this.#loadFile(isAlone, signal);
    if (this.#group.length === 0 || this.#hasAskedRangeDeletes) return loading;
    const { tables, files } = this.#open();
    return allEnded([
      loading,
      loadRangeDeletes(tables, files.delta, signal).then(() => this.#askRangeDeletes()),
    ]);
  }

  /** As {@link load}, at once, if the last step was blocked on a block that is at hand. Tells whether it was. */
  loadAtOnce(): boolean {
    return this.#arrive(this.#cursor?.peekKey());
  }

  /** The same, if `other` has just loaded that block. */
  follow(other: Lookup): boolean {
    const step = other.#cursor && this.#cursor?.follow(other.#cursor);
    // It may have been evicted before this one began.
    if (step !== undefined)
      this.#epoch = this.#open().tables.retired.join(this.#epoch as Epoch, other.#epoch as Epoch);
    return this.#arrive(step);
  }

  /**
   * Returns what the key resolves to, BLOCKED if range deletes must be loaded first, or `undefined` if it is absent.
   */
  resolve(): Resolved | undefined | typeof BLOCKED {
    if (this.#recalled !== undefined) return this.#recalled ?? undefined;
    const target = this.#open();
    const resolved = this.#group.length === 0 ? undefined : this.#resolveVersions(target);
    if (resolved === undefined)
      target.known?.noteAbsent(target, this.#key, this.#hash, this.#reads + this.#openings);
    else if (resolved !== BLOCKED)
      target.known?.note(target, this.#key, this.#hash, resolved, this.#cost(target));
    return resolved;
  }

  /** Ends the lookup and lets go of what it held. */
  end(): void {
    this.#cursor?.release();
    this.#cursor = undefined;
    this.#early?.end();
    this.#early = undefined;
    this.#recalled = undefined;
    this.#file = undefined;
    this.#opening = undefined;
    this.#opened = undefined;
    if (this.#epoch !== undefined) this.#open().tables.retired.leave(this.#epoch);
    this.#epoch = undefined;
    this.#target = undefined;
    this.#tier = NO_FILES;
    this.#key = EMPTY_BYTES;
    this.#group.clear();
  }

  #open(): LookupTarget {
    if (this.#target === undefined) throw new TypeError('a lookup is started before it steps');
    return this.#target;
  }

  async #loadFile(isAlone: boolean, signal: AbortSignal | undefined): Promise<void> {
    if (this.#opening !== undefined) {
      const opening = this.#open().tables.openings.open(this.#opening, signal);
      if (this.#opening.content === undefined) this.#openings += 1;
      this.#openAhead(signal);
      this.#openAll(signal);
      this.#seekAhead(signal);
      this.#opened = await opening;
    } else if (this.#cursor !== undefined) {
      const cursor = this.#cursor;
      const loading =
        this.#early?.join(cursor, signal) ?? (isAlone ? cursor.loadKey(signal) : cursor.load(signal));
      this.#seekAhead(signal);
      this.#arrive(await loading);
    }
  }

  /** Raises the floor to the newest range delete over the key, if memory can tell. */
  #askRangeDeletes(): void {
    const { tables, files, time } = this.#open();
    const deleted = deletedUpTo(tables, files.delta, this.#key, time.asOf);
    if (deleted === NEVER) return;
    this.#hasAskedRangeDeletes = true;
    this.#floor = Math.max(this.#floor, deleted - 1);
  }

  /** Takes the step that a load of a block has come to, if there was one. */
  #arrive(step: Step | undefined): boolean {
    if (step === undefined) return false;
    this.#step = step;
    this.#reads += this.#target?.known?.costs.readsOf(this.#cursor?.block) ?? 0;
    return true;
  }

  #resolveVersions({
    tables,
    folds,
    family,
    files,
    time,
  }: LookupTarget): Resolved | undefined | typeof BLOCKED {
    const rangeDeletes = rangeDeletesOf(tables, files.delta);
    if (rangeDeletes === BLOCKED) return BLOCKED;
    const resolved = resolveAt(this.#group, time.asOf, family.rulesWith(rangeDeletes), time.expiryAt);
    if (resolved?.owned) folds.note(family, this.#key, this.#hash, resolved, this.#group.length);
    return resolved;
  }

  /** Returns what a known row would have saved, in reads. */
  #cost({ tables }: LookupTarget): number {
    return this.#reads + (this.#group.length > 1 && tables.files.isLocal ? READS_PER_FOLD : 0);
  }

  /** Returns BLOCKED, unless the known rows can answer in place of the files that are left. */
  #recall(): Step {
    const target = this.#open();
    if (this.#group.length > 0) return BLOCKED;
    const passed = this.#tiersLeft === 2 ? this.#next - 1 : target.files.delta.length;
    const row = target.known?.recall(target, this.#key, this.#hash, passed);
    if (row === undefined) return BLOCKED;
    this.#recalled = row && copyOf(row);
    return row === null ? END : ROW;
  }

  /** Has the next files of the tier opened: a key that was in none of so many is not likely to be in the next one. */
  #openAhead(signal: AbortSignal | undefined): void {
    const { tables } = this.#open();
    let left = this.#sorted ? 0 : Math.min(this.#asked, OPENINGS_AHEAD_MAX);
    for (let at = this.#next; at < this.#tier.length && left > 0; at += 1) {
      const file = this.#tier[at] as FileEntry;
      if (!this.#mayHold(file)) continue;
      tables.openings.openAhead(file, signal);
      left -= 1;
    }
  }

  /** Has the few files that a `kv` family has for the key opened at once, where they are far away: a key that was not in the first is mostly in the last. */
  #openAll(signal: AbortSignal | undefined): void {
    const { tables, family, files, known } = this.#open();
    if (family.record.kind !== 'kv' || this.#tiersLeft < 2 || this.#asked === 0 || this.#group.length > 0)
      return;
    if (this.#opening?.content !== undefined || known?.has(family, this.#key, this.#hash) === true) return;
    const base = files.current[fencesOf(files.current).firstReaching(this.#key)];
    for (const file of [...this.#tier.slice(this.#next, this.#next + RUNS_AT_ONCE_MAX), base]) {
      if (file !== undefined && this.#mayHold(file) && tables.files.mayReadEarly)
        tables.openings.openAhead(file, signal);
    }
  }

  /** Has the next files sought, if there is an operand and no fold is known that it could stand on. */
  #seekAhead(signal: AbortSignal | undefined): void {
    if (this.#group.length === 0 || this.#sorted) return;
    const { tables, folds, family, files, time } = this.#open();
    if (!tables.files.mayReadEarly || folds.has(family, this.#key, this.#hash, time.asOf)) return;
    const count = Math.min(EARLY_PER_ASKED * this.#asked, OPENINGS_AHEAD_MAX);
    const first = fencesOf(files.current).firstReaching(this.#key);
    const next: FileEntry[] = [];
    for (let at = this.#next; at <= this.#tier.length && next.length < count; at += 1) {
      const file = this.#tier[at] ?? files.current[first];
      if (file !== undefined && this.#mayHold(file)) next.push(file);
    }
    this.#early ??= new EarlySeeks(tables, this.#key, this.#hash, time.asOf);
    this.#early.begin(this.#file as FileEntry, next, this.#group.length, signal);
  }

  #isSettled(): boolean {
    const { length, kinds, timestamps } = this.#group;
    return length > 0 && (kinds[length - 1] !== MERGE || (timestamps[length - 1] as number) <= this.#floor);
  }

  #readVersions(cursor: SstCursor): Step {
    const { folds, family, time } = this.#open();
    let step = this.#step;
    for (; step === ROW && this.#isOnKey(cursor); step = cursor.next()) {
      // A later file of History may hold the version that was alive.
      if (cursor.endTimestamp <= time.asOf) break;
      if (!this.#group.begun) this.#group.begin(cursor);
      this.#group.push(cursor);
      const folded = cursor.kind === MERGE && folds.valueAt(family, this.#key, this.#hash, cursor.timestamp);
      if (folded) this.#group.settle(folded);
      else if (cursor.kind === MERGE && !this.#hasAskedRangeDeletes && this.#group.length === 1)
        this.#askRangeDeletes();
      if (this.#isSettled()) break;
    }
    if (step === BLOCKED && !cursor.awaitsAbove(this.#key)) {
      this.#step = BLOCKED;
      return BLOCKED;
    }
    if (step === ROW && this.#tiersLeft === 0 && !this.#group.begun) this.#lookBack(cursor);
    cursor.release();
    this.#cursor = undefined;
    return END;
  }

  /** Of a key that had no value at the time, all later files of History may have versions. The seek has passed the first of these, if it is here. */
  #lookBack(cursor: SstCursor): void {
    if (cursor.block !== undefined && cursor.row > 0 && cursor.previous() === ROW && this.#isOnKey(cursor))
      this.#endedBy = Math.min(this.#endedBy, cursor.timestamp);
  }

  #isOnKey({ keyBytes, keyStart, keyEnd }: SstCursor): boolean {
    return equalSlices(keyBytes, keyStart, keyEnd, this.#key, 0, this.#key.length);
  }

  #nextFile(): FileEntry | undefined {
    const { files, time } = this.#open();
    for (;;) {
      while (this.#next < this.#tier.length) {
        const file = this.#tier[this.#next++] as FileEntry;
        if (this.#sorted && !isFromLower(file, this.#key)) break;
        if (this.#mayHold(file)) return file;
      }
      if (this.#tiersLeft === 0) return undefined;
      this.#tiersLeft -= 1;
      // In base a row may have a later timestamp than it was written at, where timestamps are forgotten.
      this.#latest = time.asOf;
      this.#next = 0;
      this.#sorted = false;
      if (this.#tiersLeft === 1) this.#enterCurrent(files.current);
      // A row of History ended before every version of the delta tier began: no operand is folded onto it.
      else if (time.latest || this.#group.length > 0) this.#tier = NO_FILES;
      else this.#enterHistory(files.history, time);
    }
  }

  /** Sets the tier to current, from the first file whose upper bound is above the key. */
  #enterCurrent(current: readonly FileEntry[]): void {
    this.#tier = current;
    this.#next = fencesOf(current).firstReaching(this.#key);
    this.#sorted = true;
  }

  /** Sets the tier to History, from the first file in which something ends after the time of the read. */
  #enterHistory(history: readonly FileEntry[], { asOf }: ReadTime): void {
    const order = orderOf(history);
    this.#tier = order.byLastEnd;
    this.#next = order.firstAfter(asOf);
  }

  #mayHold(file: FileEntry): boolean {
    if (file.rows === 0 || file.minTimestamp > this.#latest || file.minEndTimestamp > this.#endedBy)
      return false;
    return file.maxTimestamp > this.#floor && holdsKey(file, this.#key);
  }
}

function copyOf({ since, words, valueStart, valueEnd }: KnownRow): Resolved {
  const valueBytes = valueOfWords(words, valueStart, valueEnd);
  return { timestamp: since, valueBytes, valueStart: 0, valueEnd: valueBytes.length, owned: true };
}
