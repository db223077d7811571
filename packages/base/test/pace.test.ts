/** How long a stretch of work lasts. */
import { expect, it } from 'vitest';
import { type Clock, Pace, systemClock } from '../src/index.ts';

it.each([
  ['that shares a pace', true],
  ['with a pace each', false],
])('work side by side %s has one stretch in a turn, and all of it gets on', async (_, isShared) => {
  const [steps, lanes, sliceMs] = [2000, 8, 20];
  // Every step takes a millisecond.
  let nowMs = 0;
  const clock: Clock = { ...systemClock, monotonic: () => nowMs };
  const shared = new Pace(clock, 1, sliceMs);
  const working = Promise.all(
    Array.from({ length: lanes }, async () => {
      const pace = isShared ? shared : new Pace(clock, 1, sliceMs);
      let taken = 0;
      for (; nowMs < steps; taken += 1) {
        nowMs += 1;
        await pace.step();
      }
      return taken;
    }),
  );
  let longestMs = 0;
  while (nowMs < steps) {
    const beforeMs = nowMs;
    await clock.sleep(0);
    longestMs = Math.max(longestMs, nowMs - beforeMs);
  }
  expect(Math.min(...(await working))).toBeGreaterThan(steps / lanes / 2);
  expect(longestMs).toBeLessThanOrEqual(sliceMs + lanes + 1);
});

it('work has a whole stretch again once the others are done', async () => {
  let nowMs = 0;
  const clock: Clock = { ...systemClock, monotonic: () => nowMs };
  const [pace, other] = [new Pace(clock, 1, 20), new Pace(clock, 1, 20)];
  nowMs = 15;
  const paused = Promise.all([other.pause(), other.pause()]);
  expect(pace.isDue()).toBe(true);
  await paused;
  expect(pace.isDue()).toBe(false);
});
