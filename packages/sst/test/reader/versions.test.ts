/** Moves that are given a time: they come to every version that is needed then, and to few others. */
import { encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  DELETE,
  END,
  encodeSst,
  MERGE,
  MergingCursor,
  minMax,
  NEVER,
  PUT,
  ROW,
  type Row,
  type RowCursor,
  type RowKind,
  Sst,
} from '../../src/index.ts';
import { compareRows, rowAt, rowsArbitrary, textOf, timestampArbitrary } from '../support/rows.ts';
import { mapCache, sourceOf } from '../support/sources.ts';
import { settled } from '../support/walk.ts';

function versions(key: string, count: number, kindOf: (timestamp: number) => RowKind = () => PUT): Row[] {
  return Array.from({ length: count }, (_, age) => {
    const timestamp = count - age;
    const kind = kindOf(timestamp);
    const value = encodeUtf8(kind === DELETE ? '' : `value ${timestamp}`);
    return { key: encodeUtf8(key), timestamp, endTimestamp: NEVER, kind, value };
  });
}

/** Returns what a read at `asOf` needs of sorted rows. */
function needed(rows: readonly Row[], asOf: number): string[] {
  const settledKeys = new Set<string>();
  return rows.flatMap((row) => {
    const key = row.key.join();
    if (row.timestamp > asOf || settledKeys.has(key)) return [];
    if (row.kind !== MERGE) settledKeys.add(key);
    return [textOf(row)];
  });
}

/** Returns the rows that a read at `asOf` comes to, in the order of the file. */
async function visited(cursor: RowCursor, asOf: number, reverse: boolean): Promise<Row[]> {
  const rows: Row[] = [];
  let step = await settled(cursor, reverse ? cursor.seekLast() : cursor.seekFirst());
  while (step === ROW) {
    rows.push(rowAt(cursor));
    const settles = cursor.timestamp <= asOf && cursor.kind !== MERGE;
    step = await settled(
      cursor,
      reverse ? cursor.previous(asOf) : cursor.next(settles ? Number.NEGATIVE_INFINITY : asOf),
    );
  }
  return reverse ? rows.reverse() : rows;
}

async function opened(rows: readonly Row[], blockBytes: number, readAheadBytesMax = 0) {
  const { bytes } = encodeSst(rows, { blockBytes, codec: 'none' });
  const source = sourceOf(bytes);
  const sst = await Sst.open(source, { size: bytes.length, readAheadBytesMax });
  source.reads.length = 0;
  return { sst, reads: source.reads, size: bytes.length };
}

