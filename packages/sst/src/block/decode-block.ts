/**
 * Decoding a data block: bytes after the codec become a {@link Block}; see block-builder.ts for the layout.
 *
 * Each of the columns of integer-columns.ts has bounds of its own, so they are taken here one by one.
 */

import { decodeIntegers, type Integers, writeStarts } from '../column/integers.ts';
import { decodeKeys, type Keys, ownPlace, type PlaceKeys, ROW_TABLE } from '../column/keys.ts';
import { checkOrder } from '../column/order.ts';
import { SCRATCH, scratchNumbers } from '../column/scratch.ts';
import { decodeTimestamps } from '../column/timestamps.ts';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '../limits.ts';
import { MERGE, PUT } from '../row.ts';
import { corruptSection, type Section, takeVarint } from '../section.ts';
import { Block } from './block.ts';
import type { WorkMemory } from './work-memory.ts';

const { ROW_NUMBERS, VALUE_START } = ROW_TABLE;

const NUMBER_BYTES = Float64Array.BYTES_PER_ELEMENT;

type Room = (count: number) => Float64Array;

const valueRoom: Room = (count) => scratchNumbers(SCRATCH.valueLengths, count);
const timestampRoom: Room = (count) => scratchNumbers(SCRATCH.timestamps, count);
const endRoom: Room = (count) => scratchNumbers(SCRATCH.ends, count);

/** What a block has before its keys. */
interface Numbers {
  readonly rows: number;
  readonly timestamps: Integers;
  readonly ends: Integers;
  readonly kinds: Integers;
  readonly valueLengths: Integers;
}

/**
 * Decodes a block. With `timestamp`, all rows have that one (the file stores none). The values of the block are a
 * view of the section's bytes, unless they and the keys are to be in `memory`.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT`, also if the rows are out of order.
 */
export function decodeBlock(section: Section, timestamp: number | undefined, memory?: WorkMemory): Block {
  const room: Room | undefined = memory && ((count) => memory.numbers(count));
  const place: PlaceKeys | undefined = memory && ((table, keys) => memory.keys(table, keys));
  const numbers = decodeNumbers(section, timestamp, room, room);
  const { rows, timestamps, ends, kinds } = numbers;
  const keys = decodeKeys(section, rows, KEY_BYTES_MAX, place);
  const isDistinct = checkOrder(section, keys, timestamps);
  const { bytes, offset } = section;
  placeValues(section, numbers, keys, memory?.copy(bytes, offset, bytes.length) ?? offset);
  return new Block(keys, isDistinct, timestamps, ends, kinds, memory?.bytes ?? bytes);
}

/**
 * As {@link decodeBlock}, for a cache: into one piece of memory that is the block's own, and has nothing of the columns as they were stored.
 *
 *     [ row table | keys | values | . | timestamps | ends ]
 */
export function decodeCompactBlock(section: Section, timestamp: number | undefined): Block {
  const numbers = decodeNumbers(section, timestamp, timestampRoom, endRoom);
  const { rows, timestamps, ends, kinds } = numbers;
  const timestampBytes = timestamps.values === undefined ? 0 : rows * NUMBER_BYTES;
  const numberBytes = timestampBytes + (ends.values === undefined ? 0 : rows * NUMBER_BYTES);
  const keys = decodeKeys(section, rows, KEY_BYTES_MAX, (tableBytes, keyBytes) => {
    const valuesAt = tableBytes + keyBytes;
    // A search touches the first byte of the values, also where all are empty.
    const valuesEnd = valuesAt + Math.max(1, section.bytes.length - section.offset);
    const numbersAt = Math.ceil(valuesEnd / NUMBER_BYTES) * NUMBER_BYTES;
    return ownPlace(tableBytes, keyBytes, numbersAt - valuesAt + numberBytes);
  });
  const isDistinct = checkOrder(section, keys, timestamps);
  placeValues(section, numbers, keys, 0);
  const { buffer, byteOffset, length } = keys.keyBytes;
  const numbersAt = buffer.byteLength - numberBytes;
  const values = new Uint8Array(buffer, byteOffset + length, numbersAt - byteOffset - length);
  values.set(section.bytes.subarray(section.offset));
  const ownTimestamps = movedTo(timestamps, rows, buffer, numbersAt);
  const ownEnds = movedTo(ends, rows, buffer, numbersAt + timestampBytes);
  return new Block(keys, isDistinct, ownTimestamps, ownEnds, kinds, values, true);
}

function decodeNumbers(
  section: Section,
  timestamp: number | undefined,
  forTimestamps: Room | undefined,
  forEnds: Room | undefined,
): Numbers {
  // Rows differ in key or timestamp, so each takes a byte at least: this bounds what is allocated per row.
  const rows = takeVarint(section, section.bytes.length);
  if (rows === 0) throw corruptSection(section, 'block without rows');
  const timestamps = decodeTimestamps(section, rows, timestamp, forTimestamps);
  const ends = decodeTimestamps(section, rows, undefined, forEnds);
  const kinds = decodeIntegers(section, rows, PUT, MERGE);
  const valueLengths = decodeIntegers(section, rows, 0, VALUE_BYTES_MAX, valueRoom);
  return { rows, timestamps, ends, kinds, valueLengths };
}

/** Notes in the row table where the values will be, which are the rest of the section: from `start` on. */
function placeValues(
  section: Section,
  { rows, valueLengths }: Numbers,
  { table }: Keys,
  start: number,
): void {
  const end = start + section.bytes.length - section.offset;
  writeStarts(section, valueLengths, rows, start, end, table, VALUE_START, ROW_NUMBERS);
  if (table[rows * ROW_NUMBERS + VALUE_START] !== end) throw corruptSection(section, 'bytes left over');
}

function movedTo(column: Integers, rows: number, memory: ArrayBufferLike, at: number): Integers {
  if (column.values === undefined) return column;
  const values = new Float64Array(memory, at, rows);
  values.set(column.values.subarray(0, rows));
  return { values, constant: 0 };
}
