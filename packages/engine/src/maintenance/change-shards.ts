/** Administrative changes of several shards at once: closing times, moving horizons. */
import { type HeadPatch, type ManifestContext, mintToken, type ShardState } from '@clortho/manifest';
import { LOST } from '../view/races.ts';
import type { StoreView } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';

/** After so many, the shards are changed one by one: where others commit all the time, a swap of all would lose for ever. */
const RACES_TOGETHER = 3;

/**
 * Changes every shard for which `patchOf` returns something, all in one swap if that works out, and returns the view afterwards.
 *
 * `patchOf` is asked again after a lost race.
 *
 * @throws {ClorthoError} `CLORTHO_UNAVAILABLE` if races were lost too often; what the registers throw.
 */
export async function changeShards(
  manifest: ManifestContext,
  keeper: ViewKeeper,
  patchOf: (state: ShardState) => HeadPatch | undefined,
): Promise<StoreView> {
  let isTogether = true;
  const shards = (): number[] => {
    const behind = keeper.view.shards.filter((state) => patchOf(state) !== undefined);
    return (isTogether ? behind : behind.slice(0, 1)).map(({ head }) => head.shard);
  };
  /** Tells whether that was all. */
  const attempt = async (lost: number): Promise<boolean | typeof LOST> => {
    if (lost >= RACES_TOGETHER) isTogether = false;
    const edit = { token: mintToken(manifest.random), timestamp: 0, added: [], removed: [] };
    const numbers = shards();
    const isDone = await keeper.tryChange(numbers, (view) =>
      view.shards.flatMap((state) => {
        const patch = isTogether || numbers.includes(state.head.shard) ? patchOf(state) : undefined;
        return patch === undefined ? [] : [{ state, edit, patch }];
      }),
    );
    return isDone ? isTogether || numbers.length === 0 : LOST;
  };
  for (;;)
    if (await keeper.races.run({ name: 'a change of the shards', shards, attempt })) return keeper.view;
}
