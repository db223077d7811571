/** How often a condition is asked in a race. */
import { expect, it } from 'vitest';
import { CatchUp } from '../../src/commit/catch-up.ts';

/** Returns how many of the asks, which take so long, are made. */
function asksOf(catchUp: CatchUp, tookMs: readonly number[]): number {
  return 1 + tookMs.findIndex((ms) => !catchUp.goesOn(ms));
}

it.each([
  [[0.1, 0.1], 1],
  [[80, 40, 20, 20, 20], 4],
  [[200, 0.5, 0.1], 2],
  [[20, 20, 20], 2],
])('asks that take %j ms end with number %i', (tookMs, asks) => {
  expect(asksOf(new CatchUp(), tookMs)).toBe(asks);
});

it('seldom asks twice what never gets faster, and finds out when it does', () => {
  const catchUp = new CatchUp();
  const inRaces = (races: number, tookMs: readonly number[]): number[] =>
    Array.from({ length: races }, () => asksOf(catchUp, tookMs));
  expect(inRaces(100, [50, 50, 50]).filter((asks) => asks > 1).length).toBeLessThan(25);
  expect(inRaces(10, [80, 20, 20]).slice(5)).toEqual([3, 3, 3, 3, 3]);
});
