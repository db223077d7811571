/**
 * The seeks of a lookup that has met an operand, made before it comes to their files: it will need every version down to a put, and would
 * else wait for one request after the other.
 *
 *     run 9   merge     ◄ has been read
 *     run 8   [ … ]     ◄ is waited for
 *     run 7   [ … ]  ┐
 *     run 6   ·      ├ beside it; the filter of run 6 says no
 *     run 5   [ … ]  ┘ has more puts than operands: what lies below it is more likely not needed
 *
 * Invariants:
 * - Nothing fails for being early: a lookup that comes to a file seeks again, and is told what is wrong with it.
 * - No block is asked for any more once the lookup has ended.
 */
import { abortable, type Hash64 } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { BLOCKED, type SstCursor, type Step } from '@clortho/sst';
import type { Tables } from '../cache/tables.ts';

/** So many files are sought together for each operand that was found: what lies below a put is read in vain. */
const SEEKS_PER_OPERAND = 4;

/** See the module. */
export class EarlySeeks {
  readonly #tables: Tables;
  readonly #key: Uint8Array;
  readonly #hash: Hash64;
  readonly #asOf: number;
  /** They hold their blocks, which the cache need not. */
  readonly #cursors = new Map<FileEntry, SstCursor>();
  readonly #ending = new AbortController();
  /** Those that are under way; none fails. */
  readonly #loads = new Map<SstCursor, Promise<void>>();

  /** Will seek the version of a key as of a time; `hash` is its own. */
  constructor(tables: Tables, key: Uint8Array, hash: Hash64, asOf: number) {
    this.#tables = tables;
    this.#key = key;
    this.#hash = hash;
    this.#asOf = asOf;
  }

  /**
   * Begins to load what the key has in `files`, which follow the one that is `awaited`, or to open them; no further than the backend has room for it.
   * So many `operands` were found.
   */
  begin(
    awaited: FileEntry,
    files: readonly FileEntry[],
    operands: number,
    signal: AbortSignal | undefined,
  ): void {
    let left = SEEKS_PER_OPERAND * operands;
    // That all versions so far are operands.
    let chance = awaited.merges / awaited.rows;
    for (const file of files) {
      if (left === 0 || chance <= 1 / 2 || !this.#tables.files.mayReadEarly) return;
      const sst = this.#tables.get(file);
      if (sst === undefined) this.#tables.openings.openAhead(file, signal);
      if (sst?.mayContain(this.#hash.low, this.#hash.high) !== true) continue;
      if (!this.#cursors.has(file)) this.#seek(file, sst.cursor());
      left -= 1;
      chance *= file.merges / file.rows;
    }
  }

  /** Hands over the cursor that has sought in a file, if there is one. */
  take(file: FileEntry): SstCursor | undefined {
    const cursor = this.#cursors.get(file);
    this.#cursors.delete(file);
    return cursor;
  }

  /** Loads what a cursor is blocked on, unless the load that it had begun here brings that. `undefined` if there is no such load. */
  join(cursor: SstCursor, signal: AbortSignal | undefined): Promise<Step> | undefined {
    const loading = this.#loads.get(cursor);
    return loading && abortable(loading, signal).then(() => cursor.load(signal));
  }

  /** Lets go of the others. */
  end(): void {
    if (this.#loads.size > 0) this.#ending.abort();
    for (const cursor of this.#cursors.values()) cursor.release();
  }

  #seek(file: FileEntry, cursor: SstCursor): void {
    this.#cursors.set(file, cursor);
    const load = async (): Promise<void> => {
      if (cursor.seek(this.#key, this.#asOf) === BLOCKED && !cursor.awaitsAbove(this.#key))
        await cursor.load(this.#ending.signal);
    };
    const forget = (): void => void this.#loads.delete(cursor);
    this.#loads.set(cursor, load().then(forget, forget));
  }
}
