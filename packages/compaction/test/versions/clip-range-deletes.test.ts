import { encodeUtf8 } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { clipRangeDeletes } from '../../src/index.ts';

describe('clipRangeDeletes', () => {
  it('keeps what lies in the range, half-open', () => {
    const [a, b, c, d] = ['a', 'b', 'c', 'd'].map((text) => encodeUtf8(text)) as [
      Uint8Array,
      Uint8Array,
      Uint8Array,
      Uint8Array,
    ];
    const whole = { start: a, end: d, timestamp: 1 };
    expect(clipRangeDeletes([whole], { lower: b, upper: c })).toEqual([{ start: b, end: c, timestamp: 1 }]);
    expect(clipRangeDeletes([whole], { lower: d, upper: undefined })).toEqual([]);
    expect(clipRangeDeletes([{ ...whole, start: c }], { lower: a, upper: c })).toEqual([]);
  });
});
