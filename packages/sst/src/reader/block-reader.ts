/**
 * From a block's ordinal to the decoded block: out of the cache, out of memory, or out of the source.
 *
 * Invariants:
 * - A load that is shared is cancelled when the last of its waiters gives up, and no sooner.
 * - A block counts as missed once, when it is read or decoded for want of it, however often it was looked for.
 * - A block that is cached is not replaced by a second copy: others may hold the first for as long as the cache has it.
 * - A cached block does not keep alive more memory than it weighs.
 */
import { abortable, type Blank, blankOf, copyBytes, Flight, throwIfAborted } from '@clortho/base';
import { type Block, expectedWeightOf } from '../block/block.ts';
import { decodeBlock, decodeCompactBlock } from '../block/decode-block.ts';
import { pickVersions } from '../block/pick-versions.ts';
import type { WorkMemory } from '../block/work-memory.ts';
import { none } from '../codec/none.ts';
import { integerAt } from '../column/integers.ts';
import { codecIdOf, decodeStoredBlock, ENVELOPE_BYTES } from '../file/stored-block.ts';
import { BLOCKS_MAX } from '../limits.ts';
import type { Row } from '../row.ts';
import type { Section } from '../section.ts';
import type { BlockCache, CachePlace } from './block-cache.ts';
import { Bookmarks } from './bookmarks.ts';
import { checkPlace } from './check-place.ts';
import { type HeldStretch, HeldStretches } from './held-stretches.ts';
import { JoinedReads } from './joined-reads.ts';
import type { SstSource } from './source.ts';
import { readExactly, type Tail } from './tail.ts';

/** A larger block is mostly one value: to copy it would save nothing. */
const COMPACT_BYTES_MAX = 256 * 1024;

/** Where the bytes of a file are: behind a source, or all in memory. With both, the memory is lent: nobody gets a view of it. */
export type FileBytes =
  | { readonly source: SstSource; readonly whole?: Uint8Array }
  | { readonly source?: undefined; readonly whole: Uint8Array };

/** Hears after each block how many bytes are done. A promise that it returns is waited for: so it can let the event loop turn. */
export type OnProgress = (bytes: number) => unknown;

/** As {@link OnProgress}, and hears which block the cache was just given. */
export type OnLoaded = (bytes: number, ordinal: number) => unknown;

/** Loads and decodes the blocks of one file. */
export class BlockReader {
  static #blank: Blank;
  readonly #tail: Tail;
  readonly #name: string;
  readonly #source: SstSource | undefined;
  #whole: Uint8Array | undefined;
  readonly #cache: BlockCache | undefined;
  readonly #firstCacheKey: number;
  /** Stretches that are being read, by the block that they are read for: scans that come to it together read it once. */
  readonly #stretches = new Map<number, Flight<HeldStretch>>();
  #joined: JoinedReads | undefined;
  /** Where cursors have been. */
  readonly bookmarks: Bookmarks = new Bookmarks();
  /** What cursors have read ahead, for each other. */
  readonly held: HeldStretches = new HeldStretches();
  /** How much cursors may read at once as they move on. */
  readonly readAheadBytesMax: number;

