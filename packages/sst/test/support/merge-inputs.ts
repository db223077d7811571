/** Inputs of merges that look into blocks. */
import { compareBytes } from '@clortho/base';
import * as fc from 'fast-check';
import type { Block } from '../../src/block/block.ts';
import type { WorkMemory } from '../../src/block/work-memory.ts';
import { Sst } from '../../src/reader/sst.ts';
import type { SstCursor } from '../../src/reader/sst-cursor.ts';
import { NEVER, PUT, type Row } from '../../src/row.ts';
import { encodeSst } from '../../src/writer/encode-sst.ts';
import { compareRows, rowsArbitrary } from './rows.ts';
import { sourceOf } from './sources.ts';

/** Rows over many keys that begin alike in different lengths, so that numbers tie and stems change. */
const tiesArbitrary: fc.Arbitrary<Row[]> = fc
  .uniqueArray(
    fc.record({
      stem: fc.constantFrom('', 'a', 'aaaaaaaa', 'aaaaaaaabbbbbbbbbbbb', 'b'),
      rest: fc.nat(300),
      timestamp: fc.nat(3),
    }),
    { maxLength: 150, size: 'max', selector: ({ stem, rest, timestamp }) => `${stem}${rest}@${timestamp}` },
  )
  .map((rows) =>
    rows
      .map(
        ({ stem, rest, timestamp }): Row => ({
          key: new TextEncoder().encode(stem + String(rest).padStart(3, '0')),
          timestamp,
          endTimestamp: NEVER,
          kind: PUT,
          value: Uint8Array.of(rest),
        }),
      )
      .sort(compareRows),
  );

/** The rows of one to twelve inputs. */
export const inputsArbitrary: fc.Arbitrary<Row[][]> = fc.array(fc.oneof(rowsArbitrary(40), tiesArbitrary), {
  minLength: 1,
  maxLength: 12,
});

/** Returns a cursor over a file of rows, which has to load its blocks unless it `isLoaded`. */
export async function cursorOf(
  rows: readonly Row[],
  blockBytes: number,
  memory: WorkMemory | undefined,
  isLoaded: boolean,
): Promise<SstCursor> {
  const { bytes } = encodeSst(rows, { blockBytes });
  if (isLoaded) return Sst.openBytes(bytes).cursor({ memory });
  const sst = await Sst.open(sourceOf(bytes), { size: bytes.length });
  return sst.cursor({ memory, readAheadBytes: 300 });
}

/** Returns a copy of a row of a block. */
export function rowOf(block: Block, row: number): Row {
  return {
    key: block.keyBytes.slice(block.keyStartAt(row), block.keyStartAt(row + 1)),
    timestamp: block.timestampAt(row),
    endTimestamp: block.endAt(row),
    kind: block.kindAt(row),
    value: block.valueBytes.slice(block.valueStartAt(row), block.valueStartAt(row + 1)),
  };
}

/** Tells whether there are two rows, of one key. */
export function hasKeyOf(left: Row | undefined, right: Row | undefined): boolean {
  return left !== undefined && right !== undefined && compareBytes(left.key, right.key) === 0;
}

/** Returns the rows of all inputs in the order of a merge, each with its input. */
export function mergedRows(inputs: readonly (readonly Row[])[]): (Row & { readonly input: number })[] {
  return inputs
    .flatMap((rows, input) => rows.map((row) => ({ ...row, input })))
    .sort((left, right) => compareRows(left, right) || left.input - right.input);
}
