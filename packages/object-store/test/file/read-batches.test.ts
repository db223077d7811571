import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { BATCH_READS, READS_ALONE_MAX, ReadBatches } from '../../src/file/read-batches.ts';

/** Has so many reads enter, none of which ends, and returns the numbers of those that were begun so far. */
function enter(batches: ReadBatches, count: number): number[] {
  const begun: number[] = [];
  for (let read = 0; read < count; read += 1)
    if (batches.enter()?.then(() => begun.push(read)) === undefined) begun.push(read);
  return begun;
}

it('few reads are begun at once, more when a batch is full, and the rest when the turn ends', async () => {
  const batches = new ReadBatches();
  const count = READS_ALONE_MAX + BATCH_READS + 3;
  const begun = enter(batches, count);
  expect(begun).toHaveLength(READS_ALONE_MAX);
  await Promise.resolve();
  expect(begun).toHaveLength(READS_ALONE_MAX + BATCH_READS);
  await setImmediate();
  expect(begun).toEqual(Array.from({ length: count }, (_, read) => read));

  const later = enter(batches, 1);
  expect(later).toEqual([]);
  await setImmediate();
  expect(later).toEqual([0]);
});

it('reads that have ended make no other wait', () => {
  const batches = new ReadBatches();
  for (let read = 0; read < 10 * READS_ALONE_MAX; read += 1) {
    expect(batches.enter()).toBeUndefined();
    batches.leave();
  }
});
