/** The file of a commit is made in memory of the size that the one before suggests, and offered to its draft meanwhile. */
import { ClorthoError, seededRandom, systemClock } from '@clortho/base';
import { newShardMap } from '@clortho/manifest';
import type { Draft } from '@clortho/object-store';
import { Sst } from '@clortho/sst';
import { expect, it, vi } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { type EncodedRows, RowEncoder } from '../../src/commit/encode-rows.ts';
import { reduceBatches } from '../../src/commit/reduce.ts';
import { parseBatch } from '../../src/input/batch.ts';
import { BatchMemory } from '../../src/input/batch-memory.ts';
import { noise } from '../support/noise.ts';

const FAMILY = { record: { number: 0, codec: 'lz4' }, collectors: [] } as unknown as Family;
const VALUE_BYTES = 500;

it('files are whole and hold little more memory than their size, however unlike they shrink', async () => {
  const encoder = new RowEncoder(
    { clock: systemClock, random: seededRandom(1), objects: {} },
    32 * 1024,
    () => false,
  );
  const made: { readonly bytes: Uint8Array; readonly values: readonly Uint8Array[] }[] = [];
  for (const noiseBytes of [250, 250, 0, 500, 500, 300, 320]) {
    const values = Array.from({ length: 200 }, (_, row) => noise(row, VALUE_BYTES).fill(0, noiseBytes));
    const puts = values.map((value, row) => ({ type: 'put', key: Uint8Array.of(row), value }) as const);
    const batch = parseBatch(puts, () => FAMILY, new BatchMemory());
    for (const { bytes } of await encoder.encode(reduceBatches([batch], newShardMap([]))))
      made.push({ bytes, values });
  }
  expect(made).toHaveLength(7);
  for (const { bytes, values } of made) {
    expect(bytes.buffer.byteLength).toBeLessThanOrEqual(1.125 * bytes.length);
    const found: Uint8Array[] = [];
    for await (const { value } of Sst.openBytes(bytes, { timestamp: 1 }).scan()) found.push(value);
    expect(Buffer.concat(found).equals(Buffer.concat(values))).toBe(true);
  }
});

/** A draft that keeps a copy of the last offer. */
function newDraft(): Draft & { offered: Buffer } {
  return {
    path: '',
    offered: Buffer.alloc(0),
    offer(beginning) {
      this.offered = Buffer.from(beginning);
    },
    publish: vi.fn(),
    put: vi.fn(),
    discard: vi.fn(),
  };
}

/** Encodes a file for each shard, of so many rows of 500 bytes. */
function encodeShards(
  rows: readonly number[],
  draft: () => Promise<Draft>,
  family = FAMILY,
): Promise<EncodedRows[]> {
  const context = { clock: systemClock, random: seededRandom(1), objects: { draft } };
  const puts = rows.flatMap((length, shard) =>
    Array.from({ length }, (_, row) => {
      const key = Uint8Array.of(shard, row >> 8, row);
      return { type: 'put', key, value: noise(row, VALUE_BYTES) } as const;
    }),
  );
  const map = newShardMap(rows.slice(1).map((_, shard) => Uint8Array.of(shard + 1)));
  const sets = reduceBatches([parseBatch(puts, () => family, new BatchMemory())], map);
  return new RowEncoder(context, 32 * 1024, () => false).encode(sets);
}

it.each(['lz4', 'deflate'])('the first four large files are offered to drafts: %s', async (codec) => {
  const family = { ...FAMILY, record: { number: 0, codec } } as Family;
  const files = await encodeShards([600, 300, 600, 600, 600, 600], async () => newDraft(), family);
  expect(files.map(({ draft }) => draft !== undefined)).toEqual([true, false, true, true, true, false]);
  for (const { draft, bytes } of files.filter((file) => file.draft !== undefined)) {
    const { offered } = draft as ReturnType<typeof newDraft>;
    expect(offered.length).toBeGreaterThan(bytes.length / 2);
    expect(offered.equals(bytes.subarray(0, offered.length))).toBe(true);
  }
});

it('a file does without a draft that cannot be made', async () => {
  const refuse = (): Promise<Draft> => Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'full'));
  expect(await encodeShards([600], refuse)).toMatchObject([{ draft: undefined }]);
});

it('all drafts are discarded where a file cannot be made', async () => {
  const drafts = [newDraft(), newDraft(), newDraft()];
  const left = [...drafts];
  (drafts[1] as Draft).offer = () => expect.unreachable('broken');
  await expect(encodeShards([600, 600, 600], async () => left.shift() as Draft)).rejects.toThrow('broken');
  for (const { discard } of drafts) expect(discard).toHaveBeenCalledOnce();
});
