/** Waiting with an end. */
import type { Clock } from '@clortho/base';

/** Of a time in which the process was stopped, no more counts than this. */
const SLICE_MS = 1000;

/** Tells whether `work` finishes within `ms` milliseconds; rejects if it does so within them. No sleep stays behind. */
export async function finishesWithin(clock: Clock, ms: number, work: Promise<unknown>): Promise<boolean> {
  const timer = new AbortController();
  const timeIsUp = sleepAwake(clock, ms, timer.signal).then(
    () => false,
    () => true, // Only when the work was faster, which then has settled the race.
  );
  try {
    return await Promise.race([work.then(() => true), timeIsUp]);
  } finally {
    timer.abort();
  }
}

async function sleepAwake(clock: Clock, ms: number, signal: AbortSignal): Promise<void> {
  let left = ms;
  do {
    await clock.sleep(Math.min(left, SLICE_MS), signal);
    left -= SLICE_MS;
  } while (left > 0);
}
