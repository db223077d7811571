/**
 * Sorting keys: a radix sort of the eight bytes after what all keys share, then comparisons where those are equal.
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
import { compareSlices, concatBytes } from '@clortho/base';
import { windowOf } from '../column/keys.ts';

/** How many bits a pass sorts by, and from how many keys on it pays to count by more. */
const DIGIT_BITS_FEW = 8;
const DIGIT_BITS_MANY = 12;
const MANY_KEYS = 2048;
/** Below this many keys the passes cost more than comparisons. */
const RADIX_KEYS_MIN = 64;
const WINDOW_BYTES = 4;

/** Keys in one piece of memory: key i is `bytes[starts[i], ends[i])`. */
interface KeySlices {
  readonly bytes: Uint8Array;
  readonly starts: Uint32Array;
  readonly ends: Uint32Array;
}

/** Returns the places of the keys in ascending order. The keys are borrowed for the call. */
export function sortKeys(keys: readonly Uint8Array[]): Uint32Array {
  const starts = new Uint32Array(keys.length);
  const ends = new Uint32Array(keys.length);
  let end = 0;
  for (let place = 0; place < keys.length; place += 1) {
    starts[place] = end;
    end += (keys[place] as Uint8Array).length;
    ends[place] = end;
  }
  return sortKeySlices(concatBytes(keys), starts, ends);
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
  const keys: KeySlices = { bytes, starts, ends };
  const order = new Uint32Array(starts.length);
  for (let place = 0; place < order.length; place += 1) order[place] = place;
  if (order.length < RADIX_KEYS_MIN) {
    ties?.fill(1, 1);
    return sortByComparing(order, keys);
  }
  const words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const shared = sharedLength(keys, words);
  const high = windowsAt(keys, words, shared);
  const low = windowsAt(keys, words, shared + WINDOW_BYTES);
  const sorted = sortByWindows(order, [low, high]);
  sortTies(sorted, keys, high, low, shared + 2 * WINDOW_BYTES, ties);
  return sorted;
}

function sortByComparing(order: Uint32Array, { bytes, starts, ends }: KeySlices): Uint32Array {
  return order.sort(
    (left, right) =>
      compareSlices(
        bytes,
        starts[left] as number,
        ends[left] as number,
        bytes,
        starts[right] as number,
        ends[right] as number,
      ) || left - right,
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
function sortByWindows(order: Uint32Array, all: readonly Int32Array[]): Uint32Array {
  const mask = 2 ** (order.length < MANY_KEYS ? DIGIT_BITS_FEW : DIGIT_BITS_MANY) - 1;
  let from = order;
  let to: Uint32Array = new Uint32Array(order.length);
  for (const windows of all) {
    for (let bits = differingBits(windows); bits !== 0; [from, to] = [to, from]) {
      const shift = 31 - Math.clz32(bits & -bits);
      sortByDigit(from, to, windows, shift, (bits >>> shift) & mask);
      bits &= ~(mask << shift);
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

/** Sorts runs of equal windows by whole keys, unless all of a run are known to be equal. */
function sortTies(
  order: Uint32Array,
  keys: KeySlices,
  high: Int32Array,
  low: Int32Array,
  known: number,
  ties: Uint8Array | undefined,
): void {
  const { starts, ends } = keys;
  for (let start = 0; start < order.length; ) {
    const first = order[start] as number;
    const length = (ends[first] as number) - (starts[first] as number);
    let equal = length <= known;
    let end = start + 1;
    for (; end < order.length; end += 1) {
      const place = order[end] as number;
      if (high[place] !== high[first] || low[place] !== low[first]) break;
      if (ties !== undefined) ties[end] = 1;
      if ((ends[place] as number) - (starts[place] as number) !== length) equal = false;
    }
    if (end > start + 1 && !equal) sortByComparing(order.subarray(start, end), keys);
    start = end;
  }
}
