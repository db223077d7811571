/**
 * An open file: its tail in memory, its blocks within reach of cursors.
 *
 *     open -- one read (tail) --> Sst -- cursor() --> SstCursor -- at most one read per block --> rows
 *
 * Invariants:
 * - The file is immutable, so everything here may be used by any number of callers at the same time.
 */
import type { FileHandle } from 'node:fs/promises';
import {
  type Blank,
  blankOf,
  ClorthoError,
  copyBytes,
  type Hash64,
  hashBytes,
  isClorthoError,
} from '@clortho/base';
import { checkAsOf, checkBytes } from '../arguments.ts';
import type { CollectorDefinition, Statistics } from '../collector/collector.ts';
import { integerAt } from '../column/integers.ts';
import { keyStartAt } from '../column/keys.ts';
import { tailBytesOf } from '../file/footer.ts';
import { type BlockColumns, readBlockColumns } from '../inspect/read-block-columns.ts';
import { BLOCK_BYTES_MAX } from '../limits.ts';
import { BLOCKED, END, type RangeDelete, ROW, type Row, type RowPosition, type Step } from '../row.ts';
import { type SstSummary, summaryOf } from '../summary.ts';
import type { CachePlace } from './block-cache.ts';
import { BlockReader, type FileBytes, type OnLoaded, type OnProgress } from './block-reader.ts';
import type { SstCursorOptions } from './cursor-options.ts';
import { fileSource } from './file-source.ts';
import type { FoundRow } from './found-row.ts';
import { RangeDeleteIndex } from './range-delete-index.ts';
import type { SstScanOptions } from './scan-options.ts';
import { scanRows } from './scan-rows.ts';
import type { SstSource } from './source.ts';
import { SstCursor } from './sst-cursor.ts';
import { FileStatistics } from './statistics.ts';
import { StoredBlocks, type StoredBlocksOptions } from './stored-blocks.ts';
import { decodeTail, readTail, type Tail, tailOf } from './tail.ts';
import { verifyBlocks } from './verify.ts';
import { isVisible, LATEST, rowOf, showsKey } from './visible.ts';

/** How to open a file. */
export interface SstOpenOptions {
  /** The size of the file in bytes. */
  readonly size: number;
  /** The size of its tail ({@link SstSummary.tailBytes}), where known: then opening takes one read. */
  readonly tailBytes?: number | undefined;
  /** The timestamp of all rows and range deletes of a file that stores none; required for those, else ignored. */
  readonly timestamp?: number | undefined;
  /** The collectors whose statistics are to be decoded, by name and version. */
  readonly collectors?: readonly CollectorDefinition[] | undefined;
  /** The cache for decoded blocks, and the place of this file in it. */
  readonly cache?: CachePlace | undefined;
  /** How error messages call the file. Default `'sst'`. */
  readonly name?: string | undefined;
  /**
   * The most bytes that a block or section may have before its codec, and any array decoded from it: a file that claims
   * more is refused as corrupt before anything is allocated. Default 128 MiB, the bound of the format.
   */
  readonly maxBlockBytes?: number | undefined;
  /** Leave the filter alone, for readers that walk the rows of a file whose filter is damaged. Default `false`. */
  readonly ignoreFilter?: boolean | undefined;
  /**
   * Cursors that move on from a block that had to be loaded into one that has to be read adjacent blocks at once, twice as
   * much each time, up to about this many bytes; the blocks enter the cache. With a cache, adjacent blocks that are asked
   * for at the same moment are one read as well, of 256 KiB at most. Default 0: one block per read.
   */
  readonly readAheadBytesMax?: number | undefined;
}

