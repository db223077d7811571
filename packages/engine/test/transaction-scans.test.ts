/** Scans of a transaction among its own writes: what they show, what they cost, and what they conflict with. */
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { open, type Store, type Transaction, UNCOMMITTED } from '../src/index.ts';
import { RangeRead, ReadSet } from '../src/transaction/read-set.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';

const keyOf = (number: number): string => `k${1000 + number}`;

async function storeOf(numbers: Iterable<number>): Promise<Store> {
  const store = await open('memory:', { compaction: 'manual' });
  const rows = [...numbers].map((number) => ({ type: 'put', key: keyOf(number), value: 'stored' }) as const);
  if (rows.length > 0) await store.write(rows);
  return store;
}

/** Takes the row at one end away, and returns its key. */
async function pop(transaction: Transaction, reverse: boolean): Promise<string | undefined> {
  for await (const { key } of transaction.scan({ reverse, limit: 1 })) {
    transaction.del(key);
    return text(key);
  }
  return undefined;
}

it('tell own rows by their timestamp, also one that takes the place of a stored row', async () => {
  await using store = await storeOf([]);
  await store.put('a', 'stored');
  const { timestamp } = await store.put('c', 'stored');
  const { value } = await store.transact(async (transaction) => {
    for (const key of ['a', 'b']) transaction.put(key, 'own');
    const timestamps: number[] = [];
    for await (const row of transaction.scan()) timestamps.push(row.timestamp);
    return timestamps;
  });
  expect(value).toEqual([UNCOMMITTED, UNCOMMITTED, timestamp]);
});

it.each([false, true])('fill their limit wherever rows were deleted here: reverse=%s', async (reverse) => {
  const numbers = Array.from({ length: 12 }, (_, number) => number);
  await fc.assert(
    fc.property(fc.subarray(numbers), fc.integer({ min: 1, max: 9 }), async (deleted, limit) => {
      await using store = await storeOf(numbers);
      const left = numbers
        .filter((number) => !deleted.includes(number))
        .map((number) => `${keyOf(number)}=stored`);
      const { value } = await store.transact((transaction) => {
        for (const number of deleted) transaction.del(keyOf(number));
        return rowsOf(transaction.scan({ reverse, limit }));
      });
      expect(value).toEqual((reverse ? left.reverse() : left).slice(0, limit));
    }),
  );
});

it('show what was written before them, however late they are read and whatever others have passed', async () => {
  const place = fc.nat(9);
  const call = fc.record({
    type: fc.constantFrom('put', 'del', 'del', 'deleteRange', 'pop', 'pop', 'scan', 'scan', 'read', 'get'),
    ends: fc.tuple(place, place),
    isOpen: fc.boolean(),
    reverse: fc.boolean(),
    limit: fc.constantFrom(1, 2, 100),
  });
  const calls = fc.array(call, { maxLength: 40, size: 'max' });
  await fc.assert(
    fc.property(fc.uniqueArray(place), calls, async (stored, all) => {
      await using store = await storeOf(stored);
      const model = new Map(stored.map((number) => [keyOf(number), 'stored']));
      const keysIn = (gte: string, lt: string, reverse: boolean): string[] => {
        const keys = [...model.keys()].filter((key) => key >= gte && key < lt).sort();
        return reverse ? keys.reverse() : keys;
      };
      const lineOf = (key: string): string => `${key}=${model.get(key)}`;
      await store.transact(async (transaction) => {
        const unread: (() => Promise<void>)[] = [];
        for (const [number, { type, ends, isOpen, reverse, limit }] of all.entries()) {
          const [key, gte, lt] = [keyOf(ends[0]), keyOf(Math.min(...ends)), keyOf(Math.max(...ends))];
          if (type === 'put') {
            transaction.put(key, `${number}`);
            model.set(key, `${number}`);
          } else if (type === 'del') {
            transaction.del(key);
            model.delete(key);
          } else if (type === 'deleteRange') {
            transaction.deleteRange(gte, lt);
            for (const each of keysIn(gte, lt, false)) model.delete(each);
          } else if (type === 'pop') {
            const [first] = keysIn('', '~', reverse);
            expect(await pop(transaction, reverse)).toBe(first);
            model.delete(first ?? '');
          } else if (type === 'scan') {
            const scan = transaction.scan({ gte, lt: isOpen ? undefined : lt, reverse, limit });
            const wanted = keysIn(gte, isOpen ? '~' : lt, reverse)
              .slice(0, limit)
              .map(lineOf);
            unread.push(async () => expect(await rowsOf(scan)).toEqual(wanted));
          } else if (type === 'read') await unread.pop()?.();
          else expect(text(await transaction.get(key))).toBe(model.get(key));
        }
        for (const read of unread) await read();
        expect(await rowsOf(transaction.scan())).toEqual(keysIn('', '~', false).map(lineOf));
      });
      expect(await rowsOf(store.scan())).toEqual(keysIn('', '~', false).map(lineOf));
    }),
    { numRuns: 400 },
  );
});

