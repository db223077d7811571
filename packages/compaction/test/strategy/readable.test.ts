import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { isReadable } from '../../src/index.ts';

it('a span below the horizon is readable if it holds a pin, of few or many in any order', async () => {
  const time = fc.nat(100);
  const property = fc.property(
    fc.array(time, { maxLength: 30, size: 'max' }),
    time,
    fc.nat(5),
    (pins, start, length) => {
      const holdsOne = pins.some((pin) => pin >= start && pin < start + length);
      expect(isReadable({ horizon: 1000, pins }, start, start + length)).toBe(holdsOne);
    },
  );
  await fc.assert(property, { numRuns: 1000 });
});
