/**
 * Merges blocks of rows in WebAssembly: stored blocks in, stored blocks out, and nothing per row in between.
 *
 *     lane 0   [block][block] ─┐
 *     lane 1   [block]         ├──▶ run() ──▶ NEEDS a block for a lane, gives a BLOCK, …        until END
 *     lane 2   [block][block] ─┘
 *
 * For puts and deletes, of which it drops the versions that no time needs; whoever has operands, range deletes or anything to ask
 * of a row merges with {@link MergingCursor}: range deletes are in no block, so it neither applies nor refuses them. No two inputs may have
 * the same key at the same timestamp. What comes out are the bytes that {@link SstWriter} makes of the same rows.
 *
 * Invariants:
 * - Views are valid until the next call.
 */
import { ClorthoError } from '@clortho/base';
import type { AssemblyFunctions } from '../assembly/assembly.ts';
import { BlockWorkshop, ENCODED_BLOCK_BYTES_MAX, type EncodedBlock } from '../assembly/block-workshop.ts';
import type { Codec } from '../codec/codec.ts';
import { lz4 } from '../codec/lz4.ts';
import { none } from '../codec/none.ts';
import { codecById } from '../codec/registry.ts';
import { BLOCK_BYTES_MAX } from '../limits.ts';
import type { StoredBlocks } from '../reader/stored-blocks.ts';

/** What {@link BlockMerge.run} stops for. */
export const MERGED = 0;
/** {@link BlockMerge.lane} needs its next block, or its end. */
export const NEEDS = 1;
/** {@link BlockMerge.block} has rows for the file in progress. */
export const BLOCK = 2;
/** After {@link BlockMerge.endFile}: the file is complete, and {@link BlockMerge.nextKey} begins the next one. */
export const KEY = 3;
/** Into base: {@link BlockMerge.superseded} ended and is needed. */
export const SUPERSEDED = 4;

/** What to merge into. */
export interface BlockMergeOptions {
  /** How many inputs there are: 1 to {@link LANES_MAX}. */
  readonly lanes: number;
  /** How large the blocks are that come out: 1 byte to 1 MiB. */
  readonly blockBytes: number;
  readonly codec: 'none' | 'lz4';
  /** Deletes vanish, and of each key only the newest version stays: the others are told one by one. */
  readonly intoBase: boolean;
  /** Versions that ended are needed if they were visible after `horizon` or at one of `pins`. */
  readonly horizon: number;
  readonly pins: readonly number[];
}

/** A put that ended: key and value are slices of `bytes`. */
export interface SupersededRow {
  readonly bytes: Uint8Array;
  readonly keyStart: number;
  readonly keyEnd: number;
  readonly timestamp: number;
  readonly endTimestamp: number;
  readonly valueStart: number;
  readonly valueEnd: number;
}

/** The most inputs of a merge: each may need room for the largest block there is. */
export const LANES_MAX = 16;

/** `run` of the module found rows that cannot be. */
const DAMAGED = 5;
/** No bound. */
const UNBOUNDED = 0xffff_ffff;

/** See the module. */
export class BlockMerge {
  /** The lane that needs a block. */
  lane = 0;
  readonly #workshop: BlockWorkshop;
  readonly #functions: AssemblyFunctions;
  readonly #sources: (StoredBlocks | undefined)[];
  /** A bit for each lane that was given neither a block nor its end. */
  #unfed: number;

  private constructor(workshop: BlockWorkshop, options: BlockMergeOptions) {
    const { lanes, blockBytes, codec, intoBase, horizon, pins } = options;
    this.#workshop = workshop;
    this.#functions = workshop.functions;
    this.#sources = Array.from({ length: lanes }, () => undefined);
    this.#unfed = 2 ** lanes - 1;
    const packs = codec === 'lz4';
    const pinsAt = this.#functions.begin(lanes, blockBytes, packs, intoBase, horizon, pins.length);
    workshop.look();
    new Float64Array(workshop.bytes.buffer, pinsAt, pins.length).set(pins);
  }

  /**
   * Begins a merge; `undefined` on a runtime without WebAssembly.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` for an option out of bounds.
   */
  static begin(options: BlockMergeOptions): BlockMerge | undefined {
    checkOptions(options);
    const workshop = BlockWorkshop.take();
    return workshop && new BlockMerge(workshop, options);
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
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if rows are out of order, or neither puts nor deletes; `CLORTHO_INVALID` if a lane was never given a block.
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

  /** Ends the file in progress with the key in progress: {@link run} returns `KEY` before the next one. */
  endFile(): void {
    this.#functions.endFile();
  }

  /** Goes on after `KEY`. */
  beginFile(): void {
    this.#functions.beginFile();
  }

  /** The key that the next file begins with, a view. */
  get nextKey(): Uint8Array {
    return this.#keyOf(this.#functions.winner());
  }

  /** What `BLOCK` was returned for. */
  get block(): EncodedBlock {
    return this.#workshop.block;
  }

  /** What `SUPERSEDED` was returned for. */
  get superseded(): SupersededRow {
    const { bytes, facts } = this.#workshop;
    const at = (fact: number): number => facts[fact] as number;
    return {
      bytes,
      keyStart: at(0),
      keyEnd: at(0) + at(1),
      timestamp: at(2),
      endTimestamp: at(3),
      valueStart: at(4),
      valueEnd: at(4) + at(5),
    };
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

function checkOptions({ lanes, blockBytes, codec, horizon, pins }: BlockMergeOptions): void {
  const check = (isValid: boolean, wanted: string, option: string): void => {
    if (!isValid) throw new ClorthoError('CLORTHO_INVALID', `a merge of blocks takes ${wanted}: ${option}`);
  };
  const isUpTo = (count: number, max: number): boolean =>
    Number.isInteger(count) && count >= 1 && count <= max;
  const isTime = (time: number): boolean => typeof time === 'number' && !Number.isNaN(time);
  check(isUpTo(lanes, LANES_MAX), `1 to ${LANES_MAX} lanes`, `lanes=${lanes}`);
  check(isUpTo(blockBytes, ENCODED_BLOCK_BYTES_MAX), 'blocks of 1 byte to 1 MiB', `blockBytes=${blockBytes}`);
  check(codec === 'none' || codec === 'lz4', 'none or lz4', `codec=${codec}`);
  check(isTime(horizon), 'a time', `horizon=${horizon}`);
  check(Array.isArray(pins) && pins.every(isTime), 'an array of times', 'pins');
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
