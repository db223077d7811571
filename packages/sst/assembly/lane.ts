/**
 * A lane: one input of a merge, row by row out of one decompressed block after the other.
 *
 *     block    [rows][timestamps][ends][kinds][value lengths][keys][values]      read in place, from the first row to the last
 *     key      [shared | of the bundle | suffix]                                 the one thing that is put together
 *
 * Invariants:
 * - A block that was entered has all the bytes that its columns say; what their rows say of each other is the merge's to check.
 */
import { Column, numberAt, openColumn, sumOf } from './column';
import { BUNDLE_ROWS, compareKeys } from './keys';
import { copyOver, reserve, roomOf } from './memory';

export const KEY_BYTES_MAX: usize = 65535;
const VALUE_BYTES_MAX: i64 = 64 << 20;
export const NUMBER_MAX: i64 = (1 << 53) - 1;
export const DELETE: i64 = 1;
export const MERGE: i64 = 2;

/** One input; its fields are those of the row that it stands on. */
@unmanaged
export class Lane {
  /** The key in memory of its own; the value in the block. */
  key: usize;
  keyLength: usize;
  value: usize;
  valueLength: usize;
  timestamp: i64;
  end: i64;
  kind: i64;
  /** The bytes of the key behind those that all lanes have in common, as a number. */
  window: u64;
  /** How many leading bytes all keys of the block have in common, at least. */
  shared: usize;
  /** All rows of the block have one end and one kind, as most blocks do. */
  isPlain: bool;
  /** There is nothing more to come. */
  isEnded: bool;
  /** The block, and how much room there is for one. */
  block: usize;
  room: usize;
  /** The row, and where the last one ends that is wanted. */
  row: usize;
  rowEnd: usize;
  /** How long the part of the key is that rows of the bundle share, and where the next bytes of keys are. */
  prefix: usize;
  keys: usize;
  /** Where the value of the next row begins. */
  values: usize;
  timestamps: Column;
  ends: Column;
  kinds: Column;
  valueLengths: Column;
  bundleLengths: Column;
  suffixLengths: Column;
}

/** Returns a lane without rows. */
export function newLane(): Lane {
  const lane = changetype<Lane>(reserve(offsetof<Lane>()));
  lane.key = reserve(KEY_BYTES_MAX);
  lane.room = 0;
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
  let keyMax: usize = 0;
  for (let bundle: usize = 0, row: usize = 0; bundle < bundles; bundle += 1) {
    const prefix = <usize>numberAt(lane.bundleLengths, bundle);
    bytes += prefix;
    for (const bundleEnd = min(row + BUNDLE_ROWS, rows); row < bundleEnd; row += 1) {
      const suffix = <usize>numberAt(lane.suffixLengths, row);
      bytes += suffix;
      keyMax = max(keyMax, prefix + suffix);
    }
  }
  const keyBytes = bytes;
  bytes += sumOf(lane.valueLengths, rows);
  if (shared + keyMax > KEY_BYTES_MAX || bytes != <u64>(end - at)) return 0;
  copyOver(at, lane.key, lane.key + shared);
  lane.shared = shared;
  lane.isPlain = lane.ends.width == 0 && lane.kinds.width == 0;
  lane.keys = at + shared;
  lane.values = at + <usize>keyBytes;
  lane.rowEnd = rows;
  lane.row = 0;
  showRow(lane);
  return rows;
}

/** Moves on to the next row that is wanted of the block. Returns false if there is none. */
export function nextRow(lane: Lane): bool {
  lane.row += 1;
  if (lane.row >= lane.rowEnd) return false;
  inline.always(showRow(lane));
  return true;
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
    const rows = lane.rowEnd;
    const keys = lane.keys - lane.prefix + lane.shared - (lane.keyLength - lane.prefix);
    const values = lane.values - lane.valueLength;
    while (lane.row < rows && compareKeys(lane.key, lane.keyLength, upper, upperLength, 0) < 0) nextRow(lane);
    lane.rowEnd = lane.row;
    lane.keys = keys;
    lane.values = values;
    lane.row = 0;
    if (lane.rowEnd == 0) return 0;
    showRow(lane);
  }
  while (lowerLength != none && compareKeys(lane.key, lane.keyLength, lower, lowerLength, 0) < 0)
    if (!nextRow(lane)) return 0;
  return lane.rowEnd - lane.row;
}

function showRow(lane: Lane): void {
  const row = lane.row;
  const suffix = <usize>numberAt(lane.suffixLengths, row);
  const key = lane.key;
  const isFirst = row % BUNDLE_ROWS == 0;
  if (isFirst) {
    const bundle = <usize>numberAt(lane.bundleLengths, row / BUNDLE_ROWS);
    const shared = lane.shared;
    lane.prefix = shared + bundle;
    copyOver(lane.keys, key + shared, key + lane.prefix);
    lane.keys += bundle;
  }
  // An empty suffix repeats the key before, except where a bundle begins.
  if (suffix > 0 || isFirst) {
    lane.keyLength = lane.prefix + suffix;
    copyOver(lane.keys, key + lane.prefix, key + lane.keyLength);
    lane.keys += suffix;
  }
  lane.timestamp = numberAt(lane.timestamps, row);
  if (row == 0 || !lane.isPlain) {
    lane.end = numberAt(lane.ends, row);
    lane.kind = numberAt(lane.kinds, row);
  }
  lane.valueLength = <usize>numberAt(lane.valueLengths, row);
  lane.value = lane.values;
  lane.values += lane.valueLength;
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
