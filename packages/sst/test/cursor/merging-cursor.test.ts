import { createHash } from 'node:crypto';
import { ClorthoError } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { KeyStem } from '../../src/cursor/key-stem.ts';
import { MergingCursor } from '../../src/cursor/merging-cursor.ts';
import { Sst } from '../../src/reader/sst.ts';
import { BLOCKED, END, NEVER, PUT, ROW, type Row } from '../../src/row.ts';
import { encodeSst } from '../../src/writer/encode-sst.ts';
import { ArrayCursor } from '../support/array-cursor.ts';
import {
  compareRows,
  keyArbitrary,
  rowAt,
  rowsArbitrary,
  textOf,
  timestampArbitrary,
} from '../support/rows.ts';
import { sourceOf } from '../support/sources.ts';
import { backward, forward, settled } from '../support/walk.ts';

const inputsArbitrary = fc.array(rowsArbitrary(25), { minLength: 1, maxLength: 9 });

/** How often each of the following moves is blocked, over and over. */
const blocksArbitrary = fc.array(fc.nat(2), { minLength: 1, maxLength: 12 });

function blocking(inputs: readonly Row[][], blocks: readonly number[]): ArrayCursor[] {
  let move = 0;
  return inputs.map((rows) => new ArrayCursor(rows, () => blocks[move++ % blocks.length] as number));
}

/** All rows in order, ties by input, with the input they came from. */
function merged(inputs: readonly Row[][]): { row: Row; input: number }[] {
  return inputs
    .flatMap((rows, input) => rows.map((row) => ({ row, input })))
    .sort((left, right) => compareRows(left.row, right.row) || left.input - right.input);
}

