/** A merged run of some MiB stays in memory for readers, or where it would take requests to read it again. */
import { systemClock } from '@clortho/base';
import { describe, expect, it, vi } from 'vitest';
import { NOT_RESIDENT, open, type Store } from '../../src/index.ts';
import { newBackends } from '../support/backends.ts';
import { noise } from '../support/noise.ts';

const MIB = 1024 * 1024;
/** One more than are left alone. */
const COMMITS = 7;
const ROWS = 8;

interface Case {
  readonly isLocal?: boolean;
  readonly commitBytes?: number;
  /** Is called after the first commit. */
  readonly use?: (store: Store) => Promise<unknown>;
}

/** Returns a store whose commits were merged into one run of delta. */
async function withMergedRun({ isLocal = true, commitBytes = MIB / 2, use }: Case): Promise<Store> {
  const { objects, registers } = newBackends();
  const store = await open('memory:', {
    objects: { ...objects, isLocal },
    registers,
    // However slow the machine is, the store does not come to rest and merge more.
    clock: { ...systemClock, monotonic: () => 0 },
    tuning: { threads: 0 },
  });
  for (let commit = 0; commit < COMMITS; commit += 1) {
    const keys = Array.from({ length: ROWS }, (_, row) => `${row}/${commit}`);
    await store.write(keys.map((key, row) => ({ type: 'put', key, value: noise(row, commitBytes / ROWS) })));
    if (commit === 0) await use?.(store);
  }
  await vi.waitUntil(async () => (await store.stats()).compaction.jobs > 0, { timeout: 60_000, interval: 1 });
  return store;
}

async function readOtherFamily(store: Store): Promise<void> {
  const other = await store.createFamily('other');
  await other.put('key', noise(1, 2 * MIB));
  await other.get('key');
}

describe('a merged run', () => {
  it('is left to the disk by a handle that only writes, and read from there', async () => {
    await using store = await withMergedRun({});
    expect((await store.stats()).openFiles.bytes).toBeLessThan(MIB);
    expect(store.peek('3/3')).toBe(NOT_RESIDENT);
    expect(await store.get('3/3')).toEqual(noise(3, MIB / 2 / ROWS));
  });

  it('that was left to the disk is in memory again once it is in base', async () => {
    await using store = await withMergedRun({});
    await store.compact();
    expect(store.peek('3/3')).toBeInstanceOf(Uint8Array);
  });

  it.each<[string, Case]>([
    ['one of its inputs was read', { use: (store) => store.get('0/0') }],
    ['other files were read', { use: readOtherFamily }],
    ['it is small', { commitBytes: MIB / 8 }],
    ['it lies on another machine', { isLocal: false }],
  ])('stays in memory if %s', async (_, given) => {
    await using store = await withMergedRun(given);
    expect(store.peek('3/3')).toBeInstanceOf(Uint8Array);
  });
});

describe('of a base that is merged again, and too large to be kept whole', () => {
  const tuning = { threads: 0, fileBytes: 1.25 * MIB };

  it.each([
    ['none stays with a handle that only writes', false],
    ['the first file stays with one that reads', true],
  ])('%s', async (_, isRead) => {
    const { objects, registers } = newBackends();
    const backends = { objects: { ...objects, isLocal: true }, registers };
    await using store = await open('memory:', {
      ...backends,
      tableBytes: 16 * MIB,
      compaction: 'manual',
      tuning,
    });
    const fill = async (): Promise<void> => {
      for (let row = 10; row < 40; row += 1) await store.put(String(row), noise(row, MIB / 8));
    };
    await fill();
    await store.compact();
    await fill();
    if (isRead) await store.get('39');
    await store.compact();
    expect(store.peek('12') !== NOT_RESIDENT).toBe(isRead);
    expect(await store.get('12')).toEqual(noise(12, MIB / 8));
  });
});
