/**
 * Range deletes of several sources, arranged so that the ones that cover a key are found in logarithmic time.
 *
 * The starts and ends cut the key space into fragments; a segment tree over the fragments stores every range
 * delete at O(log n) nodes, as a list of timestamps. The ones covering a fragment are on its path to the root:
 *
 *     keys     a       d       k       q       z                        1: [5]
 *     @5       [-------------------------------)                      /        \
 *     @7               [-------)                                2: []            3: [9]
 *     @9                       [---------------)               /     \          /     \
 *     fragment     0       1       2       3              4: []     5: [7]  6: []     7: []
 *
 * Overlaps are common and deep (a queue that trims its head writes `['', i)` again and again), which is why the
 * timestamps are not copied into every fragment they cover.
 *
 * Invariants:
 * - A range delete covers `[start, end)` and versions strictly older than its timestamp.
 * - The timestamps of a node ascend.
 */
import {
  allSteps,
  compareBytes,
  compareSlices,
  eachInSteps,
  equalBytes,
  filledArray,
  type Steps,
} from '@clortho/base';
import { NEVER, type RangeDelete } from '../row.ts';
import { sortKeysInSteps } from '../sort/sort-keys.ts';

/** The fragment of a key that no range delete covers. */
export const NO_FRAGMENT = -1;
/** Stands for "no range delete": below every timestamp. */
export const NO_RANGE_DELETE: number = Number.NEGATIVE_INFINITY;

/** So many steps of a cover are taken at once, in a millisecond or two. */
const COVER_STEPS_MAX = 4096;

/** What versions are judged by. Only an index promises that a fragment is still good after another key was located. */
export type RangeDeletes = Pick<
  RangeDeleteIndex,
  'locate' | 'newestAt' | 'oldestAfter' | 'boundAbove' | 'boundBelow' | 'coverFrom'
>;

/** An immutable set of range deletes. Look-ups in ascending key order are the fastest. */
export class RangeDeleteIndex {
  /** The distinct starts and ends, ascending; views. */
  readonly bounds: readonly Uint8Array[];
  /** The timestamps at each node of the tree. The root is node 1, and the second half are the fragments. */
  readonly nodes: readonly (readonly number[] | undefined)[];
  /** Where the last look-up ended: a scan asks for neighbours. */
  #last = 0;

  private constructor(bounds: readonly Uint8Array[], nodes: readonly (number[] | undefined)[]) {
    this.bounds = bounds;
    this.nodes = nodes;
  }

  /** Returns the index over `rangeDeletes`, in any order; `undefined` if there are none, or only empty ones. */
  static of(rangeDeletes: Iterable<RangeDelete>): RangeDeleteIndex | undefined {
    return allSteps(RangeDeleteIndex.inSteps([...rangeDeletes]));
  }

  /** As {@link RangeDeleteIndex.of}, which takes a microsecond or two for each. The list is borrowed until the last step. */
  static *inSteps(rangeDeletes: readonly RangeDelete[]): Steps<RangeDeleteIndex | undefined> {
    const ranges: RangeDelete[] = [];
    yield* eachInSteps(rangeDeletes, (range) => {
      if (compareBytes(range.start, range.end) < 0) ranges.push(range);
    });
    if (ranges.length === 0) return undefined;
    ranges.sort((left, right) => left.timestamp - right.timestamp);
    const { bounds, places } = yield* boundsOf(ranges);
    const leaves = bounds.length - 1;
    const nodes = filledArray<number[] | undefined>(2 * leaves, undefined);
    const add = (node: number, timestamp: number): void => {
      const timestamps = nodes[node];
      if (timestamps === undefined) nodes[node] = [timestamp];
      else timestamps.push(timestamp);
    };
    yield* eachInSteps(ranges, ({ timestamp }, index) => {
      let left = (places[index] as number) + leaves;
      let right = (places[index + ranges.length] as number) + leaves;
      for (; left < right; left >>= 1, right >>= 1) {
        if ((left & 1) === 1) add(left++, timestamp);
        if ((right & 1) === 1) add(--right, timestamp);
      }
    });
    return new RangeDeleteIndex(bounds, nodes);
  }

  /** Returns the fragment that holds the key `keyBytes[keyStart, keyEnd)`, or {@link NO_FRAGMENT}. */
  locate(keyBytes: Uint8Array, keyStart: number, keyEnd: number): number {
    const { bounds } = this;
    const last = this.#last;
    for (let fragment = last; fragment < last + 2 && fragment + 1 < bounds.length; fragment += 1) {
      if (!isAtOrBelow(bounds[fragment] as Uint8Array, keyBytes, keyStart, keyEnd)) break;
      if (isAtOrBelow(bounds[fragment + 1] as Uint8Array, keyBytes, keyStart, keyEnd)) continue;
      this.#last = fragment;
      return fragment;
    }
    const fragment = lastAtOrBelow(bounds, keyBytes, keyStart, keyEnd);
    if (fragment < 0 || fragment === bounds.length - 1) return NO_FRAGMENT;
    this.#last = fragment;
    return fragment;
  }

  /** Returns the newest timestamp `<= asOf` covering the fragment, or {@link NO_RANGE_DELETE}. */
  newestAt(fragment: number, asOf: number): number {
    let newest = NO_RANGE_DELETE;
    if (fragment === NO_FRAGMENT) return newest;
    for (let node = fragment + this.nodes.length / 2; node >= 1; node >>= 1) {
      const timestamps = this.nodes[node];
      if (timestamps === undefined) continue;
      const above = firstAbove(timestamps, asOf);
      if (above > 0) newest = Math.max(newest, timestamps[above - 1] as number);
    }
    return newest;
  }

