/** How files overlap in keys: how many a read of one key would have to look at. */
import { compareBytes } from '@clortho/base';
import type { KeyRange } from '../versions/clip-range-deletes.ts';
import type { CompactionFile } from './compaction-file.ts';
import { compareFiles } from './runs.ts';

/** Returns how many of the files share one key, at most; those of one merge share none, whatever their bounds say. */
export function depthOf(files: readonly CompactionFile[]): number {
  const ranges = withinMerges(files);
  const lowers = ranges.map((range) => range.lower).sort(compareBytes);
  const uppers = ranges.map((range) => range.upper).sort(compareUppers);
  let deepest = 0;
  let closed = 0;
  for (const [index, lower] of lowers.entries()) {
    while (isAtOrBelow(uppers[closed], lower)) closed += 1;
    deepest = Math.max(deepest, index + 1 - closed);
  }
  return deepest;
}

/** Returns the keys of files, without what the cut bounds of long keys claim twice among files of one merge. */
function withinMerges(files: readonly CompactionFile[]): KeyRange[] {
  const sorted = [...files].sort((left, right) => left.run - right.run || compareBounds(left, right));
  return sorted.map((file, at) => {
    const next = sorted[at + 1];
    const { lower, upper } = file;
    if (file.run === 0 || next?.run !== file.run || compareUppers(upper, next.lower) <= 0) return file;
    return { lower, upper: next.lower };
  });
}

/** Returns the files that share a key with another one, or are linked to one by files between, in key order. */
export function overlappingOnly(files: readonly CompactionFile[]): CompactionFile[] {
  const overlapping: CompactionFile[] = [];
  let cluster: CompactionFile[] = [];
  let reach: Uint8Array | undefined;
  const close = (): void => {
    if (cluster.length > 1) for (const file of cluster) overlapping.push(file);
    cluster = [];
  };
  for (const file of [...files].sort(compareFiles)) {
    if (cluster.length > 0 && isAtOrBelow(reach, file.lower)) close();
    reach = cluster.length > 0 && compareUppers(reach, file.upper) > 0 ? reach : file.upper;
    cluster.push(file);
  }
  close();
  return overlapping;
}

/**
 * Returns things with ranges of keys in chains, within which they are disjoint and ascend. Each comes behind the one that ended first, if that
 * ended before it begins: there are as many chains as ranges overlap in one place.
 */
export function disjointChains<T>(items: readonly T[], rangeOf: (item: T) => KeyRange): T[][] {
  const placed = items.map((item) => ({ item, range: rangeOf(item), chain: undefined as T[] | undefined }));
  const ends = [...placed].sort((left, right) => compareUppers(left.range.upper, right.range.upper));
  const chains: T[][] = [];
  let ended = 0;
  for (const next of placed.sort((left, right) => compareBytes(left.range.lower, right.range.lower))) {
    const { range, chain } = ends[ended] as typeof next;
    if (chain !== undefined && isAtOrBelow(range.upper, next.range.lower)) {
      ended += 1;
      next.chain = chain;
    } else {
      next.chain = [];
      chains.push(next.chain);
    }
    next.chain.push(next.item);
  }
  return chains;
}

/** Orders ranges by lower bound, then by upper bound. */
export function compareBounds(left: KeyRange, right: KeyRange): number {
  return compareBytes(left.lower, right.lower) || compareUppers(left.upper, right.upper);
}

/** Orders exclusive upper bounds; `undefined`, no bound, is last. */
export function compareUppers(left: Uint8Array | undefined, right: Uint8Array | undefined): number {
  if (left === undefined) return right === undefined ? 0 : 1;
  return right === undefined ? -1 : compareBytes(left, right);
}

/** Tells whether everything below the exclusive bound `upper` is below `key`. */
export function isAtOrBelow(upper: Uint8Array | undefined, key: Uint8Array): boolean {
  return upper !== undefined && compareBytes(upper, key) <= 0;
}
