/**
 * Succession: what a merge writes takes the place of what it read in memory, too. Without that, every merge of a large file would send
 * the reads of its keys to the object store again.
 *
 *     before      inputs   [ a ][ b ]·····[ d ]·····[ f ]      blocks in the cache
 *     written     output   [ A ][ B  ][ C  ][ D ][ E ][ F ]    wanted: A, B, D, F
 *     committed   the wanted blocks are decoded, some in each turn of the event loop; inputs stand in until then
 *
 * Invariants:
 * - Only blocks are wanted whose first key was in the cache: files of which nothing is there pay for nothing.
 * - One that is buried among old versions is wanted only if some of its rows were so before, and were read again and again since the last merge.
 * - They are protected where that block was: a merge does not leave what is hot to the next scan.
 * - They are indexed, too, where most rows of the inputs were: output by output until a reader has fetched a block itself, then after all blocks.
 * - Inputs go early where memory is tight: they are not worth another block, nor the index.
 * - Blocks may outlast the tail of their file, which tells their keys: such an input is opened again beside the merge.
 * - No request leaves this machine for blocks. Outputs that lie on it are read again; others are held from their upload until the blocks are
 *   there, {@link HELD_BYTES_MAX} of them at most.
 * - Nothing is left of outputs that were not committed, or not under the id that they were written with.
 */
import { type Clock, Pace } from '@clortho/base';
import { type CompactionFile, compareUppers } from '@clortho/compaction';
import type { FamilyFiles, FileEntry } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import { holdsKey, isBelowUpper, spans } from '../read/file-bounds.ts';
import type { OpenedFromBytes } from './file-readers.ts';
import { isWorthIndexing } from './hash-index.ts';
import type { Tables } from './tables.ts';

/** The most that one merge holds. */
const HELD_BYTES_MAX = 64 * 1024 * 1024;
/** Fewer blocks are not worth the request for a tail. */
const REOPENED_BLOCKS_MIN = 4;
/** How long blocks are looked at, or decoded, in one turn. */
const SLICE_MS = 1;

/** The blocks `[first, end)` of a file. */
interface Blocks {
  readonly first: number;
  end: number;
}

/** How a key is cached. */
type Rank = 'absent' | 'probation' | 'protected';

/** What is to be cached of an output. */
interface Inheritance {
  readonly wanted: readonly Blocks[];
  /** The ordinals of those that are to be protected. */
  readonly hot: ReadonlySet<number>;
}

/** An output whose blocks are wanted. */
interface Heir extends Inheritance {
  readonly file: FileEntry;
  readonly sst: Sst;
  readonly release: () => void;
}

/** The succession of one merge. */
export class Succession {
  readonly #tables: Tables;
  readonly #clock: Clock;
  readonly #inputs: readonly CompactionFile[];
  /** The largest first: it has the most to say of a key. */
  readonly #runs: readonly (readonly CompactionFile[])[];
  #wasIndexed = false;
  readonly #opened: FileEntry[] = [];
  #heirs: Heir[] = [];
  /** The inputs that stand in, the one that ends first last. */
  #standing: CompactionFile[] = [];
  #heldBytes = 0;
  #isOver = false;
  #reopening: AbortController | undefined;

  /** Begins the succession of the inputs of a merge. */
  constructor(tables: Tables, clock: Clock, inputs: readonly CompactionFile[]) {
    this.#tables = tables;
    this.#clock = clock;
    this.#inputs = inputs;
    this.#runs = runsOf(inputs);
  }

