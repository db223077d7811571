/**
 * The bytes of stored files, from the nearest place that has them.
 *
 *     read       for readers   disk ── else ──▶ GET of whole pages, which stay on disk
 *     readNear   for one row   disk, or a GET from a folder ── else nothing
 *     peek       for one row   the same without a wait, of what was read lately
 *     readOnce   for merges    disk ── else ──▶ GET of the range, which stays nowhere
 *     keep       what was just written: to disk, when there is time
 *
 * A file whose content is in the manifest is in memory, and goes nowhere else.
 *
 * Without a cache on disk, every read is a GET of the range.
 *
 * Invariants:
 * - The disk saves requests and changes no answer: what it cannot give comes from the object store, whose errors are the
 *   ones that callers see.
 * - Names on disk begin with the id of the store, so that stores may share a directory.
 * - An object that is gone surfaces as {@link VanishedFile}, so that a read can start over on a newer view; one that came
 *   back short as `CLORTHO_CORRUPT` naming it.
 */
import { abortable, type Clock, ClorthoError, isClorthoError, shared } from '@clortho/base';
import type { DiskCache, DiskCacheStats, FetchRange } from '@clortho/block-cache';
import { type FileEntry, objectKey } from '@clortho/manifest';
import type { GetOptions, ObjectStore } from '@clortho/object-store';
import { closedError } from '../closed-error.ts';
import { finishesWithin } from '../finishes-within.ts';
import type { StoreEvent } from '../options.ts';
import { ForgottenFiles } from './forgotten-files.ts';
import { PIECE_BYTES_MAX, SpareMemory } from './spare-memory.ts';

/** Which object, and how long it is; or the content, if there is no object. */
export type StoredFile = Pick<FileEntry, 'id' | 'bytes' | 'content'>;

/** The object of a file is gone: deleted by garbage collection, or lost. */
export class VanishedFile extends ClorthoError {
  readonly file: string;

  /** Creates the error for a file; it reads as corruption if nobody starts over. */
  constructor(file: string, cause: unknown) {
    super('CLORTHO_CORRUPT', `object is missing: object=${objectKey(file)}`, { cause });
    this.file = file;
  }
}

/** What stored files need. */
export interface StoredFilesContext {
  readonly objects: ObjectStore;
  readonly clock: Clock;
  /** Whether the store has opened it. One of the caller's may keep the answers of a store that it wraps, so it is given no memory that is used again. */
  readonly isOwn?: boolean | undefined;
  /** Whether files may be read on this thread. */
  readonly mayPeek?: boolean | undefined;
  /** The id of the store. */
  readonly store: string;
  readonly disk?: DiskCache | undefined;
  readonly onEvent?: ((event: StoreEvent) => void) | undefined;
}

/** A part of a file. */
export interface Extent {
  readonly offset: number;
  readonly bytes: number;
}

/** What was read for a merge. */
export interface MergeRead {
  readonly bytes: Uint8Array;
  /** How many of them were in memory or on disk. */
  readonly nearBytes: number;
  /** The bytes belong to somebody else, who will read them again. */
  readonly isShared: boolean;
}

/** How much may wait to be written to the cache on disk. */
export const DISK_QUEUE_BYTES: number = 64 * 1024 * 1024;

/** For how long that cache leaves a disk alone that keeps failing, or takes one for full on which a write has failed. */
export const DISK_PAUSE_MS = 30_000;

/** Where the gets of merges wait: not behind those of readers, for writers wait for merges. */
export const MERGE_LANE = 'merge';

/** Where those of a call with many keys wait, so that calls with few do not wait behind them. */
const BULK_LANE = 'bulk';
/** How long pages that wait to be written keep a store from being closed, … */
const SETTLE_MS_MAX = 10_000;
/** … and files that wait to be removed. */
const REMOVE_MS_MAX = 250;
/** Of files that are forgotten together, so much makes room for others until they are removed, each counting for so much at least: that takes some milliseconds. */
const SPENT = { bytesMax: 1024 ** 3, bytesMin: 2 * 1024 ** 2 };
/** Half of the connections to S3 that readers have by default. */
const BUSY_READS = 32;

