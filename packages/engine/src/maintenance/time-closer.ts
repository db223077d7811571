/**
 * Closes the times that are read and not settled, so that nothing is committed at or below them any more.
 *
 * Invariants:
 * - Reads that wait for the same shards share a swap, to the highest of their times. None waits for the swap of a shard that it does not
 *   read, or hears of its failure.
 * - However many reads there are, a commit waits for a few of their swaps at most.
 * - Swaps that follow each other closely leave gaps, on all shards at once: a commit of another process needs all of its shards to stand
 *   still for a round trip. A swap waits for one gap at most.
 * - No time is closed on a shard unless a read of that shard has asked for it.
 */
import { ClorthoError, EMPTY_BYTES, isClorthoError } from '@clortho/base';
import { type ManifestContext, type ShardState, settledTimestamp } from '@clortho/manifest';
import { closedError } from '../closed-error.ts';
import { SharedRounds } from '../shared-rounds.ts';
import { type KeysRead, positionsOf, type StoreView, shardInterval } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { changeShards } from './change-shards.ts';

/** All keys: a time is closed on every shard. */
export const EVERYTHING: KeysRead = { start: EMPTY_BYTES, end: undefined };

/** A time, and the keys for which it is to be closed. */
interface Closing {
  readonly timestamp: number;
  readonly read: KeysRead;
}

/** So many sets of several shards are swapped together at a time. Reads of further ones take their shards one by one, side by side. */
const SETS_MAX = 2;

/** A gap is so many times as long as the swap before it, and no longer than this. */
const GAP_TIMES = 3;
const GAP_MS_MAX = 100;
/** For so long after a race was lost to another process, every swap leaves one; otherwise they are so many gaps apart, for one that has yet to win. */
const RIVAL_MS = 5000;
const GAPS_APART = 10;

/** See the module. */
export class TimeCloser {
  readonly #manifest: ManifestContext;
  readonly #keeper: ViewKeeper;
  readonly #isReadOnly: boolean;
  readonly #stop: AbortSignal;
  /** By the number of a shard, or those of several. */
  readonly #rounds = new Map<number | string, SharedRounds<StoreView, Closing>>();
  /** Reads that wait for a swap, or are part of one. */
  #reads = 0;
  #gapEndMs = Number.NEGATIVE_INFINITY;

  /** Creates one that has closed nothing; if it `isReadOnly`, it only looks whether others have. No swap begins after `stop`. */
  constructor(manifest: ManifestContext, keeper: ViewKeeper, isReadOnly: boolean, stop: AbortSignal) {
    this.#manifest = manifest;
    this.#keeper = keeper;
    this.#isReadOnly = isReadOnly;
    this.#stop = stop;
  }

  /**
   * Returns a view in which `timestamp` is settled on the shards that are read.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if it is read-only and cannot; `CLORTHO_UNAVAILABLE`, `CLORTHO_ABORTED`, `CLORTHO_CLOSED`.
   */
  async close(timestamp: number, read: KeysRead, signal?: AbortSignal): Promise<StoreView> {
    const keeper = this.#keeper;
    const closing = { timestamp, read };
    const open = openShards(keeper.view, closing);
    if (open.length === 0) return keeper.view;
    if (!this.#isReadOnly) {
      this.#reads += 1;
      return this.#closeOn(open, closing, signal).finally(() => (this.#reads -= 1));
    }
    // A commit that this handle has not heard of may have closed it.
    const view = await keeper.refresh(signal);
    if (openShards(view, closing).length === 0) return view;
    const problem = 'a read-only handle reads up to the last commit, it cannot close a time';
    throw new ClorthoError('CLORTHO_INVALID', problem);
  }

  async #closeOn(
    shards: readonly number[],
    closing: Closing,
    signal: AbortSignal | undefined,
  ): Promise<StoreView> {
    const key =
      shards.length === 1 ? (shards[0] as number) : shards.toSorted((left, right) => left - right).join();
    if (typeof key === 'number' || this.#hasRoomFor(key)) return this.#roundsOf(key).ask(closing, signal);
    const { view } = this.#keeper;
    const closeAlone = (shard: number): Promise<StoreView> => {
      const read = shardInterval(view, view.map.shards.indexOf(shard));
      return this.#roundsOf(shard).ask({ timestamp: closing.timestamp, read }, signal);
    };
    await Promise.all(shards.map(closeAlone));
    return this.#keeper.view;
  }

  /** Forgets the rounds that are at rest, and tells whether a set may have some. */
  #hasRoomFor(set: string): boolean {
    let sets = 0;
    for (const [key, rounds] of this.#rounds) {
      if (rounds.isAtRest) this.#rounds.delete(key);
      else if (typeof key === 'string') sets += 1;
    }
    return sets < SETS_MAX || this.#rounds.has(set);
  }

  #roundsOf(key: number | string): SharedRounds<StoreView, Closing> {
    const rounds =
      this.#rounds.get(key) ??
      new SharedRounds(
        (closings) => this.#closeAll(closings),
        () => this.#gap(),
      );
    this.#rounds.set(key, rounds);
    return rounds;
  }

  /** Returns the rest of the gap, if there is one now. */
  #gap(): Promise<void> | undefined {
    const { clock } = this.#manifest;
    const leftMs = this.#gapEndMs - clock.monotonic();
    return leftMs >= 1 ? clock.sleep(leftMs, this.#stop) : undefined;
  }

  /** Begins a gap if one is due after a swap that began at `beganMs`, and has just ended. */
  #leaveGap(beganMs: number): void {
    const nowMs = this.#manifest.clock.monotonic();
    const gapMs = Math.min(GAP_TIMES * (nowMs - beganMs), GAP_MS_MAX);
    const hasRival = nowMs - this.#keeper.lostAtMs < RIVAL_MS;
    // A sleep may end a little early.
    if (beganMs + 1 >= this.#gapEndMs + (hasRival ? 0 : GAPS_APART * gapMs)) this.#gapEndMs = nowMs + gapMs;
  }

  async #closeAll(closings: readonly Closing[]): Promise<StoreView> {
    this.#checkOpen();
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
    const beganMs = this.#manifest.clock.monotonic();
    try {
      const view = await changeShards(this.#manifest, keeper, patchOf);
      if (view.shards.length > 1 && this.#reads > closings.length) this.#leaveGap(beganMs);
      return view;
    } catch (cause) {
      // Closed or not, no row has changed, and whoever has asked may ask again.
      if (!isClorthoError(cause, 'CLORTHO_OUTCOME_UNKNOWN')) throw cause;
      this.#checkOpen();
      throw new ClorthoError('CLORTHO_UNAVAILABLE', `a time could not be closed: ${cause.message}`, {
        cause,
      });
    }
  }

  #checkOpen(): void {
    if (this.#stop.aborted) throw closedError();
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
