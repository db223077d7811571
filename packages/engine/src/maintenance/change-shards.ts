/** Administrative changes of several shards at once: closing times, moving horizons. */
import { allEnded } from '@clortho/base';
import {
  type HeadPatch,
  type ManifestContext,
  mintToken,
  type ShardChange,
  type ShardState,
} from '@clortho/manifest';
import { LOST } from '../view/races.ts';
import type { StoreView } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';

/** After so many, every shard has a swap of its own, side by side: where others commit all the time, one of all would lose for ever. */
const RACES_TOGETHER = 3;

/**
 * Changes every shard for which `patchOf` returns something, all in one swap if that works out, and returns the view afterwards.
 *
 * `patchOf` is asked again after a lost race.
 *
 * @throws {ClorthoError} `CLORTHO_UNAVAILABLE` if races were lost too often; what the registers throw.
 */
export function changeShards(
  manifest: ManifestContext,
  keeper: ViewKeeper,
  patchOf: (state: ShardState) => HeadPatch | undefined,
): Promise<StoreView> {
  const shards = (): number[] =>
    keeper.view.shards.filter((state) => patchOf(state) !== undefined).map(({ head }) => head.shard);
  const changesOf = (states: readonly ShardState[]): ShardChange[] => {
    const edit = { token: mintToken(manifest.random), timestamp: 0, added: [], removed: [] };
    return states.flatMap((state) => {
      const patch = patchOf(state);
      return patch === undefined ? [] : [{ state, edit, patch }];
    });
  };
  const changeAlone = async (shard: number): Promise<void> => {
    await keeper.tryChange([shard], (view) =>
      changesOf(view.shards.filter(({ head }) => head.shard === shard)),
    );
  };
  const attempt = async (lost: number): Promise<StoreView | typeof LOST> => {
    if (lost < RACES_TOGETHER)
      return (await keeper.tryChange(shards(), (view) => changesOf(view.shards))) ? keeper.view : LOST;
    await allEnded(shards().map(changeAlone));
    return shards().length === 0 ? keeper.view : LOST;
  };
  return keeper.races.run({ name: 'a change of the shards', shards, attempt });
}
