/** The file of a commit is made in memory of the size that the one before suggests. */
import { seededRandom, systemClock } from '@clortho/base';
import { newShardMap } from '@clortho/manifest';
import { Sst } from '@clortho/sst';
import { expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { RowEncoder } from '../../src/commit/encode-rows.ts';
import { reduceBatches } from '../../src/commit/reduce.ts';
import { parseBatch } from '../../src/input/batch.ts';
import { BatchMemory } from '../../src/input/batch-memory.ts';
import { noise } from '../support/noise.ts';

const FAMILY = { record: { number: 0, codec: 'lz4' }, collectors: [] } as unknown as Family;
const VALUE_BYTES = 500;

it('files are whole and hold little more memory than their size, however unlike they shrink', async () => {
  const encoder = new RowEncoder(systemClock, seededRandom(1), 32 * 1024, () => false);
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
