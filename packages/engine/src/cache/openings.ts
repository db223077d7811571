/**
 * How stored files come to be open.
 *
 *     open        for a read that waits           whatever it pushes out
 *     openAside   for a look at its tail          stays only if there is room
 *     openAhead   for a read that may come to it  only if it lasts until then
 *     reopen      for the succession of a merge   as far as they push out nothing that is protected
 *
 * A small file of which a scan may want all comes in one request, and not its tail first.
 */
import { isClorthoError, withEither } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import { closedError } from '../closed-error.ts';
import { overlapping } from '../overlapping.ts';
import { OpenFile, tailWeightOf } from './open-file.ts';
import type { TableParts } from './table-parts.ts';

/** Files are opened ahead only while fewer than so many are being opened. */
export const OPENINGS_AHEAD_MAX = 64;
/** To read so much takes a tenth longer than to read nothing: a scan takes a smaller file in one request, and not its tail first. */
const AT_ONCE_BYTES_MAX = 128 * 1024;
/** It may need one block only: not of more than so many, nor of more files at a time. */
const AT_ONCE_BLOCKS_MAX = 16;
const AT_ONCE_FILES_MAX = 16;
/** They stay with their tails, while open files take no more than this part of their budget; then their blocks go to the cache, … */
const AT_ONCE_FRACTION = 1 / 2;
/** … unless they are larger than this once they are decoded. */
const AT_ONCE_RAW_BYTES_MAX = 512 * 1024;
/** The part of a full cache that is on probation: what is new there lasts until as much more has come. */
const PROBATION_FRACTION = 1 / 10;
/** Files are opened again for a merge so many at a time: they wait where readers do. */
const REOPENINGS_MAX = 8;

/** See the module. */
export class Openings {
  readonly #parts: TableParts;
  /** How many wait for each file that is being opened, by its id, and what those files will weigh. */
  readonly #opening = new Map<string, number>();
  #openingBytes = 0;
  /** Those that were begun ahead, which nobody waits for once a read has given up. */
  readonly #ahead = new Map<string, AbortController>();
  /** Those that somebody has given up waiting for. */
  readonly #givenUp = new Set<string>();
  /** The numbers of those whose request goes on whoever gives up. */
  readonly #insisted = new Set<number>();

  /** None is under way. */
  constructor(parts: TableParts) {
    this.#parts = parts;
  }

  /** Tells whether the file is open, or can be without pushing out others once those that are being opened are there. */
  hasRoomFor(file: FileEntry): boolean {
    const { openFiles, tableBytes } = this.#parts;
    if (openFiles.find(file)?.sst() !== undefined) return true;
    return openFiles.stats.bytes + this.#openingBytesWith(file) <= tableBytes;
  }

