/** What counts as old in the background, where a clock may be wrong. */
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { TrustedTime } from '../../src/maintenance/trusted-time.ts';

const YEAR_MICROS = 365 * 86_400_000_000;

it.each([YEAR_MICROS, -YEAR_MICROS])(
  'nothing is old for a minute after the clock was set by %i µs',
  async (by) => {
    const clock = virtualClock();
    const time = new TrustedTime(clock, 'clock', clock.now());
    expect(time.trusted).toBe(clock.now());
    clock.shiftNow(by);
    expect(time.trusted).toBe(Number.NEGATIVE_INFINITY);
    await clock.advance(59_999);
    expect([time.trusted, time.asked]).toEqual([Number.NEGATIVE_INFINITY, clock.now()]);
    await clock.advance(1);
    expect(time.trusted).toBe(clock.now());
  },
);

it('with external time the clock sets no limit, however far it is from the commits', () => {
  expect(new TrustedTime(virtualClock(), 'external', 1).trusted).toBe(Number.POSITIVE_INFINITY);
});
