/**
 * Sorting keys: a radix sort of the eight bytes after what all keys share. Many that are equal in those are sorted in the same way again,
 * as the keys of one tenant or one day are; few are compared.
 *
 *     keys        user:000123  user:000007  user:000123
 *     shared      user:000                                       found once, left out
 *     windows     [ "123" ]    [ "007" ]    [ "123" ]            two 32-bit numbers each
 *     order       1            0            2                    places in the input, stable
 *
 * A pass per 8 or 12 bits that differ among the windows, over arrays of numbers: 0.1 µs per key where comparing byte strings
 * takes 1.5 µs.
 *
 * Invariants:
 * - Stable: of equal keys the one that came first stays first.
 */
import { allSteps, compareSlices, eachInSteps, type Steps } from '@clortho/base';
import { windowOf } from '../column/keys.ts';

/** How many bits a pass sorts by, and from how many keys on it pays to count by more. */
const DIGIT_BITS_FEW = 8;
const DIGIT_BITS_MANY = 12;
const MANY_KEYS = 2048;
/** Below this many keys the passes cost more than comparisons. */
const RADIX_KEYS_MIN = 64;
/** Up to so many are inserted one by one. */
const INSERTED_KEYS_MAX = 12;
const WINDOW_BYTES = 4;
/** After so many sorts within each other keys are compared: each may have parted only a few from the rest. */
const DEPTH_MAX = 8;
/** So many neighbours are looked at in one step; one that has to be compared counts as so many more. */
const STEP_KEYS = 16_384;
const COMPARED_WORK = 8;

/** Keys in one piece of memory: key i is `bytes[starts[i], ends[i])`. */
interface KeySlices {
  readonly bytes: Uint8Array;
  readonly starts: Uint32Array;
  readonly ends: Uint32Array;
}

/** The eight bytes of each key before `end`, as two numbers; missing ones are zeros. */
interface Windows {
  readonly high: Int32Array;
  readonly low: Int32Array;
  readonly end: number;
}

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

/** As {@link sortKeySlices}, a pass in each step; all is borrowed until the last. */
export function sortKeySlicesInSteps(
  bytes: Uint8Array,
  starts: Uint32Array,
  ends: Uint32Array,
  ties?: Uint8Array,
): Steps<Uint32Array> {
  return sorted({ bytes, starts, ends }, ties, 1);
}

function* sorted(keys: KeySlices, ties: Uint8Array | undefined, depth: number): Steps<Uint32Array> {
  const { bytes } = keys;
  const places = placesUpTo(keys.starts.length);
  if (places.length < RADIX_KEYS_MIN || depth > DEPTH_MAX) {
    ties?.fill(1, 1);
    return sortByComparing(places, keys);
  }
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const shared = sharedLength(keys, words);
  yield;
  const high = windowsAt(keys, words, shared);
  yield;
  const low = windowsAt(keys, words, shared + WINDOW_BYTES);
  yield;
  const order = yield* sortByWindows(places, [low, high]);
  const windows: Windows = { high, low, end: shared + 2 * WINDOW_BYTES };
  for (let start = 0; start < order.length; ) {
    const long: Uint32Array[] = [];
    start = sortTies(order, start, keys, windows, ties, long);
    for (const run of long) reorder(run, yield* sorted(keysAt(keys, run), undefined, depth + 1));
    yield;
  }
  return order;
}

function placesUpTo(count: number): Uint32Array {
  const places = new Uint32Array(count);
  for (let place = 0; place < count; place += 1) places[place] = place;
  return places;
}

function keysAt({ bytes, starts, ends }: KeySlices, places: Uint32Array): KeySlices {
  const some = { bytes, starts: new Uint32Array(places.length), ends: new Uint32Array(places.length) };
  for (let at = 0; at < places.length; at += 1) {
    some.starts[at] = starts[places[at] as number] as number;
    some.ends[at] = ends[places[at] as number] as number;
  }
  return some;
}

/** Brings `places` into an order of their positions, which is used up. */
function reorder(places: Uint32Array, order: Uint32Array): void {
  for (let at = 0; at < order.length; at += 1) order[at] = places[order[at] as number] as number;
  places.set(order);
}

/** Sorts places that ascend. */
function sortByComparing(order: Uint32Array, keys: KeySlices): Uint32Array {
  if (order.length > INSERTED_KEYS_MAX)
    return order.sort((left, right) => compareAt(keys, left, right) || left - right);
  for (let next = 1; next < order.length; next += 1) {
    const place = order[next] as number;
    let at = next;
    for (; at > 0 && compareAt(keys, order[at - 1] as number, place) > 0; at -= 1)
      order[at] = order[at - 1] as number;
    order[at] = place;
  }
  return order;
}

