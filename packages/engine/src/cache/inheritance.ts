/**
 * Inheritance: which blocks of the output of a merge are wanted in memory, by what is there of its inputs.
 *
 *     inputs   [ a ][ b ]·····[ d ]·····[ f ]      blocks in the cache
 *     output   [ A ][ B  ][ C  ][ D ][ E ][ F ]    wanted: A, B, D, F
 *
 * Invariants:
 * - Only blocks are wanted whose first key was in the cache: files of which nothing is there pay for nothing.
 * - One that is buried among old versions is wanted only if some of its rows were so before, and were read again and again since the last merge.
 * - They are protected where that block was: a merge does not leave what is hot to the next scan.
 */
import { type Blank, blankOf, type Pace } from '@clortho/base';
import type { CompactionFile } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import type { Sst } from '@clortho/sst';
import { holdsKey, spans } from '../read/file-bounds.ts';
import type { Tables } from './tables.ts';

/** How a block is cached, or is to be. */
export type Rank = 'absent' | 'probation' | 'protected';

/** The blocks `[first, end)` of a file. */
export interface Stretch {
  readonly first: number;
  readonly end: number;
}

/** About what one request brings: so far below what is read at once that blocks need not be of one size. */
const REQUEST_BYTES = 768 * 1024;
/** Fewer blocks are not worth a request that nobody waits for. */
export const REQUESTED_BLOCKS_MIN = 4;

/** What the inputs of one merge leave. */
export class Inheritance {
  static #blank: Blank;
  readonly #tables: Tables;
  readonly #inputs: readonly CompactionFile[];
  /** The largest first: it has the most to say of a key. */
  readonly #runs: readonly (readonly CompactionFile[])[];

  /** Looks at the cache whenever it is asked. */
  constructor(tables: Tables, inputs: readonly CompactionFile[]) {
    if (!Inheritance.#blank) Inheritance.#blank = blankOf(Inheritance, this);
    this.#tables = tables;
    this.#inputs = inputs;
    this.#runs = runsOf(inputs);
  }

  /** Tells how a block of an output is to be cached. */
  rankOf(file: FileEntry, sst: Sst, ordinal: number): Rank {
    const isBuried = this.#tables.mayBury(file) && sst.isBuried(ordinal);
    return isBuried ? this.#rankOfBuried(sst, ordinal) : this.#rankOfKey(sst.firstKeyOf(ordinal));
  }

  /** Returns about how many blocks find room once the inputs are gone. Outputs may want more: one run speaks for all that lie among it. */
  async room(pace: Pace): Promise<number> {
    const { blocks } = this.#tables;
    let room = 0;
    for (const file of this.#inputs) {
      const count = this.#tables.isRead(file) ? (this.#tables.get(file)?.summary.blocks ?? 0) : 0;
      room += count - blocks.missing(file, 0, count);
      await pace.step();
    }
    const { entries, bytes } = blocks.stats;
    return room + (entries && Math.floor((blocks.room * entries) / bytes));
  }

  /** Asks the largest run that was read where the key is. Current says no where it was not: a block of delta may span many of its own. */
  #rankOfKey(key: Uint8Array): Rank {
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

/** Returns the wanted blocks, neighbours together. */
export function neighboursOf(ranks: readonly Rank[]): Stretch[] {
  const stretches: Stretch[] = [];
  for (let first = 0, end = 0; first < ranks.length; first = end + 1) {
    for (end = first; end < ranks.length && ranks[end] !== 'absent';) end += 1;
    if (end > first) stretches.push({ first, end });
  }
  return stretches;
}

/** Returns the stretches of a file of so many `bytes` that are worth a request each, with the blocks between those that are wanted. */
export function requestsFor(ranks: readonly Rank[], bytes: number): Stretch[] {
  const blocks = Math.max(1, Math.floor((REQUEST_BYTES * ranks.length) / bytes));
  const stretches: Stretch[] = [];
  for (let first = 0; first < ranks.length; first += 1) {
    if (ranks[first] === 'absent') continue;
    const stretch = { first, end: Math.min(first + blocks, ranks.length) };
    if (wantedIn(ranks, stretch) < Math.min(REQUESTED_BLOCKS_MIN, blocks)) continue;
    stretches.push(stretch);
    first = stretch.end - 1;
  }
  return stretches;
}

/** Returns how many blocks of a stretch are wanted. */
export function wantedIn(ranks: readonly Rank[], { first, end }: Stretch): number {
  let wanted = 0;
  for (let ordinal = first; ordinal < end; ordinal += 1) if (ranks[ordinal] !== 'absent') wanted += 1;
  return wanted;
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
