/**
 * The rows of a pruned scan that its predicate takes, as they are in the store.
 *
 *     chunks ─► where ─► candidates ─► check ─► checked rows ─► chunks
 *                                        │ of a key that was skipped in a newer file: its filter, and if that says yes, its rows
 *                                        │ folded from operands: a whole lookup, for what they were folded onto may have been skipped
 *
 * While checks have to load, ever more chunks are checked together: their requests overlap, and neighbouring blocks are one.
 *
 * Invariants:
 * - A row is handed out only if it is the version that a point lookup at the same time finds: a skipped block or file
 *   never makes an older version reappear.
 * - Candidates are of one shard of one view. Nothing is read or checked while checked rows are left.
 */
import {
  arrayOfLength,
  type Blank,
  blankOf,
  type Clock,
  ClorthoError,
  compareBytes,
  type Hash64,
  hashBytes,
  type KeyInterval,
  keySuccessor,
} from '@clortho/base';
import { type FileEntry, NO_FILES } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import type { OwnBytes, Prune, ScanRow } from '../api.ts';
import { holdsKey, overlaps } from './file-bounds.ts';
import type { GatheredRows } from './gathered-rows.ts';
import { LookupTarget } from './lookup.ts';
import { type Conclude, Lookups } from './lookups.ts';
import type { Pruning, Skipped } from './pruning.ts';
import { resolveLookup, type UseFound } from './run-lookup.ts';
import type { ScanChunk } from './scan-chunk.ts';
import { scanRow } from './scan-items.ts';
import type { Turns } from './turns.ts';
import { valueOf } from './value-of.ts';

/** For so many rows what was skipped is looked through at once; each row is compared with the little that they leave. */
const STRETCH_ROWS = 32;
/** The candidates that are checked together take about so much at most, with their chunks; the objects of each take so much. */
const BATCH_BYTES_MAX = 4 * 1024 * 1024;
const CANDIDATE_BYTES = 256;
/** How large a folded row is, only its check tells: so many are checked at first, then as many as the last ones say fit a batch, up to the rows of a chunk. */
const FOLDED_FIRST = 16;
const FOLDED_MAX = 1024;

/** The hash of the key that is checked: one is done with it before the next begins. */
const keyHash: Hash64 = { low: 0, high: 0 };

/** Why a candidate has to be checked: it was folded, or this was skipped about its key. `undefined`: it need not be. */
type Doubt = 'folded' | readonly Skipped[] | undefined;

/** What checks stand on. */
interface MatchContext {
  readonly turns: Turns;
  readonly clock: Clock;
}

/** See the module. */
export class MatchingRows {
  static #blank: Blank;
  readonly #context: MatchContext;
  readonly #prune: Prune;
  readonly #signal: AbortSignal | undefined;
  #candidates: ScanRow[] = [];
  /** By candidate, and how many are in doubt. */
  #doubts: Doubt[] = [];
  #doubted = 0;
  /** The last key that was read, until all up to it are checked. */
  #lastKey: Uint8Array | undefined;
  /** What the candidates and their chunks take, and from how much on they are checked. */
  #bytes = 0;
  #batchBytes = 0;
  #foldedAtOnce = FOLDED_FIRST;
  /** How many candidates have not stood their checks. */
  #refuted = 0;
  /** The next one is the last. */
  #checked: ScanRow[] = [];

