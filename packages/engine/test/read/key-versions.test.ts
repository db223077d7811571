/** The versions of a key in files whose times overlap in any way. */
import { encodeUtf8 } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { BLOCKED, encodeSst, PUT, ROW, type Row, type Step } from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyVersions } from '../../src/read/key-versions.ts';
import { newTables } from '../support/new-tables.ts';

const KEYS = ['j', 'k', 'k\0'].map((key) => encodeUtf8(key));
const KEY = KEYS[1] as Uint8Array;

/** A commit writes one key to one file. */
interface Commit {
  readonly key: number;
  readonly file: number;
}

function filesOf(commits: readonly Commit[], tier: FileEntry['tier']): FileEntry[] {
  const timed = commits.map((commit, at) => ({ ...commit, timestamp: at + 1 }));
  return [...new Set(commits.map(({ file }) => file))].map((number) => {
    const rows = timed
      .filter(({ file }) => file === number)
      .sort((left, right) => left.key - right.key || right.timestamp - left.timestamp)
      .map(({ key, timestamp }): Row => ({ key: KEYS[key] as Uint8Array, timestamp, kind: PUT, value: KEY }));
    const { bytes: content, summary } = encodeSst(rows, { blockBytes: 32 });
    const { bytes, tailBytes, blocks, minTimestamp, maxTimestamp } = summary;
    return {
      id: `${number}`,
      tier,
      content,
      bytes,
      tailBytes,
      blocks,
      minTimestamp,
      maxTimestamp,
    } as FileEntry;
  });
}

/** Returns the versions below a timestamp, and how many files were open at each. */
async function listed(files: readonly FileEntry[], below: number) {
  const tables = newTables(0, 64 * 1024 * 1024);
  const versions = new KeyVersions(tables, files, KEY, below, undefined);
  const found: { readonly timestamp: number; readonly opened: number }[] = [];
  for (let step: Step = BLOCKED; ; step = versions.next()) {
    while (step === BLOCKED) step = await versions.load(undefined);
    if (step !== ROW) break;
    found.push({ timestamp: versions.row.timestamp, opened: tables.openFiles.stats.entries });
  }
  versions.close();
  return found;
}

it('come each once, newest first', async () => {
  const commits = fc.array(fc.record({ key: fc.nat(2), file: fc.nat(29) }), { maxLength: 120, size: 'max' });
  await fc.assert(
    fc.property(commits, fc.integer({ min: 1, max: 130 }), async (all, below) => {
      const expected = all.flatMap(({ key }, at) => (key === 1 && at + 1 < below ? [at + 1] : [])).reverse();
      expect((await listed(filesOf(all, 'history'), below)).map(({ timestamp }) => timestamp)).toEqual(
        expected,
      );
    }),
  );
});

it.each([
  ['delta', [16, 16 + 64, 100]],
  ['history', [4, 4 + 16, 4 + 16 + 64, 100]],
] as const)(
  'are looked for in a few files of %s at first, and then in four times as many each time',
  async (tier, counts) => {
    const commits = Array.from({ length: 100 }, (_, file) => ({ key: 1, file }));
    const opened = (await listed(filesOf(commits, tier), 1000)).map((version) => version.opened);
    expect([...new Set(opened)]).toEqual(counts);
  },
);
