/**
 * Sorting keys by their windows: the loops of `src/sort/sort-windows.ts`, which says what they are for.
 *
 *     [ counts, 16 KiB ] … [ starts | ends | windows, 64 bits each | bytes ]      before
 *                          [ order  | ties, 8 bits each ]                         after
 *
 * Invariants:
 * - Nothing is trusted: keys that are no slices of the bytes are refused. Up to 15 bytes behind these are read.
 */
import { windowOf } from './keys';
import { commonLength } from './memory';

/** By digit, within one pass: how many keys have it, then where the next of them goes. In place of the table of `lz4.ts`. */
const COUNTS: usize = 0;

/**
 * Sorts `count` keys, at least one, in `length` bytes; a pass takes the bits of `digitMask`, 12 at most. Returns how many leading bytes all
 * keys share, or -1 if one is refused.
 */
export function sortWindows(starts: usize, count: usize, length: usize, digitMask: u32): i32 {
  const ends = starts + 4 * count;
  const windows = ends + 4 * count;
  const bytes = windows + 8 * count;
  const first = bytes + load<u32>(starts);
  let shared = length;
  for (let key: usize = 0; key < count; key += 1) {
    const start = <usize>load<u32>(starts + 4 * key);
    const end = <usize>load<u32>(ends + 4 * key);
    if (start > end || end > length) return -1;
    shared = commonLength(first, bytes + start, min(shared, end - start));
  }
  let differing: u64 = 0;
  for (let key: usize = 0; key < count; key += 1) {
    const start = <usize>load<u32>(starts + 4 * key);
    const window = windowOf(bytes + start, <usize>load<u32>(ends + 4 * key) - start, shared);
    store<u64>(windows + 8 * key, window);
    store<u32>(starts + 4 * key, <u32>key);
    differing |= window ^ load<u64>(windows);
  }
  while (differing != 0) {
    const shift = ctz(differing);
    sortByDigit(starts, ends, windows, count, shift, <u32>(differing >> shift) & digitMask);
    memory.copy(starts, ends, 4 * count);
    differing &= ~((<u64>digitMask) << shift);
  }
  markTies(starts, ends, windows, count);
  return <i32>shared;
}

function sortByDigit(from: usize, to: usize, windows: usize, count: usize, shift: u64, mask: u32): void {
  memory.fill(COUNTS, 0, 4 * (mask + 1));
  for (let key: usize = 0; key < count; key += 1) {
    const counter = counterOf(windows + 8 * key, shift, mask);
    store<u32>(counter, load<u32>(counter) + 1);
  }
  // Only digits that consist of bits of the mask occur; these are they, ascending.
  let digit: u32 = 0;
  do {
    const keys = load<u32>(COUNTS + 4 * digit);
    store<u32>(COUNTS + 4 * digit, <u32>to);
    to += 4 * keys;
    digit = (digit - mask) & mask;
  } while (digit != 0);
  for (let position: usize = 0; position < count; position += 1) {
    const key = load<u32>(from + 4 * position);
    const counter = counterOf(windows + 8 * key, shift, mask);
    const at = load<u32>(counter);
    store<u32>(at, key);
    store<u32>(counter, at + 4);
  }
}

function counterOf(window: usize, shift: u64, mask: u32): usize {
  return COUNTS + 4 * (<u32>(load<u64>(window) >> shift) & mask);
}

function markTies(order: usize, ties: usize, windows: usize, count: usize): void {
  let before: u64 = 0;
  for (let position: usize = 0; position < count; position += 1) {
    const window = load<u64>(windows + 8 * load<u32>(order + 4 * position));
    store<u8>(ties + position, <u8>(position > 0 && window == before));
    before = window;
  }
}