it.each([false, true])('do not go through what was taken before (reverse: %s)', async (reverse) => {
  const count = 300;
  await using store = await storeOf(Array(count).keys());
  const noted = vi.spyOn(RangeRead.prototype, 'row');
  onTestFinished(() => noted.mockRestore());
  await store.transact(async (transaction) => {
    for (let taken = 0; taken < 2 * count; taken += 1) await pop(transaction, reverse);
  });
  expect(noted.mock.calls.length).toBeLessThanOrEqual(2 * count);
  expect(await rowsOf(store.scan())).toEqual([]);
});

it.each([false, true])(
  'conflict with a row that comes where they have passed (reverse: %s)',
  async (reverse) => {
    await using store = await storeOf([0, 2, 4, 6, 8]);
    const work = async (transaction: Transaction): Promise<void> => {
      for (let taken = 0; taken < 4; taken += 1) await pop(transaction, reverse);
      await store.put(keyOf(reverse ? 7 : 1), 'new');
    };
    expect(await codeOf(() => store.transact(work, { attempts: 1 }))).toBe('CLORTHO_CONFLICT');
  },
);

it('give no row once the transaction has ended', async () => {
  await using store = await storeOf([1]);
  const { value: scan } = await store.transact((transaction) => transaction.scan());
  expect(await codeOf(() => scan.next())).toBe('CLORTHO_CLOSED');
});

it.each<[string, (store: Store) => Promise<unknown>, string]>([
  ['another row', (store) => store.put('elsewhere', 'new'), 'none'],
  ['one of the first rows', (store) => store.put(keyOf(3), 'stored'), 'CLORTHO_CONFLICT'],
  ['the last row', (store) => store.del(keyOf(1999)), 'CLORTHO_CONFLICT'],
])('of many rows see that %s has changed', async (_, change, code) => {
  await using store = await storeOf(Array(2000).keys());
  const work = async (transaction: Transaction): Promise<void> => {
    await rowsOf(transaction.scan({ prefix: 'k' }));
    transaction.put('sum', 'of all');
    // Its file spans the range, so that the rows are read again.
    await store.write(['a', 'z'].map((key) => ({ type: 'put', key, value: 'beside' })));
    await change(store);
  };
  expect(await codeOf(() => store.transact(work, { attempts: 1 }))).toBe(code);
});

