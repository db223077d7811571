import { virtualClock } from '@clortho/testkit';
import { expect, test } from 'vitest';
import { endStragglers } from '../../src/s3/stragglers.ts';
import { bytesOf } from '../fixture.ts';
import { testBucket } from './bucket.ts';

test('a GET that is never answered is repeated long before its time-out', async () => {
  const { server, store } = await testBucket();
  await store.put('old', bytesOf('old'));
  let unanswered = 1;
  server.faults.onRequest = () => (unanswered-- > 0 ? new Promise<never>(() => undefined) : undefined);
  const signal = AbortSignal.timeout(25_000);
  expect(await store.get('old', { signal })).toEqual(bytesOf('old'));
}, 60_000);

test('requests get all their time while others are slow, or where they may need it', async () => {
  const clock = virtualClock();
  const handler = {
    async handle({ ms }: { method: string; ms: number }, options?: { requestTimeout: number }) {
      await clock.advance(ms);
      return options?.requestTimeout;
    },
  };
  endStragglers(handler as never, 30_000, clock);
  expect(await handler.handle({ method: 'POST', ms: 1 })).toBeUndefined();
  expect(await handler.handle({ method: 'PUT', ms: 1 })).toBeUndefined();
  expect(await handler.handle({ method: 'GET', ms: 5999 })).toBe(6000);
  for (let request = 0; request < 10; request += 1)
    expect(await handler.handle({ method: 'GET', ms: 10_000 })).toBeUndefined();
  await clock.advance(30_000);
  expect(await handler.handle({ method: 'GET', ms: 1 })).toBeUndefined();
  expect(await handler.handle({ method: 'GET', ms: 1 })).toBe(6000);
});