/** How to read one key. */
export interface SstGetOptions {
  /** The time to read at; default: latest. */
  readonly asOf?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The facts of one block, for inspection. */
export interface BlockFacts {
  readonly ordinal: number;
  readonly offset: number;
  /** Stored bytes, envelope included. */
  readonly bytes: number;
  /** Bytes before the codec. */
  readonly rawBytes: number;
  readonly rows: number;
  /** A view; valid for as long as it is referenced. */
  readonly firstKey: Uint8Array;
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
  readonly minEndTimestamp: number;
  readonly maxEndTimestamp: number;
  readonly statistics: Statistics;
}

const CURSORS_KEPT = 8;
/** What the objects of an open file take, however small it is: 4 KiB, and 0.7 for each cursor that it keeps. */
export const OPEN_FILE_BYTES: number = 8 * 1024;
/** The hash of the key that is looked up: one call is done with it before another begins. */
const keyHash: Hash64 = { low: 0, high: 0 };

/** One open file. There is nothing to close: whoever owns the source closes that. */
export class Sst {
  static #blank: Blank;
  /** The facts of the file as its writer stated them; timestamps are 0 where the file stores none. */
  readonly summary: SstSummary;
  /** The memory that the open file holds besides blocks, in bytes; {@link rangeDeletes}, `get`, `peek` and `scan` add some 400 for each range delete. */
  readonly tailWeight: number;
  readonly #tail: Tail;
  readonly #blocks: BlockReader;
  readonly #statistics: FileStatistics;
  readonly #cursors: SstCursor[] = [];
  #rangeDeletes: readonly RangeDelete[] | undefined;
  #rangeDeleteIndex: RangeDeleteIndex | undefined;