  /** Returns the oldest timestamp `> after` covering the fragment, or `NEVER`: when a version of `after` ends. */
  oldestAfter(fragment: number, after: number): number {
    let oldest = NEVER;
    if (fragment === NO_FRAGMENT) return oldest;
    for (let node = fragment + this.nodes.length / 2; node >= 1; node >>= 1) {
      const timestamps = this.nodes[node];
      if (timestamps === undefined) continue;
      const above = firstAbove(timestamps, after);
      if (above < timestamps.length) oldest = Math.min(oldest, timestamps[above] as number);
    }
    return oldest;
  }

  /** Returns the newest timestamp `<= asOf` whose range holds `key`, or {@link NO_RANGE_DELETE}. */
  newestCovering(key: Uint8Array, asOf: number): number {
    return this.newestAt(this.locate(key, 0, key.length), asOf);
  }

  /** Returns the first start or end above the key `keyBytes[keyStart, keyEnd)`, a view: up to there, keys are covered as that one is. */
  boundAbove(keyBytes: Uint8Array, keyStart: number, keyEnd: number): Uint8Array | undefined {
    return this.bounds[lastAtOrBelow(this.bounds, keyBytes, keyStart, keyEnd) + 1];
  }

  /** Returns the last start or end at or below such a key, a view: from there on, keys are covered as that one is. */
  boundBelow(keyBytes: Uint8Array, keyStart: number, keyEnd: number): Uint8Array | undefined {
    const last = lastAtOrBelow(this.bounds, keyBytes, keyStart, keyEnd);
    return last < 0 ? undefined : this.bounds[last];
  }

  /**
   * Returns what the range deletes with timestamps in `(after, asOf]` cover without a hole, from around `key` on in a direction, as if one had
   * done so: no later than any key of it was deleted. It may stop short. `undefined` if they do not cover `key`. Its bounds are views.
   */
  coverFrom(key: Uint8Array, direction: 1 | -1, after: number, asOf: number): RangeDelete | undefined {
    return this.#cover(this.locate(key, 0, key.length), direction, after, asOf);
  }

  /** As {@link RangeDeleteIndex.coverFrom}, backwards from the keys right below `bound`. */
  coverBelow(bound: Uint8Array, after: number, asOf: number): RangeDelete | undefined {
    const { bounds } = this;
    const last = lastAtOrBelow(bounds, bound, 0, bound.length);
    const first = last >= 0 && equalBytes(bounds[last] as Uint8Array, bound) ? last - 1 : last;
    return first >= 0 && first + 1 < bounds.length ? this.#cover(first, -1, after, asOf) : undefined;
  }

  #cover(first: number, direction: 1 | -1, after: number, asOf: number): RangeDelete | undefined {
    let timestamp = this.newestAt(first, asOf);
    if (timestamp <= after) return undefined;
    let last = first;
    for (let steps = 1; steps < COVER_STEPS_MAX; steps += 1) {
      const next = last + direction;
      const newest = next >= 0 && next + 1 < this.bounds.length ? this.newestAt(next, asOf) : after;
      if (newest <= after) break;
      timestamp = Math.min(timestamp, newest);
      last = this.#reachOf(next, newest, direction);
    }
    const start = this.bounds[Math.min(first, last)] as Uint8Array;
    return { start, end: this.bounds[Math.max(first, last) + 1] as Uint8Array, timestamp };
  }

  /** Returns the last fragment, in a direction, under the node by which a range delete of `timestamp` covers a fragment. */
  #reachOf(fragment: number, timestamp: number, direction: 1 | -1): number {
    const leaves = this.nodes.length / 2;
    let node = fragment + leaves;
    let width = 1;
    for (; node > 1 && !has(this.nodes[node], timestamp); node >>= 1) width *= 2;
    return node * width - leaves + (direction === 1 ? width - 1 : 0);
  }
}

/** Returns the distinct bounds in ascending order, and where among them each range starts, and then, where each ends. */
function* boundsOf(ranges: readonly RangeDelete[]): Steps<{ bounds: Uint8Array[]; places: Uint32Array }> {
  const all = ranges.map(({ start }) => start).concat(ranges.map(({ end }) => end));
  const places = new Uint32Array(all.length);
  const bounds: Uint8Array[] = [];
  let last: Uint8Array | undefined;
  yield* eachInSteps(yield* sortKeysInSteps(all), (index) => {
    const bound = all[index] as Uint8Array;
    if (last === undefined || !equalBytes(last, bound)) bounds.push(bound);
    places[index] = bounds.length - 1;
    last = bound;
  });
  return { bounds, places };
}

function isAtOrBelow(bound: Uint8Array, keyBytes: Uint8Array, keyStart: number, keyEnd: number): boolean {
  return compareSlices(bound, 0, bound.length, keyBytes, keyStart, keyEnd) <= 0;
}

/** Returns the index of the last bound `<=` the key, or -1. */
function lastAtOrBelow(
  bounds: readonly Uint8Array[],
  keyBytes: Uint8Array,
  keyStart: number,
  keyEnd: number,
): number {
  let low = 0;
  let high = bounds.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (isAtOrBelow(bounds[middle] as Uint8Array, keyBytes, keyStart, keyEnd)) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

function has(timestamps: readonly number[] | undefined, timestamp: number): boolean {
  if (timestamps === undefined) return false;
  const above = firstAbove(timestamps, timestamp);
  return above > 0 && timestamps[above - 1] === timestamp;
}

/** Returns the index of the first timestamp above `value`. */
function firstAbove(timestamps: readonly number[], value: number): number {
  let low = 0;
  let high = timestamps.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((timestamps[middle] as number) <= value) low = middle + 1;
    else high = middle;
  }
  return low;
}
