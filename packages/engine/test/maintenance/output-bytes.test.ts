/** What a merge holds in memory is a few of its files: where files cost no requests, they are small. */
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../../src/index.ts';
import { localOutputBytes } from '../../src/maintenance/output-bytes.ts';
import type { StoreView } from '../../src/view/store-view.ts';
import { newBackends } from '../support/backends.ts';
import { noise } from '../support/noise.ts';

const MIB = 1024 * 1024;
const ROWS_PER_MIB = 16;

/** Returns a store in which so many MiB, in commits of one, were merged into base. */
async function merged(
  mibs: number,
  isLocal: boolean,
  tuning: OpenOptions['tuning'] = {},
  prefix = '',
): Promise<Store> {
  const { objects, registers } = newBackends();
  const store = await open('memory:', {
    objects: { ...objects, isLocal },
    registers,
    compaction: 'manual',
    tuning: { threads: 0, ...tuning },
  });
  for (let commit = 0; commit < mibs; commit += 1) {
    const rows = Array.from({ length: ROWS_PER_MIB }, (_, row) => row * mibs + commit);
    await store.write(
      rows.map((row) => ({ type: 'put', key: `${prefix}${row}`, value: noise(row, MIB / ROWS_PER_MIB) })),
    );
  }
  await store.compact();
  return store;
}

describe('a merge of 14 MiB', () => {
  it.each([
    ['four files on this machine', true, {}, 4],
    ['one elsewhere', false, {}, 1],
    ['as many as it is told', true, { fileBytes: 8 * MIB }, 2],
  ])('writes %s', async (_, isLocal, tuning, files) => {
    await using store = await merged(14, isLocal, tuning);
    expect((await store.stats()).totals.current).toMatchObject({ files, rows: 14 * ROWS_PER_MIB });
  });

  it('writes one file where their bounds could not tell several apart', async () => {
    await using store = await merged(14, true, {}, 'p'.repeat(64));
    expect((await store.stats()).totals.current.files).toBe(1);
  });

  it('keeps no more of its small files in memory than a small merge, which keeps all', async () => {
    await using large = await merged(14, true);
    expect((await large.stats()).openFiles.bytes).toBeLessThan(8 * MIB);
    await using small = await merged(6, true);
    expect((await small.stats()).openFiles.bytes).toBeGreaterThan(6 * MIB);
  });

  it('keeps them where it would take requests to read them again', async () => {
    await using store = await merged(14, false, { fileBytes: 4 * MIB });
    expect((await store.stats()).openFiles.bytes).toBeGreaterThan(14 * MIB);
  });
});

it.each([
  [60, 4],
  [1024, 16],
  [2 ** 20, 32],
])('files grow with all tiers of all shards: a store of %i MiB has some of %i', (storeMibs, fileMibs) => {
  const input = { bytes: 20 * MIB, lower: new Uint8Array(1) };
  const file = { bytes: (storeMibs * MIB) / 4 };
  const shards = [
    { files: new Map([[0, { delta: [file], current: [file], history: [] }]]) },
    { files: new Map([[1, { delta: [], current: [file], history: [file] }]]) },
  ];
  expect(localOutputBytes({ shards } as unknown as StoreView, [input])).toBe(fileMibs * MIB);
});
