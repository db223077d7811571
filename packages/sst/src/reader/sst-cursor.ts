/**
 * A cursor over the rows of one file.
 *
 *     move --> arrive at a block --resident?--> find the row --> ROW
 *                 ^        |no                      | no such row here
 *                 |        v                        v
 *                 |     BLOCKED -- load() --.    next or previous block
 *                 '------------------------<'-------'
 *
 * A move sets where it wants to be: a block, and what to look for there. If the block must be loaded first, that
 * wish stays until `load()` completes it.
 *
 * A move that passes over many blocks by their statistics stops in between: BLOCKED as well, although nothing is to be loaded.
 *
 * A move that is given a time passes over versions that are not needed then: by search within a block, by the index beyond it.
 *
 * A cursor with bounds knows from the index which blocks can hold rows within them: it never loads another.
 *
 * Invariants:
 * - A move within a resident block allocates nothing.
 * - After {@link END} the cursor stands before the first or after the last row: a move the other way comes back.
 * - A load that a move or a release has overtaken moves nothing.
 */
import {
  type Blank,
  blankOf,
  ClorthoError,
  EMPTY_BYTES,
  type KeyInterval,
  systemClock,
  throwIfAborted,
} from '@clortho/base';
import type { Block } from '../block/block.ts';
import { nextNeeded, previousNeeded } from '../block/versions.ts';
import type { WorkMemory } from '../block/work-memory.ts';
import type { BlockIndex } from '../block-index/block-index.ts';
import type { MayMatch } from '../collector/collector.ts';
import { integerAt } from '../column/integers.ts';
import type { BlockCursor } from '../cursor/block-cursor.ts';
import { BLOCKED, END, NEVER, PUT, ROW, type Row, type RowKind, type Step } from '../row.ts';
import type { SstSummary } from '../summary.ts';
import type { BlockReader } from './block-reader.ts';
import type { SstCursorOptions } from './cursor-options.ts';
import { ReadAhead } from './read-ahead.ts';
import type { FileStatistics } from './statistics.ts';

/** What to look for in the block that the cursor wants to be in. */
const FIRST = 0;
const LAST = 1;
const LOWER_BOUND = 2;
const BEFORE = 3;
/** After so many blocks that cannot match, others get their turn. */
const SKIPPED_BLOCKS_MAX = 256;
/** Of those that are needless by their times, one counts for so little: no function of the caller's is asked. */
const NEEDLESS_SHARE = 1 / 32;
/** Of the blocks with the newest versions of a key, so many are asked for one to leap back to. */
const REFUSED_BLOCKS_MAX = 16;
type Wish = typeof FIRST | typeof LAST | typeof LOWER_BOUND | typeof BEFORE;

/** Walks the rows of one file; see {@link BlockCursor} for the moves. */
export class SstCursor implements BlockCursor {
  static #blank: Blank;
  keyBytes: Uint8Array = EMPTY_BYTES;
  keyStart = 0;
  keyEnd = 0;
  timestamp: number = NEVER;
  endTimestamp: number = NEVER;
  kind: RowKind = PUT;
  valueBytes: Uint8Array = EMPTY_BYTES;
  valueStart = 0;
  valueEnd = 0;
  /** How many blocks were passed over because their statistics did not match. */
  blocksSkipped = 0;
  /** How many blocks were entered. */
  blocksRead = 0;
  bytesPassed = 0;

