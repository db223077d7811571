import { getEventListeners } from 'node:events';
import { expect, test } from 'vitest';
import { Flight } from '../src/index.ts';

const ABORTED = { code: 'CLORTHO_ABORTED' };

/** Returns work that ends when it is told to, or fails when its signal aborts. */
function newFlight(mayLeave: boolean): {
  flight: Flight<string>;
  signal: AbortSignal | undefined;
  end: () => void;
} {
  let signal: AbortSignal | undefined;
  let end = (): void => undefined;
  const flight = new Flight<string>(
    mayLeave,
    (given) =>
      new Promise((resolve, reject) => {
        signal = given;
        end = () => resolve('done');
        given?.addEventListener('abort', () => reject(new Error('stopped')));
      }),
  );
  return { flight, signal, end };
}

test('work is aborted when the last who waits gives up, and no sooner', async () => {
  const { flight, signal } = newFlight(true);
  const [first, second] = [new AbortController(), new AbortController()];
  const waits = [flight.join(first.signal), flight.join(second.signal)];
  first.abort();
  await expect(waits[0]).rejects.toMatchObject(ABORTED);
  expect([signal?.aborted, flight.isAbandoned, flight.callers]).toEqual([false, false, 1]);
  second.abort('why');
  await expect(waits[1]).rejects.toMatchObject(ABORTED);
  expect([signal?.reason, flight.isAbandoned]).toEqual(['why', true]);
});

test('whoever has no signal keeps it going', async () => {
  const { flight, end } = newFlight(true);
  const stop = new AbortController();
  const [left, staying] = [flight.join(stop.signal), flight.join(undefined)];
  stop.abort();
  await expect(left).rejects.toMatchObject(ABORTED);
  end();
  expect(await staying).toBe('done');
});

test('whoever has given up before does not end it for those who join next', async () => {
  const { flight, end } = newFlight(true);
  await expect(flight.join(AbortSignal.abort())).rejects.toMatchObject(ABORTED);
  const { signal } = new AbortController();
  const waiting = flight.join(signal);
  end();
  expect(await waiting).toBe('done');
  await new Promise(setImmediate);
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

test('work that nobody may leave has no signal', () => {
  expect(newFlight(false).signal).toBeUndefined();
});

test('who joins after the end is told of it, as those before were', async () => {
  const { flight, end } = newFlight(true);
  const { signal } = new AbortController();
  const first = flight.join(signal);
  end();
  expect([await first, await flight.join(signal)]).toEqual(['done', 'done']);
});
