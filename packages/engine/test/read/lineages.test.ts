/** Up to when commits on a key may have left delta, told without edits by the files of Current. */
import { encodeUtf8 } from '@clortho/base';
import { type FileEntry, NO_FILES } from '@clortho/manifest';
import { NEVER } from '@clortho/sst';
import { expect, it } from 'vitest';
import { Lineages } from '../../src/read/lineages.ts';
import type { StoreView } from '../../src/view/store-view.ts';

function fileOf(name: string): FileEntry {
  const [id, lower = '', upper = ''] = name.split(/[:-]/);
  return { id, lower: encodeUtf8(lower), upper: encodeUtf8(upper) } as FileEntry;
}

/** Follows states at 10, 20 … whose files are `id:lower-upper`, of a new shard behind a `*`, and returns the timestamps of the keys from a to e in the last. */
function mergedAfter(...states: string[]): number[] {
  const lineages = new Lineages();
  let view = { shards: [] } as unknown as StoreView;
  let [files, shard] = [NO_FILES, 0];
  for (const [version, names] of states.entries()) {
    files = { ...NO_FILES, current: names.replace('*', '').split(' ').map(fileOf) };
    if (names.startsWith('*')) shard += 1;
    const head = { shard, version, upper: 10 * (version + 1), tail: [] };
    const next = { shards: [{ head, files: new Map([[0, files]]) }] } as unknown as StoreView;
    lineages.follow(view, next);
    view = next;
  }
  return ['a', 'b', 'c', 'd', 'e'].map((key) => lineages.mergedUpTo(files, encodeUtf8(key)));
}

it('anything may have, in files that were not followed', () => {
  expect(mergedAfter()).toEqual([NEVER, NEVER, NEVER, NEVER, NEVER]);
});

it('all commits so far, in the first state', () => {
  expect(mergedAfter('x:b-d')).toEqual([10, 10, 10, 10, 10]);
});

it('none since a file came, within its bounds', () => {
  expect(mergedAfter('x:d-e', 'y:b-c x:d-e', 'y:b-c x:d-e')).toEqual([30, 20, 30, 10, 30]);
});

it('a part of the same object that comes later is another file', () => {
  expect(mergedAfter('x:a-b', 'x:a-b x:d-e')).toEqual([10, 20, 20, 20, 20]);
});

it('what is left of a file is as that was, in a shard that is split off as well', () => {
  expect(mergedAfter('x:a-d', 'x:a-c y:c-d')).toEqual([10, 10, 20, 20, 20]);
  expect(mergedAfter('x:a-d', 'x:a-d y:d-e', '*x:b-d y:d-e z:e-f')).toEqual([30, 10, 10, 20, 30]);
  expect(mergedAfter('x:b-d', '*x:a-d')).toEqual([20, 20, 20, 20, 20]);
});

it('where several shards were split at once, nothing tells which a new one comes from', () => {
  const lineages = new Lineages();
  const files = { ...NO_FILES, current: [fileOf('x:a-d')] };
  const viewOf = (upper: number, ...shards: number[]): StoreView =>
    ({
      shards: shards.map((shard) => ({ head: { shard, upper }, files: new Map([[0, { ...files }]]) })),
    }) as unknown as StoreView;
  const [before, after] = [viewOf(10, 0, 1), viewOf(20, 2, 3, 4, 5)];
  lineages.follow(viewOf(0), before);
  lineages.follow(before, after);
  expect(lineages.mergedUpTo(after.shards[0]?.files.get(0) ?? NO_FILES, encodeUtf8('b'))).toBe(20);
});
