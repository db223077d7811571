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
 * - Candidates are of one shard of one view, and there are none while checked rows are left.
 */
import {
  type Clock,
  ClorthoError,
  compareBytes,
  type Hash64,
  hashBytes,
  type KeyInterval,
  keySuccessor,
} from '@clortho/base';
import { type FileEntry, NO_FILES } from '@clortho/manifest';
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
/** The chunks whose rows are checked together take about so much at most. */
const BATCH_BYTES_MAX = 4 * 1024 * 1024;

/** The hash of the key that is checked: one is done with it before the next begins. */
const keyHash: Hash64 = { low: 0, high: 0 };

/** A row that cannot be handed out unchecked. */
class Doubt {
  /** Among the candidates. */
  readonly place: number;
  /** What was skipped about its key; `undefined` if it was folded. */
  readonly skipped: readonly Skipped[] | undefined;

  constructor(place: number, skipped: readonly Skipped[] | undefined) {
    this.place = place;
    this.skipped = skipped;
  }
}

/** What checks stand on. */
interface MatchContext {
  readonly turns: Turns;
  readonly clock: Clock;
}

/** See the module. */
export class MatchingRows {
  readonly #context: MatchContext;
  readonly #prune: Prune;
  readonly #signal: AbortSignal | undefined;
  #candidates: ScanRow[] = [];
  #doubts: Doubt[] = [];
  #lastKey: Uint8Array | undefined;
  /** The bytes of the chunks since the first candidate, and from how many on they are checked. */
  #bytes = 0;
  #batchBytes = 0;
  /** The next one is the last. */
  #checked: ScanRow[] = [];

  /** There are none yet. */
  constructor(context: MatchContext, prune: Prune, signal: AbortSignal | undefined) {
    this.#context = context;
    this.#prune = prune;
    this.#signal = signal;
  }

  /** Whether rows were read that have not been checked. */
  get areUnchecked(): boolean {
    return this.#candidates.length > 0;
  }

  /** Tells whether it is time to check, for a scan that may return so many more rows. */
  isDue(left: number): boolean {
    return this.#doubts.length === 0 || this.#bytes >= this.#batchBytes || this.#candidates.length >= left;
  }

  /** Asks the predicate about the rows of a chunk, but for those that were `folded`, until `left` are sure. */
  add(chunk: ScanChunk, folded: ReadonlySet<number>, pruning: Pruning, left: number): void {
    const keys = keysOf(chunk, 0, chunk.length);
    const nearChunk = pruning.advanceTo(keys).filter((skipped) => overlaps(skipped, keys));
    const [candidates, doubts] = [this.#candidates, this.#doubts];
    let near = nearChunk;
    for (let index = 0; index < chunk.length && candidates.length - doubts.length < left; index += 1) {
      if (index % STRETCH_ROWS === 0 && nearChunk.length > 0) {
        const stretch = keysOf(chunk, index, Math.min(index + STRETCH_ROWS, chunk.length));
        near = nearChunk.filter((skipped) => overlaps(skipped, stretch));
      }
      const row = chunk.row(index);
      const isFolded = folded.has(index);
      if (!isFolded && !this.#takes(row)) continue;
      if (isFolded) doubts.push(new Doubt(candidates.length, undefined));
      else if (near.some((skipped) => mayHide(skipped, row))) doubts.push(new Doubt(candidates.length, near));
      candidates.push(row);
    }
    this.#lastKey = chunk.key(chunk.length - 1);
    if (candidates.length > 0) this.#bytes += chunk.keyBytes.length + chunk.valueBytes.length;
  }

  /** Checks all candidates, which were read of `target`. Returns the last key that was read since the check before. If it fails, clear. */
  async check(target: LookupTarget): Promise<Uint8Array | undefined> {
    const last = this.#lastKey;
    const rows: (ScanRow | undefined)[] = this.#candidates;
    if (this.#doubts.length > 0) await this.#settleDoubts(target, rows);
    this.#checked = rows.filter((row) => row !== undefined).reverse();
    this.#dropCandidates();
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

  #dropCandidates(): void {
    this.#candidates = [];
    this.#doubts = [];
    this.#lastKey = undefined;
    this.#bytes = 0;
  }

  /** Puts what the store has in the places of the rows that are in doubt: nothing, if that is not wanted. */
  async #settleDoubts(whole: LookupTarget, rows: (ScanRow | undefined)[]): Promise<void> {
    const doubts = this.#doubts;
    const rowOf = (at: number): ScanRow => rows[(doubts[at] as Doubt).place] as ScanRow;
    const found = new Array<ScanRow | number | undefined>(doubts.length);
    const conclude: Conclude<ScanRow | number> = (lookup, target, key, signal) =>
      target === whole ? resolveLookup(lookup, whole, key, foundRow, signal) : lookup.newestTimestamp;
    const lookups = new Lookups(found, conclude, this.#context, this.#signal);
    await lookups.run(
      doubts.map((_, at) => rowOf(at).key),
      (_, at) => {
        const { skipped } = doubts[at] as Doubt;
        return skipped === undefined ? whole : this.#hidingFiles(whole, skipped, rowOf(at));
      },
    );
    for (const [at, { place, skipped }] of doubts.entries()) {
      const value = found[at];
      if (typeof value === 'object') rows[place] = this.#takes(value) ? value : undefined;
      else if (skipped === undefined || (value ?? 0) > rowOf(at).timestamp) rows[place] = undefined;
    }
    if (lookups.haveLoaded)
      this.#batchBytes = Math.min(BATCH_BYTES_MAX, 2 * Math.max(this.#batchBytes, this.#bytes));
  }

  /** Returns the files that may have a newer version of a row where they were skipped, if there are any. */
  #hidingFiles(whole: LookupTarget, skipped: readonly Skipped[], row: ScanRow): LookupTarget | undefined {
    const { tables, family, files, time } = whole;
    this.#context.turns.noteFiles(skipped.length);
    hashBytes(row.key, 0, row.key.length, keyHash);
    let hiding: Set<FileEntry> | undefined;
    for (const keys of skipped) {
      if (tables.get(keys.file)?.mayContain(keyHash.low, keyHash.high) === false || !mayHide(keys, row))
        continue;
      hiding ??= new Set();
      hiding.add(keys.file);
    }
    if (hiding === undefined) return undefined;
    const delta = files.delta.filter(hiding.has, hiding);
    return new LookupTarget(whole, family, { ...NO_FILES, delta }, time);
  }
}

const foundRow: UseFound<ScanRow> = (resolved, _, key) =>
  scanRow(key as OwnBytes, valueOf(resolved), resolved.timestamp);

function mayHide(skipped: Skipped, row: ScanRow): boolean {
  return skipped.file.maxTimestamp > row.timestamp && holdsKey(skipped, row.key);
}

/** Returns the keys of the rows `[from, to)` of a chunk in either order, and all between them. */
function keysOf(chunk: ScanChunk, from: number, to: number): KeyInterval {
  const [one, other] = [chunk.key(from), chunk.key(to - 1)];
  const [start, last] = compareBytes(one, other) <= 0 ? [one, other] : [other, one];
  return { start, end: keySuccessor(last) };
}
