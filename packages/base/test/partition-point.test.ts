import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { partitionPoint } from '../src/partition-point.ts';

test('counts the items below a bound, however many are equal to it', async () => {
  await fc.assert(
    fc.property(fc.array(fc.nat(9), { maxLength: 40 }), fc.nat(10), (items, bound) => {
      const isBelow = (item: number): boolean => item < bound;
      const sorted = items.toSorted((left, right) => left - right);
      expect(partitionPoint(sorted, isBelow)).toBe(items.filter(isBelow).length);
    }),
  );
});
