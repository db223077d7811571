import { expect, it } from 'vitest';
import { eachInSteps } from '../src/index.ts';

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
