/**
 * What a cursor reads before it comes to it: a stretch of adjacent blocks in one read, forwards or backwards.
 *
 *     growing     a seek loads | 1 |, moving on loads | 2  3 |, then | 4  5  6  7 |, up to `readAheadBytesMax` of the file
 *     of a size   | 1  2  3 | 4  5  6 |, past the cache, for merges and for scans of whole files; a merge, which reads all there
 *                 is, asks for the next one as soon as it has one
 *
 * A stretch grows only as its cursor moves on from a block that had to be loaded into one that has to be: seeks, and blocks
 * that are in memory, begin again with one block. So a scan reads at most twice what it needs. One that comes from other files may say how far it has come.
 *
 * Invariants:
 * - A block of a growing stretch enters the cache when the cursor comes to it, decoded once.
 * - A cursor that is done keeps no stretch alive.
 */
import { EMPTY_BYTES } from '@clortho/base';
import type { Block } from '../block/block.ts';
import type { WorkMemory } from '../block/work-memory.ts';
import type { BlockIndex } from '../block-index/block-index.ts';
import type { BlockReader } from './block-reader.ts';
import type { Reading, Stretch } from './joined-reads.ts';

/** The stretch of one cursor. */
export class ReadAhead {
  /** How much a growing stretch has at most, if that is less than the file allows. */
  bytesMax: number = Number.POSITIVE_INFINITY;
  /** About how many blocks the next stretch has if it begins anew; the one after it has one. */
  firstBlocks = 0;
  readonly #index: BlockIndex;
  readonly #blocks: BlockReader;
  /** The size of stretches that do not grow; 0 for those that do. */
  readonly #bytesFixed: number;
  readonly #memory: WorkMemory | undefined;
  /** The blocks that were loaded last, `[#first, #end)`, and their stored bytes unless it was one through the cache. */
  #first = 0;
  #end = 0;
  #bytes: Uint8Array = EMPTY_BYTES;
  /** How much the last stretch could have had: what fits of it is whole blocks, which are not all alike. */
  #windowBytes = 0;
  /** The stretch, if it is shared with others. */
  #shared: Stretch | undefined;
  /** Its last block, if that came through the cache with the one before: the cache need not have kept it. */
  #last: Block | undefined;
  /** What comes behind the stretch, if it was asked for. */
  #next: Reading | undefined;

  /** Nothing is read yet. */
  constructor(index: BlockIndex, blocks: BlockReader, bytesFixed: number, memory: WorkMemory | undefined) {
    this.#index = index;
    this.#blocks = blocks;
    this.#bytesFixed = bytesFixed;
    this.#memory = memory;
  }

