/**
 * Garbage collection: deletes objects that nothing references and that no writer can still commit.
 *
 *     map ─► raise gcFloor to the mark of the previous pass ─► map again ─► heads and checkpoints ─► pins ─► delete
 *
 * Invariants:
 * - Clocks are not trusted: a writer whose objects lie below the floor cannot commit them, however long it stalled.
 * - The floor is raised to what the previous pass of the handle recorded, or by the first one to an hour ago, so work in flight has
 *   that long to commit, and a merge of this process all the time that it takes. Whoever takes longer uploads again.
 * - A floor that lies ahead of the clock, of a collector whose own was wrong, still rises: what is minted above it is, too.
 * - Pins are read after the heads: a snapshot made later sees heads that this pass has seen, or newer ones.
 * - Whatever cannot be read, for damage or a newer format, ends the pass before it has deleted anything.
 * - Nothing is deleted in a place that another store has claimed as well.
 */
import { ClorthoError, idAtTime, isClorthoError, throwIfAborted, timeOfId } from '@clortho/base';
import {
  allFiles,
  decodeHead,
  decodeShardMap,
  loadPinObject,
  type ManifestContext,
  objectKey,
  pinnedStateLoader,
  pinObjectKey,
  SHARD_MAP_KEY,
  type ShardState,
  segmentKey,
} from '@clortho/manifest';
import { checkSoleClaim } from '../catalog/claim.ts';
import { overlapping } from '../overlapping.ts';
import type { Held, HeldReader } from '../snapshot/held.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { changeShards } from './change-shards.ts';
import { HELD_MS } from './known-pins.ts';

/** What a pass of garbage collection did. */
export interface GcResult {
  readonly objectsDeleted: number;
  readonly bytesDeleted: number;
  /** Unreferenced objects that are not yet below the floor: the next pass, or the one after, deletes them. */
  readonly objectsWaiting: number;
  /**
   * How many processes hold snapshots, and with them objects. One that has died counts until a handle has seen for a minute that it
   * gives no sign of life.
   */
  readonly sessions: number;
}

/** What garbage collection needs. */
export interface GcContext {
  readonly manifest: ManifestContext;
  readonly keeper: ViewKeeper;
  readonly held: HeldReader;
  readonly store: string;
  /** Returns when the oldest work under way in this process began, in microseconds, if there is any. */
  readonly workingSince: () => number | undefined;
}

/** How long work of others may have been under way when a handle collects for the first time. */
const GRACE_MS = 60 * 60 * 1000;
/** The checkpoints of so many shards of a pin are read at the same time. */
const SHARDS_AT_ONCE = 8;
const PINS_AT_ONCE = 8;

/** How often a pass looks whether everything is still held. */
const HELD_LOOKS_MAX = 40;

/** So many objects are deleted in one call, while the listing waits: a pass holds no more of them, and one that is given up has freed something. */
const DELETED_AT_ONCE = 8000;

/** Above every id. */
const LAST = '~';

/** What one look at everything came to. */
interface Collected {
  readonly result: GcResult;
  /** The least id that nothing references and that is not below the floor. */
  readonly oldestWaiting: string;
}

/** What the pins hold that one look has read, which never changes. A pin that is let go meanwhile counts until the next look. */
interface Pinned {
  readonly pins: Set<string>;
  /** Of their objects, and of all that they hold: pins have most of it in common. */
  readonly keys: Set<string>;
  readonly load: ReturnType<typeof pinnedStateLoader>;
}

/** Runs one pass after another; each raises the floor to what the one before recorded. */
export class GarbageCollector {
  readonly #context: GcContext;
  #mark: string | undefined;

  /** Creates a collector that has recorded nothing. */
  constructor(context: GcContext) {
    this.#context = context;
  }

