/**
 * A radix sort of keys by their windows: the eight bytes after what all of them share, zeros for those that a key does not have.
 *
 *     keys        user:000123  user:000007  user:000123
 *     shared      user:000                                       found once, left out
 *     windows     [ "123" ]    [ "007" ]    [ "123" ]
 *     order       1            0            2                    places in the input
 *     isTied      0            0            1
 *
 * A pass per 8 or 12 bits that differ among the windows. What fits one step is sorted in WebAssembly (`assembly/sort.ts`), all else here.
 *
 * Invariants:
 * - Stable, and the same either way.
 */
import type { Steps } from '@clortho/base';
import { scratchOf } from '../assembly/scratch.ts';
import { windowOf } from '../column/keys.ts';

/** Keys in one piece of memory: key i is `bytes[starts[i], ends[i])`. */
export interface KeySlices {
  readonly bytes: Uint8Array;
  readonly starts: Uint32Array;
  readonly ends: Uint32Array;
}

/** Keys in the order of their windows. */
export interface WindowOrder {
  /** Places in the input. */
  readonly order: Uint32Array;
  /** By position in the order: 1 where the window is that of the position before. */
  readonly isTied: Uint8Array;
  /** Where in the keys the windows end. */
  readonly known: number;
}

/** How many bits a pass sorts by, and from how many keys on it pays to count by more. */
const DIGIT_BITS_FEW = 8;
const DIGIT_BITS_MANY = 12;
const MANY_KEYS = 2048;
const WINDOW_BYTES = 8;
const HALF_BYTES = 4;
/** So many keys are sorted in one step, or compared with their neighbours, … */
const STEP_KEYS = 16_384;
/** … in so much of the scratch memory. */
const SCRATCH_BYTES_MAX = 2 * 1024 * 1024;
/** What lies between the keys is copied with them: more than this for each takes longer than WebAssembly saves. */
const COPIED_PER_KEY_MAX = 256;
/** The layout of `assembly/sort.ts`. */
const STARTS_AT = 4 * 2 ** DIGIT_BITS_MANY;
const BYTES_PER_KEY = 16;
const SLACK_BYTES = 16;

/** Sorts keys, at least one, which are borrowed until the last step. */
export function* sortWindows(keys: KeySlices): Steps<WindowOrder> {
  const sorted = sortWindowsAtOnce(keys) ?? (yield* sortWindowsInPasses(keys));
  yield;
  return sorted;
}

/** In WebAssembly; `undefined` without that, for too many keys or bytes, and for keys that are no slices of the bytes. */
export function sortWindowsAtOnce({ bytes, starts, ends }: KeySlices): WindowOrder | undefined {
  const count = starts.length;
  if (count > STEP_KEYS || ends.length !== count || bytes.length > COPIED_PER_KEY_MAX * count)
    return undefined;
  const bytesAt = STARTS_AT + BYTES_PER_KEY * count;
  const needed = bytesAt + bytes.length + SLACK_BYTES;
  const scratch = needed <= SCRATCH_BYTES_MAX ? scratchOf(needed) : undefined;
  if (scratch === undefined) return undefined;
  const numbers = new Uint32Array(scratch.bytes.buffer, STARTS_AT, 2 * count);
  numbers.set(starts);
  numbers.set(ends, count);
  scratch.bytes.set(bytes, bytesAt);
  const shared = scratch.functions.sortWindows(STARTS_AT, count, bytes.length, digitMaskFor(count));
  if (shared < 0) return undefined;
  const order = numbers.slice(0, count);
  const tiesAt = STARTS_AT + order.byteLength;
  return { order, isTied: scratch.bytes.slice(tiesAt, tiesAt + count), known: shared + WINDOW_BYTES };
}

/** Without WebAssembly, a pass in each step; a window is two numbers. */
export function* sortWindowsInPasses(keys: KeySlices): Steps<WindowOrder> {
  const words = wordsOfKeys(keys);
  const places = placesUpTo(keys.starts.length);
  const shared = sharedLength(keys, words, places);
  yield;
  const high = windowsAt(keys, words, shared);
  yield;
  const low = windowsAt(keys, words, shared + HALF_BYTES);
  yield;
  const order = yield* sortByWindows(places, [low, high]);
  const isTied = new Uint8Array(order.length);
  for (let from = 1; from < order.length; from += STEP_KEYS) {
    markTies(isTied, order, high, low, from);
    yield;
  }
  return { order, isTied, known: shared + WINDOW_BYTES };
}

/** Returns 0, 1, 2 … */
export function placesUpTo(count: number): Uint32Array {
  const places = new Uint32Array(count);
  for (let place = 0; place < count; place += 1) places[place] = place;
  return places;
}

function digitMaskFor(count: number): number {
  return 2 ** (count < MANY_KEYS ? DIGIT_BITS_FEW : DIGIT_BITS_MANY) - 1;
}

/** Returns the memory of keys for reading by words, a view. */
export function wordsOfKeys({ bytes }: KeySlices): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Returns how many leading bytes the keys at some places, at least one, have in common. */
export function sharedLength(
  { bytes, starts, ends }: KeySlices,
  words: DataView,
  places: Uint32Array,
): number {
  const first = starts[places[0] as number] as number;
  let length = (ends[places[0] as number] as number) - first;
  for (let at = 1; at < places.length && length > 0; at += 1) {
    const place = places[at] as number;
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
    windows[place] = start + HALF_BYTES <= end ? words.getInt32(start) : windowOf(bytes, start, end);
  }
  return windows;
}

/** Returns the order, stably sorted by windows, the least significant first; bits that are the same in all are skipped. */
function* sortByWindows(order: Uint32Array, all: readonly Int32Array[]): Steps<Uint32Array> {
  const mask = digitMaskFor(order.length);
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

function markTies(
  isTied: Uint8Array,
  order: Uint32Array,
  high: Int32Array,
  low: Int32Array,
  from: number,
): void {
  for (let at = from, end = Math.min(order.length, from + STEP_KEYS); at < end; at += 1) {
    const before = order[at - 1] as number;
    const place = order[at] as number;
    if (high[place] === high[before] && low[place] === low[before]) isTied[at] = 1;
  }
}
