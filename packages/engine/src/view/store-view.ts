/**
 * One consistent cut through all shards: what a read sees.
 *
 * Invariants:
 * - A view is immutable. Every view is a cut that no batch straddles: it comes from one consistent read of all
 *   heads, joined with commits of this process that were made on top of such a cut.
 */
import { compareBytes, EMPTY_BYTES, type KeyInterval, keyInterval } from '@clortho/base';
import { type Edit, type ShardMap, type ShardState, shardPosition } from '@clortho/manifest';

/** The states of all shards, in the order of the map. */
export interface StoreView {
  readonly map: ShardMap;
  readonly shards: readonly ShardState[];
}

/** Returns the view with each shard at the newer of its state and the given one; both must be cuts. */
export function joinStates(view: StoreView, states: Iterable<ShardState>): StoreView {
  const newer = new Map<number, ShardState>();
  for (const state of states) newer.set(state.head.shard, state);
  const shards = view.shards.map((known) => {
    const state = newer.get(known.head.shard);
    return state !== undefined && state.head.version > known.head.version ? state : known;
  });
  return { map: view.map, shards };
}

/** Returns the state of a shard; `undefined` if the map of the view does not have it (any more). */
export function stateOfShard({ map, shards }: StoreView, shard: number): ShardState | undefined {
  return shards[map.shards.indexOf(shard)];
}

/** Returns the edits that led from one state of a shard to a later one, or `undefined` if the later one does not have them all. */
export function editsSince(before: ShardState, { head }: ShardState): readonly Edit[] | undefined {
  const count = head.version - before.head.version;
  return count >= 0 && count <= head.tail.length ? head.tail.slice(head.tail.length - count) : undefined;
}

/** Returns the keys of the shard at a position of the map. */
export function shardInterval({ map }: Pick<StoreView, 'map'>, position: number): KeyInterval {
  // Not `splits[-1]`: that is looked up as a name, and takes as long as a search in a block.
  const start = position > 0 ? (map.splits[position - 1] as Uint8Array) : EMPTY_BYTES;
  return keyInterval(start, map.splits[position]);
}

/** Returns the positions of the first and of the last shard that have keys of an interval; of an empty one, where it starts. */
export function positionsWithin(
  { map }: Pick<StoreView, 'map'>,
  { start, end }: KeyInterval,
): readonly [first: number, last: number] {
  const first = shardPosition(map, start);
  if (end === undefined) return [first, map.shards.length - 1];
  const last = shardPosition(map, end);
  // The end is no part of the interval: a shard that begins there has nothing of it.
  const isBeyond = last > first && compareBytes(map.splits[last - 1] as Uint8Array, end) === 0;
  return [first, Math.max(first, isBeyond ? last - 1 : last)];
}

/** What a read looks at: some keys, or an interval. */
export type KeysRead = Iterable<Uint8Array> | KeyInterval;

/** Returns the positions of the shards that a read looks into. */
export function positionsOf(view: Pick<StoreView, 'map'>, read: KeysRead): ReadonlySet<number> {
  const positions = new Set<number>();
  if ('start' in read) {
    const [first, last] = positionsWithin(view, read);
    for (let position = first; position <= last; position += 1) positions.add(position);
    return positions;
  }
  for (const key of read)
    if (positions.add(shardPosition(view.map, key)).size === view.map.shards.length) break;
  return positions;
}

/** Returns the timestamp of the last commit on any shard; 0 before the first. */
export function newestCommit({ shards }: StoreView): number {
  return Math.max(...shards.map(({ head }) => head.upper));
}
