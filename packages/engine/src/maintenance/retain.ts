/**
 * Retention: the horizon of a family follows what its record says it keeps.
 *
 *     history   ···|────────── kept ──────────|
 *               horizon                       last commit
 *                  └──► moves in steps: each is a change of the head, and what can be dropped goes by whole buckets;
 *                       all families of a shard for which one is due move in the same
 *
 * Invariants:
 * - Time is counted from the shard's last commit, so a horizon is always settled, and a shard at rest keeps what it has; but not
 *   from one that lies ahead of the clock.
 * - A horizon never goes back; one that `truncateHistory` moved further stays.
 * - It moves only where the family has files: all heads are read in one call, and must not grow with families that are not there.
 *   Where there are none, every time from the horizon on is answered as before: nothing was there.
 */
import { horizonOf, type ManifestContext, type ShardState } from '@clortho/manifest';
import type { Family } from '../catalog/family.ts';
import type { FamilyRecord } from '../catalog/record.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { changeShards } from './change-shards.ts';
import type { Place } from './place.ts';

/** In the background, a horizon moves by at least this fraction of what is kept, … */
const STEP_FRACTION = 1 / 16;
/** … or by this much, in microseconds, where only versions are kept. */
const STEP_WITHOUT_PAST = 60_000_000;

/**
 * Moves the horizon of a place to where its retention wants it, if that is worth a change of the head: `exactly`, or by a
 * step at least. Those of the other `families` of the shard for which that is so move along. No commit after `now` counts.
 */
export async function retain(
  manifest: ManifestContext,
  keeper: ViewKeeper,
  { shard, family }: Place,
  families: readonly Family[],
  exactly: boolean,
  now: number,
): Promise<void> {
  await changeShards(manifest, keeper, (state) => {
    if (state.head.shard !== shard || dueHorizon(state, family, exactly, now) === undefined) return undefined;
    const horizons = { ...state.head.horizons };
    for (const other of families) {
      const horizon = dueHorizon(state, other, exactly, now);
      if (horizon !== undefined) horizons[other.record.number] = horizon;
    }
    return { horizons };
  });
}

/** Returns where the horizon of a family should move; `undefined` if it may stay. */
export function dueHorizon(
  { head, files }: Pick<ShardState, 'head' | 'files'>,
  { record }: Pick<Family, 'record'>,
  exactly: boolean,
  now: number,
): number | undefined {
  const wanted = wantedHorizon(record, Math.min(head.upper, now));
  const horizon = horizonOf(head, record.number);
  if (wanted <= horizon) return undefined;
  const isLast = wanted === record.keepSince;
  const kept = record.keepMs * 1000 * STEP_FRACTION;
  const step = exactly || isLast ? 0 : keepsPast(record) ? kept : STEP_WITHOUT_PAST;
  return wanted - horizon >= step && files.has(record.number) ? wanted : undefined;
}

/** Returns the earliest time that is kept; everything is until a commit reaches `keepSince`. */
function wantedHorizon(record: FamilyRecord, upper: number): number {
  const { keepMs, keepSince, keepVersions } = record;
  if (keepVersions > 0 && !keepsPast(record)) return upper;
  const limits = [
    ...(keepMs === 0 ? [] : [upper - keepMs * 1000]),
    ...(keepSince === 0 ? [] : [keepSince <= upper ? keepSince : 0]),
  ];
  return limits.length === 0 ? 0 : Math.max(0, Math.min(...limits));
}

function keepsPast({ keepMs, keepSince }: FamilyRecord): boolean {
  return keepMs > 0 || keepSince > 0;
}
