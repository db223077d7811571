/** A merge that moves by stretches, against the list of its rows. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { MergingCursor } from '../../src/cursor/merging-cursor.ts';
import type { SstCursor } from '../../src/reader/sst-cursor.ts';
import { ROW, type Row } from '../../src/row.ts';
import { cursorOf, hasKeyOf, inputsArbitrary, mergedRows } from '../support/merge-inputs.ts';
import { rowAt, textOf } from '../support/rows.ts';
import { settled } from '../support/walk.ts';

const blockSizes = fc.constantFrom(60, 400, 4000);

async function mergeOf(inputs: readonly Row[][], blockBytes: number): Promise<MergingCursor<SstCursor>> {
  const cursors = inputs.map((rows, input) => cursorOf(rows, blockBytes, undefined, input % 2 === 0));
  return new MergingCursor(await Promise.all(cursors));
}

it.each([1, -1])(
  'the lead is all rows before the next key of another input; direction %i',
  async (direction) => {
    let longest = 0;
    const counts = fc.array(fc.nat(40), { minLength: 1, maxLength: 6 });
    await fc.assert(
      fc.property(inputsArbitrary, blockSizes, counts, async (inputs, blockBytes, most) => {
        const rows = direction === 1 ? mergedRows(inputs) : mergedRows(inputs).reverse();
        const cursor = await mergeOf(inputs, blockBytes);
        let step = await settled(cursor, direction === 1 ? cursor.seekFirst() : cursor.seekLast());
        let at = 0;
        for (let turn = 0; step === ROW; turn += 1) {
          expect(textOf(rowAt(cursor))).toBe(textOf(rows[at] as Row));
          const { row, rowStart, rowEnd } = cursor.current;
          const inBlock = direction === 1 ? rowEnd - 1 - row : row - rowStart;
          const count = Math.min(inBlock, most[turn % most.length] as number);
          const other = rows.slice(at).find(({ input }) => input !== cursor.source);
          const end = rows.slice(at, at + count).findIndex((each) => hasKeyOf(each, other));
          const lead = cursor.lead(count);
          expect(lead).toBe(end < 0 ? count : end);
          longest = Math.max(longest, lead);
          at += Math.max(1, lead);
          if (lead > 0) step = cursor.moveTo(row + direction * lead);
          else step = await settled(cursor, direction === 1 ? cursor.next() : cursor.previous());
        }
        expect(at).toBe(rows.length);
      }),
      { numRuns: 150 },
    );
    expect(longest).toBeGreaterThan(10);
  },
);
