/** What it costs that rows are not known: a read of a file for each where they lie far apart, and next to nothing among neighbours. */
import type { Resolved } from '@clortho/compaction';

type Value = Pick<Resolved, 'valueBytes' | 'valueStart' | 'valueEnd'>;

/** So many misses tell what one costs. */
const WEIGHED_MAX = 4096;

/** See the module. */
export class MissCosts {
  /** Of those lately, from 0 to 1. */
  readsPerMiss = 0;
  /** How many blocks were read for them; who compares it with other counts lets it fade with those. */
  reads = 0;
  #weighed = 0;
  readonly #counted = new WeakSet<Uint8Array>();

  /** Hears of a miss, whose value `wasLoaded` if memory could not answer. */
  note(value: Value, wasLoaded: boolean): void {
    const reads = wasLoaded && this.#isFirstOfItsBlock(value) ? 1 : 0;
    if (this.#weighed < WEIGHED_MAX) this.#weighed += 1;
    this.readsPerMiss += (reads - this.readsPerMiss) / this.#weighed;
    this.reads += reads;
  }

  /** Values among the same bytes have shared one read. One that has them to itself was picked out of its block. */
  #isFirstOfItsBlock({ valueBytes, valueStart, valueEnd }: Value): boolean {
    if (valueEnd - valueStart === valueBytes.length) return true;
    const isFirst = !this.#counted.has(valueBytes);
    this.#counted.add(valueBytes);
    return isFirst;
  }
}
