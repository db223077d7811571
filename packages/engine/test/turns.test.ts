/** Reads that memory answers, one after the other without end: everything else gets its turn. */
import { randomBytes } from 'node:crypto';
import { type Clock, systemClock } from '@clortho/base';
import { appendOperator } from '@clortho/compaction';
import { describe, expect, it } from 'vitest';
import { open, type Scan, type Store } from '../src/index.ts';
import { Turns } from '../src/read/turns.ts';
import { codeOf, text } from './support/answers.ts';
import { hookedRegisters, newBackends, newGate } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { countTurns } from './support/turns.ts';

const TURN_MS_MAX = 5000;

const keyOf = (row: number): string => `key/${String(row).padStart(6, '0')}`;

/** Returns a clock on which so many milliseconds pass whenever it is read. */
function hastyClock(stepMs = 0.4): Clock {
  let now = 0;
  return { ...systemClock, monotonic: () => (now += stepMs) };
}

/** Returns how often the event loop turns during some work, which begins with a turn of its own. */
async function turnsOf(work: () => Promise<unknown>): Promise<number> {
  await systemClock.sleep(1);
  const counter = countTurns();
  await work();
  counter.stop();
  return counter.turns;
}

async function newStore(clock: Clock = systemClock): Promise<Store> {
  const store = await open('memory:', { clock, compaction: 'manual', tuning: { threads: 0 } });
  await store.write(
    Array.from({ length: 20_000 }, (_, row) => ({ type: 'put', key: keyOf(row), value: `${row}` })),
  );
  await count(store.scan());
  return store;
}

async function count(rows: Scan | AsyncIterable<unknown>): Promise<number> {
  let length = 0;
  for await (const _ of rows) length += 1;
  return length;
}

/** Reads again and again until a timer has fired; tells whether it did. */
async function leavesTurns(read: () => Promise<unknown>): Promise<boolean> {
  let hasFired = false;
  const timer = setTimeout(() => {
    hasFired = true;
  }, 5);
  const end = performance.now() + TURN_MS_MAX;
  while (!hasFired && performance.now() < end) await read();
  clearTimeout(timer);
  return hasFired;
}

