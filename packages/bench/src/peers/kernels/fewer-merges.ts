/**
 * Clortho with promises given up, so that it has less to merge: what another strategy could gain.
 *
 *     unmerged        nothing is merged: runs pile up
 *     least-merged    nothing goes into base, and runs are merged once there are twelve; writers never wait, so that there are more
 *     twelve-runs     nothing goes into base, and writers wait only where a read would have to look at more than twelve runs
 */
import type { Driver, Opening } from '../driver.ts';
import { openClortho } from '../drivers/clortho.ts';

const RUNS_MAX = 12;
/** Merges begin beyond so many runs, where the others are room for commits meanwhile: of 6 to 11, the fastest. */
const RUNS_LEFT = 8;
const NO_LIMIT = 2 ** 40;
const NO_BASE = { baseBytes: NO_LIMIT, runsMax: NO_LIMIT };

/** Opens `unmerged`. */
export function openUnmerged(opening: Opening): Promise<Driver> {
  return openClortho(opening, { compaction: 'manual' });
}

/** Opens `least-merged`. */
export function openLeastMerged(opening: Opening): Promise<Driver> {
  const tuning = { ...NO_BASE, deltaRuns: RUNS_MAX - 1, runsSoft: NO_LIMIT - 1, runsHard: NO_LIMIT };
  return openClortho(opening, { tuning });
}

/** Opens `twelve-runs`. */
export function openTwelveRuns(opening: Opening): Promise<Driver> {
  const tuning = { ...NO_BASE, deltaRuns: RUNS_LEFT, runsSoft: RUNS_MAX - 1, runsHard: RUNS_MAX };
  return openClortho(opening, { tuning });
}
