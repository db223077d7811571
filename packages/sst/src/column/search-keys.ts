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
  let low = countBelow(table, 0, ROW_NUMBERS, rows, window);
  // Rows of one window are told apart by whole keys: so far, then, among twice as many, until one is beyond.
  let high = rows;
  for (let step = 1; low + step <= rows; step *= 2) {
    const last = low + step - 1;
    if (
      table[last * ROW_NUMBERS] === window &&
      comesBefore(keys, timestamps, last, key, timestamp, inclusive)
    ) {
      low = last + 1;
    } else {
      high = last;
      break;
    }
  }
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (comesBefore(keys, timestamps, middle, key, timestamp, inclusive)) low = middle + 1;
    else high = middle;
  }
  return low;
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

/** Tells whether a row, whose key has the shared bytes as `key` does, comes before the place. */
function comesBefore(
  keys: Keys,
  timestamps: Integers,
  row: number,
  key: Uint8Array,
  timestamp: number,
  inclusive: boolean,
): boolean {
  const { keyBytes, table, shared } = keys;
  const at = row * ROW_NUMBERS;
  const start = (table[at + KEY_START] as number) + shared;
  const end = table[at + ROW_NUMBERS + KEY_START] as number;
  const order = compareSlices(keyBytes, start, end, key, shared, key.length);
  if (order !== 0) return order < 0;
  // The place before all versions needs no look at their timestamps.
  if (timestamp === Number.POSITIVE_INFINITY) return false;
  const later = timestamp - integerAt(timestamps, row);
  return later < 0 || (inclusive && later === 0);
}
