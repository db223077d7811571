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
 * - Rows gain a share only while both caches are full.
 */
import { MissCurve } from '@clortho/block-cache';

/** Into so many shares the memory is divided. */
export const SHARES = 8;

/** After so many reads of files it is looked whether a share should move. */
const READS_PER_LOOK = 32;
/** So many misses are remembered for each row that fits into a share: to fill it takes one each. */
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
  /** For how many of the rows that were missed lately something had to be read, from 0 to 1. */
  readonly loadedFraction: number;
}

/** Returns the bytes of a share of the memory for both caches. */
export function shareOf(cacheBytes: number): number {
  return Math.floor(cacheBytes / SHARES);
}

/** Returns the curve of a cache whose shares have so many bytes, and are told by so many keys. */
export function curveOfShares(shareBytes: number, keysPerStep: number): MissCurve {
  return new MissCurve({ stepBytes: Math.max(1, shareBytes), steps: SHARES - 1, keysPerStep });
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
    const [rows, blocks] = [this.#rows, this.#blocks];
    const rowsPerShare = rows.curve.valuesPerStep;
    if (rowsPerShare === 0) return;
    const kept = (REMEMBERED * rowsPerShare) / (rows.curve.missesAt(1) + blocks.curve.missesAt(1));
    if (kept < 1) for (const { curve } of [rows, blocks]) curve.fade(kept);
    const move = Math.sign(this.#bestShares(SAVED_MIN * rowsPerShare) - this.#rowShares);
    if (move === 0 || (move > 0 && !(rows.isFull && blocks.isFull))) return;
    this.#rowShares += move;
    rows.resize(this.#rowShares);
    blocks.resize(SHARES - this.#rowShares);
  }

  /** Returns how many shares the rows should have. All numbers are tried: one share more may save nothing, and two everything. */
  #bestShares(savedMin: number): number {
    const [rows, blocks, now] = [this.#rows, this.#blocks, this.#rowShares];
    let best = now;
    let most = savedMin;
    for (let shares = 1; shares < SHARES; shares += 1) {
      const saved =
        rows.loadedFraction * savedBy(rows.curve, now, shares) +
        savedBy(blocks.curve, SHARES - now, SHARES - shares);
      if (saved > most) [best, most] = [shares, saved];
    }
    return best;
  }
}

/** Returns how many fewer misses a cache has with other shares; where they are more, with the margin. */
function savedBy(curve: MissCurve, from: number, to: number): number {
  const saved = curve.missesAt(from) - curve.missesAt(to);
  return saved < 0 ? MARGIN * saved : saved;
}
