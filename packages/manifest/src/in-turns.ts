/**
 * Work that grows with the files of a shard lets the event loop turn: a checkpoint takes 6 ms for every thousand.
 *
 * Invariants:
 * - Work of one step never waits, and looks at no clock.
 * - Longer work under one clock is done one piece after the other: the shards of a store are loaded side by side, and their stretches would add up.
 */
import { type Clock, type Limiter, limiter, Pace, type Steps, throwIfAborted } from '@clortho/base';

/** The collector of young objects adds about as much: what is loaded stays. */
const STRETCH_MS = 2;

const lines = new WeakMap<Clock, { readonly pace: Pace; readonly pieces: Limiter }>();

/**
 * Runs all steps, and returns what they come to.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED` between two steps, once `signal` has aborted; whatever a step throws.
 */
export async function inTurns<T>(clock: Clock, steps: Steps<T>, signal?: AbortSignal): Promise<T> {
  const first = steps.next();
  if (first.done === true) return first.value;
  const line = lines.get(clock) ?? { pace: new Pace(clock, 1, STRETCH_MS), pieces: limiter(1) };
  lines.set(clock, line);
  return line.pieces.run(async () => {
    for (;;) {
      await line.pace.step();
      throwIfAborted(signal);
      const step = steps.next();
      if (step.done === true) return step.value;
    }
  }, signal);
}
