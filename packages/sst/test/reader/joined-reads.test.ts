/** Blocks that are asked for at the same moment: neighbours are one read, and none suffers from another. */
import { ClorthoError, encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { encodeSst, PUT, type Row, Sst, type SstSource } from '../../src/index.ts';
import { mapCache, sourceOf } from '../support/sources.ts';

const BLOCKS = 40;
const READ_BYTES_MAX = 5000;

/** A block for each row, of differing sizes. */
const rows = Array.from(
  { length: BLOCKS },
  (_, row): Row => ({
    key: encodeUtf8(`key-${String(row).padStart(2, '0')}`),
    timestamp: 1,
    kind: PUT,
    value: new Uint8Array(1024 + 100 * (row % 3)).fill(row),
  }),
);
const { bytes } = encodeSst(rows, { blockBytes: 1024, codec: 'none' });

/** Opens the file; from then on it ends after `sizeAfter` bytes. */
async function newScene(sizeAfter = bytes.length) {
  const whole = sourceOf(bytes);
  let size = bytes.length;
  const source = {
    read: (offset: number, length: number) =>
      whole.read(offset, Math.min(length, Math.max(0, size - offset))),
  };
  const cache = mapCache();
  const options = { size, cache: { cache, file: 0 }, readAheadBytesMax: READ_BYTES_MAX };
  const sst = await Sst.open(source, options);
  size = sizeAfter;
  whole.reads.length = 0;
  const valueOf = async (row: number) => (await sst.get((rows[row] as Row).key))?.value;
  return { sst, valueOf, reads: whole.reads, blocks: cache.blocks };
}

it('reads what is asked for and nothing else, in as few reads as the limit allows', async () => {
  const some = fc.uniqueArray(fc.nat(BLOCKS - 1), { maxLength: BLOCKS, size: 'max' });
  await fc.assert(
    fc.property(some, async (asked) => {
      const { valueOf, reads, blocks } = await newScene();
      expect(await Promise.all(asked.map(valueOf))).toEqual(asked.map((row) => rows[row]?.value));
      let expected = 0;
      // Four blocks fit into a read, five do not.
      for (let row = 0, joined = 0; row < BLOCKS; row += 1) {
        joined = asked.includes(row) ? (joined % 4) + 1 : 0;
        if (joined === 1) expected += 1;
      }
      expect(reads.length).toBe(expected);
      expect(blocks.size).toBe(asked.length);
      const values = asked.reduce((sum, row) => sum + (rows[row] as Row).value.length, 0);
      expect(reads.reduce((sum, { length }) => sum + length, 0)).toBeLessThanOrEqual(
        values + 64 * asked.length,
      );
      for (const block of blocks.values())
        expect(block.valueBytes.buffer.byteLength).toBeLessThan(block.weight);
    }),
  );
});

it('a file that is too short fails only who wants what it lacks', async () => {
  const { valueOf } = await newScene(1500);
  const [first, second] = await Promise.allSettled([valueOf(0), valueOf(1)]);
  expect(first).toEqual({ status: 'fulfilled', value: rows[0]?.value });
  expect(second).toMatchObject({ status: 'rejected', reason: expect.any(ClorthoError) });
});

it('a file that is gone is not asked for again, block by block', async () => {
  const cause = new ClorthoError('CLORTHO_NOT_FOUND', 'no such object');
  const whole = sourceOf(bytes);
  let asked: number | undefined;
  const read = async (offset: number, length: number): Promise<Uint8Array> => {
    if (asked === undefined) return whole.read(offset, length);
    asked += 1;
    throw new ClorthoError('CLORTHO_CORRUPT', 'object is missing', { cause });
  };
  const cache = { cache: mapCache(), file: 0 };
  const sst = await Sst.open({ read }, { size: bytes.length, cache, readAheadBytesMax: READ_BYTES_MAX });
  asked = 0;
  const outcomes = await Promise.allSettled(rows.slice(0, 3).map(({ key }) => sst.get(key)));
  expect([asked, ...outcomes.map(({ status }) => status)]).toEqual([1, 'rejected', 'rejected', 'rejected']);
});

it('a version is found although the block behind its own, which begins with an older one, is damaged', async () => {
  const value = new Uint8Array(400);
  const versions = [
    { key: encodeUtf8('a'), timestamp: 1, kind: PUT, value },
    { key: encodeUtf8('b'), timestamp: 2, kind: PUT, value },
    { key: encodeUtf8('b'), timestamp: 1, kind: PUT, value },
  ] as const;
  const damaged = encodeSst(versions, { blockBytes: 1024, codec: 'none' }).bytes;
  const [, second] = Sst.openBytes(damaged).blockTable();
  expect(second?.rows).toBe(1);
  damaged.fill(1, second?.offset, (second?.offset as number) + 20);
  const sst = await Sst.open(sourceOf(damaged), { size: damaged.length });
  expect((await sst.get(encodeUtf8('b')))?.timestamp).toBe(2);
  await expect(sst.get(encodeUtf8('b'), { asOf: 1 })).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
});

it('a block that came to the cache meanwhile stays the one that is there', async () => {
  const { sst, valueOf, blocks } = await newScene();
  await valueOf(1);
  const [first] = blocks.values();
  sst.warm(bytes);
  expect([...blocks.values()]).toContain(first);
});

it('a read is bulk only if it is for all who share it', async () => {
  const told: unknown[] = [];
  const source: SstSource = {
    async read(offset, length, _, isBulk) {
      told.push(isBulk);
      return bytes.subarray(offset, offset + length);
    },
  };
  const cache = { cache: mapCache(), file: 0 };
  const sst = await Sst.open(source, { size: bytes.length, cache, readAheadBytesMax: READ_BYTES_MAX });
  const load = (row: number, isBulk: boolean): Promise<unknown> => {
    const cursor = sst.cursor();
    cursor.seek((rows[row] as Row).key);
    if (isBulk) cursor.markBulk();
    return cursor.load();
  };
  told.length = 0;
  await Promise.all([load(1, true), load(2, true), load(5, true), load(6, false)]);
  expect(told).toEqual([true, false]);
});

it('a cursor tells which keys belong to the block that it waits for', async () => {
  const { sst } = await newScene();
  for (const row of rows) {
    const cursor = sst.cursor();
    cursor.seek(row.key);
    expect(rows.filter(({ key }) => cursor.awaitsAround(key))).toEqual([row]);
    await cursor.load();
    expect(cursor.awaitsAround(row.key)).toBe(false);
  }
});