  private constructor(tailBytes: Uint8Array, bytes: FileBytes, options: SstOpenOptions) {
    if (!Sst.#blank) Sst.#blank = blankOf(Sst, this);
    const {
      size,
      name = 'sst',
      collectors = [],
      timestamp,
      cache,
      maxBlockBytes = BLOCK_BYTES_MAX,
      ignoreFilter = false,
      readAheadBytesMax = 0,
    } = options;
    const tail = decodeTail(tailBytes, size, timestamp, name, maxBlockBytes, ignoreFilter);
    const { collectors: collected } = tail.properties;
    this.#tail = tail;
    this.#blocks = new BlockReader(tail, bytes, cache, name, readAheadBytesMax);
    this.#statistics = new FileStatistics(collectors, collected, tail.index);
    this.summary = summaryOf(tail.properties, tailBytesOf(tail.footer), size);
    this.tailWeight = weightOf(tail);
  }

  /** File-level statistics of the collectors given, decoded. */
  get statistics(): Statistics {
    return this.#statistics.file;
  }

  /**
   * Opens a file behind a source: one read with the right `tailBytes` or a tail of at most 64 KiB, else two.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if the tail is damaged or the size is wrong; `CLORTHO_UNSUPPORTED` if the
   *   file needs a version, feature, codec or filter family that is not there; `CLORTHO_INVALID` if it stores no
   *   timestamps and none is given; whatever the source throws.
   */
  static async open(source: SstSource, options: SstOpenOptions, signal?: AbortSignal): Promise<Sst> {
    const { size, tailBytes, name = 'sst', maxBlockBytes = BLOCK_BYTES_MAX } = options;
    try {
      const tail = await readTail(source, size, tailBytes, name, maxBlockBytes, signal);
      return new Sst(withoutMore(tail), { source }, options);
    } catch (error) {
      if (isClorthoError(error, 'CLORTHO_CORRUPT')) source.distrust?.();
      throw error;
    }
  }

  /**
   * Opens a file that is in memory; its cursors never block. The bytes are borrowed for the life of the file and
   * must not change.
   *
   * @throws {ClorthoError} as {@link Sst.open}.
   */
  static openBytes(bytes: Uint8Array, options: Omit<SstOpenOptions, 'size' | 'tailBytes'> = {}): Sst {
    return new Sst(bytes, { whole: bytes }, { ...options, size: bytes.length });
  }

  /**
   * As {@link Sst.openBytes}, but the bytes are borrowed until {@link endLoan} only, and nothing is a view of them. Then the same
   * file is read from `source`.
   *
   * @throws {ClorthoError} as {@link Sst.open}.
   */
  static openLent(
    bytes: Uint8Array,
    source: SstSource,
    options: Omit<SstOpenOptions, 'size' | 'tailBytes'> = {},
  ): Sst {
    const { name = 'sst', maxBlockBytes = BLOCK_BYTES_MAX } = options;
    const tail = copyBytes(tailOf(bytes, name, maxBlockBytes));
    return new Sst(tail, { source, whole: bytes }, { ...options, size: bytes.length });
  }

  /**
   * Opens a file of the file system. The handle is borrowed for the life of the file; closing it is up to the caller.
   *
   * @throws {ClorthoError} as {@link Sst.open}; what the file system throws.
   */
  static async openFile(
    handle: FileHandle,
    options: Omit<SstOpenOptions, 'size'> = {},
    signal?: AbortSignal,
  ): Promise<Sst> {
    const { size } = await handle.stat();
    return Sst.open(fileSource(handle), { ...options, size }, signal);
  }

  /** The range deletes, sorted by start, then newest first, timestamps resolved. They are made when first asked for, in a microsecond each. */
  get rangeDeletes(): readonly RangeDelete[] {
    this.#rangeDeletes ??= this.#tail.rangeDeletes?.slice() ?? [];
    return this.#rangeDeletes;
  }

  /**
   * Yields so many of {@link rangeDeletes} at a time, made anew, for callers that pause in between.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` unless `count` is a positive integer.
   */
  *rangeDeletesBy(count: number): Generator<RangeDelete[], void, undefined> {
    if (!Number.isSafeInteger(count) || count < 1)
      throw new ClorthoError('CLORTHO_INVALID', `count is not a positive integer: count=${count}`);
    const columns = this.#tail.rangeDeletes;
    for (let from = 0; columns !== undefined && from < columns.length; from += count)
      yield columns.slice(from, from + count);
  }

  /** Gives back the bytes of {@link Sst.openLent}, which may be changed or freed at once, also amid reads. Does nothing to other files. */
  endLoan(): void {
    this.#blocks.endLoan();
  }

  /** Tells whether a key may have rows here, by the halves of its `hashBytes` hash, with or without a sign; range deletes are not asked. */
  mayContain(low: number, high: number): boolean {
    return this.#tail.filter.mayContain(low >>> 0, high >>> 0);
  }

  /**
   * Returns the version of a key that is visible at `asOf` (default: latest) if this file were all there is, or
   * `undefined`. Asks the filter first. A merge operand comes as it is.
   *
   * @throws {ClorthoError} as {@link peek}; `CLORTHO_ABORTED`; whatever the source throws.
   */
  async get(key: Uint8Array, options: SstGetOptions = {}): Promise<Row | undefined> {
    const { asOf = LATEST, signal } = options;
    const resident = this.peek(key, asOf);
    if (resident !== BLOCKED) return resident;
    const owned = copyBytes(key);
    const cursor = this.cursor();
    try {
      let step = cursor.seek(owned, asOf);
      while (step === BLOCKED && !cursor.awaitsAbove(owned)) step = await cursor.loadKey(signal);
      return step === ROW ? this.#visible(cursor, owned, asOf) : undefined;
    } finally {
      cursor.release();
    }
  }

  /**
   * Returns what {@link get} does if memory can answer, {@link BLOCKED} if a block must be loaded first.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` for a key that is no bytes or a time that is no number; `CLORTHO_CORRUPT`.
   */
  peek(key: Uint8Array, asOf: number = LATEST): Row | undefined | typeof BLOCKED {
    checkBytes('key', key);
    checkAsOf(asOf);
    hashBytes(key, 0, key.length, keyHash);
    if (!this.#tail.filter.mayContain(keyHash.low, keyHash.high)) return undefined;
    const cursor = this.cursor();
    const step = cursor.seek(key, asOf);
    const isBlocked = step === BLOCKED && !cursor.awaitsAbove(key);
    const answer = step === ROW ? this.#visible(cursor, key, asOf) : undefined;
    cursor.release();
    return isBlocked ? BLOCKED : answer;
  }

  /**
   * Looks for the newest row of a key, of whatever kind, and copies nothing: {@link ROW} if `found` shows it, {@link END} if the key has
   * no row, {@link BLOCKED} if a block must be loaded first. Neither the filter nor range deletes nor ends of rows are asked.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT`.
   */
  findNewest(key: Uint8Array, found: FoundRow): Step {
    const { index } = this.#tail;
    // A key that is beyond the rows of its block may begin the next one.
    for (
      let ordinal = Math.max(0, index.find(key, Number.POSITIVE_INFINITY));
      ordinal < index.blocks;
      ordinal += 1
    ) {
      const block = this.#blocks.resident(ordinal);
      if (block === undefined) return BLOCKED;
      const row = block.find(key);
      if (row >= 0) {
        found.show(block, row);
        return ROW;
      }
      if (~row < block.rows) break;
    }
    return END;
  }

  /**
   * Yields the rows that are visible at `asOf` (default: latest) if this file were all there is: one per key, as copies,
   * in order of keys. Reads the blocks of the range only, many at once, each once, and stops when the consumer stops.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` for contradicting bounds; `CLORTHO_CORRUPT`; `CLORTHO_ABORTED`; whatever the
   *   source throws.
   */
  scan(options: SstScanOptions = {}): AsyncGenerator<Row, void, undefined> {
    return scanRows(this, this.#indexOfRangeDeletes(), options);
  }

  /**
   * Returns a cursor before the first row. One without options comes from a pool if one was released, so a point read
   * allocates nothing.
   */
  cursor(options?: SstCursorOptions): SstCursor {
    if (options === undefined) {
      const pooled = this.#cursors.pop();
      if (pooled !== undefined) return pooled;
    }
    return new SstCursor(
      this.#tail.index,
      this.#blocks,
      this.#statistics,
      this.summary,
      options ?? {},
      options === undefined ? this.#cursors : undefined,
      CURSORS_KEPT,
    );
  }

  /** Returns the blocks as they are stored, for {@link BlockMerge}. */
  storedBlocks(options: StoredBlocksOptions): StoredBlocks {
    return new StoredBlocks(this.#tail, this.#blocks, options);
  }

  /**
   * Decodes the blocks `[first, end)` of `bytes`, the whole file as it was just written, into the cache; all by default.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if they are not the bytes of this file.
   */
  warm(bytes: Uint8Array, first = 0, end: number = this.#tail.index.blocks): void {
    this.#blocks.warm(bytes, first, end);
  }

  /** Returns the ordinal of the block that may hold a version of a key, by default the oldest; -1 for one before all. */
  blockOf(key: Uint8Array, timestamp = 0): number {
    return this.#tail.index.find(key, timestamp);
  }

  /** Tells whether the block of the oldest is in the cache, without using it. */
  isCached(key: Uint8Array): boolean {
    const ordinal = this.blockOf(key);
    return ordinal >= 0 && this.#blocks.isCached(ordinal);
  }

  /** Returns the first key of a block, a view. */
  firstKeyOf(ordinal: number): Uint8Array {
    const { firstKeys, firstBlock } = this.#tail.index.partitionOf(ordinal);
    const entry = ordinal - firstBlock;
    return firstKeys.keyBytes.subarray(keyStartAt(firstKeys, entry), keyStartAt(firstKeys, entry + 1));
  }

  /** Returns the timestamp of the first row of a block. */
  firstTimestampOf(ordinal: number): number {
    const { firstTimestamps, firstBlock } = this.#tail.index.partitionOf(ordinal);
    return integerAt(firstTimestamps, ordinal - firstBlock);
  }

  /**
   * Tells whether a block is buried among the old versions of one key, so that no read of the newest state needs it, in either direction: the two before
   * it and the one behind it begin with that key. A file with operands has none.
   */
  isBuried(ordinal: number): boolean {
    return this.summary.merges === 0 && this.#tail.index.isAmidVersions(ordinal);
  }

  /**
   * Returns where the blocks that may hold keys of `[start, end)` lie in the file; `bytes` is 0 if there are none.
   * `undefined` is unbounded.
   */
  extentOf(
    start: Uint8Array,
    end: Uint8Array | undefined,
  ): { readonly offset: number; readonly bytes: number } {
    const { index } = this.#tail;
    const [first, stop] = this.blocksWithin(start, end);
    if (first >= stop) return { offset: 0, bytes: 0 };
    const offset = index.offsetAt(first);
    return { offset, bytes: index.endAt(stop - 1) - offset };
  }

  /**
   * Loads the blocks that may hold keys of `[start, end)` into the cache, up to `readAheadBytesMax` in one read. `claim` is asked with the
   * weight of each that was not there, and ends it by refusing. Returns how many stored bytes were taken in, which `onProgress`
   * hears on the way.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT`; `CLORTHO_ABORTED`; whatever the source throws.
   */
  load(
    start: Uint8Array,
    end: Uint8Array | undefined,
    claim: (weight: number) => boolean,
    signal?: AbortSignal,
    onProgress?: OnLoaded,
  ): Promise<number> {
    return this.loadBlocks(...this.blocksWithin(start, end), claim, signal, onProgress);
  }

  /** As {@link load}, for those of the blocks `[first, end)` that the file has, but for those that it `skips`: they are read only between others. */
  loadBlocks(
    first: number,
    end: number,
    claim: (weight: number) => boolean,
    signal?: AbortSignal,
    onProgress?: OnLoaded,
    skips?: (ordinal: number) => boolean,
  ): Promise<number> {
    const last = Math.min(end, this.#tail.index.blocks);
    return this.#blocks.loadAll(Math.max(0, first), last, claim, signal, onProgress, skips);
  }

  /**
   * Reads every block past the cache and checks checksums, order, and that index, filter and properties tell the truth.
   * `onProgress` hears the bytes of data blocks read so far.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` naming the offset of the first block that is wrong; `CLORTHO_ABORTED`.
   */
  async verify(signal?: AbortSignal, onProgress?: OnProgress): Promise<void> {
    await verifyBlocks(this.#tail, this.#blocks, signal, onProgress);
  }

  /**
   * Yields the columns of every block in order, or what is wrong with the block, for inspection: past the cache, one block
   * in memory at a time. Looks at checksums, codecs and the extent of columns; {@link verify} looks at the rows.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if a partition of the index is damaged; `CLORTHO_ABORTED`; whatever the
   *   source throws.
   */
  blockColumns(signal?: AbortSignal): AsyncGenerator<BlockColumns, void, undefined> {
    return readBlockColumns(this.#tail, this.#blocks, signal);
  }

  /** Returns the facts of all blocks in order. */
  blockTable(): BlockFacts[] {
    const { index } = this.#tail;
    return Array.from({ length: index.blocks }, (_, ordinal) => {
      const partition = index.partitionOf(ordinal);
      const entry = ordinal - partition.firstBlock;
      const { firstKeys } = partition;
      const offset = partition.offsets[entry] as number;
      return {
        ordinal,
        offset,
        bytes: (partition.offsets[entry + 1] as number) - offset,
        rawBytes: integerAt(partition.rawBytes, entry),
        rows: integerAt(partition.rows, entry),
        firstKey: firstKeys.keyBytes.subarray(keyStartAt(firstKeys, entry), keyStartAt(firstKeys, entry + 1)),
        minTimestamp: integerAt(partition.minTimestamps, entry),
        maxTimestamp: integerAt(partition.maxTimestamps, entry),
        minEndTimestamp: integerAt(partition.minEnds, entry),
        maxEndTimestamp: integerAt(partition.maxEnds, entry),
        statistics: this.#statistics.block(ordinal),
      };
    });
  }

  /** Returns the ordinals `[first, end)` of the blocks that may hold keys of `[start, end)`. */
  blocksWithin(start: Uint8Array, end: Uint8Array | undefined): [first: number, end: number] {
    const { index } = this.#tail;
    const first = Math.max(0, index.find(start, Number.POSITIVE_INFINITY));
    return [first, end === undefined ? index.blocks : index.find(end, Number.POSITIVE_INFINITY) + 1];
  }

  #indexOfRangeDeletes(): RangeDeleteIndex | undefined {
    if (this.rangeDeletes.length > 0) this.#rangeDeleteIndex ??= RangeDeleteIndex.of(this.rangeDeletes);
    return this.#rangeDeleteIndex;
  }

  #visible(position: RowPosition, key: Uint8Array, asOf: number): Row | undefined {
    const shown = showsKey(position, key) && isVisible(position, this.#indexOfRangeDeletes(), asOf);
    return shown ? rowOf(position, copyBytes(key)) : undefined;
  }
}

function weightOf(tail: Tail): number {
  let weight = OPEN_FILE_BYTES + tail.index.weight + tail.filter.weight + (tail.rangeDeletes?.weight ?? 0);
  for (const { bytes } of tail.properties.collectors) weight += bytes.length + 100;
  return weight;
}

/** Returns the bytes as they are, or a copy if much more memory lies behind them: the open file keeps views. */
function withoutMore(bytes: Uint8Array): Uint8Array {
  return bytes.buffer.byteLength > 2 * bytes.length ? copyBytes(bytes) : bytes;
}
