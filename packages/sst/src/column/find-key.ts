/** Finding one key in a key column as it is stored (see keys.ts), without expanding any. */
import { type Section, takeBytes } from '../section.ts';
import { integerAt, sumOf } from './integers.ts';
import { BUNDLE_ROWS, decodeKeyLengths } from './keys.ts';

/**
 * Passes over a column of `count` keys, and returns the rows `[first, end)` that have `key`: none if they are equal.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT`.
 */
export function findKey(
  section: Section,
  count: number,
  keyBytesMax: number,
  key: Uint8Array,
): [first: number, end: number] {
  const { shared, bundleLengths, suffixLengths } = decodeKeyLengths(section, count, keyBytesMax);
  const bundles = Math.ceil(count / BUNDLE_ROWS);
  const { bytes } = section;
  let at = takeBytes(section, shared + sumOf(bundleLengths, 0, bundles) + sumOf(suffixLengths, 0, count));
  if (!hasPart(key, 0, bytes, at, shared)) return [0, 0];
  at += shared;
  let first = -1;
  for (let bundle = 0; bundle < bundles; bundle += 1) {
    const from = bundle * BUNDLE_ROWS;
    const to = Math.min(from + BUNDLE_ROWS, count);
    const bundleLength = integerAt(bundleLengths, bundle) | 0;
    const prefix = shared + bundleLength;
    const hasPrefix = hasPart(key, shared, bytes, at, bundleLength);
    at += bundleLength;
    if (!hasPrefix) {
      if (first >= 0) return [first, from];
      at += sumOf(suffixLengths, from, to);
      continue;
    }
    for (let row = from; row < to; row += 1) {
      const suffix = integerAt(suffixLengths, row) | 0;
      if (suffix === 0 && row > from) continue; // The key of the row before.
      const isKey = prefix + suffix === key.length && hasPart(key, prefix, bytes, at, suffix);
      if (first >= 0 && !isKey) return [first, row];
      if (first < 0 && isKey) first = row;
      at += suffix;
    }
  }
  return first < 0 ? [0, 0] : [first, count];
}

/** Tells whether `key` has, from `start` on, the `length` bytes that begin at `at`. From the end, where neighbours differ. */
function hasPart(key: Uint8Array, start: number, bytes: Uint8Array, at: number, length: number): boolean {
  if (start + length > key.length) return false;
  for (let index = length - 1; index >= 0; index -= 1)
    if (key[start + index] !== bytes[at + index]) return false;
  return true;
}
