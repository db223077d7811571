/** More requests than places: who waits for whom, and what waiting costs. */
import { expect, test } from 'vitest';
import { bytesOf, failure } from '../fixture.ts';
import { failFirst, testBucket } from './bucket.ts';

const MANY = 40;

test.each(['GetObject', 'PutObject'])(
  'a request of the other kind does not wait behind many %s',
  async (many) => {
    const { server, store } = await testBucket({ concurrency: 2 });
    await store.put('k', bytesOf('v'));
    const order: string[] = [];
    server.faults.onRequest = ({ operation }) => {
      order.push(operation);
      return undefined;
    };
    const call = (isGet: boolean): Promise<unknown> =>
      isGet ? store.get('k') : store.put('k', bytesOf('v'));
    await Promise.all([
      ...Array.from({ length: MANY }, () => call(many === 'GetObject')),
      call(many !== 'GetObject'),
    ]);
    expect(order.findIndex((operation) => operation !== many)).toBeLessThan(MANY / 4);
  },
);

test('a get of a lane does not wait behind the others', async () => {
  const { store } = await testBucket({ concurrency: 2 });
  await store.put('k', bytesOf('v'));
  const many = Array.from({ length: MANY }, () => store.get('k'));
  await store.get('k', { lane: 'index' });
  expect(store.counters.gets).toBeLessThan(MANY / 4);
  await Promise.all(many);
});

test('a request that has waited long for a place is repeated like any other', async () => {
  const retry = { attemptsMax: 10, delayMs: 1, delayMsMax: 1, elapsedMsMax: 1000 };
  const { server, store, clock } = await testBucket({ concurrency: 1, retry });
  await store.put('k', bytesOf('v'));
  const error = { kind: 'error', status: 500, code: 'InternalError' } as const;
  failFirst(server, 'GetObject', [undefined, error, undefined, error]);
  const { onRequest } = server.faults;
  // Those that succeed take their time.
  server.faults.onRequest = async (subject) => {
    const fault = await onRequest?.(subject);
    if (fault === undefined) await clock.sleep(900);
    return fault;
  };
  const all = await Promise.all([store.get('k'), store.get('k'), store.get('k')]);
  expect(all).toEqual([bytesOf('v'), bytesOf('v'), bytesOf('v')]);
});

test('in an outage the waits of repetitions count', async () => {
  const retry = { attemptsMax: 10, delayMs: 1, delayMsMax: 1, elapsedMsMax: 1000 };
  const { server, store, clock } = await testBucket({ concurrency: 1, retry });
  server.faults.onRequest = async () => {
    await clock.sleep(100);
    return { kind: 'error', status: 500, code: 'InternalError' };
  };
  await Promise.all(Array.from({ length: 10 }, () => failure(store.get('k'), 'CLORTHO_UNAVAILABLE')));
  expect(store.counters.gets).toBeLessThan(50);
});
