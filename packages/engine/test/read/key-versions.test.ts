/** The versions of a key in files whose times overlap in any way. */
import { encodeUtf8 } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { BLOCKED, encodeSst, PUT, ROW, Sst, type Step } from '@clortho/sst';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyVersions } from '../../src/read/key-versions.ts';
import { ReadAheadBudget } from '../../src/view/read-ahead-budget.ts';
import type { Tables } from '../../src/view/tables.ts';

const KEYS = ['j', 'k', 'k\0'].map((key) => encodeUtf8(key));
const KEY = KEYS[1] as Uint8Array;
const MIB = 1024 * 1024;

/** A commit writes one key to one file. */
interface Commit {
  readonly key: number;
  readonly file: number;
}

/** Returns the versions below a timestamp, and how many files were open at each. Every block is said to take `blockBytes`. */
async function listed(commits: readonly Commit[], below: number, blockBytes: number) {
  const timed = commits.map((commit, at) => ({ ...commit, timestamp: at + 1 }));
  const ssts = new Map<FileEntry, Sst>();
  for (const number of new Set(commits.map(({ file }) => file))) {
    const rows = timed
      .filter(({ file }) => file === number)
      .sort((left, right) => left.key - right.key || right.timestamp - left.timestamp)
      .map(
        ({ key, timestamp }) => ({ key: KEYS[key] as Uint8Array, timestamp, kind: PUT, value: KEY }) as const,
      );
    const { bytes, summary } = encodeSst(rows, { blockBytes: 32 });
    const entry = { ...summary, tier: 'delta', bytes: blockBytes * summary.blocks };
    ssts.set(entry as unknown as FileEntry, Sst.openBytes(bytes));
  }
  let opened = 0;
  const open = async (file: FileEntry): Promise<Sst> => {
    opened += 1;
    return ssts.get(file) as Sst;
  };
  const tables = { open, readAhead: new ReadAheadBudget(MIB) } as unknown as Tables;
  const versions = new KeyVersions(tables, [...ssts.keys()], KEY, below, undefined);
  const found: { readonly timestamp: number; readonly opened: number }[] = [];
  for (let step: Step = BLOCKED; ; step = versions.next()) {
    while (step === BLOCKED) step = await versions.load(undefined);
    if (step !== ROW) break;
    found.push({ timestamp: versions.row.timestamp, opened });
  }
  versions.close();
  return found;
}

it('come each once, newest first', async () => {
  const commits = fc.array(fc.record({ key: fc.nat(2), file: fc.nat(11) }), { maxLength: 60, size: 'max' });
  await fc.assert(
    fc.asyncProperty(
      commits,
      fc.integer({ min: 1, max: 70 }),
      fc.constantFrom(MIB, 4 * MIB),
      async (all, below, blockBytes) => {
        const expected = all
          .flatMap(({ key }, at) => (key === 1 && at + 1 < below ? [at + 1] : []))
          .reverse();
        expect((await listed(all, below, blockBytes)).map(({ timestamp }) => timestamp)).toEqual(expected);
      },
    ),
  );
});

it('are in sixteen files at first, and then in four times as many each time', async () => {
  const commits = Array.from({ length: 400 }, (_, file) => ({ key: 1, file }));
  const opened = (await listed(commits, 1000, 100)).map((version) => version.opened);
  expect([...new Set(opened)]).toEqual([16, 16 + 64, 16 + 64 + 256, 400]);
});
