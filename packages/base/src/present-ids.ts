/**
 * Ids that follow a clock back when it is set right. One source would stay at the latest time that it has seen, and garbage
 * is collected only once the time of its id has passed.
 *
 * Invariants:
 * - An id is above its floor. Nothing else rests on their order: those of several processes have none either.
 */
import type { Clock } from './clock.ts';
import { ID_MIN, type IdSource, idSource, timeOfId } from './ids.ts';
import type { Random } from './random.ts';

const AHEAD_MS_MAX = 60_000;

/** Returns ids of one source after another: each is left once it is a minute ahead of both clock and floor. */
export function presentIds(clock: Clock, random: Random): IdSource {
  let source = idSource(clock, random);
  return {
    mint(floor = ID_MIN) {
      const id = source.mint(floor);
      const leastMs = timeOfId(id) - AHEAD_MS_MAX;
      if (clock.now() / 1000 >= leastMs || timeOfId(floor) >= leastMs) return id;
      source = idSource(clock, random);
      return source.mint(floor);
    },
  };
}
