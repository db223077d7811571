/** Files with many range deletes: a row is not held against each of them, and opening makes no object of any. */
import { allSteps, compareBytes, encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { compareRangeDeletes, encodeRangeDeletes, RangeDeleteColumns } from '../../src/file/range-deletes.ts';
import { encodeSst, PUT, type RangeDelete, RangeDeleteIndex, type Row, Sst } from '../../src/index.ts';
import { ByteSink } from '../../src/sink.ts';
import { sectionOf } from '../support/section.ts';

const COUNT = 1000;
const keyOf = (index: number): Uint8Array => encodeUtf8(String(index).padStart(6, '0'));
const ranges = Array.from({ length: COUNT }, (_, index) => ({
  start: keyOf(2 * index),
  end: keyOf(2 * index + 1),
  timestamp: 2,
}));
const rows = Array.from(
  { length: 2 * COUNT },
  (_, index): Row => ({ key: keyOf(index), timestamp: 1, kind: PUT, value: keyOf(index) }),
);
const { bytes } = encodeSst(rows, { rangeDeletes: ranges });

afterEach(() => vi.restoreAllMocks());

describe('a file with many range deletes', () => {
  it('is read by one index, which is made when the first row is judged', async () => {
    const sliced = vi.spyOn(RangeDeleteColumns.prototype, 'slice');
    const indexed = vi.spyOn(RangeDeleteIndex, 'of');
    const sst = Sst.openBytes(bytes);
    expect(sliced).not.toHaveBeenCalled();
    const weight = sst.tailWeight - Sst.openBytes(encodeSst(rows).bytes).tailWeight;
    expect(weight).toBeGreaterThanOrEqual(12 * COUNT);
    expect(weight).toBeLessThan(40 * COUNT);

    const found: Uint8Array[] = [];
    for await (const { key } of sst.scan()) found.push(key);
    expect(found).toEqual(ranges.map(({ end }) => end));
    expect(await sst.get(keyOf(500))).toBeUndefined();
    expect(await sst.get(keyOf(500), { asOf: 1 })).toMatchObject({ timestamp: 1 });
    expect(await sst.get(keyOf(501))).toMatchObject({ timestamp: 1 });
    expect([sliced.mock.calls.length, indexed.mock.calls.length]).toEqual([1, 1]);
  });

  it('hands them out so many at a time', () => {
    const sst = Sst.openBytes(bytes);
    const parts = [...sst.rangeDeletesBy(300)];
    expect(parts.map(({ length }) => length)).toEqual([300, 300, 300, 100]);
    expect(parts.flat()).toEqual(ranges);
    expect(sst.rangeDeletes).toEqual(ranges);
    expect([...Sst.openBytes(encodeSst([]).bytes).rangeDeletesBy(300)]).toEqual([]);
  });

  it.each([0, -1, 1.5, Number.NaN])('refuses to hand out %d at a time', (count) => {
    expect(() => [...Sst.openBytes(bytes).rangeDeletesBy(count)]).toThrow(
      expect.objectContaining({ code: 'CLORTHO_INVALID' }),
    );
  });
});

it('columns of range deletes are taken exactly if none is empty and all are in order', async () => {
  const bound = fc.uint8Array({ maxLength: 2, max: 1 });
  const range = fc
    .tuple(bound, bound, fc.integer({ min: -1, max: 1 }))
    .map(([start, end, timestamp]): RangeDelete => ({ start, end, timestamp }));
  await fc.assert(
    fc.property(fc.array(range, { minLength: 1, maxLength: 3 }), (drawn) => {
      // A column of keys cannot hold them otherwise.
      const written = drawn.toSorted((left, right) => compareBytes(left.start, right.start));
      const sink = new ByteSink();
      allSteps(encodeRangeDeletes(sink, written));
      const decode = (): RangeDelete[] => new RangeDeleteColumns(sectionOf(sink.view()), undefined).slice();
      const isValid = written.every(
        (one, at) =>
          compareBytes(one.start, one.end) < 0 && compareRangeDeletes(written[at - 1] ?? one, one) <= 0,
      );
      if (isValid) expect(decode()).toEqual(written);
      else expect(decode).toThrow(expect.objectContaining({ code: 'CLORTHO_CORRUPT' }));
    }),
    { numRuns: 5000 },
  );
});
