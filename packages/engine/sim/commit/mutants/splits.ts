/** Broken rules of shards that are split. */
import type { Mutant } from './mutant.ts';

const COLLECTOR = 'engine/dist/maintenance/collect-garbage.js';
const SPLIT = 'manifest/dist/split-shard.js';
const UPLOADER = 'engine/dist/commit/uploader.js';

/** See the module. */
export const SPLIT_MUTANTS: readonly Mutant[] = [
  {
    name: 'children of a split begin without the floor',
    edits: [{ file: SPLIT, find: 'version: 1,', replace: 'version: 1, floor: 0,' }],
    runsMax: 600,
  },
  {
    name: 'children of a split begin without the last commit',
    edits: [{ file: SPLIT, find: 'version: 1,', replace: 'version: 1, upper: 0,' }],
    runsMax: 600,
  },
  {
    name: 'a split leaves its parent open',
    edits: [{ file: 'manifest/dist/prepare-change.js', find: "{ state: 'sealed' }", replace: '{}' }],
    runsMax: 600,
  },
  {
    name: 'garbage collection takes no second look at the map',
    edits: [
      {
        file: COLLECTOR,
        find: 'const pinned = {',
        replace: 'const first = await keeper.refresh();\n        const pinned = {',
      },
      { file: COLLECTOR, find: 'if ((await this.#mapVersion()) === before)', replace: 'if (before > 0)' },
      {
        file: COLLECTOR,
        find: 'const { shards } = await keeper.refresh();',
        replace: `const known = first.map.shards;
        const shards = (await keeper.refresh()).shards.filter(({ head }) => known.includes(head.shard));`,
      },
    ],
    runsMax: 1500,
  },
  {
    name: 'rows of a shard that was split are left behind',
    edits: [
      {
        file: UPLOADER,
        find: 'const moved = kept.length === uploads.length ? [] : group;',
        replace: 'const moved = [];',
      },
    ],
    runsMax: 600,
  },
  {
    name: 'a transaction takes no notice of commits on what it read',
    edits: [
      {
        file: 'engine/dist/transaction/read-set.js',
        find: 'isOn(file) && overlaps(file, interval)',
        replace: 'false',
      },
    ],
    runsMax: 600,
  },
  {
    name: 'a transaction takes no notice of shards that are new to it',
    edits: [
      {
        file: 'engine/dist/transaction/read-set.js',
        find: 'return known && editsSince(known, newest)',
        replace: 'return known ? editsSince(known, newest) : []',
      },
    ],
    runsMax: 3000,
  },
];
