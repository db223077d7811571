/**
 * How often a cache would miss if it had other budgets, by miniature simulation (Waldspurger et al., "Cache Modeling and Optimization using
 * Miniature Simulations", USENIX ATC 2017): for each budget there is a cache of the keys alone, and of a sample of them.
 *
 *     key ──sampled?──▶ [ 1 step ] [ 2 steps ] [ 3 steps ] …      a miss counts for all the keys that this one stands for
 *
 * A key is the likelier to be sampled the heavier its value is, so that memory and precision do not depend on weights.
 *
 * Invariants:
 * - Pauses aside, whether a key is sampled depends on nothing but itself and its weight.
 * - The cache of `n` steps has `n * keysPerStep` keys at most, and as many ghosts.
 */
import { ClorthoError } from '@clortho/base';
import { hash } from './key-table.ts';
import { type S3Fifo, s3Fifo } from './s3-fifo.ts';

/** Which budgets are simulated, and how closely. All are positive integers. */
export interface MissCurveOptions {
  /** The budgets are one, two, … `steps` times `stepBytes`. */
  readonly stepBytes: number;
  readonly steps: number;
  /** How many keys stand for those of a step: four times as many halve the error. */
  readonly keysPerStep: number;
}

/** See the module. */
export class MissCurve {
  /** While this is set no key is sampled, and a use costs next to nothing. */
  isPaused = false;
  readonly #stepBytes: number;
  /** What a sampled key weighs at least. */
  readonly #keyBytes: number;
  /** So many of all hashes are sampled for each byte of a value. */
  readonly #hashesPerByte: number;
  /** The values are versions. Made for the first key that is sampled. */
  readonly #caches: S3Fifo<number>[] = [];
  readonly #misses: Float64Array;
  #missedBytes = 0;

  /**
   * Has seen nothing yet.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if an option is no positive integer.
   */
  constructor({ stepBytes, steps, keysPerStep }: MissCurveOptions) {
    if (![stepBytes, steps, keysPerStep].every((value) => Number.isSafeInteger(value) && value > 0)) {
      const facts = `stepBytes=${stepBytes} steps=${steps} keysPerStep=${keysPerStep}`;
      throw new ClorthoError('CLORTHO_INVALID', `the options of a curve are positive integers: ${facts}`);
    }
    this.#stepBytes = stepBytes;
    this.#keyBytes = Math.ceil(stepBytes / keysPerStep);
    this.#hashesPerByte = 2 ** 32 / this.#keyBytes;
    this.#misses = new Float64Array(steps);
  }

  /** How many values fit into a step, of those that the smallest budget misses; 0 if it has missed none. */
  get valuesPerStep(): number {
    return this.#missedBytes === 0 ? 0 : (this.#stepBytes * this.missesAt(1)) / this.#missedBytes;
  }

  /** Returns about how many uses would have been misses with a budget of so many steps; `NaN` for one that is not simulated. */
  missesAt(steps: number): number {
    return this.#misses[steps - 1] ?? Number.NaN;
  }

  /** Tells whether {@link note} has any interest in a key. */
  samples(key: number, weight: number): boolean {
    return !this.isPaused && hash(key) >>> 0 < weight * this.#hashesPerByte;
  }

  /** Hears of a use of a key, a safe integer, whose value has so many bytes. With another `version` than the last time it is a miss for every budget. */
  note(key: number, weight: number, version = 0): void {
    if (this.samples(key, weight)) this.#simulate(key, weight, version);
  }

  /** Hears that the keys in `[first, end)` were removed. */
  deleteRange(first: number, end: number): void {
    for (const cache of this.#caches) cache.deleteRange(first, end);
  }

  /** Multiplies all counts by `factor`, from 0 to 1, so that what comes later weighs more. */
  fade(factor: number): void {
    for (const [at, misses] of this.#misses.entries()) this.#misses[at] = misses * factor;
    this.#missedBytes *= factor;
  }

  #simulate(key: number, weight: number, version: number): void {
    const bytes = Math.max(Math.ceil(weight), this.#keyBytes);
    for (let at = 0; at < this.#misses.length; at += 1) {
      const cache = (this.#caches[at] ??= s3Fifo((at + 1) * this.#stepBytes, undefined));
      if (cache.get(key) === version) continue;
      cache.set(key, version, bytes);
      this.#misses[at] = (this.#misses[at] as number) + bytes / weight;
      if (at === 0) this.#missedBytes += bytes;
    }
  }
}
