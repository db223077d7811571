/**
 * Merges blocks of rows in WebAssembly: stored blocks in, stored blocks out, and nothing per row in between.
 *
 *     lane 0   [block][block] ─┐            ┌──▶ stream 0   [block][block]|[block]      delta, or what has not ended
 *     lane 1   [block]         ├──▶ run() ──┼──▶ stream 1   [block]                     what has, by the window of its end
 *     lane 2   [block][block] ─┘            └──▶ stream 2   [block][block]
 *
 * It drops the versions that no time needs; whoever has operands to fold, or anything to ask of a row, merges with {@link MergingCursor}. No two inputs may have
 * the same key at the same timestamp. What comes out are the bytes that {@link SstWriter} makes of the same rows.
 *
 * Invariants:
 * - Views are valid until the next call.
 */
import { type Blank, blankOf, ClorthoError } from '@clortho/base';
import type { AssemblyFunctions } from '../assembly/assembly.ts';
import { BlockWorkshop, type EncodedBlock } from '../assembly/block-workshop.ts';
import type { Codec } from '../codec/codec.ts';
import { lz4, WHOLE_BYTES_MAX } from '../codec/lz4.ts';
import { none } from '../codec/none.ts';
import { codecById } from '../codec/registry.ts';
import { payloadOf } from '../file/stored-block.ts';
import { BLOCK_BYTES_MAX, KEY_BYTES_MAX } from '../limits.ts';
import type { StoredBlocks } from '../reader/stored-blocks.ts';
import { FlatRangeDeletes } from './flat-range-deletes.ts';
import { type BlockMergeOptions, checkMergeOptions, TARGETS } from './merge-options.ts';

/** What {@link BlockMerge.run} stops for. */
export const MERGED = 0;
/** {@link BlockMerge.lane} needs its next block, or its end. */
export const NEEDS = 1;
/** {@link BlockMerge.block} has rows for the file of {@link BlockMerge.stream}. */
export const BLOCK = 2;
/** The file of {@link BlockMerge.stream} is complete, and {@link BlockMerge.nextKey} begins the next one. */
export const KEY = 3;

/** `run` of the module found rows that cannot be. */
const DAMAGED = 4;
/** Range deletes are copied in one go, to memory that is kept. */
const RANGE_DELETES_BYTES_MAX = 8 * 1024 * 1024;
/** No bound. */
const UNBOUNDED = 0xffff_ffff;

/** See the module. */
export class BlockMerge {
  static #blank: Blank;
  /** The lane that needs a block. */
  lane = 0;
  readonly #workshop: BlockWorkshop;
  readonly #functions: AssemblyFunctions;
  readonly #packs: boolean;
  readonly #sources: (StoredBlocks | undefined)[];
  /** A bit for each lane that was given neither a block nor its end. */
  #unfed: number;

