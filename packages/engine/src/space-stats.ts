/**
 * What the bytes of a store are good for: the newest state, readable history, or nothing any more.
 *
 *     history file     [first row ────── last end)
 *     horizon          ─────────────────────|──────▶      ended at or below it: no read from the horizon on needs it
 *     pin                       ^                         falls between: this snapshot holds it, else it may go
 */
import { eachInSteps, type Steps } from '@clortho/base';
import { droppableBefore, type FileEntry, type Pin, type ShardState } from '@clortho/manifest';

/** Bytes of live files by what needs them most; files, not rows, are told apart, and each counts once, however many shards have a part of it. */
export interface SpaceStats {
  /** Delta and Current. Delta may hold superseded versions that no merge has sorted out yet. */
  readonly live: number;
  /** History that reads as of a time at or above the horizon may need. */
  readonly history: number;
  /** History below the horizon that is not held: the next compaction drops it. */
  readonly garbage: number;
  /** History below the horizon that only snapshots need, by the id of their pin. A file may be held by several. */
  readonly held: readonly { readonly pin: string; readonly bytes: number }[];
}

/** How much more is written, kept and looked at than what was given. */
export interface Amplification {
  /** Bytes put for each byte that commits of this handle put; `undefined` without commits. */
  readonly write: number | undefined;
  /** Bytes of files for each byte of delta and Current; `undefined` in an empty store. */
  readonly space: number | undefined;
  /** The largest number of sorted runs that a point read of the newest state may have to ask. */
  readonly read: number;
}

/** Comes to what the bytes of some shards are good for, a family of one in each step; `isKept` tells families in which versions outlast the horizon. */
export function* spaceStats(
  shards: readonly ShardState[],
  pins: readonly Pin[],
  isKept: (family: number) => boolean,
): Steps<SpaceStats> {
  const [live, history, garbage] = [
    new Map<string, number>(),
    new Map<string, number>(),
    new Map<string, number>(),
  ];
  const held = new Map<string, Map<string, number>>();
  for (const { head, files } of shards) {
    const times = pins.flatMap(({ id, times: all }) =>
      all.flatMap(([shard, timestamp]) => (shard === head.shard ? [{ id, timestamp }] : [])),
    );
    for (const [family, tree] of files) {
      yield* eachInSteps(tree.delta.concat(tree.current), ({ id, bytes }) => live.set(id, bytes));
      const horizon = droppableBefore(head, family);
      yield* eachInSteps(tree.history, (file) => {
        const isReadable = file.maxEndTimestamp > horizon || isKept(family);
        const holders = isReadable ? [] : holdersOf(file, times);
        if (isReadable) history.set(file.id, file.bytes);
        else if (holders.length === 0) garbage.set(file.id, file.bytes);
        for (const pin of holders) held.getOrInsertComputed(pin, () => new Map()).set(file.id, file.bytes);
      });
      yield;
    }
  }
  // Shards that were one may judge a file differently.
  for (const id of garbage.keys()) if (history.has(id)) garbage.delete(id);
  for (const files of held.values()) {
    for (const id of files.keys()) {
      garbage.delete(id);
      if (history.has(id)) files.delete(id);
    }
    yield;
  }
  return {
    live: sumOf(live),
    history: sumOf(history),
    garbage: sumOf(garbage),
    held: [...held].map(([pin, files]) => ({ pin, bytes: sumOf(files) })),
  };
}

function holdersOf(file: FileEntry, times: readonly { id: string; timestamp: number }[]): string[] {
  const holding = times.filter(
    ({ timestamp }) => file.minTimestamp <= timestamp && timestamp < file.maxEndTimestamp,
  );
  return [...new Set(holding.map(({ id }) => id))];
}

function sumOf(files: ReadonlyMap<string, number>): number {
  let sum = 0;
  for (const bytes of files.values()) sum += bytes;
  return sum;
}
