import { type Clock, systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { expect, test, vi } from 'vitest';
import { type HedgedSend, type HedgeOptions, hedge } from '../../src/hedge.ts';
import type { ObjectCounters } from '../../src/index.ts';
import { bytesOf, failure } from '../fixture.ts';
import { testBucket } from './bucket.ts';

const zero = (): ObjectCounters => ({
  puts: 0,
  gets: 0,
  heads: 0,
  deletes: 0,
  lists: 0,
  bytesPut: 0,
  bytesGot: 0,
});

/** A request that takes so long once it is sent. */
function taking(clock: Clock, ms: number, queuedMs = 0): HedgedSend<void> {
  return async (signal, first) => {
    if (queuedMs > 0) await clock.sleep(queuedMs, signal);
    first?.onSend();
    await clock.sleep(ms, signal);
  };
}

/** A hedge that has seen `warm` requests of 10 to 29 ms each. */
async function warmHedge(warm: number, options: HedgeOptions = {}) {
  const clock = virtualClock();
  const counters = zero();
  const hedged = hedge(options, clock, counters);
  for (let index = 0; index < warm; index += 1) {
    const run = hedged.run(undefined, taking(clock, 10 + (index % 20)));
    await clock.advance(40);
    await run;
  }
  counters.hedges = 0;
  counters.hedgesWon = 0;
  return { clock, counters, hedged };
}

/** A request that the test answers. */
function held() {
  const calls: { signal: AbortSignal; answer: (value: string) => void; fail: (error: Error) => void }[] = [];
  const send: HedgedSend<string> = (signal, first) =>
    new Promise((resolve, reject) => {
      first?.onSend();
      calls.push({ signal, answer: resolve, fail: reject });
      signal.addEventListener('abort', () => reject(new Error('aborted')));
    });
  return { calls, send };
}

test('a request that takes longer than most is sent again, and the loser is aborted', async () => {
  const { clock, counters, hedged } = await warmHedge(100);
  const { calls, send } = held();
  const run = hedged.run(undefined, send);
  await clock.advance(26);
  expect(calls.length).toBe(1);
  await clock.advance(4);
  expect(calls.length).toBe(2);
  calls[1]?.answer('second');
  expect(await run).toBe('second');
  expect(calls[0]?.signal.aborted).toBe(true);
  expect(counters).toMatchObject({ hedges: 1, hedgesWon: 1 });
  expect(clock.pending).toBe(0);
});

test('the first request may still win, and one that is quick leaves nothing behind', async () => {
  const { clock, counters, hedged } = await warmHedge(100);
  const { calls, send } = held();
  const run = hedged.run(undefined, send);
  await clock.advance(50);
  calls[0]?.answer('first');
  expect(await run).toBe('first');
  expect(calls[1]?.signal.aborted).toBe(true);
  expect(counters).toMatchObject({ hedges: 1, hedgesWon: 0 });
  await hedged.run(undefined, () => Promise.resolve('quick'));
  expect([clock.pending, counters.hedges]).toEqual([0, 1]);
});

test('no request is hedged before it is known how long they take', async () => {
  const { clock, hedged } = await warmHedge(15);
  const { calls, send } = held();
  const run = hedged.run(undefined, send);
  await clock.advance(10_000);
  expect(calls.length).toBe(1);
  calls[0]?.answer('first');
  await run;
});

test('a failure is reported at once; once there is a second request, only if that fails too', async () => {
  const { clock, hedged } = await warmHedge(100);
  const early = held();
  const failing = expect(hedged.run(undefined, early.send)).rejects.toThrow('no such key');
  early.calls[0]?.fail(new Error('no such key'));
  await failing;
  expect(clock.pending).toBe(0);

  const late = held();
  const saved = hedged.run(undefined, late.send);
  await clock.advance(50);
  late.calls[0]?.fail(new Error('reset'));
  late.calls[1]?.answer('second');
  expect(await saved).toBe('second');

  const both = held();
  const lost = expect(hedged.run(undefined, both.send)).rejects.toThrow('the first error');
  await clock.advance(50);
  both.calls[1]?.fail(new Error('the second error'));
  both.calls[0]?.fail(new Error('the first error'));
  await lost;
});

test('a request that is repeated anyway is not hedged', async () => {
  const { clock, counters, hedged } = await warmHedge(100);
  const run = hedged.run(undefined, async (_signal, first) => {
    first?.onSend();
    first?.onRepeat();
    await clock.sleep(1000);
  });
  await clock.advance(1000);
  await run;
  expect(counters.hedges).toBe(0);
});

test('when everything is slow, hedges stay a tenth of the requests', async () => {
  const { clock, counters, hedged } = await warmHedge(100);
  const runs = Array.from({ length: 400 }, () => hedged.run(undefined, taking(clock, 5000)));
  await clock.advance(5100);
  await Promise.all(runs);
  expect(counters.hedges).toBeGreaterThan(0);
  expect(counters.hedges).toBeLessThanOrEqual(50);
});

test('requests that were slow for a while do not put off the hedges of long afterwards', async () => {
  const { clock, hedged } = await warmHedge(100);
  for (const ms of [5000, 20])
    for (let index = 0; index < 16; index += 1) {
      const run = hedged.run(undefined, taking(clock, ms));
      await clock.advance(ms);
      await run;
    }
  const { calls, send } = held();
  const run = hedged.run(undefined, send);
  await clock.advance(79);
  expect(calls.length).toBe(1);
  await clock.advance(2);
  calls[1]?.answer('second');
  expect(await run).toBe('second');
});

test('the time in a queue is no reason for a hedge, now or later, nor against one', async () => {
  const { clock, counters, hedged } = await warmHedge(100);
  const burst = Array.from({ length: 300 }, () => hedged.run(undefined, taking(clock, 20, 5000)));
  await clock.advance(5020);
  await Promise.all(burst);
  expect(counters.hedges).toBe(0);
  const slow = hedged.run(undefined, taking(clock, 100));
  await clock.advance(200);
  await slow;
  expect(counters.hedges).toBe(1);
});

test('a request that fails before it is sent is not waited for', async () => {
  const { clock, hedged } = await warmHedge(100);
  await expect(hedged.run(undefined, () => Promise.reject(new Error('closed')))).rejects.toThrow('closed');
  expect(clock.pending).toBe(0);
});

test('a large request is compared with large ones', async () => {
  const { clock, counters, hedged } = await warmHedge(100);
  for (const ms of [...Array.from({ length: 30 }, (_, at) => 110 - at), 500]) {
    expect(counters.hedges).toBe(0);
    const run = hedged.run(undefined, taking(clock, ms), 4_000_000);
    await clock.advance(1000);
    await run;
  }
  expect(counters.hedges).toBe(1);
});

test('an abort ends both requests', async () => {
  const { clock, hedged } = await warmHedge(100);
  const { calls, send } = held();
  const abort = new AbortController();
  const run = expect(hedged.run(abort.signal, send)).rejects.toThrow('aborted');
  await clock.advance(50);
  abort.abort();
  await run;
  expect(calls.map(({ signal }) => signal.aborted)).toEqual([true, true]);
});

test('a GET that hangs is answered by its hedge, and given up on the wire', async () => {
  const { server, store } = await testBucket({ clock: systemClock, hedge: { delayMsMin: 100 } });
  await store.put('k', bytesOf('some text'));
  for (let warm = 0; warm < 20; warm += 1) await store.get('k');
  const before = { ...store.counters };
  let hangs = 1;
  server.faults.onRequest = ({ operation }) =>
    operation === 'GetObject' && hangs-- > 0 ? { kind: 'delay', delayMs: 20_000 } : undefined;
  expect(await store.get('k')).toEqual(bytesOf('some text'));
  expect(store.counters).toMatchObject({
    hedges: (before.hedges ?? 0) + 1,
    hedgesWon: (before.hedgesWon ?? 0) + 1,
    gets: before.gets + 2,
    bytesGot: before.bytesGot + 9,
  });
  await vi.waitFor(() => expect(server.counters.abandoned).toBe(1), { timeout: 20_000 });
  await failure(store.get('absent'), 'CLORTHO_NOT_FOUND');
});

test('a hedge does not wait behind the GETs that came later', async () => {
  const { server, store } = await testBucket({ clock: systemClock, concurrency: 2, hedge: { quantile: 0 } });
  await Promise.all(['slow', 'other'].map((key) => store.put(key, bytesOf('v'))));
  // None of the first 16 GETs of a size is hedged, so however slow these are, they leave a budget of three.
  for (const range of [{ length: 1 }, {}])
    for (let warm = 0; warm < 16; warm += 1) await store.get('other', range);
  const keys: string[] = [];
  server.faults.onRequest = ({ key }) => {
    const hangs = key === 'slow' && !keys.includes(key);
    keys.push(key);
    return { kind: 'delay', delayMs: hangs ? 20_000 : 10 };
  };
  await Promise.all([store.get('slow'), ...Array.from({ length: 100 }, () => store.get('other'))]);
  expect(keys.lastIndexOf('slow')).toBeLessThan(50);
});

test('a large GET is not hedged by what small ones took', async () => {
  const { server, store } = await testBucket({ clock: systemClock, hedge: {} });
  await store.put('k', new Uint8Array(1_000_000));
  for (let warm = 0; warm < 20; warm += 1) await store.get('k', { length: 10 });
  const { gets } = store.counters;
  server.faults.onRequest = () => ({ kind: 'delay', delayMs: 300 });
  await store.get('k', { length: 1_000_000 });
  expect(store.counters.gets).toBe(gets + 1);
});

test('without the option no GET is sent twice', async () => {
  const { server, store } = await testBucket({ clock: systemClock });
  await store.put('k', bytesOf('v'));
  for (let warm = 0; warm < 20; warm += 1) await store.get('k');
  server.faults.onRequest = () => ({ kind: 'delay', delayMs: 300 });
  await store.get('k');
  expect(server.counters.operations.GetObject).toBe(21);
  expect(store.counters.hedges ?? 0).toBe(0);
});
