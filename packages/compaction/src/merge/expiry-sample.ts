/**
 * When half of the bytes of a file will have expired, by a sample of its rows.
 *
 *     bytes     ──x────x─x───────x──x────x───      gaps of random length: even ones would see one kind of rows that alternate
 *     full      ──x──────x──────────x────────      every other one goes, and gaps are twice as long from then on
 *
 * Invariants:
 * - There are 128 to 256 samples, or in a tiny file one for about every other byte: the median is off by a twentieth of the file or so.
 * - It is the expiry of one of the rows, so a merge after that time drops one at least.
 */
import { randomFraction, seededRandom } from '@clortho/base';
import { NEVER } from '@clortho/sst';

const SAMPLES_MAX = 256;

/** See the module. */
export class ExpirySample {
  readonly #random = seededRandom(1);
  #expiries: number[] = [];
  /** The mean distance of two samples, and that to the next one, in bytes. */
  #gap = 2;
  #ahead = 0;

  /** Takes in a row of so many bytes, which is gone from `expiry` on; `NEVER` if it stays. */
  add(expiry: number, bytes: number): void {
    for (this.#ahead -= bytes; this.#ahead < 0; this.#ahead += 2 * this.#gap * randomFraction(this.#random)) {
      if (this.#expiries.length === SAMPLES_MAX) this.#thin();
      this.#expiries.push(expiry);
    }
  }

  /** Returns the median as a whole timestamp; `undefined` if most bytes stay for good, or there are none. */
  median(): number | undefined {
    const sorted = Float64Array.from(this.#expiries).sort();
    const median = sorted[(sorted.length - 1) >> 1] ?? NEVER;
    return median === NEVER ? undefined : Math.ceil(median);
  }

  #thin(): void {
    this.#expiries = this.#expiries.filter((_, index) => index % 2 === 0);
    this.#gap *= 2;
  }
}
