import { ClorthoError } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Block } from '../../src/block/block.ts';
import { ChosenRows } from '../../src/block/chosen-rows.ts';
import { WorkMemory } from '../../src/block/work-memory.ts';
import { minMax } from '../../src/collector/min-max.ts';
import { Sst } from '../../src/reader/sst.ts';
import { PUT, ROW, type Row } from '../../src/row.ts';
import { encodeSst } from '../../src/writer/encode-sst.ts';
import { SstWriter } from '../../src/writer/sst-writer.ts';
import type { SstWriterOptions } from '../../src/writer/writer-options.ts';
import { rowsArbitrary } from '../support/rows.ts';

const collectors = [minMax('timestamps', ({ timestamp }) => timestamp)];

describe('appending the rows of blocks', () => {
  it('gives the bytes that appending them one by one gives, whichever memory they are in', async () => {
    await fc.assert(
      fc.property(
        rowsArbitrary(60),
        fc.constantFrom(1, 100, 1000, 32_768),
        fc.constantFrom('stored', 'absent'),
        fc.constantFrom(undefined, 1, 300, 2000, 1_000_000),
        fc.boolean(),
        fc.array(fc.nat(6), { minLength: 1, maxLength: 9 }),
        (versions, blockBytes, timestamps, chunkBytes, isSame, counts) => {
          const rows = versions.filter((row, index) => index === 0 || !hasKeyOf(row, versions[index - 1]));
          const options: SstWriterOptions = { blockBytes, timestamps, collectors, codec: 'none' };
          const expected = encodeSst(rows, options);
          const memory = chunkBytes === undefined ? undefined : new WorkMemory(chunkBytes);
          const writer = new SstWriter({ ...options, memory: isSame ? memory : new WorkMemory(500) });
          const cursor = Sst.openBytes(expected.bytes, { timestamp: 5 }).cursor({ memory });
          const chosen = new ChosenRows();
          let step = cursor.seekFirst();
          for (let turn = 0; step === ROW; turn += 1) {
            // One comes the other way: the two may be mixed.
            writer.appendFrom(cursor);
            step = cursor.next();
            chosen.clear(counts[turn % counts.length]);
            for (; step === ROW && chosen.hasRoom; step = cursor.next())
              chosen.add(cursor.block as Block, cursor.row);
            writer.appendChosen(chosen);
          }
          const summary = writer.finish();
          expect(Buffer.concat(writer.take()).equals(expected.bytes)).toBe(true);
          expect(summary).toEqual(expected.summary);
        },
      ),
      { numRuns: 200 },
    );
  });

  it('copies rows that follow each other in a block, and others, of blocks of several inputs', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.nat(2), { minLength: 1, maxLength: 400 }),
        fc.constantFrom(100, 700, 32_768),
        fc.constantFrom(undefined, 300, 1_000_000),
        (inputs, blockBytes, chunkBytes) => {
          const rows = inputs.map((_, index) => putOf(index));
          const expected = encodeSst(rows, { blockBytes });
          const memory = chunkBytes === undefined ? undefined : new WorkMemory(chunkBytes);
          const cursors = [0, 1, 2].map((input) => {
            const of = encodeSst(rows.filter((_, index) => inputs[index] === input));
            const cursor = Sst.openBytes(of.bytes).cursor({ memory });
            cursor.seekFirst();
            return cursor;
          });
          const writer = new SstWriter({ blockBytes, memory });
          const chosen = new ChosenRows();
          for (const input of inputs) {
            const cursor = cursors[input] as (typeof cursors)[number];
            chosen.add(cursor.block as Block, cursor.row);
            cursor.next();
            if (chosen.hasRoom) continue;
            writer.appendChosen(chosen);
            chosen.clear();
          }
          writer.appendChosen(chosen);
          expect(writer.finish()).toEqual(expected.summary);
          expect(Buffer.concat(writer.take()).equals(expected.bytes)).toBe(true);
        },
      ),
      { numRuns: 100 },
    );
  });

  it('is refused after the end', () => {
    const { bytes } = encodeSst([putOf(1)]);
    const cursor = Sst.openBytes(bytes).cursor();
    cursor.seekFirst();
    const writer = new SstWriter();
    const chosen = new ChosenRows();
    chosen.add(cursor.block as Block, cursor.row);
    writer.appendChosen(chosen);
    writer.finish();
    expect(() => writer.appendChosen(chosen)).toThrow(ClorthoError);
  });
});

describe('chosen rows', () => {
  it('have room for so many rows, and for so many bytes', () => {
    const { bytes } = encodeSst([{ ...putOf(1), value: new Uint8Array(20_000) }]);
    const cursor = Sst.openBytes(bytes).cursor();
    cursor.seekFirst();
    const chosen = new ChosenRows();
    chosen.clear(1);
    chosen.add(cursor.block as Block, 0);
    expect(chosen.hasRoom).toBe(false);
    chosen.clear();
    chosen.add(cursor.block as Block, 0);
    expect(chosen.hasRoom).toBe(true);
    chosen.add(cursor.block as Block, 0);
    expect([chosen.hasRoom, chosen.length, chosen.bytes]).toEqual([false, 2, 2 * (20_000 + 8)]);
    chosen.clear(0);
    expect(chosen.hasRoom).toBe(false);
  });
});

/** A row of which the key and the length of the value depend on its number. */
function putOf(number: number): Row {
  const key = new TextEncoder().encode(`k${String(number).padStart(7, '0')}`);
  return { key, timestamp: number, kind: PUT, value: new Uint8Array(number % 90).fill(number) };
}

function hasKeyOf(row: { key: Uint8Array }, other: { key: Uint8Array } | undefined): boolean {
  return other !== undefined && Buffer.compare(row.key, other.key) === 0;
}
