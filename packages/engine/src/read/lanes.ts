/**
 * Files of a tier in lanes: those of a lane are disjoint and in key order, so that one cursor opens one after the other.
 *
 *     run 9     [a ── f)[f ─── m)[n ── z)     a run is a lane, and so is Current
 *     run 8     [a ── f)                  )
 *     run 7              [h ──── z)       )   one lane, where there are many: of whoever appends in the order of keys
 *
 * Invariants:
 * - Only bounds are looked at. Files of one merge share no key, but the bounds of long keys are cut and may overlap: then they are
 *   in different lanes.
 */
import { emptyArray } from '@clortho/base';
import { disjointChains } from '@clortho/compaction';
import type { FileEntry } from '@clortho/manifest';
import { isBelowUpper } from './file-bounds.ts';

/** So many lanes are read side by side as they are: to join them would cost a short scan more than it saves. */
const SIDE_BY_SIDE_MAX = 16;

const oneLane = new WeakMap<readonly FileEntry[], boolean>();

/** At least one file. */
export type Lane = [FileEntry, ...FileEntry[]];

/** Returns files, in the order that their tier has them in, as few lanes. */
export function lanesOf(files: readonly FileEntry[]): Lane[] {
  const lanes: Lane[] = emptyArray();
  for (let first = 0, end = 0; first < files.length; first = end) {
    end = laneEnd(files, first);
    lanes.push(files.slice(first, end) as Lane);
  }
  return lanes.length > SIDE_BY_SIDE_MAX ? joinedLanes(lanes) : lanes;
}

/** Tells whether the files of a tier are one lane; then so are any of them. Looks at them once: `tier` must not change. */
export function isOneLane(tier: readonly FileEntry[]): boolean {
  let isOne = oneLane.get(tier);
  if (isOne === undefined) {
    isOne = laneEnd(tier, 0) >= tier.length;
    oneLane.set(tier, isOne);
  }
  return isOne;
}

/** Returns where the lane ends that begins with the file at `first`. */
function laneEnd(files: readonly FileEntry[], first: number): number {
  let end = first + 1;
  while (end < files.length && !isBelowUpper(files[end - 1] as FileEntry, (files[end] as FileEntry).lower))
    end += 1;
  return end;
}

/** Returns as many lanes as overlap in one place. */
function joinedLanes(lanes: readonly Lane[]): Lane[] {
  const rangeOf = (lane: Lane) => ({ lower: lane[0].lower, upper: lane.at(-1)?.upper });
  return disjointChains(lanes, rangeOf).map((chain) => chain.flat() as Lane);
}
