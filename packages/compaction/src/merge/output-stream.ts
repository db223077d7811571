/**
 * Files of one tier, written one after the other from rows in order.
 *
 *     rows           a a b c c c | d e e | f g …          a file is full: it ends before the next user key
 *     range delete     [b ------- . ---- . -- h)          cut at the same keys, and where range deletes alone fill a file
 *
 * Invariants:
 * - All versions of a key are in one file; the files of a stream are disjoint and ascend, range deletes included.
 */
import {
  type Blank,
  blankOf,
  compareBytes,
  compareSlices,
  copyBytes,
  EMPTY_BYTES,
  invariant,
  keySuccessor,
} from '@clortho/base';
import {
  type Block,
  type ChosenRows,
  type EncodedBlock,
  type RangeDelete,
  type RowKind,
  type RowPosition,
  SstWriter,
  type SstWriterOptions,
} from '@clortho/sst';
import type { Tier } from '../strategy/compaction-file.ts';
import { compareUppers } from '../strategy/overlap.ts';
import { clipRangeDeletes } from '../versions/clip-range-deletes.ts';
import { ExpirySample } from './expiry-sample.ts';
import type { MergeOutput } from './merge-job.ts';
import type { CurrentSink } from './merge-rules.ts';
import { rangeDeleteFences } from './range-delete-fences.ts';

const MEASUREMENTS_PER_FILE = 64;

/** How much more memory is set aside for a file than is expected of it. */
const EXPECTED_SLACK = 1 / 32;
const EXPECTED_SLACK_BYTES = 256 * 1024;

/** What the files of all streams of a merge have in common. */
export interface StreamSettings {
  readonly targetFileBytes: number;
  /** Called for each new file: the options differ in their salts. */
  writerOptions(): SstWriterOptions;
  /** Returns the ordinal of a finished file. */
  nextOrdinal(): number;
}

/** What the files of one stream are. */
export interface StreamIdentity {
  readonly tier: Tier;
  readonly level: number;
  readonly run: number;
  /** Go into the files beside the rows. */
  readonly rangeDeletes: readonly RangeDelete[];
  /** Keys that no file crosses, ascending. */
  readonly fences: readonly Uint8Array[];
  /** How large all files will be, at most, if nothing grows; 0 where that is not known. */
  readonly expectedBytes: number;
}

/** A key in place. */
type Key = Pick<RowPosition, 'keyBytes' | 'keyStart' | 'keyEnd'>;

/** Writes one sequence of files. */
export class OutputStream implements CurrentSink {
  static #blank: Blank;
  readonly #settings: StreamSettings;
  readonly #identity: StreamIdentity;
  #writer: SstWriter | undefined;
  /** Where the file in progress may begin: where the last one ended; `undefined` after the last of all. */
  #lower: Uint8Array | undefined = EMPTY_BYTES;
  /** The last key that was appended: that of a row of a block, or else bytes. */
  #lastBlock: Block | undefined;
  #lastRow = 0;
  #lastKeyBytes: Uint8Array = EMPTY_BYTES;
  #lastKeyStart = 0;
  #lastKeyEnd = 0;
  /** The bytes of the files that are finished. */
  #finishedBytes = 0;
  /** Raw bytes appended since the writer was last asked for its size, which costs more than counting. */
  #unmeasured = 0;
  #isFull = false;
  /** Of the file in progress, if expiries are noted. */
  #expiries: ExpirySample | undefined;
  /** The first fence above the first key of the file in progress, or of the next one. */
  #fence = 0;
  /** Where files end for their range deletes, also those without rows: what is above `#lower`, the next one last. */
  readonly #rangeDeleteFences: Uint8Array[];

