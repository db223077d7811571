/**
 * Closes the times that are read and not settled, so that nothing is committed at or below them any more.
 *
 * Invariants:
 * - Reads that wait for one shard share a swap, to the highest of their times, and so do all that wait for several: however many
 *   there are, a commit waits for two of their swaps at most.
 * - No time is closed on a shard unless a read of that shard has asked for it.
 */
import { ClorthoError, isClorthoError } from '@clortho/base';
import { type ManifestContext, type ShardState, settledTimestamp } from '@clortho/manifest';
import { SharedRounds } from '../shared-rounds.ts';
import { type KeysRead, positionsOf, type StoreView } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { changeShards } from './change-shards.ts';

/** A time, and the keys for which it is to be closed. */
interface Closing {
  readonly timestamp: number;
  readonly read: KeysRead;
}

/** See the module. */
export class TimeCloser {
  readonly #manifest: ManifestContext;
  readonly #keeper: ViewKeeper;
  readonly #isReadOnly: boolean;
  readonly #rounds = new Map<number | 'several', SharedRounds<StoreView, Closing>>();

  /** Creates one that has closed nothing; if it `isReadOnly`, it only looks whether others have. */
  constructor(manifest: ManifestContext, keeper: ViewKeeper, isReadOnly: boolean) {
    this.#manifest = manifest;
    this.#keeper = keeper;
    this.#isReadOnly = isReadOnly;
  }

  /**
   * Returns a view in which `timestamp` is settled on the shards that are read.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if it is read-only and cannot; `CLORTHO_UNAVAILABLE`, `CLORTHO_CONFLICT`, `CLORTHO_ABORTED`.
   */
  async close(timestamp: number, read: KeysRead, signal?: AbortSignal): Promise<StoreView> {
    const keeper = this.#keeper;
    const closing = { timestamp, read };
    const open = openShards(keeper.view, closing);
    if (open.length === 0) return keeper.view;
    if (!this.#isReadOnly) return this.#roundsOf(open).ask(closing, signal);
    // A commit that this handle has not heard of may have closed it.
    const view = await keeper.refresh(signal);
    if (openShards(view, closing).length === 0) return view;
    const problem = 'a read-only handle reads up to the last commit, it cannot close a time';
    throw new ClorthoError('CLORTHO_INVALID', problem);
  }

  #roundsOf([first, ...others]: readonly number[]): SharedRounds<StoreView, Closing> {
    const key = first !== undefined && others.length === 0 ? first : 'several';
    const rounds = this.#rounds.get(key) ?? new SharedRounds((closings) => this.#closeAll(closings));
    this.#rounds.set(key, rounds);
    return rounds;
  }

  async #closeAll(closings: readonly Closing[]): Promise<StoreView> {
    const keeper = this.#keeper;
    let { map } = keeper.view;
    let floors = floorsOf(keeper.view, closings);
    const patchOf = ({ head }: ShardState): { readonly floor: number } | undefined => {
      if (keeper.view.map !== map) {
        map = keeper.view.map;
        floors = floorsOf(keeper.view, closings);
      }
      const floor = floors.get(head.shard) ?? 0;
      return floor > settledTimestamp(head) ? { floor } : undefined;
    };
    try {
      return await changeShards(this.#manifest, keeper, patchOf);
    } catch (cause) {
      // Closed or not, no row has changed, and whoever has asked may ask again.
      if (!isClorthoError(cause, 'CLORTHO_OUTCOME_UNKNOWN')) throw cause;
      throw new ClorthoError('CLORTHO_UNAVAILABLE', `a time could not be closed: ${cause.message}`, {
        cause,
      });
    }
  }
}

/** Returns the numbers of the shards on which a time has yet to be closed. */
function openShards(view: StoreView, { timestamp, read }: Closing): number[] {
  const heads = [...positionsOf(view, read)].map((position) => (view.shards[position] as ShardState).head);
  return heads.filter((head) => timestamp > settledTimestamp(head)).map(({ shard }) => shard);
}

/** Returns the highest time that is to be closed, by the number of the shard. */
function floorsOf(view: StoreView, closings: readonly Closing[]): Map<number, number> {
  const floors = new Map<number, number>();
  for (const closing of closings) {
    for (const shard of openShards(view, closing))
      floors.set(shard, Math.max(floors.get(shard) ?? 0, closing.timestamp));
  }
  return floors;
}
