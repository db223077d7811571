/**
 * The range deletes of a merge, for keys that ascend: the segment tree of `src/reader/range-delete-index.ts`, as `src/merge/flat-range-deletes.ts` lays it out.
 *
 * Invariants:
 * - A row that is newer than all that cover its key costs one comparison.
 */
import { compareKeys } from './keys';
import { NUMBER_MAX, Row } from './row';

let timestamps: usize = 0;
let nodeStarts: usize = 0;
let boundStarts: usize = 0;
let boundBytes: usize = 0;
let bounds: usize = 0;
/** How many bounds are at or below the key. */
let passed: usize = 0;
/** The node of its fragment, or 0; and the newest timestamp over that. */
let leaf: usize = 0;
let newest: i64 = 0;

/** Takes those of a merge that has begun, which lie at `at`. Without any there are no bounds. */
export function beginRangeDeletes(at: usize, timestampCount: usize, boundCount: usize): void {
  bounds = boundCount;
  timestamps = at;
  nodeStarts = timestamps + 8 * timestampCount;
  boundStarts = nodeStarts + 4 * (2 * bounds - 1);
  boundBytes = boundStarts + 4 * (bounds + 1);
  passed = 0;
  newest = i64.MIN_VALUE;
}

/** Moves on to the key of a row. */
export function locate(row: Row): void {
  const before = passed;
  for (; passed < bounds; passed += 1) {
    const start = load<usize>(boundStarts + 4 * passed);
    const length = load<usize>(boundStarts + 4 * passed, 4) - start;
    if (compareKeys(row.key, row.keyLength, boundBytes + start, length, 0) < 0) break;
  }
  if (passed == before) return;
  leaf = passed == bounds ? 0 : bounds + passed - 2;
  newest = i64.MIN_VALUE;
  for (let node = leaf; node > 0; node >>= 1)
    if (startOf(node) < startOf(node + 1)) newest = max(newest, timestampAt(startOf(node + 1) - 1));
}

/** Returns when a version of that key is deleted: at the oldest timestamp above its own, or never. */
export function deletedAt(timestamp: i64): i64 {
  if (timestamp >= newest) return NUMBER_MAX;
  let oldest = newest;
  for (let node = leaf; node > 0; node >>= 1) {
    for (let low = startOf(node), high = startOf(node + 1); low < high;) {
      const middle = (low + high) >> 1;
      if (timestampAt(middle) <= timestamp) low = middle + 1;
      else {
        high = middle;
        oldest = min(oldest, timestampAt(middle));
      }
    }
  }
  return oldest;
}

function startOf(node: usize): usize {
  return load<usize>(nodeStarts + 4 * node);
}

function timestampAt(index: usize): i64 {
  return <i64>load<f64>(timestamps + 8 * index);
}
