/**
 * A lane: one input of a merge, bundle by bundle out of one decompressed block after the other.
 *
 *     block    [rows][timestamps][ends][kinds][value lengths][keys][values]      read from the first row to the last
 *     bundle   [ row | row | … ]                                                 unpacked, column by column; values stay where they are
 *     keys     [ shared, of the bundle, suffix | … ]                             put together for these rows
 *
 * Invariants:
 * - A block that was entered has all the bytes that its columns say; what their rows say of each other is the merge's to check.
 * - Rows and their keys stay until the lane moves on to another bundle.
 */
import { Column, numberAt, openColumn, sumOf, unpackColumn } from './column';
import { BUNDLE_ROWS, compareKeys, windowOf } from './keys';
import { copyOver, reserve, roomOf } from './memory';
import { KEY_BYTES_MAX, MERGE, NUMBER_MAX, Row } from './row';

const VALUE_BYTES_MAX: i64 = 64 << 20;
const BLOCK_BYTES_MAX: u64 = 128 << 20;
const ROW_BYTES: usize = offsetof<Row>();

/** One input. */
@unmanaged
export class Lane {
  /** The row that it stands on, and the last one of its bundle that is wanted. */
  row: Row;
  last: Row;
  number: i32;
  /** There is nothing more to come. */
  isEnded: bool;
  /** How many leading bytes all keys of the block have in common, at least. */
  shared: usize;
  /** Where the windows of its rows begin. */
  stem: usize;
  /** The block, and how much room there is for one. */
  block: usize;
  room: usize;
  /** The rows of the bundle, their keys, and how much room there is for those. */
  bundle: usize;
  keys: usize;
  keyRoom: usize;
  /** The first row of the next bundle, and where the last one ends that is wanted. */
  next: usize;
  rowEnd: usize;
  /** Where the bytes of the next bundle's keys are, and its values. */
  nextKeys: usize;
  nextValues: usize;
  /** Where those of the first one are. */
  firstKeys: usize;
  firstValues: usize;
  timestamps: Column;
  ends: Column;
  kinds: Column;
  valueLengths: Column;
  bundleLengths: Column;
  suffixLengths: Column;
}

/** Returns a lane without rows. */
export function newLane(number: i32): Lane {
  const lane = changetype<Lane>(reserve(offsetof<Lane>()));
  lane.number = number;
  lane.bundle = reserve(BUNDLE_ROWS * ROW_BYTES);
  lane.room = 0;
  lane.keyRoom = 0;
  lane.isEnded = false;
  lane.timestamps = newColumn();
  lane.ends = newColumn();
  lane.kinds = newColumn();
  lane.valueLengths = newColumn();
  lane.bundleLengths = newColumn();
  lane.suffixLengths = newColumn();
  return lane;
}

/** Returns where a block of `length` bytes goes; the one before is given up. */
export function roomFor(lane: Lane, length: usize): usize {
  if (length > lane.room) {
    lane.room = roomOf(length);
    lane.block = reserve(lane.room);
  }
  return lane.block;
}

/**
 * Begins with the first row of the block of `length` bytes that was put into the lane's room. With `timestamp` above 0 all rows have that
 * one. Returns how many rows it has, or 0 if it is damaged.
 */
export function openBlock(lane: Lane, length: usize, timestamp: i64): usize {
  const end = lane.block + length;
  const rows = readVarint(lane.block, end);
  let at = varintEnd;
  if (at == 0 || rows == 0 || rows > length) return 0;
  const isUniform = timestamp != 0;
  at = openColumn(lane.timestamps, at, end, rows, isUniform ? 0 : -NUMBER_MAX, isUniform ? 0 : NUMBER_MAX);
  if (at == 0) return 0;
  if (isUniform) lane.timestamps.base = timestamp;
  at = openColumn(lane.ends, at, end, rows, -NUMBER_MAX, NUMBER_MAX);
  if (at == 0) return 0;
  at = openColumn(lane.kinds, at, end, rows, 0, MERGE);
  if (at == 0) return 0;
  at = openColumn(lane.valueLengths, at, end, rows, 0, VALUE_BYTES_MAX);
  if (at == 0) return 0;
  const shared = readVarint(at, end);
  at = varintEnd;
  if (at == 0 || shared > KEY_BYTES_MAX) return 0;
  const bundles = (rows + BUNDLE_ROWS - 1) / BUNDLE_ROWS;
  at = openColumn(lane.bundleLengths, at, end, bundles, 0, KEY_BYTES_MAX);
  if (at == 0) return 0;
  at = openColumn(lane.suffixLengths, at, end, rows, 0, KEY_BYTES_MAX);
  if (at == 0) return 0;
  // Claimed lengths may come to more than 2^32.
  let bytes: u64 = shared;
  /** Of the keys once they are put together. */
  let whole: u64 = <u64>rows * shared;
  let keyMax: usize = 0;
  for (let bundle: usize = 0, row: usize = 0; bundle < bundles; bundle += 1) {
    const prefix = <usize>numberAt(lane.bundleLengths, bundle);
    bytes += prefix;
    for (const bundleEnd = min(row + BUNDLE_ROWS, rows); row < bundleEnd; row += 1) {
      const suffix = <usize>numberAt(lane.suffixLengths, row);
      bytes += suffix;
      whole += prefix + suffix;
      keyMax = max(keyMax, prefix + suffix);
    }
  }
  const keyBytes = bytes;
  bytes += sumOf(lane.valueLengths, rows);
  if (shared + keyMax > KEY_BYTES_MAX || whole > BLOCK_BYTES_MAX || bytes != <u64>(end - at)) return 0;
  const keyRoom = roomOf(min(rows, BUNDLE_ROWS) * (shared + keyMax));
  if (keyRoom > lane.keyRoom) {
    lane.keyRoom = keyRoom;
    lane.keys = reserve(keyRoom);
  }
  copyOver(at, lane.keys, lane.keys + shared);
  lane.shared = shared;
  lane.stem = shared;
  lane.firstKeys = at + shared;
  lane.firstValues = at + <usize>keyBytes;
  lane.rowEnd = rows;
  rewind(lane);
  return rows;
}

