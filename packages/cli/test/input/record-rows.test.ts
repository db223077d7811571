import { expect, test } from 'vitest';
import { rowOf } from '../../src/input/record-rows.ts';

test('a column that nobody asked for may be nested deeper than the stack', () => {
  const json = `{"id":9007199254740993,"v":1.0,"deep":${'['.repeat(100_000)}${']'.repeat(100_000)}}`;
  const record = { line: 1, fields: JSON.parse(json) as Record<string, unknown>, json };
  expect(rowOf(record, 'id', 'v')).toEqual({ key: '9007199254740993', value: '1' });
});
