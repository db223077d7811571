/** Administrative changes of several shards at once: closing times, moving horizons. */
import { type HeadPatch, type ManifestContext, mintToken, type ShardState } from '@clortho/manifest';
import { backOff, lostRaces, RACES_MAX } from '../races.ts';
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
  for (let race = 0; race < RACES_MAX; race += 1) {
    const token = mintToken(manifest.random);
    const edit = { token, timestamp: 0, added: [], removed: [] };
    const behind = keeper.view.shards.filter((state) => patchOf(state) !== undefined);
    const isTogether = race < RACES_TOGETHER;
    const numbers = (isTogether ? behind : behind.slice(0, 1)).map(({ head }) => head.shard);
    const isDone = await keeper.tryChange(numbers, (view) =>
      view.shards.flatMap((state) => {
        const patch = isTogether || numbers.includes(state.head.shard) ? patchOf(state) : undefined;
        return patch === undefined ? [] : [{ state, edit, patch }];
      }),
    );
    if (isDone && (isTogether || behind.length === 0)) return keeper.view;
    if (isDone) {
      race = RACES_TOGETHER - 1;
      continue;
    }
    await backOff(manifest, race);
    await keeper.refresh();
  }
  throw lostRaces('a change of the shards');
}
