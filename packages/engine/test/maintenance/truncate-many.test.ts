/** Truncation takes as many files as there are: no call has one argument for each. */
import { systemRandom } from '@clortho/base';
import type { FileEntry, ShardState } from '@clortho/manifest';
import { expect, it } from 'vitest';
import { open } from '../../src/index.ts';
import { type TruncateContext, truncateHistory } from '../../src/maintenance/truncate.ts';
import type { Change } from '../../src/view/races.ts';

const FILES = 200_000;

it('drops more files at once than a call takes arguments', async () => {
  const old = { id: 'old', bytes: 1, rows: 1, minTimestamp: 1, maxEndTimestamp: 2 } as FileEntry;
  const files = new Map([[0, { delta: [], current: [], history: Array.from({ length: FILES }, () => old) }]]);
  const head = { shard: 0, upper: 10, horizons: { 0: 10 } };
  const view = { map: { splits: [], shards: [0] }, shards: [{ head, files } as unknown as ShardState] };
  const context = {
    manifest: { random: systemRandom, objects: { delete: () => Promise.resolve() } },
    keeper: {
      view,
      races: { run: ({ attempt }: Change<unknown>) => attempt(0) },
      tryChange: (_: unknown, changesOf: (now: typeof view) => unknown) =>
        Promise.resolve(changesOf(view) !== view),
    },
    held: { read: () => Promise.resolve({ everything: false, pins: [] }) },
    families: [{ record: { number: 0, kind: 'kv', keepVersions: 0 } }],
  } as unknown as TruncateContext;
  expect(await truncateHistory(context, 10, () => undefined)).toMatchObject({
    filesDropped: FILES,
    bytesFreed: FILES,
  });
});

it('is refused where the heads could not be read with all their horizons', async () => {
  const families = Object.fromEntries(Array.from({ length: 1100 }, (_, number) => [`f${number}`, {}]));
  await using store = await open('memory:', { compaction: 'manual', shards: 98, families });
  const { timestamp } = await store.put('k', 'v');
  await expect(store.truncateHistory(timestamp)).rejects.toThrow(/too many families times shards/);
});