  /**
   * Runs one pass.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED`; what registers and objects throw; nothing that is referenced was deleted then.
   */
  async pass(signal?: AbortSignal): Promise<GcResult> {
    const { manifest, keeper, store, workingSince } = this.#context;
    const nowMs = Math.floor(manifest.clock.now() / 1000);
    const working = workingSince();
    const sinceMs = working === undefined ? nowMs : Math.min(nowMs, Math.floor(working / 1000));
    const { shards: heads } = await keeper.refresh(signal);
    await checkSoleClaim(manifest.objects, store, signal);
    const floorMs = Math.max(...heads.map(({ head }) => timeOfId(head.gcFloor)));
    const isAhead = floorMs >= nowMs;
    // What is minted above it has its time; a merge of this process keeps it where it is.
    const aboveMs = working === undefined ? floorMs + 1 : floorMs;
    // One that was recorded before the clock was set back is of no use.
    const isKnown = this.#mark !== undefined && this.#mark <= idAtTime(Math.max(nowMs, aboveMs));
    const mark = isKnown ? this.#mark : undefined;
    const found = await this.#collectInRoom(mark, isAhead ? lowestFloor(heads) : undefined, signal);
    const longAgo = idAtTime(Math.max(0, sinceMs - GRACE_MS));
    const isAll = mark !== undefined || found.oldestWaiting >= longAgo;
    const more = isAll ? undefined : (await this.#collect(longAgo, undefined, signal)).result;
    // Whoever gave up may try again at once: that is no second pass.
    throwIfAborted(signal);
    this.#mark = idAtTime(isAhead ? aboveMs : sinceMs);
    return more === undefined ? found.result : together(found.result, more);
  }

  /** As `#collect`. Where a full disk keeps the floor from rising, what lies below it already may make the room. */
  async #collectInRoom(
    mark: string | undefined,
    limit: string | undefined,
    signal: AbortSignal | undefined,
  ): Promise<Collected> {
    try {
      return await this.#collect(mark, limit, signal);
    } catch (error) {
      const mayBeFull =
        this.#context.manifest.objects.isLocal === true && isClorthoError(error, 'CLORTHO_UNAVAILABLE');
      if (mark === undefined || !mayBeFull) throw error;
      const { result } = await this.#collect(undefined, limit, signal);
      if (result.objectsDeleted === 0) throw error;
      const again = await this.#collect(mark, limit, signal);
      return { ...again, result: together(result, again.result) };
    }
  }

