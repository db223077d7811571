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
 * - More keys take more steps, not longer ones.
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
/** A step of a pass has so many keys. So many are sorted in one step by WebAssembly, … */
export const STEP_KEYS = 16_384;
/** … in so much of the scratch memory. */
const SCRATCH_BYTES_MAX = 2 * 1024 * 1024;
/** What lies between the keys is copied with them: more than this for each takes longer than WebAssembly saves. */
const COPIED_PER_KEY_MAX = 256;
/** Where keys may share more bytes than this, a step compares fewer. */
const COMPARED_BYTES_PER_KEY = 64;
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

/** Without WebAssembly; a window is two numbers. */
export function* sortWindowsInPasses(keys: KeySlices): Steps<WindowOrder> {
  const words = wordsOfKeys(keys);
  const count = keys.starts.length;
  const places = new Uint32Array(count);
  let shared = Number.POSITIVE_INFINITY;
  const compare = (from: number, to: number): void => {
    for (let place = from; place < to; place += 1) places[place] = place;
    shared = sharedLength(keys, words, 0, places.subarray(from, to), shared);
  };
  const sharedMax = (keys.ends[0] as number) - (keys.starts[0] as number);
  yield* pass(count, compare, Math.ceil(STEP_KEYS / Math.max(1, sharedMax / COMPARED_BYTES_PER_KEY)));
  yield;
  const high: Windows = { values: new Int32Array(count), differingBits: 0 };
  const low: Windows = { values: new Int32Array(count), differingBits: 0 };
  yield* pass(count, (from, to) => {
    readWindows(high, keys, words, shared, from, to);
    readWindows(low, keys, words, shared + HALF_BYTES, from, to);
  });
  yield;
  const order = yield* sortByWindows(places, [low, high]);
  const isTied = new Uint8Array(count);
  yield* pass(count, (from, to) => markTies(isTied, order, high.values, low.values, from, to));
  return { order, isTied, known: shared + WINDOW_BYTES };
}

/** Goes through so many keys, `[from, to)` in each step. Those that fit one are done at once: it does not yield then. */
export function* pass(
  count: number,
  work: (from: number, to: number) => void,
  stepKeys: number = STEP_KEYS,
): Steps<void> {
  for (let from = 0; from < count; from += stepKeys) {
    work(from, Math.min(count, from + stepKeys));
    if (count > stepKeys) yield;
  }
}

function digitMaskFor(count: number): number {
  return 2 ** (count < MANY_KEYS ? DIGIT_BITS_FEW : DIGIT_BITS_MANY) - 1;
}

/** Returns the memory of keys for reading by words, a view. */
export function wordsOfKeys({ bytes }: KeySlices): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Returns how many leading bytes, `lengthMax` at most, the keys at some places have in common with that at the place `model`. */
export function sharedLength(
  { bytes, starts, ends }: KeySlices,
  words: DataView,
  model: number,
  places: Uint32Array,
  lengthMax: number = Number.POSITIVE_INFINITY,
): number {
  const first = starts[model] as number;
  let length = Math.min(lengthMax, (ends[model] as number) - first) >>> 0;
  for (let at = 0; at < places.length && length > 0; at += 1) {
    const place = places[at] as number;
    if (place === model) continue;
    const start = starts[place] as number;
    length = Math.min(length, (ends[place] as number) - start);
    let index = 0;
    while (index + 4 <= length && words.getInt32(start + index) === words.getInt32(first + index)) index += 4;
    while (index < length && bytes[start + index] === bytes[first + index]) index += 1;
    length = index;
  }
  return length;
}

/** One half of the windows of all keys. */
interface Windows {
  readonly values: Int32Array;
  /** Those that are not the same in all that were read. */
  differingBits: number;
}

/** Reads those of the keys `[from, to)`, which begin at an offset in each, after those of all keys before. */
function readWindows(
  windows: Windows,
  { bytes, starts, ends }: KeySlices,
  words: DataView,
  offset: number,
  from: number,
  to: number,
): void {
  const { values } = windows;
  let bits = windows.differingBits;
  for (let place = from; place < to; place += 1) {
    const start = (starts[place] as number) + offset;
    const end = ends[place] as number;
    const value = start + HALF_BYTES <= end ? words.getInt32(start) : windowOf(bytes, start, end);
    values[place] = value;
    bits |= value ^ (values[0] as number);
  }
  windows.differingBits = bits;
}

/** Returns the order, stably sorted by windows, the least significant first; bits that are the same in all are skipped. */
function* sortByWindows(order: Uint32Array, all: readonly Windows[]): Steps<Uint32Array> {
  const maskMax = digitMaskFor(order.length);
  let before = order;
  let after: Uint32Array = new Uint32Array(order.length);
  for (const { values, differingBits } of all) {
    for (let bits = differingBits; bits !== 0; [before, after] = [after, before]) {
      const shift = 31 - Math.clz32(bits & -bits);
      const digit: Digit = { values, shift, mask: (bits >>> shift) & maskMax };
      if (order.length <= STEP_KEYS) sortByDigit(digit, before, after);
      else yield* sortByDigitInSteps(digit, before, after);
      bits &= ~(maskMax << shift);
      yield;
    }
  }
  return before;
}

/** The bits of the windows that a pass sorts by. */
interface Digit {
  readonly values: Int32Array;
  readonly shift: number;
  readonly mask: number;
}

/** By digit, within one step: how many keys have it, then where the next of them goes. */
const sharedCounts = new Int32Array(2 ** DIGIT_BITS_MANY);

function sortByDigit(digit: Digit, before: Uint32Array, after: Uint32Array): void {
  const counts = sharedCounts.fill(0, 0, digit.mask + 1);
  countDigits(digit, counts, 0, before.length);
  countsToStarts(digit, counts);
  moveByDigit(digit, counts, before, after, 0, before.length);
}

function* sortByDigitInSteps(digit: Digit, before: Uint32Array, after: Uint32Array): Steps<void> {
  const counts = new Int32Array(digit.mask + 1);
  yield* pass(before.length, (from, to) => countDigits(digit, counts, from, to));
  countsToStarts(digit, counts);
  yield* pass(before.length, (from, to) => moveByDigit(digit, counts, before, after, from, to));
}

function countDigits({ values, shift, mask }: Digit, counts: Int32Array, from: number, to: number): void {
  for (let place = from; place < to; place += 1) {
    const digit = ((values[place] as number) >>> shift) & mask;
    counts[digit] = (counts[digit] as number) + 1;
  }
}

function countsToStarts({ mask }: Digit, counts: Int32Array): void {
  for (let digit = 0, start = 0; digit <= mask; digit += 1) {
    const count = counts[digit] as number;
    counts[digit] = start;
    start += count;
  }
}

function moveByDigit(
  { values, shift, mask }: Digit,
  counts: Int32Array,
  before: Uint32Array,
  after: Uint32Array,
  from: number,
  to: number,
): void {
  for (let index = from; index < to; index += 1) {
    const place = before[index] as number;
    const digit = ((values[place] as number) >>> shift) & mask;
    const at = counts[digit] as number;
    after[at] = place;
    counts[digit] = at + 1;
  }
}

function markTies(
  isTied: Uint8Array,
  order: Uint32Array,
  high: Int32Array,
  low: Int32Array,
  from: number,
  to: number,
): void {
  for (let at = Math.max(1, from); at < to; at += 1) {
    const before = order[at - 1] as number;
    const place = order[at] as number;
    if (high[place] === high[before] && low[place] === low[before]) isTied[at] = 1;
  }
}
