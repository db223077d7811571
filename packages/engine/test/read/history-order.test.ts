import type { FileEntry } from '@clortho/manifest';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { orderOf } from '../../src/read/history-order.ts';

it('the files that end after a time are those that a filter finds, in its order', async () => {
  const times = fc.array(fc.nat(30), { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(times, times, (ends, asked) => {
      const history = ends.map((maxEndTimestamp, at) => ({ id: `${at}`, maxEndTimestamp }) as FileEntry);
      for (const timestamp of asked) {
        const later = history.filter((file) => file.maxEndTimestamp > timestamp);
        expect(orderOf(history).endingAfter(timestamp)).toEqual(later);
      }
    }),
  );
});

it('a question about the recent past looks at few of many files', () => {
  let looks = 0;
  const fileOf = (end: number) => ({
    get maxEndTimestamp() {
      looks += 1;
      return end;
    },
  });
  const history = Array.from({ length: 5000 }, (_, at) => fileOf((at * 7) % 5000) as FileEntry);
  orderOf(history);
  looks = 0;
  expect(orderOf(history).endingAfter(4990)).toHaveLength(9);
  expect(looks).toBeLessThan(20);
});