describe('a merging cursor', () => {
  it('gives the rows of all inputs in order, in both directions', async () => {
    await fc.assert(
      fc.property(inputsArbitrary, blocksArbitrary, async (inputs, blocks) => {
        const expected = merged(inputs);
        const texts = expected.map(({ row }) => textOf(row));
        const cursor = new MergingCursor(blocking(inputs, blocks));
        expect(await forward(cursor, cursor.seekFirst())).toEqual(texts);
        expect(await backward(cursor, cursor.seekLast())).toEqual(texts.reverse());

        const sources: number[] = [];
        for (
          let step = await settled(cursor, cursor.seekFirst());
          step === ROW;
          step = await settled(cursor, cursor.next())
        ) {
          sources.push(cursor.source);
        }
        expect(sources).toEqual(expected.map(({ input }) => input));
      }),
      { numRuns: 120 },
    );
  });

  it('seeks as one sorted array would', async () => {
    await fc.assert(
      fc.property(
        inputsArbitrary,
        blocksArbitrary,
        fc.array(fc.tuple(keyArbitrary, fc.option(timestampArbitrary, { nil: undefined })), { maxLength: 8 }),
        async (inputs, blocks, probes) => {
          const sorted = merged(inputs).map(({ row }) => row);
          const oracle = new ArrayCursor(sorted);
          const cursor = new MergingCursor(blocking(inputs, blocks));
          for (const [key, timestamp] of probes) {
            const tail = await forward(oracle, oracle.seek(key, timestamp));
            expect(await forward(cursor, cursor.seek(key, timestamp))).toEqual(tail);
            const head = await backward(oracle, oracle.seekBefore(key));
            expect(await backward(cursor, cursor.seekBefore(key))).toEqual(head);
          }
        },
      ),
      { numRuns: 90 },
    );
  });

  it('merges files that are read block by block', async () => {
    await fc.assert(
      fc.property(fc.array(rowsArbitrary(40), { minLength: 1, maxLength: 5 }), async (inputs) => {
        const cursors = await Promise.all(
          inputs.map(async (rows) => {
            const { bytes } = encodeSst(rows, { blockBytes: 100 });
            return (await Sst.open(sourceOf(bytes), { size: bytes.length })).cursor();
          }),
        );
        const cursor = new MergingCursor(cursors);
        const texts = merged(inputs).map(({ row }) => textOf(row));
        expect(await forward(cursor, cursor.seekFirst())).toEqual(texts);
        expect(await backward(cursor, cursor.seekLast())).toEqual(texts.reverse());
      }),
      { numRuns: 60 },
    );
  });

  it('loads all blocked inputs at the same time', async () => {
    const inputs = [0, 1, 2].map((n) => new ArrayCursor([row(n)], () => 1));
    const cursor = new MergingCursor(inputs);
    expect(cursor.seekFirst()).toBe(BLOCKED);
    const step = cursor.load();
    expect(inputs.map((input) => input.loads)).toEqual([1, 1, 1]);
    expect(await step).toBe(ROW);
    expect(cursor.source).toBe(0);
  });

  it('of many inputs seeks a few in each turn, and loads 64 at a time', async () => {
    let sought = 0;
    const inputs = Array.from(
      { length: 200 },
      (_, n) => new ArrayCursor([row(n)], () => Math.sign(++sought)),
    );
    const soughtByTurn: number[] = [];
    const loadsByTurn: number[] = [];
    const cursor = new MergingCursor(inputs, async () => {
      soughtByTurn.push(sought);
      loadsByTurn.push(inputs.filter(({ loads }) => loads > 0).length);
    });
    expect(cursor.seekLast()).toBe(BLOCKED);
    expect(await cursor.load()).toBe(ROW);
    expect(cursor.source).toBe(199);
    expect([...new Set(soughtByTurn)]).toEqual([
      ...Array.from({ length: 12 }, (_, at) => 16 * (at + 1)),
      200,
    ]);
    expect(loadsByTurn.find((loads) => loads > 0)).toBe(64);
  });

  it('of many inputs shows no row before all have sought, and gives up in between', async () => {
    const inputs = Array.from({ length: 40 }, (_, n) => new ArrayCursor([row(39 - n)]));
    const cursor = new MergingCursor(inputs, () => Promise.resolve());
    expect([cursor.seekFirst(), cursor.next()]).toEqual([BLOCKED, BLOCKED]);
    await expect(cursor.load(AbortSignal.abort())).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    expect(await cursor.load()).toBe(ROW);
    expect(cursor.source).toBe(39);
  });

  it('of many inputs begins no more loads once one has failed', async () => {
    const inputs = Array.from({ length: 200 }, (_, n) => new ArrayCursor([row(n)], () => 1));
    (inputs[0] as ArrayCursor).load = () => Promise.reject(new Error('failed'));
    const cursor = new MergingCursor(inputs);
    cursor.seekFirst();
    await expect(cursor.load()).rejects.toThrow('failed');
    expect(inputs.filter(({ loads }) => loads > 0).length).toBeLessThan(100);
  });

  it('stays where it was when a load fails, and goes on when it succeeds', async () => {
    const good = new ArrayCursor([row(0), row(2)], () => 1);
    const bad = new ArrayCursor([row(1)], () => 1);
    let failures = 2;
    const load = bad.load.bind(bad);
    bad.load = async () => {
      if (failures-- > 0) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'not at the moment');
      return load();
    };
    const cursor = new MergingCursor([good, bad]);
    expect(cursor.seekFirst()).toBe(BLOCKED);
    await expect(cursor.load()).rejects.toMatchObject({ code: 'CLORTHO_UNAVAILABLE' });
    expect(cursor.next()).toBe(BLOCKED);
    await expect(cursor.load()).rejects.toMatchObject({ code: 'CLORTHO_UNAVAILABLE' });
    expect(await cursor.load()).toBe(ROW);
    expect(good.loads).toBe(1);
    expect(await forward(cursor, ROW)).toEqual(
      [row(0), row(1), row(2)].map((one) => textOf({ ...one, endTimestamp: Number.MAX_SAFE_INTEGER })),
    );
  });

  it.each([
    ['no', []],
    ['empty', [new ArrayCursor([]), new ArrayCursor([])]],
  ])('ends at once over %s inputs and stays at the end', (_, inputs) => {
    const cursor = new MergingCursor(inputs);
    expect([cursor.seekFirst(), cursor.next(), cursor.next()]).toEqual([END, END, END]);
    expect([cursor.seekLast(), cursor.previous()]).toEqual([END, END]);
  });

  it('refuses to turn without a seek', () => {
    const cursor = new MergingCursor([new ArrayCursor([row(0), row(1)])]);
    expect(cursor.seekFirst()).toBe(ROW);
    expect(() => cursor.previous()).toThrow('backward seek');
    expect(cursor.seekLast()).toBe(ROW);
    expect(() => cursor.next()).toThrow('forward seek');
    expect(rowAt(cursor).key).toEqual(row(1).key);
  });
});