/** Moves on to the next row that is wanted of the bundle. Returns false if there is none. */
export function nextInBundle(lane: Lane): bool {
  if (lane.row == lane.last) return false;
  lane.row = changetype<Row>(changetype<usize>(lane.row) + ROW_BYTES);
  return true;
}

/** Moves on to the first row of the next bundle. Returns false if nothing more is wanted of the block. */
export function nextBundle(lane: Lane): bool {
  const first = lane.next;
  if (first >= lane.rowEnd) return false;
  const count = min(BUNDLE_ROWS, lane.rowEnd - first);
  const rows = lane.bundle;
  unpackField<i64>(lane.timestamps, first, count, rows + offsetof<Row>('timestamp'));
  unpackField<i64>(lane.ends, first, count, rows + offsetof<Row>('end'));
  unpackField<i64>(lane.kinds, first, count, rows + offsetof<Row>('kind'));
  unpackField<usize>(lane.valueLengths, first, count, rows + offsetof<Row>('valueLength'));
  unpackColumn<usize>(lane.suffixLengths, first, count, rows + offsetof<Row>('keyLength'), ROW_BYTES);
  placeBytes(lane, <usize>numberAt(lane.bundleLengths, first / BUNDLE_ROWS), rows + count * ROW_BYTES);
  lane.next = first + count;
  lane.row = changetype<Row>(rows);
  lane.last = changetype<Row>(rows + (count - 1) * ROW_BYTES);
  takeWindows(lane, lane.stem);
  return true;
}

/** Gives the rows that are left of the bundle, and those of the next ones, their windows from `stem` on. */
export function takeWindows(lane: Lane, stem: usize): void {
  lane.stem = stem;
  for (
    let at = changetype<usize>(lane.row), last = changetype<usize>(lane.last);
    at <= last;
    at += ROW_BYTES
  ) {
    const row = changetype<Row>(at);
    const key = row.key;
    const length = row.keyLength;
    row.window = inline.always(windowOf(key, length, stem));
  }
}

/** Leaves out the rows whose keys are below `lower`, and those from `upper` on; a bound of 2^32 - 1 bytes is none. Returns how many are left. */
export function clipRows(
  lane: Lane,
  lower: usize,
  lowerLength: usize,
  upper: usize,
  upperLength: usize,
): usize {
  const none: usize = 0xffffffff;
  if (upperLength != none) {
    // The end shows only on the way: a second pass begins anew.
    lane.rowEnd = passBelow(lane, upper, upperLength);
    rewind(lane);
  }
  return lane.rowEnd - (lowerLength == none ? 0 : passBelow(lane, lower, lowerLength));
}

/** Moves from the first row to the first one whose key is not below a bound. Returns how many it has passed. */
function passBelow(lane: Lane, bound: usize, length: usize): usize {
  let rows: usize = 0;
  for (; rows < lane.rowEnd && compareKeys(lane.row.key, lane.row.keyLength, bound, length, 0) < 0; rows += 1)
    if (!nextInBundle(lane)) nextBundle(lane);
  return rows;
}

function rewind(lane: Lane): void {
  lane.next = 0;
  lane.nextKeys = lane.firstKeys;
  lane.nextValues = lane.firstValues;
  nextBundle(lane);
}

/** Most columns have one number throughout, which the bundle before has left there. */
function unpackField<T>(column: Column, first: usize, count: usize, to: usize): void {
  if (first == 0 || column.width != 0) unpackColumn<T>(column, first, count, to, ROW_BYTES);
}

/** Tells the rows up to `end`, which have the lengths of their suffixes, of their keys and values. The keys have `more` in common than those of the block. */
function placeBytes(lane: Lane, more: usize, end: usize): void {
  const first = lane.keys;
  const prefix = lane.shared + more;
  copyOver(lane.nextKeys, first + lane.shared, first + prefix);
  const front = v128.load(first);
  let from = lane.nextKeys + more;
  let value = lane.nextValues;
  let key = first;
  let keyLength: usize = 0;
  for (let at = lane.bundle; at < end; at += ROW_BYTES) {
    const row = changetype<Row>(at);
    const suffix = row.keyLength;
    // An empty suffix repeats the key before, except where a bundle begins.
    if (suffix > 0 || keyLength == 0) {
      key += keyLength;
      keyLength = prefix + suffix;
      if (prefix <= 16) v128.store(key, front);
      else copyOver(first, key, key + prefix);
      copyOver(from, key + prefix, key + keyLength);
      from += suffix;
    }
    row.key = key;
    row.keyLength = keyLength;
    row.value = value;
    value += row.valueLength;
  }
  lane.nextKeys = from;
  lane.nextValues = value;
}

/** Returns the varint at `from`; {@link varintEnd} is where it ends, or 0 if it is damaged, above 2^28, or not in its shortest form. */
function readVarint(from: usize, end: usize): usize {
  let value: usize = 0;
  let at = from;
  varintEnd = 0;
  for (let shift: usize = 0; shift < 28; shift += 7) {
    if (at == end) return 0;
    const byte = <usize>load<u8>(at++);
    value |= (byte & 0x7f) << shift;
    if (byte >= 0x80) continue;
    if (byte != 0 || shift == 0) varintEnd = at;
    return value;
  }
  return 0;
}
let varintEnd: usize = 0;

function newColumn(): Column {
  return changetype<Column>(reserve(offsetof<Column>()));
}
