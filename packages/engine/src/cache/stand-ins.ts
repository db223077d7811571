/**
 * Stand-ins: the inputs of a committed merge stay in memory, and answer for its outputs until these are there.
 *
 *     outputs   [ A ███ ][ B █·· ][ C ··· ]      decoded in the order of their keys
 *     inputs     gone  [ b ███ ][ c █████ ]      and let go of in that order
 *
 * Invariants:
 * - From the first to the last key of an output, its newest row of a key is that of the inputs, unless that is an operand, or is deleted or
 *   has expired. This is a fact about immutable files. Bounds that were shortened may reach further, into what other merges have written.
 * - An input that was to be forgotten is, once no merge holds it.
 */
import { type CompactionFile, compareBounds } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';

/** Files in the order in which a lookup asks them: delta from the newest run on, Current by its bounds. */
export interface LookupFiles {
  readonly delta: readonly CompactionFile[];
  readonly current: readonly CompactionFile[];
}

/** An input that stands in. */
export interface Hold {
  /** For so many merges. */
  count: number;
  /** The entries by which it was to be forgotten meanwhile. */
  readonly dropped: Set<FileEntry>;
  /** Once the newest view has dropped it, the last epoch in which that listed it. */
  listed: number | undefined;
}

/** See the module. Files are named by their ids. */
export class StandIns {
  readonly #byOutput = new Map<string, LookupFiles>();
  readonly #holds = new Map<string, Hold>();

  /** Returns what answers for an output, if anything does. Those that were released may not be in memory any more. */
  of(output: string): LookupFiles | undefined {
    return this.#byOutput.get(output);
  }

  /** Has all inputs of a merge answer for some of its outputs. Each input is to be released, and each output to be ended. */
  begin(inputs: readonly CompactionFile[], outputs: readonly string[]): void {
    const delta = inputs.filter(({ tier }) => tier === 'delta').sort((left, right) => right.run - left.run);
    const current = inputs.filter(({ tier }) => tier === 'current').sort(compareBounds);
    for (const output of outputs) this.#byOutput.set(output, { delta, current });
    for (const { id } of inputs) {
      const hold = this.#holds.get(id);
      if (hold === undefined) this.#holds.set(id, { count: 1, dropped: new Set(), listed: undefined });
      else hold.count += 1;
    }
  }

  /** Returns the hold of a file that has to wait for its release before it is forgotten. */
  holdOf(input: string): Hold | undefined {
    return this.#holds.get(input);
  }

  /** Lets go of an input. Returns its hold if that has ended. */
  release(input: string): Hold | undefined {
    const hold = this.#holds.get(input) as Hold;
    hold.count -= 1;
    if (hold.count > 0) return undefined;
    this.#holds.delete(input);
    return hold;
  }

  /** Has an output answer for itself. */
  end(output: string): void {
    this.#byOutput.delete(output);
  }
}
