/** Generators draw what they say. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

test('arrays come near their greatest length', async () => {
  const arrays = await fc.sample(fc.array(fc.nat(), { maxLength: 120 }), { numRuns: 200, seed: 1 });
  expect(Math.max(...arrays.map(({ length }) => length))).toBeGreaterThan(100);
});
