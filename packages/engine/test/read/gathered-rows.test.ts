/** Rows that were gathered, taken one by one and as chunks, against a list of them. */
import { type Block, encodeSst, PUT, type Row, Sst } from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { ScanRow } from '../../src/api.ts';
import { GatheredRows } from '../../src/read/gathered-rows.ts';

const BLOCK_ROWS = 60;
/** None, few, and more than rows share their memory with. */
const VALUE_BYTES = [0, 3, 50, 900];

function rowOf(block: number, row: number): ScanRow {
  const bytes = VALUE_BYTES[block % 2 === 0 ? row % 3 : 3] as number;
  const value = Uint8Array.from({ length: bytes }, (_, at) => 1 + ((block + 7 * row + at) % 250));
  return {
    key: Uint8Array.of(1 + block, 1 + row, ...new Array(row % 3).fill(1)),
    value,
    timestamp: 1 + row + block,
  };
}

const blocks = Array.from({ length: 4 }, (_, block): Block => {
  const rows = Array.from({ length: BLOCK_ROWS }, (_, row): Row => ({ ...rowOf(block, row), kind: PUT }));
  const cursor = Sst.openBytes(encodeSst(rows, { blockBytes: 2 ** 20 }).bytes).cursor();
  cursor.seekFirst();
  return cursor.block as Block;
});

/** What a merge does next with a block: it passes over some rows, and gives some as they are, or one as resolved. */
const move = fc.record({
  block: fc.nat(blocks.length - 1),
  passed: fc.constantFrom(0, 0, 0, 1),
  rows: fc.constantFrom(1, 1, 1, 2, 45),
  isResolved: fc.constantFrom(false, false, false, true),
});
type Move = typeof move extends fc.Arbitrary<infer T> ? T : never;

/** Makes the moves, and returns the rows that they give. */
function gather(into: GatheredRows, moves: readonly Move[], isBackward = false): ScanRow[] {
  const reached = blocks.map(() => 0);
  return moves.flatMap(({ block, passed, rows, isResolved }) => {
    const from = (reached[block] as number) + passed;
    const to = Math.min(from + (isResolved ? 1 : rows), BLOCK_ROWS);
    if (from >= to) return [];
    reached[block] = to;
    const rowAt = (at: number): ScanRow => rowOf(block, isBackward ? BLOCK_ROWS - 1 - at : at);
    if (isResolved) into.addRow(rowAt(from));
    else if (isBackward) into.addRowsBack(blocks[block] as Block, BLOCK_ROWS - to, BLOCK_ROWS - from);
    else into.addRows(blocks[block] as Block, from, to);
    return Array.from({ length: to - from }, (_, at) => rowAt(from + at));
  });
}

const textOf = ({ key, value, timestamp }: ScanRow): string => `${key.join()} ${value.join()} ${timestamp}`;

it('come back in order, however they are taken, and whatever was left of those before them', async () => {
  const use = fc.record({
    moves: fc.array(move, { minLength: 1, maxLength: 80, size: 'max' }),
    isBackward: fc.boolean(),
    taken: fc.oneof(fc.constantFrom('chunk' as const, Number.POSITIVE_INFINITY), fc.nat(20)),
  });
  await fc.assert(
    fc.property(fc.array(use, { maxLength: 4 }), (uses) => {
      const gathered = new GatheredRows();
      for (const { moves, isBackward, taken } of uses) {
        const expected = gather(gathered, moves, isBackward);
        expect(gathered.length).toBe(expected.length);
        expect([...gathered.lastKey()]).toEqual([...(expected.at(-1) as ScanRow).key]);
        const chunk = taken === 'chunk' ? gathered.takeChunk() : undefined;
        const wanted = expected.slice(0, taken === 'chunk' ? undefined : taken);
        const found = wanted.map((_, at) => {
          const row = chunk?.row(at) ?? gathered.takeRow();
          const text = textOf(row);
          // Neither a later row nor a block may suffer.
          row.key.fill(0);
          row.value.fill(0);
          return text;
        });
        expect(found).toEqual(wanted.map(textOf));
        expect(gathered.length).toBe(expected.length - wanted.length);
        if (gathered.length > 0) gathered.clear();
      }
    }),
  );
});

it('that were passed over are in nobody’s memory', () => {
  const gathered = new GatheredRows();
  const next = { passed: 0, rows: 1, isResolved: false } as const;
  const expected = gather(gathered, [
    { ...next, block: 1 },
    { ...next, block: 0 },
    { ...next, block: 1, passed: 1 },
  ]);
  const rows = expected.map(() => gathered.takeRow());
  const [first, , last] = rows as [ScanRow, ScanRow, ScanRow];
  const between = Buffer.from(
    last.value.buffer,
    first.key.byteOffset,
    last.value.byteOffset - first.key.byteOffset,
  );
  expect(between.includes(Buffer.from(rowOf(1, 1).key))).toBe(false);
});
