/**
 * Integer columns, as `src/column/integers.ts` specifies them: read in place, some rows at a time, and written from arrays.
 *
 *     +--------------------+--------------+-----------------------+
 *     | head               | base         | n deltas              |
 *     | width | base bytes | 0 to 8 bytes | 0 to 8 bytes each     |
 *     | low 4 | high 4     |              |                       |
 *     +--------------------+--------------+-----------------------+
 *
 * Invariants:
 * - A column that was opened has its bytes, and all its numbers are safe integers within their bounds.
 */

const DOUBLE: usize = 8;
const SAFE_END: i64 = 1 << 53;

/** A column in memory. */
@unmanaged
export class Column {
  /** Where the deltas are. */
  at: usize;
  width: usize;
  /** The bits of a delta; none where all numbers are the base. */
  mask: u64;
  base: i64;
}

/** Returns the number of a row. */
export function numberAt(column: Column, row: usize): i64 {
  const word = load<u64>(column.at + row * column.width);
  if (column.width == DOUBLE) return <i64>reinterpret<f64>(word);
  return column.base + <i64>(word & column.mask);
}

/** Writes the numbers of `count` rows from `first` on to `to`, `step` bytes apart. */
export function unpackColumn<T>(column: Column, first: usize, count: usize, to: usize, step: usize): void {
  const width = column.width;
  const base = column.base;
  const mask = column.mask;
  const end = to + count * step;
  let from = column.at + first * width;
  if (width == DOUBLE) for (; to < end; to += step, from += DOUBLE) store<T>(to, <T>(<i64>load<f64>(from)));
  else for (; to < end; to += step, from += width) store<T>(to, <T>(base + <i64>(load<u64>(from) & mask)));
}

/** Returns the sum of the numbers of the first `count` rows. */
export function sumOf(column: Column, count: usize): u64 {
  if (column.width == 0) return <u64>column.base * count;
  let sum: u64 = 0;
  for (let row: usize = 0; row < count; row += 1) sum += <u64>numberAt(column, row);
  return sum;
}

/** Opens the column of `count` numbers in `[least, most]` at `from`. Returns where it ends, or 0 if it is damaged. */
export function openColumn(
  column: Column,
  from: usize,
  end: usize,
  count: usize,
  least: i64,
  most: i64,
): usize {
  if (from >= end) return 0;
  const head = <usize>load<u8>(from);
  const width = head & 15;
  const baseBytes = head >> 4;
  if (width > DOUBLE || baseBytes > (width == DOUBLE ? 0 : DOUBLE)) return 0;
  // Not where it ends by what is claimed: that may lie beyond 2^32.
  if (1 + baseBytes + width * count > end - from) return 0;
  const at = from + 1 + baseBytes;
  const stop = at + width * count;
  column.at = at;
  column.width = width;
  column.mask = width == 0 || width == DOUBLE ? 0 : ~(<u64>0) >> <u64>(64 - 8 * width);
  if (baseBytes == DOUBLE) {
    const base = load<f64>(from + 1);
    if (!(abs(base) < <f64>SAFE_END) || floor(base) != base) return 0;
    column.base = <i64>base;
  } else {
    column.base = baseBytes == 0 ? 0 : <i64>(load<u64>(from + 1) & (~(<u64>0) >> <u64>(64 - 8 * baseBytes)));
  }
  if (width <= 6 && column.base >= least && column.base + <i64>column.mask <= most) return stop;
  if (width == 0) return 0;
  for (let row: usize = 0; row < count; row += 1) {
    const word = load<u64>(at + row * width);
    if (width == DOUBLE) {
      const number = reinterpret<f64>(word);
      if (!(abs(number) < <f64>SAFE_END) || floor(number) != number) return 0;
    } else if ((word & column.mask) >= <u64>SAFE_END) return 0;
    const number = numberAt(column, row);
    if (number < least || number > most) return 0;
  }
  return stop;
}

/** The least and the greatest number of the column that was written last. */
export let writtenLeast: i64 = 0;
export let writtenMost: i64 = 0;

/** Writes the column of `count` numbers at `values` to `to`, and up to 8 bytes more. Returns where it ends. */
export function writeColumn(to: usize, values: usize, count: usize): usize {
  findBounds(values, count);
  const least = writtenLeast;
  const most = writtenMost;
  const width = widthOf(most - least);
  const base = width == DOUBLE ? 0 : least;
  const baseBytes = base < 0 ? DOUBLE : widthOf(base);
  store<u8>(to, <u8>(width | (baseBytes << 4)));
  if (baseBytes == DOUBLE) store<f64>(to + 1, <f64>base);
  else store<i64>(to + 1, base);
  let at = to + 1 + baseBytes;
  if (width == 0) return at;
  for (let index: usize = 0; index < count; index += 1, at += width) {
    const value = load<i64>(values + 8 * index);
    if (width == DOUBLE) store<f64>(at, <f64>value);
    else store<i64>(at, value - base);
  }
  return at;
}

/** Most columns have one number throughout: those are passed four at a time. */
function findBounds(values: usize, count: usize): void {
  const end = values + 8 * count;
  const first = v128.load64_splat(values);
  let at = values;
  while (
    at + 32 <= end &&
    !v128.any_true(v128.or(v128.xor(v128.load(at), first), v128.xor(v128.load(at, 16), first)))
  )
    at += 32;
  let least = load<i64>(values);
  let most = least;
  for (; at < end; at += 8) {
    least = min(least, load<i64>(at));
    most = max(most, load<i64>(at));
  }
  writtenLeast = least;
  writtenMost = most;
}

/** Returns how many bytes a distance takes; that of a double from 2^53 on. */
function widthOf(distance: i64): usize {
  if (distance >= SAFE_END) return DOUBLE;
  return distance == 0 ? 0 : <usize>((71 - clz(distance)) >> 3);
}
