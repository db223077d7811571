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
 * One with a limit may say how far it will go. That makes one stretch larger, and not those behind it: it is mostly short by little.
 *
 * Once stretches are as large as they get, up to three more are asked for early, so that requests overlap: one more whenever the cursor has to wait, and
 * together no more than a quarter of what it has come through.
 *
 * Where it has passed blocks that it does not want, stretches stay small. Then many are asked for early, together as much as it has come through.
 * Blocks that are needless only by their times end no stretch, if one that is wanted follows within it: they alternate wherever keys have series. Nor do those of `skips`.
 *
 * Invariants:
 * - Reads begin when the cursor is called, never when another read ends: one that is left asks for nothing more.
 * - A block of a growing stretch enters the cache when the cursor comes to it, decoded once.
 * - A cursor that is done keeps no stretch alive. One that was its own goes back to the source.
 */
import { type Blank, blankOf, EMPTY_BYTES } from '@clortho/base';
import type { Block } from '../block/block.ts';
import type { WorkMemory } from '../block/work-memory.ts';
import type { BlockIndex } from '../block-index/block-index.ts';
import { integerAt } from '../column/integers.ts';
import { NEVER } from '../row.ts';
import type { BlockReader } from './block-reader.ts';
import type { NeededTimes, SstCursorOptions } from './cursor-options.ts';
import { EarlyStretches } from './early-stretches.ts';
import type { HeldStretch } from './held-stretches.ts';
import type { Reading } from './joined-reads.ts';

/** So many stretches are asked for early at most. */
const EARLY_MAX = 3;
/** For each of them a cursor has come through so many: it may be left at any moment. */
const PASSED_PER_EARLY = 4;
/** Behind a gap so many are asked for early at most, and so many blocks passed over in search of them, with one load. */
const SCATTERED_MAX = 16;
const GAP_BLOCKS_MAX = 1024;
/** The size of blocks that are to come is judged by so many at most. */
const NEAR_BLOCKS_MAX = 32;
/** Sizes that differ by less may do so by chance, and to fall short costs another round trip. */
const FAR_SMALLER = 1 / 4;

/** Tells whether a block is worth reading. */
type IsWanted = (ordinal: number) => boolean;

/** The stretches of one cursor. */
export class ReadAhead {
  static #blank: Blank;
  /** How much its growing stretches have together at most; one has half of it at most. */
  bytesMax: number = Number.POSITIVE_INFINITY;
  /** About how many blocks the next stretch has if it begins anew; the one after it has one. */
  firstBlocks = 0;
  /** About how many blocks the next load brings at least. */
  expectedBlocks = 0;
  /** Whether reads of single blocks are bulk. */
  isBulk = false;
  /** Whether blocks amid the versions of one key are needless. */
  skipsBuried = false;
  readonly #index: BlockIndex;
  readonly #blocks: BlockReader;
  /** The size of stretches that do not grow; 0 for those that do. */
  readonly #bytesFixed: number;
  readonly #memory: WorkMemory | undefined;
  readonly #skips: SstCursorOptions['skips'];
  readonly #needed: NeededTimes | undefined;
  /** The blocks that were loaded last, `[#first, #end)`, and their stored bytes unless it was one through the cache. */
  #first = 0;
  #end = 0;
  #bytes: Uint8Array = EMPTY_BYTES;
  /** How much the last stretch could have had: what fits of it is whole blocks, which are not all alike. */
  #windowBytes = 0;
  /** The stretch, if it is shared with others. */
  #shared: HeldStretch | undefined;
  /** Its last block, if that came through the cache with the one before: the cache need not have kept it. */
  #last: Block | undefined;
  /** What comes behind the stretch, if it was asked for. */
  #next: Reading | undefined;
  /** Growing stretches that were asked for early, and how many there are to be. */
  #early: EarlyStretches | undefined;
  #earlyWanted = 0;
  /** Which way the last load went, and the block behind all that was asked for. */
  #direction: 1 | -1 = 1;
  #isWanted: IsWanted | undefined;
  #beyond = 0;
  /** What the cursor has come through since stretches began to grow. */
  #passedBytes = 0;

