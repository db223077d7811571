/** Callers who give up, reuse what they were given, or pass the wrong thing: they get an error, and nobody gets wrong rows. */
import { decodeUtf8, EMPTY_BYTES, encodeUtf8 } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { BlockWorkshop } from '../src/assembly/block-workshop.ts';
import {
  BLOCKED,
  bloom,
  type Collector,
  type CollectorDefinition,
  encodeSst,
  PUT,
  ROW,
  type Row,
  Sst,
  SstWriter,
} from '../src/index.ts';
import { rowAt } from './support/rows.ts';
import { sourceOf } from './support/sources.ts';

const keyOf = (number: number): Uint8Array => encodeUtf8(`k${String(number).padStart(4, '0')}`);
const rowOf = (number: number, timestamp = 1): Row => ({
  key: keyOf(number),
  timestamp,
  kind: PUT,
  value: encodeUtf8(`${number}@${timestamp}`),
});
const { bytes } = encodeSst(
  Array.from({ length: 1000 }, (_, number) => rowOf(number)),
  { blockBytes: 256 },
);
const opened = (): Promise<Sst> => Sst.open(sourceOf(bytes), { size: bytes.length });
const INVALID = expect.objectContaining({ code: 'CLORTHO_INVALID' });
const CLOSED = expect.objectContaining({ code: 'CLORTHO_CLOSED' });

describe.each(['load', 'loadKey'] as const)('a %s under way', (load) => {
  it('fails when its cursor is released, and does not move that of the next caller', async () => {
    const sst = await opened();
    const given = sst.cursor();
    expect(given.seek(keyOf(890))).toBe(BLOCKED);
    const loading = given[load]();
    given.release();
    expect(sst.cursor()).not.toBe(given);
    await expect(loading).rejects.toEqual(CLOSED);
  });

  it('leaves the cursor where it was moved meanwhile', async () => {
    const cursor = (await opened()).cursor();
    cursor.seek(keyOf(5));
    await cursor.load();
    expect(cursor.seek(keyOf(890))).toBe(BLOCKED);
    const loading = cursor[load]();
    expect(cursor.seek(keyOf(5))).toBe(ROW);
    expect(await loading).toBe(ROW);
    expect(decodeUtf8(rowAt(cursor).key)).toBe('k0005');
  });
});

describe('readers', () => {
  it.each([false, true])('may change the rows of a scan: reverse=%s', async (reverse) => {
    const sst = Sst.openBytes(encodeSst([rowOf(1, 3), rowOf(1, 2), rowOf(1, 1)]).bytes);
    const values: string[] = [];
    for await (const { key, value } of sst.scan({ reverse })) {
      values.push(decodeUtf8(value));
      key.fill(0);
    }
    expect(values).toEqual(['1@3']);
  });

  it('are refused keys that are no bytes, and times that are no numbers', async () => {
    const sst = Sst.openBytes(bytes);
    await expect(sst.get('k0001' as never)).rejects.toEqual(INVALID);
    for (const name of ['gt', 'gte', 'lt', 'lte', 'prefix'])
      await expect(sst.scan({ [name]: 'k' }).next()).rejects.toEqual(INVALID);
    for (const asOf of [Number.NaN, null as never]) {
      await expect(sst.get(keyOf(1), { asOf })).rejects.toEqual(INVALID);
      await expect(sst.scan({ asOf }).next()).rejects.toEqual(INVALID);
    }
  });
});

describe('a writer', () => {
  const collecting = (parts: Partial<Collector>): CollectorDefinition => ({
    name: 'test',
    version: 1,
    create: () => ({
      add: () => undefined,
      finishBlock: () => EMPTY_BYTES,
      finishFile: () => EMPTY_BYTES,
      ...parts,
    }),
    decode: (stored) => stored,
  });

  it('refuses kinds that are none, slices beyond their bytes and bounds that are no bytes, and goes on', () => {
    const writer = new SstWriter();
    for (const kind of [undefined, 'del', 3, -1])
      expect(() => writer.appendRow({ ...rowOf(1), kind: kind as never })).toThrow(INVALID);
    const key = keyOf(1);
    for (const [start, end] of [
      [0, 300],
      [-1, 2],
      [3, 2],
      [0, Number.NaN],
    ] as const) {
      expect(() => writer.append(key, start, end, 1, 2, PUT, key, 0, 1)).toThrow(INVALID);
      expect(() => writer.append(key, 0, 1, 1, 2, PUT, key, start, end)).toThrow(INVALID);
    }
    expect(() => writer.addRangeDelete({ start: 'a', end: 'bc', timestamp: 1 } as never)).toThrow(INVALID);
    writer.appendRow(rowOf(1));
    expect(writer.finish().rows).toBe(1);
  });

  it.each(['add', 'finishBlock'] as const)('ends with a collector whose %s throws', (call) => {
    const refuse = (): never => {
      throw new RangeError('refused');
    };
    const writer = new SstWriter({ blockBytes: 1, collectors: [collecting({ [call]: refuse })] });
    expect(() => [1, 2].map((number) => writer.appendRow(rowOf(number)))).toThrow('refused');
    expect(() => writer.appendRow(rowOf(3))).toThrow(CLOSED);
    expect(() => writer.finish()).toThrow(CLOSED);
  });

  it('shows collectors the ends of rows, also in a file without timestamps', () => {
    const ends: number[] = [];
    const collectors = [collecting({ add: ({ endTimestamp }) => ends.push(endTimestamp) })];
    encodeSst([{ ...rowOf(1), endTimestamp: 50 }], { timestamps: 'absent', collectors });
    expect(ends).toEqual([50]);
  });

  it('refuses what would make a file that cannot be opened', () => {
    expect(() => new SstWriter({ collectors: [{ ...collecting({}), version: undefined as never }] })).toThrow(
      INVALID,
    );
    for (const errorRate of [0, 1e-20, 1, Number.NaN]) {
      expect(() => bloom('values', () => undefined, { errorRate })).toThrow(/error rate/);
      expect(() => new SstWriter({ filter: { family: 'bloom-filters', errorRate } })).toThrow(INVALID);
    }
    const least = encodeSst([rowOf(1)], { filter: { family: 'bloom-filters', errorRate: 1e-18 } });
    expect(Sst.openBytes(least.bytes).peek(keyOf(1))).toMatchObject(rowOf(1));
  });
});

it('memory for blocks that is released twice serves one caller at a time', () => {
  const workshop = BlockWorkshop.take();
  workshop?.release();
  workshop?.release();
  expect(BlockWorkshop.take()?.functions).not.toBe(BlockWorkshop.take()?.functions);
});

it('a cursor follows another one into the block that it waits for, and into no other', async () => {
  const [sst, same] = await Promise.all([opened(), opened()]);
  const leader = sst.cursor();
  const [near, far, foreign] = [sst.cursor(), sst.cursor(), same.cursor()];
  const steps = [leader.seek(keyOf(1)), near.seek(keyOf(2)), far.seek(keyOf(900)), foreign.seek(keyOf(2))];
  expect([...steps, near.follow(leader)]).toEqual([BLOCKED, BLOCKED, BLOCKED, BLOCKED, undefined]);
  await leader.load();
  expect([near, far, foreign].map((cursor) => cursor.follow(leader))).toEqual([ROW, undefined, undefined]);
  expect([await far.load(), decodeUtf8(rowAt(near).value), decodeUtf8(rowAt(far).value)]).toEqual([
    ROW,
    '2@1',
    '900@1',
  ]);
});