it('show the same where they seek past a range that was deleted, with what was put into it since', async () => {
  const stored = Array.from({ length: 300 }, (_, at) => 2 * at);
  await using store = await storeOf(stored);
  const place = fc.nat(600);
  const write = fc.tuple(fc.constantFrom('put', 'del', 'deleteRange'), place, place);
  const abandoned = new Error('nothing is to be committed');
  await fc.assert(
    fc.property(fc.array(write, { maxLength: 8 }), place, place, async (writes, one, other) => {
      const model = new Map(stored.map((number) => [number, 'stored']));
      const work = async (transaction: Transaction): Promise<never> => {
        for (const [type, at, to] of writes) {
          const [low, high] = type === 'deleteRange' ? [Math.min(at, to), Math.max(at, to)] : [at, at + 1];
          if (type === 'deleteRange') transaction.deleteRange(keyOf(low), keyOf(high));
          else if (type === 'del') transaction.del(keyOf(at));
          else transaction.put(keyOf(at), 'own');
          for (let number = low; number < high; number += 1) model.delete(number);
          if (type === 'put') model.set(at, 'own');
        }
        for (const [low, high] of [
          [Math.min(one, other), Math.max(one, other)],
          [0, 601],
        ] as const) {
          const range = { gte: keyOf(low), lt: keyOf(high) };
          const rows = [...model].filter(([number]) => number >= low && number < high);
          const lines = rows.map(([number, value]) => `${keyOf(number)}=${value}`).sort();
          expect(await rowsOf(transaction.scan({ ...range, reverse: true }))).toEqual(lines.toReversed());
          expect(await rowsOf(transaction.scan(range))).toEqual(lines);
        }
        throw abandoned;
      };
      await expect(store.transact(work)).rejects.toBe(abandoned);
    }),
    { numRuns: 300 },
  );
});

it.each([false, true])(
  'read little of a range that was deleted, and all on both sides of it: reverse=%s',
  async (reverse) => {
    const read = vi.spyOn(RangeRead.prototype, 'row');
    onTestFinished(() => read.mockRestore());
    for (const [changed, code] of [
      [9, 'CLORTHO_CONFLICT'],
      [500, 'none'],
      [990, 'CLORTHO_CONFLICT'],
      [2000, 'CLORTHO_CONFLICT'],
      [-1, 'CLORTHO_CONFLICT'],
    ] as const) {
      await using store = await storeOf(Array.from({ length: 1000 }, (_, at) => at));
      read.mockClear();
      const work = async (transaction: Transaction): Promise<void> => {
        transaction.deleteRange(keyOf(10), keyOf(990));
        expect(await rowsOf(transaction.scan({ reverse }))).toHaveLength(20);
        await store.put(changed < 0 ? 'a' : keyOf(changed), 'of another');
      };
      expect(await codeOf(() => store.transact(work, { attempts: 1 }))).toBe(code);
      expect(read.mock.calls.length).toBeLessThan(100);
    }
  },
);

it('do not begin anew behind each of many short ranges that were deleted', async () => {
  await using store = await storeOf(Array.from({ length: 4000 }, (_, at) => at));
  const begun = vi.spyOn(ReadSet.prototype, 'addRange');
  onTestFinished(() => begun.mockRestore());
  await store.transact(async (transaction) => {
    for (let at = 10; at < 4000; at += 100) transaction.deleteRange(keyOf(at), keyOf(at + 40));
    expect(await rowsOf(transaction.scan())).toHaveLength(2400);
  });
  expect(begun).toHaveBeenCalledTimes(2);
});

it('show none of many keys that were deleted one by one', async () => {
  await using store = await storeOf(Array.from({ length: 200 }, (_, at) => at));
  await store.transact(async (transaction) => {
    for (let at = 1; at < 199; at += 1) transaction.del(keyOf(at));
    expect(await rowsOf(transaction.scan())).toEqual([0, 199].map((at) => `${keyOf(at)}=stored`));
  });
});

it.each([3, 200_000])(
  'a getMany of %i keys does not see what is written after the call either',
  async (length) => {
    await using store = await storeOf([]);
    const keys = Array.from({ length }, (_, number) => keyOf(number));
    const { value } = await store.transact(async (transaction) => {
      transaction.put(keyOf(length - 2), 'before');
      const values = transaction.getMany(keys);
      for (const key of keys.slice(-2)) transaction.put(key, 'after');
      return (await values).slice(-2).map(text);
    });
    expect(value).toEqual(['before', undefined]);
  },
);
