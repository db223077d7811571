/** What it costs that rows are not known: a read of a file for each where they lie far apart, and next to nothing among neighbours. */
import type { Block } from '@clortho/sst';

/** So many misses tell what one costs. */
const WEIGHED_MAX = 4096;

/** See the module. */
export class MissCosts {
  /** Of those lately. */
  readsPerMiss = 0;
  /** How many blocks were read for them; who compares it with other counts lets it fade with those. */
  reads = 0;
  #weighed = 0;
  readonly #counted = new WeakSet<Block>();

  /** Hears of a miss that took so many reads. */
  note(reads: number): void {
    if (this.#weighed < WEIGHED_MAX) this.#weighed += 1;
    this.readsPerMiss += (reads - this.readsPerMiss) / this.#weighed;
    this.reads += reads;
  }

  /** Returns for how many reads a load counts: one of all that came to the same block. Rows that were picked out of theirs have none. */
  readsOf(block: Block | undefined): number {
    if (block === undefined) return 1;
    const isFirst = !this.#counted.has(block);
    this.#counted.add(block);
    return isFirst ? 1 : 0;
  }
}
