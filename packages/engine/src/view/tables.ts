/**
 * Open files: their tails in memory within a budget, their blocks through the block cache.
 *
 * Invariants:
 * - A file has one number for as long as this process knows it; its blocks are cached under that number and those behind it.
 * - No number is given to two files, since a read of an older view may still use it. A file takes as many as it has blocks, so they never run out.
 * - What is damaged is `CLORTHO_CORRUPT` naming the object; what is gone, or too short, is `stored-files.ts`'s to tell.
 */

import { type Clock, copyBytes, copyInTurns, isClorthoError, Pace, withEither } from '@clortho/base';
import { type BlockCache, blockCache, type MissCurve } from '@clortho/block-cache';
import { bytesOf } from '@clortho/compaction';
import { type FileEntry, objectKey } from '@clortho/manifest';
import { type Block, type CollectorDefinition, Sst, type SstOpenOptions, type SstSource } from '@clortho/sst';
import { closedError } from '../closed-error.ts';
import { overlapping } from '../overlapping.ts';
import { curveOfShares, SHARES, type Shareholder, shareOf } from './cache-balance.ts';
import { HashIndex } from './hash-index.ts';
import { OpenFile, tailWeightOf } from './open-file.ts';
import { ReadAheadBudget } from './read-ahead-budget.ts';
import { StandIns } from './stand-ins.ts';
import type { MergeRead, StoredFile, StoredFiles, VanishedFile } from './stored-files.ts';

/** Files up to this part of the budget of open files are kept whole when they were written here. */
const WHOLE_FRACTION = 1 / 8;
/** Without readers, no more than this of a merged run or a large base on this machine: V8 collects all garbage whenever array buffers have grown by 8 MB. */
const UNREAD_BYTES_MAX = 1024 * 1024;
/** How much a scan reads at once in the end. */
const READ_AHEAD_BYTES_MAX = 1024 * 1024;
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
/** The part of the memory that readers may fill between two steps of a succession. */
const TIGHT_FRACTION = 1 / 64;
/** Fewer files are not searched for strays. */
const SWEPT_FILES_MIN = 1024;
/** Blocks have neighbouring keys, of which a few are an even sample. */
const SAMPLED_PER_SHARE = 16;

/** What tables need from the store. */
export interface TablesContext {
  readonly files: StoredFiles;
  readonly clock: Clock;
  /** For blocks and rows together. */
  readonly cacheBytes: number;
  readonly tableBytes: number;
  /** Returns the collectors of a family, for decoding statistics. */
  collectors(family: number): readonly CollectorDefinition[];
  /** Tells whether a family is a log. */
  isLog(family: number): boolean;
  /** Is called when bytes of a file are asked for, other than by a merge. */
  readonly onRead?: (() => void) | undefined;
}

/** A file that is read from bytes in memory until they are released, or found damaged. */
export interface OpenedFromBytes {
  readonly sst: Sst;
  readonly release: () => void;
}

type MergeInput = Pick<FileEntry, 'id' | 'tier' | 'bytes'>;

/** The open files of a store. */
export class Tables implements Shareholder {
  /** Of the block cache. */
  readonly curve: MissCurve;
  /** Where rows lie in the blocks of the cache. */
  readonly index: HashIndex;
  /** What scans hold beside the cache. */
  readonly readAhead: ReadAheadBudget;
  /** What answers for outputs of merges that are not decoded yet. */
  readonly standIns: StandIns = new StandIns();
  readonly #context: TablesContext;
  readonly #blocks: BlockCache<Block>;
  readonly #open: BlockCache<OpenFile>;
  readonly #numbers = new Map<string, number>();
  /** Those of files that were forgotten, for as long as a view has them: its reads may go on to cache blocks there. */
  readonly #former = new WeakMap<FileEntry, number>();
  #nextNumber = 0;
  /** The ids of the files that are being opened, and what they will weigh. */
  readonly #opening = new Set<string>();
  #openingBytes = 0;
  /** Those that were begun ahead, which nobody waits for once a read has given up. */
  readonly #ahead = new Map<string, AbortController>();
  /** Those that somebody has given up waiting for. */
  readonly #givenUp = new Set<string>();
  /** The numbers of those whose request goes on whoever gives up. */
  readonly #insisted = new Set<number>();
  #sweptAt = SWEPT_FILES_MIN;

