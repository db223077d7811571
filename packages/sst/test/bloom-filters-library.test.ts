/** Filters of the library are made and asked with another hash function than its own, which comes to the same. */
import { decodeUtf8, encodeUtf8 } from '@clortho/base';
import library from 'bloom-filters';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { bloomFiltersLibrary } from '../src/bloom-filters-library.ts';
import { elementText } from '../src/collector/column.ts';
import { xxh64Low } from '../src/xxh64.ts';

const bytes = fc.oneof(fc.uint8Array(), fc.uint8Array({ maxLength: 300, size: 'max' }));
const elements = fc.array(fc.oneof(fc.nat(50).map(String), bytes.map(elementText)), { minLength: 1 });
const errorRate = fc.constantFrom(0.4, 0.01);

it('the hash is that of the library, at every length and for any seed', async () => {
  const hashing = new library.Hashing();
  const seed = fc.oneof(fc.maxSafeInteger(), fc.integer()).filter((value) => value !== 0);
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 100, maxLength: 100 }), seed, (all, given) => {
      for (let length = 0; length <= all.length; length += 1) {
        const expected = hashing.serialize(all.slice(0, length).buffer, given);
        expect(xxh64Low(new DataView(all.buffer), length, given)).toBe(expected);
      }
    }),
  );
});

it('a filter has the bytes that the library alone comes to', async () => {
  await fc.assert(
    fc.property(elements, errorRate, (added, rate) => {
      const expected = JSON.stringify(library.BloomFilter.from(added, rate).saveAsJSON());
      expect(decodeUtf8(bloomFiltersLibrary.encode(added, rate))).toBe(expected);
    }),
  );
});

it('a decoded filter answers as that of the library does, also where it errs, whatever its seed', async () => {
  const seed = fc.option(fc.integer({ min: -2, max: 2 }), { nil: undefined });
  await fc.assert(
    fc.property(elements, elements, errorRate, seed, (added, others, rate, given) => {
      const filter = library.BloomFilter.from(added, rate, given);
      const decoded = bloomFiltersLibrary.decode(encodeUtf8(JSON.stringify(filter.saveAsJSON())));
      for (const asked of [...added, ...others]) expect(decoded?.has(asked)).toBe(filter.has(asked));
    }),
  );
});
