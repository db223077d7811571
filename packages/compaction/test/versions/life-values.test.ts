/** Keys with very many operands. */
import { decodeUtf8, encodeUtf8 } from '@clortho/base';
import { MERGE, PUT, type Row } from '@clortho/sst';
import { expect, it } from 'vitest';
import { ArrayCursor } from '../../sim/array-cursor.ts';
import {
  appendOperator,
  collectGroup,
  historyOf,
  type MergeOperator,
  VersionGroup,
} from '../../src/index.ts';

const COUNT = 5000;

it('every version comes to its own value, and each operand is folded twice at most', () => {
  // Two lives: what a put begins in the middle does not rest on what was before.
  const rows = Array.from({ length: COUNT }, (_, at): Row => {
    const isPut = at === 0 || at === 3000;
    return {
      key: encodeUtf8('k'),
      timestamp: at + 1,
      kind: isPut ? PUT : MERGE,
      value: encodeUtf8(`${at % 10}`),
    };
  });
  const group = new VersionGroup();
  const cursor = new ArrayCursor(rows.reverse());
  collectGroup(cursor, group, cursor.seekFirst());
  let folds = 0;
  const operator: MergeOperator = {
    ...appendOperator,
    merge: (older, newer) => {
      folds += 1;
      return appendOperator.merge(older, newer);
    },
  };
  const values = (from: number, to: number): string[] =>
    historyOf(group, from, to, { operator }).map(({ value }) => decodeUtf8(value as Uint8Array));
  const expected = (at: number): string =>
    Array.from({ length: at < 3000 ? at + 1 : at - 2999 }, (_, index) => `${index % 10}`).join('');
  historyOf(group, 0, COUNT + 1, { operator });
  expect(folds, 'before a value is asked for').toBe(0);
  const all = values(0, COUNT + 1);
  expect(all.length).toBe(COUNT);
  for (const [index, value] of all.entries()) {
    if (value !== expected(COUNT - 1 - index))
      expect([index, value]).toEqual([index, expected(COUNT - 1 - index)]);
  }
  expect(folds).toBeLessThan(2 * COUNT);
  expect(values(2999, 3003)).toEqual([3001, 3000, 2999, 2998].map(expected));
});

it('the newest value of a key that grows is not made by way of all older ones', () => {
  const rows = Array.from({ length: COUNT }, (_, at): Row => {
    return { key: encodeUtf8('k'), timestamp: COUNT - at, kind: MERGE, value: new Uint8Array(100) };
  });
  const group = new VersionGroup();
  const cursor = new ArrayCursor(rows);
  collectGroup(cursor, group, cursor.seekFirst());
  let bytes = 0;
  const operator: MergeOperator = {
    ...appendOperator,
    merge: (older, newer) => {
      bytes += older.length + newer.length;
      return appendOperator.merge(older, newer);
    },
  };
  expect(historyOf(group, 0, COUNT + 1, { operator })[0]?.value).toHaveLength(100 * COUNT);
  expect(bytes).toBeLessThan(3 * Math.sqrt(COUNT) * 100 * COUNT);
});
