/**
 * What the scan of one shard skips by statistics, and where that may have hidden a newer version of a row that it shows.
 *
 *     run 9     ╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳     a file that is skipped, and blocks of another one: both are noted
 *     run 8     [ · · ]╳╳╳╳╳╳╳╳╳╳╳╳[ · · ][ · · ]
 *     current   ╳╳╳╳╳╳╳[ · · ][ · · ]╳╳╳╳╳╳╳╳╳╳╳     nothing lies beneath base
 *
 * Blocks that lie in a gap are skipped like those that do not match: to jump over it would be to ask about the blocks behind it again.
 *
 * Invariants:
 * - When a key is shown, all that was skipped of it has been noted: every cursor has come past it by then.
 * - Only gaps are skipped of a delta file with merge operands: what they come to, their own statistics do not tell.
 */
import {
  type Blank,
  blankOf,
  compareBytes,
  EMPTY_BYTES,
  type KeyInterval,
  keySuccessor,
} from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import {
  type CollectorDefinition,
  decodeStatistics,
  type MayMatch,
  type Sst,
  type SstCursorOptions,
  type Turn,
} from '@clortho/sst';
import { isBelowUpper } from './file-bounds.ts';

/** So many blocks are skipped in a turn at least, in whichever files: beside busy readers, every turn may be over when the scan comes to it. */
const BLOCKS_PER_LOOK = 64;

/** Keys of a delta file whose rows were skipped. */
export interface Skipped {
  readonly file: FileEntry;
  lower: Uint8Array;
  upper: Uint8Array | undefined;
}

/** See the module. */
export class Pruning {
  static #blank: Blank;
  /** Returns keys from around one on, in the order of the scan, of which no row of a file counts. Set by the scan, once it knows. */
  gapIn: ((file: FileEntry, key: Uint8Array) => KeyInterval | undefined) | undefined;
  readonly #mayMatch: MayMatch;
  readonly #collectors: readonly CollectorDefinition[];
  readonly #reverse: boolean;
  readonly #turn: Turn;
  #skipped: Skipped[] = [];

  /** Nothing was skipped yet. `turn` is asked among the blocks that are. */
  constructor(mayMatch: MayMatch, collectors: readonly CollectorDefinition[], reverse: boolean, turn?: Turn) {
    if (!Pruning.#blank) Pruning.#blank = blankOf(Pruning, this);
    this.#mayMatch = mayMatch;
    this.#collectors = collectors;
    this.#reverse = reverse;
    let blocks = 0;
    this.#turn = () => (++blocks % BLOCKS_PER_LOOK === 0 ? turn?.() : undefined);
  }

  /** Decides whether a whole file is skipped, by the statistics that the manifest has of it: as with blocks, only for `false`. */
  skips(file: FileEntry): boolean {
    if (hasOperands(file)) return false;
    const statistics = decodeStatistics(
      this.#collectors.map((collector) => [collector, file.statistics[collector.name] ?? EMPTY_BYTES]),
    );
    if ((this.#mayMatch(statistics) as unknown) !== false) return false;
    if (file.tier === 'delta') this.#skipped.push({ file, lower: file.lower, upper: file.upper });
    return true;
  }

  /** Returns how a cursor skips the blocks of a file: all of them, if statistics that are too large for the manifest rule it out. */
  optionsOf(sst: Sst, file: FileEntry): SstCursorOptions {
    const isAsked = !hasOperands(file);
    const isUntold = this.#collectors.some(({ name }) => file.statistics[name] === undefined);
    const isRuledOut = isAsked && isUntold && (this.#mayMatch(sst.statistics) as unknown) === false;
    return {
      mayMatch: isAsked && !isRuledOut ? this.#mayMatch : undefined,
      skips: isRuledOut ? () => true : this.#inGaps(sst, file),
      turn: this.#turn,
      onSkip: file.tier === 'delta' ? this.#noting(sst, file) : undefined,
    };
  }

  /** Returns what was skipped of the keys that the scan has come to, and forgets what lies behind them. */
  advanceTo({ start, end }: KeyInterval): readonly Skipped[] {
    this.#skipped = this.#skipped.filter((keys) =>
      this.#reverse ? end === undefined || compareBytes(keys.lower, end) < 0 : isBelowUpper(keys, start),
    );
    return this.#skipped;
  }

  /** To find a gap may take thousands of steps, so it is kept for the next block. */
  #inGaps(sst: Sst, file: FileEntry): (block: number) => boolean {
    let gap: KeyInterval | undefined;
    return (block) => {
      const first = sst.firstKeyOf(block);
      const last = block + 1 < sst.summary.blocks ? sst.firstKeyOf(block + 1) : sst.summary.maxKey;
      if (!holdsBoth(gap, first, last)) gap = this.gapIn?.(file, this.#reverse ? last : first);
      return holdsBoth(gap, first, last);
    };
  }

  /** Blocks that follow each other are noted as one. */
  #noting(sst: Sst, file: FileEntry): (block: number) => void {
    let last: Skipped | undefined;
    let lastBlock = 0;
    return (block) => {
      const lower = sst.firstKeyOf(block);
      // The versions of the key that begins the next block may begin in this one.
      const upper = block + 1 < sst.summary.blocks ? keySuccessor(sst.firstKeyOf(block + 1)) : file.upper;
      if (last !== undefined && block === lastBlock + 1) last.upper = upper;
      else if (last !== undefined && block === lastBlock - 1) last.lower = lower;
      else {
        last = { file, lower, upper };
        this.#skipped.push(last);
      }
      lastBlock = block;
    };
  }
}

function holdsBoth(keys: KeyInterval | undefined, first: Uint8Array, last: Uint8Array): boolean {
  return (
    keys !== undefined && compareBytes(keys.start, first) <= 0 && isBelowUpper({ upper: keys.end }, last)
  );
}

function hasOperands(file: FileEntry): boolean {
  return file.tier === 'delta' && file.merges > 0;
}