function row(n: number): Row {
  return { key: Uint8Array.of(n), timestamp: 1, kind: PUT, value: Uint8Array.of(n) };
}

it.each([false, true])(
  'a merging cursor finds few stems for keys that share none, once the other inputs have ended: reverse=%s',
  (reverse) => {
    const fileOf = (keys: readonly string[], timestamp: number): Sst =>
      Sst.openBytes(
        encodeSst(
          keys.map((key): Row => ({ key: Buffer.from(key), timestamp, kind: PUT, value: Buffer.alloc(0) })),
        ).bytes,
      );
    const hashed = Array.from(
      { length: 2000 },
      (_, at) => `m/${createHash('sha256').update(`${at}`).digest('hex')}`,
    ).sort();
    const counter = reverse ? 'z/counter of all' : 'a/counter of all';
    const small = Array.from({ length: 100 }, (_, at) => fileOf([counter], 2 + at));
    const cursor = new MergingCursor(
      [fileOf([counter, ...hashed].sort(), 1), ...small].map((sst) => sst.cursor()),
    );
    const added = vi.spyOn(KeyStem.prototype, 'add');
    onTestFinished(() => added.mockRestore());
    const keys: string[] = [];
    for (
      let step = reverse ? cursor.seekLast() : cursor.seekFirst();
      step === ROW;
      step = reverse ? cursor.previous() : cursor.next()
    )
      keys.push(Buffer.from(cursor.keyBytes.subarray(cursor.keyStart, cursor.keyEnd)).toString());
    expect(keys.slice(101)).toEqual(reverse ? hashed.toReversed() : hashed);
    expect(added.mock.calls.length).toBeLessThan(200);
  },
);

it('a merging cursor keeps the order of many inputs whose stems do not last', async () => {
  const part = fc.constantFrom('a', 'b', 'aaaaaaaaaaaa', 'bbbbbbbbbbbb');
  const keys = fc.uniqueArray(fc.array(part, { minLength: 1, maxLength: 4 }).map((parts) => parts.join('')));
  await fc.assert(
    fc.property(fc.array(keys, { minLength: 1, maxLength: 3 }), async (drawn) => {
      const rowOf = (key: string): Row => ({
        key: Buffer.from(key),
        timestamp: 1,
        endTimestamp: NEVER,
        kind: PUT,
        value: Buffer.alloc(0),
      });
      const inputs = Array.from({ length: 100 }, (_, at) => (drawn[at] ?? []).toSorted().map(rowOf));
      const expected = merged(inputs).map(({ row }) => textOf(row));
      const cursor = new MergingCursor(blocking(inputs, [0]));
      expect(await forward(cursor, cursor.seekFirst())).toEqual(expected);
      expect(await backward(cursor, cursor.seekLast())).toEqual(expected.toReversed());
    }),
    { numRuns: 500 },
  );
});

it('a merging cursor finds the long stem of keys that follow some without any', async () => {
  const prefix = 'what/all/the/others/have/in/common/';
  const keysOf = (input: number): string[] => [
    'abc'[input] as string,
    ...Array.from({ length: 2000 }, (_, at) => `${prefix}${10_000 + 2 * at + input}`),
  ];
  const rowOf = (key: string): Row => ({
    key: Buffer.from(key),
    timestamp: 1,
    kind: PUT,
    value: Buffer.alloc(0),
  });
  const cursor = new MergingCursor(blocking([keysOf(0).map(rowOf), keysOf(1).map(rowOf)], [0]));
  const numbered = vi.spyOn(KeyStem.prototype, 'numberOf');
  onTestFinished(() => numbered.mockRestore());
  expect(await forward(cursor, cursor.seekFirst())).toHaveLength(4002);
  expect((numbered.mock.contexts.at(-1) as KeyStem).length).toBeGreaterThan(prefix.length - 6);
});
