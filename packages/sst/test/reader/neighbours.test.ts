/** Reading around: the third miss of a neighbourhood brings the rest of it, and nobody is the worse for that. */
import { encodeUtf8 } from '@clortho/base';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { BLOCKED, encodeSst, PUT, type Row, Sst } from '../../src/index.ts';
import { mapCache, sourceOf } from '../support/sources.ts';

const READ_BYTES_MAX = 16_000;

const keyOf = (row: number): Uint8Array => encodeUtf8(`key-${String(row).padStart(3, '0')}`);
const fourteenToARead = Array.from({ length: 60 }, () => 1024);

/** Opens a file that has a block for each of `sizes`. */
async function newScene(sizes: readonly number[] = fourteenToARead) {
  const rows = sizes.map(
    (size, row): Row => ({ key: keyOf(row), timestamp: 1, kind: PUT, value: new Uint8Array(size).fill(row) }),
  );
  const { bytes } = encodeSst(rows, { blockBytes: 256, codec: 'none' });
  const source = sourceOf(bytes);
  const cache = mapCache();
  const room = { isGranted: true, claimed: 0 };
  const readAround = (weight: number) => {
    if (!room.isGranted) return undefined;
    room.claimed += weight;
    return () => void (room.claimed -= weight);
  };
  const options = { size: bytes.length, cache: { cache, file: 0 }, readAheadBytesMax: READ_BYTES_MAX };
  const sst = await Sst.open(source, { ...options, readAround });
  source.reads.length = 0;
  const read = async (...asked: number[]): Promise<void> => {
    for (const row of asked) expect((await sst.get(keyOf(row)))?.value).toEqual(rows[row]?.value);
    await new Promise(setImmediate);
  };
  return { sst, bytes, read, room, reads: source.reads, blocks: cache.blocks };
}

it('two misses bring their blocks, the third one the neighbourhood, in one read and across those two', async () => {
  const { read, reads, blocks } = await newScene();
  await read(3, 9, 20, 40);
  expect([reads.length, blocks.size]).toEqual([4, 4]);
  const cached = blocks.get(3);
  await read(6, 0, 12);
  expect([reads.length, blocks.size]).toEqual([5, 16]);
  expect(blocks.get(3)).toBe(cached);
});

it('without room a miss brings its block', async () => {
  const { read, room, blocks } = await newScene();
  room.isGranted = false;
  await read(3, 9, 6);
  expect(blocks.size).toBe(3);
});

it('a block that is too large to come with its neighbours comes alone', async () => {
  const { read, reads } = await newScene([1024, 1024, 1024, 1024, 1024, 15_000]);
  await read(0, 1, 5);
  expect(reads).toHaveLength(3);
});

it('room is claimed for what blocks weigh, which is much more than they take if keys share much', async () => {
  const longKey = (row: number): Uint8Array => encodeUtf8(`${row}`.padStart(500, '0'));
  const rows = Array.from(
    { length: 2000 },
    (_, row): Row => ({ key: longKey(row), timestamp: 1, kind: PUT, value: Uint8Array.of(row) }),
  );
  const { bytes } = encodeSst(rows, { blockBytes: 32_768, codec: 'none' });
  const cache = mapCache();
  const claims: number[] = [];
  const sst = await Sst.open(sourceOf(bytes), {
    size: bytes.length,
    cache: { cache, file: 0 },
    readAheadBytesMax: READ_BYTES_MAX,
    readAround(weight) {
      claims.push(weight);
      return () => undefined;
    },
  });
  const weight = (): number => [...cache.blocks.values()].reduce((sum, block) => sum + block.weight, 0);
  for (const row of [10, 100]) await sst.get(longKey(row));
  const before = weight();
  await sst.get(longKey(200));
  await new Promise(setImmediate);
  expect((weight() - before) / (claims[0] as number)).toBeCloseTo(1, 0);
});

it('a cursor that moves on reads ahead as ever, and not around', async () => {
  const { sst, read, blocks } = await newScene();
  await read(5, 6);
  const cursor = sst.cursor();
  cursor.seek(keyOf(6));
  expect(cursor.next()).toBe(BLOCKED);
  await cursor.load();
  expect(blocks.size).toBe(3);
});

it('a neighbour that is damaged fails nobody but who wants it, and is the last that is read around', async () => {
  const { sst, bytes, read, room, blocks } = await newScene();
  bytes.fill(0, sst.blockTable()[7]?.offset, sst.blockTable()[8]?.offset);
  await read(3, 9, 6);
  await expect(sst.get(keyOf(7))).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
  const before = blocks.size;
  await read(20, 22, 24);
  expect([blocks.size - before, room.claimed]).toEqual([3, 0]);
});

it('whatever the sizes of blocks, a miss is one read, of one block or within the limit, and room is given back', async () => {
  const size = fc.oneof(
    { weight: 12, arbitrary: fc.integer({ min: 256, max: 1500 }) },
    { weight: 1, arbitrary: fc.integer({ min: 256, max: 20_000 }) },
  );
  const sizes = fc.array(size, { minLength: 80, maxLength: 80 });
  await fc.assert(
    fc.asyncProperty(sizes, fc.array(fc.nat(79), { maxLength: 40, size: 'max' }), async (all, asked) => {
      const { read, reads, room, blocks } = await newScene(all);
      for (const row of asked) {
        const isMissed = !blocks.has(row);
        await read(row);
        const made = reads.splice(0);
        expect([made.length, room.claimed]).toEqual([Number(isMissed), 0]);
        expect(made[0]?.length ?? 0).toBeLessThanOrEqual(
          Math.max(READ_BYTES_MAX, (all[row] as number) + 100),
        );
      }
    }),
  );
});
