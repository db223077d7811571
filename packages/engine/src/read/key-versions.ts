/**
 * The stored versions of one key, newest first. A file is opened once the versions have come down to its times.
 *
 *     newest timestamps of files    90  80  70 │ 60  50  40  30  20 │ 10 …
 *                                   read together   with the first version up to 60: four times as many
 *
 * Invariants:
 * - A version is shown only while no file that is left has a timestamp as high.
 * - No block is loaded that begins above the key.
 */
import {
  abortable,
  arrayOfLength,
  type Blank,
  blankOf,
  type Hash64,
  hashBytes,
  keySuccessor,
  throwIfAborted,
} from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import {
  BLOCKED,
  MergingCursor,
  ROW,
  type RowPosition,
  type Sst,
  type SstCursor,
  type Step,
  type Turn,
} from '@clortho/sst';
import { OPENINGS_AHEAD_MAX } from '../cache/openings.ts';
import type { Tables } from '../cache/tables.ts';
import { overlapping } from '../overlapping.ts';

/** The first files take about so much together, by a block of each; the next ones so many times what those may. */
const FIRST_BYTES = 1024 * 1024;
const GROWTH = 4;
/** What a file counts at least: all runs of a usual delta are among the first ones, and a few files of History. */
const FILE_BYTES_MIN = {
  delta: FIRST_BYTES / 16,
  current: FIRST_BYTES / 16,
  history: FIRST_BYTES / 4,
} as const;
/** Files beyond so many are opened in turns. */
const AT_ONCE_MAX = 32;

interface Source {
  readonly file: FileEntry;
  readonly cursor: SstCursor;
}

/** See the module. It begins blocked. */
export class KeyVersions {
  static #blank: Blank;
  readonly #tables: Tables;
  readonly #key: Uint8Array;
  readonly #hash: Hash64 = { low: 0, high: 0 };
  readonly #turn: Turn | undefined;
  /** Not opened yet; the newest is the last. */
  readonly #left: FileEntry[];
  #sources: Source[] = [];
  #merged = new MergingCursor<SstCursor>([]);
  /** The versions from this timestamp on have been shown, or are not wanted. */
  #below: number;
  #bytes: number;

  /** Will show what `files` have of `key` below a timestamp. `turn` is asked between files, where they are many. With `isEager` all files are opened at first. */
  constructor(
    tables: Tables,
    files: readonly FileEntry[],
    key: Uint8Array,
    below: number,
    turn: Turn | undefined,
    isEager = false,
  ) {
    if (!KeyVersions.#blank) KeyVersions.#blank = blankOf(KeyVersions, this);
    this.#tables = tables;
    this.#left = files.toSorted((left, right) => right.maxTimestamp - left.maxTimestamp).reverse();
    this.#key = key;
    hashBytes(key, 0, key.length, this.#hash);
    this.#below = below;
    this.#turn = turn;
    this.#bytes = isEager ? Number.POSITIVE_INFINITY : FIRST_BYTES;
  }

  /** The version that the last step came to, until the next one. */
  get row(): RowPosition {
    return this.#merged;
  }

  /** What the last move came to; BLOCKED, too, where a file that is left may have to come first. */
  get step(): Step {
    const { step, timestamp } = this.#merged;
    const file = this.#left.at(-1);
    return file === undefined || (step === ROW && timestamp > file.maxTimestamp) ? step : BLOCKED;
  }

  /** Moves on from a version. */
  next(): Step {
    this.#below = this.#merged.timestamp;
    this.#merged.next();
    return this.step;
  }

  /** Moves on to the first version below a timestamp, which is no higher than that of this one. */
  skipTo(below: number): Step {
    this.#below = below;
    this.#add([], []);
    return this.step;
  }

  /** Completes a move that was blocked: returns ROW or END. */
  async load(signal: AbortSignal | undefined): Promise<Step> {
    while (this.step === BLOCKED) {
      if (this.#merged.step === BLOCKED) await this.#merged.load(signal);
      else {
        const files = this.#nextFiles();
        this.#add(files, await this.#open(files, signal));
      }
    }
    return this.step;
  }

  /** The same, if the next files are few and open, and memory has their blocks; else it stays BLOCKED. */
  loadAtOnce(): Step {
    if (this.#merged.step === BLOCKED) return BLOCKED;
    const files = this.#nextFiles();
    if (files.length > AT_ONCE_MAX) return BLOCKED;
    const opened = files.map((file) => this.#tables.get(file));
    if (opened.every((sst) => sst !== undefined)) this.#add(files, opened);
    return this.step;
  }

  /** Lets go of all files. */
  close(): void {
    for (const { cursor } of this.#sources) cursor.release();
  }

  /** Returns the files that are opened next, the newest first. */
  #nextFiles(): FileEntry[] {
    const files: FileEntry[] = [];
    for (let room = this.#bytes; room > 0 && files.length < this.#left.length;) {
      const file = this.#left.at(-1 - files.length) as FileEntry;
      files.push(file);
      room -= Math.max(FILE_BYTES_MIN[file.tier], file.bytes / file.blocks);
    }
    return files;
  }

  /** Returns the readers of those files whose filters allow the key, in their places. */
  async #open(files: readonly FileEntry[], signal: AbortSignal | undefined): Promise<(Sst | undefined)[]> {
    const turn = this.#turn;
    const opened = arrayOfLength<Sst | undefined>(files.length);
    await overlapping(files.length, OPENINGS_AHEAD_MAX, async (at) => {
      // Not all at once: a file in memory is opened by decoding its index.
      for (let others = at < AT_ONCE_MAX ? undefined : turn?.(); others !== undefined; others = turn?.())
        await abortable(others, signal);
      throwIfAborted(signal);
      const sst = await this.#tables.openings.open(files[at] as FileEntry, signal);
      if (this.#mayHold(sst)) opened[at] = sst;
    });
    return opened;
  }

  /** Takes in the next files, and seeks the next version among them and the earlier ones. */
  #add(files: readonly FileEntry[], opened: readonly (Sst | undefined)[]): void {
    this.#left.length -= files.length;
    this.#bytes *= GROWTH;
    const hasMore = ({ file }: Source): boolean => file.minTimestamp < this.#below;
    for (const source of this.#sources) if (!hasMore(source)) source.cursor.release();
    this.#sources = this.#sources.filter(hasMore);
    const bounds = { lower: this.#key, upper: keySuccessor(this.#key) };
    for (const [at, file] of files.entries()) {
      const sst = opened[at];
      if (sst !== undefined && this.#mayHold(sst)) this.#sources.push({ file, cursor: sst.cursor(bounds) });
    }
    const cursors = this.#sources.map(({ cursor }) => cursor);
    for (const cursor of cursors) cursor.limitReadAhead(this.#tables.readAhead.shareAlone(cursors.length));
    this.#merged = new MergingCursor(cursors, this.#turn);
    this.#merged.seek(this.#key, this.#below - 1);
  }

  #mayHold(sst: Sst): boolean {
    return sst.mayContain(this.#hash.low, this.#hash.high);
  }
}
