/**
 * Blocks in progress: rows are gathered in columns and encoded when they fill a block; `src/block/block-builder.ts` has the layout.
 *
 *     [ room for the columns | values, one behind the other ]      the columns are written right before the values
 *
 * Invariants:
 * - The bytes are those that the writer in TypeScript makes of the same rows.
 * - A value that is larger than a block lies in room that all builders share: it is encoded before any other row is appended.
 */
import { writeColumn, writtenLeast, writtenMost } from './column';
import { hashKeys } from './hashes';
import { sharedLength, writeKeys, writeVarint } from './keys';
import { compress } from './lz4';
import { copyOver, reserve, roomOf } from './memory';
import { DELETE, KEY_BYTES_MAX, MERGE, Row } from './row';

/** What each row counts besides its bytes. */
const ROW_OVERHEAD_BYTES: usize = 12;
/** What the columns take per row at most: six of integers, of which one has a number for a bundle of rows. */
const ROW_COLUMN_BYTES: usize = 48;
/** What they take besides: a head each, and two varints. */
const HEAD_BYTES: usize = 80;
/** A larger block is left as it is, for `src/codec/lz4.ts` to compress in pieces. */
const WHOLE_BYTES_MAX: usize = 3 << 19;

/** One block in progress. */
@unmanaged
export class Builder {
  /** The rows gathered, and the bytes of their keys and values. */
  rows: usize;
  keyBytes: usize;
  valueBytes: usize;
  deletes: usize;
  merges: usize;
  hashes: usize;
  /** The numbers are arrays of 64 bits, the offsets of keys and the halves of hashes have 32. */
  timestamps: usize;
  ends: usize;
  kinds: usize;
  valueLengths: usize;
  offsets: usize;
  /** Until the block is encoded: where the key of each hash is, and its length. */
  halves: usize;
  keys: usize;
  values: usize;
}

let rowsMax: usize = 0;
let numbers: usize = 0;
let columns: usize = 0;
let columnRoom: usize = 0;
let large: usize = 0;
let largeRoom: usize = 0;
let packed: usize = 0;
let packedRoom: usize = 0;
let blockBytesMax: usize = 0;
let isPacked: bool = false;

/** What became of the last block, as doubles; `src/assembly/block-workshop.ts` reads them by number. */
export let facts: usize = 0;
const FACTS: usize = 19;

/** Begins without builders; a block is full at `blockBytes`, and compressed with LZ4 if `packs`. */
export function beginBlocks(blockBytes: usize, packs: bool): void {
  rowsMax = blockBytes / ROW_OVERHEAD_BYTES + 2;
  blockBytesMax = blockBytes;
  isPacked = packs;
  numbers = reserve(16 * rowsMax + 16);
  columnRoom = HEAD_BYTES + ROW_COLUMN_BYTES * rowsMax + blockBytes + KEY_BYTES_MAX;
  columns = reserve(columnRoom);
  largeRoom = 0;
  packedRoom = 0;
  facts = reserve(8 * FACTS);
}

/** Returns a builder without rows. */
export function newBuilder(): Builder {
  const builder = changetype<Builder>(reserve(offsetof<Builder>()));
  builder.timestamps = reserve(8 * rowsMax);
  builder.ends = reserve(8 * rowsMax);
  builder.kinds = reserve(8 * rowsMax);
  builder.valueLengths = reserve(8 * rowsMax);
  builder.offsets = reserve(4 * (rowsMax + 1));
  builder.halves = reserve(8 * rowsMax);
  builder.keys = reserve(blockBytesMax + KEY_BYTES_MAX);
  builder.values = reserve(columnRoom + blockBytesMax) + columnRoom;
  clear(builder);
  return builder;
}

/** Tells whether a row of so many bytes has to wait for the next block. */
export function isFullFor(builder: Builder, bytes: usize): bool {
  const weight = builder.keyBytes + builder.valueBytes + bytes + (builder.rows + 1) * ROW_OVERHEAD_BYTES;
  return weight > blockBytesMax && builder.rows > 0;
}

/** Tells whether a value is larger than a block. Its row is alone in one. */
export function isLarge(valueBytes: usize): bool {
  return valueBytes > blockBytesMax;
}

