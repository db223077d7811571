/**
 * How many jobs of compaction run at a time. A few, for they take a processor and memory; but tiny ones do little but wait for their requests,
 * and every commit may have written to hundreds of places.
 *
 * Invariants:
 * - A shard has no more jobs than the few: their swaps would leave no gap for those of other processes.
 * - Where it is said how many jobs may run, tiny ones count like all others.
 */
import { inputsOf, type Work } from '@clortho/compaction';
import type { Tuning } from '../options.ts';
import type { Place } from './place.ts';

/** How many jobs run at a time unless told otherwise: small merges of what was just written beside large ones. */
export const JOBS_MAX = 3;
const TINY_JOBS_MAX = 32;
/** A tiny job has no more than this to read. */
const TINY = { files: 16, rows: 1024, bytes: 64 * 1024 };

/** What may begin: any job, the last one beside others, none in this shard, or none at all. */
export type Room = 'any' | 'last' | 'elsewhere' | 'none';

/** Returns what may begin in a shard beside the jobs that are under way. */
export function roomFor(
  shard: number,
  jobs: readonly { readonly place: Pick<Place, 'shard'>; readonly isTiny: boolean }[],
  tuning: Tuning,
): Room {
  const most = tuning.jobs ?? JOBS_MAX;
  const tiny = tuning.jobs === undefined ? jobs.filter((job) => job.isTiny).length : 0;
  const others = jobs.length - tiny;
  if (others >= most || tiny >= TINY_JOBS_MAX) return 'none';
  if (jobs.filter(({ place }) => place.shard === shard).length >= most) return 'elsewhere';
  return others > 0 && others === most - 1 ? 'last' : 'any';
}

/** Tells whether work takes next to no time or memory. */
export function isTinyWork(work: Work): boolean {
  const inputs = inputsOf(work);
  const rows = inputs.reduce((sum, file) => sum + file.rows + file.rangeDeletes, 0);
  const bytes = inputs.reduce((sum, file) => sum + file.bytes, 0);
  return inputs.length <= TINY.files && rows <= TINY.rows && bytes <= TINY.bytes;
}
