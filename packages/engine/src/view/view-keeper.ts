/**
 * Keeps the newest known view of a store: by its own commits at once, by others' through refreshing.
 *
 * Invariants:
 * - The view only moves forward, shard by shard, and is a cut at every moment (see `store-view.ts`).
 * - A refresh reads all heads in one consistent call; at most one is under way, and one waits behind it.
 * - Changes of a shard by this process take turns: each is made on the view that the last one led to, or most would be lost to each other.
 * - Registers only move on. Where one went back, as when a table is restored, this process knows commits that never were: it changes nothing
 *   any more.
 * - A map is the newest as long as no head that it names is sealed: the swap that moves the map seals what it
 *   replaces. So the map is read only then, and a cut of open heads proves it right.
 */
import { abortable, ClorthoError, isClorthoError, type Limiter, limiter } from '@clortho/base';
import {
  decodeShardMap,
  headKey,
  loadState,
  type ManifestContext,
  type PreparedChange,
  prepareChanges,
  SHARD_MAP_KEY,
  type ShardChange,
  type ShardMap,
  type ShardState,
  swapHeads,
  VanishedSegment,
  type VersionedShardMap,
} from '@clortho/manifest';
import type { Register } from '@clortho/registers';
import type { CommitToken } from '../api.ts';
import { SharedRounds } from '../shared-rounds.ts';
import { OldHeads } from './old-heads.ts';
import { OwnCommit } from './own-commit.ts';
import { Races } from './races.ts';
import { outrun, RESTARTS_MAX } from './restarts.ts';
import { joinStates, type StoreView, stateOfShard } from './store-view.ts';

/** The registers are older than what was read of them before. */
class WentBack extends ClorthoError {
  constructor(facts: string) {
    super('CLORTHO_CORRUPT', `the registers went back, were they restored? open the store again: ${facts}`);
  }
}

/** The shard was split since the map was read, or the store is damaged. */
class SealedShard extends ClorthoError {
  constructor(shard: number) {
    super('CLORTHO_CORRUPT', `the shard map names a sealed shard: shard=${shard}`);
  }
}

/** Called with the view before and after every change. */
export type ViewListener = (before: StoreView, after: StoreView) => void;

/** Keeps the view; see the module. */
export class ViewKeeper {
  /** Whoever commits says when. */
  readonly ownCommit: OwnCommit = new OwnCommit();
  /** Every change of heads is run by this. */
  readonly races: Races;
  readonly #context: ManifestContext;
  readonly #store: string;
  readonly #listeners = new Set<ViewListener>();
  /** By shard. */
  readonly #turns = new Map<number, Limiter>();
  readonly #oldHeads: OldHeads;
  #view: StoreView;
  #readAtMs: number;
  /** How many reads of the heads have begun, and which is the last that the view has. */
  #readsBegun = 0;
  #lastRead = 0;
  /** The one that began last. */
  #reading: Promise<StoreView> | undefined;
  #lostAtMs = Number.NEGATIVE_INFINITY;
  #wentBack: WentBack | undefined;
  /** Never two at a time: the older one could end last. */
  readonly #refreshes = new SharedRounds(() => (this.#reading = this.#read()));

  /** Reads the first view. */
  static async open(
    context: ManifestContext,
    store: string,
    map: ShardMap,
    signal?: AbortSignal,
  ): Promise<ViewKeeper> {
    return new ViewKeeper(context, store, await readNewest(context, store, { map, shards: [] }, signal));
  }

  private constructor(context: ManifestContext, store: string, view: StoreView) {
    this.#context = context;
    this.#store = store;
    this.races = new Races(context, () => this.refresh());
    this.#oldHeads = new OldHeads(context);
    this.#view = view;
    this.#readAtMs = context.clock.monotonic();
  }

  /** When all heads were last read, by the monotonic clock. */
  get readAtMs(): number {
    return this.#readAtMs;
  }

  /** When another process last came before a {@link tryChange}, by the monotonic clock. */
  get lostAtMs(): number {
    return this.#lostAtMs;
  }

  /** The newest known view. */
  get view(): StoreView {
    return this.#view;
  }

