/**
 * The block in progress: rows are gathered in columns and encoded when it is full; `src/block/block-builder.ts` has the layout.
 *
 *     [ room for the columns | values, one behind the other ]      the columns are written right before the values
 *
 * Invariants:
 * - The bytes are those that the writer in TypeScript makes of the same rows.
 */
import { writeColumn } from './column';
import { hashKeys } from './hashes';
import { writeKeys, writeVarint } from './keys';
import { DELETE, KEY_BYTES_MAX, Lane, MERGE } from './lane';
import { compress } from './lz4';
import { copyOver, reserve, roomOf } from './memory';

/** What each row counts besides its bytes. */
const ROW_OVERHEAD_BYTES: usize = 12;
/** What the columns take per row at most: six of integers, of which one has a number for a bundle of rows. */
const ROW_COLUMN_BYTES: usize = 48;
/** What they take besides: a head each, and two varints. */
const HEAD_BYTES: usize = 80;

/** The rows gathered, and the bytes of their keys and values. */
export let rows: usize = 0;
let keyBytes: usize = 0;
let valueBytes: usize = 0;
let deletes: usize = 0;
let merges: usize = 0;
let hashes: usize = 0;
/** The numbers are arrays of 64 bits, the offsets of keys and the halves of hashes have 32. */
let timestamps: usize = 0;
let ends: usize = 0;
let kinds: usize = 0;
let valueLengths: usize = 0;
let offsets: usize = 0;
let numbers: usize = 0;
/** Until the block is encoded: where the key of each hash is, and its length. */
let halves: usize = 0;
let columns: usize = 0;
let columnRoom: usize = 0;
let keys: usize = 0;
/** Where the values begin, and how much room there is for them. */
let values: usize = 0;
let valueRoom: usize = 0;
let packed: usize = 0;
let packedRoom: usize = 0;
let blockBytesMax: usize = 0;
let isPacked: bool = false;

/** What became of the last block, as doubles; `src/assembly/block-workshop.ts` reads them by number. */
export let facts: usize = 0;
const FACTS: usize = 19;

/** Begins without rows; a block is full at `blockBytes`, and compressed with LZ4 if `packs`. */
export function beginBlocks(blockBytes: usize, packs: bool): void {
  const rowsMax = blockBytes / ROW_OVERHEAD_BYTES + 2;
  blockBytesMax = blockBytes;
  isPacked = packs;
  timestamps = reserve(8 * rowsMax);
  ends = reserve(8 * rowsMax);
  kinds = reserve(8 * rowsMax);
  valueLengths = reserve(8 * rowsMax);
  offsets = reserve(4 * (rowsMax + 1));
  numbers = reserve(16 * rowsMax + 16);
  halves = reserve(8 * rowsMax);
  keys = reserve(blockBytes + KEY_BYTES_MAX);
  columnRoom = HEAD_BYTES + ROW_COLUMN_BYTES * rowsMax + blockBytes + KEY_BYTES_MAX;
  columns = reserve(columnRoom);
  makeRoom(blockBytes);
  packedRoom = 0;
  facts = reserve(8 * FACTS);
  clear();
}

/** Tells whether a row of so many bytes has to wait for the next block. */
export function isFullFor(bytes: usize): bool {
  return rows > 0 && keyBytes + valueBytes + bytes + (rows + 1) * ROW_OVERHEAD_BYTES > blockBytesMax;
}

/** Appends the row that a lane stands on, which fits. */
export function appendRow(lane: Lane, isNewKey: bool): void {
  const keyLength = lane.keyLength;
  const valueLength = lane.valueLength;
  // Only a row that is alone in its block is larger than a block.
  if (valueBytes + valueLength > valueRoom) makeRoom(valueLength);
  const key = keys + keyBytes;
  copyOver(lane.key, key, key + keyLength);
  const value = values + valueBytes;
  copyOver(lane.value, value, value + valueLength);
  keyBytes += keyLength;
  valueBytes += valueLength;
  store<i64>(timestamps + 8 * rows, lane.timestamp);
  store<i64>(ends + 8 * rows, lane.end);
  store<i64>(kinds + 8 * rows, lane.kind);
  store<i64>(valueLengths + 8 * rows, valueLength);
  if (isNewKey) {
    store<u64>(halves + 8 * hashes, ((<u64>keyLength) << 32) | key);
    hashes += 1;
  }
  if (lane.kind == DELETE) deletes += 1;
  else if (lane.kind == MERGE) merges += 1;
  rows += 1;
  store<u32>(offsets + 4 * rows, <u32>keyBytes);
}

/** Encodes the rows, at least one, tells of them in {@link facts}, and begins the next block. */
export function encodeBlock(): void {
  hashKeys(halves, hashes);
  const length = encodeColumns() - columns;
  const block = values - length;
  memory.copy(block, columns, length);
  const rawBytes = length + valueBytes;
  let payload = block;
  let payloadBytes = rawBytes;
  let isSmaller = false;
  if (isPacked) {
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
  tell(4, rows);
  tell(5, deletes);
  tell(6, keyBytes + valueBytes);
  tell(7, keys);
  tell(8, load<u32>(offsets + 4));
  tell(9, load<u32>(offsets + 4 * (rows - 1)));
  tell(10, keyBytes);
  store<f64>(facts + 8 * 11, <f64>load<i64>(timestamps));
  tellBounds(12, timestamps);
  tellBounds(14, ends);
  tell(16, halves);
  tell(17, hashes);
  tell(18, merges);
  clear();
}

/** Makes room for so many bytes of values; those that were there are given up. */
function makeRoom(bytes: usize): void {
  valueRoom = roomOf(bytes);
  values = reserve(columnRoom + valueRoom) + columnRoom;
}

function clear(): void {
  rows = 0;
  keyBytes = 0;
  valueBytes = 0;
  deletes = 0;
  merges = 0;
  hashes = 0;
  store<u32>(offsets, 0);
}

function encodeColumns(): usize {
  let at = writeVarint(columns, rows);
  at = writeColumn(at, timestamps, rows);
  at = writeColumn(at, ends, rows);
  at = writeColumn(at, kinds, rows);
  at = writeColumn(at, valueLengths, rows);
  return writeKeys(at, keys, offsets, rows, numbers);
}

function tell(fact: usize, value: usize): void {
  store<f64>(facts + 8 * fact, <f64>value);
}

function tellBounds(fact: usize, column: usize): void {
  let least = load<i64>(column);
  let most = least;
  for (let row: usize = 1; row < rows; row += 1) {
    const value = load<i64>(column + 8 * row);
    least = min(least, value);
    most = max(most, value);
  }
  store<f64>(facts + 8 * fact, <f64>least);
  store<f64>(facts + 8 * (fact + 1), <f64>most);
}
