/**
 * The versions of one key out of a data block, without decoding its other rows; see block-builder.ts for the layout.
 *
 * Invariants:
 * - Of a block that `decodeBlock` accepts, they are rows that it has. Of any other, they lie within its bytes; the order of rows is not checked.
 */
import { pooledCopy } from '@clortho/base';
import { findKey } from '../column/find-key.ts';
import { decodeIntegers, integerAt, StoredIntegers, sumOf } from '../column/integers.ts';
import { SCRATCH, scratchNumbers } from '../column/scratch.ts';
import { KEY_BYTES_MAX, VALUE_BYTES_MAX } from '../limits.ts';
import { MERGE, PUT, type Row, type RowKind } from '../row.ts';
import { corruptSection, type Section, takeVarint } from '../section.ts';

const valueRoom = (count: number): Float64Array => scratchNumbers(SCRATCH.valueLengths, count);

/** What is known of a block before it is read. */
export interface ExpectedBlock {
  readonly rows: number;
  /** Of all rows, if the file stores none. */
  readonly timestamp: number | undefined;
}

/**
 * Returns the versions of `key` from the newest one at or below `asOf` down to the first that is no operand. Their values are copies.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT`.
 */
export function pickVersions(
  section: Section,
  expected: ExpectedBlock,
  key: Uint8Array,
  asOf: number,
): Row[] {
  const rows = takeVarint(section, section.bytes.length);
  if (rows !== expected.rows) throw corruptSection(section, 'rows are not those of the index');
  const timestamps = new StoredIntegers(section, rows);
  const ends = new StoredIntegers(section, rows);
  const kinds = new StoredIntegers(section, rows);
  const valueLengths = decodeIntegers(section, rows, 0, VALUE_BYTES_MAX, valueRoom);
  const [first, end] = findKey(section, rows, KEY_BYTES_MAX, key);
  const { bytes, offset } = section;
  if (offset + sumOf(valueLengths, 0, rows) !== bytes.length)
    throw corruptSection(section, 'values are not the rest of the block');
  const versions: Row[] = [];
  let row = first;
  while (row < end && timestampAt(timestamps, row, expected) > asOf) row += 1;
  for (let start = offset + sumOf(valueLengths, 0, row); row < end; row += 1) {
    const kind = kinds.at(row, PUT, MERGE) as RowKind;
    const next = start + integerAt(valueLengths, row);
    const value = pooledCopy(bytes, start, next);
    versions.push({
      key,
      timestamp: timestampAt(timestamps, row, expected),
      endTimestamp: ends.at(row),
      kind,
      value,
    });
    if (kind !== MERGE) break;
    start = next;
  }
  return versions;
}

/** The column of a file that stores no timestamps holds zeros. */
function timestampAt(column: StoredIntegers, row: number, { timestamp }: ExpectedBlock): number {
  return timestamp === undefined ? column.at(row) : timestamp + column.at(row, 0, 0);
}
