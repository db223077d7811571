/**
 * One attempt to commit a group whose files are ready.
 *
 *     timestamp ──► condition ──► next heads ──► compare-and-swap ──► readers are told ──► publish
 *
 * Invariants:
 * - All batches of a group get one timestamp, above everything settled on every shard that the group touches.
 * - A shard that a batch only read takes part in its swap: its floor rises to the commit timestamp.
 */
import { ClorthoError, Pace } from '@clortho/base';
import {
  fileWith,
  type ManifestContext,
  type PreparedChange,
  type ShardState,
  settledTimestamp,
  stampEdit,
  swapHeads,
} from '@clortho/manifest';
import type { CommitToken, WriteResult } from '../api.ts';
import type { Tables } from '../cache/tables.ts';
import type { KnownRows } from '../read/known-rows.ts';
import { newestCommit, type StoreView, stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import type { CatchUp } from './catch-up.ts';
import { type Condition, conditionOfGroup } from './condition.ts';
import type { HeadRoom } from './head-room.ts';
import { abortReason, isAborted, isWanted, notCommitted, type Pending } from './pending.ts';
import { tellReaders } from './tell-readers.ts';
import type { Upload } from './uploader.ts';

/** What swaps need. */
export interface SwapperContext {
  readonly manifest: ManifestContext;
  readonly keeper: ViewKeeper;
  readonly tables: Tables;
  readonly known: KnownRows;
  readonly heads: HeadRoom;
}

/** See the module. One attempt at a time. */
export class Swapper {
  readonly #context: SwapperContext;
  readonly #abandoned: AbortSignal;
  #inSwap: readonly Pending[] = [];
  #lastTimestamp = 0;
  #committedBytes = 0;

  /** Nothing is sent once `abandoned` has aborted. */
  constructor(context: SwapperContext, abandoned: AbortSignal) {
    this.#context = context;
    this.#abandoned = abandoned;
    abandoned.addEventListener('abort', () => context.keeper.ownCommit.end(), { once: true });
  }

  /** The group whose swap was sent and is not published yet, if there is one. */
  get inSwap(): readonly Pending[] {
    return this.#inSwap;
  }

  /** The bytes of all files that were committed. */
  get committedBytes(): number {
    return this.#committedBytes;
  }

  /** Returns what the group gets, `undefined` if another change came first or a batch has left it, or `behind` if `catchUp` wants its condition asked on a newer view. */
  async tryCommit(
    group: readonly Pending[],
    uploads: readonly Upload[],
    token: string,
    catchUp: CatchUp | undefined,
  ): Promise<WriteResult | undefined | 'behind'> {
    const { keeper, manifest } = this.#context;
    const { view } = keeper;
    const condition = conditionOfGroup(group);
    const shards = shardsOf(group, uploads, view);
    // A batch of range deletes over nothing changes nothing: it happens at the last commit.
    const isEmpty = uploads.length === 0;
    if (condition === undefined) {
      if (isEmpty) return resultOf(newestCommit(view), {});
      return keeper.inTurn(shards, () => this.#swap(group, uploads, token, keeper.view, undefined));
    }
    const beganMs = manifest.clock.monotonic();
    const decided = await this.#decide(group, condition, shards, view);
    if (decided === undefined) return undefined;
    if (catchUp?.goesOn(manifest.clock.monotonic() - beganMs) === true) return 'behind';
    if (isEmpty) return resultOf(newestCommit(view), {});
    return keeper.inTurn(shards, async () => {
      const newest = keeper.view;
      if ([...shards].every((shard) => versionOf(newest, shard) === versionOf(view, shard)))
        return this.#swap(group, uploads, token, view, decided);
      // Now in its turn: other changes of this process, such as those of reads, may come first every time.
      const again = await this.#decide(group, condition, shards, newest);
      return again === undefined ? undefined : this.#swap(group, uploads, token, newest, again);
    });
  }

  /** Returns a timestamp at which a condition holds on `view`; `undefined` if one of the shards is not there any more, or a batch has left the group. */
  async #decide(
    group: readonly Pending[],
    condition: Condition,
    shards: ReadonlySet<number>,
    view: StoreView,
  ): Promise<number | undefined> {
    if ([...shards].some((shard) => stateOfShard(view, shard) === undefined)) return undefined;
    const { isAlone, reads, timestamp: named } = group[0] as Pending;
    const timestamp = this.#timestampFor(view, shards, reads !== undefined, named);
    await condition(view, timestamp);
    return isAlone || group.every(isWanted) ? timestamp : undefined;
  }

  /** Puts a group on top of `view`, in its turn, at the timestamp for which its condition holds, if it has one. */
  async #swap(
    group: readonly Pending[],
    uploads: readonly Upload[],
    token: string,
    view: StoreView,
    decided: number | undefined,
  ): Promise<WriteResult | undefined> {
    const { manifest, keeper, tables, heads } = this.#context;
    const first = group[0] as Pending;
    const { reads: readsIn, timestamp: named } = first;
    const written = Map.groupBy(uploads, ({ file }) => file.place.shard);
    const reads = readsIn?.(view) ?? [];
    const touched = new Set([...written.keys(), ...reads]);
    if ([...touched].some((shard) => stateOfShard(view, shard) === undefined)) return undefined;
    const timestamp = decided ?? this.#timestampFor(view, touched, readsIn !== undefined, named);
    const prepared = await this.#prepare(view, written, reads, token, timestamp);
    if (prepared === undefined) return undefined;
    if (group.length === 1 && isAborted(first)) throw abortReason(first);
    if (this.#abandoned.aborted) throw notCommitted();
    const states = prepared.map(({ next }) => next);
    this.#inSwap = group;
    keeper.ownCommit.begin(token);
    try {
      if ((await swapHeads(manifest, prepared)) === 'lost') return undefined;
      // This may take turns of the event loop, in which nobody must be told that nothing was committed.
      await Promise.all(
        uploads.map(({ file, entry }) =>
          tables.written.adopt(fileWith(entry, { run: timestamp }), file.bytes),
        ),
      );
      // No `await` unless it is due: until the commit is seen, what it has replaced is not known.
      const pace = new Pace(manifest.clock, 1);
      for (const { file } of uploads)
        for (const _ of tellReaders(this.#context, file, timestamp, states))
          if (pace.isDue()) await pace.pause();
    } finally {
      this.#inSwap = [];
      keeper.ownCommit.end();
    }
    keeper.publish(states);
    for (const { entry } of uploads) this.#committedBytes += entry.bytes;
    heads.note(uploads.map(({ entry }) => entry));
    this.#lastTimestamp = Math.max(this.#lastTimestamp, timestamp);
    const versions = prepared.map(({ shard, next }) => [shard, next.head.version] as const);
    return resultOf(timestamp, Object.fromEntries(versions));
  }

  /** Returns the next heads, or `undefined` if the view is too old for that. */
  #prepare(
    view: StoreView,
    written: ReadonlyMap<number, readonly Upload[]>,
    reads: Iterable<number>,
    token: string,
    timestamp: number,
  ): Promise<readonly PreparedChange[] | undefined> {
    const writes = [...written].map(([shard, files]) => {
      const added = files.map(({ entry }) => entry);
      const edit = stampEdit({ token, timestamp, added, removed: [] }, timestamp);
      return { state: stateAt(view, shard), edit };
    });
    const raises = [...reads]
      .filter((shard) => !written.has(shard))
      .map((shard) => {
        const edit = { token, timestamp: 0, added: [], removed: [] };
        return { state: stateAt(view, shard), edit, patch: { floor: timestamp } };
      });
    return this.#context.keeper.prepare([...writes, ...raises]);
  }

  #timestampFor(
    view: StoreView,
    touched: ReadonlySet<number>,
    isTransaction: boolean,
    named: number | undefined,
  ): number {
    let settled = 0;
    for (const shard of touched) {
      settled = Math.max(settled, settledTimestamp(stateAt(view, shard).head));
    }
    if (named === undefined) {
      // A transaction comes after everything that this process has seen, on any shard.
      const seen = isTransaction ? newestCommit(view) : 0;
      return Math.max(this.#context.manifest.clock.now(), settled + 1, seen + 1, this.#lastTimestamp + 1);
    }
    if (named > settled) return named;
    throw new ClorthoError(
      'CLORTHO_CONFLICT',
      `the timestamp is not above what was committed or read: timestamp=${named} settled=${settled}`,
    );
  }
}

/** Returns the shards that a group writes to, or depends on. */
export function shardsOf(
  group: readonly Pending[],
  uploads: readonly Upload[],
  view: StoreView,
): Set<number> {
  return new Set([...uploads.map(({ file }) => file.place.shard), ...(group[0]?.reads?.(view) ?? [])]);
}

function stateAt(view: StoreView, shard: number): ShardState {
  const state = stateOfShard(view, shard);
  if (state === undefined) throw new TypeError('a routed batch has its shards');
  return state;
}

function versionOf(view: StoreView, shard: number): number | undefined {
  return stateOfShard(view, shard)?.head.version;
}

/** Returns what all callers of a group are told: one object, which none of them may change. */
function resultOf(timestamp: number, token: CommitToken): WriteResult {
  return Object.freeze({ timestamp, token: Object.freeze(token) });
}
