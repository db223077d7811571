/**
 * The places for requests that are under way, and the lanes that lead to them: a commit must not wait behind thousands of reads.
 *
 *     gets              ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒ ─┐
 *     gets of "merge"                  ▒▒▒ ─┼─► places
 *     all but gets                       ▒ ─┘
 *
 * Invariants:
 * - Any lane may have all places, and is in order of arrival.
 * - A place that becomes free goes to the lane that has the fewest: full lanes have equal shares, however long their requests take.
 *   Lanes that have equally many take turns.
 * - Nobody waits while a place is free.
 */
import { throwIfAborted, WaitingLine } from '@clortho/base';

/** The lane of all requests but gets. */
export const NO_GET: unique symbol = Symbol('no get');

/** Where a request waits: gets in the lane that their caller has named. */
export type Lane = string | typeof NO_GET;

/** Runs `task` once it has a place; throws `CLORTHO_ABORTED` if `signal` aborts before. */
export type InPlace = <T>(lane: Lane, task: () => Promise<T>, signal: AbortSignal | undefined) => Promise<T>;

/** The requests of a lane. */
class Requests {
  placed = 0;
  /** When it began, or last gave up a place. */
  turn: number;
  readonly waiting = new WaitingLine();

  constructor(turn: number) {
    this.turn = turn;
  }

  /** Gives a place to the first that waits; there is one. */
  admit(): void {
    this.placed += 1;
    this.waiting.admit();
  }
}

/** Returns the way to so many places, at least one. */
export function places(count: number): InPlace {
  /** Those that have requests. */
  const lanes = new Map<Lane, Requests>();
  let free = Math.max(1, count);
  let turns = 0;
  const handOn = (): void => {
    const next = neediest(lanes.values());
    if (next === undefined) free += 1;
    else next.admit();
  };
  return async (lane, task, signal) => {
    throwIfAborted(signal);
    const own = lanes.get(lane) ?? new Requests(++turns);
    lanes.set(lane, own);
    const isFree = free > 0;
    if (isFree) {
      free -= 1;
      own.placed += 1;
    }
    try {
      await (isFree ? undefined : own.waiting.wait(undefined, signal));
      try {
        return await task();
      } finally {
        own.placed -= 1;
        own.turn = ++turns;
        handOn();
      }
    } finally {
      if (own.placed + own.waiting.length === 0 && lanes.get(lane) === own) lanes.delete(lane);
    }
  };
}

function neediest(lanes: Iterable<Requests>): Requests | undefined {
  let best: Requests | undefined;
  for (const lane of lanes) {
    if (lane.waiting.length === 0) continue;
    if (best === undefined || (lane.placed - best.placed || lane.turn - best.turn) < 0) best = lane;
  }
  return best;
}
