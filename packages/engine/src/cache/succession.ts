/**
 * Succession: what a merge writes takes the place of what it read in memory, too. Without that, every merge of a large file would send
 * the reads of its keys to the object store again.
 *
 *     written     `inheritance.ts` tells which blocks of each output are wanted
 *     committed   those are decoded, some in each turn of the event loop; inputs stand in until then
 *
 * Invariants:
 * - Blocks are indexed, too, where most rows of the inputs were: output by output until a reader has fetched a block itself, then after all blocks.
 * - Inputs go early where memory is tight: they are not worth another block, nor the index.
 * - Blocks may outlast the tail of their file, which tells their keys: such an input is opened again beside the merge.
 * - Outputs in a folder are read again; others are held from their upload until the blocks are there, {@link HELD_BYTES_MAX} of them at most.
 * - Of the rest, no more is wanted than finds room. What is not on disk is fetched again where a request brings several blocks, within the
 *   rate of compaction. A stretch whose turn comes while commits wait for compaction is left out.
 * - Nothing is left of outputs that were not committed, or not under the id that they were written with.
 */
import { type Blank, blankOf, type Clock, filledArray, Pace } from '@clortho/base';
import { type CompactionFile, compareUppers } from '@clortho/compaction';
import type { FamilyFiles, FileEntry } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import { overlapping } from '../overlapping.ts';
import { isBelowUpper } from '../read/file-bounds.ts';
import type { OpenedFromBytes } from './file-readers.ts';
import { isWorthIndexing } from './hash-index.ts';
import {
  Inheritance,
  neighboursOf,
  type Rank,
  REQUESTED_BLOCKS_MIN,
  requestsFor,
  type Stretch,
  wantedIn,
} from './inheritance.ts';
import type { Tables } from './tables.ts';

/** The most that one merge holds. */
const HELD_BYTES_MAX = 64 * 1024 * 1024;
/** So many requests bring blocks as fast as they are decoded; … */
const REQUESTS_AT_ONCE = 8;
/** … fewer where a block of each comes to more than this: answers that come in one turn have one decoded each. */
const TURN_BYTES_MAX = 2 * 1024 * 1024;
/** How long blocks are looked at, or decoded, in one turn. */
const SLICE_MS = 1;

/** What a succession needs. */
export interface SuccessionContext {
  readonly tables: Tables;
  readonly clock: Clock;
  /** Tells whether commits wait for compaction. */
  isBehind(): boolean;
  /** Waits until compaction may read so many bytes. */
  spend(bytes: number, signal: AbortSignal): Promise<unknown>;
}

/** An output whose blocks are wanted. */
interface Heir {
  readonly file: FileEntry;
  readonly sst: Sst;
  /** By ordinal. */
  readonly ranks: readonly Rank[];
  readonly isHeld: boolean;
  readonly release: () => void;
}

/** The succession of one merge. */
export class Succession {
  static #blank: Blank;
  readonly #context: SuccessionContext;
  readonly #tables: Tables;
  readonly #inputs: readonly CompactionFile[];
  readonly #inheritance: Inheritance;
  #wasIndexed = false;
  readonly #opened: FileEntry[] = [];
  #heirs: Heir[] = [];
  /** The inputs that stand in, the one that ends first last. */
  #standing: CompactionFile[] = [];
  #heldBytes = 0;
  #wantedBlocks = 0;
  #room: Promise<number> | undefined;
  #isOver = false;
  #reopening: AbortController | undefined;

