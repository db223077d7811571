/** Keys: their order, and the key column of a block, as `src/column/keys.ts` specifies it. */
import { writeColumn } from './column';
import { commonLength, copyOver } from './memory';

/** Rows that share a bundle prefix. */
export const BUNDLE_ROWS: usize = 16;

/** Orders two keys that have their first `known` bytes in common: below 0, 0, above 0. */
export function compareKeys(
  left: usize,
  leftLength: usize,
  right: usize,
  rightLength: usize,
  known: usize,
): i32 {
  const common = min(leftLength, rightLength);
  const at = known + commonLength(left + known, right + known, common - known);
  if (at < common) return <i32>load<u8>(left + at) - <i32>load<u8>(right + at);
  return <i32>leftLength - <i32>rightLength;
}

/** Returns the 8 bytes of a key from `known` on as a big-endian number, zeros for those that it does not have. */
export function windowOf(key: usize, length: usize, known: usize): u64 {
  const rest = length - known;
  if (rest == 0) return 0;
  const word = bswap(load<u64>(key + known));
  return rest >= 8 ? word : word & (~(<u64>0) << (<u64>(64 - 8 * rest)));
}

/**
 * Writes the key column of `count` keys, at least one, to `to`; key i is at `[keys + offsets[i], keys + offsets[i + 1])`. `numbers` has
 * room for twice as many integers. Unless they `mayRepeat`, all differ. Returns where it ends.
 */
export function writeKeys(
  to: usize,
  keys: usize,
  offsets: usize,
  count: usize,
  numbers: usize,
  mayRepeat: bool,
): usize {
  const bundles = (count + BUNDLE_ROWS - 1) / BUNDLE_ROWS;
  const suffixes = numbers + 8 * bundles;
  const shared = sharedLength(keys, offsets, 0, count - 1);
  for (let bundle: usize = 0; bundle < bundles; bundle += 1) {
    const first = bundle * BUNDLE_ROWS;
    const end = min(first + BUNDLE_ROWS, count);
    const prefix = sharedLength(keys, offsets, first, end - 1);
    store<i64>(numbers + 8 * bundle, prefix - shared);
    for (let row = first; row < end; row += 1) {
      const isRepeated = mayRepeat && row > first && isRepeat(keys, offsets, row);
      store<i64>(suffixes + 8 * row, isRepeated ? 0 : lengthAt(offsets, row) - prefix);
    }
  }
  let at = writeColumn(writeVarint(to, shared), numbers, bundles);
  at = writeColumn(at, suffixes, count);
  memory.copy(at, keys, shared);
  at += shared;
  for (let bundle: usize = 0; bundle < bundles; bundle += 1) {
    const first = bundle * BUNDLE_ROWS;
    const end = min(first + BUNDLE_ROWS, count);
    const prefix = <usize>load<i64>(numbers + 8 * bundle);
    at = writeBytes(at, keys + offsetAt(offsets, first) + shared, prefix);
    for (let row = first; row < end; row += 1) {
      const suffix = <usize>load<i64>(suffixes + 8 * row);
      at = writeBytes(at, keys + offsetAt(offsets, row + 1) - suffix, suffix);
    }
  }
  return at;
}

/** Writes a varint: seven bits a byte, the lowest first. Returns where it ends. */
export function writeVarint(to: usize, value: usize): usize {
  for (; value >= 0x80; value >>= 7) store<u8>(to++, <u8>(value | 0x80));
  store<u8>(to++, <u8>value);
  return to;
}

/** Copies as {@link copyOver} does. Returns where the bytes end. */
function writeBytes(to: usize, from: usize, length: usize): usize {
  copyOver(from, to, to + length);
  return to + length;
}

function offsetAt(offsets: usize, row: usize): usize {
  return load<u32>(offsets + 4 * row);
}

function lengthAt(offsets: usize, row: usize): usize {
  return offsetAt(offsets, row + 1) - offsetAt(offsets, row);
}

/** Returns how many leading bytes the keys of two rows have in common; for sorted keys, all between as well. */
export function sharedLength(keys: usize, offsets: usize, first: usize, last: usize): usize {
  const most = min(lengthAt(offsets, first), lengthAt(offsets, last));
  return commonLength(keys + offsetAt(offsets, first), keys + offsetAt(offsets, last), most);
}

/** Tells whether a row has the key of the row before. */
function isRepeat(keys: usize, offsets: usize, row: usize): bool {
  const length = lengthAt(offsets, row);
  if (length != lengthAt(offsets, row - 1)) return false;
  return commonLength(keys + offsetAt(offsets, row - 1), keys + offsetAt(offsets, row), length) == length;
}
