/**
 * Sorting keys: by the eight bytes after what all of them share (`sort-windows.ts`). Many that are equal in those are sorted in the same way again,
 * as the keys of one tenant or one day are; few are compared, after what they share.
 *
 * Invariants:
 * - Stable: of equal keys the one that came first stays first.
 */
import { allSteps, compareSlices, eachInSteps, type Steps, sortedInSteps } from '@clortho/base';
import {
  type KeySlices,
  pass,
  STEP_KEYS,
  sharedLength,
  sortWindows,
  type WindowOrder,
  wordsOfKeys,
} from './sort-windows.ts';

/** Below this many keys the passes cost more than comparisons. */
const RADIX_KEYS_MIN = 64;
/** Up to so many are inserted one by one. */
const INSERTED_KEYS_MAX = 12;
/** After so many sorts within each other keys are compared: each may have parted only a few from the rest. */
const DEPTH_MAX = 8;
/** Among the keys of a step, one that has to be compared counts as so many more. */
const COMPARED_WORK = 8;

/** Returns the places of the keys in ascending order. The keys are borrowed for the call. */
export function sortKeys(keys: readonly Uint8Array[]): Uint32Array {
  return allSteps(sortKeysInSteps(keys));
}

/** As {@link sortKeys}, in steps; the keys are borrowed until the last. */
export function* sortKeysInSteps(keys: readonly Uint8Array[]): Steps<Uint32Array> {
  const starts = new Uint32Array(keys.length);
  const ends = new Uint32Array(keys.length);
  let end = 0;
  yield* eachInSteps(keys, (key, place) => {
    starts[place] = end;
    end += key.length;
    ends[place] = end;
  });
  const bytes = new Uint8Array(end);
  yield* eachInSteps(keys, (key, place) => bytes.set(key, starts[place]));
  return yield* sortKeySlicesInSteps(bytes, starts, ends);
}

/**
 * Returns the places of the keys `bytes[starts[i], ends[i])` in ascending order. `starts` and `ends` have as many elements as
 * there are keys; all of it is borrowed for the call. In `ties`, as long, those positions of the result are set to 1 whose key may be that of the
 * position before: the others need not be compared.
 */
export function sortKeySlices(
  bytes: Uint8Array,
  starts: Uint32Array,
  ends: Uint32Array,
  ties?: Uint8Array,
): Uint32Array {
  return allSteps(sortKeySlicesInSteps(bytes, starts, ends, ties));
}

/** As {@link sortKeySlices}, in steps of some thousand keys, but that a run of equal ones is passed over in one; all is borrowed until the last. */
export function sortKeySlicesInSteps(
  bytes: Uint8Array,
  starts: Uint32Array,
  ends: Uint32Array,
  ties?: Uint8Array,
): Steps<Uint32Array> {
  return sorted({ bytes, starts, ends }, ties, 1);
}

function* sorted(keys: KeySlices, ties: Uint8Array | undefined, depth: number): Steps<Uint32Array> {
  const count = keys.starts.length;
  if (count < RADIX_KEYS_MIN || depth > DEPTH_MAX) {
    ties?.fill(1, 1);
    return count < RADIX_KEYS_MIN
      ? sortByComparing(placesUpTo(count), keys, 0)
      : yield* sortManyByComparing(keys);
  }
  const windows = yield* sortWindows(keys);
  const { order } = windows;
  for (let start = 0; start < order.length;) {
    const long: Uint32Array[] = [];
    start = sortTies(windows, start, keys, ties, long);
    for (const run of long) yield* sortRun(run, keys, depth + 1);
    yield;
  }
  return order;
}

/** Sorts places that ascend, by a sort of their own. */
function* sortRun(places: Uint32Array, { bytes, starts, ends }: KeySlices, depth: number): Steps<void> {
  const count = places.length;
  const some = { bytes, starts: new Uint32Array(count), ends: new Uint32Array(count) };
  yield* pass(count, (from, to) => {
    for (let at = from; at < to; at += 1) {
      some.starts[at] = starts[places[at] as number] as number;
      some.ends[at] = ends[places[at] as number] as number;
    }
  });
  const order = yield* sorted(some, undefined, depth);
  yield* pass(count, (from, to) => {
    for (let at = from; at < to; at += 1) order[at] = places[order[at] as number] as number;
  });
  places.set(order);
}

/** Returns 0, 1, 2 … */
function placesUpTo(count: number): Uint32Array {
  const places = new Uint32Array(count);
  for (let place = 0; place < count; place += 1) places[place] = place;
  return places;
}

function* sortManyByComparing(keys: KeySlices): Steps<Uint32Array> {
  const places: number[] = [];
  yield* eachInSteps(keys.starts, (_, place) => places.push(place));
  return new Uint32Array(yield* sortedInSteps(places, (left, right) => compareAt(keys, 0, left, right)));
}

/** Sorts places that ascend, whose keys begin with so many `shared` bytes. */
function sortByComparing(order: Uint32Array, keys: KeySlices, shared: number): Uint32Array {
  if (order.length > INSERTED_KEYS_MAX)
    return order.sort((left, right) => compareAt(keys, shared, left, right) || left - right);
  for (let next = 1; next < order.length; next += 1) {
    const place = order[next] as number;
    let at = next;
    for (; at > 0 && compareAt(keys, shared, order[at - 1] as number, place) > 0; at -= 1)
      order[at] = order[at - 1] as number;
    order[at] = place;
  }
  return order;
}

function compareAt({ bytes, starts, ends }: KeySlices, shared: number, left: number, right: number): number {
  return compareSlices(
    bytes,
    (starts[left] as number) + shared,
    ends[left] as number,
    bytes,
    (starts[right] as number) + shared,
    ends[right] as number,
  );
}

/**
 * Goes through some runs of equal windows, from the position `from` on, and returns where it stopped. Of those whose keys may differ, it sorts
 * the short ones and adds the others to `long`.
 */
function sortTies(
  { order, isTied, known }: WindowOrder,
  from: number,
  keys: KeySlices,
  ties: Uint8Array | undefined,
  long: Uint32Array[],
): number {
  const words = wordsOfKeys(keys);
  let end = from;
  for (let work = 0; work < STEP_KEYS;) {
    const second = isTied.indexOf(1, end);
    if (second < 0) return order.length;
    for (end = second + 1; end < order.length && isTied[end] === 1;) end += 1;
    ties?.fill(1, second, end);
    const run = order.subarray(second - 1, end);
    const first = run[0] as number;
    const length = (keys.ends[first] as number) - (keys.starts[first] as number);
    work += run.length;
    if (length <= known && haveLength(keys, run, length)) continue;
    if (run.length >= RADIX_KEYS_MIN) long.push(run);
    else {
      sortByComparing(run, keys, sharedLength(keys, words, first, run));
      work += COMPARED_WORK * run.length;
    }
  }
  return end;
}

function haveLength({ starts, ends }: KeySlices, places: Uint32Array, length: number): boolean {
  for (let at = 0; at < places.length; at += 1) {
    const place = places[at] as number;
    if ((ends[place] as number) - (starts[place] as number) !== length) return false;
  }
  return true;
}
