/**
 * Binary search in sorted rows: keys ascending, timestamps descending within a key.
 *
 * What all keys share is compared once; then most probes compare one number, the four bytes after that
 * ({@link Keys.table}), and touch the keys themselves only where those are equal.
 */
import { compareSlices } from '@clortho/base';
import { type Integers, integerAt } from './integers.ts';
import { type Keys, ROW_TABLE, windowOf } from './keys.ts';

const { FENCE_ROWS, KEY_START, ROW_NUMBERS } = ROW_TABLE;

/**
 * Returns how many rows come before the place (key, timestamp), the row at that very place counting if `inclusive`.
 * A timestamp of `Infinity` is a place before all versions of the key, `-Infinity` one after them.
 */
export function countBefore(
  keys: Keys,
  timestamps: Integers,
  key: Uint8Array,
  timestamp: number,
  inclusive: boolean,
): number {
  const { keyBytes, table, shared, rows } = keys;
  const length = key.length;
  const base = table[KEY_START] as number;
  const stem = compareSlices(key, 0, length < shared ? length : shared, keyBytes, base, base + shared);
  if (stem !== 0) return stem < 0 ? 0 : rows;
  const window = windowOf(key, shared, length);
  const first = countBelow(table, 0, ROW_NUMBERS, rows, window);
  if (first === rows || table[first * ROW_NUMBERS] !== window) return first;
  return countAmongAlike(keys, timestamps, first, key, timestamp, inclusive);
}

/**
 * Returns the one row that is the first of `key` as a rule: the first whose window is not below the key's, or the last of all. It
 * is that row if it has the key. Takes half as many places of memory to wait for, one after the other, as {@link countBefore}.
 */
export function likelyRowOf(keys: Keys, key: Uint8Array): number {
  const { table, shared, rows } = keys;
  const window = windowOf(key, shared, key.length);
  const fence = countBelow(table, (rows + 1) * ROW_NUMBERS, 1, Math.ceil(rows / FENCE_ROWS), window);
  const first = Math.max(0, fence - 1) * FENCE_ROWS;
  const end = Math.min(first + FENCE_ROWS, rows);
  // All are looked at: what does not depend on each other is fetched at the same time.
  let row = first;
  for (let at = first; at < end; at += 1) row += Number((table[at * ROW_NUMBERS] as number) < window);
  return Math.min(row, rows - 1);
}

/**
 * Returns how many of `count` rows, from `row` on in a direction, have keys that are short of `bytes[start, stop)`: below it forwards, above it backwards. Takes
 * 2 log n comparisons for n of them, and looks at no row that is much further on.
 */
export function countShortOf(
  { keyBytes, table, shared }: Keys,
  row: number,
  count: number,
  direction: 1 | -1,
  bytes: Uint8Array,
  start: number,
  stop: number,
): number {
  const own = (table[row * ROW_NUMBERS + KEY_START] as number) | 0;
  const stem = compareSlices(keyBytes, own, own + shared, bytes, start, Math.min(stop, start + shared));
  if (stem !== 0) return stem < 0 === direction > 0 ? count : 0;
  const window = windowOf(bytes, start + shared, stop);
  let low = 0;
  let high = count;
  while (low < high) {
    const probe = Math.min(2 * low, (low + high) >>> 1);
    const at = (row + direction * probe) * ROW_NUMBERS;
    let order = (table[at] as number) - window;
    if (order === 0) {
      const rest = ((table[at + KEY_START] as number) | 0) + shared;
      const end = (table[at + ROW_NUMBERS + KEY_START] as number) | 0;
      order = compareSlices(keyBytes, rest, end, bytes, start + shared, stop);
    }
    if (direction > 0 ? order < 0 : order > 0) low = probe + 1;
    else high = probe;
  }
  return low;
}

/** Tells whether a row has `key`. */
export function hasKeyAt({ keyBytes, table }: Keys, row: number, key: Uint8Array): boolean {
  const at = row * ROW_NUMBERS + KEY_START;
  const start = (table[at] as number) | 0;
  const length = key.length;
  if (((table[at + ROW_NUMBERS] as number) | 0) - start !== length) return false;
  for (let index = length - 1; index >= 0; index -= 1)
    if (keyBytes[start + index] !== key[index]) return false;
  return true;
}

/** Returns how many of `count` ascending windows, `stride` apart from `start` on, are below `window`. */
function countBelow(
  table: Uint32Array,
  start: number,
  stride: number,
  count: number,
  window: number,
): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((table[start + middle * stride] as number) < window) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * {@link countBefore}, where the rows from `first` on have the window of the key; as a rule that one decides. What the key has in common with
 * the rows at both ends of the bisection is not compared again (Manber and Myers, "Suffix arrays", 1993): paths are alike for long.
 */
function countAmongAlike(
  keys: Keys,
  timestamps: Integers,
  first: number,
  key: Uint8Array,
  timestamp: number,
  inclusive: boolean,
): number {
  const { keyBytes, table, shared, rows } = keys;
  let low = first;
  let high = rows;
  let sharedLow = shared;
  let sharedHigh = shared;
  for (let row = first; low < high; row = (low + high) >>> 1) {
    const start = (table[row * ROW_NUMBERS + KEY_START] as number) | 0;
    const length = ((table[(row + 1) * ROW_NUMBERS + KEY_START] as number) | 0) - start;
    const most = Math.min(length, key.length);
    let same = Math.min(sharedLow, sharedHigh);
    while (same < most && keyBytes[start + same] === key[same]) same += 1;
    const order =
      same < most ? (keyBytes[start + same] as number) - (key[same] as number) : length - key.length;
    if (order < 0 || (order === 0 && isNewer(timestamps, row, timestamp, inclusive))) {
      low = row + 1;
      sharedLow = same;
      if (row === first) high = endOfWindow(keys, first);
    } else {
      high = row;
      sharedHigh = same;
    }
  }
  return low;
}

/** Returns the first row after `row` that has another window; `rows` if there is none. */
function endOfWindow({ table, rows }: Keys, row: number): number {
  const window = table[row * ROW_NUMBERS] as number;
  let count = 1;
  while (row + count < rows && table[(row + count) * ROW_NUMBERS] === window) count *= 2;
  return row + countBelow(table, row * ROW_NUMBERS, ROW_NUMBERS, Math.min(count, rows - row), window + 1);
}

/** Tells whether a version comes before the place of a timestamp. */
function isNewer(timestamps: Integers, row: number, timestamp: number, inclusive: boolean): boolean {
  // The place before all versions needs no look at their timestamps.
  if (timestamp === Number.POSITIVE_INFINITY) return false;
  const later = timestamp - integerAt(timestamps, row);
  return later < 0 || (inclusive && later === 0);
}