  /** Calls `listener` after every change of the view, until the function that this returns is called. */
  onChange(listener: ViewListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Resolves once the view is another one, as it is after every refresh.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED`.
   */
  async viewOtherThan(view: StoreView, signal: AbortSignal): Promise<void> {
    if (this.#view !== view) return;
    const { promise: changed, resolve } = Promise.withResolvers<void>();
    const stop = this.onChange(() => resolve());
    await abortable(changed, signal).finally(stop);
  }

  /** Runs a change of `shards` when no other one of this process is under way there. It must not wait for another change. */
  inTurn<T>(shards: Iterable<number>, change: () => Promise<T>): Promise<T> {
    if (this.#wentBack !== undefined) return Promise.reject(this.#wentBack);
    // All take their turns in the same order, so none waits for one that waits for it.
    const [first, ...others] = [...shards].sort((left, right) => left - right);
    if (first === undefined) return change();
    let turns = this.#turns.get(first);
    if (turns === undefined) {
      turns = limiter(1);
      this.#turns.set(first, turns);
    }
    return turns.run(() => this.inTurn(others, change));
  }

  /**
   * Makes changes of `shards` to the newest known view, all in one swap and in their turn; none is needed if there are none. Returns
   * `false` if another process came first: refresh, and decide anew.
   */
  tryChange(
    shards: Iterable<number>,
    changesOf: (view: StoreView) => readonly ShardChange[],
  ): Promise<boolean> {
    return this.inTurn(shards, async () => {
      const changes = changesOf(this.#view);
      if (changes.length === 0) return true;
      const prepared = await this.prepare(changes);
      if (prepared === undefined || (await swapHeads(this.#context, prepared)) === 'lost') {
        this.#lostAtMs = this.#context.clock.monotonic();
        return false;
      }
      this.publish(prepared.map(({ next }) => next));
      return true;
    });
  }

  /** Prepares changes for one swap, in their turn. Returns `undefined` if that would be lost for certain: refresh, and decide anew. */
  async prepare(changes: readonly ShardChange[]): Promise<readonly PreparedChange[] | undefined> {
    if (await this.#oldHeads.haveMoved(changes.map(({ state }) => state.head))) return undefined;
    return prepareChanges(this.#context, changes);
  }

  /** Takes in the states that a commit of this process led to. */
  publish(states: Iterable<ShardState>): void {
    this.#replace(joinStates(this.#view, states));
  }

  /** Returns the shard map as its register has it. */
  async readMap(): Promise<VersionedShardMap> {
    return readMap(this.#context, this.#store);
  }

  /** Returns a view at least as new as the registers were when this was called. */
  refresh(signal?: AbortSignal): Promise<StoreView> {
    return this.#refreshes.ask(undefined, signal);
  }

  /** Returns a {@link refresh} for later, as of now: any that begins from here on serves it. */
  refreshLater(): () => StoreView | Promise<StoreView> {
    const begun = this.#readsBegun;
    return () => {
      if (this.#lastRead > begun) return this.#view;
      const isUnderway = this.#readsBegun > begun && !this.#refreshes.isAtRest;
      return isUnderway ? (this.#reading as Promise<StoreView>) : this.refresh();
    };
  }

  /**
   * Returns a view that contains the commit of the token, or everything committed before the call.
   *
   * @throws {ClorthoError} `CLORTHO_INVALID` if the token is of another store.
   */
  async atLeast(token: CommitToken | 'latest' | undefined, signal?: AbortSignal): Promise<StoreView> {
    if (token === undefined) return this.#view;
    if (token !== 'latest' && contains(this.#view, token)) return this.#view;
    const view = await this.refresh(signal);
    if (token === 'latest' || contains(view, token)) return view;
    throw new ClorthoError('CLORTHO_INVALID', 'the commit token belongs to another store');
  }

  async #read(): Promise<StoreView> {
    if (this.#wentBack !== undefined) throw this.#wentBack;
    const beganMs = this.#context.clock.monotonic();
    const beganMicros = this.#context.clock.now();
    const number = ++this.#readsBegun;
    const newest = await readNewest(this.#context, this.#store, this.#view).catch((error: unknown) => {
      if (error instanceof WentBack) this.#wentBack = error;
      throw error;
    });
    if (this.ownCommit.isIn(newest)) await this.ownCommit.letPass(this.#context.clock);
    this.#readAtMs = beganMs;
    this.#lastRead = number;
    this.#oldHeads.noteRefresh(beganMicros);
    // Only refreshes move the map, and one at a time: this map is the newer one.
    this.#replace(joinStates(newest, this.#view.shards));
    return this.#view;
  }

  #replace(view: StoreView): void {
    const before = this.#view;
    this.#view = view;
    for (const listener of this.#listeners) listener(before, view);
  }
}

/**
 * Reads all heads and what they refer to. A checkpoint may be replaced and deleted between the two: heads that
 * moved on meanwhile are read again. What is gone or sealed is damage only if it is so twice, or while heads stand still.
 */
async function readNewest(
  context: ManifestContext,
  store: string,
  { map: knownMap, shards: known }: StoreView,
  signal?: AbortSignal,
): Promise<StoreView> {
  let map = knownMap;
  const faults: string[] = [];
  for (;;) {
    const registers = await context.registers.read(map.shards.map(headKey), { signal });
    try {
      const shards = await statesOf(context, store, map, registers, known, signal);
      const sealed = shards.find(({ head }) => head.state !== 'open');
      if (sealed === undefined) return { map, shards };
      throw new SealedShard(sealed.head.shard);
    } catch (error) {
      if (error instanceof WentBack) throw error;
      if (!isClorthoError(error, 'CLORTHO_CORRUPT') || faults.includes(error.message)) throw error;
      faults.push(error.message);
      const again = await context.registers.read(map.shards.map(headKey), { signal });
      const haveMoved = again.some((register, index) => register?.version !== registers[index]?.version);
      // A sealed shard keeps its head and loses its checkpoints: what it had is in the shards of the newest map.
      const newest = (await readMap(context, store, signal)).map;
      // A split makes shards with higher numbers, and none comes back.
      const [highest, known] = [Math.max(...newest.shards), Math.max(...map.shards)];
      if (highest < known) throw new WentBack(`shards=${highest} known=${known}`);
      if (!haveMoved && newest.shards.join() === map.shards.join()) throw error;
      if (faults.length > RESTARTS_MAX)
        throw error instanceof VanishedSegment || error instanceof SealedShard ? outrun(error) : error;
      map = newest;
    }
  }
}

async function statesOf(
  context: ManifestContext,
  store: string,
  { shards }: ShardMap,
  registers: readonly (Register | undefined)[],
  known: readonly ShardState[],
  signal: AbortSignal | undefined,
): Promise<ShardState[]> {
  const byNumber = new Map(known.map((state) => [state.head.shard, state]));
  return Promise.all(
    registers.map(async (register, index) => {
      const shard = shards[index] as number;
      if (register === undefined) {
        throw new ClorthoError(
          'CLORTHO_CORRUPT',
          `a shard of the map has no head: register=${headKey(shard)}`,
        );
      }
      const state = byNumber.get(shard);
      if (register.version === state?.head.version) return state;
      if (state !== undefined && register.version < state.head.version)
        throw new WentBack(`shard=${shard} version=${register.version} known=${state.head.version}`);
      const expected = { store, shard, version: register.version };
      return loadState(context, expected, register.value, state, signal);
    }),
  );
}

async function readMap(
  { registers }: ManifestContext,
  store: string,
  signal?: AbortSignal,
): Promise<VersionedShardMap> {
  const [register] = await registers.read([SHARD_MAP_KEY], { signal });
  if (register === undefined) {
    throw new ClorthoError('CLORTHO_CORRUPT', `the store has no shard map: at=${registers.name}`);
  }
  return { map: decodeShardMap(register.value, store), version: register.version };
}

/** A shard that is not in the map has been split: what it had at its end is in the shards of the map. */
function contains(view: StoreView, token: CommitToken): boolean {
  return Object.entries(token).every(([key, version]) => {
    const shard = Number(key);
    const state = stateOfShard(view, shard);
    return state === undefined ? shard < Math.max(...view.map.shards) : state.head.version >= version;
  });
}