  /** Begins the succession of the inputs of a merge. */
  constructor(context: SuccessionContext, inputs: readonly CompactionFile[]) {
    if (!Succession.#blank) Succession.#blank = blankOf(Succession, this);
    this.#context = context;
    this.#tables = context.tables;
    this.#inputs = inputs;
    this.#inheritance = new Inheritance(context.tables, inputs);
  }

  /** Begins to open those inputs among `files` whose blocks have outlasted their tails, until the end. */
  reopenInputs(files: FamilyFiles): void {
    const tables = this.#tables;
    const closed = this.#inputs.filter((input) => input.tier !== 'history' && !tables.isRead(input));
    const ids = new Set(closed.map(({ id }) => id));
    const isWorthIt = (file: FileEntry): boolean =>
      ids.has(file.id) && file.blocks - tables.blocks.missing(file, 0, file.blocks) >= REQUESTED_BLOCKS_MIN;
    const wanted = [...new Set(closed.map(({ tier }) => tier))].flatMap((tier) =>
      files[tier].filter(isWorthIt),
    );
    if (wanted.length === 0) return;
    this.#reopening = new AbortController();
    tables.openings.reopen(wanted, this.#reopening.signal).catch(() => undefined);
  }

  /**
   * Looks at an output, unless it is in memory as a whole. Returns whether `bytes` are held: then they must not change any more. A merge
   * may end meanwhile. Without `bytes`, what is needed of them is read.
   */
  async add(file: FileEntry, bytes: Uint8Array | undefined): Promise<boolean> {
    const tables = this.#tables;
    if (this.#isOver || tables.isWhole(file)) return false;
    // As of now: they may have been warmed since the merge began.
    if (!this.#inputs.some((input) => tables.isRead(input))) return false;
    this.#wasIndexed =
      this.#inputs.reduce((sum, { id, rows }) => sum + 2 * tables.blocks.index.places.rowsOf(id) - rows, 0) >
      0;
    const isHeld =
      bytes !== undefined && !tables.files.isLocal && this.#heldBytes + file.bytes <= HELD_BYTES_MAX;
    const heldBytes = isHeld ? file.bytes : 0;
    this.#heldBytes += heldBytes;
    const room = isHeld || tables.files.isLocal ? Number.POSITIVE_INFINITY : await this.#roomLeft();
    if (room === 0) return false;
    const opened = await (bytes === undefined ? this.#openStored(file) : tables.written.open(file, bytes));
    if (opened === undefined) return false;
    const { sst, release } = opened;
    const ranks = await this.#ranksOf(file, sst, room);
    if (this.#isOver) tables.forget([file]);
    else this.#opened.push(file);
    const wanted = wantedIn(ranks, { first: 0, end: ranks.length });
    this.#wantedBlocks += wanted;
    const isHeir = wanted > 0 && !this.#isOver;
    if (isHeir) this.#heirs.push({ file, sst, ranks, isHeld, release });
    if (isHeir && isHeld) return true;
    release();
    this.#heldBytes -= heldBytes;
    return false;
  }

  /** Has the inputs outlast the commit, which comes next, if there are outputs to stand in for. */
  holdInputs(): void {
    if (this.#heirs.length === 0) return;
    this.#standing = this.#inputs.toSorted((left, right) => compareUppers(right.upper, left.upper));
    this.#tables.standIns.begin(
      this.#inputs,
      this.#heirs.map(({ file }) => file.id),
    );
  }

  /** Decodes what is wanted of those that were committed; no more of it when `signal` aborts. Never rejects. */
  async complete(committed: readonly FileEntry[], signal: AbortSignal): Promise<void> {
    const heirs = this.#heirs.filter(({ file }) => committed.some(({ id }) => id === file.id));
    const pace = new Pace(this.#context.clock, 1, SLICE_MS);
    const unindexed: Heir[] = [];
    for (const [at, heir] of heirs.entries()) {
      // The merge is committed whatever becomes of this. Whoever needs a block asks again, and is told what is wrong with it.
      const leftOut = await this.#load(heir, pace, signal).catch(() => undefined);
      heir.release();
      this.#releaseBefore(heirs[at + 1]?.file.lower);
      // Inputs do not answer scans and reads of the past: these wait for blocks, and nobody waits for the index.
      if (leftOut !== 0 || unindexed.length > 0) unindexed.push(heir);
      else await this.#index(heir, pace, signal);
    }
    // Readers may have loaded some, and inputs may have left no room among the protected.
    for (const { file, ranks } of heirs) {
      for (const [ordinal, rank] of ranks.entries())
        if (rank === 'protected') this.#tables.blocks.protect(file, ordinal);
      if (pace.isDue()) await pace.pause();
    }
    for (const heir of unindexed) await this.#index(heir, pace, signal);
  }

  /** Lets go of all bytes, of the inputs, and of the files that were not committed. */
  end(committed: readonly FileEntry[]): void {
    this.#isOver = true;
    this.#reopening?.abort();
    this.#releaseBefore(undefined);
    for (const { file, release } of this.#heirs) {
      this.#tables.standIns.end(file.id);
      release();
    }
    this.#heirs = [];
    this.#tables.forget(this.#opened.filter(({ id }) => !committed.some((file) => file.id === id)));
  }

  /** In blocks. */
  async #roomLeft(): Promise<number> {
    this.#room ??= this.#inheritance.room(new Pace(this.#context.clock, 1, SLICE_MS));
    const room = await this.#room;
    return Math.max(0, room - this.#wantedBlocks);
  }

  async #openStored(file: FileEntry): Promise<OpenedFromBytes | undefined> {
    try {
      return { sst: await this.#tables.openings.open(file), release: () => undefined };
    } catch {
      this.#tables.forget([file]);
      return undefined; // It stays cold. Whoever needs it asks again, and is told what is wrong with it.
    }
  }

  /** Lets go of the inputs that end before a key, and of the next ones while memory is tight; of all if there is none. */
  #releaseBefore(key: Uint8Array | undefined): void {
    const tables = this.#tables;
    for (let next = this.#standing.at(-1); next !== undefined; next = this.#standing.at(-1)) {
      if (key !== undefined && isBelowUpper(next, key) && !tables.blocks.isTight) return;
      this.#standing.pop();
      tables.release(next);
    }
  }

  /** Returns how many of the blocks that it was to decode it has not decoded itself. */
  async #load(heir: Heir, pace: Pace, signal: AbortSignal): Promise<number> {
    const { file, sst, ranks } = heir;
    const isNear = await this.#isNear(heir, signal);
    const stretches = isNear ? neighboursOf(ranks) : requestsFor(ranks, file.bytes);
    let left = stretches.reduce((sum, stretch) => sum + wantedIn(ranks, stretch), 0);
    let reached = file.lower;
    const onBlock = (_: number, ordinal: number): Promise<void> | undefined => {
      // The answers of requests come in any order.
      if (isNear) reached = sst.firstKeyOf(ordinal);
      if (ranks[ordinal] === 'protected') this.#tables.blocks.protect(file, ordinal);
      left -= 1;
      return pace.step();
    };
    const claim = (): boolean => {
      this.#releaseBefore(reached);
      return this.#isWanted(heir, signal);
    };
    const skips = (ordinal: number): boolean => ranks[ordinal] === 'absent';
    await overlapping(stretches.length, isNear ? 1 : requestsAtOnce(sst), async (at) => {
      const { first, end } = stretches[at] as Stretch;
      if (!claim() || (!isNear && this.#context.isBehind())) return;
      if (!isNear) await this.#context.spend(((end - first) * file.bytes) / file.blocks, signal);
      await sst.loadBlocks(first, end, claim, signal, onBlock, skips);
    });
    return left;
  }

  /** Tells whether all bytes of an output are on this machine. */
  async #isNear({ file, isHeld }: Heir, signal: AbortSignal): Promise<boolean> {
    const { files } = this.#tables;
    return (
      isHeld || files.isLocal || (await files.missing(file, { offset: 0, bytes: file.bytes }, signal)) === 0
    );
  }

  async #index(heir: Heir, pace: Pace, signal: AbortSignal): Promise<void> {
    if (!this.#wasIndexed || !isWorthIndexing(heir.file)) return;
    for (const [ordinal, rank] of heir.ranks.entries()) {
      if (rank === 'absent') continue;
      if (!this.#isWanted(heir, signal)) return;
      this.#tables.blocks.offerToIndex(heir.file, ordinal);
      if (pace.isDue()) await pace.pause();
    }
  }

  /** Another merge may have taken its place already. */
  #isWanted({ file, sst }: Heir, signal: AbortSignal): boolean {
    return !signal.aborted && this.#tables.get(file) === sst;
  }

  /** No more are wanted than there is `room` for. */
  async #ranksOf(file: FileEntry, sst: Sst, room: number): Promise<Rank[]> {
    const ranks = filledArray<Rank>(file.blocks, 'absent');
    const pace = new Pace(this.#context.clock, 16, SLICE_MS);
    for (let ordinal = 0, left = room; ordinal < file.blocks && left > 0 && !this.#isOver; ordinal += 1) {
      ranks[ordinal] = this.#inheritance.rankOf(file, sst, ordinal);
      if (ranks[ordinal] !== 'absent') left -= 1;
      if (pace.isDue()) await pace.pause();
    }
    return ranks;
  }
}

function requestsAtOnce({ summary }: Sst): number {
  const fitting = Math.floor((TURN_BYTES_MAX * summary.blocks) / summary.rawBytes);
  return Math.max(1, Math.min(REQUESTS_AT_ONCE, fitting));
}