  /** Makes that room at the cost of files on probation, such as were written and never read. Tells whether there is. */
  shedFor(file: FileEntry): boolean {
    const weight = Math.ceil(this.#openingBytesWith(file));
    return this.hasRoomFor(file) || this.#parts.openFiles.cache.shed(weight);
  }

  /**
   * Opens the file, or returns it if it is open. Its request ends when all who wait for it have given up, for it may never be answered; the
   * next one does not, for it may take longer than anybody waits. `withBlocks` tells that any of its blocks may be wanted next.
   *
   * @throws {VanishedFile} if the object is gone; {@link ClorthoError} `CLORTHO_CORRUPT`, `CLORTHO_UNSUPPORTED`, `CLORTHO_ABORTED`.
   */
  open(file: FileEntry, signal?: AbortSignal, withBlocks = false): Promise<Sst> {
    return this.#load(file, signal, undefined, withBlocks);
  }

  /** As {@link open}, but one that would push out others is the caller's alone. */
  openAside(file: FileEntry, signal: AbortSignal | undefined): Promise<Sst> {
    const { readers, numbers } = this.#parts;
    return this.hasRoomFor(file) ? this.open(file, signal) : readers.ofTail(file, numbers.take(file), signal);
  }

  /** Begins to open a file that may soon be asked for, if it will last until then and not many are being opened. */
  openAhead(file: FileEntry, signal: AbortSignal | undefined, withBlocks = false): void {
    if (this.#opening.size >= OPENINGS_AHEAD_MAX || this.#opening.has(file.id)) return;
    // To ask is no use of it: a scan asks with every load.
    if (this.#parts.openFiles.has(file)) return;
    if (!this.hasRoomFor(file) && !this.#lastsOnProbation(file)) return;
    this.#loadAhead(file, signal, withBlocks).catch(() => undefined);
  }

  /** Opens files, a few at a time, as far as they push out neither each other nor what is protected. Never rejects. */
  async reopen(files: readonly FileEntry[], signal: AbortSignal): Promise<void> {
    const { cache, stats } = this.#parts.openFiles;
    const { bytesMax, bytes } = stats;
    let room = Math.max(PROBATION_FRACTION * bytesMax, bytesMax - bytes + cache.probationBytes());
    await overlapping(files.length, REOPENINGS_MAX, (at) => {
      const file = files[at] as FileEntry;
      if (signal.aborted || this.#opening.has(file.id) || tailWeightOf(file) > room) return undefined;
      room -= tailWeightOf(file);
      return this.#loadAhead(file, signal, false).catch(() => undefined);
    });
  }

  /** Hears that a file is not known any more. */
  forget(id: string): void {
    this.#givenUp.delete(id);
  }

  /** Opens a file that nobody waits for yet. Whoever needs it asks again, and is told what is wrong with it. */
  async #loadAhead(file: FileEntry, signal: AbortSignal | undefined, withBlocks: boolean): Promise<void> {
    const stop = new AbortController();
    this.#ahead.set(file.id, stop);
    const { closing } = this.#parts.files;
    try {
      await withEither(stop.signal, signal, (either) => this.#load(file, either, closing, withBlocks));
    } finally {
      if (this.#ahead.get(file.id) === stop) this.#ahead.delete(file.id);
    }
  }

  async #load(
    file: FileEntry,
    signal: AbortSignal | undefined,
    closing: AbortSignal | undefined,
    withBlocks: boolean,
  ): Promise<Sst> {
    const { numbers, openFiles, readers, files } = this.#parts;
    const number = numbers.take(file);
    // One that is there is read at once: it could be forgotten while anything is waited for.
    const known = openFiles.use(number, false);
    if (known !== undefined) return known.sst();
    const read = async (until: AbortSignal | undefined): Promise<OpenFile> =>
      withBlocks && this.#isReadAtOnce(file, closing !== undefined)
        ? this.#openAtOnce(file, number, until)
        : OpenFile.ofTail(await readers.ofTail(file, number, until));
    const load = (wanted: AbortSignal | undefined): Promise<OpenFile> =>
      closing === undefined ? read(wanted) : withEither(closing, wanted, read);
    this.#openingBytes = this.#openingBytesWith(file);
    this.#opening.set(file.id, (this.#opening.get(file.id) ?? 0) + 1);
    try {
      if (this.#givenUp.has(file.id)) this.#insist(number, load);
      const opened = await openFiles.cache.load(number, load, signal);
      this.#givenUp.delete(file.id);
      return opened.sst();
    } catch (error) {
      // Nobody has waited for one that was begun ahead.
      if (signal?.aborted === true && closing === undefined) {
        this.#givenUp.add(file.id);
        this.#ahead.get(file.id)?.abort();
      }
      throw isClorthoError(error, 'CLORTHO_ABORTED') && signal?.aborted !== true && files.closing.aborted
        ? closedError()
        : error;
    } finally {
      this.#leave(file);
    }
  }

  #leave(file: FileEntry): void {
    const others = (this.#opening.get(file.id) as number) - 1;
    this.#opening.set(file.id, others);
    if (others > 0) return;
    this.#opening.delete(file.id);
    this.#openingBytes -= tailWeightOf(file);
  }

  /** A file counts once, however many wait for it. */
  #openingBytesWith(file: FileEntry): number {
    return this.#openingBytes + (this.#opening.has(file.id) ? 0 : tailWeightOf(file));
  }

  /** Waits for a file in place of those who may give up; they are told what is wrong with it. */
  #insist(number: number, load: (wanted?: AbortSignal) => Promise<OpenFile>): void {
    if (this.#insisted.has(number)) return;
    this.#insisted.add(number);
    const end = (): void => void this.#insisted.delete(number);
    this.#parts.openFiles.cache.load(number, load).then(end, end);
  }

  async #openAtOnce(file: FileEntry, number: number, signal: AbortSignal | undefined): Promise<OpenFile> {
    const { readers } = this.#parts;
    const isHeld = this.#mayHold(file.bytes);
    const bytes = await readers.bytesOf(file, signal);
    const { sst, release } = await readers.ofBytes(file, number, bytes);
    if (isHeld || !this.#mayDecode(sst.summary.rawBytes)) return OpenFile.ofTail(sst, bytes.length);
    release();
    try {
      sst.warm(bytes);
    } catch (error) {
      // Whoever needs that block reads it again, and is told what is wrong with it.
      if (!isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
    }
    return OpenFile.ofTail(sst);
  }

  /** One that cannot be held is worth it where a scan will come through all of it: such a one opens it ahead. */
  #isReadAtOnce(file: FileEntry, isAhead: boolean): boolean {
    const { bytes, blocks, content } = file;
    if (this.#parts.files.isLocal || content !== undefined || this.#opening.size > AT_ONCE_FILES_MAX)
      return false;
    if (bytes > AT_ONCE_BYTES_MAX || blocks > AT_ONCE_BLOCKS_MAX) return false;
    if (this.#mayHold(bytes)) return true;
    return isAhead && this.#mayDecode(bytes) && this.#parts.blocks.missing(file, 0, blocks) === blocks;
  }

  #mayHold(bytes: number): boolean {
    const { openFiles, tableBytes } = this.#parts;
    return openFiles.stats.bytes + this.#opening.size * bytes <= AT_ONCE_FRACTION * tableBytes;
  }

  /** Tells whether so many bytes of blocks are decoded in no time, and last in the cache beside those of other such files. */
  #mayDecode(bytes: number): boolean {
    const lasting = (PROBATION_FRACTION * this.#parts.cacheBytes) / AT_ONCE_FILES_MAX;
    return bytes <= Math.min(AT_ONCE_RAW_BYTES_MAX, lasting);
  }

  /** Tells whether the others that are opened ahead with it would leave a file in a full cache. */
  #lastsOnProbation(file: FileEntry): boolean {
    // As many may have come and not have been asked for yet.
    return 2 * this.#openingBytesWith(file) <= PROBATION_FRACTION * this.#parts.tableBytes;
  }
}
