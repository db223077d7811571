/** How long a stretch of work lasts. */
import { expect, it } from 'vitest';
import { type Clock, Pace, systemClock } from '../src/index.ts';

it('work that goes on side by side has one stretch in a turn, not one each', async () => {
  const [steps, lanes, sliceMs] = [2000, 8, 20];
  // Every step takes a millisecond.
  let nowMs = 0;
  const clock: Clock = { ...systemClock, monotonic: () => nowMs };
  const pace = new Pace(clock, 1, sliceMs);
  const working = Promise.all(
    Array.from({ length: lanes }, async () => {
      while (nowMs < steps) {
        nowMs += 1;
        await pace.step();
      }
    }),
  );
  let longestMs = 0;
  while (nowMs < steps) {
    const beforeMs = nowMs;
    await clock.sleep(0);
    longestMs = Math.max(longestMs, nowMs - beforeMs);
  }
  await working;
  expect(longestMs).toBeLessThanOrEqual(sliceMs + lanes + 1);
});
