/**
 * Divides the memory of the caches between single rows and blocks, so that few blocks have to be read.
 *
 *     at first, and for scans       [ rows | blocks                                    ]
 *     keys that lie far apart       [ rows                                    | blocks ]
 *
 * A block that is kept for one of its rows takes the memory of two hundred. Both caches know how often they would miss with any number of
 * shares, and a share goes where it saves more (Qureshi and Patt, "Utility-Based Cache Partitioning", MICRO 2006).
 *
 * Invariants:
 * - Each cache has a share at least, and together they have {@link SHARES}.
 * - Rows gain one share at a time, and only while both caches are full; blocks, which are soon read again, any number.
 */
import { MissCurve } from '@clortho/block-cache';
import type { MissCosts } from './miss-costs.ts';

/** Into so many shares the memory is divided. */
export const SHARES = 8;
/** What a row takes of a share beside its key and value, about. */
export const ROW_OVERHEAD_BYTES = 64;

/** After so many reads of files it is looked whether a share should move. */
const READS_PER_LOOK = 32;
/** So many reads are remembered for each row that fits into a share: to fill it takes one each. */
const REMEMBERED = 4;
/** A move would have saved so many reads for each such row, … */
const SAVED_MIN = 1 / 16;
/** … with what it loses counted so many times: both are estimates. */
const MARGIN = 1.25;

/** A cache that has some of the shares. */
export interface Shareholder {
  /** By shares. */
  readonly curve: MissCurve;
  /** Whether it has less than a share to spare. */
  readonly isFull: boolean;
  resize(shares: number): void;
}

/** That of rows. */
export interface RowShareholder extends Shareholder {
  readonly costs: MissCosts;
}

/** Returns the bytes of a share of the memory for both caches. */
export function shareOf(cacheBytes: number): number {
  return Math.floor(cacheBytes / SHARES);
}

/** Returns the curve of a cache whose shares have so many bytes, and are told by so many keys. It is paused until memory is short. */
export function curveOfShares(shareBytes: number, keysPerStep: number): MissCurve {
  const curve = new MissCurve({ stepBytes: Math.max(1, shareBytes), steps: SHARES - 1, keysPerStep });
  curve.isPaused = true;
  return curve;
}

/** See the module. */
export class CacheBalance {
  readonly #rows: RowShareholder;
  readonly #blocks: Shareholder;
  #rowShares = 1;
  #reads = 0;

  /** The rows have one share, and the blocks all others. */
  constructor(rows: RowShareholder, blocks: Shareholder) {
    this.#rows = rows;
    this.#blocks = blocks;
  }

  /** Hears that a file is read. While none is, there is nothing to gain. */
  noteRead(): void {
    this.#reads = (this.#reads + 1) % READS_PER_LOOK;
    if (this.#reads === 0) this.#look();
  }

  #look(): void {
    const [rows, blocks, now] = [this.#rows, this.#blocks, this.#rowShares];
    for (const { curve } of [rows, blocks]) curve.isPaused = now === 1 && !blocks.isFull;
    const rowsPerShare = rows.curve.valuesPerStep;
    if (rowsPerShare === 0) return;
    this.#fadeTo(REMEMBERED * rowsPerShare);
    const best = this.#bestShares(SAVED_MIN * rowsPerShare);
    this.#rowShares = Math.min(best, rows.isFull && blocks.isFull ? now + 1 : now);
    if (this.#rowShares === now) return;
    rows.resize(this.#rowShares);
    blocks.resize(SHARES - this.#rowShares);
  }

  /** Lets all counts fade alike, to so many reads of caches that had a share each. */
  #fadeTo(reads: number): void {
    const { curve, costs } = this.#rows;
    const factor = reads / (costs.readsPerMiss * curve.missesAt(1) + this.#blocks.curve.missesAt(1));
    if (factor >= 1) return;
    curve.fade(factor);
    this.#blocks.curve.fade(factor);
    costs.reads *= factor;
  }

  /** Returns how many shares the rows should have. All numbers are tried: one share more may save nothing, and two everything. */
  #bestShares(savedMin: number): number {
    let best = this.#rowShares;
    let most = savedMin;
    for (let shares = 1; shares < SHARES; shares += 1) {
      const saved = this.#savedWith(shares);
      if (saved > most) [best, most] = [shares, saved];
    }
    return best;
  }

  /** Returns how many reads would have been saved if the rows had had so many shares. */
  #savedWith(shares: number): number {
    const { curve, costs } = this.#rows;
    const blocksNow = this.#blocks.curve.missesAt(SHARES - this.#rowShares);
    const blocksThen = this.#blocks.curve.missesAt(SHARES - shares);
    // Where fewer blocks would be read in all than are read for rows now, it would cost less to miss a row.
    const cheaper = Math.min(1, (blocksThen + 1) / (Math.min(costs.reads, blocksNow) + 1));
    const rowsSaved = curve.missesAt(this.#rowShares) - curve.missesAt(shares);
    return withMargin(cheaper * costs.readsPerMiss * rowsSaved) + withMargin(blocksNow - blocksThen);
  }
}

function withMargin(saved: number): number {
  return saved < 0 ? MARGIN * saved : saved;
}
