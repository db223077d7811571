/** An upload that is not answered is made again under another id, and only that one is named. */
import { virtualClock } from '@clortho/testkit';
import { expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { withTime } from './support/with-time.ts';

const VALUE = noise(1, 50_000);

/** Returns a store whose uploads have taken `usualMs` so far. */
async function newScene(usualMs: number, traits = {}) {
  const [clock, backends] = [virtualClock(), newBackends()];
  const puts = { keys: [] as string[], msOf: (_key: string) => usualMs, underWay: 0 };
  const objects = hookedObjects(backends.objects, async (call, key, signal) => {
    if (call !== 'put') return;
    puts.keys.push(key);
    puts.underWay += 1;
    await clock.sleep(puts.msOf(key), signal).finally(() => (puts.underWay -= 1));
  });
  const options: OpenOptions = {
    ...backends,
    clock,
    compaction: 'manual',
    tuning: { threads: 0, tailEdits: 0 },
  };
  const run = <T>(work: Promise<T>): Promise<T> => withTime(clock, work, usualMs);
  const store = await run(open('memory:', { ...options, objects: { ...objects, ...traits } }));
  for (let commit = 0; commit < 10; commit += 1) await run(store.put('key', VALUE));
  return { clock, store, puts, run, options };
}

it.each<[string, string, (store: Store) => Promise<unknown>]>([
  ['a commit', 'sst/', (store) => store.put('key', VALUE)],
  ['a fold', 'checkpoint/', (store) => store.put('key', VALUE)],
  ['a merge', 'sst/', (store) => store.compact()],
  ['a split', 'checkpoint/', (store) => store.splitShard(0, 'm')],
  ['a snapshot', 'pin/', (store) => store.snapshot()],
])('%s waits two seconds for one', async (_, prefix, work) => {
  const { clock, store, puts, run, options } = await newScene(10);
  let hangs = 1;
  puts.msOf = (key) => (key.startsWith(prefix) && hangs-- > 0 ? 30_000 : 10);
  const beganMs = clock.monotonic();
  await run(work(store));
  expect(Math.floor((clock.monotonic() - beganMs) / 1000)).toBe(2);
  expect(puts.underWay).toBe(0);
  expect(new Set(puts.keys).size).toBe(puts.keys.length);
  await using other = await open('memory:', options);
  expect(await other.get('key')).toEqual(VALUE);
  expect((await run(other.verify())).findings).toEqual([]);
  await run(store.close());
});

it.each([
  ['on a line where the others take half as long', 3000, {}],
  ['to a disk', 10, { isLocal: true }],
  ['of bytes that are used again', 10, { releasesBytes: true }],
])('a slow one is made once: %s', async (_, usualMs, traits) => {
  const { store, puts, run } = await newScene(usualMs, traits);
  puts.keys = [];
  puts.msOf = () => 6000;
  await run(store.put('key', VALUE));
  expect(puts.keys.filter((key) => key.startsWith('sst/'))).toHaveLength(1);
  await run(store.close());
});