/** See the module. */
export class StoredFiles {
  readonly #context: StoredFilesContext;
  /** Of which files it was told that they are gone, and that they end before an offset; until they answer otherwise, for it may have been so on the way only. */
  readonly #toldGone = new Set<string>();
  readonly #toldShort = new Map<string, number>();
  /** The offsets of the blocks that were found damaged, by file. */
  readonly #damaged = new Map<string, Set<number>>();
  /** Files that are being removed from disk: who wants them meanwhile goes round it. */
  readonly #leaving = new Set<string>();
  /** Of those that may be damaged there: the next process is not to find them. */
  readonly #removals = new Set<Promise<void>>();
  readonly #forgotten: ForgottenFiles;
  readonly #close = new AbortController();
  readonly #spare = new SpareMemory();
  #reads = 0;

  /** Borrows the object store, and takes over the disk. */
  constructor(context: StoredFilesContext) {
    this.#context = context;
    this.#forgotten = new ForgottenFiles(context.clock, (file) => this.#removeForgotten(file));
    shared(this.#close.signal);
  }

  /** Aborts when nothing is fetched any more: for requests that nobody waits for. */
  get closing(): AbortSignal {
    return this.#close.signal;
  }

  /** Whether the object store is done with the bytes of a file once it has it. */
  get releasesBytes(): boolean {
    return this.#context.objects.releasesBytes === true;
  }

  /** Whether a read is worth it that nobody waits for yet: from a folder it only takes memory, and among many it holds up others. */
  get mayReadEarly(): boolean {
    return !this.isLocal && this.#reads < BUSY_READS;
  }

  /** Whether objects lie on this machine. */
  get isLocal(): boolean {
    return this.#context.objects.isLocal === true;
  }

  /** The counters of the cache on disk, if there is one. */
  get diskStats(): DiskCacheStats | undefined {
    return this.#context.disk?.stats();
  }

  /** How many bytes {@link warm} may bring to disk; 0 while it takes none in, or there is none. */
  get diskRoom(): number {
    const stats = this.diskStats;
    return stats?.state === 'on' ? stats.fileBytes : 0;
  }

  /** Returns exactly `length` bytes, and keeps what had to be fetched on disk. */
  async read(
    file: StoredFile,
    offset: number,
    length: number,
    signal?: AbortSignal,
    isBulk = false,
  ): Promise<Uint8Array> {
    if (file.content !== undefined) return file.content.subarray(offset, offset + length);
    const disk = this.#diskFor(file);
    const lane = isBulk ? BULK_LANE : undefined;
    // A reader may keep what it is given: a piece would be more than that.
    const isLent = length > PIECE_BYTES_MAX && disk === undefined && this.#context.isOwn === true;
    const options = { lane, allocate: isLent ? this.#spare.allocate : undefined };
    const fetch: FetchRange = (from, bytes, wanted) => this.#get(file.id, from, bytes, wanted, options);
    this.#reads += 1;
    try {
      return await (disk === undefined
        ? fetch(offset, length, signal)
        : this.#readThrough(disk, file, offset, length, fetch, signal));
    } finally {
      this.#reads -= 1;
    }
  }

  /** Returns exactly `length` bytes if they lie on this machine, else `undefined`: at once, unless the disk has to be asked. See {@link done}. */
  readNear(
    file: StoredFile,
    offset: number,
    length: number,
    signal?: AbortSignal,
    isBulk = false,
  ): Promise<Uint8Array | undefined> | undefined {
    const { disk, isOwn } = this.#context;
    if (file.content !== undefined || this.#leaving.has(file.id)) return undefined;
    const { allocate } = this.#spare;
    // One that takes nothing in would lack most, and requests for what it lacks would not be joined any more.
    if (disk?.stats().state === 'on')
      return disk.get(this.#cached(file), offset, length, { willRead: true, allocate, signal });
    if (!this.isLocal) return undefined;
    const lane = isBulk ? BULK_LANE : undefined;
    return this.#get(file.id, offset, length, signal, isOwn === true ? { lane, allocate } : { lane });
  }

  /** As {@link readNear}, at once, if that takes no waiting. */
  peek(file: StoredFile, offset: number, length: number): Uint8Array | undefined {
    const { objects, disk, mayPeek } = this.#context;
    if (mayPeek !== true || file.content !== undefined || this.#close.signal.aborted) return undefined;
    const { allocate } = this.#spare;
    if (disk !== undefined) return this.#diskFor(file)?.peek(this.#cached(file), offset, length, allocate);
    return objects.peek?.(objectKey(file.id), offset, length, allocate);
  }

  /** Hears that nobody looks at what {@link read}, {@link readNear} or {@link peek} returned any more. */
  done(bytes: Uint8Array): void {
    this.#spare.release(bytes);
  }

  /** Returns exactly `length` bytes that nobody will ask for again. */
  async readOnce(file: StoredFile, offset: number, length: number, signal?: AbortSignal): Promise<MergeRead> {
    if (file.content !== undefined)
      return { bytes: file.content.subarray(offset, offset + length), nearBytes: length, isShared: true };
    const found = await this.#diskFor(file)?.get(this.#cached(file), offset, length, { signal });
    this.#spend(file, { offset, length });
    if (found !== undefined) return { bytes: found, nearBytes: length, isShared: true };
    // One request for all of it costs less than one for each gap.
    const nearBytes = length - (await this.missing(file, { offset, bytes: length }, signal));
    return {
      bytes: await this.#get(file.id, offset, length, signal, { lane: MERGE_LANE }),
      nearBytes,
      isShared: false,
    };
  }

  /** Puts a file that was just written on disk, when there is time. Returns whether it does: then `bytes` must not change any more. */
  keep(file: StoredFile, bytes: Uint8Array): boolean {
    if (file.content !== undefined) return false;
    const { disk } = this.#context;
    disk?.put(this.#cached(file), 0, bytes).catch(ignoreClosed);
    return disk !== undefined;
  }

  /** Brings a range of a file to disk and returns how many bytes were written there. */
  async warm(file: StoredFile, { offset, bytes: length }: Extent, signal?: AbortSignal): Promise<number> {
    if (file.content !== undefined) return 0;
    const fetch: FetchRange = (from, bytes, wanted) => this.#get(file.id, from, bytes, wanted);
    return (await this.#diskFor(file)?.warm(this.#cached(file), fetch, { offset, length, signal })) ?? 0;
  }

  /** Keeps what is on disk of a part of a file from being pushed out by {@link warm}. */
  async protect(file: StoredFile, { offset, bytes: length }: Extent, signal?: AbortSignal): Promise<void> {
    if (file.content === undefined)
      await this.#diskFor(file)?.protect(this.#cached(file), { offset, length, signal });
  }

  /** Returns how many bytes of a part of a file would take a request. */
  async missing(file: StoredFile, { offset, bytes: length }: Extent, signal?: AbortSignal): Promise<number> {
    if (file.content !== undefined) return 0;
    return (await this.#diskFor(file)?.missing(this.#cached(file), { offset, length, signal })) ?? length;
  }

  /** Has files removed from disk that no view will ask for again. */
  forget(files: readonly StoredFile[]): void {
    for (const { id } of files) {
      this.#toldGone.delete(id);
      this.#toldShort.delete(id);
      this.#damaged.delete(id);
    }
    if (this.#context.disk === undefined) return;
    const stored = files.filter(({ content }) => content === undefined);
    this.#forgotten.add(stored);
    let room = SPENT.bytesMax;
    for (const file of stored) if ((room -= Math.max(file.bytes, SPENT.bytesMin)) >= 0) this.#spend(file);
  }

  /**
   * Removes what is on disk of a file whose bytes were found damaged: they were so when they came, and so may others be. A `block` that
   * is damaged once more is so in the object, and goes alone: who keeps asking for it must not keep the rest from the disk.
   */
  distrust(file: StoredFile, block?: Extent): void {
    const offsets = this.#damaged.get(file.id) ?? new Set<number>();
    const isAgain = block !== undefined && offsets.has(block.offset);
    if (block !== undefined) this.#damaged.set(file.id, offsets.add(block.offset));
    const removal = this.#remove(file, isAgain ? block : undefined)
      .catch(ignoreClosed)
      .finally(() => this.#removals.delete(removal));
    this.#removals.add(removal);
  }

  /** Tells, once, that an object which the store needs is gone. */
  tellLost(lost: VanishedFile): void {
    if (this.#toldGone.has(lost.file)) return;
    this.#toldGone.add(lost.file);
    this.#tell(lost.file, lost);
  }

  /** Writes what waits for the disk, for `msMax` milliseconds at most, and closes the cache on it. Nothing is fetched any more. */
  async close(msMax: number): Promise<void> {
    this.#close.abort();
    const { disk, clock } = this.#context;
    if (disk === undefined) return;
    const removed = finishesWithin(clock, Math.min(msMax, REMOVE_MS_MAX), this.#forgotten.close());
    const settled = Promise.all([disk.settled(), removed, ...this.#removals]);
    await finishesWithin(clock, Math.min(msMax, SETTLE_MS_MAX), settled);
    // It gives up calls that hang by itself, but that keeps no process alive.
    await finishesWithin(clock, SETTLE_MS_MAX, disk.close());
  }

  #diskFor({ id }: StoredFile): DiskCache | undefined {
    return this.#leaving.has(id) ? undefined : this.#context.disk;
  }

  #spend(file: StoredFile, range?: { readonly offset: number; readonly length: number }): void {
    if (!this.#close.signal.aborted) this.#context.disk?.spend(this.#cached(file), range);
  }

  async #removeForgotten(file: StoredFile): Promise<boolean> {
    const isOpen = await this.#remove(file).then(() => true, ignoreClosed);
    // A disk that is not read keeps nobody waiting, so the event loop would not turn between files.
    const stats = this.diskStats;
    return isOpen === true && stats?.state !== 'off' && stats?.fileBytes !== 0;
  }

  async #remove(file: StoredFile, part?: Extent): Promise<void> {
    const disk = this.#diskFor(file);
    if (disk === undefined || file.content !== undefined) return;
    this.#leaving.add(file.id);
    await disk
      .delete(this.#cached(file), part && { offset: part.offset, length: part.bytes })
      .finally(() => this.#leaving.delete(file.id));
  }

  async #readThrough(
    disk: DiskCache,
    file: StoredFile,
    offset: number,
    length: number,
    fetch: FetchRange,
    signal: AbortSignal | undefined,
  ): Promise<Uint8Array> {
    try {
      return await abortable(disk.read(this.#cached(file), offset, length, fetch, signal), signal);
    } catch (error) {
      if (error instanceof VanishedFile || !isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
      // A page is more than was asked for: the object may be whole where it matters.
      return fetch(offset, length, signal);
    }
  }

  #cached({ id, bytes }: StoredFile): { readonly name: string; readonly bytes: number } {
    return { name: `${this.#context.store}/${objectKey(id)}`, bytes };
  }

  async #get(
    id: string,
    offset: number,
    length: number,
    signal?: AbortSignal,
    { lane, allocate }: Pick<GetOptions, 'lane' | 'allocate'> = {},
  ): Promise<Uint8Array> {
    // The object store may be the caller's, and stay open.
    if (this.#close.signal.aborted) throw closedError();
    const { objects } = this.#context;
    let cause: unknown;
    try {
      const bytes = await objects.get(objectKey(id), { offset, length, signal, lane, allocate });
      if (bytes.length === length) return this.#answered(id, offset + length, bytes);
      if (bytes.length > length) {
        const facts = `object=${objectKey(id)} offset=${offset} length=${length} found=${bytes.length}`;
        throw new ClorthoError('CLORTHO_CORRUPT', `the object store gave more than was asked for: ${facts}`);
      }
    } catch (error) {
      if (isClorthoError(error, 'CLORTHO_NOT_FOUND')) throw new VanishedFile(id, error);
      if (!isClorthoError(error, 'CLORTHO_INVALID')) throw error;
      // It is the offset that was refused only if the object ends before it.
      const found = await objects.head(objectKey(id), { signal });
      if (found === undefined || found.bytes >= offset) throw error;
      cause = error;
    }
    const short = new ClorthoError(
      'CLORTHO_CORRUPT',
      `object is shorter than expected: object=${objectKey(id)} offset=${offset} length=${length}`,
      { cause },
    );
    const toldEnd = this.#toldShort.get(id);
    this.#toldShort.set(id, Math.max(toldEnd ?? 0, offset + length));
    if (toldEnd === undefined) this.#tell(id, short);
    throw short;
  }

  /** Notes that an object is there, and reaches as far as `end`. */
  #answered(id: string, end: number, bytes: Uint8Array): Uint8Array {
    this.#toldGone.delete(id);
    if (end >= (this.#toldShort.get(id) ?? 0)) this.#toldShort.delete(id);
    return bytes;
  }

  #tell(id: string, cause: unknown): void {
    this.#context.onEvent?.({ type: 'objectLost', object: objectKey(id), cause });
  }
}

/** Every other failure of the disk is a miss; what was written or forgotten while the store closed is nobody's loss. */
function ignoreClosed(error: unknown): void {
  if (!isClorthoError(error, 'CLORTHO_CLOSED')) throw error;
}
