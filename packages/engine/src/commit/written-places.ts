/**
 * Which places a queue of batches writes to.
 *
 * Invariants:
 * - Operations are not changed once they wait, so it is found out once which shards of a map they go to.
 * - While the same queue is asked about, it only grows at its end, or is emptied: each batch is looked at once.
 */
import { type Blank, blankOf, compareBytes, partitionPoint } from '@clortho/base';
import { type ShardMap, shardPosition } from '@clortho/manifest';
import type { ParsedBatch } from '../input/batch.ts';
import type { FamilyOperations } from '../input/family-operations.ts';

/** Batches that wait. */
export type BatchQueue = readonly { readonly batch: ParsedBatch }[];

/** Operations on fewer keys are looked at again faster than they are remembered. */
const REMEMBERED_MIN = 16;
const ONLY_SHARD: ReadonlySet<number> = new Set([0]);

const known = new WeakMap<
  FamilyOperations,
  { readonly map: ShardMap; readonly positions: ReadonlySet<number> }
>();

/** See the module. */
export class WrittenPlaces {
  static #blank: Blank;
  #map: ShardMap | undefined;
  #queue: BatchQueue = [];
  /** How many batches of the queue are in `#positions`. */
  #count = 0;
  /** By number of the family. */
  readonly #positions = new Map<number, Set<number>>();

  /** Knows of no queue yet. */
  constructor() {
    if (!WrittenPlaces.#blank) WrittenPlaces.#blank = blankOf(WrittenPlaces, this);
  }

  /** Takes in what is new in the queue, or all of it if it is another queue or map. */
  follow(map: ShardMap, queue: BatchQueue): void {
    if (map !== this.#map || queue !== this.#queue || queue.length < this.#count) {
      this.#positions.clear();
      this.#count = 0;
    }
    this.#map = map;
    this.#queue = queue;
    for (; this.#count < queue.length; this.#count += 1)
      for (const operations of queue[this.#count]?.batch.families ?? []) this.#add(map, operations);
  }

  /** Tells whether the queue writes to a family in the shard at a position of the map. */
  has(position: number, family: number): boolean {
    return this.#positions.get(family)?.has(position) ?? false;
  }

  #add(map: ShardMap, operations: FamilyOperations): void {
    const { number } = operations.family.record;
    let positions = this.#positions.get(number);
    if (positions === undefined) {
      positions = new Set();
      this.#positions.set(number, positions);
    }
    for (const position of positionsOf(map, operations)) positions.add(position);
  }
}

/** Returns the positions of the shards that operations write to. */
function positionsOf(map: ShardMap, operations: FamilyOperations): ReadonlySet<number> {
  if (map.splits.length === 0) return ONLY_SHARD;
  const found = known.get(operations);
  if (found?.map === map) return found.positions;
  const { bytes, offsets, count, ranges } = operations;
  const positions = new Set<number>();
  for (let index = 0; index < count; index += 1)
    positions.add(shardPosition(map, bytes.subarray(offsets[2 * index], offsets[2 * index + 1])));
  for (const { start, end } of ranges) {
    // A shard that begins at `end` is not written to.
    const last = partitionPoint(map.splits, (split) => compareBytes(split, end) < 0);
    for (let position = shardPosition(map, start); position <= last; position += 1) positions.add(position);
  }
  if (count >= REMEMBERED_MIN) known.set(operations, { map, positions });
  return positions;
}
