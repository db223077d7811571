/**
 * Ranges of keys in which a scan found no row, and as of when: facts about the past, which never change. Whoever reads there later
 * needs only what was committed since. So the consumer of a queue goes through what it has deleted once, and not with every scan.
 *
 *     keys     [a ─────────────── m) n o p          a scan as of 20 passes a to m, all deleted
 *     run 25      [c ───────────────── p]           one as of 30 reads this file there, …
 *     run 18   [a ──────── h]                       … and neither of these
 *     current  [a ───────────────────────── z]
 *
 * Invariants:
 * - A family has two layers, in each of which gaps share no key: the last to be noted has it. One that meets a gap of a later time goes
 *   into the second, so that a consumer and whoever reads behind it do not undo each other's.
 * - A family with operands and a time to live has none: a value that has expired by now may yet be what an operand was applied to.
 * - Nor has a log with limits: its rows go without a commit, and are still there for whoever reads an older view of the same time.
 */
import { compareBytes, copyBytes, type KeyInterval } from '@clortho/base';
import type { Family } from '../catalog/family.ts';
import { isBelowUpper } from './file-bounds.ts';
import type { ReadTime } from './read-time.ts';

/** What a gap takes beside its keys, roughly. */
const GAP_BYTES = 400;

/** Keys of which no version up to a timestamp counts. */
export interface Gap extends KeyInterval {
  readonly floor: number;
}

interface NotedGap extends Gap {
  /** Twice the number of its family, or one more. */
  readonly layer: number;
  /** Rows of it had expired by then, and not necessarily before. */
  readonly expiryAt: number;
}

/** See the module. */
export class KnownGaps {
  /** The size of the store's blocks, by which scans judge what is many. */
  readonly blockBytes: number;
  readonly #bytesMax: number;
  #bytes = 0;
  /** By layer and key. */
  readonly #sorted: NotedGap[] = [];
  /** The same, the one that was noted first at the beginning. */
  readonly #aged = new Set<NotedGap>();

  /** Knows nothing yet, and will take `bytesMax` bytes of memory at most. */
  constructor(bytesMax: number, blockBytes: number) {
    this.#bytesMax = bytesMax;
    this.blockBytes = blockBytes;
  }

  /** Returns the gap that holds a key, if a read at `time` may rely on it. */
  find({ record }: Family, time: ReadTime, key: Uint8Array): Gap | undefined {
    return this.#findIn(2 * record.number, time, key) ?? this.#findIn(2 * record.number + 1, time, key);
  }

  /** Notes that a read at `time` found no row in an interval of one shard, which is not empty. Its bounds are copied. */
  note({ record }: Family, time: ReadTime, keys: KeyInterval): void {
    if (
      (record.merge !== undefined && record.ttlMs !== 0) ||
      record.retainMs !== 0 ||
      record.retainBytes !== 0
    )
      return;
    const layer = 2 * record.number;
    const isBehind = this.#meeting(layer, keys).some(({ floor }) => floor > time.asOf);
    this.#noteIn(isBehind ? layer + 1 : layer, time, keys);
  }

  #findIn(layer: number, time: ReadTime, key: Uint8Array): Gap | undefined {
    const gap = this.#sorted[this.#firstReaching(layer, key)];
    if (gap?.layer !== layer || compareBytes(key, gap.start) < 0) return undefined;
    return gap.floor <= time.asOf && gap.expiryAt <= time.expiryAt ? gap : undefined;
  }

  #meeting(layer: number, { start, end }: KeyInterval): NotedGap[] {
    const first = this.#firstReaching(layer, start);
    const met: NotedGap[] = [];
    for (let gap = this.#sorted[first]; gap?.layer === layer; gap = this.#sorted[first + met.length]) {
      if (!isBelowUpper({ upper: end }, gap.start)) break;
      met.push(gap);
    }
    return met;
  }

  #noteIn(layer: number, { asOf: floor, expiryAt }: ReadTime, keys: KeyInterval): void {
    const { start, end } = keys;
    const met = this.#meeting(layer, keys);
    const noted: NotedGap = { layer, start: copyBytes(start), end: end && copyBytes(end), floor, expiryAt };
    const [below, above] = [met[0], met.at(-1)];
    const gaps = [noted];
    if (below !== undefined && compareBytes(below.start, start) < 0)
      gaps.unshift({ ...below, end: noted.start });
    if (above !== undefined && noted.end !== undefined && isBelowUpper({ upper: above.end }, noted.end))
      gaps.push({ ...above, start: noted.end });
    this.#replace(this.#firstReaching(layer, start), met.length, gaps);
    for (const oldest of this.#aged) {
      if (this.#bytes <= this.#bytesMax) break;
      this.#replace(this.#firstReaching(oldest.layer, oldest.start), 1, []);
    }
  }

  #replace(first: number, count: number, gaps: readonly NotedGap[]): void {
    for (const gap of this.#sorted.splice(first, count, ...gaps)) {
      this.#aged.delete(gap);
      this.#bytes -= weightOf(gap);
    }
    for (const gap of gaps) {
      this.#aged.add(gap);
      this.#bytes += weightOf(gap);
    }
  }

  /** Returns the place of the first gap of a layer that ends above a key; without one, where it would be. */
  #firstReaching(layer: number, key: Uint8Array): number {
    let low = 0;
    let high = this.#sorted.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const gap = this.#sorted[middle] as NotedGap;
      if (gap.layer === layer ? isBelowUpper({ upper: gap.end }, key) : gap.layer > layer) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

function weightOf({ start, end }: Gap): number {
  return GAP_BYTES + start.length + (end?.length ?? 0);
}