function compareAt({ bytes, starts, ends }: KeySlices, left: number, right: number): number {
  return compareSlices(
    bytes,
    starts[left] as number,
    ends[left] as number,
    bytes,
    starts[right] as number,
    ends[right] as number,
  );
}

/** Returns how many leading bytes all keys have in common. */
function sharedLength({ bytes, starts, ends }: KeySlices, words: DataView): number {
  const first = starts[0] as number;
  let length = (ends[0] as number) - first;
  for (let place = 1; place < starts.length && length > 0; place += 1) {
    const start = starts[place] as number;
    length = Math.min(length, (ends[place] as number) - start);
    let index = 0;
    while (index + 4 <= length && words.getInt32(start + index) === words.getInt32(first + index)) index += 4;
    while (index < length && bytes[start + index] === bytes[first + index]) index += 1;
    length = index;
  }
  return length;
}

function windowsAt({ bytes, starts, ends }: KeySlices, words: DataView, from: number): Int32Array {
  const windows = new Int32Array(starts.length);
  for (let place = 0; place < windows.length; place += 1) {
    const start = (starts[place] as number) + from;
    const end = ends[place] as number;
    windows[place] = start + WINDOW_BYTES <= end ? words.getInt32(start) : windowOf(bytes, start, end);
  }
  return windows;
}

/** Returns the order, stably sorted by windows, the least significant first; bits that are the same in all are skipped. */
function* sortByWindows(order: Uint32Array, all: readonly Int32Array[]): Steps<Uint32Array> {
  const mask = 2 ** (order.length < MANY_KEYS ? DIGIT_BITS_FEW : DIGIT_BITS_MANY) - 1;
  let from = order;
  let to: Uint32Array = new Uint32Array(order.length);
  for (const windows of all) {
    for (let bits = differingBits(windows); bits !== 0; [from, to] = [to, from]) {
      const shift = 31 - Math.clz32(bits & -bits);
      sortByDigit(from, to, windows, shift, (bits >>> shift) & mask);
      bits &= ~(mask << shift);
      yield;
    }
  }
  return from;
}

function differingBits(windows: Int32Array): number {
  const first = windows[0] as number;
  let bits = 0;
  for (let place = 1; place < windows.length; place += 1) bits |= (windows[place] as number) ^ first;
  return bits;
}

/** By digit, within one pass: how many keys have it, then where the next of them goes. */
const counts = new Int32Array(2 ** DIGIT_BITS_MANY);

function sortByDigit(
  from: Uint32Array,
  to: Uint32Array,
  windows: Int32Array,
  shift: number,
  mask: number,
): void {
  counts.fill(0, 0, mask + 1);
  for (let place = 0; place < windows.length; place += 1) {
    const digit = ((windows[place] as number) >>> shift) & mask;
    counts[digit] = (counts[digit] as number) + 1;
  }
  for (let digit = 0, start = 0; digit <= mask; digit += 1) {
    const count = counts[digit] as number;
    counts[digit] = start;
    start += count;
  }
  for (let index = 0; index < from.length; index += 1) {
    const place = from[index] as number;
    const digit = ((windows[place] as number) >>> shift) & mask;
    const at = counts[digit] as number;
    to[at] = place;
    counts[digit] = at + 1;
  }
}

/**
 * Goes through some runs of equal windows, from the position `from` on, and returns where it stopped. Of those whose keys may differ, it sorts
 * the short ones and adds the others to `long`.
 */
function sortTies(
  order: Uint32Array,
  from: number,
  keys: KeySlices,
  { high, low, end: known }: Windows,
  ties: Uint8Array | undefined,
  long: Uint32Array[],
): number {
  const { starts, ends } = keys;
  let start = from;
  for (let work = 0; start < order.length && work < STEP_KEYS; ) {
    const first = order[start] as number;
    let end = start + 1;
    for (; end < order.length; end += 1) {
      const place = order[end] as number;
      if (high[place] !== high[first] || low[place] !== low[first]) break;
    }
    work += end - start;
    if (end > start + 1) {
      ties?.fill(1, start + 1, end);
      const run = order.subarray(start, end);
      const length = (ends[first] as number) - (starts[first] as number);
      const areEqual = length <= known && haveLength(keys, run, length);
      if (!areEqual && run.length >= RADIX_KEYS_MIN) long.push(run);
      else if (!areEqual) {
        sortByComparing(run, keys);
        work += COMPARED_WORK * run.length;
      }
    }
    start = end;
  }
  return start;
}

function haveLength({ starts, ends }: KeySlices, places: Uint32Array, length: number): boolean {
  for (let at = 0; at < places.length; at += 1) {
    const place = places[at] as number;
    if ((ends[place] as number) - (starts[place] as number) !== length) return false;
  }
  return true;
}
