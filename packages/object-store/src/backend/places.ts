/**
 * The places for requests that are under way, and two lanes that lead to them: a commit must not wait behind thousands of reads.
 *
 *     get     ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒ ─┐
 *                                 ├─► places
 *     other                    ▒ ─┘
 *
 * Invariants:
 * - Either lane may have all places, and is in order of arrival.
 * - Who is first in a lane waits behind no more of the other lane than its own has under way.
 */
import { limiter } from '@clortho/base';

/** Where a request waits. */
export type Lane = 'get' | 'other';

/** Runs `task` once it has a place; throws `CLORTHO_ABORTED` if `signal` aborts before. */
export type InPlace = <T>(lane: Lane, task: () => Promise<T>, signal: AbortSignal | undefined) => Promise<T>;

/** Returns the way to so many places. */
export function places(count: number): InPlace {
  const all = limiter(count);
  const lanes = { get: limiter(count), other: limiter(count) };
  return (lane, task, signal) => lanes[lane].run(() => all.run(task, signal), signal);
}