  /** Reads the blocks of the file that `tail` belongs to. */
  constructor(
    tail: Tail,
    bytes: FileBytes,
    cache: CachePlace | undefined,
    name: string,
    readAheadBytesMax: number,
  ) {
    if (!BlockReader.#blank) BlockReader.#blank = blankOf(BlockReader, this);
    this.readAheadBytesMax = readAheadBytesMax;
    this.#tail = tail;
    this.#name = name;
    this.#source = bytes.source;
    this.#whole = bytes.whole;
    this.#cache = cache?.cache;
    this.#firstCacheKey =
      cache === undefined ? 0 : 'file' in cache ? cache.file * BLOCKS_MAX : cache.firstKey;
  }

  /** Whether something may be read before it is needed. */
  get mayReadEarly(): boolean {
    return this.#source?.mayReadEarly?.() !== false;
  }

  /** Reads from the source from now on, if there is one. */
  endLoan(): void {
    if (this.#source !== undefined) this.#whole = undefined;
  }

  /** Returns a block if that needs no waiting; decoded into `memory`, past the cache, if there is any. */
  resident(ordinal: number, memory?: WorkMemory): Block | undefined {
    if (memory !== undefined && this.#whole !== undefined)
      return this.decode(ordinal, this.#whole, 0, true, memory);
    const cached = this.#cache?.get(this.#firstCacheKey + ordinal, true);
    if (cached !== undefined || this.#whole === undefined) return cached;
    return this.keep(ordinal, this.#whole, 0);
  }

  /** Hears at which row a cursor has come into a block. One that goes on from another, as the pages of a scan do, makes no other use of it. */
  noteArrival(ordinal: number, row: number, direction: 1 | -1): void {
    if (this.bookmarks.arrive(ordinal, row, direction))
      this.#cache?.discount?.(this.#firstCacheKey + ordinal);
  }

  /** Tells whether {@link resident} would return a block, without using it. */
  isResident(ordinal: number): boolean {
    return this.#whole !== undefined || this.isCached(ordinal);
  }

  /** Returns a block, loading it through the cache if there is one. For `isBulk` see {@link SstSource.read}. */
  async load(ordinal: number, signal: AbortSignal | undefined, isBulk: boolean): Promise<Block> {
    if (this.#whole !== undefined) return this.keep(ordinal, this.#whole, 0);
    const key = this.#firstCacheKey + ordinal;
    const cache = this.#cache;
    const cached = cache?.get(key);
    if (cached !== undefined) return cached;
    throwIfAborted(signal);
    if (cache === undefined) return this.#fetch(ordinal, signal, isBulk);
    // A cache need not heed the signal.
    return abortable(
      cache.load(key, (wanted) => this.#fetchJoined(ordinal, wanted, isBulk), signal),
      signal,
    );
  }

  /**
   * Reads a block past the cache, for {@link pick}, if nobody would keep it. `undefined`, at once or later, says that it had better be loaded:
   * the cache wants it, or it lies far away.
   */
  readPassing(
    ordinal: number,
    signal: AbortSignal | undefined,
    isBulk: boolean,
  ): Promise<Uint8Array | undefined> | undefined {
    throwIfAborted(signal);
    if (this.#cache === undefined) return this.read(ordinal, ordinal + 1, signal, isBulk);
    if (this.#source?.readNear === undefined) return undefined;
    if (this.isWanted(ordinal)) return undefined;
    const { index } = this.#tail;
    const offset = index.offsetAt(ordinal);
    const reading = this.#source.readNear(offset, index.endAt(ordinal) - offset, signal, isBulk);
    return reading && abortable(reading, signal);
  }

  /** Returns a block as it is stored, for {@link pick} or {@link adopt}, if the source has it at hand. */
  peek(ordinal: number): Uint8Array | undefined {
    if (this.#source?.peek === undefined) return undefined;
    const { index } = this.#tail;
    const offset = index.offsetAt(ordinal);
    return this.#source.peek(offset, index.endAt(ordinal) - offset);
  }

  /** Tells whether the cache would take a block that was missed. It remembers that it was asked. */
  isWanted(ordinal: number): boolean {
    if (this.#cache === undefined) return false;
    const { firstBlock, rawBytes, rows } = this.#tail.index.partitionOf(ordinal);
    const entry = ordinal - firstBlock;
    const weight = expectedWeightOf(integerAt(rawBytes, entry), integerAt(rows, entry));
    return this.#cache.admits?.(this.#firstCacheKey + ordinal, weight) !== false;
  }

  /** As {@link keep}, of a block as it is stored, and is {@link done} with that. */
  adopt(ordinal: number, stored: Uint8Array): Block {
    const own = this.#wouldBeView(stored) ? copyBytes(stored) : stored;
    const block = this.keep(ordinal, own, this.#tail.index.offsetAt(ordinal));
    this.done(stored);
    return block;
  }

  /** Returns what {@link pickVersions} does of a block as it is stored, and is {@link done} with that. */
  pick(ordinal: number, stored: Uint8Array, key: Uint8Array, asOf: number): Row[] {
    const { index, origin, timestamp } = this.#tail;
    const { firstBlock, rawBytes, rows } = index.partitionOf(ordinal);
    const entry = ordinal - firstBlock;
    // It was read for want of it.
    this.#cache?.get(this.#firstCacheKey + ordinal);
    try {
      const section = decodeStoredBlock(
        stored,
        integerAt(rawBytes, entry),
        index.offsetAt(ordinal),
        origin,
        true,
      );
      const versions = pickVersions(section, { rows: integerAt(rows, entry), timestamp }, key, asOf);
      this.done(stored);
      return versions;
    } catch (error) {
      this.#distrust(ordinal);
      throw error;
    }
  }

  /** Reads the stored bytes of the blocks `[first, end)`, past the cache. */
  async read(
    first: number,
    end: number,
    signal: AbortSignal | undefined,
    isBulk = false,
  ): Promise<Uint8Array> {
    const start = this.#tail.index.offsetAt(first);
    const stop = this.#tail.index.endAt(end - 1);
    if (this.#source === undefined) return (this.#whole as Uint8Array).subarray(start, stop);
    if (this.#whole !== undefined) return copyBytes(this.#whole.subarray(start, stop));
    return readExactly(this.#source, start, stop - start, this.#name, signal, isBulk);
  }

  /** Tells the source that nobody looks at what {@link read} returned any more. */
  done(bytes: Uint8Array, scanned = false): void {
    this.#source?.done?.(bytes, scanned);
  }

  /** Reads the blocks `[first, end)` as {@link read} does, for the sake of `wanted` among them, or joins a read for the same one. */
  async readStretch(
    wanted: number,
    first: number,
    end: number,
    signal: AbortSignal | undefined,
  ): Promise<HeldStretch> {
    throwIfAborted(signal);
    const known = this.#stretches.get(wanted);
    if (known?.isAbandoned === false) return known.join(signal);
    const flight: Flight<HeldStretch> = new Flight(signal !== undefined, (stop) =>
      this.read(first, end, stop)
        .finally(() => this.#stretches.get(wanted) === flight && this.#stretches.delete(wanted))
        // Nobody joins it any more.
        .then((bytes) => ({ first, end, bytes, isOwn: flight.callers === 1 })),
    );
    this.#stretches.set(wanted, flight);
    return flight.join(signal);
  }

  /** Loads the blocks `[first, end)` into the cache, a stretch at a time, also across some that are there, while `claim` grants what they weigh. */
  async loadAll(
    first: number,
    end: number,
    claim: (weight: number) => boolean,
    signal: AbortSignal | undefined,
    onProgress: OnLoaded | undefined,
    skips: ((ordinal: number) => boolean) | undefined,
  ): Promise<number> {
    if (this.#whole !== undefined || this.#cache === undefined) return 0;
    const { index } = this.#tail;
    const isDue = (ordinal: number): boolean => !this.isCached(ordinal) && skips?.(ordinal) !== true;
    let loaded = 0;
    for (let at = first; at < end;) {
      if (!isDue(at)) {
        at += 1;
        continue;
      }
      const offset = index.offsetAt(at);
      let stop = at + 1;
      for (let next = stop; next < end && index.endAt(next) <= offset + this.readAheadBytesMax; next += 1)
        if (isDue(next)) stop = next + 1;
      const bytes = await this.read(at, stop, signal);
      let isViewed = false;
      for (; at < stop; at += 1) {
        if (!isDue(at)) continue;
        const block = this.decode(at, bytes, offset);
        isViewed ||= block.valueBytes.buffer === bytes.buffer;
        if (!claim(block.weight)) return loaded;
        this.#cache.set(this.#firstCacheKey + at, block);
        loaded += index.endAt(at) - index.offsetAt(at);
        await onProgress?.(loaded, at);
      }
      if (!isViewed) this.done(bytes);
    }
    return loaded;
  }

  /** Decodes a block out of `bytes`, which begin at `bytesOffset` of the file, and offers it to the cache, unless that has it. */
  keep(ordinal: number, bytes: Uint8Array, bytesOffset: number): Block {
    const cached = this.#cache?.get(this.#firstCacheKey + ordinal);
    if (cached !== undefined) return cached;
    const block = this.decode(ordinal, bytes, bytesOffset);
    this.#cache?.set(this.#firstCacheKey + ordinal, block);
    return block;
  }

  /**
   * Decodes a block out of `bytes`, which begin at `bytesOffset` of the file. A `passing` one is soon let go of, and may keep
   * all of `bytes` alive until then; one that is decoded into `memory` is copied there.
   */
  decode(
    ordinal: number,
    bytes: Uint8Array,
    bytesOffset: number,
    passing = false,
    memory?: WorkMemory,
  ): Block {
    try {
      return this.#decoded(ordinal, bytes, bytesOffset, passing, memory);
    } catch (error) {
      this.#distrust(ordinal);
      throw error;
    }
  }

  /** Tells whether a block is in the cache, without using it. */
  isCached(ordinal: number): boolean {
    return this.#cache?.has(this.#firstCacheKey + ordinal) ?? false;
  }

  /** Decodes the blocks `[first, end)` of the whole file's bytes into the cache; nothing without one. */
  warm(bytes: Uint8Array, first: number, end: number): void {
    if (this.#cache === undefined) return;
    for (let ordinal = first; ordinal < end; ordinal += 1)
      if (!this.isCached(ordinal))
        this.#cache.set(this.#firstCacheKey + ordinal, this.decode(ordinal, bytes, 0));
  }

  /** Whoever tries again reads again. */
  #distrust(ordinal: number): void {
    this.held.clear();
    const { index } = this.#tail;
    let block: { offset: number; bytes: number } | undefined;
    try {
      block = { offset: index.offsetAt(ordinal), bytes: index.endAt(ordinal) - index.offsetAt(ordinal) };
    } finally {
      this.#source?.distrust?.(block); // Also if it is the index that is damaged.
    }
  }

  #decoded(
    ordinal: number,
    bytes: Uint8Array,
    bytesOffset: number,
    passing: boolean,
    memory: WorkMemory | undefined,
  ): Block {
    const { index, origin, timestamp } = this.#tail;
    const partition = index.partitionOf(ordinal);
    const entry = ordinal - partition.firstBlock;
    const offset = partition.offsets[entry] as number;
    const start = offset - bytesOffset;
    const length = (partition.offsets[entry + 1] as number) - offset;
    // A plain array also of a `Buffer`, so that all blocks of a process are alike to the optimiser.
    const stored = new Uint8Array(bytes.buffer, bytes.byteOffset + start, length);
    const rawBytes = integerAt(partition.rawBytes, entry);
    const isCompact = !passing && this.#isCompact(rawBytes);
    const section = decodeStoredBlock(stored, rawBytes, offset, origin, isCompact || memory !== undefined);
    const block = isCompact
      ? decodeCompactBlock(section, timestamp)
      : decodeBlock(passing ? section : this.#detached(section, bytes), timestamp, memory);
    checkPlace(block, index, ordinal, section);
    return block;
  }

  /** Tells whether the values of a decoded block would be a view of it as it is stored. */
  #wouldBeView(stored: Uint8Array): boolean {
    return codecIdOf(stored) === none.id && !this.#isCompact(stored.length - ENVELOPE_BYTES);
  }

  #isCompact(rawBytes: number): boolean {
    return this.#cache !== undefined && rawBytes <= COMPACT_BYTES_MAX;
  }

  /** An uncompressed block is a view of what was `read`: of a larger read, keeps only its part. A cache may hold it for longer than anybody holds the file. */
  #detached(section: Section, read: Uint8Array): Section {
    const raw = section.bytes;
    if (raw.buffer !== read.buffer) return section;
    const isLent = read === this.#whole && this.#source !== undefined;
    const isHeld = read === this.#whole && this.#cache === undefined;
    const isPart = !isHeld && raw.buffer.byteLength > 2 * raw.length;
    return isLent || isPart ? { ...section, bytes: copyBytes(raw) } : section;
  }

  async #fetch(ordinal: number, signal: AbortSignal | undefined, isBulk: boolean): Promise<Block> {
    const bytes = await this.read(ordinal, ordinal + 1, signal, isBulk);
    return this.decode(ordinal, bytes, this.#tail.index.offsetAt(ordinal));
  }

  async #fetchJoined(ordinal: number, signal: AbortSignal | undefined, isBulk: boolean): Promise<Block> {
    const { index } = this.#tail;
    this.#joined ??= new JoinedReads(index, this.readAheadBytesMax, this.read.bind(this));
    const { first, end, bytes } = await this.#joined.stretchWith(ordinal, signal, isBulk);
    const offset = index.offsetAt(ordinal);
    if (end === first + 1) return this.decode(ordinal, bytes, offset);
    const start = offset - index.offsetAt(first);
    const stored = bytes.subarray(start, start + index.endAt(ordinal) - offset);
    // A view would keep its neighbours alive.
    return this.decode(ordinal, this.#wouldBeView(stored) ? copyBytes(stored) : stored, offset);
  }
}