/** Appends a row, which fits, as of `[timestamp, end)`. */
export function appendRow(builder: Builder, row: Row, timestamp: i64, end: i64, isNewKey: bool): void {
  const index = builder.rows;
  const keyLength = row.keyLength;
  const valueLength = row.valueLength;
  const key = builder.keys + builder.keyBytes;
  copyOver(row.key, key, key + keyLength);
  const value = isLarge(valueLength) ? roomForLarge(valueLength) : builder.values + builder.valueBytes;
  copyOver(row.value, value, value + valueLength);
  builder.keyBytes += keyLength;
  builder.valueBytes += valueLength;
  store<i64>(builder.timestamps + 8 * index, timestamp);
  store<i64>(builder.ends + 8 * index, end);
  store<i64>(builder.kinds + 8 * index, row.kind);
  store<i64>(builder.valueLengths + 8 * index, valueLength);
  if (isNewKey) {
    store<u64>(builder.halves + 8 * builder.hashes, ((<u64>keyLength) << 32) | key);
    builder.hashes += 1;
  }
  if (row.kind == DELETE) builder.deletes += 1;
  else if (row.kind == MERGE) builder.merges += 1;
  builder.rows = index + 1;
  store<u32>(builder.offsets + 4 * (index + 1), <u32>builder.keyBytes);
}

/** Encodes the rows, at least one, tells of them in {@link facts}, and begins the next block. */
export function encodeBlock(builder: Builder): void {
  const shared = sharedLength(builder.keys, builder.offsets, 0, builder.rows - 1);
  hashKeys(builder.halves, builder.hashes, shared);
  const length = encodeColumns(builder) - columns;
  const block = (isLarge(builder.valueBytes) ? large : builder.values) - length;
  memory.copy(block, columns, length);
  const rawBytes = length + builder.valueBytes;
  let payload = block;
  let payloadBytes = rawBytes;
  let isSmaller = false;
  if (isPacked && rawBytes <= WHOLE_BYTES_MAX) {
    const room = rawBytes + rawBytes / 255 + 32;
    if (room > packedRoom) {
      packedRoom = roomOf(room);
      packed = reserve(packedRoom);
    }
    const bytes = compress(block, rawBytes, packed);
    isSmaller = bytes <= rawBytes - (rawBytes >> 3) && bytes < rawBytes;
    if (isSmaller) {
      payload = packed;
      payloadBytes = bytes;
    }
  }
  tell(0, payload);
  tell(1, payloadBytes);
  tell(2, isSmaller ? 1 : 0);
  tell(3, rawBytes);
  tellRows(builder);
  clear(builder);
}

function roomForLarge(bytes: usize): usize {
  if (bytes > largeRoom) {
    largeRoom = roomOf(bytes);
    large = reserve(columnRoom + largeRoom) + columnRoom;
  }
  return large;
}

function clear(builder: Builder): void {
  builder.rows = 0;
  builder.keyBytes = 0;
  builder.valueBytes = 0;
  builder.deletes = 0;
  builder.merges = 0;
  builder.hashes = 0;
  store<u32>(builder.offsets, 0);
}

function encodeColumns(builder: Builder): usize {
  const rows = builder.rows;
  let at = writeVarint(columns, rows);
  at = writeColumn(at, builder.timestamps, rows);
  tellBounds(12);
  at = writeColumn(at, builder.ends, rows);
  tellBounds(14);
  at = writeColumn(at, builder.kinds, rows);
  at = writeColumn(at, builder.valueLengths, rows);
  return writeKeys(at, builder.keys, builder.offsets, rows, numbers, builder.hashes < rows);
}

function tellRows(builder: Builder): void {
  const rows = builder.rows;
  tell(4, rows);
  tell(5, builder.deletes);
  tell(6, builder.keyBytes + builder.valueBytes);
  tell(7, builder.keys);
  tell(8, load<u32>(builder.offsets + 4));
  tell(9, load<u32>(builder.offsets + 4 * (rows - 1)));
  tell(10, builder.keyBytes);
  store<f64>(facts + 8 * 11, <f64>load<i64>(builder.timestamps));
  tell(16, builder.halves);
  tell(17, builder.hashes);
  tell(18, builder.merges);
}

function tell(fact: usize, value: usize): void {
  store<f64>(facts + 8 * fact, <f64>value);
}

/** Tells those of the column that was written last. */
function tellBounds(fact: usize): void {
  store<f64>(facts + 8 * fact, <f64>writtenLeast);
  store<f64>(facts + 8 * (fact + 1), <f64>writtenMost);
}
