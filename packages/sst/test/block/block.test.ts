/** What scans ask of a decoded block: which rows can be taken as they are, and copies of them. */
import { compareBytes } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Block } from '../../src/block/block.ts';
import { BlockBuilder } from '../../src/block/block-builder.ts';
import { decodeBlock, decodeCompactBlock } from '../../src/block/decode-block.ts';
import { DELETE, MERGE, NEVER, PUT, type RowKind } from '../../src/row.ts';
import { ByteSink } from '../../src/sink.ts';
import { sectionOf } from '../support/section.ts';

interface Row {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly timestamp: number;
  readonly end: number;
  readonly kind: RowKind;
}

const rowOf = (kinds: readonly RowKind[], ends: readonly number[]): fc.Arbitrary<Row> =>
  fc.record({
    key: fc.array(fc.nat(1), { maxLength: 7 }).map((bytes) => Uint8Array.from(bytes)),
    value: fc.uint8Array({ maxLength: 60 }),
    timestamp: fc.integer({ min: 1, max: 4 }),
    end: fc.constantFrom(...ends),
    kind: fc.constantFrom(...kinds),
  });

const order = (left: Row, right: Row): number =>
  compareBytes(left.key, right.key) || right.timestamp - left.timestamp;

/** Blocks whose kinds and ends are constant or not, each on its own. */
const rowsArbitrary = fc
  .tuple(
    fc.constantFrom<RowKind[]>([PUT], [MERGE], [PUT, PUT, DELETE, MERGE]),
    fc.constantFrom([NEVER], [5], [NEVER, 5, 6]),
  )
  .chain(([kinds, ends]) =>
    fc.uniqueArray(rowOf(kinds, ends), { minLength: 1, comparator: (a, b) => order(a, b) === 0 }),
  )
  .map((rows) => rows.toSorted(order));

function bytesOf(rows: readonly Row[]): Uint8Array {
  const builder = new BlockBuilder();
  for (const { key, timestamp, end, kind, value } of rows)
    builder.push(key, 0, key.length, timestamp, end, kind, value, 0, value.length);
  const sink = new ByteSink();
  builder.encode(sink);
  return sink.view().slice();
}

function blockOf(rows: readonly Row[]): Block {
  return decodeBlock(sectionOf(bytesOf(rows)), undefined);
}

function rowsOf(block: Block): Row[] {
  return Array.from({ length: block.rows }, (_, row) => ({
    key: block.keyBytes.slice(block.keyStartAt(row), block.keyStartAt(row + 1)),
    value: block.valueBytes.slice(block.valueStartAt(row), block.valueStartAt(row + 1)),
    timestamp: block.timestampAt(row),
    end: block.endAt(row),
    kind: block.kindAt(row),
  }));
}

it('a compact block has its rows in memory of its own, which it weighs; no other is freed', async () => {
  await fc.assert(
    fc.property(rowsArbitrary, rowsArbitrary, fc.boolean(), (given, next, hasValues) => {
      const rows = hasValues ? given : given.map((row) => ({ ...row, value: new Uint8Array(0) }));
      const bytes = bytesOf(rows);
      const [block, plain] = [decodeCompactBlock(sectionOf(bytes), undefined), blockOf(rows)];
      bytes.fill(0xff);
      decodeCompactBlock(sectionOf(bytesOf(next)), undefined);
      expect(rowsOf(block)).toEqual(rows);
      for (const { key } of rows) expect(block.find(key)).toBe(plain.find(key));
      expect(block.weight).toBeGreaterThan(block.keyBytes.buffer.byteLength);
      block.free();
      plain.free();
      expect([block.table.length, block.keyBytes.length, block.valueBytes.length]).toEqual([0, 0, 0]);
      expect(rowsOf(plain)).toEqual(rows);
    }),
    { numRuns: 1000 },
  );
});

it('lone puts are visible puts that no version follows; of puts of distinct keys without an end, all of them', async () => {
  const times = fc.constantFrom(0, 2, 4, 5, NEVER);
  await fc.assert(
    fc.property(
      rowsArbitrary,
      times,
      fc.constantFrom(-1, -1, 0, 2),
      fc.nat(),
      fc.nat(),
      (rows, asOf, above, one, other) => {
        const from = one % rows.length;
        const end = other % (rows.length + 1);
        const isAlone = ({ key }: Row, row: number): boolean =>
          row + 1 === rows.length || compareBytes(key, (rows[row + 1] as Row).key) !== 0;
        const isVisible = (row: Row): boolean =>
          row.kind === PUT &&
          row.timestamp <= asOf &&
          row.timestamp > above &&
          (row.end === NEVER || row.end > asOf);
        let most = from;
        while (most < end && isVisible(rows[most] as Row) && isAlone(rows[most] as Row, most)) most += 1;
        const to = blockOf(rows).lonePutsEnd(from, end, asOf, above);
        const isPlain = rows.every((row, at) => row.kind === PUT && row.end === NEVER && isAlone(row, at));
        expect(to).toBeGreaterThanOrEqual(isPlain ? most : from);
        expect(to).toBeLessThanOrEqual(most);
      },
    ),
    { numRuns: 3000 },
  );
});

