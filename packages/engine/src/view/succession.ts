/**
 * Succession: what a merge writes takes the place of what it read in memory, too. Without that, every merge of a large file would send
 * the reads of its keys to the object store again.
 *
 *     before      inputs   [ a ][ b ]·····[ d ]·····[ f ]      blocks in the cache
 *     written     output   [ A ][ B  ][ C  ][ D ][ E ][ F ]    wanted: A, B, D, F
 *     committed   inputs are forgotten, and the wanted blocks are decoded, some in each turn of the event loop
 *
 * Invariants:
 * - Only blocks are wanted whose first key was in the cache: files of which nothing is there pay for nothing.
 * - They are indexed, too, where most rows of the inputs were.
 * - The written bytes of wanted blocks are held from the upload until the blocks are there, {@link HELD_BYTES_MAX} of them at most.
 * - Nothing is left of outputs that were not committed, or not under the id that they were written with.
 */
import type { Clock } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import { Pace } from '../pace.ts';
import { holdsKey } from '../read/file-bounds.ts';
import { isWorthIndexing } from './hash-index.ts';
import type { Tables } from './tables.ts';

/** The most that one merge holds. */
const HELD_BYTES_MAX = 64 * 1024 * 1024;
/** How long blocks are looked at, or decoded, in one turn. */
const SLICE_MS = 1;

/** A file that goes into a merge. */
type Input = Pick<FileEntry, 'id' | 'bytes' | 'rows' | 'lower' | 'upper'>;

/** An output whose blocks are wanted. */
interface Heir {
  readonly file: FileEntry;
  readonly sst: Sst;
  readonly bytes: Uint8Array;
  readonly wanted: readonly number[];
  readonly release: () => void;
}

/** The succession of one merge. */
export class Succession {
  readonly #tables: Tables;
  readonly #clock: Clock;
  /** The largest first: it has the most to say of a key. */
  readonly #inputs: readonly Input[];
  #wasIndexed = false;
  readonly #opened: FileEntry[] = [];
  #heirs: Heir[] = [];
  #heldBytes = 0;
  #isOver = false;

  /** Begins the succession of the inputs of a merge. */
  constructor(tables: Tables, clock: Clock, inputs: readonly Input[]) {
    this.#tables = tables;
    this.#clock = clock;
    this.#inputs = inputs.toSorted((left, right) => right.bytes - left.bytes);
  }

  /**
   * Looks at an output, unless it is in memory as a whole. Returns whether `bytes` are held: then they must not change any more. A merge
   * may end meanwhile.
   */
  async add(file: FileEntry, bytes: Uint8Array): Promise<boolean> {
    const tables = this.#tables;
    if (this.#isOver || this.#heldBytes + bytes.length > HELD_BYTES_MAX || tables.isWhole(file)) return false;
    // As of now: they may have been warmed since the merge began.
    const read = this.#inputs.filter((input) => tables.isRead(input));
    if (read.length === 0) return false;
    this.#wasIndexed =
      this.#inputs.reduce((sum, { id, rows }) => sum + 2 * tables.index.places.rowsOf(id) - rows, 0) > 0;
    this.#heldBytes += bytes.length;
    const { sst, release } = await this.#tables.openWritten(file, bytes);
    const wanted = await this.#wantedOf(sst, file.blocks, read);
    if (this.#isOver) this.#tables.forget([file]);
    else this.#opened.push(file);
    if (wanted.length > 0 && !this.#isOver) {
      this.#heirs.push({ file, sst, bytes, wanted, release });
      return true;
    }
    release();
    this.#heldBytes -= bytes.length;
    return false;
  }

  /** Decodes what is wanted of those that were committed; no more of it when `signal` aborts. */
  async complete(committed: readonly FileEntry[], signal: AbortSignal): Promise<void> {
    const heirs = this.#heirs.filter(({ file }) => committed.some(({ id }) => id === file.id));
    await this.#forWanted(heirs, signal, ({ sst, bytes }, ordinal) => sst.warm(bytes, ordinal, ordinal + 1));
    // Afterwards: reads wait for blocks, and not for the index.
    const indexed = heirs.filter(({ file }) => this.#wasIndexed && isWorthIndexing(file));
    await this.#forWanted(indexed, signal, ({ file }, ordinal) => this.#tables.indexBlock(file, ordinal));
  }

  /** Lets go of all bytes, and of the files that were not committed. */
  end(committed: readonly FileEntry[]): void {
    this.#isOver = true;
    for (const { release } of this.#heirs) release();
    this.#heirs = [];
    this.#tables.forget(this.#opened.filter(({ id }) => !committed.some((file) => file.id === id)));
  }

  async #forWanted(
    heirs: readonly Heir[],
    signal: AbortSignal,
    use: (heir: Heir, ordinal: number) => void,
  ): Promise<void> {
    const pace = new Pace(this.#clock, 1, SLICE_MS);
    for (const heir of heirs) {
      for (const ordinal of heir.wanted) {
        // Another merge may have taken its place already.
        if (signal.aborted || this.#tables.get(heir.file) !== heir.sst) break;
        use(heir, ordinal);
        if (pace.isDue()) await pace.pause();
      }
    }
  }

  async #wantedOf(sst: Sst, blocks: number, read: readonly Input[]): Promise<readonly number[]> {
    const wanted: number[] = [];
    const pace = new Pace(this.#clock, 16, SLICE_MS);
    for (let ordinal = 0; ordinal < blocks && !this.#isOver; ordinal += 1) {
      if (this.#isCached(sst.firstKeyOf(ordinal), read)) wanted.push(ordinal);
      if (pace.isDue()) await pace.pause();
    }
    return wanted;
  }

  #isCached(key: Uint8Array, read: readonly Input[]): boolean {
    const input = read.find((file) => holdsKey(file, key));
    return input !== undefined && (this.#tables.get(input)?.isCached(key) ?? false);
  }
}
