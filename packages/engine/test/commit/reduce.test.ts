/** A group of batches, reduced to one row per key, against applying its operations one after the other. */
import { allSteps, concatBytes, decodeUtf8, encodeUtf8 } from '@clortho/base';
import { newShardMap } from '@clortho/manifest';
import { DELETE, MERGE, PUT } from '@clortho/sst';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Operation } from '../../src/api.ts';
import type { Family } from '../../src/catalog/family.ts';
import { gatherColumns } from '../../src/commit/columns.ts';
import { type RowSet, reduceBatches } from '../../src/commit/reduce.ts';
import { parseBatch } from '../../src/input/batch.ts';
import { BatchMemory } from '../../src/input/batch-memory.ts';

const append = {
  name: 'append',
  version: 1,
  merge: (older: Uint8Array, newer: Uint8Array) => concatBytes([older, newer]),
};

function familyOf(number: number): Family {
  return { record: { number, name: `f${number}` }, operator: append } as unknown as Family;
}

const FAMILIES = [familyOf(0), familyOf(1)] as const;
const byName = (name: string | undefined): Family => FAMILIES[name === 'f1' ? 1 : 0];
const NAMES = { [PUT]: 'put', [DELETE]: 'del', [MERGE]: 'merge' };

/** What the operations on a key come to: a row, or nothing but what a range delete wiped. */
interface Outcome {
  row?: { kind: number; value: string };
  isWiped: boolean;
}

/** Applies operations in order; returns `family/key kind value` of every row that is left, and the range deletes. */
function applied(operations: readonly Operation[]): { rows: string[]; ranges: string[] } {
  const outcomes = new Map<string, Outcome>();
  const starts = new Set<string>();
  const inside = new Set<string>();
  for (const operation of operations) {
    const family = operation.family ?? 'f0';
    if (operation.type === 'deleteRange') {
      const { start, end } = operation;
      if (start === end) continue;
      for (const key of KEYS.filter((one) => one >= String(start) && one < String(end))) {
        outcomes.set(`${family}/${key}`, { isWiped: true });
        (key === start ? starts : inside).add(`${family}/${key}`);
      }
      continue;
    }
    const id = `${family}/${String(operation.key)}`;
    const before = outcomes.get(id) ?? { isWiped: false };
    const value = operation.type === 'del' ? '' : String(operation.value);
    if (operation.type === 'put') before.row = { kind: PUT, value };
    else if (operation.type === 'del') before.row = { kind: DELETE, value };
    else if (before.row === undefined) before.row = { kind: before.isWiped ? PUT : MERGE, value };
    else if (before.row.kind === DELETE) before.row = { kind: PUT, value };
    else before.row = { kind: before.row.kind, value: before.row.value + value };
    outcomes.set(id, before);
  }
  const rows = [...outcomes].flatMap(([id, { row }]) => {
    return row === undefined ? [] : [`${id} ${NAMES[row.kind as typeof PUT]} ${row.value}`];
  });
  // Bounds are keys: a range goes on over those that lie inside of one that was given.
  const ranges = ['f0', 'f1'].flatMap((name) => {
    const bounds = KEYS.filter((key) => !inside.has(`${name}/${key}`));
    return bounds.flatMap((start, at) =>
      starts.has(`${name}/${start}`) ? [`${name} ${start} ${bounds[at + 1]}`] : [],
    );
  });
  return { rows: rows.sort(), ranges };
}

/** Reads rows of a set as a writer does. */
function rowsOf({ family, rows: { columns, order, kinds, values } }: RowSet): string[] {
  const { bytes, keyStarts, keyEnds, valueEnds } = columns;
  return Array.from(order, (operation, row) => {
    const key = decodeUtf8(bytes.subarray(keyStarts[operation], keyEnds[operation]));
    const value = values.get(operation) ?? bytes.subarray(keyEnds[operation], valueEnds[operation]);
    return `${family.record.name}/${key} ${NAMES[kinds[row] as typeof PUT]} ${decodeUtf8(value)}`;
  });
}

