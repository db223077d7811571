/**
 * File entries: what a manifest knows of one SST, enough to decide whether a read needs it without touching it.
 *
 * Invariants:
 * - Every row and range delete of the file lies in `[lower, upper)`; the bounds may be wider than the file.
 * - Files of one delta run share `run`; runs never overlap in age, so `run` orders them.
 * - The rows of a `uniform` file carry no timestamps: all of them have `run`.
 * - A file has an object, or its content is in the manifest, wherever its entry is; never both.
 */
import { copyBytes, prefixSuccessor } from '@clortho/base';

/** Where a file stands in a family's tree. */
export type Tier = 'delta' | 'current' | 'history';

/** All tiers, in the order in which rows go through them. */
export const TIERS: readonly Tier[] = ['delta', 'current', 'history'];

/** A file of a shard, by id; the object is `sst/<id>.sst`, unless it has {@link FileEntry.content}. */
export interface FileEntry {
  readonly id: string;
  /** The number of the column family. */
  readonly family: number;
  readonly tier: Tier;
  /** How often its rows were merged within the tier: 0 straight from a commit (delta) or from base (history). */
  readonly level: number;
  /** In the delta tier, the timestamp of the newest commit that the run covers. 0 elsewhere. */
  readonly run: number;
  readonly bytes: number;
  readonly tailBytes: number;
  readonly blocks: number;
  readonly rows: number;
  readonly deletes: number;
  readonly merges: number;
  readonly rangeDeletes: number;
  /** The lower key bound, inclusive, at most {@link BOUND_BYTES_MAX} bytes. */
  readonly lower: Uint8Array;
  /** The upper key bound, exclusive; `undefined` if nothing this short lies above. */
  readonly upper: Uint8Array | undefined;
  readonly minTimestamp: number;
  readonly maxTimestamp: number;
  readonly minEndTimestamp: number;
  readonly maxEndTimestamp: number;
  readonly uniform: boolean;
  /** File-level statistics by collector name, as encoded by the collector. */
  readonly statistics: Readonly<Record<string, Uint8Array>>;
  /** All bytes of a small file, which has no object then. Nobody may change them. */
  readonly content?: Uint8Array | undefined;
  /** From when on a row filter has let go half of its bytes, about: a hint for compaction. Absent: never, or it is not known. */
  readonly medianExpiry?: number | undefined;
}

/** Names a file to remove: where it stands, so that removing does not search every tier. */
export interface FileReference {
  readonly id: string;
  readonly family: number;
  readonly tier: Tier;
}

/** Key bounds are cut to this length, so that long keys do not bloat heads. */
export const BOUND_BYTES_MAX = 64;
/** Statistics above this size stay in the file and out of the manifest. */
export const STATISTIC_BYTES_MAX = 256;

/**
 * Returns a copy of an entry with some fields changed. All that are made here have one shape, which is that of decoded ones: V8 gives
 * what is spread and extended a shape of its own each time, and whoever walks over files would look up every field by its name.
 */
export function fileWith(file: FileEntry, changes?: Partial<FileEntry>): FileEntry {
  const copy = {
    id: file.id,
    family: file.family,
    tier: file.tier,
    level: file.level,
    run: file.run,
    bytes: file.bytes,
    tailBytes: file.tailBytes,
    blocks: file.blocks,
    rows: file.rows,
    deletes: file.deletes,
    merges: file.merges,
    rangeDeletes: file.rangeDeletes,
    lower: file.lower,
    upper: file.upper,
    statistics: file.statistics,
    uniform: file.uniform,
    minTimestamp: file.minTimestamp,
    maxTimestamp: file.maxTimestamp,
    minEndTimestamp: file.minEndTimestamp,
    maxEndTimestamp: file.maxEndTimestamp,
    content: file.content,
    medianExpiry: file.medianExpiry,
  } satisfies Required<FileEntry>;
  return Object.assign(copy, changes);
}

/** Returns the key under which a file's bytes are stored. */
export function objectKey(fileId: string): string {
  return `sst/${fileId}.sst`;
}

/** Returns the longest allowed lower bound of `minKey`: itself or a prefix, as a copy. */
export function lowerBound(minKey: Uint8Array): Uint8Array {
  return copyBytes(minKey, 0, Math.min(minKey.length, BOUND_BYTES_MAX));
}

/** Returns an exclusive upper bound above `maxKey` and all its extensions that were cut, as a copy. */
export function upperBound(maxKey: Uint8Array): Uint8Array | undefined {
  if (maxKey.length >= BOUND_BYTES_MAX) return prefixSuccessor(maxKey.subarray(0, BOUND_BYTES_MAX));
  const bound = new Uint8Array(maxKey.length + 1);
  bound.set(maxKey);
  return bound;
}

/** Returns the shortest allowed exclusive bound at or above `bound`: itself, or the end of its prefix, as a copy. */
export function shortenUpper(bound: Uint8Array): Uint8Array | undefined {
  if (bound.length <= BOUND_BYTES_MAX) return copyBytes(bound);
  return prefixSuccessor(bound.subarray(0, BOUND_BYTES_MAX));
}

/** Returns the statistics that are small enough for a manifest. */
export function manifestStatistics(
  statistics: Readonly<Record<string, Uint8Array>>,
): Readonly<Record<string, Uint8Array>> {
  const small: Record<string, Uint8Array> = {};
  for (const [name, bytes] of Object.entries(statistics)) {
    if (bytes.length > 0 && bytes.length <= STATISTIC_BYTES_MAX) small[name] = bytes;
  }
  return small;
}
