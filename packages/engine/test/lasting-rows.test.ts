/** Rows stay known beside what streams do: they expire, are read by transactions, and others commit and merge. */
import { type Clock, ClorthoError, systemClock } from '@clortho/base';
import { describe, expect, it, vi } from 'vitest';
import { type FamilyOptions, type OpenOptions, open, type Store } from '../src/index.ts';
import { text } from './support/answers.ts';
import { type Gate, hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';

const keyOf = (row: number): string => `row/${String(row).padStart(5, '0')}`;
const keysBelow = (length: number): string[] => Array.from({ length }, (_, row) => keyOf(row));
const putsOf = (keys: readonly string[], value: string) =>
  keys.map((key) => ({ type: 'put' as const, key, value }));

/** Two handles on a store with so many rows in base, written at 1. */
async function newPair(rows: number, family: FamilyOptions = {}, own: OpenOptions = {}) {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    compaction: 'manual',
    time: 'external',
    refreshMs: 1e9,
    families: { default: family },
    tuning: { threads: 0, blockBytes: 256, fileBytes: rows > 2000 ? 1e6 : 2000, headFileBytes: 0 },
  };
  const other = await open('memory:', options);
  await other.write(putsOf(keysBelow(rows), 'old'), { timestamp: 1 });
  await other.compact();
  const gates: Gate[] = [];
  const objects = hookedObjects(backends.objects, (call) => call === 'get' && gates.pop()?.wait());
  const store = await open('memory:', { ...options, objects, ...own });
  return {
    store,
    other,
    /** The next request of `store` waits at the last of these. */
    gates,
    refresh: () => store.get('', { atLeast: 'latest' }),
    [Symbol.asyncDispose]: () => store.close().then(() => other.close()),
  };
}

/** Returns what a read comes to, of which so many keys were known. */
async function known<T>(store: Store, read: () => Promise<T>, keys = 1): Promise<T> {
  const before = (await store.stats()).rowCache.hits;
  const answer = await read();
  expect((await store.stats()).rowCache.hits - before).toBe(keys);
  return answer;
}

const KEY = keyOf(0);

describe('rows that expire', () => {
  const filter = { name: 'ms', version: 1, keep: (_key: unknown, _value: unknown, at: number) => at + 1000 };

  it.each<FamilyOptions>([{ ttlMs: 1 }, { filter }])('are known up to their end: %o', async (family) => {
    await using pair = await newPair(1, family);
    const { store } = pair;
    await store.get(KEY);
    await store.put('other', '', { timestamp: 1000 });
    expect(text(await known(store, () => store.get(KEY)))).toBe('old');
    await store.put('other', '', { timestamp: 1001 });
    expect(await known(store, () => store.get(KEY))).toBeUndefined();
    expect(text(await known(store, () => store.get(KEY, { asOf: 1000 })))).toBe('old');
  });

  it.each<FamilyOptions>([{ ttlMs: 1 }, { filter }])(
    'are not shown by the index then: %o',
    async (family) => {
      await using pair = await newPair(4000, family);
      const { store } = pair;
      await store.warm();
      for (let row = 0; row < 4000; row += 1) await store.get(keyOf(row));
      expect((await store.stats()).hashIndex.hits > 0).toBe(family.filter === undefined);
      await store.put('other', '', { timestamp: 1001 });
      expect((await store.getMany(keysBelow(4000))).filter(Boolean)).toEqual([]);
    },
  );

  it.each([true, false])('by the clock are there as of the last commit; read before: %s', async (isRead) => {
    let now = systemClock.now();
    await using store = await open('memory:', {
      clock: { ...systemClock, now: () => now },
      compaction: 'manual',
      families: { default: { ttlMs: 1000 } },
    });
    const { timestamp } = await store.put(KEY, 'v');
    if (isRead) await store.get(KEY);
    now += 2e6;
    for (const _ of [1, 2, 3]) expect(await store.get(KEY)).toBeUndefined();
    expect((await store.transact((reads) => reads.get(KEY))).value).toBeUndefined();
    expect(text(await store.get(KEY, { asOf: timestamp }))).toBe('v');
    await store.write([{ type: 'put', key: KEY, value: 'again', ifAbsent: true }]);
  });

  it.each<FamilyOptions>([{ ttlMs: 1 }, { filter }])(
    'are known to be gone, until they are written: %o',
    async (family) => {
      await using pair = await newPair(1, family);
      const { store, other } = pair;
      await store.put('other', '', { timestamp: 1001 });
      for (const _ of [1, 2]) await store.get(KEY);
      expect(await known(store, () => store.get(KEY))).toBeUndefined();
      expect(text(await store.get(KEY, { asOf: 1000 }))).toBe('old');
      await other.put(KEY, 'new', { timestamp: 1002 });
      await pair.refresh();
      expect(text(await store.get(KEY))).toBe('new');
    },
  );

  it('by the clock are known to be gone from that moment on, and for no older view', async () => {
    let now = systemClock.now();
    await using store = await open('memory:', {
      clock: { ...systemClock, now: () => now },
      compaction: 'manual',
      families: { default: { ttlMs: 1000 } },
    });
    await store.put(KEY, 'v');
    now += 2e6;
    for (const _ of [1, 2]) await store.get(KEY);
    expect(await known(store, () => store.get(KEY))).toBeUndefined();
    now -= 1.5e6;
    expect(text(await store.get(KEY))).toBe('v');
    await store.transact(async (reads) => {
      await store.del(KEY);
      now -= 0.1e6;
      for (const _ of [1, 2, 3]) expect(await store.get(KEY)).toBeUndefined();
      expect(text(await reads.get(KEY))).toBe('v');
    });
  });

  it('are judged by their filter, and keys without any are not', async () => {
    const keep = vi.fn(filter.keep);
    await using pair = await newPair(1, { filter: { ...filter, keep } });
    keep.mockClear();
    for (const _ of [1, 2]) await pair.store.get('none');
    expect(await known(pair.store, () => pair.store.get('none'))).toBeUndefined();
    expect(keep).not.toHaveBeenCalled();
  });

  it('are not known to a handle that writes them without their filter', async () => {
    await using pair = await newPair(1, { filter }, { families: { plain: {} } });
    const { store, other } = pair;
    await store.put(KEY, 'the same key', { family: 'plain', timestamp: 2 });
    await store.get(KEY, { family: 'plain' });
    await store.put(KEY, 'new', { timestamp: 3 });
    await store.put('other', '', { timestamp: 2000 });
    await other.truncateHistory(2000);
    await other.compact();
    expect(await store.get(KEY, { atLeast: 'latest' })).toBeUndefined();
  });
});