  /** Creates an empty set. */
  constructor(context: TablesContext) {
    this.#context = context;
    const bytesMax = this.#bytesOf(SHARES - 1);
    this.curve = curveOfShares(shareOf(context.cacheBytes), SAMPLED_PER_SHARE);
    this.#blocks = blockCache<Block>({ bytesMax, weigh: (block) => block.weight, curve: this.curve });
    this.index = new HashIndex(this.#blocks);
    this.readAhead = new ReadAheadBudget(bytesMax);
    this.#open = blockCache<OpenFile>({
      bytesMax: context.tableBytes,
      weigh: ({ weight }) => weight,
    });
  }

  /** What long work on files takes turns by. */
  get clock(): Clock {
    return this.#context.clock;
  }

  /** The counters of the block cache. */
  get blockStats(): ReturnType<BlockCache<Block>['stats']> {
    return this.#blocks.stats();
  }

  /** The counters of the open files. */
  get openStats(): ReturnType<BlockCache<OpenFile>['stats']> {
    return this.#open.stats();
  }

  /** Returns the file if it is open. */
  get(file: Pick<FileEntry, 'id'>): Sst | undefined {
    return this.#find(file)?.sst();
  }

  /** Tells whether the file was read since it is open: only then any of its blocks can be found in memory one by one. */
  isRead(file: Pick<FileEntry, 'id'>): boolean {
    return this.#find(file)?.isRead === true;
  }

  /** Tells whether all bytes of the file are in memory. */
  isWhole(file: Pick<FileEntry, 'id'>): boolean {
    return this.#find(file)?.isWhole === true;
  }

  /** How many bytes of blocks fit in memory without pushing out others. */
  get blockRoom(): number {
    const { bytesMax, bytes } = this.#blocks.stats();
    return bytesMax - bytes;
  }

  /** How many do at the cost of those on probation, all of which it looks at. */
  roomByShedding(): number {
    return this.blockRoom + this.#blocks.probationBytes();
  }

  /** Whether less than a share fits. */
  get isFull(): boolean {
    return this.blockRoom < shareOf(this.#context.cacheBytes);
  }

  /** Whether the next few blocks would push out others, or the index. */
  get isTight(): boolean {
    return this.blockRoom - this.index.stats.bytes < TIGHT_FRACTION * this.#context.cacheBytes;
  }

  /** Makes room for a block at the cost of those on probation. Tells whether there is. */
  shed(weight: number): boolean {
    return this.#blocks.shed(weight);
  }

  /** Gives the block cache so many shares. */
  resize(shares: number): void {
    this.#blocks.resize(this.#bytesOf(shares));
  }

  /** See {@link StoredFiles.isLocal}. */
  get isLocal(): boolean {
    return this.#context.files.isLocal;
  }

  /** See {@link StoredFiles.mayReadEarly}. */
  get mayReadEarly(): boolean {
    return this.#context.files.mayReadEarly;
  }

  /** The same for a block that has to wait in the cache. */
  get mayLoadEarly(): boolean {
    return this.#context.cacheBytes > 0 && this.mayReadEarly;
  }

  /** Tells whether the file is open, or can be without pushing out others once those that are being opened are there. */
  hasRoomFor(file: FileEntry): boolean {
    if (this.get(file) !== undefined) return true;
    const { bytesMax, bytes } = this.#open.stats();
    return bytes + this.#openingBytes + tailWeightOf(file) <= bytesMax;
  }

  /** Makes that room at the cost of files on probation, such as were written and never read. Tells whether there is. */
  shedFor(file: FileEntry): boolean {
    return this.hasRoomFor(file) || this.#open.shed(Math.ceil(this.#openingBytes + tailWeightOf(file)));
  }

  /** Ends the probation of a file, if it is open. */
  protectFile({ id }: FileEntry): void {
    const number = this.#numbers.get(id);
    if (number !== undefined) this.#open.protect(number);
  }

  /** Reads past the block cache, for a merge, which owns the bytes: from memory where the file is kept whole, being small and written here lately. */
  async readOnce(
    file: StoredFile,
    offset: number,
    length: number,
    signal?: AbortSignal,
  ): Promise<Omit<MergeRead, 'isShared'>> {
    const { files, clock } = this.#context;
    const copy = this.#find(file)?.copy(offset, length, clock);
    if (copy !== undefined) return { bytes: await copy, nearBytes: length };
    const { bytes, nearBytes, isShared } = await files.readOnce(file, offset, length, signal);
    return { bytes: isShared ? await copyInTurns([bytes], clock) : bytes, nearBytes };
  }

  /** Tells, once, of a file that is gone although it is live or pinned. */
  tellLost(lost: VanishedFile): void {
    this.#context.files.tellLost(lost);
  }

  /** Removes what is on disk of files that a merge found damaged. */
  distrust(files: Iterable<StoredFile>): void {
    for (const file of files) this.#context.files.distrust(file);
  }

  /**
   * Keeps the output of a merge of `inputs` near, after `keptBytes` of others: on disk, if there is a cache, and a small one in memory. It is not opened. Returns whether
   * `bytes` is held on to: then it must not change any more, and may be empty once the file is forgotten.
   */
  keep(file: FileEntry, bytes: Uint8Array, keptBytes: number, inputs: readonly MergeInput[]): boolean {
    const isOnDisk = this.#context.files.keep(file, bytes);
    if (this.#staysInFolder(file, keptBytes, inputs)) return isOnDisk;
    return this.#keepWhole(file, bytes, isOnDisk) || isOnDisk;
  }

  /** Tells whether {@link keep} would have a use for the bytes of a file. */
  wouldKeep(
    file: Pick<FileEntry, 'tier' | 'bytes'>,
    keptBytes: number,
    inputs: readonly MergeInput[],
  ): boolean {
    return this.#context.files.diskStats !== undefined || !this.#staysInFolder(file, keptBytes, inputs);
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

  async #load(
    file: FileEntry,
    signal: AbortSignal | undefined,
    closing: AbortSignal | undefined,
    withBlocks: boolean,
  ): Promise<Sst> {
    const number = this.#numberOf(file);
    // One that is there is read at once: it could be forgotten while anything is waited for.
    const known = this.#use(number, false);
    if (known !== undefined) return known.sst();
    const read = async (until: AbortSignal | undefined): Promise<OpenFile> =>
      withBlocks && this.#isReadAtOnce(file, closing !== undefined)
        ? this.#openAtOnce(file, number, until)
        : OpenFile.ofTail(await Sst.open(this.#sourceOf(file), this.#options(file, number), until));
    const load = (wanted: AbortSignal | undefined): Promise<OpenFile> =>
      closing === undefined ? read(wanted) : withEither(closing, wanted, read);
    this.#opening.add(file.id);
    this.#openingBytes += tailWeightOf(file);
    try {
      if (this.#givenUp.has(file.id)) this.#insist(number, load);
      const opened = await this.#open.load(number, load, signal);
      this.#givenUp.delete(file.id);
      return opened.sst();
    } catch (error) {
      // Nobody has waited for one that was begun ahead.
      if (signal?.aborted === true && closing === undefined) {
        this.#givenUp.add(file.id);
        this.#ahead.get(file.id)?.abort();
      }
      throw isClorthoError(error, 'CLORTHO_ABORTED') &&
        signal?.aborted !== true &&
        this.#context.files.closing.aborted
        ? closedError()
        : error;
    } finally {
      this.#opening.delete(file.id);
      this.#openingBytes -= tailWeightOf(file);
    }
  }

  /** Waits for a file in place of those who may give up; they are told what is wrong with it. */
  #insist(number: number, load: (wanted?: AbortSignal) => Promise<OpenFile>): void {
    if (this.#insisted.has(number)) return;
    this.#insisted.add(number);
    const end = (): void => void this.#insisted.delete(number);
    this.#open.load(number, load).then(end, end);
  }

  /** One that cannot be held is worth it where a scan will come through all of it: such a one opens it ahead. */
  #isReadAtOnce(file: FileEntry, isAhead: boolean): boolean {
    const { bytes, blocks, content } = file;
    if (this.isLocal || content !== undefined || this.#opening.size > AT_ONCE_FILES_MAX) return false;
    if (bytes > AT_ONCE_BYTES_MAX || blocks > AT_ONCE_BLOCKS_MAX) return false;
    if (this.#mayHold(bytes)) return true;
    return isAhead && this.#mayDecode(bytes) && this.missingBlocks(file, 0, blocks) === blocks;
  }

  /** Tells whether so many bytes of blocks are decoded in no time, and last in the cache beside those of other such files. */
  #mayDecode(bytes: number): boolean {
    return (
      bytes <=
      Math.min(AT_ONCE_RAW_BYTES_MAX, (PROBATION_FRACTION * this.#context.cacheBytes) / AT_ONCE_FILES_MAX)
    );
  }

  #mayHold(bytes: number): boolean {
    return (
      this.#open.stats().bytes + this.#opening.size * bytes <= AT_ONCE_FRACTION * this.#context.tableBytes
    );
  }

  async #openAtOnce(file: FileEntry, number: number, signal: AbortSignal | undefined): Promise<OpenFile> {
    const isHeld = this.#mayHold(file.bytes);
    const bytes = copyBytes(await this.#sourceOf(file).read(0, file.bytes, signal));
    const { sst, release } = await this.#openFrom(file, number, bytes);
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

  /** As {@link open}, but one that would push out others is the caller's alone. */
  openAside(file: FileEntry, signal: AbortSignal | undefined): Promise<Sst> {
    if (this.hasRoomFor(file)) return this.open(file, signal);
    return Sst.open(this.#sourceOf(file), this.#options(file, this.#numberOf(file)), signal);
  }

  /** Begins to open a file that may soon be asked for, if it will last until then and not many are being opened. */
  openAhead(file: FileEntry, signal: AbortSignal | undefined, withBlocks = false): void {
    if (this.#opening.size >= OPENINGS_AHEAD_MAX || this.#opening.has(file.id)) return;
    // To ask is no use of it: a scan asks with every load.
    if (this.#open.has(this.#numbers.get(file.id) ?? -1)) return;
    if (!this.hasRoomFor(file) && !this.#lastsOnProbation(file)) return;
    this.#loadAhead(file, signal, withBlocks).catch(() => undefined);
  }

  /** Opens files, a few at a time, as far as they push out neither each other nor what is protected. Never rejects. */
  async reopen(files: readonly FileEntry[], signal: AbortSignal): Promise<void> {
    const { bytesMax, bytes } = this.#open.stats();
    let room = Math.max(PROBATION_FRACTION * bytesMax, bytesMax - bytes + this.#open.probationBytes());
    await overlapping(files.length, REOPENINGS_MAX, (at) => {
      const file = files[at] as FileEntry;
      if (signal.aborted || this.#opening.has(file.id) || tailWeightOf(file) > room) return undefined;
      room -= tailWeightOf(file);
      return this.#loadAhead(file, signal, false).catch(() => undefined);
    });
  }

  /** Opens a file that nobody waits for yet. Whoever needs it asks again, and is told what is wrong with it. */
  async #loadAhead(file: FileEntry, signal: AbortSignal | undefined, withBlocks: boolean): Promise<void> {
    const stop = new AbortController();
    this.#ahead.set(file.id, stop);
    const { closing } = this.#context.files;
    try {
      await withEither(stop.signal, signal, (either) => this.#load(file, either, closing, withBlocks));
    } finally {
      if (this.#ahead.get(file.id) === stop) this.#ahead.delete(file.id);
    }
  }

  /** Tells whether the others that are opened ahead with it would leave a file in a full cache. */
  #lastsOnProbation(file: FileEntry): boolean {
    // As many may have come and not have been asked for yet.
    return 2 * (this.#openingBytes + tailWeightOf(file)) <= PROBATION_FRACTION * this.#context.tableBytes;
  }

  /**
   * Takes in a file that was just written, so that it is read from memory: a small one whole, whose blocks are
   * decoded when they are asked for, a large one with all its blocks, in turns. All of it goes to disk as well, if there is a cache.
   * `bytes` must not change afterwards, and may be empty once the file is forgotten.
   */
  async adopt(file: FileEntry, bytes: Uint8Array): Promise<void> {
    if (this.#keepWhole(file, bytes, this.#context.files.keep(file, bytes))) return;
    const { sst, release } = await this.openWritten(file, bytes);
    const pace = new Pace(this.#context.clock, 1);
    // A merge may have taken its place meanwhile.
    for (let ordinal = 0; ordinal < file.blocks && this.#numbers.has(file.id); ordinal += 1) {
      sst.warm(bytes, ordinal, ordinal + 1);
      if (pace.isDue()) await pace.pause();
    }
    release();
  }

  /** Opens a file that was just written. It is read from `bytes`, in copies, until they are released. */
  async openWritten(file: FileEntry, bytes: Uint8Array): Promise<OpenedFromBytes> {
    const number = this.#numberOf(file);
    const opened = await this.#openFrom(file, number, bytes);
    this.#open.set(number, OpenFile.ofTail(opened.sst));
    return opened;
  }

  async #openFrom(file: FileEntry, number: number, bytes: Uint8Array): Promise<OpenedFromBytes> {
    const stored = this.#sourceOf(file);
    let written: Uint8Array | undefined = bytes;
    // In copies: an open file keeps views of its tail, and these bytes may be given away after their release.
    const source: SstSource = {
      ...stored,
      read: async (offset, length, signal, isBulk) =>
        written === undefined
          ? stored.read(offset, length, signal, isBulk)
          : copyBytes(written.subarray(offset, offset + length)),
      distrust: (block) => {
        written = undefined;
        stored.distrust?.(block);
      },
    };
    const sst = await Sst.open(source, this.#options(file, number));
    const release = (): void => {
      written = undefined;
    };
    return { sst, release };
  }

  /** Tells whether a block of a file is cached, and outlasts those of a scan. */
  isProtected({ id }: Pick<FileEntry, 'id'>, ordinal: number): boolean {
    const number = this.#numbers.get(id);
    return number !== undefined && this.#blocks.isProtected(number + ordinal);
  }

  /** Makes it so for those of the blocks `[first, end)` that are cached. */
  protect({ id }: FileEntry, first: number, end: number = first + 1): void {
    const number = this.#numbers.get(id);
    if (number === undefined) return;
    for (let ordinal = first; ordinal < end; ordinal += 1) this.#blocks.protect(number + ordinal);
  }

  /** Returns how many of the blocks `[first, end)` of a file are not cached. */
  missingBlocks({ id }: FileEntry, first: number, end: number): number {
    const number = this.#numbers.get(id);
    if (number === undefined) return end - first;
    let missing = 0;
    for (let ordinal = first; ordinal < end; ordinal += 1)
      if (!this.#blocks.has(number + ordinal)) missing += 1;
    return missing;
  }

  /** Offers a block of a file to the index, if it is in the cache. */
  indexBlock({ id }: FileEntry, ordinal: number): void {
    const number = this.#numbers.get(id);
    const block = number === undefined ? undefined : this.#blocks.get(number + ordinal, true);
    if (block !== undefined) this.index.offer(id, block);
  }

  /** Forgets files that no new view will ask for; again, if an old one has. Stand-ins stay in memory until they are released. */
  forget(files: readonly FileEntry[]): void {
    this.#context.files.forget(files);
    for (const file of files) {
      if (this.standIns.defers(file)) continue;
      const { id, blocks } = file;
      const number = this.#numbers.get(id) ?? this.#former.get(file);
      if (number === undefined) continue;
      this.#former.set(file, number);
      this.#numbers.delete(id);
      this.#givenUp.delete(id);
      this.#resident(number)?.forget();
      this.#open.delete(number);
      this.index.places.forget(id);
      this.#blocks.deleteRange(number, number + blocks);
    }
  }

  /** Lets go of all that is in memory; the disk keeps what it has. */
  clear(): void {
    this.index.clear();
    this.#blocks.clear();
    this.#open.clear();
  }

  /**
   * A read of an older view may open a file again that was forgotten. Forgets those that are not open any more, whenever the files that are
   * known have doubled; `listed` returns the ids of the newest view.
   */
  forgetStrays(listed: () => ReadonlySet<string>): void {
    if (this.#numbers.size < this.#sweptAt) return;
    const kept = listed();
    for (const [id, number] of this.#numbers) {
      if (kept.has(id) || this.#open.has(number)) continue;
      this.#numbers.delete(id);
      this.#givenUp.delete(id);
      this.index.places.forget(id);
    }
    this.#sweptAt = Math.max(SWEPT_FILES_MIN, 2 * this.#numbers.size);
  }

  /** Keeps a small file in memory as it is, to be opened when it is first read. Returns whether it is small. */
  #keepWhole(file: FileEntry, bytes: Uint8Array, isOnDisk: boolean): boolean {
    if (!this.#isSmall(bytes.length)) return false;
    const number = this.#numberOf(file);
    const options = this.#options(file, number);
    const isOwn = !isOnDisk && file.content === undefined && this.#context.files.releasesBytes;
    const whole = OpenFile.ofWhole(bytes, file, isOwn, () => Sst.openBytes(bytes, options));
    whole.isPassing = this.#context.isLog(file.family);
    this.#open.set(number, whole);
    return true;
  }

  #bytesOf(shares: number): number {
    return Math.ceil((this.#context.cacheBytes / SHARES) * shares);
  }

  /** Tells whether an output is better left to this machine's disk than kept in memory. */
  #staysInFolder(
    { tier, bytes }: Pick<FileEntry, 'tier' | 'bytes'>,
    keptBytes: number,
    inputs: readonly MergeInput[],
  ): boolean {
    if (!this.isLocal) return false;
    const allBytes = keptBytes + bytes;
    // Here a large merge writes small files, and all of them would fill the budget.
    if (!this.#isSmall(allBytes)) return true;
    // Runs are soon merged again, and of a base that was large before, this would be the first keys only.
    const base = inputs.filter((input) => input.tier === 'current');
    const isForReaders = tier === 'delta' || !this.#isSmall(bytesOf(base));
    return isForReaders && allBytes > UNREAD_BYTES_MAX && !this.#hasReaders(inputs);
  }

  /** Tells whether one of these files was read, or more than a few blocks of others are cached. */
  #hasReaders(files: readonly Pick<FileEntry, 'id'>[]): boolean {
    return this.#blocks.stats().bytes > UNREAD_BYTES_MAX || files.some((file) => this.isRead(file));
  }

  #isSmall(bytes: number): boolean {
    return bytes <= WHOLE_FRACTION * this.#context.tableBytes;
  }

  #find({ id }: Pick<FileEntry, 'id'>): OpenFile | undefined {
    const number = this.#numbers.get(id);
    return number === undefined ? undefined : this.#use(number, true);
  }

  #use(number: number, willAskAgain: boolean): OpenFile | undefined {
    const file = this.#open.get(number, willAskAgain);
    if (file?.isPassing === true) this.#open.discount(number);
    return file;
  }

  /** What is not there does not count as a miss. */
  #resident(number: number): OpenFile | undefined {
    return this.#open.has(number) ? this.#open.get(number) : undefined;
  }

  #numberOf(file: FileEntry): number {
    let number = this.#numbers.get(file.id) ?? this.#former.get(file);
    if (number === undefined) {
      number = this.#nextNumber;
      this.#nextNumber += Math.max(1, file.blocks);
    }
    this.#numbers.set(file.id, number);
    return number;
  }

  #options(file: FileEntry, number: number): SstOpenOptions {
    return {
      size: file.bytes,
      tailBytes: file.tailBytes,
      collectors: this.#context.collectors(file.family),
      cache: { cache: this.#blocks, firstKey: number },
      name: objectKey(file.id),
      readAheadBytesMax: READ_AHEAD_BYTES_MAX,
      ...(file.uniform ? { timestamp: file.run } : {}),
    };
  }

  #sourceOf({ id, bytes, content }: FileEntry): SstSource {
    const { files, onRead } = this.#context;
    const file: StoredFile = { id, bytes, content };
    return {
      read: (offset, length, signal, isBulk) => {
        onRead?.();
        return files.read(file, offset, length, signal, isBulk);
      },
      readNear: (offset, length, signal, isBulk) => {
        onRead?.();
        return files.readNear(file, offset, length, signal, isBulk);
      },
      peek: (offset, length) => {
        const found = files.peek(file, offset, length);
        if (found !== undefined) onRead?.();
        return found;
      },
      done: (bytes) => files.done(bytes),
      mayReadEarly: () => files.mayReadEarly,
      distrust: (block) => files.distrust(file, block),
    };
  }
}