  /**
   * Raises the floor to `mark`, if there is one, and deletes what lies below the floor then, or below `limit`, and is not referenced.
   */
  async #collect(
    mark: string | undefined,
    limit: string | undefined,
    signal: AbortSignal | undefined,
  ): Promise<Collected> {
    const { manifest, keeper } = this.#context;
    // Pins that cannot be read are found out before anything has changed; those that came since are read below.
    const pinned: Pinned = { pins: new Set(), keys: new Set(), load: pinnedStateLoader(manifest) };
    await this.#readHeld(pinned);
    for (;;) {
      throwIfAborted(signal);
      const before = await this.#mapVersion();
      if (mark !== undefined) {
        await keeper.refresh();
        throwIfAborted(signal);
        await changeShards(manifest, keeper, ({ head }) =>
          head.gcFloor < mark ? { gcFloor: mark } : undefined,
        );
      }
      if ((await this.#mapVersion()) === before) break;
    }
    const { shards } = await keeper.refresh();
    const live = new Set<string>();
    for (const state of shards) addReferences(live, state);
    const pins = await this.#awaitPins(pinned, signal);
    const { sessions } = pins;
    if (pins.everything) {
      const result = { objectsDeleted: 0, bytesDeleted: 0, objectsWaiting: 0, sessions };
      return { result, oldestWaiting: LAST };
    }
    for (const key of pinned.keys) live.add(key);
    const { oldestWaiting, ...swept } = await this.#sweep(live, limit ?? lowestFloor(shards), signal);
    return { result: { ...swept, sessions }, oldestWaiting };
  }

  /** Reads the pins until nobody holds everything, for a while: processes that take one snapshot after the other let go now and then. */
  async #awaitPins(pinned: Pinned, signal: AbortSignal | undefined): Promise<Held> {
    for (let look = 1; ; look += 1) {
      const held = await this.#readHeld(pinned);
      if (!held.everything || look >= HELD_LOOKS_MAX) return held;
      await this.#context.manifest.clock.sleep(HELD_MS, signal);
    }
  }

  /** Reads the pins, and what they hold where `pinned` does not tell. */
  async #readHeld(pinned: Pinned): Promise<Held> {
    const read = await this.#context.held.read();
    const unknown = read.pins.map(({ id }) => id).filter((id) => !pinned.pins.has(id));
    await overlapping(unknown.length, PINS_AT_ONCE, (at) => this.#addPin(pinned, unknown[at] as string));
    return read;
  }

  /** Adds what a pin holds. One that was let go meanwhile may have lost that to another collector. */
  async #addPin(pinned: Pinned, pin: string): Promise<void> {
    const key = pinObjectKey(pin);
    try {
      await this.#readPin(pinned, key);
      pinned.pins.add(pin);
    } catch (error) {
      const isMissing = isClorthoError(error, 'CLORTHO_NOT_FOUND');
      if (!isMissing && !isClorthoError(error, 'CLORTHO_CORRUPT')) throw error;
      const { pins } = await this.#context.held.read();
      if (!pins.some(({ id }) => id === pin)) return;
      if (!isMissing) throw error;
      throw new ClorthoError('CLORTHO_CORRUPT', `what a snapshot holds is missing: object=${key}`, {
        cause: error,
      });
    }
  }

  async #readPin({ keys, load }: Pinned, key: string): Promise<void> {
    const { manifest, store } = this.#context;
    const heads = await loadPinObject(manifest.objects, key);
    await overlapping(heads.length, SHARDS_AT_ONCE, async (at) => {
      const bytes = heads[at] as Uint8Array;
      const { shard, store: owner } = decodeHead(bytes, key);
      if (owner !== store)
        throw new ClorthoError('CLORTHO_CORRUPT', `a pin is of another store: object=${key} store=${owner}`);
      addReferences(keys, await load({ store, shard }, bytes));
    });
    keys.add(key);
  }

  async #mapVersion(): Promise<number> {
    const { manifest, store } = this.#context;
    const [map] = await manifest.registers.read([SHARD_MAP_KEY]);
    if (map === undefined)
      throw new ClorthoError('CLORTHO_CORRUPT', `the store has no shard map: register=${SHARD_MAP_KEY}`);
    decodeShardMap(map.value, store); // A newer format may have shards that this pass would not see.
    return map.version;
  }

  async #sweep(
    live: ReadonlySet<string>,
    floor: string,
    signal: AbortSignal | undefined,
  ): Promise<Omit<GcResult, 'sessions'> & Pick<Collected, 'oldestWaiting'>> {
    const { objects } = this.#context.manifest;
    const doomed: string[] = [];
    let [objectsDeleted, bytesDeleted, objectsWaiting] = [0, 0, 0];
    let oldestWaiting = LAST;
    for (const prefix of ['sst/', 'checkpoint/', 'pin/']) {
      for await (const { key, bytes } of objects.list(prefix, { signal })) {
        const id = idOf(key);
        if (live.has(key)) continue;
        if (id >= floor) {
          objectsWaiting += 1;
          if (id < oldestWaiting) oldestWaiting = id;
          continue;
        }
        objectsDeleted += 1;
        bytesDeleted += bytes;
        if (doomed.push(key) === DELETED_AT_ONCE) await objects.delete(doomed.splice(0), { signal });
      }
    }
    if (doomed.length > 0) await objects.delete(doomed, { signal });
    return { objectsDeleted, bytesDeleted, objectsWaiting, oldestWaiting };
  }
}

function together(first: GcResult, second: GcResult): GcResult {
  return {
    ...second,
    objectsDeleted: first.objectsDeleted + second.objectsDeleted,
    bytesDeleted: first.bytesDeleted + second.bytesDeleted,
  };
}

function lowestFloor(shards: readonly ShardState[]): string {
  return shards.reduce((lowest, { head }) => (head.gcFloor < lowest ? head.gcFloor : lowest), LAST);
}

function addReferences(live: Set<string>, { head, files }: ShardState): void {
  for (const file of allFiles(files)) live.add(objectKey(file.id));
  for (const segment of head.segments) live.add(segmentKey(segment.id));
}

function idOf(key: string): string {
  return key.slice(key.indexOf('/') + 1, key.lastIndexOf('.'));
}