describe('the event loop turns beside', () => {
  const range = { gte: keyOf(100), limit: 50 };
  const prune = { mayMatch: () => true, where: () => true };
  const many = Array.from({ length: 2000 }, (_, row) => keyOf(row));
  const reads: Readonly<Record<string, (store: Store) => Promise<unknown>>> = {
    gets: (store) => store.get(keyOf(7)),
    'gets of several keys': (store) => store.getMany([keyOf(7), keyOf(8)]),
    'gets of many keys': (store) => store.getMany(many),
    'short scans': (store) => count(store.scan(range)),
    'short scans back': (store) => count(store.scan({ ...range, reverse: true })),
    'short scans that are pruned': (store) => count(store.scan({ ...range, prune })),
    'scans of nothing': (store) => count(store.scan({ prefix: 'other' })),
    'long scans': (store) => count(store.scan()),
    chunks: (store) => count(store.scan(range).chunks()),
    histories: (store) => count(store.history(keyOf(7))),
    'gets of no key': (store) => store.getMany([]),
    'scans of no row': (store) => count(store.scan({ limit: 0 })),
    'transactions that do nothing': (store) => store.transact(() => undefined),
  };
  for (const [name, read] of Object.entries(reads)) {
    it(name, async () => {
      const store = await newStore();
      expect(await leavesTurns(() => read(store))).toBe(true);
      await store.close();
    });
  }

  it('many scans at the same time, of which only a few go on in each turn', async () => {
    const store = await newStore(hastyClock());
    const counter = countTurns();
    await Promise.all(Array.from({ length: 100 }, () => count(store.scan({ limit: 40 }))));
    counter.stop();
    expect(counter.turns).toBeGreaterThan(25);
    await store.close();
  });

  it.each(['in memory', 'that wait for one file'])('many histories %s, a few in each turn', async (where) => {
    let now = 0;
    const clock = { ...systemClock, monotonic: () => now };
    const merge = (older: Uint8Array, newer: Uint8Array): Uint8Array => {
      now += 0.5;
      return appendOperator.merge(older, newer);
    };
    const families = { default: { merge: { name: 'slow', version: 1, merge } } };
    const options = { ...newBackends(), clock, families, compaction: 'manual' } as const;
    await using writer = await open('memory:', options);
    const value = noise(1, 200_000);
    for (let run = 0; run < 2; run += 1) await writer.write([{ type: 'merge', key: 'key', value }]);
    await using reader = await open('memory:', options);
    const store = where === 'in memory' ? writer : reader;
    const histories = () => Array.from({ length: 200 }, () => count(store.history('key')));
    expect(await turnsOf(() => Promise.all(histories()))).toBeGreaterThan(40);
  });

  const counters = Array.from({ length: 200 }, (_, row) => keyOf(row));
  const oneByOne = async (store: Store): Promise<void> => {
    for (const key of counters) await store.get(key);
  };
  it.each<[string, 'cached' | 'cold', (store: Store) => Promise<unknown>, number]>([
    ['a scan', 'cached', (store) => count(store.scan()), 120],
    ['gets', 'cached', oneByOne, 10],
    ['gets at the same time', 'cold', (store) => Promise.all(counters.map((key) => store.get(key))), 10],
    ['a getMany', 'cached', (store) => store.getMany(counters), 10],
    ['a getMany', 'cold', (store) => store.getMany(counters), 10],
  ])('%s of keys with many operands, %s', async (_, where, read, keysMax) => {
    const operands = 50;
    let now = 0;
    const merge = (older: Uint8Array): Uint8Array => {
      now += 1 / operands;
      return older.slice();
    };
    const options = {
      ...newBackends(),
      clock: { ...systemClock, monotonic: () => now },
      families: { default: { merge: { name: 'slow', version: 1, merge } } },
      compaction: 'manual',
      refreshMs: 1e9,
      tuning: { blockBytes: 256 },
    } as const;
    await using writer = await open('memory:', options);
    for (let run = 0; run < operands; run += 1)
      await writer.write(counters.map((key) => ({ type: 'merge', key, value: 'x' })));
    await using store = await open('memory:', options);
    if (where === 'cached') await store.warm();
    await systemClock.sleep(1);
    // A key takes a millisecond.
    let [last, longest, isOver] = [now, 0, false];
    const look = (): void => {
      [last, longest] = [now, Math.max(longest, now - last)];
      if (!isOver) setImmediate(look);
    };
    const began = now;
    look();
    await read(store);
    isOver = true;
    look();
    expect(now - began).toBeGreaterThan(0.9 * counters.length);
    expect(longest).toBeLessThan(keysMax);
  });

  it.each<[string, (store: Store) => Promise<unknown>]>([
    ['a get', (store) => store.get('key')],
    ['a getMany', (store) => store.getMany(['key', 'other'])],
    ['a history', (store) => count(store.history('key'))],
  ])('%s of operands that are loaded, which does not wait behind later calls', async (_, read) => {
    const families = { default: { merge: 'append' } } as const;
    const options = { ...newBackends(), families, compaction: 'manual', refreshMs: 1e9 } as const;
    await using writer = await open('memory:', { ...options, tuning: { headFileBytes: 0 } });
    for (const value of 'abc') await writer.write([{ type: 'merge', key: 'key', value }]);
    await using store = await open('memory:', { ...options, clock: hastyClock() });
    await systemClock.sleep(1);
    let answered = 0;
    const first = read(store);
    const others = Array.from({ length: 2000 }, async (_, at) => {
      await (at % 2 === 0 ? store.getMany([]) : count(store.scan({ prefix: 'z' })));
      answered += 1;
    });
    await first;
    expect(answered).toBeLessThan(500);
    await Promise.all(others);
  });

  it.each(['the store', 'a snapshot each'])(
    'many scans of %s, whose rows take their time only after they are gathered',
    async (of) => {
      let now = 0;
      const store = await newStore({ ...systemClock, monotonic: () => now });
      const readers = await Promise.all(
        Array.from({ length: 50 }, async () => (of === 'the store' ? store : store.snapshot())),
      );
      const take = async (reader: Pick<Store, 'scan'>): Promise<void> => {
        for await (const _ of reader.scan({ limit: 4000 })) now += 0.001;
      };
      expect(await turnsOf(() => Promise.all(readers.map(take)))).toBeGreaterThan((50 * 4000) / 5000);
      await store.close();
    },
  );

  it('gets, which have all of a turn however many rows scans have taken in it', async () => {
    const store = await newStore({ ...systemClock, monotonic: () => 0 });
    const work = async (): Promise<void> => {
      await count(store.scan());
      for (let row = 0; row < 100; row += 1) await store.get(keyOf(row));
    };
    expect(await turnsOf(work)).toBe(0);
    await store.close();
  });

  it('many scans at the same time, which do not all look at the clock in every turn', async () => {
    const clock = hastyClock();
    const store = await newStore(clock);
    const before = clock.monotonic();
    await Promise.all(Array.from({ length: 1000 }, () => count(store.scan({ limit: 40 }))));
    expect((clock.monotonic() - before) / 0.4).toBeLessThan(10 * 1000);
    await store.close();
  });

  it.each([
    ['a get', 'scans', reads.gets, reads['short scans']],
    ['a scan', 'gets', reads['short scans'], reads.gets],
  ])('%s, which does not wait behind many %s', async (_, __, one, other) => {
    const store = await newStore(hastyClock());
    let answered = 0;
    const others = Array.from({ length: 2000 }, async () => {
      await other?.(store);
      answered += 1;
    });
    await one?.(store);
    expect(answered).toBeLessThan(200);
    await Promise.all(others);
    await store.close();
  });

  it.each<[string, (store: Store) => Promise<unknown>, number]>([
    ['a history', (store) => count(store.history('often')), 40],
    ['a pruned scan', (store) => count(store.scan({ limit: 10, prune })), 10],
  ])('%s, which gets on beside a call that takes all of every turn', async (_, read, turnsMax) => {
    const store = await newStore(hastyClock());
    for (let version = 0; version < 200; version += 1) await store.put('often', `${version}`);
    await store.compact();
    await count(store.scan());
    const busy = store.getMany(Array.from({ length: 100_000 }, () => keyOf(7)));
    expect(await turnsOf(() => read(store))).toBeLessThan(turnsMax);
    await busy;
    await store.close();
  });

  it('many gets at the same time, which go on in their order, a few in each turn', async () => {
    const store = await newStore(hastyClock());
    const counter = countTurns();
    const answered: number[] = [];
    const inTurn = new Map<number, number>();
    await Promise.all(
      many.map(async (key, row) => {
        answered.push(Number(text(await store.get(key))) === row ? row : -1);
        inTurn.set(counter.turns, (inTurn.get(counter.turns) ?? 0) + 1);
      }),
    );
    counter.stop();
    expect(answered).toEqual(many.map((_, row) => row));
    expect(Math.max(...inTurn.values())).toBeLessThan(200);
    await store.close();
  });

  it('gets that are given up while they wait for others, who go on', async () => {
    const store = await newStore(hastyClock());
    const stop = new AbortController();
    const codes = many.map((key, row) =>
      codeOf(() => store.get(key, row % 2 === 0 ? { signal: stop.signal } : {})),
    );
    stop.abort();
    expect((await Promise.all(codes)).slice(-2)).toEqual(['CLORTHO_ABORTED', 'none']);
    await store.close();
  });

  it('a get of some hundred keys that memory answers, but slowly', async () => {
    const store = await newStore(hastyClock());
    await systemClock.sleep(1);
    const counter = countTurns();
    const values = await store.getMany(many.slice(0, 500));
    counter.stop();
    expect(values.map(text)).toEqual(many.slice(0, 500).map((_, row) => `${row}`));
    expect(counter.turns).toBeGreaterThan(2);
    await store.close();
  });

  it('the loads of keys, each in a block of its own', async () => {
    const options = {
      ...newBackends(),
      compaction: 'manual',
      tuning: { threads: 0, blockBytes: 1024 },
    } as const;
    const keys = Array.from({ length: 640 }, (_, row) => keyOf(row));
    const writer = await open('memory:', options);
    await writer.write(keys.map((key) => ({ type: 'put', key, value: randomBytes(2000) })));
    await writer.close();
    const store = await open('memory:', { ...options, clock: hastyClock(0.02) });
    expect(await turnsOf(() => store.getMany(keys))).toBeGreaterThan(3);
    await store.close();
  });

  it('gets of many keys without end, and single gets have their turns, too', async () => {
    const store = await newStore(hastyClock());
    const { signal } = new AbortController();
    let calls = 0;
    let isOver = false;
    const busy = async (): Promise<void> => {
      for (; !isOver && calls < 20; calls += 1) await store.getMany(many);
    };
    const others = Promise.all([busy(), busy()]);
    for (let round = 0; round < 3; round += 1) {
      await Promise.all(many.slice(0, 50).map((key) => store.get(key, { signal })));
    }
    isOver = true;
    expect(calls).toBeLessThan(2);
    await others;
    await store.close();
  });

  it('a scan that is given up behind many others', async () => {
    const store = await newStore(hastyClock());
    const others = Promise.all(Array.from({ length: 300 }, () => count(store.scan(range))));
    const stop = new AbortController();
    const code = codeOf(() => count(store.scan({ ...range, signal: stop.signal })));
    await systemClock.sleep(0);
    stop.abort();
    const counter = countTurns();
    expect(await code).toBe('CLORTHO_ABORTED');
    counter.stop();
    expect(counter.turns).toBeLessThan(3);
    await others;
    await store.close();
  });

  it('many calls that waited for a refresh which was overdue', async () => {
    const refresh = newGate();
    const turns = new Turns(hastyClock(), () => undefined);
    turns.hold(refresh.wait());
    const calls = Promise.all(many.map(async () => turns.wait(1)));
    await systemClock.sleep(1);
    refresh.open();
    const counter = countTurns();
    await calls;
    counter.stop();
    expect(counter.turns).toBeGreaterThan(10);
  });

  it('gets of a few large values', async () => {
    const store = await newStore(hastyClock());
    const keys = many.slice(0, 15);
    await store.write(keys.map((key) => ({ type: 'put', key, value: randomBytes(40_000) })));
    const oneByOne = async (): Promise<void> => {
      for (const key of keys) await store.get(key);
    };
    expect(await turnsOf(oneByOne)).toBeGreaterThan(2);
    expect(await turnsOf(() => Promise.all(keys.map((key) => store.get(key))))).toBeGreaterThan(2);
    expect(await turnsOf(() => store.getMany(keys))).toBeGreaterThan(0);
    await store.close();
  });

  it('many gets that waited for one refresh', async () => {
    const backends = newBackends();
    const refresh = newGate();
    let isStalling = false;
    const registers = hookedRegisters(backends.registers, () => isStalling && refresh.wait());
    const store = await open('memory:', { ...backends, registers, clock: hastyClock() });
    isStalling = true;
    const gets = Promise.all(many.map((key) => store.get(key, { atLeast: 'latest' })));
    // Until all have had their first turn.
    for (const _ of many) await systemClock.sleep(0);
    const turns = await turnsOf(() => {
      refresh.open();
      return gets;
    });
    expect(turns).toBeGreaterThan(10);
    await store.close();
  });

  it('warming and verifying, where no read has to wait', async () => {
    const options = {
      ...newBackends(),
      compaction: 'manual',
      tuning: { threads: 0, blockBytes: 1024 },
    } as const;
    const writer = await open('memory:', options);
    await writer.write(many.slice(0, 500).map((key) => ({ type: 'put', key, value: randomBytes(2000) })));
    await writer.close();
    const store = await open('memory:', { ...options, clock: hastyClock() });
    expect(await turnsOf(() => store.warm())).toBeGreaterThan(30);
    // Once for the blocks, once for their rows.
    expect(await turnsOf(() => store.verify())).toBeGreaterThan(70);
    await store.close();
  });

  it('many calls of `warm` that find everything in memory', async () => {
    await using store = await newStore(hastyClock());
    const counter = countTurns();
    const endedIn = await Promise.all(many.map((prefix) => store.warm({ prefix }).then(() => counter.turns)));
    counter.stop();
    expect(new Set(endedIn).size).toBeGreaterThan(many.length / 8);
  });

  it('a scan for one row behind many that were deleted', async () => {
    const store = await newStore();
    await store.write(
      Array.from({ length: 20_000 }, (_, row) =>
        row === 19_999 ? [] : [{ type: 'del' as const, key: keyOf(row) }],
      ).flat(),
    );
    // A gap that is known of a later time is of no use to them: each goes through all keys.
    const times: number[] = [];
    while (times.length < 21) times.unshift((await store.put(keyOf(19_999), 'later')).timestamp);
    await count(store.scan());
    const counter = countTurns();
    for (const asOf of times.slice(1)) expect(await count(store.scan({ limit: 1, asOf }))).toBe(1);
    counter.stop();
    expect(counter.turns).toBeGreaterThan(20);
    await store.close();
  });

  it('gets and scans of a snapshot', async () => {
    const store = await newStore();
    const snapshot = await store.snapshot();
    expect(await leavesTurns(() => snapshot.get(keyOf(7)))).toBe(true);
    expect(await leavesTurns(() => count(snapshot.scan(range)))).toBe(true);
    await snapshot.close();
    await store.close();
  });

  it('gets and scans of a transaction', async () => {
    const store = await newStore();
    await store.transact(async (tx) => {
      expect(await leavesTurns(() => tx.get(keyOf(7)))).toBe(true);
      expect(await leavesTurns(() => count(tx.scan(range)))).toBe(true);
    });
    await store.close();
  });
});

describe('the event loop turns while a commit compresses', () => {
  const value = Buffer.from(Array.from({ length: 400_000 }, (_, at) => `{"id":${at % 9973}}`).join());

  it.each([
    ['a large value', 'lz4', 0, 19],
    ['a large value', 'deflate', 0, 60],
    ['a large value among small ones', 'lz4', 100, 38],
    ['a large value among small ones', 'deflate', 100, 80],
  ] as const)('%s by %s', async (_, codec, others, more) => {
    const options = { clock: hastyClock(5), compaction: 'manual', families: { default: { codec } } } as const;
    await using store = await open('memory:', options);
    const write = (middle: Uint8Array): Promise<unknown> =>
      store.write([
        ...Array.from(
          { length: others },
          (_, row) => ({ type: 'put', key: keyOf(2 * row), value: 'small' }) as const,
        ),
        { type: 'put', key: keyOf(51), value: middle },
      ]);
    const without = await turnsOf(() => write(value.subarray(0, 1000)));
    expect(await turnsOf(() => write(value))).toBeGreaterThan(without + more);
    expect(value.equals((await store.get(keyOf(51))) as Uint8Array)).toBe(true);
    expect(await count(store.scan())).toBe(others + 1);
  });
});