describe.each([false, true])('reverse=%s', (reverse) => {
  it('no version is missed that is needed, wherever blocks, files and bounds end', async () => {
    const kinds = fc.oneof(
      fc.constant([PUT] as const),
      fc.array(fc.constantFrom<RowKind>(PUT, DELETE, MERGE, MERGE), { minLength: 1, maxLength: 30 }),
    );
    const longHistories = fc.tuple(fc.array(fc.nat(60), { maxLength: 6 }), kinds).map(([counts, cycle]) =>
      // Neighbours that differ only beyond their windows, and only in length.
      ['a', 'key/0000', 'key/00000', 'key/00001', 'key/1', 'z'].flatMap((key, at) =>
        versions(key, counts[at] ?? 0, (timestamp) => cycle[timestamp % cycle.length] as RowKind),
      ),
    );
    const scene = fc.record({
      rows: fc.oneof(rowsArbitrary(), longHistories, longHistories),
      files: fc.integer({ min: 1, max: 3 }),
      blockBytes: fc.constantFrom(1, 64, 300, 32_768),
      readAhead: fc.constantFrom(0, 500),
      asOf: fc.oneof(timestampArbitrary, fc.constantFrom(NEVER, Number.NEGATIVE_INFINITY)),
      isBounded: fc.boolean(),
    });
    const [lower, upper] = [encodeUtf8('key/0000'), encodeUtf8('key/1')];
    const property = fc.property(scene, async ({ rows, files, asOf, isBounded, ...file }) => {
      const cursors = [];
      for (let number = 0; number < files; number += 1) {
        const own = rows.filter(({ timestamp }) => Math.floor(Math.abs(timestamp) / 7) % files === number);
        const { sst } = await opened(own, file.blockBytes, file.readAhead);
        cursors.push(sst.cursor(isBounded ? { lower, upper } : {}));
      }
      const shown = await visited(new MergingCursor(cursors), asOf, reverse);
      const within = rows.filter(
        ({ key }) => !isBounded || (Buffer.compare(key, lower) >= 0 && Buffer.compare(key, upper) < 0),
      );
      expect(shown.every((row, at) => at === 0 || compareRows(shown[at - 1] as Row, row) < 0)).toBe(true);
      expect(needed(shown, asOf)).toEqual(needed(within, asOf));
    });
    await fc.assert(property, { numRuns: 400 });
  });

  const deep = ['a', 'b', 'c', 'd'].flatMap((key) => versions(key, 20_000));

  it.each([NEVER, 10_000, 1])('of many versions few are shown or read: asOf=%i', async (asOf) => {
    const { sst, reads, size } = await opened(deep, 1024, 16_384);
    expect((await visited(sst.cursor(), asOf, reverse)).length).toBeLessThanOrEqual(4 * 10);
    expect(reads.reduce((sum, { length }) => sum + length, 0)).toBeLessThan(size / 40);
  });

  it('a scan of the file reads as little', async () => {
    const { sst, reads, size } = await opened(deep, 1024);
    const timestamps = [];
    for await (const row of sst.scan({ reverse, asOf: 7000, readAheadBytes: 1024 }))
      timestamps.push(row.timestamp);
    expect(timestamps).toEqual([7000, 7000, 7000, 7000]);
    expect(reads.reduce((sum, { length }) => sum + length, 0)).toBeLessThan(size / 40);
  });

  it('blocks that are refused are as if empty', async () => {
    const collectors = [minMax('first', { type: 'uint8', offset: 0 })];
    const rows = versions('a', 200).map((row) => ({ ...row, value: new Uint8Array(50).fill(row.timestamp) }));
    const sst = Sst.openBytes(encodeSst(rows, { blockBytes: 1, collectors }).bytes, { collectors });
    const mayMatch = ({ first }: Record<string, unknown>): boolean =>
      [1, 100].includes((first as { min: number }).min);
    const timestamps = [];
    for await (const row of sst.scan({ reverse, mayMatch })) timestamps.push(row.timestamp);
    expect(timestamps).toEqual([100]);
  });

  it('fewer than a stretch has are read ahead', async () => {
    const rows = Array.from({ length: 200 }, (_, at) => versions(`key/${1000 + at}`, 300)).flat();
    const { sst, reads, size } = await opened(rows, 1024, 65_536);
    await visited(sst.cursor(), NEVER, reverse);
    expect(reads.length).toBeLessThan(size / 65_536 + 10);
  });

  it('… and kept for a scan at another time', async () => {
    const rows = Array.from({ length: 100 }, (_, at) => versions(`key/${1000 + at}`, 600)).flat();
    const { bytes } = encodeSst(rows, { blockBytes: 1024, codec: 'none' });
    const source = sourceOf(bytes);
    const cache = { cache: mapCache(), file: 0 };
    const sst = await Sst.open(source, { size: bytes.length, readAheadBytesMax: 65_536, cache });
    await visited(sst.cursor(), NEVER, reverse);
    source.reads.length = 0;
    await visited(sst.cursor(), 300, reverse);
    expect(source.reads.length).toBeLessThanOrEqual(1);
  });

  it('those that are in memory are not gone through', async () => {
    const { bytes } = encodeSst(deep, { blockBytes: 1024, codec: 'none' });
    const cache = { cache: mapCache(), file: 0 };
    const cached = await Sst.open(sourceOf(bytes), { size: bytes.length, readAheadBytesMax: 2 ** 20, cache });
    await visited(cached.cursor(), NEVER, reverse);
    for (const sst of [cached, Sst.openBytes(bytes)]) {
      const cursor = sst.cursor();
      await visited(cursor, 10_000, reverse);
      expect(cursor.blocksRead).toBeLessThanOrEqual(4 * 4);
    }
  });

  it('blocks that are buried can be skipped: the newest versions are in others, three for a key at most', async () => {
    const counts = fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1, maxLength: 5 });
    const property = fc.property(counts, fc.constantFrom(1, 64, 150), async (each, blockBytes) => {
      const rows = each.flatMap((count, at) => versions(`key/${at}`, count));
      const { bytes } = encodeSst(rows, { blockBytes });
      const source = sourceOf(bytes);
      const cache = { cache: mapCache(), file: 0 };
      const sst = await Sst.open(source, { size: bytes.length, cache });
      const isBuried = (ordinal: number): boolean => sst.isBuried(ordinal);
      await sst.loadBlocks(0, sst.summary.blocks, () => true, undefined, undefined, isBuried);
      expect(cache.cache.blocks.size).toBeLessThanOrEqual(3 * each.length);
      source.reads.length = 0;
      const cursor = sst.cursor();
      cursor.skipBuried();
      expect(needed(await visited(cursor, NEVER, reverse), NEVER)).toEqual(needed(rows, NEVER));
      expect(source.reads).toEqual([]);
      cursor.release();
      expect(needed(await visited(sst.cursor(), 20, reverse), 20)).toEqual(needed(rows, 20));
    });
    await fc.assert(property, { numRuns: 300 });
  });

  it('… are not decoded then, and end no stretch', async () => {
    const rows = Array.from({ length: 100 }, (_, at) => versions(`key/${1000 + at}`, 2000)).flat();
    const { sst, reads, size } = await opened(rows, 1024, 262_144);
    const cursor = sst.cursor();
    cursor.skipBuried();
    await visited(cursor, NEVER, reverse);
    expect(cursor.blocksRead).toBeLessThanOrEqual(3 * 100 + 1);
    expect(reads.length).toBeLessThan(size / 262_144 + 20);
  });

  it('… which are all of a key but its first two and its last', async () => {
    const { sst } = await opened([...versions('a', 6), ...versions('b', 3)], 1);
    expect([0, 1, 2, 3, 4, 5, 6, 7, 8].filter((ordinal) => sst.isBuried(ordinal))).toEqual([2, 3, 4]);
  });

  it('… and there are none among operands', async () => {
    const rows = versions('a', 20, (timestamp) => (timestamp > 1 ? MERGE : PUT));
    const { sst } = await opened(rows, 1);
    const cursor = sst.cursor();
    cursor.skipBuried();
    expect(await visited(cursor, NEVER, reverse)).toHaveLength(rows.length);
    expect(rows.some((_, ordinal) => sst.isBuried(ordinal))).toBe(false);
  });

  it('a stretch is not given up for a block that is in memory', async () => {
    const rows = Array.from({ length: 100 }, (_, at) => versions(`key/${1000 + at}`, 600)).flat();
    const { bytes } = encodeSst(rows, { blockBytes: 1024, codec: 'none' });
    const source = sourceOf(bytes);
    const cache = { cache: mapCache(), file: 0 };
    const sst = await Sst.open(source, { size: bytes.length, readAheadBytesMax: 65_536, cache });
    const cursor = sst.cursor();
    for (let at = 0; at < 100; at += 2)
      await settled(cursor, cursor.seek(encodeUtf8(`key/${1000 + at}`), 300));
    source.reads.length = 0;
    await visited(sst.cursor(), 300, reverse);
    expect(source.reads.length).toBeLessThan(50);
  });

  it('what is passed over in a block is told', async () => {
    const { sst } = await opened(versions('a', 1000), 1_000_000);
    const cursor = new MergingCursor([sst.cursor()]);
    await settled(cursor, reverse ? cursor.seekLast() : cursor.seekFirst());
    expect(reverse ? cursor.previous(500) : cursor.next(500)).toBe(ROW);
    expect(cursor.timestamp).toBe(500);
    expect(cursor.bytesPassed / (cursor.current.block?.weight ?? 0)).toBeCloseTo(0.5, 1);
  });
});

