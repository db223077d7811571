/** Splitting a shard of an open store: the protocol is in `@clortho/manifest`, here it meets the view. */
import { ClorthoError, compareBytes } from '@clortho/base';
import {
  type ManifestContext,
  type ShardMap,
  SPLIT_KEY_BYTES_MAX,
  splitShard as splitHead,
} from '@clortho/manifest';
import { ignoreExpected } from '../ignore-expected.ts';
import { LOST } from '../view/races.ts';
import { shardInterval, stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';

/** The shards that a shard was split into. */
export interface SplitResult {
  /** The number of the shard below the split key. */
  readonly left: number;
  /** The number of the shard from the split key on. */
  readonly right: number;
}

/** More could not be read as one cut. */
const SHARDS_MAX = 100;

/**
 * Splits `shard` at `key`, which becomes the first key of its right part. `send` is called before a swap, and may throw in place of the first.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if there is no such shard, the key is not inside it or too long, or there are
 *   too many shards; `CLORTHO_UNAVAILABLE` if races were lost too often; `CLORTHO_UNSUPPORTED` if the registers cannot
 *   change several at once; `CLORTHO_OUTCOME_UNKNOWN`, `CLORTHO_UNAVAILABLE`.
 */
export async function splitShard(
  manifest: ManifestContext,
  keeper: ViewKeeper,
  shard: number,
  key: Uint8Array,
  send: () => void,
): Promise<SplitResult> {
  if (!manifest.registers.supports.atomicMany) {
    const facts = `registers=${manifest.registers.name}`;
    throw new ClorthoError('CLORTHO_UNSUPPORTED', `a split changes several registers at once: ${facts}`);
  }
  // Turns are remembered for every number that has had one.
  if (stateOfShard(keeper.view, shard) === undefined) checkSplit((await keeper.readMap()).map, shard, key);
  const trySplit = async (): Promise<SplitResult | typeof LOST> => {
    const versioned = await keeper.readMap();
    const view = await keeper.refresh();
    const state = stateOfShard(view, shard);
    checkSplit(versioned.map, shard, key);
    if (state === undefined) return LOST;
    send();
    const outcome = await splitHead(manifest, versioned, state, key);
    if (outcome === 'lost') return LOST;
    // It is split, whether or not that can be seen here at once. The next change of the shard would be lost.
    await keeper.refresh().catch(ignoreExpected);
    return outcome;
  };
  return keeper.races.run({
    name: `the split of shard ${shard}`,
    shards: () => [shard],
    attempt: () => keeper.inTurn([shard], trySplit),
  });
}

function checkSplit(map: ShardMap, shard: number, key: Uint8Array): void {
  const position = map.shards.indexOf(shard);
  const { start, end } = shardInterval({ map }, position);
  const isInside = compareBytes(start, key) < 0 && (end === undefined || compareBytes(key, end) < 0);
  const problem =
    position < 0
      ? 'there is no such shard'
      : key.length > SPLIT_KEY_BYTES_MAX
        ? `a split key has at most ${SPLIT_KEY_BYTES_MAX} bytes`
        : map.shards.length >= SHARDS_MAX
          ? `a store has at most ${SHARDS_MAX} shards`
          : isInside
            ? undefined
            : 'the split key is not inside the shard, above its first key';
  if (problem === undefined) return;
  const facts = `shard=${shard} shards=${map.shards.length} keyBytes=${key.length}`;
  throw new ClorthoError('CLORTHO_INVALID', `${problem}: ${facts}`);
}