describe('transactions and conditions', () => {
  it('leave rows known, and take their versions', async () => {
    await using pair = await newPair(2);
    const { store } = pair;
    await store.transact((reads) => reads.getMany(keysBelow(2)));
    await known(store, () => store.transact((reads) => reads.getMany(keysBelow(2))), 2);
    await known(store, () => store.transact((reads) => reads.get(KEY)));
    const putAt = (timestamp: number, ifVersion: number) =>
      store.write([{ type: 'put', key: KEY, value: 'new', ifVersion }], { timestamp });
    await store.put('other', '', { timestamp: 2 });
    await putAt(3, 1);
    await expect(putAt(4, 1)).rejects.toMatchObject({ code: 'CLORTHO_CONFLICT' });
    await putAt(4, 3);
  });

  it('do not take a row of the past for the newest because their own view has no other', async () => {
    await using pair = await newPair(1);
    const { store } = pair;
    await store.put('other', '', { timestamp: 2 });
    await store.transact(async (reads) => {
      await store.put(KEY, 'new', { timestamp: 3 });
      await store.get(KEY, { asOf: 1 });
      expect(text(await known(store, () => reads.get(KEY)))).toBe('old');
    });
    expect(text(await store.get(KEY))).toBe('new');
  });

  it('see a version that has expired and was dropped since, above one that a snapshot keeps', async () => {
    await using pair = await newPair(1, { ttlMs: 1 });
    const { store, other } = pair;
    await store.get(KEY);
    await using _ = await other.snapshot();
    await other.put(KEY, 'new', { timestamp: 2 });
    await pair.refresh();
    await store.transact(async (reads) => {
      await other.put('other', '', { timestamp: 5000 });
      await other.truncateHistory(5000);
      await other.compact();
      expect(await store.get(KEY, { atLeast: 'latest' })).toBeUndefined();
      expect(text(await reads.get(KEY))).toBe('new');
    });
  });

  it('take the version that a merge has given a row, where timestamps are forgotten', async () => {
    await using pair = await newPair(2, { forgetTimestamps: true });
    const { store } = pair;
    await store.get(KEY);
    await store.put(keyOf(1), 'new', { timestamp: 5 });
    await store.truncateHistory(5);
    await store.compact();
    await store.write([{ type: 'put', key: KEY, value: 'new', ifVersion: 5 }], { timestamp: 6 });
  });
});

describe('beside another process', () => {
  it.each([1, 40])('a row outlives %i commits and a merge into another file of base', async (commits) => {
    await using pair = await newPair(2000);
    const { store, other } = pair;
    await store.getMany([KEY, keyOf(1999)]);
    for (let at = 0; at < commits; at += 1) await other.del(keyOf(1999 - at), { timestamp: 2 + at });
    await other.compact();
    await pair.refresh();
    expect(text(await known(store, () => store.get(KEY)))).toBe('old');
    expect(await store.get(keyOf(1999))).toBeUndefined();
  });

  it('and a merge into its own, of what it was read after', async () => {
    await using pair = await newPair(3);
    const { store, other } = pair;
    await other.del(keyOf(1), { timestamp: 2 });
    await store.get(KEY, { atLeast: 'latest' });
    await other.compact();
    await other.del(keyOf(2), { timestamp: 3 });
    await pair.refresh();
    expect(text(await known(store, () => store.get(KEY)))).toBe('old');
  });

  it.each([1, 2])('%i new runs are opened, and nothing is loaded below them', async (runs) => {
    await using pair = await newPair(3);
    const { store, other } = pair;
    await other.del(keyOf(2), { timestamp: 2 });
    await store.get(KEY, { atLeast: 'latest' });
    await other.compact();
    for (let run = 0; run < runs; run += 1)
      await other.write(putsOf(['a', 'z'], 'around'), { timestamp: 3 + run });
    await pair.refresh();
    const before = (await store.stats()).objects.gets;
    expect(text(await store.get(KEY))).toBe('old');
    expect((await store.stats()).objects.gets - before).toBe(runs);
  });
});

