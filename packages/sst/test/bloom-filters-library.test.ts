/** Filters of the library are asked without it. */
import { encodeUtf8 } from '@clortho/base';
import library from 'bloom-filters';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bloomFiltersLibrary } from '../src/bloom-filters-library.ts';

it('a decoded filter answers as that of the library does, also where it errs, whatever its seed', () => {
  const element = fc.oneof(
    fc.nat(50).map(String),
    fc.string(),
    fc.string({ minLength: 250, maxLength: 260 }),
  );
  const elements = fc.array(element, { minLength: 1, maxLength: 20 });
  const [errorRate, seed] = [fc.constantFrom(0.4, 0.01), fc.option(fc.nat(3), { nil: undefined })];
  fc.assert(
    fc.property(elements, elements, errorRate, seed, (added, others, rate, given) => {
      const filter = library.BloomFilter.from(added, rate, given);
      const decoded = bloomFiltersLibrary.decode(encodeUtf8(JSON.stringify(filter.saveAsJSON())));
      for (const asked of [...added, ...others]) expect(decoded?.has(asked)).toBe(filter.has(asked));
    }),
  );
});
