/**
 * The blocks of a range of keys as they are stored, in order, for a merge that decodes them itself.
 *
 *     | 1  2  3 | 4  5  6 | 7      a stretch is read at once, and the next one is asked for when it comes
 *
 * Invariants:
 * - A block that is shown passed its checksum.
 */
import { type ClorthoError, EMPTY_BYTES, throwIfAborted } from '@clortho/base';
import type { BlockIndex } from '../block-index/block-index.ts';
import { integerAt } from '../column/integers.ts';
import { keyStartAt } from '../column/keys.ts';
import { checkStoredBlock, codecIdOf, ENVELOPE_BYTES } from '../file/stored-block.ts';
import { BLOCKED, END, ROW, type Step } from '../row.ts';
import { corruptFile } from '../section.ts';
import type { BlockReader } from './block-reader.ts';
import type { Tail } from './tail.ts';

/** Which blocks, and how much is read at once. */
export interface StoredBlocksOptions {
  /** The least key that is wanted; default: the first. */
  readonly lower?: Uint8Array | undefined;
  /** The key above all that are wanted; default: none. */
  readonly upper?: Uint8Array | undefined;
  readonly readAheadBytes: number;
}

/** A stretch of blocks `[first, end)`. */
interface Stretch {
  readonly first: number;
  readonly end: number;
  readonly bytes: Promise<Uint8Array>;
}

/** Shows one block after the other. Fields are those of the block that was shown last, until the next is asked for. */
export class StoredBlocks {
  /** What the codec made of the block, a view. */
  payload: Uint8Array = new Uint8Array(0);
  codec = 0;
  rawBytes = 0;
  rows = 0;
  /** The timestamp of the first row, as the index has it. */
  firstTimestamp = 0;
  /** The bounds, where rows beyond them may be in the block. */
  lower: Uint8Array | undefined;
  upper: Uint8Array | undefined;
  /** The timestamp of all rows of a file that stores none. */
  readonly timestamp: number | undefined;
  readonly #tail: Tail;
  readonly #index: BlockIndex;
  readonly #blocks: BlockReader;
  readonly #options: StoredBlocksOptions;
  readonly #firstBlock: number;
  readonly #endBlock: number;
  #ordinal: number;
  /** The blocks at hand, `[#first, #end)`. */
  #first = 0;
  #end = 0;
  #bytes: Uint8Array = EMPTY_BYTES;
  #next: Stretch | undefined;

  /** Made by {@link Sst.storedBlocks}. */
  constructor(tail: Tail, blocks: BlockReader, options: StoredBlocksOptions) {
    const { index } = tail;
    const { lower, upper } = options;
    this.timestamp = tail.timestamp;
    this.#tail = tail;
    this.#index = index;
    this.#blocks = blocks;
    this.#options = options;
    this.#firstBlock = lower === undefined ? 0 : Math.max(0, index.find(lower, Number.POSITIVE_INFINITY));
    this.#endBlock = upper === undefined ? index.blocks : index.find(upper, Number.POSITIVE_INFINITY) + 1;
    this.#ordinal = this.#firstBlock - 1;
  }

  /**
   * Moves to the next block: ROW, END, or BLOCKED if it has to be {@link load}ed first.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT` if it is damaged.
   */
  next(): Step {
    const ordinal = this.#ordinal + 1;
    if (ordinal >= Math.min(this.#end, this.#endBlock)) {
      if (this.#bytes.length > 0) this.#blocks.done(this.#bytes);
      this.#bytes = EMPTY_BYTES;
      return ordinal >= this.#endBlock ? END : BLOCKED;
    }
    this.#ordinal = ordinal;
    const partition = this.#index.partitionOf(ordinal);
    const entry = ordinal - partition.firstBlock;
    const offset = partition.offsets[entry] as number;
    const start = offset - this.#index.offsetAt(this.#first);
    const stored = this.#bytes.subarray(start, start + (partition.offsets[entry + 1] as number) - offset);
    try {
      checkStoredBlock(stored, offset, this.#tail.origin);
    } catch (error) {
      this.explain();
      throw error;
    }
    this.payload = stored.subarray(0, stored.length - ENVELOPE_BYTES);
    this.codec = codecIdOf(stored);
    this.rawBytes = integerAt(partition.rawBytes, entry);
    this.rows = integerAt(partition.rows, entry);
    this.firstTimestamp = integerAt(partition.firstTimestamps, entry);
    const { lower, upper } = this.#options;
    this.lower = ordinal === this.#firstBlock ? lower : undefined;
    this.upper = ordinal === this.#endBlock - 1 ? upper : undefined;
    return ROW;
  }

  /** Returns the first key of the block as the index has it, a view. */
  firstKey(): Uint8Array {
    const { firstKeys, firstBlock } = this.#index.partitionOf(this.#ordinal);
    const entry = this.#ordinal - firstBlock;
    return firstKeys.keyBytes.subarray(keyStartAt(firstKeys, entry), keyStartAt(firstKeys, entry + 1));
  }

  /** Loads what {@link next} waits for, if anything. */
  async load(signal?: AbortSignal): Promise<void> {
    throwIfAborted(signal);
    const first = this.#ordinal + 1;
    if (first >= this.#endBlock) return;
    const stretch = this.#next ?? this.#ask(first, signal);
    this.#next = undefined;
    this.#bytes = await stretch.bytes;
    this.#first = stretch.first;
    this.#end = stretch.end;
    if (stretch.end >= this.#endBlock) return;
    this.#next = this.#ask(stretch.end, signal);
    // Whoever comes to it is told; if nobody does, nobody misses it.
    this.#next.bytes.catch(() => undefined);
  }

  /**
   * Decodes the block in the ordinary way, which says what is wrong with it.
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT`, `CLORTHO_UNSUPPORTED`.
   */
  explain(): void {
    this.#blocks.decode(this.#ordinal, this.#bytes, this.#index.offsetAt(this.#first), true);
  }

  /** Returns the error for a block that decodes, and still cannot be where it is. */
  contradiction(): ClorthoError {
    const { name } = this.#tail.origin;
    return corruptFile(name, this.#index.offsetAt(this.#ordinal), 'rows are not those that a merge expects');
  }

  #ask(first: number, signal: AbortSignal | undefined): Stretch {
    const index = this.#index;
    const stop = index.offsetAt(first) + this.#options.readAheadBytes;
    let end = first + 1;
    while (end < this.#endBlock && index.endAt(end) <= stop) end += 1;
    return { first, end, bytes: this.#blocks.read(first, end, signal) };
  }
}
