/** A job that takes nothing of Current still has to look there before it commits. */
import { encodeUtf8, seededRandom } from '@clortho/base';
import { type FileEntry, NO_FILES, type ShardState } from '@clortho/manifest';
import { expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { changeFiles, type JobContext } from '../../src/maintenance/compaction-job.ts';

const fileOf = (id: string, tier: FileEntry['tier'], lower: string, upper: string): FileEntry =>
  ({ id, tier, lower: encodeUtf8(lower), upper: encodeUtf8(upper) }) as FileEntry;
const run = fileOf('run', 'delta', 'a', 'm');
const stateWith = (current: FileEntry[]): ShardState =>
  ({
    head: { shard: 0 },
    files: new Map([[0, { ...NO_FILES, delta: [run], current }]]),
  }) as unknown as ShardState;

it.each([
  ['beside its keys', 'm', true],
  ['within its keys', 'l', false],
])(
  'a run is moved after another process has written to Current %s (from %s): %s',
  async (_, lower, isMoved) => {
    const view = { map: { shards: [0] }, shards: [stateWith([fileOf('other', 'current', lower, 'z')])] };
    const keeper = {
      view,
      races: { run: ({ attempt }: { attempt(): unknown }) => attempt() },
      tryChange: async (_shards: unknown, changesOf: (newest: unknown) => unknown) =>
        Boolean(changesOf(view)),
    };
    const context = { keeper, manifest: { random: seededRandom(1) } } as unknown as JobContext;
    const family = { record: { number: 0 } } as Family;
    const plan = { kind: 'move', files: [run], reason: '' } as const;
    expect(await changeFiles(context, stateWith([]), family, plan)).toBe(isMoved);
  },
);
