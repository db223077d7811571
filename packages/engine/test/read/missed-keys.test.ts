import { seededRandom } from '@clortho/base';
import { expect, it } from 'vitest';
import { MissedKeys } from '../../src/read/missed-keys.ts';

it('a key is known the second time in a row, and never the first', () => {
  const random = seededRandom(1);
  const missed = new MissedKeys(1 << 16);
  for (let round = 0; round < 10_000; round += 1) {
    const [low, high] = [random.uint32(), random.uint32()];
    expect([missed.knocks(low, high), missed.knocks(low | 0, high | 0)]).toEqual([false, true]);
  }
});

it.each([2, 3, 4, 8])('%i keys that share a place and come in turns are all let in', (count) => {
  const missed = new MissedKeys(1 << 16);
  let waiting = Array.from({ length: count }, (_, key) => key + 1);
  for (let round = 0; round < 100; round += 1) waiting = waiting.filter((key) => !missed.knocks(7, key));
  expect(waiting).toEqual([]);
});