const KEYS = ['a', 'aa', 'b', 'ba', 'c', 'd'];
const key = fc.constantFrom(...KEYS);
const family = fc.constantFrom(undefined, 'f0', 'f1');
const value = fc.oneof(
  fc.constantFrom('', '1', '22'),
  fc.nat(900).map((length) => 'x'.repeat(length)),
);
const operation: fc.Arbitrary<Operation> = fc.oneof(
  { weight: 3, arbitrary: fc.record({ type: fc.constant('put' as const), key, value, family }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant('merge' as const), key, value, family }) },
  fc.record({ type: fc.constant('del' as const), key, family }),
  fc.tuple(fc.constantFrom(...KEYS), fc.constantFrom(...KEYS), family).map(([one, two, name]) => ({
    type: 'deleteRange' as const,
    start: one < two ? one : two,
    end: one < two ? two : one,
    family: name,
  })),
);
const group = fc.array(fc.array(operation, { minLength: 1, maxLength: 90, size: 'max' }), {
  minLength: 1,
  maxLength: 4,
});

describe('reducing a group of batches', () => {
  it('leaves what its operations come to, one row per key, in key order', async () => {
    await fc.assert(
      fc.property(
        group,
        fc.constantFrom([], ['b'], ['aa', 'c']),
        fc.boolean(),
        (batches, splits, isTogether) => {
          const memory = new BatchMemory();
          const map = newShardMap(splits.map(encodeUtf8));
          const sets = allSteps(
            reduceBatches(
              batches.map((batch) => parseBatch(batch, byName, isTogether ? memory : new BatchMemory())),
              map,
            ),
          );
          const expected = applied(batches.flat());
          expect(sets.flatMap(rowsOf).sort()).toEqual(expected.rows);
          for (const set of sets) {
            const rows = rowsOf(set);
            const keys = rows.map((row) => row.split(' ')[0]);
            expect(keys).toEqual(keys.toSorted((one, two) => (String(one) < String(two) ? -1 : 1)));
            const isInShard = (name: string): boolean =>
              (set.shard === 0 || name >= (splits[set.shard - 1] as string)) &&
              (set.shard === splits.length || name < (splits[set.shard] as string));
            for (const row of rows) expect(isInShard(row.slice(3, row.indexOf(' ')))).toBe(true);
            for (const { start } of set.rangeDeletes) expect(isInShard(decodeUtf8(start))).toBe(true);
            expect(rows.length + set.rangeDeletes.length).toBeGreaterThan(0);
          }
          // They are those that were given, joined where they overlap, and cut where shards begin.
          const cut = expected.ranges.flatMap((range) => {
            const [name, start = '', end = ''] = range.split(' ');
            const bounds = [start, ...splits.filter((split) => start < split && split < end), end];
            return bounds.slice(1).map((bound, at) => `${name} ${bounds[at]} ${bound}`);
          });
          const ranges = sets.flatMap(({ family: { record }, rangeDeletes }) =>
            rangeDeletes.map(({ start, end }) => `${record.name} ${decodeUtf8(start)} ${decodeUtf8(end)}`),
          );
          expect(ranges.sort()).toEqual(cut.sort());
        },
      ),
      { numRuns: 400 },
    );
  });

  it('takes steps for many operations, and parts no key by them', () => {
    const operations = Array.from(
      { length: 30_000 },
      (_, at): Operation => ({ type: 'put', key: `${at % 4999}`, value: `${at}` }),
    );
    const reducing = () =>
      reduceBatches([parseBatch(operations, byName, new BatchMemory())], newShardMap([]));
    expect(allSteps(reducing()).flatMap(rowsOf).sort()).toEqual(applied(operations).rows);
    expect([...reducing()].length).toBeGreaterThan(12);
  });

  it('copies each of many operands of one key a few times, not once for every other', () => {
    let copied = 0;
    const merge = (older: Uint8Array, newer: Uint8Array): Uint8Array => {
      copied += older.length + newer.length;
      return append.merge(older, newer);
    };
    const counting = { ...FAMILIES[0], operator: { ...append, merge } };
    const operations = Array.from(
      { length: 1000 },
      (_, at): Operation => ({ type: 'merge', key: 'a', value: `${at % 7}` }),
    );
    const batch = parseBatch(operations, () => counting, new BatchMemory());
    expect(allSteps(reduceBatches([batch], newShardMap([]))).flatMap(rowsOf)).toEqual(
      applied(operations).rows,
    );
    expect(copied).toBeLessThanOrEqual(10 * 1000);
  });

  it('merges many operands of one key in steps, by the halves that it takes for few', () => {
    let [merges, most] = [0, 0];
    const merge = (older: Uint8Array, newer: Uint8Array): Uint8Array => {
      most = Math.max(most, ++merges);
      return encodeUtf8(`(${decodeUtf8(older)}${decodeUtf8(newer)})`);
    };
    const halves = (values: readonly string[]): string => {
      const middle = Math.ceil(values.length / 2);
      return values.length === 1
        ? `${values[0]}`
        : `(${halves(values.slice(0, middle))}${halves(values.slice(middle))})`;
    };
    const values = Array.from({ length: 10_001 }, (_, at) => `${at % 7}`);
    const operations: Operation[] = [
      { type: 'del', key: 'a' },
      ...['a', 'b'].flatMap((key) => values.map((value): Operation => ({ type: 'merge', key, value }))),
      { type: 'put', key: 'c', value: 'first' },
      { type: 'merge', key: 'c', value: 'last' },
      { type: 'put', key: 'd', value: 'alone' },
    ];
    const batch = parseBatch(
      operations,
      () => ({ ...FAMILIES[0], operator: { ...append, merge } }),
      new BatchMemory(),
    );
    const steps = reduceBatches([batch], newShardMap([]));
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) merges = 0;
    expect(step.value.flatMap(rowsOf)).toEqual([
      `f0/a put ${halves(values)}`,
      `f0/b merge ${halves(values)}`,
      'f0/c put (firstlast)',
      'f0/d put alone',
    ]);
    expect(most).toBeLessThan(2100);
  });

  it.each([
    ['one batch of many rows', 1, 70_000, 1, 4],
    ['many batches of one row', 10_000, 1, 1, 4],
    ['batches of large values', 2, 40, 100_000, 6],
  ])('gathers %s in steps', (_, count, rows, valueBytes, steps) => {
    const batches = Array.from({ length: count }, (_, batch) =>
      Array.from({ length: rows }, (_, row): Operation => {
        const name = `${batch}-${row}`;
        return { type: 'put', key: name, value: name.padEnd(valueBytes, '.') };
      }),
    );
    // In two pieces of memory, unless it is one batch.
    const memories = [new BatchMemory(), new BatchMemory()];
    const parsed = batches.map((batch, at) => parseBatch(batch, byName, memories[at % 2] as BatchMemory));
    expect([...gatherColumns(parsed)].length).toBeGreaterThanOrEqual(steps);
    const found = allSteps(reduceBatches(parsed, newShardMap([])))
      .flatMap(rowsOf)
      .sort();
    const expected = applied(batches.flat()).rows;
    expect([found.length, found.findIndex((row, at) => row !== expected[at])]).toEqual([expected.length, -1]);
  });

  it('gathers many range deletes in steps, in one batch or in many, and one family after the other', () => {
    const stepsOf = (batches: readonly Operation[][]): number =>
      [...gatherColumns(batches.map((batch) => parseBatch(batch, byName, new BatchMemory())))].length;
    const ranges = (length: number): Operation[] =>
      Array.from({ length }, (_, at) => ({ type: 'deleteRange', start: `${at}`, end: `${at}!` }));
    expect(stepsOf([ranges(20_000)])).toBeGreaterThan(5);
    expect(stepsOf(Array.from({ length: 100 }, () => ranges(200)))).toBeGreaterThan(5);
    expect(stepsOf([['f0', 'f1'].map((family) => ({ type: 'del', key: 'a', family }))])).toBe(1);
  });

  it('gathers an ordinary group at once', () => {
    const memory = new BatchMemory();
    const batch = Array.from(
      { length: 1000 },
      (_, row): Operation => ({ type: 'put', key: `${row}`, value: 'v' }),
    );
    expect([...gatherColumns(Array.from({ length: 8 }, () => parseBatch(batch, byName, memory)))]).toEqual(
      [],
    );
  });

  it('drops a put that a later range delete covers, though no key comes twice', () => {
    const operations: Operation[] = [
      { type: 'put', key: 'a', value: '1' },
      { type: 'deleteRange', start: 'a', end: 'b' },
    ];
    const batch = parseBatch(operations, byName, new BatchMemory());
    expect(allSteps(reduceBatches([batch], newShardMap([]))).flatMap(rowsOf)).toEqual([]);
  });

  it('takes copies: what a caller changes afterwards is not written', () => {
    const bytes = Buffer.from('before');
    const batch = parseBatch([{ type: 'put', key: bytes, value: bytes }], byName, new BatchMemory());
    bytes.write('change');
    const [set] = allSteps(reduceBatches([batch], newShardMap([])));
    expect(rowsOf(set as RowSet)).toEqual(['f0/before put before']);
  });
});
