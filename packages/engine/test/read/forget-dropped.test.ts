/** Which files are forgotten when a view is replaced. */
import { type FamilyFiles, type FileEntry, type ShardState, TIERS } from '@clortho/manifest';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Tables } from '../../src/cache/tables.ts';
import { forgetDropped } from '../../src/view/forget-dropped.ts';
import type { StoreView } from '../../src/view/store-view.ts';

function tierOf(family: number, numbers: readonly number[]): FileEntry[] {
  return numbers.map((number) => ({ id: `${family}/${number}`, family }) as FileEntry);
}

function stateOf(shard: number, trees: readonly FamilyFiles[]): ShardState {
  const files: ShardState['files'] = new Map(trees.entries());
  return { head: { shard }, files } as ShardState;
}

function viewOf(shards: readonly ShardState[]): StoreView {
  return { map: { splits: [], shards: shards.map(({ head }) => head.shard) }, shards };
}

function idsIn({ shards }: StoreView): string[] {
  const trees = shards.flatMap(({ files }) => [...files.values()]);
  return trees.flatMap((tree) => TIERS.flatMap((tier) => tree[tier].map(({ id }) => id)));
}

function forgotten(before: StoreView, after: StoreView, others: readonly StoreView[] = []): string[] {
  const ids: string[] = [];
  const tables: Pick<Tables, 'drop' | 'forgetStrays'> = {
    drop: (files) => void ids.push(...files.map(({ id }) => id)),
    forgetStrays: () => undefined,
  };
  forgetDropped(tables as Tables, before, after, others);
  return ids.sort();
}

test('those that no shard and no other view lists any more', async () => {
  const tree = (family: number): fc.Arbitrary<FamilyFiles> =>
    fc
      .tuple(fc.uniqueArray(fc.nat(600), { maxLength: 250 }), fc.nat(10), fc.nat(120))
      .map(([numbers, delta, current]) => ({
        delta: tierOf(family, numbers.slice(0, delta)),
        current: tierOf(family, numbers.slice(delta, delta + current)),
        history: tierOf(family, numbers.slice(delta + current)),
      }));
  const shards = fc.array(fc.tuple(tree(0), tree(1)), { minLength: 1, maxLength: 4 });
  const view = shards.map((all) => viewOf(all.map((trees, shard) => stateOf(shard, trees))));
  const merge = fc.record({ shard: fc.nat(), tier: fc.constantFrom(...TIERS), files: fc.nat(100) });
  await fc.assert(
    fc.property(view, fc.array(merge), fc.array(view, { maxLength: 1 }), (first, merges, others) => {
      let before = first;
      for (const { shard, tier, files } of merges) {
        const merged = (tree: FamilyFiles): FamilyFiles => ({ ...tree, [tier]: tree[tier].slice(files) });
        const { length } = before.shards;
        const after = viewOf(
          before.shards.map((state, at) =>
            at === shard % length ? stateOf(at, [...state.files.values()].map(merged)) : state,
          ),
        );
        const listed = new Set([after, ...others].flatMap(idsIn));
        const expected = [...new Set(idsIn(before))].filter((id) => !listed.has(id));
        expect(forgotten(before, after, others)).toEqual(expected.sort());
        before = after;
      }
    }),
  );
});

test('merges do not look at the files of other shards again and again', () => {
  let looks = 0;
  const watched = (number: number): FileEntry =>
    Object.defineProperty({ family: 0 } as FileEntry, 'id', {
      get() {
        looks += 1;
        return `other/${number}`;
      },
    });
  const current = Array.from({ length: 1000 }, (_, number) => watched(number));
  const other = stateOf(1, [{ delta: [], current, history: [] }]);
  const after = (merges: number): StoreView =>
    viewOf([stateOf(0, [{ delta: tierOf(0, [merges]), current: [], history: [] }]), other]);
  for (let merges = 0; merges < 20; merges += 1)
    expect(forgotten(after(merges), after(merges + 1))).toEqual([`0/${merges}`]);
  expect(looks).toBeLessThanOrEqual(current.length);
});
