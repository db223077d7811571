import { compareBytes, EMPTY_BYTES } from '@clortho/base';
import type { RangeDelete } from '@clortho/sst';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { clipRangeDeletes } from '../../src/index.ts';
import { rangeDeleteFences } from '../../src/merge/range-delete-fences.ts';

function rangeOf(start: number, end: number): RangeDelete {
  return { start: Uint8Array.of(start), end: Uint8Array.of(end), timestamp: 1 };
}

function countsOf(ranges: readonly RangeDelete[], fences: readonly Uint8Array[]): number[] {
  return [EMPTY_BYTES, ...fences].map(
    (lower, at) => clipRangeDeletes(ranges, { lower, upper: fences[at] }).length,
  );
}

it('cuts ranges that lie apart into files of the size', () => {
  const ranges = Array.from({ length: 25 }, (_, at) => rangeOf(at, at + 1)).reverse();
  expect(countsOf(ranges, rangeDeleteFences(ranges, 660))).toEqual([10, 10, 5]);
  expect(rangeDeleteFences(ranges, 25 * 66)).toEqual([]);
});

it('leaves no file empty, and at most doubles the ranges, however they overlap', async () => {
  const range = fc
    .tuple(fc.nat(100), fc.oneof(fc.nat(2), fc.nat(100)))
    .map(([start, more]) => rangeOf(start, start + 1 + more));
  await fc.assert(
    fc.property(
      fc.array(range, { minLength: 1, maxLength: 200, size: 'max' }),
      fc.integer({ min: 1, max: 2000 }),
      (ranges, fileBytes) => {
        const fences = rangeDeleteFences(ranges, fileBytes);
        expect(fences).toEqual(fences.toSorted(compareBytes));
        const counts = countsOf(ranges, fences);
        expect(counts).not.toContain(0);
        expect(counts.reduce((sum, count) => sum + count)).toBeLessThanOrEqual(2 * ranges.length);
      },
    ),
  );
});

it('makes no long key the bound of many short ranges', () => {
  const long = (first: number): Uint8Array => new Uint8Array(60_000).fill(first);
  const ranges = Array.from({ length: 20 }, (_, at) => ({
    start: long(at + 1),
    end: long(at + 2),
    timestamp: 1,
  }));
  expect(rangeDeleteFences(ranges, 1_000_000)).toHaveLength(2);
  const around = Array.from({ length: 100 }, () => rangeOf(0, 255));
  expect(rangeDeleteFences([...ranges, ...around], 1_000_000)).toEqual([]);
});

it('makes few files, however small they are to be', () => {
  const ranges = Array.from({ length: 240 }, (_, at) => rangeOf(at, at + 1));
  expect(rangeDeleteFences(ranges, 1)).toHaveLength(15);
});
