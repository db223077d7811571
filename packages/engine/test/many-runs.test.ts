/** Reads of a log that has grown old: every window is a run, and may have any key. */
import { type Clock, systemClock } from '@clortho/base';
import { beforeAll, describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store, type StoreEvent } from '../src/index.ts';
import { codeOf, rowsOf, text, versionsOf } from './support/answers.ts';
import { hookedObjects, newBackends, newGate, objectKeys } from './support/backends.ts';
import { inRounds, sumOf } from './support/rounds.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';
import { countTurns } from './support/turns.ts';

const RUNS = 300;
const family = 'log';
const backends = newBackends();
const options: OpenOptions = {
  ...backends,
  time: 'external',
  compaction: 'manual',
  families: { log: { kind: 'log', log: { windowMs: 1 } } },
  tuning: { threads: 0, headFileBytes: 0 },
};

/** Returns the key that only the run of an age has. */
const keyOf = (age: number): string => `m${1000 + age}`;

beforeAll(async () => {
  await using writer = await open('memory:', options);
  for (let age = RUNS - 1; age >= 0; age -= 1) {
    const rows = ['a', keyOf(age), 'z'].map(
      (key) => ({ type: 'put', key, value: `${age}`, family }) as const,
    );
    await writer.write(rows, { timestamp: 1000 * (RUNS - age) });
  }
});

describe('a first get', () => {
  /** Returns a reader whose requests for files are answered in rounds, and how many each round had. */
  async function newReader(more: OpenOptions = {}, failing?: number) {
    const { objects, rounds } = inRounds(backends.objects, failing);
    return { rounds, store: await open('memory:', { ...options, objects, ...more }) };
  }

  it.each([0, 1, 11, 200])(
    'of a key %i runs deep waits seldom, and asks at most twice as often',
    async (age) => {
      const { rounds, store } = await newReader();
      expect(text(await store.get(keyOf(age), { family }))).toBe(`${age}`);
      await store.close();
      // The last request is for a block.
      expect(sumOf(rounds) - 1).toBeLessThanOrEqual(2 * age + 1);
      expect(rounds.length - 1).toBeLessThanOrEqual(2 + Math.log2(age + 1) + age / 32);
      expect(Math.max(...rounds)).toBeLessThanOrEqual(65);
    },
  );

  it('opens none ahead for the files that an earlier one has asked', async () => {
    const { rounds, store } = await newReader();
    await store.get(keyOf(11), { family });
    rounds.length = 0;
    await store.get(keyOf(200), { family, asOf: 1000 * (RUNS - 200) });
    await store.close();
    expect(sumOf(rounds)).toBe(2);
  });

  it('shares the files that may be opened ahead with all others', async () => {
    const { rounds, store } = await newReader();
    const ages = [0, 100, 200];
    await Promise.all(ages.map((age) => store.get(keyOf(age + 90), { family, asOf: 1000 * (RUNS - age) })));
    await store.close();
    expect(Math.max(...rounds)).toBeLessThanOrEqual(64 + ages.length);
  });

  it('opens nothing ahead that could not be kept', async () => {
    const { rounds, store } = await newReader({ tableBytes: 0 });
    await store.get(keyOf(11), { family });
    await store.close();
    expect(Math.max(...rounds)).toBe(1);
  });

  it.each([undefined, new AbortController().signal])(
    'leaves no request behind a store that is closed; who waits for one is told so: %s',
    async (neverAborted) => {
      const signals: (AbortSignal | undefined)[] = [];
      const asked = newGate();
      asked.open();
      // By its name: requests that go through a disk come in any order.
      const openedAhead = (await objectKeys(backends.objects, 'sst/')).at(-3);
      const objects = hookedObjects(backends.objects, async (_, key, signal) => {
        if (key !== openedAhead) return;
        signals.push(signal);
        await asked.wait();
        await systemClock.sleep(10_000, signal);
      });
      // A disk takes its time to close.
      const store = await open('memory:', {
        ...options,
        objects,
        diskCache: { directory: await temporaryDirectory() },
      });
      await store.get(keyOf(1), { family, signal: neverAborted });
      const waiting = codeOf(() => store.get(keyOf(2), { family }));
      await asked.reached;
      await systemClock.sleep(5);
      await store.close();
      expect(signals.map((signal) => signal?.aborted)).toEqual([true]);
      expect(await waiting).toBe('CLORTHO_CLOSED');
    },
  );

  it('is not failed by a file that it does not need', async () => {
    const events: StoreEvent[] = [];
    const { store } = await newReader({ onEvent: (event) => events.push(event) }, 3);
    expect(text(await store.get(keyOf(1), { family }))).toBe('1');
    expect(text(await store.get(keyOf(2), { family }))).toBe('2');
    await store.close();
    expect(events).toEqual([]);
  });
});

describe('the event loop turns beside', () => {
  const oldest = Array.from({ length: 12 }, () => keyOf(RUNS - 1));
  const past = { family, asOf: 1000 * (RUNS - 1) };

  /** Returns a reader with all files in memory, on whose clock each look takes a turn. */
  async function newReader(): Promise<Store> {
    let now = 0;
    const clock: Clock = { ...systemClock, monotonic: () => (now += 5) };
    const store = await open('memory:', { ...options, clock, refreshMs: 1e9 });
    expect(await rowsOf(store.scan({ family }))).toHaveLength(RUNS + 2);
    return store;
  }

  it.each<[string, (store: Store) => Promise<unknown>]>([
    ['a scan for one row', (store) => rowsOf(store.scan({ family, gte: 'm', limit: 1 }))],
    ['… backwards', (store) => rowsOf(store.scan({ family, lt: 'n', limit: 1, reverse: true }))],
    [
      'a get of a few keys',
      (store) =>
        store.getMany(
          oldest.map((key, at) => key + at),
          past,
        ),
    ],
    ['the history of a key in one run', (store) => versionsOf(store.history(keyOf(7), { family }))],
    ['a few gets', (store) => Promise.all(oldest.map((key, at) => store.get(key + at, past)))],
  ])('%s', async (_, read) => {
    await using store = await newReader();
    await systemClock.sleep(1);
    const counter = countTurns();
    await read(store);
    counter.stop();
    expect(counter.turns).toBeGreaterThanOrEqual(5);
  });

  it('a history, whose files are opened some at a time', async () => {
    let [waiting, most] = [0, 0];
    const objects = hookedObjects(backends.objects, async () => {
      most = Math.max(most, ++waiting);
      await systemClock.sleep(1);
      waiting -= 1;
    });
    await using store = await open('memory:', { ...options, objects });
    expect(await versionsOf(store.history('a', { family }))).toHaveLength(RUNS);
    expect(most).toBe(64);
  });

  it('a scan that is given up while it seeks', async () => {
    await using store = await newReader();
    const controller = new AbortController();
    setImmediate(() => controller.abort());
    expect(await codeOf(() => store.scan({ family, signal: controller.signal }))).toBe('CLORTHO_ABORTED');
  });
});