  /** Begins to open those inputs among `files` whose blocks have outlasted their tails, until the end. */
  reopenInputs(files: FamilyFiles): void {
    const tables = this.#tables;
    const closed = this.#inputs.filter((input) => input.tier !== 'history' && !tables.isRead(input));
    const ids = new Set(closed.map(({ id }) => id));
    const isWorthIt = (file: FileEntry): boolean =>
      ids.has(file.id) && file.blocks - tables.blocks.missing(file, 0, file.blocks) >= REOPENED_BLOCKS_MIN;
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
    const heldBytes = tables.files.isLocal ? 0 : (bytes?.length ?? 0);
    if (this.#isOver || this.#heldBytes + heldBytes > HELD_BYTES_MAX || tables.isWhole(file)) return false;
    // As of now: they may have been warmed since the merge began.
    if (!this.#inputs.some((input) => tables.isRead(input))) return false;
    this.#wasIndexed =
      this.#inputs.reduce((sum, { id, rows }) => sum + 2 * tables.blocks.index.places.rowsOf(id) - rows, 0) >
      0;
    this.#heldBytes += heldBytes;
    const opened = await (bytes === undefined ? this.#openStored(file) : tables.written.open(file, bytes));
    if (opened === undefined) return false;
    const { sst, release } = opened;
    const { wanted, hot } = await this.#inheritanceOf(file, sst);
    if (this.#isOver) tables.forget([file]);
    else this.#opened.push(file);
    const isHeir = wanted.length > 0 && !this.#isOver;
    if (isHeir) this.#heirs.push({ file, sst, wanted, hot, release });
    if (isHeir && heldBytes > 0) return true;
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
    const pace = new Pace(this.#clock, 1, SLICE_MS);
    const unindexed: Heir[] = [];
    for (const [at, heir] of heirs.entries()) {
      // The merge is committed whatever becomes of this. Whoever needs a block asks again, and is told what is wrong with it.
      const leftOut = await this.#load(heir, pace, signal).catch(() => undefined);
      this.#releaseBefore(heirs[at + 1]);
      // Inputs do not answer scans and reads of the past: these wait for blocks, and nobody waits for the index.
      if (leftOut !== 0 || unindexed.length > 0) unindexed.push(heir);
      else await this.#index(heir, pace, signal);
    }
    // Readers may have loaded some, and inputs may have left no room among the protected.
    for (const { file, hot } of heirs) {
      for (const ordinal of hot) this.#tables.blocks.protect(file, ordinal);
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

  async #openStored(file: FileEntry): Promise<OpenedFromBytes | undefined> {
    try {
      return { sst: await this.#tables.openings.open(file), release: () => undefined };
    } catch {
      this.#tables.forget([file]);
      return undefined; // It stays cold. Whoever needs it asks again, and is told what is wrong with it.
    }
  }

  /** Lets go of the inputs that end before an output, and of the next ones while memory is tight; of all if there is none. */
  #releaseBefore(heir: Heir | undefined): void {
    const tables = this.#tables;
    for (let next = this.#standing.at(-1); next !== undefined; next = this.#standing.at(-1)) {
      if (heir !== undefined && isBelowUpper(next, heir.file.lower) && !tables.blocks.isTight) return;
      this.#standing.pop();
      tables.forget(tables.standIns.release(next.id));
    }
  }

  /** Returns how many of the wanted blocks it has not decoded itself. */
  async #load(heir: Heir, pace: Pace, signal: AbortSignal): Promise<number> {
    let left = heir.wanted.reduce((sum, { first, end }) => sum + end - first, 0);
    const onBlock = (_: number, ordinal: number): Promise<void> | undefined => {
      if (heir.hot.has(ordinal)) this.#tables.blocks.protect(heir.file, ordinal);
      left -= 1;
      return pace.step();
    };
    const claim = (): boolean => {
      this.#releaseBefore(heir);
      return this.#isWanted(heir, signal);
    };
    for (const { first, end } of heir.wanted)
      if (claim()) await heir.sst.loadBlocks(first, end, claim, signal, onBlock);
    return left;
  }

  async #index(heir: Heir, pace: Pace, signal: AbortSignal): Promise<void> {
    if (!this.#wasIndexed || !isWorthIndexing(heir.file)) return;
    for (const { first, end } of heir.wanted) {
      for (let ordinal = first; ordinal < end && this.#isWanted(heir, signal); ordinal += 1) {
        this.#tables.blocks.offerToIndex(heir.file, ordinal);
        if (pace.isDue()) await pace.pause();
      }
    }
  }

  /** Another merge may have taken its place already. */
  #isWanted({ file, sst }: Heir, signal: AbortSignal): boolean {
    return !signal.aborted && this.#tables.get(file) === sst;
  }

  async #inheritanceOf(file: FileEntry, sst: Sst): Promise<Inheritance> {
    const wanted: Blocks[] = [];
    const hot = new Set<number>();
    const pace = new Pace(this.#clock, 16, SLICE_MS);
    for (let ordinal = 0; ordinal < file.blocks && !this.#isOver; ordinal += 1) {
      const isBuried = this.#tables.mayBury(file) && sst.isBuried(ordinal);
      const rank = isBuried ? this.#rankOfBuried(sst, ordinal) : this.#rankOf(sst.firstKeyOf(ordinal));
      if (rank === 'protected') hot.add(ordinal);
      if (rank !== 'absent') {
        const last = wanted.at(-1);
        if (last?.end === ordinal) last.end += 1;
        else wanted.push({ first: ordinal, end: ordinal + 1 });
      }
      if (pace.isDue()) await pace.pause();
    }
    return { wanted, hot };
  }

  /** Asks the largest run that was read where the key is. Current says no where it was not: a block of delta may span many of its own. */
  #rankOf(key: Uint8Array): Rank {
    for (const run of this.#runs) {
      let isCold = false;
      for (const file of run) {
        if (!holdsKey(file, key)) continue;
        const sst = this.#tables.isRead(file) ? this.#tables.get(file) : undefined;
        if (sst === undefined) isCold ||= file.tier === 'current';
        else if (spans(sst, key)) return this.#rankIn(file, sst, key);
      }
      if (isCold) return 'absent';
    }
    return 'absent';
  }

  /** A block that is buried goes on probation, or its neighbours would come with it at every merge. */
  #rankOfBuried(sst: Sst, ordinal: number): Rank {
    const key = sst.firstKeyOf(ordinal);
    const [newest, oldest] = [sst.firstTimestampOf(ordinal), sst.firstTimestampOf(ordinal + 1) + 1];
    return this.#inputs.some((file) => this.#wasReadOften(file, key, newest, oldest))
      ? 'probation'
      : 'absent';
  }

  /** Tells whether an input has some versions of a key in a block that is protected for their sake, and not for that of a newest one. */
  #wasReadOften(file: CompactionFile, key: Uint8Array, newest: number, oldest: number): boolean {
    if (newest < file.minTimestamp || oldest > file.maxTimestamp || !holdsKey(file, key)) return false;
    const sst = this.#tables.isRead(file) ? this.#tables.get(file) : undefined;
    if (sst === undefined) return false;
    for (let at = sst.blockOf(key, newest), last = sst.blockOf(key, oldest); at <= last; at += 1)
      if (sst.isBuried(at) && this.#tables.blocks.isProtected(file, at)) return true;
    return false;
  }

  #rankIn(file: CompactionFile, sst: Sst, key: Uint8Array): Rank {
    if (!sst.isCached(key)) return 'absent';
    return this.#tables.blocks.isProtected(file, sst.blockOf(key)) ? 'protected' : 'probation';
  }
}

/** Returns the files by run, the largest first; Current is one. */
function runsOf(files: readonly CompactionFile[]): CompactionFile[][] {
  const runs = new Map<number | undefined, { readonly files: CompactionFile[]; bytes: number }>();
  for (const file of files) {
    const age = file.tier === 'delta' ? file.run : undefined;
    const run = runs.get(age) ?? { files: [], bytes: 0 };
    run.files.push(file);
    run.bytes += file.bytes;
    runs.set(age, run);
  }
  return [...runs.values()].sort((left, right) => right.bytes - left.bytes).map((run) => run.files);
}
