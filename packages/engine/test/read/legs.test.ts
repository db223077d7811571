/** A scan in a known gap, of files as merges in parts leave them: one of Current is newer than the gap, and a run above it is not. */
import { encodeUtf8, keyInterval } from '@clortho/base';
import type { VersionRules } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import { DELETE, encodeSst, PUT, type RowKind, Sst } from '@clortho/sst';
import { expect, it } from 'vitest';
import { GatheredRows } from '../../src/read/gathered-rows.ts';
import { KnownGaps } from '../../src/read/known-gaps.ts';
import type { LookupTarget } from '../../src/read/lookup.ts';
import { ReadCounts } from '../../src/read/range-scan.ts';
import { ReadTime } from '../../src/read/read-time.ts';
import { ShardScan } from '../../src/read/scan-shard.ts';
import { ShardRange } from '../../src/read/shard-cursor.ts';
import { text } from '../support/answers.ts';

const ssts = new Map<string, Sst>();

/** Returns a file with a row for each letter: of a kind, at a time. */
function fileOf(tier: FileEntry['tier'], ...parts: [letters: string, RowKind, number][]): FileEntry {
  const rows = parts.flatMap(([letters, kind, timestamp]) =>
    letters
      .split('')
      .map((letter) => ({ key: encodeUtf8(letter), kind, timestamp, value: new Uint8Array(0) })),
  );
  const { bytes, summary } = encodeSst(rows.sort((left, right) => Buffer.compare(left.key, right.key)));
  const id = `file${ssts.size}`;
  ssts.set(id, Sst.openBytes(bytes));
  return { ...summary, id, tier, lower: summary.minKey, upper: undefined } as unknown as FileEntry;
}

/** Begins a scan as of 20, which knows that the keys from `a` to before `m` had no row at 9. */
function scanOf(delta: FileEntry, current: FileEntry, rules: VersionRules = {}): ShardScan {
  const record = { number: 0, ttlMs: 0, retainMs: 0, retainBytes: 0 };
  const target = {
    tables: { get: ({ id }: FileEntry) => ssts.get(id), mayBury: () => true },
    family: { record, rulesWith: () => rules },
    files: { delta: [delta], current: [current], history: [] },
    time: new ReadTime(20, 20, true),
  } as unknown as LookupTarget;
  const gaps = new KnownGaps(1e6, 64);
  gaps.note(target.family, new ReadTime(9, 9, true), keyInterval(encodeUtf8('a'), encodeUtf8('m')));
  const all = keyInterval(new Uint8Array(0), undefined);
  return new ShardScan(new ShardRange(target, all, {}, 100, new ReadCounts()), gaps);
}

function lettersOf(scan: ShardScan, rowsMax: number, rows: GatheredRows): string | undefined {
  scan.fill(rows, rowsMax, 1e9);
  return text(rows.takeChunk().keyBytes);
}

it.each<[string, VersionRules]>([
  ['no rule', {}],
  ['a time to live', { ttlMicros: 100 }],
])('rows do not come back whose deletes are in a file that is left out, under %s', (_, rules) => {
  const scan = scanOf(
    fileOf('delta', ['abcdfgh', DELETE, 8]),
    fileOf('current', ['abcdfgh', PUT, 3], ['exy', PUT, 10]),
    rules,
  );
  expect(lettersOf(scan, 100, new GatheredRows())).toBe('exy');
});

it('the next key is none beyond the gap, where files that are left out have others before it', () => {
  const scan = scanOf(
    fileOf('delta', ['abcd', DELETE, 8], ['n', PUT, 8]),
    fileOf('current', ['ez', PUT, 10]),
  );
  expect(lettersOf(scan, 1, new GatheredRows())).toBe('e');
  expect([undefined, 'n']).toContain(text(scan.nextKey()));
});