  readonly #index: BlockIndex;
  readonly #blocks: BlockReader;
  readonly #statistics: FileStatistics;
  readonly #summary: SstSummary;
  readonly #mayMatch: MayMatch | undefined;
  readonly #skips: SstCursorOptions['skips'];
  readonly #onSkip: SstCursorOptions['onSkip'];
  readonly #turn: SstCursorOptions['turn'];
  readonly #ahead: ReadAhead;
  #aheadWithin: KeyInterval | undefined;
  readonly #memory: WorkMemory | undefined;
  readonly #lower: Uint8Array | undefined;
  readonly #upper: Uint8Array | undefined;
  readonly #asOf: number;
  /** The blocks that can hold rows within the bounds: `[#firstBlock, #endBlock)`. */
  readonly #firstBlock: number;
  readonly #endBlock: number;
  readonly #pool: SstCursor[] | undefined;
  readonly #poolMax: number;
  /** The block that the cursor is in and its ordinal; `undefined` before the first and after the last. */
  #block: Block | undefined;
  #ordinal: number;
  #row = 0;
  /** Whether it has yet to find a row there. */
  #isNewInBlock = false;
  /** The rows of the block that are within the bounds. */
  #rowStart = 0;
  #rowEnd = 0;
  /** Its first row in the block. */
  #cameToRow = 0;
  /** Where the cursor wants to be while it waits for `load()`. */
  #waiting = false;
  /** Whether it stopped there only to let others have their turn. */
  #isPassing = false;
  #wish: Wish = FIRST;
  #wishOrdinal = -1;
  #wishKey: Uint8Array = EMPTY_BYTES;
  #wishTimestamp: number = NEVER;
  #wishRows = 1;
  /** Which way it came into a block last, or wants to. */
  #direction: 1 | -1 = 1;
  /** The versions that are still to be shown after {@link loadKey}, the oldest first, if it has entered no block. */
  #picked: Row[] | undefined;
  /** How many loads are under way, and whether it was released during one: then it serves nobody any more. */
  #loads = 0;
  #isDropped = false;

