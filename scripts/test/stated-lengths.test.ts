/** Generators draw what they say. */
import fc from 'fast-check';
import { expect, test } from 'vitest';

test('arrays come near their greatest length', () => {
  const arrays = fc.sample(fc.array(fc.nat(), { maxLength: 120 }), { numRuns: 200, seed: 1 });
  expect(Math.max(...arrays.map(({ length }) => length))).toBeGreaterThan(100);
});
