/** How long a stretch of work lasts. */
import { expect, it } from 'vitest';
import { type Clock, copyInTurns, Pace, systemClock } from '../src/index.ts';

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

it('copies that share a pace have one stretch in a turn, although each is shorter than that', async () => {
  // Every look at the clock, which is one for 128 KiB, takes a millisecond.
  let nowMs = 0;
  const clock: Clock = { ...systemClock, monotonic: () => (nowMs += 1) };
  const pace = new Pace(clock, 1, 20);
  const parts = Array.from({ length: 8 }, (_, index) => Buffer.alloc(2 ** 20, index));
  const copying = Promise.all(parts.map((part) => copyInTurns([part], pace)));
  expect(nowMs).toBeLessThanOrEqual(20 + parts.length + 1);
  expect(await Promise.race([copying, clock.sleep(0).then(() => 'a turn')])).toBe('a turn');
  expect((await copying).map((copy, index) => parts[index]?.equals(copy))).not.toContain(false);
});

it('a small copy does not wait for a turn, however long ago its pace has paused', async () => {
  let [nowMs, pauses] = [0, 0];
  const clock: Clock = { ...systemClock, monotonic: () => nowMs, sleep: async () => void (pauses += 1) };
  const pace = new Pace(clock, 1);
  nowMs = 1000;
  expect(await copyInTurns([Uint8Array.of(1), Uint8Array.of(2, 3)], pace)).toEqual(Uint8Array.of(1, 2, 3));
  expect(pauses).toBe(0);
});