  /** Made by {@link Sst.cursor}; returns to `pool`, if there is one, when it is released. */
  constructor(
    index: BlockIndex,
    blocks: BlockReader,
    statistics: FileStatistics,
    summary: SstSummary,
    options: SstCursorOptions,
    pool: SstCursor[] | undefined,
    poolMax: number,
  ) {
    if (!SstCursor.#blank) SstCursor.#blank = blankOf(SstCursor, this);
    this.#index = index;
    this.#blocks = blocks;
    this.#statistics = statistics;
    this.#summary = summary;
    const { mayMatch, lower, upper, asOf = Number.POSITIVE_INFINITY } = options;
    this.#mayMatch = mayMatch;
    this.#skips = options.skips;
    this.#onSkip = options.onSkip;
    this.#turn = options.turn;
    this.#ahead = new ReadAhead(index, blocks, options);
    this.#memory = options.memory;
    this.#lower = lower;
    this.#upper = upper;
    // At the end of time nothing has begun later, and what has no end has not ended.
    this.#asOf = asOf < NEVER ? asOf : Number.POSITIVE_INFINITY;
    this.#firstBlock = lower === undefined ? 0 : firstBlockFrom(index, lower);
    this.#endBlock = upper === undefined ? index.blocks : index.find(upper, Number.POSITIVE_INFINITY) + 1;
    this.#ordinal = this.#firstBlock - 1;
    this.#pool = pool;
    this.#poolMax = poolMax;
  }

  get block(): Block | undefined {
    return this.#block;
  }
  get row(): number {
    return this.#row;
  }
  get rowStart(): number {
    return this.#rowStart;
  }
  get rowEnd(): number {
    return this.#rowEnd;
  }
  /** The ordinal of the block that {@link load} would load; -1 unless the last move was blocked. */
  get awaitedBlock(): number {
    return this.#waiting ? this.#wishOrdinal : -1;
  }

  /** Whether it is blocked on a seek of a key that begins the next block: its load brings both. Throws as a move does. */
  get awaitsTwo(): boolean {
    return (
      this.#waiting &&
      this.#wish === LOWER_BOUND &&
      this.#index.isFollowedBy(this.#wishOrdinal, this.#wishKey)
    );
  }

  /** Whether it is blocked on what it has asked for early. */
  get awaitsAsked(): boolean {
    return this.#waiting && this.#ahead.isAskedFor(this.#wishOrdinal);
  }

  /** How many stored bytes it holds or has asked for: what {@link limitReadAhead} bounds. */
  get bytesAhead(): number {
    return this.#ahead.bytes;
  }

  /** About how many rows lie ahead of it, within its bounds and those of {@link limitReadAhead}; `undefined` before its first move. Throws as a move does. */
  get rowsAhead(): number | undefined {
    if (!this.#waiting && this.#direction === 1 && this.#ordinal < this.#firstBlock) return undefined;
    return this.#rowsAheadInBlock() + this.#blocksAhead() * this.#rowsPerBlock;
  }

  /** Returns the blocks that it may look at again without asking the cache, for whoever frees those that have left it. */
  blocksInUse(): Block[] {
    return [this.#block, this.#ahead.decoded].filter((block) => block !== undefined);
  }

  /** Tells whether it is blocked on a block whose keys are all above `key`: who wants only the versions of that need not load it. Throws as a move does. */
  awaitsAbove(key: Uint8Array): boolean {
    return this.#waiting && !this.#isPassing && this.#index.isAbove(this.#wishOrdinal, key);
  }

  /** Tells whether it is blocked on a block that begins at or below `key`, while the next one begins above. Reads no further part of the index, and says no where that would take one. */
  awaitsAround(key: Uint8Array): boolean {
    return this.#waiting && !this.#isPassing && this.#index.isAround(this.#wishOrdinal, key);
  }

  seekFirst(): Step {
    return this.#arrive(this.#firstBlock, FIRST);
  }

  seekLast(): Step {
    return this.#arrive(this.#endBlock - 1, LAST);
  }

  seek(key: Uint8Array, timestamp: number = Number.POSITIVE_INFINITY, rowsWanted = 1): Step {
    this.#wishKey = key;
    this.#wishTimestamp = timestamp;
    this.#wishRows = rowsWanted;
    const ordinal = this.#index.find(key, timestamp);
    if (ordinal < this.#firstBlock) return this.#arrive(this.#firstBlock, FIRST);
    const step = this.#arrive(ordinal, LOWER_BOUND);
    // A key that begins a block is looked for at the end of the one before, which need not be loaded for nothing.
    const isBelow = step === BLOCKED && this.#wishOrdinal === ordinal && this.#index.isBelow(ordinal, key);
    return isBelow ? this.#arrive(ordinal + 1, LOWER_BOUND) : step;
  }

  seekBefore(key: Uint8Array): Step {
    this.#wishKey = key;
    // Before all versions of the key: the last block whose first key is below it.
    const ordinal = this.#index.find(key, Number.POSITIVE_INFINITY);
    return ordinal >= this.#endBlock ? this.#arrive(this.#endBlock - 1, LAST) : this.#arrive(ordinal, BEFORE);
  }

  next(asOf?: number): Step {
    if (this.#waiting) return this.#arrive(this.#wishOrdinal, this.#wish);
    const block = this.#block;
    if (block !== undefined) {
      const needed = asOf === undefined ? this.#row + 1 : this.#passOn(block, asOf);
      const row = this.#visible(block, needed, 1);
      if (row < this.#rowEnd) return this.#show(block, row);
      if (asOf !== undefined && needed === block.rows)
        return this.#leap(this.#index.find(this.#key(), asOf), 1);
    } else if (this.#picked !== undefined) return this.#showPicked(this.#picked.pop());
    return this.nextBlock();
  }

  /** Moves to the first row of the next block that has one. */
  nextBlock(): Step {
    if (this.#waiting) return this.#arrive(this.#wishOrdinal, this.#wish);
    return this.#arrive(Math.min(this.#ordinal + 1, this.#endBlock), FIRST);
  }

  moveTo(row: number): Step {
    return this.#show(this.#block as Block, row);
  }

  previous(asOf?: number): Step {
    if (this.#waiting) return this.#arrive(this.#wishOrdinal, this.#wish);
    const block = this.#block;
    if (block !== undefined) {
      const needed = asOf === undefined ? this.#row - 1 : this.#passBack(block, asOf);
      const row = this.#visible(block, needed, -1);
      if (row >= this.#rowStart) return this.#show(block, row);
      if (asOf !== undefined && needed < 0) return this.#leap(this.#blockBefore(asOf), -1);
    }
    return this.#arrive(Math.max(this.#ordinal - 1, this.#firstBlock - 1), LAST);
  }

  async load(signal?: AbortSignal): Promise<Step> {
    if (!this.#waiting) return this.#standing();
    const ordinal = this.#wishOrdinal;
    let block: Block | undefined;
    this.#loads += 1;
    try {
      if (this.#isPassing) await systemClock.sleep(0, signal);
      else block = await this.#fetch(ordinal, signal);
    } finally {
      this.#loads -= 1;
    }
    if (this.awaitedBlock !== ordinal || this.#isDropped) return this.#standing();
    if (block !== undefined) this.#enter(ordinal, block);
    return this.#arrive(ordinal, this.#wish);
  }

  /**
   * As {@link load}, for whoever sought a key with a cursor without options and wants nothing but its versions, down to the first that is no
   * operand: {@link next} may come to {@link END} behind those. A block that nobody would keep is not decoded for them.
   */
  async loadKey(signal?: AbortSignal): Promise<Step> {
    throwIfAborted(signal);
    const peeked = this.peekKey();
    if (peeked !== undefined) return peeked;
    const [ordinal, key] = [this.#wishOrdinal, this.#wishKey];
    const isInBlock = this.#waiting && !this.#index.nextBeginsWith(ordinal, key);
    const reading = isInBlock ? this.#blocks.readPassing(ordinal, signal, this.#ahead.isBulk) : undefined;
    let stored: Uint8Array | undefined;
    this.#loads += 1;
    try {
      // Without a wait if there is none: blocks are one read only if they are asked for at the same moment.
      stored = reading && (await reading);
    } finally {
      this.#loads -= 1;
    }
    if (stored === undefined || this.awaitedBlock !== ordinal || this.#wishKey !== key)
      return this.load(signal);
    return this.#pick(stored);
  }

  /** As {@link loadKey}, at once, if the source has the block at hand; else `undefined`, and the cursor stays blocked. */
  peekKey(): Step | undefined {
    const ordinal = this.#wishOrdinal;
    const stored = this.#waiting && this.#loads === 0 ? this.#blocks.peek(ordinal) : undefined;
    if (stored === undefined) return undefined;
    if (!this.#index.nextBeginsWith(ordinal, this.#wishKey) && !this.#blocks.isWanted(ordinal))
      return this.#pick(stored);
    this.#enter(ordinal, this.#blocks.adopt(ordinal, stored));
    return this.#arrive(ordinal, this.#wish);
  }

  /** As {@link load}, at once, if `other` is in the block that this cursor waits for; else `undefined`, and it stays blocked. */
  follow(other: SstCursor): Step | undefined {
    const block = other.#block;
    const ordinal = this.awaitedBlock;
    if (block === undefined || other.#blocks !== this.#blocks || other.#ordinal !== ordinal) return undefined;
    // A block in memory that is used again would change under this cursor.
    if (this.#loads > 0 || other.#memory !== undefined) return undefined;
    this.#enter(ordinal, block);
    return this.#arrive(ordinal, this.#wish);
  }

  /** Has the source told that its reads of single blocks are bulk, until the cursor is released: for one of many that one caller loads at once. */
  markBulk(): void {
    this.#ahead.isBulk = true;
  }

  /** Has it pass over the blocks that are buried ({@link Sst.isBuried}) as needless, until it is released: for whoever wants the newest version of each key. */
  skipBuried(): void {
    this.#ahead.skipsBuried = this.#summary.merges === 0;
  }

  /** Lets it hold and ask for so many bytes at most, half of them in one read, until the cursor is released: for one of many that are merged. With `within`, which is borrowed as long, it reads no more than a block ahead beyond those keys. */
  limitReadAhead(bytes: number, within?: KeyInterval): void {
    this.#ahead.bytesMax = bytes;
    this.#aheadWithin = within;
  }

  /**
   * Begins the next read, if the cursor will soon need it: for one of many that are merged, while another one is waited for. Never throws;
   * `signal` ends that read, and not the cursor.
   */
  prefetch(signal?: AbortSignal): void {
    if (this.#loads > 0) return;
    if (this.#block !== undefined && !this.#waiting && !this.#ahead.holds(this.#ordinal))
      this.#ahead.prefetchBehind(this.#ordinal, this.#direction, (next) => this.#isWanted(next), signal);
    else this.#ahead.prefetch(this.#ordinal, signal);
  }

  /**
   * Is told that about so many more rows will be taken. If it is blocked, its load brings their blocks; else it asks for those that it lacks, as
   * {@link prefetch} does. Once its reads grow, it leaves them to that. Throws as a move does.
   */
  expect(rows: number, signal?: AbortSignal): void {
    const inBlock = this.#rowsAheadInBlock();
    if (rows <= inBlock || this.#loads > 0) return;
    // A seek may come to the last row of its block.
    const beyond = rows - (this.#isSeeking ? 0 : inBlock);
    const blocks = Math.min(Math.ceil(beyond / this.#rowsPerBlock), this.#blocksAhead());
    if (blocks === 0) return;
    if (this.#waiting) this.#ahead.expectedBlocks = 1 + blocks;
    else this.#ahead.expect(this.#ordinal, this.#direction, blocks, (next) => this.#isWanted(next), signal);
  }

  /** Has the next load take about so many blocks, not one: for a scan that has come through as many in other files. */
  resumeReadAhead(blocks: number): void {
    this.#ahead.firstBlocks = blocks;
  }

  /**
   * Gives the cursor back: it must not be used afterwards, nor released again. What its positions showed stays as valid as it was. A load that is
   * under way fails with `CLORTHO_CLOSED`.
   */
  release(): void {
    if (this.#block !== undefined && (this.#row !== this.#cameToRow || this.blocksRead > 1))
      this.#blocks.bookmarks.leave(this.#ordinal, this.#cameToRow, this.#row);
    // In the pool they would keep a block alive that no budget counts.
    this.keyBytes = EMPTY_BYTES;
    this.valueBytes = EMPTY_BYTES;
    this.#wishKey = EMPTY_BYTES;
    this.#block = undefined;
    this.#ordinal = this.#firstBlock - 1;
    this.#direction = 1;
    this.#waiting = false;
    this.#picked = undefined;
    this.blocksSkipped = 0;
    this.blocksRead = 0;
    this.#ahead.clear();
    this.#aheadWithin = undefined;
    this.#isDropped ||= this.#loads > 0;
    if (this.#pool === undefined || this.#isDropped) return;
    // Twice in the pool, it would serve two reads at once.
    if (this.#pool.length < this.#poolMax && !this.#pool.includes(this)) this.#pool.push(this);
  }

  get #isSeeking(): boolean {
    return this.#waiting && (this.#wish === LOWER_BOUND || this.#wish === BEFORE);
  }

  get #rowsPerBlock(): number {
    return this.#summary.rows / Math.max(1, this.#index.blocks);
  }

  /** Of a block that a seek waits for, half. */
  #rowsAheadInBlock(): number {
    if (this.#waiting) return this.#rowsPerBlock / (this.#isSeeking ? 2 : 1);
    if (this.#block === undefined) return 0;
    return this.#direction === 1 ? this.#rowEnd - 1 - this.#row : this.#row - this.#rowStart;
  }

  /** Returns how many blocks may have rows for it beyond the one that it is in, or waits for. */
  #blocksAhead(): number {
    if (!this.#waiting && this.#block === undefined) return 0;
    const ordinal = this.#waiting ? this.#wishOrdinal : this.#ordinal;
    const isForward = this.#direction === 1;
    const bound = isForward ? this.#aheadWithin?.end : this.#aheadWithin?.start;
    const own = isForward ? this.#endBlock - 1 : this.#firstBlock;
    const last = bound === undefined ? own : this.#index.find(bound, Number.POSITIVE_INFINITY);
    return Math.max(0, isForward ? Math.min(own, last) - ordinal : ordinal - Math.max(own, last));
  }

  /** Returns what the last move came to, for a load that has nothing to complete. */
  #standing(): Step {
    if (this.#isDropped) {
      this.#ahead.clear();
      throw new ClorthoError('CLORTHO_CLOSED', 'the cursor was released while it loaded');
    }
    if (this.#waiting) return BLOCKED;
    return this.#block === undefined ? END : ROW;
  }

  #passOn(block: Block, asOf: number): number {
    const needed = nextNeeded(block, this.#row, asOf);
    this.bytesPassed = block.weightOf(this.#row + 1, needed);
    return needed;
  }

  #passBack(block: Block, asOf: number): number {
    const needed = previousNeeded(block, this.#row, asOf);
    this.bytesPassed = block.weightOf(needed + 1, this.#row);
    return needed;
  }

  /** Returns the block to go on with backwards, where this one has no more that a read at `asOf` needs. */
  #blockBefore(asOf: number): number {
    if (this.timestamp > asOf) return this.#index.find(this.#key(), Number.POSITIVE_INFINITY);
    const next = this.#ordinal - 1;
    // The index does not tell how far operands reach.
    if (this.#summary.merges > 0) return next;
    const far = this.#index.find(this.#key(), asOf) + 1;
    if ((this.#mayMatch ?? this.#skips) === undefined) return far;
    // A block that is refused hides nothing: the first row of one that is not does.
    const end = Math.min(next, far + REFUSED_BLOCKS_MAX);
    for (let ordinal = far; ordinal < end; ordinal += 1) if (this.#mayShow(ordinal)) return ordinal;
    return next;
  }

  /** Moves into the next block in a direction, or as far as `ordinal`, up to which there are only versions that are not needed. */
  #leap(ordinal: number, direction: 1 | -1): Step {
    const next = this.#ordinal + direction;
    const isFar =
      direction * (ordinal - next) > 0 &&
      (ordinal < this.#firstBlock || this.#ahead.leaps(this.#ordinal, ordinal));
    return this.#arrive(isFar ? ordinal : next, direction === 1 ? FIRST : LAST);
  }

  #key(): Uint8Array {
    return this.keyBytes.subarray(this.keyStart, this.keyEnd);
  }

  /** Moves to the wish in block `start`, or in the nearest block beyond it that has and may show a row. */
  #arrive(start: number, begin: Wish): Step {
    let ordinal = start;
    let wish = begin;
    let skipped = 0;
    this.#waiting = false;
    this.#isPassing = false;
    this.#picked = undefined;
    this.#direction = begin === LAST || begin === BEFORE ? -1 : 1;
    for (;;) {
      if (ordinal < this.#firstBlock || ordinal >= this.#endBlock) return this.#leave(ordinal);
      if (this.#ahead.isNeedless(ordinal)) skipped += NEEDLESS_SHARE;
      else if (this.#mayShow(ordinal)) {
        const block = ordinal === this.#ordinal ? this.#block : this.#resident(ordinal);
        if (block === undefined) return this.#wait(ordinal, wish);
        if (ordinal !== this.#ordinal) this.#enter(ordinal, block);
        const row = this.#visible(block, this.#find(block, wish), this.#direction);
        if (this.#isNewInBlock) {
          this.#isNewInBlock = false;
          this.#cameToRow = row;
          this.#blocks.noteArrival(ordinal, row, this.#direction);
        }
        if (row >= this.#rowStart && row < this.#rowEnd) return this.#show(block, row);
      } else {
        this.blocksSkipped += 1;
        skipped += this.#turn?.() === undefined ? 1 : SKIPPED_BLOCKS_MAX;
        this.#onSkip?.(ordinal);
      }
      ordinal += this.#direction;
      wish = this.#direction === 1 ? FIRST : LAST;
      if (skipped >= SKIPPED_BLOCKS_MAX) {
        this.#isPassing = true;
        return this.#wait(ordinal, wish);
      }
    }
  }

  /** Tells whether a block may have a row to show, by its statistics and times. */
  #mayShow(ordinal: number): boolean {
    const asOf = this.#asOf;
    if (asOf !== Number.POSITIVE_INFINITY) {
      const { firstBlock, minTimestamps, maxEnds } = this.#index.partitionOf(ordinal);
      const entry = ordinal - firstBlock;
      if (integerAt(minTimestamps, entry) > asOf || integerAt(maxEnds, entry) <= asOf) return false;
    }
    // `statistics.absent?.mayContain(key)` is `undefined`, and says nothing.
    return (
      (this.#mayMatch?.(this.#statistics.block(ordinal)) as unknown) !== false &&
      this.#skips?.(ordinal) !== true
    );
  }

  /** Returns the row to begin with, which may lie beyond the rows of the block, on either side. */
  #find(block: Block, wish: Wish): number {
    if (wish === FIRST) return this.#rowStart;
    if (wish === LAST) return this.#rowEnd - 1;
    if (wish === LOWER_BOUND)
      return Math.max(this.#rowStart, block.lowerBound(this.#wishKey, this.#wishTimestamp, this.#wishRows));
    return Math.min(this.#rowEnd, block.lowerBound(this.#wishKey, Number.POSITIVE_INFINITY)) - 1;
  }

  /** Returns the nearest row from `row` on, in steps of `direction`, that began by the time of the cursor and lasted. */
  #visible(block: Block, row: number, direction: 1 | -1): number {
    const asOf = this.#asOf;
    let at = row;
    if (asOf === Number.POSITIVE_INFINITY) return at;
    while (
      at >= this.#rowStart &&
      at < this.#rowEnd &&
      (block.timestampAt(at) > asOf || block.endAt(at) <= asOf)
    ) {
      at += direction;
    }
    return at;
  }

  #show(block: Block, row: number): Step {
    this.#row = row;
    this.keyBytes = block.keyBytes;
    this.keyStart = block.keyStartAt(row);
    this.keyEnd = block.keyStartAt(row + 1);
    this.timestamp = block.timestampAt(row);
    this.endTimestamp = block.endAt(row);
    this.kind = block.kindAt(row);
    this.valueBytes = block.valueBytes;
    this.valueStart = block.valueStartAt(row);
    this.valueEnd = block.valueStartAt(row + 1);
    return ROW;
  }

  /** Takes the versions of the key that was sought out of the block that it waits for, as that is stored. */
  #pick(stored: Uint8Array): Step {
    const versions = this.#blocks.pick(this.#wishOrdinal, stored, this.#wishKey, this.#wishTimestamp);
    this.#leave(this.#endBlock);
    this.#waiting = false;
    this.#picked = versions.reverse();
    return this.#showPicked(versions.pop());
  }

  #showPicked(row: Row | undefined): Step {
    if (row === undefined) return END;
    this.keyBytes = row.key;
    this.keyStart = 0;
    this.keyEnd = row.key.length;
    this.timestamp = row.timestamp;
    this.endTimestamp = row.endTimestamp ?? NEVER;
    this.kind = row.kind;
    this.valueBytes = row.value;
    this.valueStart = 0;
    this.valueEnd = row.value.length;
    return ROW;
  }

  #enter(ordinal: number, block: Block): void {
    const { rows } = block;
    const lower = ordinal === this.#firstBlock ? this.#lower : undefined;
    const upper = ordinal === this.#endBlock - 1 ? this.#upper : undefined;
    this.#rowStart = lower === undefined ? 0 : block.lowerBound(lower, Number.POSITIVE_INFINITY);
    this.#rowEnd = upper === undefined ? rows : block.lowerBound(upper, Number.POSITIVE_INFINITY);
    this.#block = block;
    this.#ordinal = ordinal;
    this.#isNewInBlock = true;
    this.blocksRead += 1;
  }

  #leave(ordinal: number): Step {
    this.#block = undefined;
    this.#ordinal = ordinal < this.#firstBlock ? this.#firstBlock - 1 : this.#endBlock;
    return END;
  }

  #wait(ordinal: number, wish: Wish): Step {
    this.#waiting = true;
    this.#wishOrdinal = ordinal;
    this.#wish = wish;
    return BLOCKED;
  }

  #resident(ordinal: number): Block | undefined {
    return this.#blocks.resident(ordinal, this.#memory) ?? this.#ahead.block(ordinal);
  }

  /** Whoever scans up to a key looks at one more, which may be in the next block. */
  #isBeyond(ordinal: number): boolean {
    if (this.#aheadWithin === undefined) return false;
    const { start, end } = this.#aheadWithin;
    if (end !== undefined && ordinal > this.#index.find(end, Number.POSITIVE_INFINITY) + 1) return true;
    return ordinal < this.#index.find(start, Number.POSITIVE_INFINITY);
  }

  #isWanted(ordinal: number): boolean {
    if (ordinal < this.#firstBlock || ordinal >= this.#endBlock) return false;
    return !this.#isBeyond(ordinal) && !this.#ahead.isNeedless(ordinal) && this.#mayShow(ordinal);
  }

  #fetch(ordinal: number, signal: AbortSignal | undefined): Promise<Block> {
    const direction = this.#direction;
    const movesOn =
      (this.#wish === FIRST || this.#wish === LAST) && direction * (ordinal - this.#ordinal) > 0;
    const from = movesOn ? this.#ordinal : undefined;
    const isWanted = (next: number): boolean => this.#isWanted(next);
    const needsNext = this.awaitsTwo && isWanted(ordinal + 1);
    return this.#ahead.load(ordinal, direction, from, needsNext, isWanted, signal);
  }
}

/** Returns the first block that may have a row of `key` or of a higher one. */
function firstBlockFrom(index: BlockIndex, key: Uint8Array): number {
  const ordinal = index.find(key, Number.POSITIVE_INFINITY);
  return ordinal < 0 || index.isBelow(ordinal, key) ? ordinal + 1 : ordinal;
}
