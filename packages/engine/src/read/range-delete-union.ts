/**
 * The range deletes of several indexes, asked one after the other.
 *
 * Invariants:
 * - There is one fragment, which stands for the key that was located last.
 */
import { compareBytes } from '@clortho/base';
import {
  NEVER,
  NO_RANGE_DELETE,
  type RangeDelete,
  type RangeDeleteIndex,
  type RangeDeletes,
} from '@clortho/sst';

/** So many times does a cover go on in another index, in a millisecond or two. */
const COVER_PIECES_MAX = 1024;

/** See the module. */
export class RangeDeleteUnion implements RangeDeletes {
  readonly #indexes: readonly RangeDeleteIndex[];
  /** Where each has that key. */
  readonly #fragments: Int32Array;

  /** Borrows the indexes. */
  constructor(indexes: readonly RangeDeleteIndex[]) {
    this.#indexes = indexes;
    this.#fragments = new Int32Array(indexes.length);
  }

  locate(keyBytes: Uint8Array, keyStart: number, keyEnd: number): number {
    let at = 0;
    for (const index of this.#indexes) this.#fragments[at++] = index.locate(keyBytes, keyStart, keyEnd);
    return 0;
  }

  newestAt(_fragment: number, asOf: number): number {
    let newest = NO_RANGE_DELETE;
    let at = 0;
    for (const index of this.#indexes)
      newest = Math.max(newest, index.newestAt(this.#fragments[at++] as number, asOf));
    return newest;
  }

  oldestAfter(_fragment: number, after: number): number {
    let oldest = NEVER;
    let at = 0;
    for (const index of this.#indexes)
      oldest = Math.min(oldest, index.oldestAfter(this.#fragments[at++] as number, after));
    return oldest;
  }

  boundAbove(keyBytes: Uint8Array, keyStart: number, keyEnd: number): Uint8Array | undefined {
    let first: Uint8Array | undefined;
    for (const index of this.#indexes) {
      const bound = index.boundAbove(keyBytes, keyStart, keyEnd);
      if (bound !== undefined && (first === undefined || compareBytes(bound, first) < 0)) first = bound;
    }
    return first;
  }

  boundBelow(keyBytes: Uint8Array, keyStart: number, keyEnd: number): Uint8Array | undefined {
    let last: Uint8Array | undefined;
    for (const index of this.#indexes) {
      const bound = index.boundBelow(keyBytes, keyStart, keyEnd);
      if (bound !== undefined && (last === undefined || compareBytes(bound, last) > 0)) last = bound;
    }
    return last;
  }

  coverFrom(key: Uint8Array, direction: 1 | -1, after: number, asOf: number): RangeDelete | undefined {
    let cover = this.#furthest(direction, (index) => index.coverFrom(key, direction, after, asOf));
    for (let pieces = 1; cover !== undefined && pieces < COVER_PIECES_MAX; pieces += 1) {
      const { start, end, timestamp }: RangeDelete = cover;
      const next = this.#furthest(direction, (index) =>
        direction === 1 ? index.coverFrom(end, 1, after, asOf) : index.coverBelow(start, after, asOf),
      );
      if (next === undefined) break;
      cover = {
        start: direction === 1 ? start : next.start,
        end: direction === 1 ? next.end : end,
        timestamp: Math.min(timestamp, next.timestamp),
      };
    }
    return cover;
  }

  /** Returns of the covers of all indexes the one that reaches furthest. */
  #furthest(
    direction: 1 | -1,
    coverOf: (index: RangeDeleteIndex) => RangeDelete | undefined,
  ): RangeDelete | undefined {
    const edge = direction === 1 ? 'end' : 'start';
    let furthest: RangeDelete | undefined;
    for (const index of this.#indexes) {
      const cover = coverOf(index);
      if (cover === undefined) continue;
      if (furthest === undefined || direction * compareBytes(cover[edge], furthest[edge]) > 0)
        furthest = cover;
    }
    return furthest;
  }
}
