/**
 * What the scan of one shard skips by statistics, and where that may have hidden a newer version of a row that it shows.
 *
 *     run 9     ╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳╳     a file that is skipped, and blocks of another one: both are noted
 *     run 8     [ · · ]╳╳╳╳╳╳╳╳╳╳╳╳[ · · ][ · · ]
 *     current   ╳╳╳╳╳╳╳[ · · ][ · · ]╳╳╳╳╳╳╳╳╳╳╳     nothing lies beneath base
 *
 * Invariants:
 * - When a key is shown, all that was skipped of it has been noted: every cursor has come past it by then.
 * - Nothing is skipped of a delta file with merge operands: what they come to, their own statistics do not tell.
 */
import { compareBytes, EMPTY_BYTES, type KeyInterval, keySuccessor } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import {
  type CollectorDefinition,
  decodeStatistics,
  type MayMatch,
  type Sst,
  type SstCursorOptions,
} from '@clortho/sst';
import { isBelowUpper } from './file-bounds.ts';

/** Keys of a delta file whose rows were skipped. */
export interface Skipped {
  readonly file: FileEntry;
  lower: Uint8Array;
  upper: Uint8Array | undefined;
}

/** See the module. */
export class Pruning {
  readonly #mayMatch: MayMatch;
  readonly #collectors: readonly CollectorDefinition[];
  readonly #reverse: boolean;
  #skipped: Skipped[] = [];

  /** Nothing was skipped yet. */
  constructor(mayMatch: MayMatch, collectors: readonly CollectorDefinition[], reverse: boolean) {
    this.#mayMatch = mayMatch;
    this.#collectors = collectors;
    this.#reverse = reverse;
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

  /** Returns how a cursor skips the blocks of a file. */
  optionsOf(sst: Sst, file: FileEntry): SstCursorOptions {
    if (hasOperands(file)) return {};
    return { mayMatch: this.#mayMatch, onSkip: file.tier === 'delta' ? this.#noting(sst, file) : undefined };
  }

  /** Returns what was skipped of the keys that the scan has come to, and forgets what lies behind them. */
  advanceTo({ start, end }: KeyInterval): readonly Skipped[] {
    this.#skipped = this.#skipped.filter((keys) =>
      this.#reverse ? end === undefined || compareBytes(keys.lower, end) < 0 : isBelowUpper(keys, start),
    );
    return this.#skipped;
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

function hasOperands(file: FileEntry): boolean {
  return file.tier === 'delta' && file.merges > 0;
}
