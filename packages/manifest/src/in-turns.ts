/**
 * Work that grows with the files of a shard lets the event loop turn: a checkpoint takes 6 ms for every thousand.
 *
 * Invariants:
 * - Work of one step never waits, and looks at no clock.
 * - All longer work under one clock shares a stretch: the shards of a store are loaded side by side.
 */
import { type Clock, Pace, type Steps, throwIfAborted } from '@clortho/base';

/** The collector of young objects adds about as much: what is loaded stays. */
const STRETCH_MS = 2;

const paces = new WeakMap<Clock, Pace>();

/**
 * Runs all steps, and returns what they come to.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED` after a turn in which `signal` has aborted; whatever a step throws.
 */
export async function inTurns<T>(clock: Clock, steps: Steps<T>, signal?: AbortSignal): Promise<T> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    const pace = paces.get(clock) ?? new Pace(clock, 1, STRETCH_MS);
    paces.set(clock, pace);
    while (pace.isDue()) await pace.pause();
    throwIfAborted(signal);
  }
}
