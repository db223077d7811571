import { compareBytes } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import type { Block } from '../../src/block/block.ts';
import { ChosenRows } from '../../src/block/chosen-rows.ts';
import { WorkMemory } from '../../src/block/work-memory.ts';
import { MergingCursor } from '../../src/cursor/merging-cursor.ts';
import type { SstCursor } from '../../src/reader/sst-cursor.ts';
import { NEVER, PUT, ROW, type Row } from '../../src/row.ts';
import { cursorOf, hasKeyOf, inputsArbitrary, mergedRows, rowOf } from '../support/merge-inputs.ts';
import { keyArbitrary, rowAt, textOf } from '../support/rows.ts';
import { settled } from '../support/walk.ts';

describe('choosing rows that are alone of their keys', () => {
  it('looks at few of many inputs', async () => {
    const rows = (input: number): Row[] =>
      [0, 1, 2].map((at) => ({
        key: Uint8Array.of(input >> 1, at),
        timestamp: input,
        kind: PUT,
        value: Uint8Array.of(at),
      }));
    const inputs = await Promise.all(
      Array.from({ length: 256 }, (_, input) => cursorOf(rows(input), 4000, undefined, true)),
    );
    const cursor = new MergingCursor<SstCursor>(inputs);
    cursor.seekFirst();
    const looks = inputs.map((input) => vi.spyOn(input, 'block', 'get'));
    const chosen = new ChosenRows();
    chosen.clear();
    cursor.chooseLone(chosen, undefined, undefined);
    expect([chosen.length, cursor.source]).toEqual([0, 1]);
    expect(looks.filter(({ mock }) => mock.calls.length > 0).length).toBeLessThan(20);
  });

  it('gives rows that are next, alone, and wanted, and goes on behind them', async () => {
    let chosenRows = 0;
    let allRows = 0;
    await fc.assert(
      fc.property(
        inputsArbitrary,
        fc.constantFrom(60, 400, 4000),
        fc.constantFrom(undefined, 500, 1_000_000),
        fc.array(fc.nat(40), { minLength: 1, maxLength: 6 }),
        fc.oneof(fc.constant(undefined), fc.nat(30), fc.constant(NEVER - 1)),
        fc.oneof(fc.constant(undefined), keyArbitrary),
        fc.boolean(),
        async (inputs, blockBytes, chunkBytes, mostRows, asOf, below, isLoaded) => {
          const expected = mergedRows(inputs);
          const texts = expected.map(textOf);
          const memory = chunkBytes === undefined ? undefined : new WorkMemory(chunkBytes);
          const cursors = inputs.map((rows) => cursorOf(rows, blockBytes, memory, isLoaded));
          const cursor = new MergingCursor<SstCursor>(await Promise.all(cursors));
          const chosen = new ChosenRows();
          let step = await settled(cursor, cursor.seekFirst());
          let at = 0;
          for (let turn = 0; step === ROW; turn += 1) {
            const most = mostRows[turn % mostRows.length] as number;
            chosen.clear(most);
            // A row of which newer versions were passed is not asked for.
            if (at === 0 || !hasKeyOf(expected[at - 1], expected[at])) cursor.chooseLone(chosen, asOf, below);
            expect(chosen.length).toBeLessThanOrEqual(most);
            for (let index = 0; index < chosen.length; index += 1, at += 1) {
              const row = rowOf(chosen.blocks[index] as Block, chosen.rows[index] as number);
              expect(textOf(row)).toBe(texts[at]);
              for (const neighbour of [expected[at - 1], expected[at + 1]])
                expect(hasKeyOf(neighbour, row)).toBe(false);
              expect(below === undefined || compareBytes(row.key, below) < 0).toBe(true);
              if (asOf === undefined) continue;
              expect(row.kind).toBe(PUT);
              expect(row.timestamp <= asOf && (row.endTimestamp as number) > asOf).toBe(true);
            }
            chosenRows += chosen.length;
            // A merge never chooses the last row of a block, so there is a current one.
            expect(cursor.step).toBe(ROW);
            expect(textOf(rowAt(cursor))).toBe(texts[at]);
            at += 1;
            step = await settled(cursor, cursor.next());
          }
          expect(at).toBe(texts.length);
          allRows += at;
        },
      ),
      { numRuns: 300 },
    );
    expect(chosenRows).toBeGreaterThan(allRows / 20);
  });
});