  /** Nothing is read yet. */
  constructor(
    index: BlockIndex,
    blocks: BlockReader,
    { readAheadBytes = 0, memory, needed, skips }: SstCursorOptions,
  ) {
    if (!ReadAhead.#blank) ReadAhead.#blank = blankOf(ReadAhead, this);
    this.#index = index;
    this.#blocks = blocks;
    this.#bytesFixed = readAheadBytes;
    this.#memory = memory;
    this.#needed = needed;
    this.#skips = skips;
  }

  /** What its stretch and those that were asked for early have together. */
  get bytes(): number {
    return this.#bytes.length + (this.#early?.bytesBy((from, to) => this.#bytesWithin(from, to)) ?? 0);
  }

  /** The block that it has decoded before the cursor comes to it, if any. */
  get decoded(): Block | undefined {
    return this.#last;
  }

  /** Tells whether a block is one of those that were loaded last. */
  holds(ordinal: number): boolean {
    return ordinal >= this.#first && ordinal < this.#end;
  }

  /** Tells whether a block was asked for early. */
  isAskedFor(ordinal: number): boolean {
    return this.#early?.has(ordinal) === true;
  }

  /** Returns a block of the stretch, decoded. */
  block(ordinal: number): Block | undefined {
    if (!this.holds(ordinal)) return undefined;
    if (this.#bytes.length === 0) return ordinal === this.#end - 1 ? this.#last : undefined;
    const offset = this.#index.offsetAt(this.#first);
    if (this.#bytesFixed > 0) return this.#blocks.decode(ordinal, this.#bytes, offset, true, this.#memory);
    const block = this.#blocks.keep(ordinal, this.#bytes, offset);
    if (this.#shared !== undefined && block.valueBytes.buffer === this.#bytes.buffer)
      this.#shared.isOwn = false;
    return block;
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
    isWanted: IsWanted,
    signal: AbortSignal | undefined,
  ): Promise<Block> {
    if (this.#bytesFixed > 0) {
      const reading =
        this.#next?.first === ordinal ? this.#next : this.#ask(ordinal, direction, isWanted, signal);
      this.#next = undefined;
      this.#hold(reading.first, reading.end, await reading.bytes);
      if (this.#memory !== undefined && direction === 1) this.#askNext(isWanted, signal);
      return this.block(ordinal) as Block;
    }
    if (direction !== this.#direction) this.#early?.clear();
    this.#direction = direction;
    this.#isWanted = isWanted;
    const before = ordinal - direction;
    const isPastGap = from !== undefined && from !== before && !isWanted(before);
    const early = this.#early?.take(ordinal);
    const goesOn = early !== undefined || (from !== undefined && this.holds(from));
    this.#passedBytes = goesOn
      ? this.#passedBytes + this.#bytesWithin(this.#first, this.#end)
      : this.#bytesOf(ordinal, this.firstBlocks);
    const windowBytes = Math.min(goesOn ? 2 * this.#windowBytes : this.#passedBytes, this.#windowBytesMax);
    if (early !== undefined) {
      this.#overlap(early.first, early.end, windowBytes, isPastGap, early.stretch === undefined, signal);
      const stretch = await early.with(ordinal, signal);
      if (stretch !== undefined) return this.#share(stretch, windowBytes, ordinal);
      this.#early?.clear();
    }
    const shared = this.#blocks.held.take(ordinal);
    if (shared !== undefined) return this.#share(shared, shared.bytes.length, ordinal);
    const bytes = Math.max(windowBytes, this.#windowFor(ordinal, this.expectedBlocks));
    const [first, end] = this.#stretchFrom(ordinal, direction, bytes, isWanted);
    const loading =
      end === first + 1
        ? this.#loadBlock(ordinal, needsNext, windowBytes, signal)
        : this.#blocks
            .readStretch(ordinal, first, end, signal)
            .then((stretch) => this.#share(stretch, windowBytes, ordinal));
    this.#overlap(first, end, windowBytes, isPastGap, true, signal);
    return loading;
  }

  /** Asks for the next stretch, if none is, where the cursor is at a block in the second half of one that it had to load. */
  prefetch(ordinal: number, signal: AbortSignal | undefined): void {
    if (!this.holds(ordinal) || (this.#early?.length ?? 0) > 0) return;
    const left = this.#direction === 1 ? this.#end - 1 - ordinal : ordinal - this.#first;
    if (2 * left >= this.#end - this.#first) return;
    const windowBytes = Math.min(2 * this.#windowBytes, this.#windowBytesMax);
    this.#askEarly(this.#first, this.#end, 1, windowBytes, false, signal);
  }

  /** Asks for a first stretch, if none is, where the cursor is at a block that was in memory. */
  prefetchBehind(
    ordinal: number,
    direction: 1 | -1,
    isWanted: IsWanted,
    signal: AbortSignal | undefined,
  ): void {
    if (this.#bytesFixed > 0 || (this.#early?.length ?? 0) > 0) return;
    this.#direction = direction;
    this.#isWanted = isWanted;
    this.#windowBytes = Math.min(this.#bytesOf(ordinal + direction, this.firstBlocks), this.#windowBytesMax);
    this.#askEarly(ordinal, ordinal + 1, 1, this.#windowBytes, false, signal);
  }

  /** Asks for about so many `blocks` behind the one that the cursor is at, if that was in memory or was loaded by a seek, and nothing is asked for yet. */
  expect(
    ordinal: number,
    direction: 1 | -1,
    blocks: number,
    isWanted: IsWanted,
    signal: AbortSignal | undefined,
  ): void {
    const hasMore = this.holds(ordinal) && (this.#passedBytes > 0 || this.#end - this.#first > 1);
    if (hasMore || this.#bytesFixed > 0 || (this.#early?.length ?? 0) > 0) return;
    this.#direction = direction;
    this.#isWanted = isWanted;
    this.#askEarly(ordinal, ordinal + 1, 1, this.#windowFor(ordinal + direction, blocks), false, signal);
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
    this.expectedBlocks = 0;
    return true;
  }

  /** Tells whether no row of a block has times that the cursor needs. */
  isNeedless(ordinal: number): boolean {
    if (this.skipsBuried && this.#index.isAmidVersions(ordinal)) return true;
    if (this.#needed === undefined) return false;
    const {
      upTo = NEVER,
      above = Number.NEGATIVE_INFINITY,
      endsAbove = Number.NEGATIVE_INFINITY,
    } = this.#needed;
    const { firstBlock, minTimestamps, maxTimestamps, maxEnds } = this.#index.partitionOf(ordinal);
    const entry = ordinal - firstBlock;
    if (integerAt(minTimestamps, entry) > upTo) return true;
    return integerAt(maxTimestamps, entry) <= above || integerAt(maxEnds, entry) <= endsAbove;
  }

  /** Lets go of the stretch. */
  clear(): void {
    this.#hold(0, 0, EMPTY_BYTES);
    this.#next = undefined;
    this.#early?.clear();
    this.#earlyWanted = 0;
    this.#isWanted = undefined;
    this.bytesMax = Number.POSITIVE_INFINITY;
    this.isBulk = false;
    this.skipsBuried = false;
  }

  get #windowBytesMax(): number {
    return Math.min(this.#blocks.readAheadBytesMax, this.bytesMax / 2);
  }

  /** Loads one block through the cache. */
  async #loadBlock(
    ordinal: number,
    needsNext: boolean,
    windowBytes: number,
    signal: AbortSignal | undefined,
  ): Promise<Block> {
    const [block, last] = await Promise.all([
      this.#blocks.load(ordinal, signal, this.isBulk),
      // This one may have the version: whoever does come to the next asks again, and is told what is wrong with it.
      needsNext ? this.#blocks.load(ordinal + 1, signal, this.isBulk).catch(() => undefined) : undefined,
    ]);
    this.#hold(ordinal, ordinal + (needsNext ? 2 : 1), EMPTY_BYTES);
    this.#last = last;
    this.#windowBytes = Math.max(windowBytes, this.#bytesWithin(ordinal, ordinal + 1));
    return block;
  }

  /** Asks for as many stretches behind the blocks `[first, end)` as are due. */
  #overlap(
    first: number,
    end: number,
    windowBytes: number,
    isPastGap: boolean,
    hasToWait: boolean,
    signal: AbortSignal | undefined,
  ): void {
    if (isPastGap) this.#askEarly(first, end, SCATTERED_MAX, windowBytes, true, signal);
    else if (windowBytes > 0 && windowBytes >= this.#windowBytesMax) {
      const earned = Math.floor(this.#passedBytes / (PASSED_PER_EARLY * windowBytes));
      this.#earlyWanted = Math.min(this.#earlyWanted + (hasToWait ? 1 : 0), earned, EARLY_MAX);
      this.#askEarly(first, end, this.#earlyWanted, windowBytes, false, signal);
    }
  }

  /** Asks for stretches behind the blocks `[first, end)` until there are `count`, while nobody has them and there is room. */
  #askEarly(
    first: number,
    end: number,
    count: number,
    windowBytes: number,
    passesGaps: boolean,
    signal: AbortSignal | undefined,
  ): void {
    const [blocks, direction, isWanted] = [this.#blocks, this.#direction, this.#isWanted];
    if (isWanted === undefined) return;
    const early = (this.#early ??= new EarlyStretches(blocks));
    if (early.length === 0) this.#beyond = direction === 1 ? end : first - 1;
    const bytesMax = Math.min(this.bytesMax, (1 + EARLY_MAX) * blocks.readAheadBytesMax);
    let room = bytesMax - this.#bytesWithin(first, end);
    if (passesGaps) room = Math.min(room, this.#passedBytes);
    room -= early.bytesBy((from, to) => this.#bytesWithin(from, to));
    let passable = passesGaps ? GAP_BLOCKS_MAX : 0;
    try {
      while (
        early.length < count &&
        blocks.mayReadEarly &&
        this.#beyond >= 0 &&
        this.#beyond < this.#index.blocks
      ) {
        const next = this.#beyond;
        if (!isWanted(next) || blocks.isResident(next) || blocks.held.has(next)) {
          if (passable-- === 0) return;
          this.#beyond += direction;
          continue;
        }
        const [from, to] = this.#stretchFrom(next, direction, windowBytes, isWanted);
        room -= this.#bytesWithin(from, to);
        if (room < 0) return;
        early.ask(next, from, to, signal);
        this.#beyond = direction === 1 ? to : from - 1;
      }
    } catch {
      // A damaged part of the index, or `mayMatch`: it throws again for a cursor that comes so far.
    }
  }

  /** Holds a stretch that others may have as well, and returns a block of it. */
  #share(stretch: HeldStretch, windowBytes: number, ordinal: number): Block {
    this.#hold(stretch.first, stretch.end, stretch.bytes);
    this.#blocks.held.hold(stretch);
    this.#shared = stretch;
    this.#windowBytes = Math.max(windowBytes, this.#bytesWithin(ordinal, ordinal + 1));
    return this.block(ordinal) as Block;
  }

  #ask(ordinal: number, direction: 1 | -1, isWanted: IsWanted, signal: AbortSignal | undefined): Reading {
    const [first, end] = this.#stretchFrom(ordinal, direction, this.#bytesFixed, isWanted);
    return { first, end, bytes: this.#blocks.read(first, end, signal) };
  }

  #askNext(isWanted: IsWanted, signal: AbortSignal | undefined): void {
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
    isWanted: IsWanted,
  ): [first: number, end: number] {
    const index = this.#index;
    const stop = direction === 1 ? index.offsetAt(ordinal) + windowBytes : index.endAt(ordinal) - windowBytes;
    let last = ordinal;
    for (let next = ordinal + direction; next >= 0 && next < index.blocks; next += direction) {
      const fits =
        direction === 1
          ? index.endAt(next) <= stop
          : index.offsetAt(next + 1) > stop && index.offsetAt(next) >= stop;
      if (!fits) break;
      if (isWanted(next)) last = next;
      else if (!this.isNeedless(next) && this.#skips?.(next) !== true) break;
    }
    return direction === 1 ? [ordinal, last + 1] : [last, ordinal + 1];
  }

  #hold(first: number, end: number, bytes: Uint8Array): void {
    if (this.#shared !== undefined) this.#blocks.held.release(this.#shared);
    if (this.#shared?.isOwn === true) this.#blocks.done(this.#bytes, true);
    this.#shared = undefined;
    this.#last = undefined;
    this.firstBlocks = 0;
    this.expectedBlocks = 0;
    this.#first = first;
    this.#end = end;
    this.#bytes = bytes;
  }

  /**
   * Returns about what so many blocks take from one on, in the direction of the cursor: by the average of the file, unless those that come
   * next are far smaller. Large values elsewhere must not make a stretch of small ones.
   */
  #bytesOf(ordinal: number, blocks: number): number {
    const all = this.#index.blocks;
    const near = Math.min(Math.ceil(blocks), NEAR_BLOCKS_MAX);
    const first = Math.max(0, Math.min(this.#direction === 1 ? ordinal : ordinal + 1 - near, all - near));
    const end = Math.min(all, first + near);
    if (first === end) return 0;
    const [own, average] = [this.#bytesWithin(first, end) / (end - first), this.#index.endAt(all - 1) / all];
    return blocks * (own < FAR_SMALLER * average ? own : average);
  }

  /** Returns a window that so many blocks from one on fit into, though they are not all alike. */
  #windowFor(ordinal: number, blocks: number): number {
    return blocks === 0 ? 0 : Math.min(this.#bytesOf(ordinal, blocks + 1 / 2), this.#windowBytesMax);
  }

  #bytesWithin(first: number, end: number): number {
    return first === end ? 0 : this.#index.endAt(end - 1) - this.#index.offsetAt(first);
  }
}
