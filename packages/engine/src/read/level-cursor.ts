/**
 * One cursor over the files of a lane, which are disjoint and in key order: opens a file when it is reached.
 *
 * Invariants:
 * - At most one file is under the cursor. A file is opened only when a move comes to it, or to the one before once a whole one was passed; ever more
 *   of them while none of their blocks is read.
 * - Reading ahead goes on from file to file, by as many blocks as were passed.
 */
import { type Blank, blankOf, compareBytes, type KeyInterval } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import {
  BLOCKED,
  type Block,
  type BlockCursor,
  END,
  ROW,
  ShownRow,
  type Sst,
  type SstCursor,
  type Step,
} from '@clortho/sst';
import type { Tables } from '../cache/tables.ts';
import { isBelowUpper } from './file-bounds.ts';

/** Counts of blocks over all files that the cursor visited. */
export interface BlockCounts {
  blocksRead: number;
  blocksSkipped: number;
}

/** Knows how a scan reads its files. */
export interface FileCursors {
  cursorOver(sst: Sst, file: FileEntry): SstCursor;
  needsAll(file: FileEntry): boolean;
}

/** Lets go of a file and counts what was read of it. */
export function leaveFile(cursor: SstCursor, counts: BlockCounts): void {
  counts.blocksRead += cursor.blocksRead;
  counts.blocksSkipped += cursor.blocksSkipped;
  cursor.release();
}

/** So many files are opened ahead at most, beside the next one. */
const UNREAD_FILES_MAX = 15;

type Move = (cursor: SstCursor) => Step;

const first: Move = (cursor) => cursor.seekFirst();
const last: Move = (cursor) => cursor.seekLast();

/** See the module. */
export class LevelCursor extends ShownRow implements BlockCursor {
  static #blank: Blank;
  bytesPassed = 0;
  readonly #tables: Tables;
  readonly #files: readonly FileEntry[];
  readonly #cursors: FileCursors;
  readonly #counts: BlockCounts;
  #index = -1;
  #cursor: SstCursor | undefined;
  /** The move to make in the file at `#index` once it is open. */
  #entering: Move = first;
  #forward = true;
  #readAheadBytesMax = Number.POSITIVE_INFINITY;
  #readAheadWithin: KeyInterval | undefined;
  /** How many files it has moved on from, how many blocks it has come through, and whether it has loaded none since it left a file. */
  #filesLeft = 0;
  #blocksPassed = 0;
  #isResuming = false;
  /** About how many files it has lately moved on from without a block. */
  #filesUnread = 0;
  /** What it was told to {@link expect} before it came into a file. */
  #rowsExpected = 0;