  /** Creates a stream without files. */
  constructor(settings: StreamSettings, identity: StreamIdentity) {
    if (!OutputStream.#blank) OutputStream.#blank = blankOf(OutputStream, this);
    this.#settings = settings;
    this.#identity = identity;
    this.#rangeDeleteFences = rangeDeleteFences(identity.rangeDeletes, settings.targetFileBytes).reverse();
  }

  /** Tells whether the file in progress must end before the key `next`: it is full, or a fence stands between. */
  endsBefore(next: Key): boolean {
    const rangeDeleteFence = this.#rangeDeleteFences.at(-1);
    if (rangeDeleteFence !== undefined && isAtOrBelow(rangeDeleteFence, next)) return true;
    if (this.#writer === undefined) return false;
    const fence = this.#identity.fences[this.#fence];
    return this.#isFull || (fence !== undefined && isAtOrBelow(fence, next));
  }

  /** Returns where the file that `next` goes to has to end: the fence above it, if there is one. */
  fenceAbove(next: Key): Uint8Array | undefined {
    const { fences } = this.#identity;
    if (this.#writer === undefined) this.#passFences(next);
    return lesser(fences[this.#fence], this.#rangeDeleteFences.at(-1));
  }

  /**
   * Appends rows, at least one, that are alone of their keys, come after all that was appended, and are below the fence of the
   * first.
   */
  appendChosen(chosen: ChosenRows): void {
    const { blocks, rows, length } = chosen;
    this.#writer ??= this.#begin(keyOf(blocks[0] as Block, rows[0] as number));
    this.#writer.appendChosen(chosen);
    this.#lastBlock = blocks[length - 1];
    this.#lastRow = rows[length - 1] as number;
    this.#measure(chosen.bytes);
  }

  /** Appends a block of rows that come after all that was appended. Returns whether the file is full: it ends with the last key. */
  appendBlock(block: EncodedBlock): boolean {
    const { firstKey } = block;
    this.#writer ??= this.#begin({ keyBytes: firstKey, keyStart: 0, keyEnd: firstKey.length });
    this.#writer.appendBlock(block);
    this.#lastBlock = undefined;
    this.#lastKeyBytes = copyBytes(block.lastKey);
    this.#lastKeyStart = 0;
    this.#lastKeyEnd = block.lastKey.length;
    this.#measure(block.rowBytes);
    return this.#isFull;
  }

  append(
    keyBytes: Uint8Array,
    keyStart: number,
    keyEnd: number,
    timestamp: number,
    endTimestamp: number,
    kind: RowKind,
    valueBytes: Uint8Array,
    valueStart: number,
    valueEnd: number,
  ): void {
    this.#writer ??= this.#begin({ keyBytes, keyStart, keyEnd });
    this.#writer.append(
      keyBytes,
      keyStart,
      keyEnd,
      timestamp,
      endTimestamp,
      kind,
      valueBytes,
      valueStart,
      valueEnd,
    );
    this.#lastBlock = undefined;
    this.#lastKeyBytes = keyBytes;
    this.#lastKeyStart = keyStart;
    this.#lastKeyEnd = keyEnd;
    this.#measure(keyEnd - keyStart + valueEnd - valueStart);
  }

  noteExpiry(expiry: number, bytes: number): void {
    this.#expiries ??= new ExpirySample();
    this.#expiries.add(expiry, bytes);
  }

  /** Begins a file with the row of a key. */
  #begin(first: Key): SstWriter {
    this.#passFences(first);
    return new SstWriter({ ...this.#settings.writerOptions(), expectedBytes: this.#expectedBytes() });
  }

  #passFences(next: Key): void {
    const { fences } = this.#identity;
    while (this.#fence < fences.length && isAtOrBelow(fences[this.#fence] as Uint8Array, next))
      this.#fence += 1;
  }

  /** Returns how large the file will be, about: full, or all that is left. What is full shows only when a block ends. */
  #expectedBytes(): number {
    const left = this.#identity.expectedBytes - this.#finishedBytes;
    if (left <= 0) return 0;
    const bytes = Math.min(left, this.#settings.targetFileBytes);
    // A small file fills less than half of that, and so is copied out: whoever keeps it keeps no more.
    return Math.ceil(bytes * (1 + EXPECTED_SLACK)) + Math.min(2 * bytes, EXPECTED_SLACK_BYTES);
  }

  /** Counts what was appended, and looks now and then whether the file is full. */
  #measure(bytes: number): void {
    this.#unmeasured += bytes;
    const { targetFileBytes } = this.#settings;
    if (this.#unmeasured < targetFileBytes / MEASUREMENTS_PER_FILE) return;
    this.#unmeasured = 0;
    this.#isFull = (this.#writer as SstWriter).estimatedBytes >= targetFileBytes;
  }

  #lastKey(): Uint8Array {
    if (this.#lastBlock === undefined)
      return this.#lastKeyBytes.subarray(this.#lastKeyStart, this.#lastKeyEnd);
    const { keyBytes, keyStart, keyEnd } = keyOf(this.#lastBlock, this.#lastRow);
    return keyBytes.subarray(keyStart, keyEnd);
  }

  /**
   * Ends the file in progress before the key `next`, or with all that is left when it is `undefined`, and returns it;
   * `undefined` if there is nothing in it. It ends earlier where range deletes fill it: then there is another one.
   */
  finish(next: Uint8Array | undefined): MergeOutput | undefined {
    if (this.#lower === undefined) return undefined;
    const rangeDeleteFence = this.#rangeDeleteFences.at(-1);
    const boundary = lesser(next, rangeDeleteFence);
    if (boundary === rangeDeleteFence) this.#rangeDeleteFences.pop();
    const rangeDeletes = clipRangeDeletes(this.#identity.rangeDeletes, {
      lower: this.#lower,
      upper: boundary,
    });
    this.#lower = boundary;
    const writer =
      this.#writer ?? (rangeDeletes.length > 0 ? new SstWriter(this.#settings.writerOptions()) : undefined);
    invariant(writer !== undefined || boundary === next, 'range deletes end no file that is empty');
    if (writer === undefined) return undefined;
    const hasRows = this.#writer !== undefined;
    const medianExpiry = this.#expiries?.median();
    this.#expiries = undefined;
    this.#writer = undefined;
    this.#isFull = false;
    this.#unmeasured = 0;
    for (const rangeDelete of rangeDeletes) writer.addRangeDelete(rangeDelete);
    const summary = writer.finish();
    this.#finishedBytes += summary.bytes;
    const { tier, level, run } = this.#identity;
    const lastKey = this.#lastKey();
    const upper = upperBound(hasRows ? lastKey : undefined, rangeDeletes);
    this.#lastBlock = undefined;
    this.#lastKeyBytes = EMPTY_BYTES;
    invariant(boundary === undefined || compareBytes(upper, boundary) <= 0, 'files of a stream are disjoint');
    return {
      ordinal: this.#settings.nextOrdinal(),
      file: {
        tier,
        level,
        run,
        bytes: summary.bytes,
        tailBytes: summary.tailBytes,
        rows: summary.rows,
        deletes: summary.deletes,
        merges: summary.merges,
        rangeDeletes: summary.rangeDeletes,
        lower: summary.minKey,
        upper,
        minTimestamp: summary.minTimestamp,
        maxTimestamp: summary.maxTimestamp,
        minEndTimestamp: summary.minEndTimestamp,
        maxEndTimestamp: summary.maxEndTimestamp,
        medianExpiry,
        uniform: false,
      },
      summary,
      chunks: writer.take(),
    };
  }
}

function keyOf(block: Block, row: number): Key {
  return { keyBytes: block.keyBytes, keyStart: block.keyStartAt(row), keyEnd: block.keyStartAt(row + 1) };
}

function isAtOrBelow(fence: Uint8Array, { keyBytes, keyStart, keyEnd }: Key): boolean {
  return compareSlices(fence, 0, fence.length, keyBytes, keyStart, keyEnd) <= 0;
}

/** Returns the lesser of two upper bounds, the second of equal ones. */
function lesser(left: Uint8Array | undefined, right: Uint8Array | undefined): Uint8Array | undefined {
  return compareUppers(left, right) < 0 ? left : right;
}

/** Returns the least exclusive bound above the last row and the range deletes, as a copy. */
function upperBound(lastKey: Uint8Array | undefined, rangeDeletes: readonly RangeDelete[]): Uint8Array {
  let upper = lastKey === undefined ? EMPTY_BYTES : keySuccessor(lastKey);
  for (const { end } of rangeDeletes) if (compareBytes(end, upper) > 0) upper = end;
  return new Uint8Array(upper);
}
