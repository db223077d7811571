/** How files that are forgotten leave the cache on disk. */
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { ForgottenFiles } from '../../src/cache/forgotten-files.ts';

/** Returns files that take a millisecond each to be removed, and which of them were begun. */
function scene(goesOn = true) {
  const [clock, removed] = [virtualClock(), [] as number[]];
  const files = new ForgottenFiles(clock, async ({ id }) => {
    removed.push(Number(id));
    await clock.sleep(1);
    return goesOn;
  });
  let next = 0;
  const add = (length: number): void =>
    files.add(Array.from({ length }, () => ({ id: `${next++}`, bytes: 100 })));
  return { clock, removed, files, add };
}

it('each after a while, a few at a time', async () => {
  const { clock, removed, add } = scene();
  add(10);
  await clock.advance(1000);
  add(1);
  const counts: number[] = [];
  for (const ms of [1499, 1, 1, 998, 1]) counts.push(await clock.advance(ms).then(() => removed.length));
  expect(counts).toEqual([0, 4, 8, 10, 11]);
});

it('of very many the last ones', async () => {
  const { clock, removed, add } = scene();
  add(17_000);
  await clock.advance(2500);
  expect(removed[0]).toBe(17_000 - 16_384);
});

it('no more of them once that is of no use', async () => {
  const { clock, removed, add } = scene(false);
  add(100);
  await clock.advance(10_000);
  expect(removed).toHaveLength(4);
});

it('at once when the store closes, the last ones first', async () => {
  const { clock, removed, files, add } = scene();
  add(5);
  await Promise.all([files.close(), clock.advance(2)]);
  expect(removed).toEqual([4, 3, 2, 1, 0]);
});
