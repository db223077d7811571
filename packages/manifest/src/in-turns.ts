/**
 * Work that grows with the files of a shard lets the event loop turn: a checkpoint takes 6 ms for every thousand.
 *
 * Invariants:
 * - Work of one step never waits, and looks at no clock.
 * - Of all longer work under one clock, one piece goes on in a turn, each after the other: the shards of a store are loaded side by side, and
 *   their stretches would add up.
 */
import { type Clock, type Limiter, limiter, Pace, type Steps } from '@clortho/base';

const lines = new WeakMap<Clock, { readonly pace: Pace; readonly pauses: Limiter }>();

/**
 * Runs all steps, and returns what they come to.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED` between two stretches, once `signal` has aborted; whatever a step throws.
 */
export async function inTurns<T>(clock: Clock, steps: Steps<T>, signal?: AbortSignal): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    const line = lines.get(clock) ?? { pace: new Pace(clock, 1), pauses: limiter(1) };
    lines.set(clock, line);
    if (line.pace.isDue()) await line.pauses.run(() => line.pace.pause(), signal);
  }
}