  /** `files` are in key order and disjoint. `counts` grows as files are left. */
  constructor(tables: Tables, files: readonly FileEntry[], counts: BlockCounts, cursors: FileCursors) {
    super();
    if (!LevelCursor.#blank) LevelCursor.#blank = blankOf(LevelCursor, this);
    this.#tables = tables;
    this.#files = files;
    this.#counts = counts;
    this.#cursors = cursors;
  }

  get block(): Block | undefined {
    return this.#cursor?.block;
  }
  get row(): number {
    return (this.#cursor as SstCursor).row;
  }
  get rowStart(): number {
    return (this.#cursor as SstCursor).rowStart;
  }
  get rowEnd(): number {
    return (this.#cursor as SstCursor).rowEnd;
  }

  /** How many files lie ahead, which no move has come to. */
  get filesAhead(): number {
    return Math.max(0, this.#forward ? this.#files.length - 1 - this.#index : this.#index);
  }

  /** As {@link SstCursor.awaitsAsked}. */
  get awaitsAsked(): boolean {
    return this.#cursor?.awaitsAsked === true;
  }

  /** As {@link SstCursor.bytesAhead}. */
  get bytesAhead(): number {
    return this.#cursor?.bytesAhead ?? 0;
  }

  /** As {@link SstCursor.rowsAhead}. Files are taken to be like the one in the middle: there may be thousands. */
  get rowsAhead(): number | undefined {
    if (this.#forward && this.#index < 0) return undefined;
    const { filesAhead } = this;
    const own = this.#files[this.#index]?.rows ?? 0;
    if (own + filesAhead === 0) return 0;
    const middle = this.#files[
      this.#index + (this.#forward ? 1 : -1) * Math.ceil(filesAhead / 2)
    ] as FileEntry;
    this.#cursor?.limitReadAhead(this.#readAheadBytesMax, this.#readAheadWithin);
    return (this.#cursor?.rowsAhead ?? own) + filesAhead * middle.rows;
  }

  /** As {@link SstCursor.blocksInUse}. */
  blocksInUse(): Block[] {
    return this.#cursor?.blocksInUse() ?? [];
  }

  seekFirst(): Step {
    this.#forward = true;
    return this.#enter(0, first);
  }

  seekLast(): Step {
    this.#forward = false;
    return this.#enter(this.#files.length - 1, last);
  }

  seek(key: Uint8Array, timestamp?: number, rowsWanted?: number): Step {
    this.#forward = true;
    let index = 0;
    while (index < this.#files.length && !isBelowUpper(this.#files[index] as FileEntry, key)) index += 1;
    return this.#enter(index, (cursor) => cursor.seek(key, timestamp, rowsWanted));
  }

  seekBefore(key: Uint8Array): Step {
    this.#forward = false;
    let index = this.#files.length - 1;
    while (index >= 0 && compareBytes((this.#files[index] as FileEntry).lower, key) >= 0) index -= 1;
    return this.#enter(index, (cursor) => cursor.seekBefore(key));
  }

  next(asOf?: number): Step {
    this.#forward = true;
    if (this.#cursor === undefined) return END;
    const step = this.#cursor.next(asOf);
    this.bytesPassed = this.#cursor.bytesPassed;
    return this.#arrive(step);
  }

  moveTo(row: number): Step {
    return this.#arrive((this.#cursor as SstCursor).moveTo(row));
  }

  previous(asOf?: number): Step {
    this.#forward = false;
    if (this.#cursor === undefined) return END;
    const step = this.#cursor.previous(asOf);
    this.bytesPassed = this.#cursor.bytesPassed;
    return this.#arrive(step);
  }

  async load(signal?: AbortSignal): Promise<Step> {
    if (this.#filesLeft > 1) this.#openAhead(signal);
    if (this.#cursor !== undefined) {
      if (this.#rowsExpected > 0) this.expect(this.#rowsExpected, signal);
      return this.#arrive(await this.#toldOfReadAhead(this.#cursor).load(signal));
    }
    const file = this.#files[this.#index] as FileEntry;
    const sst = await this.#tables.openings.open(file, signal, this.#cursors.needsAll(file));
    return this.#arrive(this.#moveInto(sst, file));
  }

  /** As {@link SstCursor.prefetch}, within the file under the cursor. */
  prefetch(signal?: AbortSignal): void {
    if (this.#cursor !== undefined) this.#toldOfReadAhead(this.#cursor).prefetch(signal);
  }

  /** As {@link SstCursor.expect}, within the file under the cursor, or the one that it waits for. */
  expect(rows: number, signal?: AbortSignal): void {
    this.#rowsExpected = this.#cursor === undefined ? rows : 0;
    if (this.#cursor !== undefined) this.#toldOfReadAhead(this.#cursor).expect(rows, signal);
  }

  /** As {@link SstCursor.limitReadAhead}, in every file. */
  limitReadAhead(bytes: number, within: KeyInterval): void {
    this.#readAheadWithin = within;
    this.#readAheadBytesMax = bytes;
  }

  /** As {@link SstCursor.resumeReadAhead}. */
  resumeReadAhead(blocks: number): void {
    this.#blocksPassed = blocks;
    this.#isResuming = true;
  }

  /** Lets go of the file under the cursor. */
  release(): void {
    if (this.#cursor === undefined) return;
    leaveFile(this.#cursor, this.#counts);
    this.#cursor = undefined;
  }

  #openAhead(signal: AbortSignal | undefined): void {
    for (let ahead = this.#cursor === undefined ? 0 : 1; ahead <= 1 + this.#filesUnread; ahead += 1) {
      const file = this.#files[this.#index + (this.#forward ? ahead : -ahead)];
      if (file !== undefined) this.#tables.openings.openAhead(file, signal, this.#cursors.needsAll(file));
    }
  }

  #toldOfReadAhead(cursor: SstCursor): SstCursor {
    cursor.limitReadAhead(this.#readAheadBytesMax, this.#readAheadWithin);
    if (this.#isResuming) cursor.resumeReadAhead(this.#blocksPassed);
    this.#isResuming = false;
    return cursor;
  }

  #enter(index: number, move: Move): Step {
    const step = this.#open(index, move);
    return this.#cursor === undefined ? step : this.#arrive(step);
  }

  /** Moves into the file at `index`. There is no cursor afterwards if there is no such file (END), or it is not open (BLOCKED). */
  #open(index: number, move: Move): Step {
    this.release();
    this.#index = index;
    this.#entering = move;
    const file = this.#files[index];
    if (file === undefined) return END;
    const sst = this.#tables.get(file);
    return sst === undefined ? BLOCKED : this.#moveInto(sst, file);
  }

  #moveInto(sst: Sst, file: FileEntry): Step {
    this.#cursor = this.#cursors.cursorOver(sst, file);
    return this.#entering(this.#cursor);
  }

  /** Goes on to the next file that has a row, if the one under the cursor has none. */
  #arrive(reached: Step): Step {
    let step = reached;
    while (step === END) {
      this.#filesLeft += 1;
      const { blocksRead } = this.#cursor as SstCursor;
      this.#filesUnread =
        blocksRead > 0 ? this.#filesUnread >> 1 : Math.min(UNREAD_FILES_MAX, this.#filesUnread + 1);
      this.resumeReadAhead(this.#blocksPassed + blocksRead);
      step = this.#forward ? this.#open(this.#index + 1, first) : this.#open(this.#index - 1, last);
      if (this.#cursor === undefined) return step;
    }
    if (step === BLOCKED) return BLOCKED;
    this.show(this.#cursor as SstCursor);
    return ROW;
  }
}