  private constructor(
    workshop: BlockWorkshop,
    options: BlockMergeOptions,
    deletes: FlatRangeDeletes | undefined,
  ) {
    if (!BlockMerge.#blank) BlockMerge.#blank = blankOf(BlockMerge, this);
    const { lanes, blockBytes, codec, into, horizon, pins, versions = 0, windows = [0] } = options;
    const {
      ttl = Number.POSITIVE_INFINITY,
      newestHorizon = horizon,
      timestampMin = Number.NEGATIVE_INFINITY,
    } = options;
    this.#workshop = workshop;
    this.#functions = workshop.functions;
    this.#sources = Array.from({ length: lanes }, () => undefined);
    this.#unfed = 2 ** lanes - 1;
    this.#packs = codec === 'lz4';
    this.#functions.begin(lanes, blockBytes, this.#packs, TARGETS.indexOf(into), timestampMin);
    const pinsAt = this.#functions.beginRetention(horizon, newestHorizon, ttl, versions, pins.length);
    const windowsAt = this.#functions.beginStreams(windows.length);
    const deletesAt = this.#functions.roomForBytes(deletes?.bytes ?? 0);
    this.#functions.beginRangeDeletes(deletesAt, deletes?.timestampCount ?? 0, deletes?.boundCount ?? 0);
    workshop.look();
    deletes?.writeTo(workshop.bytes.buffer, deletesAt);
    new Float64Array(workshop.bytes.buffer, pinsAt, pins.length).set(Float64Array.from(pins).sort());
    new Float64Array(workshop.bytes.buffer, windowsAt, windows.length).set(windows);
  }

  /**
   * Begins a merge; `undefined` on a runtime without WebAssembly, and where range deletes take more than 8 MiB.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` for an option out of bounds.
   */
  static begin(options: BlockMergeOptions): BlockMerge | undefined {
    checkMergeOptions(options);
    const deletes = options.rangeDeletes && new FlatRangeDeletes(options.rangeDeletes);
    if (deletes !== undefined && deletes.bytes > RANGE_DELETES_BYTES_MAX) return undefined;
    const workshop = BlockWorkshop.take();
    return workshop && new BlockMerge(workshop, options, deletes);
  }

  /**
   * Gives a lane the block that `blocks` shows. Returns how many rows it has within the bounds; if none, the lane needs another.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT`, `CLORTHO_UNSUPPORTED`.
   */
  enter(lane: number, blocks: StoredBlocks): number {
    const { rawBytes, rows, timestamp = 0, lower, upper } = blocks;
    const codec = codecById(blocks.codec);
    const isPossible =
      codec !== undefined &&
      rawBytes <= BLOCK_BYTES_MAX &&
      rawBytes <= blocks.payload.length * codec.expansionMax;
    const isCompressed = codec?.id === lz4.id;
    const payload = isPossible ? payloadFor(blocks, codec, isCompressed) : undefined;
    if (payload === undefined || (!isCompressed && payload.length !== rawBytes)) return damaged(blocks);
    const functions = this.#functions;
    const room = functions.roomForBlock(lane, payload.length, rawBytes, isCompressed) >>> 0;
    const lowerAt = lower && functions.roomForBytes(lower.length) >>> 0;
    const upperAt = upper && functions.roomForBytes(upper.length) >>> 0;
    this.#workshop.look();
    this.#workshop.bytes.set(payload, room);
    if (lower !== undefined) this.#workshop.bytes.set(lower, lowerAt);
    if (upper !== undefined) this.#workshop.bytes.set(upper, upperAt);
    const entered = functions.enter(
      lane,
      payload.length,
      rawBytes,
      isCompressed,
      timestamp,
      lowerAt ?? 0,
      lower?.length ?? UNBOUNDED,
      upperAt ?? 0,
      upper?.length ?? UNBOUNDED,
    );
    this.#workshop.look();
    this.#sources[lane] = blocks;
    this.#unfed &= ~(1 << lane);
    if (entered !== rows || (lower === undefined && !this.#isFirst(lane, blocks))) return damaged(blocks);
    return functions.rowsLeft.value;
  }

  /** Tells that nothing more comes on a lane. */
  finish(lane: number): void {
    this.#functions.finishLane(lane);
    this.#sources[lane] = undefined;
    this.#unfed &= ~(1 << lane);
  }

  /**
   * Merges until there is something to do; every lane has a row or is finished.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if rows are out of order, or operands where none may be; `CLORTHO_INVALID` if a lane was never given a block.
   */
  run(): number {
    if (this.#unfed !== 0)
      throw new ClorthoError(
        'CLORTHO_INVALID',
        'every lane needs a block, or its end, before the merge runs',
      );
    const stop = this.#functions.run();
    if (stop === NEEDS) this.lane = this.#functions.winner();
    else if (stop !== MERGED) this.#workshop.look();
    if (stop === DAMAGED) {
      const source = this.#sources[this.#functions.winner()];
      if (source !== undefined) damaged(source);
    }
    return stop;
  }

  /** The stream that `BLOCK` or `KEY` was returned for. */
  get stream(): number {
    return this.#functions.stoppedStream.value;
  }

  /** After `BLOCK`: ends that file with the key in progress. {@link run} returns `KEY` before its stream is given another. */
  endFile(): void {
    this.#functions.endFile(this.stream);
  }

  /** Ends the file of stream 0 before the first key from `fence` on, unless it ends earlier. The next file has no fence. */
  endFileAt(fence: Uint8Array): void {
    // What is beyond orders no key.
    const bytes = fence.subarray(0, KEY_BYTES_MAX + 1);
    this.#workshop.look();
    this.#workshop.bytes.set(bytes, this.#functions.roomForFence(bytes.length));
  }

  /** Goes on after `KEY`. */
  beginFile(): void {
    this.#functions.beginFile(this.stream);
  }

  /** The key that the next file begins with, a view. */
  get nextKey(): Uint8Array {
    return this.#keyOf(this.#functions.winner());
  }

  /** What `BLOCK` was returned for. One of more than 1.5 MiB is compressed when it is asked for. */
  get block(): EncodedBlock {
    const { block } = this.#workshop;
    if (!this.#packs || block.rawBytes <= WHOLE_BYTES_MAX) return block;
    const { bytes, codec } = payloadOf(block.payload, lz4);
    return { ...block, payload: bytes, isCompressed: codec === lz4 };
  }

  /** Gives up the memory. The merge must not be used afterwards. */
  release(): void {
    this.#workshop.release();
  }

  /** Tells whether a lane stands on the row that the index has of its block. */
  #isFirst(lane: number, blocks: StoredBlocks): boolean {
    return (
      this.#functions.timestampAt(lane) === blocks.firstTimestamp &&
      Buffer.compare(this.#keyOf(lane), blocks.firstKey()) === 0
    );
  }

  #keyOf(lane: number): Uint8Array {
    const start = this.#functions.keyAt(lane) >>> 0;
    return this.#workshop.bytes.subarray(start, start + this.#functions.keyLengthAt(lane));
  }
}

/** Returns what the module takes of a block: LZ4 as it is, all else without its codec; `undefined` if that fails. */
function payloadFor(
  { payload, rawBytes }: StoredBlocks,
  codec: Codec,
  isCompressed: boolean,
): Uint8Array | undefined {
  if (isCompressed || codec.id === none.id) return payload;
  try {
    return codec.decompress(payload, rawBytes);
  } catch {
    return undefined; // Reading the block says why.
  }
}

/** Throws what is wrong with a block. */
function damaged(blocks: StoredBlocks): never {
  blocks.explain();
  throw blocks.contradiction();
}