it('backwards, lone puts are visible puts that no version comes before', async () => {
  const times = fc.constantFrom(0, 2, 4, 5, NEVER);
  await fc.assert(
    fc.property(rowsArbitrary, times, fc.constantFrom(-1, -1, 0, 2), fc.nat(), (rows, asOf, above, place) => {
      const block = blockOf(rows);
      const from = 1 + (place % rows.length);
      const start = block.lonePutsStart(from, rows.length, asOf, above);
      expect(start).toBeGreaterThanOrEqual(from);
      for (let row = start; row < rows.length; row += 1) {
        expect(block.isPutAt(row, asOf, above)).toBe(true);
        expect(rows[row - 1]?.key).not.toEqual(rows[row]?.key);
      }
      if (block.isDistinct && start > from) expect(block.isPutAt(start - 1, asOf, above)).toBe(false);
    }),
    { numRuns: 1000 },
  );
});

it('rows that are short of a key are counted in both directions', async () => {
  const keys = rowOf([PUT], [NEVER]).map(({ key }) => key);
  const directions = fc.constantFrom(1 as const, -1 as const);
  await fc.assert(
    fc.property(rowsArbitrary, keys, directions, fc.nat(), fc.nat(), (rows, key, direction, one, other) => {
      const row = one % rows.length;
      const ahead = direction === 1 ? rows.slice(row) : rows.slice(0, row + 1).reverse();
      const count = other % (ahead.length + 1);
      const short = ahead.slice(0, count).filter((each) => direction * compareBytes(each.key, key) < 0);
      const bytes = Uint8Array.of(1, ...key, 1);
      expect(blockOf(rows).countShortOf(row, count, direction, bytes, 1, 1 + key.length)).toBe(short.length);
    }),
    { numRuns: 3000 },
  );
});

it('rows are copied behind those that are there', async () => {
  await fc.assert(
    fc.property(rowsArbitrary, fc.nat(), (rows, place) => {
      const cut = place % rows.length;
      const turned = [...rows.slice(cut), ...rows.slice(0, cut)];
      const columns = {
        keyBytes: new Uint8Array(rows.reduce((sum, { key }) => sum + key.length, 0)),
        keyStarts: new Uint32Array(rows.length + 1),
        valueBytes: new Uint8Array(rows.reduce((sum, { value }) => sum + value.length, 0)),
        valueStarts: new Uint32Array(rows.length + 1),
        timestamps: new Float64Array(rows.length),
      };
      const block = blockOf(rows);
      block.copyRows(cut, rows.length, columns, 0);
      block.copyRows(0, cut, columns, rows.length - cut, new DataView(columns.valueBytes.buffer));
      for (const [row, { key, value, timestamp }] of turned.entries()) {
        expect(columns.keyBytes.subarray(columns.keyStarts[row], columns.keyStarts[row + 1])).toEqual(key);
        expect(columns.valueBytes.subarray(columns.valueStarts[row], columns.valueStarts[row + 1])).toEqual(
          value,
        );
        expect(columns.timestamps[row]).toBe(timestamp);
      }
    }),
  );
});

it('the lower bound is the same however many rows are wanted from there on', async () => {
  const keys = rowOf([PUT], [NEVER]).map(({ key }) => key);
  const times = fc.constantFrom(Number.NEGATIVE_INFINITY, 2, Number.POSITIVE_INFINITY);
  const counts = fc.oneof(fc.nat(20), fc.double());
  await fc.assert(
    fc.property(rowsArbitrary, keys, times, counts, (rows, key, timestamp, rowsWanted) => {
      const before = rows.filter((row) => (compareBytes(row.key, key) || timestamp - row.timestamp) < 0);
      expect(blockOf(rows).lowerBound(key, timestamp, rowsWanted)).toBe(before.length);
    }),
    { numRuns: 3000 },
  );
});