  /** There are none yet. */
  constructor(context: MatchContext, prune: Prune, signal: AbortSignal | undefined) {
    if (!MatchingRows.#blank) MatchingRows.#blank = blankOf(MatchingRows, this);
    this.#context = context;
    this.#prune = prune;
    this.#signal = signal;
  }

  /** Whether keys were read that no check has come to. */
  get areUnchecked(): boolean {
    return this.#lastKey !== undefined;
  }

  /** Tells whether it is time to check, for a scan that may return so many more rows. */
  isDue(left: number): boolean {
    if (!this.areUnchecked) return false;
    return this.#doubted === 0 || this.#bytes >= this.#batchBytes || this.#candidates.length >= left;
  }

  /** Asks the predicate about the rows of a chunk, but for those that were `folded`, until `left` are sure. */
  add(chunk: ScanChunk, folded: ReadonlySet<number>, pruning: Pruning, left: number): void {
    const keys = keysOf(chunk, 0, chunk.length);
    const nearChunk = pruning.advanceTo(keys).filter((skipped) => overlaps(skipped, keys));
    const candidates = this.#candidates;
    let near = nearChunk;
    for (let index = 0; index < chunk.length && candidates.length - this.#doubted < left; index += 1) {
      if (index % STRETCH_ROWS === 0 && nearChunk.length > 0) {
        const stretch = keysOf(chunk, index, Math.min(index + STRETCH_ROWS, chunk.length));
        near = nearChunk.filter((skipped) => overlaps(skipped, stretch));
      }
      const row = chunk.row(index);
      if (folded.has(index)) this.#addCandidate(row, 'folded');
      else if (this.#takes(row))
        this.#addCandidate(row, near.some((skipped) => mayHide(skipped, row)) ? near : undefined);
    }
    this.#lastKey = chunk.key(chunk.length - 1);
    this.#bytes += chunk.keyBytes.length + chunk.valueBytes.length;
  }

  /**
   * Checks the first candidates, which were read of `target`: as many as may be `left` to return, or as were refuted so far. Returns the
   * key up to which all are checked. If it fails, clear.
   */
  async check(target: LookupTarget, left: number): Promise<Uint8Array> {
    const count = this.#countToCheck(Math.max(left, this.#refuted));
    const [rows, doubts] = [this.#candidates.splice(0, count), this.#doubts.splice(0, count)];
    const last = this.#candidates.length > 0 ? (rows.at(-1) as ScanRow).key : (this.#lastKey as Uint8Array);
    this.#checked = (this.#doubted > 0 ? await this.#settle(target, rows, doubts) : rows).reverse();
    this.#refuted += count - this.#checked.length;
    if (this.#candidates.length === 0) this.#dropCandidates();
    return last;
  }

  /** Adds checked rows to `into` until it has `rowsMax`, or `bytesMax` of them. */
  handOut(into: GatheredRows, rowsMax: number, bytesMax: number): void {
    while (this.#checked.length > 0 && into.length < rowsMax && into.bytes < bytesMax)
      into.addRow(this.#checked.pop() as ScanRow);
  }

  /** Lets go of all rows, and begins with single chunks again: a scan that starts over has to get on. */
  clear(): void {
    this.#dropCandidates();
    this.#checked = [];
    this.#batchBytes = 0;
  }

  #takes(row: ScanRow): boolean {
    const answer: unknown = this.#prune.where(row);
    if (answer instanceof Promise)
      throw new ClorthoError(
        'CLORTHO_INVALID',
        'the predicate answers at once, not by a promise: prune.where',
      );
    return Boolean(answer);
  }

  #addCandidate(row: ScanRow, doubt: Doubt): void {
    this.#candidates.push(row);
    this.#doubts.push(doubt);
    this.#bytes += CANDIDATE_BYTES;
    if (doubt !== undefined) this.#doubted += 1;
  }

  #dropCandidates(): void {
    this.#candidates = [];
    this.#doubts = [];
    this.#doubted = 0;
    this.#lastKey = undefined;
    this.#bytes = 0;
  }

  #countToCheck(countMax: number): number {
    const end = Math.min(countMax, this.#doubts.length);
    let count = 0;
    for (let folded = 0; count < end && folded < this.#foldedAtOnce; count += 1)
      if (this.#doubts[count] === 'folded') folded += 1;
    return count;
  }

  /** Returns what the store has in place of candidates, as far as it is wanted. */
  async #settle(whole: LookupTarget, rows: readonly ScanRow[], doubts: readonly Doubt[]): Promise<ScanRow[]> {
    /** Of a folded one its row; of another one the newest timestamp that was skipped. */
    const found = arrayOfLength<ScanRow | number | undefined>(rows.length);
    const folded = { rows: 0, bytes: 0 };
    const taken: UseFound<ScanRow | undefined> = (resolved, _, key) => {
      folded.rows += 1;
      folded.bytes += CANDIDATE_BYTES + resolved.valueEnd - resolved.valueStart;
      const row = scanRow(key as OwnBytes, valueOf(resolved), resolved.timestamp);
      return this.#takes(row) ? row : undefined;
    };
    const conclude: Conclude<ScanRow | number> = (lookup, target, key, signal) =>
      target === whole ? resolveLookup(lookup, whole, key, taken, signal) : lookup.newestTimestamp;
    const lookups = new Lookups(found, conclude, this.#context, this.#signal);
    // Neighbours have one doubt, whose files take longer to find than to ask.
    let asked: Doubt;
    let opened: readonly (Sst | undefined)[] = [];
    await lookups.run(
      rows.map(({ key }) => key),
      (_, at) => {
        const doubt = doubts[at];
        if (doubt === undefined || doubt === 'folded') return doubt && whole;
        if (doubt !== asked) [asked, opened] = [doubt, doubt.map(({ file }) => whole.tables.get(file))];
        return this.#hidingFiles(whole, doubt, opened, rows[at] as ScanRow);
      },
    );
    if (folded.rows > 0)
      this.#foldedAtOnce = Math.min(FOLDED_MAX, Math.ceil((BATCH_BYTES_MAX * folded.rows) / folded.bytes));
    if (lookups.haveLoaded)
      this.#batchBytes = Math.min(BATCH_BYTES_MAX, 2 * Math.max(this.#batchBytes, this.#bytes));
    const settled: ScanRow[] = [];
    for (const [at, row] of rows.entries()) {
      const [value, doubt] = [found[at], doubts[at]];
      if (doubt !== undefined) this.#doubted -= 1;
      if (typeof value === 'object') settled.push(value);
      else if (doubt !== 'folded' && (value ?? 0) <= row.timestamp) settled.push(row);
    }
    return settled;
  }

  /** Returns the files that may have a newer version of a row where they were skipped, if there are any; some of them are `opened`. */
  #hidingFiles(
    whole: LookupTarget,
    skipped: readonly Skipped[],
    opened: readonly (Sst | undefined)[],
    row: ScanRow,
  ): LookupTarget | undefined {
    const { family, files, time } = whole;
    this.#context.turns.noteFiles(skipped.length);
    hashBytes(row.key, 0, row.key.length, keyHash);
    let hiding: Set<FileEntry> | undefined;
    for (let at = 0; at < skipped.length; at += 1) {
      const keys = skipped[at] as Skipped;
      if (opened[at]?.mayContain(keyHash.low, keyHash.high) === false || !mayHide(keys, row)) continue;
      hiding ??= new Set();
      hiding.add(keys.file);
    }
    if (hiding === undefined) return undefined;
    const delta = files.delta.filter(hiding.has, hiding);
    return new LookupTarget(whole, family, { ...NO_FILES, delta }, time);
  }
}

function mayHide(skipped: Skipped, row: ScanRow): boolean {
  return skipped.file.maxTimestamp > row.timestamp && holdsKey(skipped, row.key);
}

/** Returns the keys of the rows `[from, to)` of a chunk in either order, and all between them. */
function keysOf(chunk: ScanChunk, from: number, to: number): KeyInterval {
  const [one, other] = [chunk.key(from), chunk.key(to - 1)];
  const [start, last] = compareBytes(one, other) <= 0 ? [one, other] : [other, one];
  return { start, end: keySuccessor(last) };
}
