/** Requests that come at one moment are made in turns. */
import { systemClock } from '@clortho/base';
import { expect, test } from 'vitest';
import { PASSES_PER_TURN, Turnstile } from '../../src/s3/turnstile.ts';
import { bytesOf, failure } from '../fixture.ts';
import { testBucket } from './bucket.ts';

test('a few pass in each turn, in order, and at once again after a turn without any', async () => {
  const turnstile = new Turnstile();
  const passed: number[] = [];
  const pass = async (number: number): Promise<void> => {
    await turnstile.pass();
    passed.push(number);
  };
  const all = Array.from({ length: 2 * PASSES_PER_TURN + 1 }, (_, number) => pass(number));
  await all[0];
  expect(passed).toHaveLength(PASSES_PER_TURN);
  await systemClock.sleep(0);
  all.push(pass(all.length));
  expect(passed).toHaveLength(2 * PASSES_PER_TURN);
  await Promise.all(all);
  expect(passed).toEqual(all.map((_, number) => number));
  await systemClock.sleep(0);
  await systemClock.sleep(0);
  expect(turnstile.pass()).toBeUndefined();
});

test('no turn makes many requests, or tells many callers', async () => {
  const { server, store } = await testBucket();
  await store.put('a', bytesOf('1'));
  const arrived: (() => void)[] = [];
  server.faults.onRequest = () =>
    new Promise((resolve) => {
      if (arrived.push(() => resolve(undefined)) === 40) for (const answer of arrived) answer();
    });
  let told = 0;
  const all = Promise.all(Array.from({ length: 40 }, () => store.get('a').then(() => (told += 1))));
  for (let before = 0; before < 80; ) {
    await systemClock.sleep(0);
    const now = store.counters.gets + told;
    expect(now - before).toBeLessThanOrEqual(2 * PASSES_PER_TURN);
    before = now;
  }
  await all;
});

test('who waits for a turn while the store is closed sends nothing', async () => {
  const { server, store } = await testBucket();
  await store.put('a', bytesOf('1'));
  const all = Promise.allSettled(Array.from({ length: 40 }, () => store.get('a')));
  const last = failure(store.get('a'), 'CLORTHO_CLOSED');
  await store.close();
  await Promise.all([all, last]);
  expect(server.counters.operations.GetObject ?? 0).toBeLessThanOrEqual(PASSES_PER_TURN);
});