  /** Returns a block of the stretch, decoded. */
  block(ordinal: number): Block | undefined {
    if (ordinal < this.#first || ordinal >= this.#end) return undefined;
    if (this.#bytes.length === 0) return ordinal === this.#end - 1 ? this.#last : undefined;
    const offset = this.#index.offsetAt(this.#first);
    return this.#bytesFixed > 0
      ? this.#blocks.decode(ordinal, this.#bytes, offset, true, this.#memory)
      : this.#blocks.keep(ordinal, this.#bytes, offset);
  }

  /**
   * Loads a block, and with it those beyond it in the direction of the cursor that are worth it and `isWanted`. `from` is the block that the
   * cursor moves on from; `undefined` after a seek, which `needsNext` if its key begins the next block.
   */
  async load(
    ordinal: number,
    direction: 1 | -1,
    from: number | undefined,
    needsNext: boolean,
    isWanted: (ordinal: number) => boolean,
    signal: AbortSignal | undefined,
  ): Promise<Block> {
    const index = this.#index;
    if (this.#bytesFixed > 0) {
      const reading =
        this.#next?.first === ordinal ? this.#next : this.#ask(ordinal, direction, isWanted, signal);
      this.#next = undefined;
      this.#hold(reading.first, reading.end, await reading.bytes);
      if (this.#memory !== undefined && direction === 1) this.#askNext(isWanted, signal);
      return this.block(ordinal) as Block;
    }
    const shared = this.#blocks.sharedStretch(ordinal);
    if (shared !== undefined) return this.#share(shared, shared.bytes.length, ordinal);
    const windowBytes = this.#nextWindowBytes(from);
    const [first, end] = this.#stretchFrom(ordinal, direction, windowBytes, isWanted);
    if (end === first + 1) {
      const [block, last] = await Promise.all([
        this.#blocks.load(ordinal, signal),
        // This one may have the version: whoever does come to the next asks again, and is told what is wrong with it.
        needsNext ? this.#blocks.load(end, signal).catch(() => undefined) : undefined,
      ]);
      this.#hold(ordinal, needsNext ? end + 1 : end, EMPTY_BYTES);
      this.#last = last;
      this.#windowBytes = Math.max(windowBytes, index.endAt(ordinal) - index.offsetAt(ordinal));
      return block;
    }
    return this.#share(await this.#blocks.readStretch(ordinal, first, end, signal), windowBytes, ordinal);
  }

  /**
   * Tells whether a cursor is to leap from one block to another; then stretches begin to grow anew. One that has found all in memory so far does, if that block is
   * there as well. Else, through the cache, only over more than a stretch can have: less takes no longer than a request, and would be read ahead and not kept.
   */
  leaps(from: number, to: number): boolean {
    if (this.#first === this.#end && this.#blocks.isResident(to)) return true;
    const index = this.#index;
    const bytes = index.offsetAt(Math.max(from, to)) - index.endAt(Math.min(from, to));
    if (this.#bytesFixed === 0 && bytes <= this.#blocks.readAheadBytesMax) return false;
    this.#windowBytes = 0;
    this.firstBlocks = 0;
    return true;
  }

  /** Lets go of the stretch. */
  clear(): void {
    this.#hold(0, 0, EMPTY_BYTES);
    this.#next = undefined;
    this.bytesMax = Number.POSITIVE_INFINITY;
  }

  /** Holds a stretch that others may have as well, and returns a block of it. */
  #share(stretch: Stretch, windowBytes: number, ordinal: number): Block {
    this.#hold(stretch.first, stretch.end, stretch.bytes);
    this.#blocks.hold(stretch);
    this.#shared = stretch;
    this.#windowBytes = windowBytes;
    return this.block(ordinal) as Block;
  }

  #ask(
    ordinal: number,
    direction: 1 | -1,
    isWanted: (ordinal: number) => boolean,
    signal: AbortSignal | undefined,
  ): Reading {
    const [first, end] = this.#stretchFrom(ordinal, direction, this.#bytesFixed, isWanted);
    return { first, end, bytes: this.#blocks.read(first, end, signal) };
  }

  #askNext(isWanted: (ordinal: number) => boolean, signal: AbortSignal | undefined): void {
    let first = this.#end;
    while (first < this.#index.blocks && !isWanted(first)) first += 1;
    if (first === this.#index.blocks) return;
    this.#next = this.#ask(first, 1, isWanted, signal);
    // Whoever comes to it is told; if nobody does, nobody misses it.
    this.#next.bytes.catch(() => undefined);
  }

  /** Returns the blocks from one on, in a direction, that fit into a window. */
  #stretchFrom(
    ordinal: number,
    direction: 1 | -1,
    windowBytes: number,
    isWanted: (ordinal: number) => boolean,
  ): [first: number, end: number] {
    const index = this.#index;
    let [first, end] = [ordinal, ordinal + 1];
    if (direction === 1) {
      const stop = index.offsetAt(ordinal) + windowBytes;
      while (end < index.blocks && index.endAt(end) <= stop && isWanted(end)) end += 1;
    } else {
      const stop = index.endAt(ordinal) - windowBytes;
      while (
        index.offsetAt(first) > stop &&
        first > 0 &&
        index.offsetAt(first - 1) >= stop &&
        isWanted(first - 1)
      )
        first -= 1;
    }
    return [first, end];
  }

  #hold(first: number, end: number, bytes: Uint8Array): void {
    if (this.#shared !== undefined) this.#blocks.release(this.#shared);
    this.#shared = undefined;
    this.#last = undefined;
    this.firstBlocks = 0;
    this.#first = first;
    this.#end = end;
    this.#bytes = bytes;
  }

  /** Returns what so many blocks of the file take on average: its last one may have a single row. */
  #bytesOf(blocks: number): number {
    const all = this.#index.blocks;
    return blocks === 0 ? 0 : (blocks * this.#index.endAt(all - 1)) / all;
  }

  #nextWindowBytes(from: number | undefined): number {
    const wasLoaded = from !== undefined && from >= this.#first && from < this.#end;
    const bytes = wasLoaded ? 2 * this.#windowBytes : this.#bytesOf(this.firstBlocks);
    return Math.min(bytes, this.#blocks.readAheadBytesMax, this.bytesMax);
  }
}