it('a row whose load was overtaken by a commit is known, and followed from then on', async () => {
  await using pair = await newPair(3);
  const { store } = pair;
  const gate = newGate();
  pair.gates.push(gate);
  const slow = store.get(KEY);
  await gate.reached;
  await store.del(keyOf(1), { timestamp: 2 });
  gate.open();
  await slow;
  await known(store, () => store.get(KEY));
  await store.del(keyOf(2), { timestamp: 3 });
  await store.compact();
  expect(text(await known(store, () => store.get(KEY)))).toBe('old');
});

describe('a large commit', () => {
  it('of many megabytes does not hold its rows to tell of them', async () => {
    await using pair = await newPair(1500);
    const { store } = pair;
    for (const _ of [1, 2]) await store.getMany(keysBelow(1500));
    const puts = [...putsOf(keysBelow(1500), 'new'), ...putsOf(['large'], 'v'.repeat(5e6))];
    await store.write(puts, { timestamp: 2 });
    expect(text(await known(store, () => store.get(KEY), 0))).toBe('new');
  });

  it.each([
    [1, 0],
    [2, 1500],
  ])('is told only where rows are read again: after %i reads of each, %i are known', async (reads, hits) => {
    await using pair = await newPair(1500);
    const { store } = pair;
    const keys = keysBelow(1500);
    for (let read = 0; read < reads; read += 1) await store.getMany(keys);
    await store.write(putsOf(keys, 'new'), { timestamp: 2 });
    const values = await known(store, () => store.getMany(keys), hits);
    expect(new Set(values.map(text))).toEqual(new Set(['new']));
  });

  it.each([true, false])(
    'is seen whole or not at all while it is told; refreshed: %s',
    async (isRefreshed) => {
      const keys = keysBelow(200);
      const gate = newGate();
      let isHalfTold = async (): Promise<boolean> => false;
      let aheadMs = 0;
      let stepMs = 0;
      const clock: Clock = {
        now: () => systemClock.now(),
        monotonic: () => systemClock.monotonic() + (aheadMs += stepMs),
        async sleep(ms, signal, options) {
          if (ms > 0 || stepMs === 0 || !(await isHalfTold())) return systemClock.sleep(ms, signal, options);
          stepMs = 0;
          return gate.wait();
        },
      };
      await using pair = await newPair(keys.length, {}, { clock });
      const { store } = pair;
      const values = async () => [...new Set((await store.getMany(keys)).map(text))];
      await values();
      isHalfTold = async () => {
        stepMs = 0; // Or `stats()` would sleep, too.
        const { rowCache } = await store.stats();
        stepMs = 5;
        return rowCache.inserted > 1.5 * keys.length;
      };
      stepMs = 5;
      const writing = store.write(putsOf(keys, 'new'), { timestamp: 2 });
      await gate.reached;
      expect(await values()).toEqual(['old']);
      if (isRefreshed) await pair.refresh();
      expect(await values()).toEqual([isRefreshed ? 'new' : 'old']);
      const { inserted } = (await store.stats()).rowCache;
      gate.open();
      await writing;
      expect((await store.stats()).rowCache.inserted === inserted).toBe(isRefreshed);
      expect(await values()).toEqual(['new']);
    },
  );
});

describe('a commit whose outcome stays unknown', () => {
  it.each([
    ['before', 'old'],
    ['after', 'new'],
  ])('leaves no false row: the connection ends %s the swap', async (end, value) => {
    const { objects, registers } = newBackends();
    let connection: 'up' | 'ending' | 'down' = 'up';
    await using store = await open('memory:', {
      objects,
      registers: hookedRegisters(registers, (call, _keys, when) => {
        if (connection === 'down') throw new ClorthoError('CLORTHO_CLOSED', 'no connection');
        if (connection === 'up' || call !== 'swap' || when !== end) return;
        connection = 'down';
        throw new ClorthoError('CLORTHO_OUTCOME_UNKNOWN', 'no reply');
      }),
      compaction: 'manual',
      refreshMs: 1e9,
    });
    await store.put(KEY, 'old');
    await store.get(KEY);
    await known(store, () => store.get(KEY));

    connection = 'ending';
    await expect(store.put(KEY, 'new')).rejects.toMatchObject({ code: 'CLORTHO_OUTCOME_UNKNOWN' });
    connection = 'up';
    await store.put('other', '');
    await store.transact(async (transaction) => transaction.put(KEY, `${text(await transaction.get(KEY))}+`));
    expect(text(await store.get(KEY))).toBe(`${value}+`);
  });
});
