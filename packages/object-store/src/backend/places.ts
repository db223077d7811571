/**
 * The places for requests that are under way, and the lanes that lead to them: a commit must not wait behind thousands of reads.
 *
 *     gets              ▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒▒ ─┐
 *     gets of "merge"                  ▒▒▒ ─┼─► places
 *     all but gets                       ▒ ─┘
 *
 * Invariants:
 * - A lane is in order of arrival.
 * - A place that becomes free goes to the lane that has the fewest: full lanes have equal shares, however long their requests take.
 *   Lanes that have equally many take turns.
 * - A lane takes a place while it has fewer than eight times as many as are free, so of many, one whose requests hang leaves a ninth to the others
 *   (Choudhury and Hahne, "Dynamic Queue Length Thresholds for Shared-Memory Packet Switches", 1998).
 * - For hedges it is four times: they come when other gets hang, and may hang as well, so they leave a place to further lanes.
 * - Of more than eight places, gets never take the last one, in however many lanes they hang.
 */
import { throwIfAborted, WaitingLine } from '@clortho/base';

/** The lane of all requests but gets. */
export const NO_GET: unique symbol = Symbol('no get');

/** The lane of second requests for gets that take long. */
export const HEDGES: unique symbol = Symbol('hedges');

/** Where a request waits: gets in the lane that their caller has named. */
export type Lane = string | typeof NO_GET | typeof HEDGES;

/** Runs `task` once it has a place; throws `CLORTHO_ABORTED` if `signal` aborts before. */
export type InPlace = <T>(lane: Lane, task: () => Promise<T>, signal: AbortSignal | undefined) => Promise<T>;

const PLACED_PER_FREE = 8;

/** The requests of a lane. */
class Requests {
  placed = 0;
  /** When it began, or last gave up a place. */
  turn: number;
  readonly waiting = new WaitingLine();
  /** How many free places it leaves to others in any case. */
  readonly #spared: number;
  readonly #placedPerFree: number;

  constructor(lane: Lane, turn: number, count: number) {
    this.#spared = lane !== NO_GET && count > PLACED_PER_FREE ? 1 : 0;
    this.#placedPerFree = lane === HEDGES ? PLACED_PER_FREE / 2 : PLACED_PER_FREE;
    this.turn = turn;
  }

  /** Tells whether it may have one of so many free places. */
  mayTake(free: number): boolean {
    return this.placed < this.#placedPerFree * (free - this.#spared);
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
    free += 1;
    for (
      let next = neediest(lanes.values(), free);
      next !== undefined;
      next = neediest(lanes.values(), free)
    ) {
      free -= 1;
      next.admit();
    }
  };
  return async (lane, task, signal) => {
    throwIfAborted(signal);
    const own = lanes.getOrInsertComputed(lane, () => new Requests(lane, ++turns, count));
    const isFree = own.mayTake(free);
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

function neediest(lanes: Iterable<Requests>, free: number): Requests | undefined {
  let best: Requests | undefined;
  for (const lane of lanes) {
    if (lane.waiting.length === 0 || !lane.mayTake(free)) continue;
    if (best === undefined || (lane.placed - best.placed || lane.turn - best.turn) < 0) best = lane;
  }
  return best;
}
