import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { allSteps, eachInSteps, sortedInSteps } from '../src/index.ts';

it.each([
  [0, 0],
  [1, 0],
  [2048, 0],
  [2049, 1],
  [10_000, 4],
])('all of %i items are called for in order, with %i pauses', (count, pauses) => {
  const items = Array.from({ length: count }, (_, index) => -index);
  const seen: number[] = [];
  const steps = eachInSteps(items, (item, index) => {
    seen[index] = index === seen.length ? item : Number.NaN;
  });
  expect([...steps]).toHaveLength(pauses);
  expect(seen).toEqual(items);
});

it('what is sorted in steps is in the same order as at once, equal items too', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(300), { maxLength: 5000, size: 'max' }), (keys) => {
      const order = (left: number, right: number): number => (keys[left] as number) - (keys[right] as number);
      const items = Object.freeze([...keys.keys()]);
      expect(allSteps(sortedInSteps(items, order))).toEqual(items.toSorted(order));
    }),
    { numRuns: 30 },
  );
});

it('no step of a sort takes more than some thousand comparisons', () => {
  const items = Array.from({ length: 50_000 }, (_, index) => (index * 7919) % 50_021);
  let [compared, most] = [0, 0];
  const steps = sortedInSteps(items, (left, right) => {
    most = Math.max(most, ++compared);
    return left - right;
  });
  for (const _ of steps) compared = 0;
  expect(most).toBeLessThan(5000);
});
