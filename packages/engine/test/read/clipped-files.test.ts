/** Scans over pieces of files, as merges in parts leave them: two pieces of a small file are in one block. */
import { encodeUtf8 } from '@clortho/base';
import type { FileEntry } from '@clortho/manifest';
import { type Block, type BlockCache, encodeSst, NEVER, PUT, ROW, type Row, Sst } from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { GatheredRows } from '../../src/read/gathered-rows.ts';
import { KnownGaps } from '../../src/read/known-gaps.ts';
import type { LookupTarget } from '../../src/read/lookup.ts';
import { ShardScan } from '../../src/read/scan-shard.ts';
import { ShardRange } from '../../src/read/shard-cursor.ts';

const KEYS = 40;

/** Blocks that are asked for again are the same ones. */
function newCache(): BlockCache {
  const blocks = new Map<number, Block>();
  return {
    has: (key) => blocks.has(key),
    get: (key) => blocks.get(key),
    set: (key, block) => void blocks.set(key, block),
    load: async (_, load) => load(),
  };
}

interface Piece {
  readonly from: number;
  readonly to: number;
}

const keyOf = (number: number): Uint8Array => encodeUtf8(`k${String(number).padStart(2, '0')}`);

/** A file of the keys in `numbers`, all of one time, of which `pieces` are shown. */
interface ClippedFile {
  readonly numbers: readonly number[];
  readonly pieces: readonly Piece[];
}

const fileArbitrary: fc.Arbitrary<ClippedFile> = fc
  .record({
    numbers: fc.uniqueArray(fc.nat(KEYS - 1), { minLength: 1, maxLength: KEYS }),
    cuts: fc.uniqueArray(fc.nat(KEYS), { minLength: 2, maxLength: 8 }),
  })
  .map(({ numbers, cuts }) => {
    const bounds = cuts.sort((left, right) => left - right);
    const pieces = bounds.flatMap((from, at) => {
      const to = bounds[at + 1];
      return at % 2 === 0 && to !== undefined ? [{ from, to }] : [];
    });
    return { numbers: numbers.sort((left, right) => left - right), pieces };
  });

/** It skips nothing, but gives cursors the bounds of the scan beside those of their pieces. */
const prune = { mayMatch: () => true, where: () => true };

it.each([{}, { prune }])(
  'every row is found once, in order, the newest of its key, both ways: %o',
  async (options) => {
    await fc.assert(
      fc.property(fc.array(fileArbitrary, { minLength: 1, maxLength: 5 }), fc.boolean(), (files, reverse) => {
        const ssts = new Map<string, Sst>();
        const newest = new Map<number, number>();
        const cache = newCache();
        const entries = files.flatMap(({ numbers, pieces }, index) => {
          const timestamp = index + 1;
          const rows = numbers.map(
            (number): Row => ({
              key: keyOf(number),
              timestamp,
              kind: PUT,
              value: Uint8Array.of(timestamp),
            }),
          );
          const { bytes, summary } = encodeSst(rows);
          const id = `file${index}`;
          // With a source, blocks come from the cache.
          ssts.set(id, Sst.openBytes(bytes, { cache: { cache, file: index } }));
          for (const number of numbers)
            if (pieces.some(({ from, to }) => number >= from && number < to)) newest.set(number, timestamp);
          return pieces.map(
            ({ from, to }): FileEntry => ({
              ...summary,
              id,
              family: 0,
              tier: 'delta',
              level: 0,
              run: timestamp,
              lower: keyOf(from),
              upper: keyOf(to),
              minTimestamp: timestamp,
              maxTimestamp: timestamp,
              minEndTimestamp: NEVER,
              maxEndTimestamp: NEVER,
              uniform: false,
              statistics: {},
            }),
          );
        });
        const delta = entries.sort((left, right) => right.run - left.run);
        const target = {
          tables: { get: ({ id }: FileEntry) => ssts.get(id), mayBury: () => true },
          family: { record: { ttlMs: 0 }, rulesWith: () => ({}), collectors: [] },
          files: { delta, current: [], history: [] },
          time: { asOf: 100, expiryAt: 100, latest: true },
        } as unknown as LookupTarget;
        const report = { filesRead: 0, filesSkipped: 0, blocksRead: 0, blocksSkipped: 0 };
        const interval = { start: new Uint8Array(0), end: 'prune' in options ? keyOf(KEYS) : undefined };
        const range = new ShardRange(target, interval, { ...options, reverse }, 1000, report);
        const scan = new ShardScan(range, new KnownGaps(0, 4096));
        const gathered = { rows: new GatheredRows() };
        while (scan.fill(gathered.rows, 1000, 1e9) === ROW);
        const chunk = gathered.rows.length > 0 ? gathered.rows.takeChunk() : undefined;
        const found = Array.from({ length: chunk?.length ?? 0 }, (_, row) => [
          Buffer.from(chunk?.key(row) ?? []).toString(),
          chunk?.timestamps[row],
        ]);
        const expected = [...newest].sort(([left], [right]) => (reverse ? right - left : left - right));
        expect(found).toEqual(
          expected.map(([number, time]) => [Buffer.from(keyOf(number)).toString(), time]),
        );
      }),
      { numRuns: 2000 },
    );
  },
);
