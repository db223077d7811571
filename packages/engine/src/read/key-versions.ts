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
import { abortable, type Hash64, hashBytes, keySuccessor, throwIfAborted } from '@clortho/base';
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
import { overlapping } from '../overlapping.ts';
import { OPENINGS_AHEAD_MAX, type Tables } from '../view/tables.ts';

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
  readonly #tables: Tables;
  readonly #key: Uint8Array;
  readonly #turn: Turn | undefined;
  /** Not opened yet; the newest is the last. */
  readonly #left: FileEntry[];
  #sources: readonly Source[] = [];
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
    this.#tables = tables;
    this.#left = files.toSorted((left, right) => right.maxTimestamp - left.maxTimestamp).reverse();
    this.#key = key;
    this.#below = below;
    this.#turn = turn;
    this.#bytes = isEager ? Number.POSITIVE_INFINITY : FIRST_BYTES;
  }

  /** The version that the last step came to, until the next one. */
  get row(): RowPosition {
    return this.#merged;
  }

  /** Moves on from a version. */
  next(): Step {
    this.#below = this.#merged.timestamp;
    return this.#checked(this.#merged.next());
  }

  /** Completes a move that was blocked: returns ROW or END. */
  async load(signal: AbortSignal | undefined): Promise<Step> {
    for (;;) {
      const loading = this.#merged.step === BLOCKED ? this.#merged.load(signal) : this.#addFiles(signal);
      const step = this.#checked(await loading);
      if (step !== BLOCKED) return step;
    }
  }

  /** Lets go of all files. */
  close(): void {
    for (const { cursor } of this.#sources) cursor.release();
  }

  /** Opens the next files, and seeks the next version among them and the earlier ones. */
  async #addFiles(signal: AbortSignal | undefined): Promise<Step> {
    const added = await this.#open(this.#takeFiles(), signal);
    const hasMore = ({ file }: Source): boolean => file.minTimestamp < this.#below;
    for (const source of this.#sources) if (!hasMore(source)) source.cursor.release();
    this.#sources = [...this.#sources.filter(hasMore), ...added];
    const cursors = this.#sources.map(({ cursor }) => cursor);
    for (const cursor of cursors) cursor.limitReadAhead(this.#tables.readAhead.shareAlone(cursors.length));
    this.#merged = new MergingCursor(cursors, this.#turn);
    return this.#merged.seek(this.#key, this.#below - 1);
  }

  /** Returns BLOCKED in place of a step that a file which is left may have to come before. */
  #checked(step: Step): Step {
    const file = this.#left.at(-1);
    return file === undefined || (step === ROW && this.#merged.timestamp > file.maxTimestamp)
      ? step
      : BLOCKED;
  }

  #takeFiles(): FileEntry[] {
    const files: FileEntry[] = [];
    for (let room = this.#bytes; room > 0 && this.#left.length > 0; ) {
      const file = this.#left.pop() as FileEntry;
      files.push(file);
      room -= Math.max(FILE_BYTES_MIN[file.tier], file.bytes / file.blocks);
    }
    this.#bytes *= GROWTH;
    return files;
  }

  /** Returns the files whose filters allow the key. */
  async #open(files: readonly FileEntry[], signal: AbortSignal | undefined): Promise<Source[]> {
    const [key, turn] = [this.#key, this.#turn];
    const hash: Hash64 = { low: 0, high: 0 };
    hashBytes(key, 0, key.length, hash);
    const found = new Array<Sst | undefined>(files.length);
    await overlapping(files.length, OPENINGS_AHEAD_MAX, async (at) => {
      // Not all at once: a file in memory is opened by decoding its index.
      for (let others = at < AT_ONCE_MAX ? undefined : turn?.(); others !== undefined; others = turn?.())
        await abortable(others, signal);
      throwIfAborted(signal);
      const sst = await this.#tables.open(files[at] as FileEntry, signal);
      if (sst.mayContain(hash.low, hash.high)) found[at] = sst;
    });
    const bounds = { lower: key, upper: keySuccessor(key) };
    return found.flatMap((sst, at) =>
      sst ? { file: files[at] as FileEntry, cursor: sst.cursor(bounds) } : [],
    );
  }
}