describe('blocks that are later than what is needed', () => {
  it('are passed over, and nothing else is', async () => {
    await fc.assert(
      fc.property(
        rowsArbitrary(),
        timestampArbitrary,
        fc.boolean(),
        fc.integer({ min: 1, max: 200 }),
        async (rows, asOf, reverse, blockBytes) => {
          const { bytes } = encodeSst(rows, { blockBytes });
          const sst = await Sst.open(sourceOf(bytes), { size: bytes.length });
          const cursor = sst.cursor({ needed: { upTo: asOf } });
          expect(needed(await visited(cursor, asOf, reverse), asOf)).toEqual(needed(rows, asOf));
          expect(cursor.blocksRead).toBeLessThanOrEqual(
            sst.blockTable().filter(({ minTimestamp }) => minTimestamp <= asOf).length,
          );
          expect(cursor.blocksSkipped).toBe(0);
        },
      ),
    );
  });

  it.each([
    ['above', 'timestamp', 'maxTimestamp'],
    ['endsAbove', 'endTimestamp', 'maxEndTimestamp'],
  ] as const)('… as are those that are earlier: %s', async (bound, ofRow, ofBlock) => {
    await fc.assert(
      fc.property(rowsArbitrary(), fc.nat(), fc.integer({ min: -1, max: 0 }), async (rows, at, off) => {
        const time = (rows[at % rows.length]?.[ofRow] ?? 0) + off;
        const { bytes } = encodeSst(rows, { blockBytes: 30 });
        const sst = await Sst.open(sourceOf(bytes), { size: bytes.length });
        const cursor = sst.cursor({ needed: { [bound]: time } });
        let shown = 0;
        for (
          let step = cursor.seekFirst();
          step !== END;
          step = step === ROW ? cursor.next() : await cursor.load()
        )
          if (step === ROW && cursor[ofRow] > time) shown += 1;
        expect(shown).toBe(rows.filter((row) => (row[ofRow] ?? NEVER) > time).length);
        expect(cursor.blocksRead).toBe(sst.blockTable().filter((block) => block[ofBlock] > time).length);
      }),
    );
  });

  it.each([false, true])(
    'are read along between blocks that are needed, not behind the last: reverse=%s',
    async (reverse) => {
      const rows = Array.from(
        { length: 1000 },
        (_, at): Row => ({ ...(versions(`${1000 + at}`, 1)[0] as Row), timestamp: at % 10 === 5 ? 1 : 2 }),
      );
      const { bytes } = encodeSst(rows, { blockBytes: 1 });
      const source = sourceOf(bytes);
      const sst = await Sst.open(source, { size: bytes.length });
      source.reads.length = 0;
      let found = 0;
      for await (const _ of sst.scan({ asOf: 1, reverse })) found += 1;
      const [first, end] = [5, 996].map((ordinal) => sst.blockTable()[ordinal]?.offset) as [number, number];
      expect([found, source.reads]).toEqual([100, [{ offset: first, length: end - first }]]);
    },
  );

  it('are not read by a scan, however many they are', async () => {
    const rows = Array.from(
      { length: 20_000 },
      (_, at): Row => ({ ...(versions(`${100_000 + at}`, 1)[0] as Row), timestamp: at }),
    );
    const { bytes } = encodeSst(rows, { blockBytes: 1 });
    const source = sourceOf(bytes);
    const sst = await Sst.open(source, { size: bytes.length });
    source.reads.length = 0;
    expect((await sst.scan({ asOf: 3, reverse: true, limit: 1 }).next()).value?.timestamp).toBe(3);
    expect(source.reads).toHaveLength(1);
  });
});
