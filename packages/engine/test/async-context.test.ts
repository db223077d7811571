/** For whose request tracers and loggers take what a store asks of its backends. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { hookedObjects, hookedRegisters, newBackends } from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const CALL_MS = 10;

/** Opens a store within a request. `owners` hears in which one a backend is called, which then takes some time. */
async function newService(options: OpenOptions) {
  const clock = virtualClock();
  const requests = new AsyncLocalStorage<{ name: string }>();
  const owners = new Set<string>();
  const note = (): Promise<void> => {
    owners.add(requests.getStore()?.name ?? 'nobody');
    return clock.sleep(CALL_MS);
  };
  const begin = <T>(name: string, work: () => Promise<T>): Promise<T> => {
    const request = { name };
    return requests.run(request, work).finally(() => {
      request.name = `${name}, which has ended`;
    });
  };
  const serve = <T>(name: string, work: () => Promise<T>): Promise<T> => withTime(clock, begin(name, work));
  const backends = newBackends();
  // A checkpoint is written right after the commit that has made it due, and counts as its part.
  const objects = hookedObjects(backends.objects, (_, key) => key.startsWith('checkpoint/') || note());
  const registers = hookedRegisters(backends.registers, (_, __, when) => when === 'before' && note());
  const store = await serve('open', () => open('memory:', { objects, registers, clock, ...options }));
  owners.clear();
  return { clock, owners, begin, serve, store };
}

it.each<[string, (store: Store) => Promise<unknown>, string[]]>([
  ['commit', (store) => store.put('key', 'value'), ['a', 'b', 'f']],
  ['refresh', (store) => store.get('key', { atLeast: 'latest' }), ['a', 'b', 'd', 'f']],
])('a %s belongs to the first who waits for it, though there is never a pause', async (_, call, firsts) => {
  const { clock, owners, begin, serve, store } = await newService({ compaction: 'manual' });
  const calls: Promise<unknown>[] = [];
  for (const name of 'abcdefg') {
    calls.push(begin(name, () => call(store)));
    await clock.advance(0.45 * CALL_MS);
  }
  await withTime(clock, Promise.all(calls));
  expect([...owners]).toEqual(firsts);
  await serve('close', () => store.close());
});

it('refreshes and renewals of snapshots belong to nobody', async () => {
  const { clock, owners, serve, store } = await newService({});
  await serve('snapshot', () => store.snapshot());
  for (let second = 0; second < 60; second += 1) await clock.advance(1000);
  expect([...owners]).toEqual(['snapshot', 'nobody']);
  await serve('close', () => store.close());
});

it('so does a merge that a commit has made due', async () => {
  const { clock, owners, serve, store } = await newService({ refreshMs: 60_000 });
  await clock.advance(1000);
  for (let row = 0; row < 8; row += 1) await serve('put', () => store.put('key', new Uint8Array(1000)));
  await clock.advance(10 * CALL_MS);
  expect((await store.stats()).compaction.jobs).toBeGreaterThan(0);
  expect([...owners]).toEqual(['put', 'nobody']);
  await serve('close', () => store.close());
});
