import { expect, test } from 'vitest';
import { allEnded } from '../src/all-ended.ts';
import { systemClock } from '../src/clock.ts';

test('the first failure in their order is told once all have ended', async () => {
  let hasEnded = false;
  const slow = async (): Promise<void> => {
    await systemClock.sleep(1);
    hasEnded = true;
  };
  const works = [slow(), Promise.reject(new Error('first')), Promise.reject(new Error('second'))];
  await expect(allEnded(works)).rejects.toThrow('first');
  expect(hasEnded).toBe(true);
});
