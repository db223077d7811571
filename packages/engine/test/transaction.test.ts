/** Transactions: own writes, conflicts of points and ranges, order, retries. */
import { ClorthoError, concatBytes, seededRandom, systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store, type Transaction, UNCOMMITTED } from '../src/index.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';
import { hookedObjects, newBackends, newGate, objectKeys } from './support/backends.ts';
import { countTurns } from './support/turns.ts';
import { withTime } from './support/with-time.ts';

const quiet: OpenOptions = {
  compaction: 'manual',
  tuning: { threads: 0, blockBytes: 256, fileBytes: 1000 },
  shards: ['m'],
};

/** Two handles on one store: what they know of each other they know from the backends. */
async function twoHandles(options: OpenOptions = {}): Promise<[Store, Store]> {
  const shared = { ...quiet, ...newBackends(), ...options };
  return [await open('memory:', shared), await open('memory:', shared)];
}

/** Two handles; once it is told to, the first one waits at the gate for every file that it has to read. */
async function twoWithGate() {
  const backends = newBackends();
  const gate = newGate();
  let isStalling = false;
  const objects = hookedObjects(backends.objects, (call, key) =>
    isStalling && call === 'get' && key.startsWith('sst/') ? gate.wait() : undefined,
  );
  const store = await open('memory:', { ...quiet, ...backends, objects });
  const other = await open('memory:', { ...quiet, ...backends });
  const stall = (): void => {
    isStalling = true;
  };
  return { store, other, gate, stall };
}

const numberOf = (bytes: Uint8Array | undefined): number => Number(text(bytes) ?? 0);

describe('a transaction', () => {
  it('reads one view and its own writes on top, and nobody else sees them before it commits', async () => {
    const [store, other] = await twoHandles();

    await store.write([
      { type: 'put', key: 'a', value: '1' },
      { type: 'put', key: 'b', value: '2' },
      { type: 'put', key: 'x', value: '3' },
    ]);
    const work = async (tx: Transaction): Promise<void> => {
      await other.put('c', 'of another');
      tx.put('b', 'own');
      tx.put('n', 'new');
      tx.deleteRange('w', 'z');
      tx.put('y', 'after the range');
      tx.del('a');
      expect(text(await tx.get('b'))).toBe('own');
      expect(await tx.get('x')).toBeUndefined();
      expect((await tx.getMany(['a', 'c', 'y'])).map(text)).toEqual([
        undefined,
        undefined,
        'after the range',
      ]);
      expect(await rowsOf(tx.scan())).toEqual(['b=own', 'n=new', 'y=after the range']);
      expect(await rowsOf(tx.scan({ reverse: true, limit: 2 }))).toEqual(['y=after the range', 'n=new']);
      expect(await rowsOf(tx.scan({ reverse: true, limit: 1.5 }))).toHaveLength(2);
      for await (const row of tx.scan({ gte: 'n' })) expect(row.timestamp).toBe(UNCOMMITTED);
    };
    // What it has read everything of was changed by another.
    expect(await codeOf(() => store.transact(work, { attempts: 1 }))).toBe('CLORTHO_CONFLICT');
    expect(await rowsOf(other.scan({ atLeast: 'latest' }))).toEqual(['a=1', 'b=2', 'c=of another', 'x=3']);
    await Promise.all([store.close(), other.close()]);
  });

  it('scans what was written before the scan, not what is written meanwhile', async () => {
    const store = await open('memory:', quiet);
    const rows = ['a', 'c', 'd', 'e'].map((key) => ({ type: 'put', key, value: key }) as const);
    await store.write(rows);
    const seen = async (tx: Transaction, reverse: boolean): Promise<string[]> => {
      const keys: string[] = [];
      for await (const { key, value } of tx.scan({ reverse })) {
        if (keys.length === 1) {
          tx.del('c');
          tx.put('b', 'moved');
          tx.put('d', 'changed');
          tx.deleteRange('e', 'f');
        }
        keys.push(`${text(key)}=${text(value)}`);
      }
      return keys;
    };
    const { value } = await store.transact(async (tx) => [await seen(tx, false), await rowsOf(tx.scan())]);
    expect(value).toEqual([
      ['a=a', 'c=c', 'd=d', 'e=e'],
      ['a=a', 'b=moved', 'd=changed'],
    ]);
    expect((await store.transact((tx) => seen(tx, true))).value).toEqual(['d=changed', 'b=moved', 'a=a']);
    await store.close();
  });

  it('that is aborted while its reads are checked lets other writes go on', async () => {
    const { store, other, gate, stall } = await twoWithGate();
    const stop = new AbortController();
    const work = async (tx: Transaction): Promise<void> => {
      await rowsOf(tx.scan());
      await other.put('b', 'of another');
      stall();
      tx.put('a', '1');
    };
    const code = codeOf(() => store.transact(work, { signal: stop.signal }));
    await gate.reached;
    const put = store.put('c', '3');
    stop.abort();
    expect(await code).toBe('CLORTHO_ABORTED');
    await put;
    gate.open();
    expect(await rowsOf(other.scan({ atLeast: 'latest' }))).toEqual(['b=of another', 'c=3']);
    await Promise.all([store.close(), other.close()]);
  });

  it('reads nothing again because of commits elsewhere in the shard', async () => {
    const { store, other, gate, stall } = await twoWithGate();
    await store.put('b', '1');
    const { value } = await store.transact(async (tx) => {
      const rows = await rowsOf(tx.scan({ lt: 'm' }));
      await tx.get('q');
      for (const key of ['n', 'p', 'r']) await other.put(key, 'x');
      stall();
      tx.put('a', `${rows.length}`);
      return rows;
    });
    expect(value).toEqual(['b=1']);
    gate.open();
    await Promise.all([store.close(), other.close()]);
  });

  it('merges operands into what it reads', async () => {
    const store = await open('memory:', quiet);
    const sums = await store.createFamily('sums', { merge: 'append' });
    await sums.put('a', 'x');
    await store.transact(async (tx) => {
      const family = 'sums';
      tx.merge('a', 'y', { family });
      tx.merge('b', 'z', { family });
      expect(text(await tx.get('a', { family }))).toBe('xy');
      expect(await rowsOf(tx.scan({ family }))).toEqual(['a=xy', 'b=z']);
      tx.del('a', { family });
      tx.merge('a', 'new', { family });
      expect(text(await tx.get('a', { family }))).toBe('new');
    });
    expect(await rowsOf(sums.scan())).toEqual(['a=new', 'b=z']);
    await store.close();
  });

  it('commits all that it wrote at one timestamp, over shards and families', async () => {
    const store = await open('memory:', quiet);
    await store.createFamily('log');
    const { timestamp, token, value } = await store.transact((tx) => {
      tx.put('a', '1');
      tx.put('z', '2');
      tx.put('a', 'entry', { family: 'log' });
      return 7;
    });
    expect(value).toBe(7);
    expect(Object.keys(token)).toHaveLength(2);
    for await (const row of store.scan()) expect(row.timestamp).toBe(timestamp);
    expect(await rowsOf(store.scan({ family: 'log' }))).toEqual(['a=entry']);
    await store.close();
  });

  it('that fails writes nothing, and cannot be used afterwards', async () => {
    const store = await open('memory:', quiet);
    let kept: Transaction | undefined;
    const failing = store.transact((tx) => {
      kept = tx;
      tx.put('a', '1');
      throw new Error('of the work');
    });
    await expect(failing).rejects.toThrow('of the work');
    expect(await rowsOf(store.scan())).toEqual([]);
    expect(await codeOf(() => kept?.put('a', '2'))).toBe('CLORTHO_CLOSED');
    expect(await codeOf(() => kept?.get('a'))).toBe('CLORTHO_CLOSED');
    await store.close();
  });

  it('sees a row that expires meanwhile in all of its reads or in none, and as it is at its commit', async () => {
    const clock = virtualClock();
    const families: OpenOptions['families'] = { short: { ttlMs: 1000 } };
    const store = await open('memory:', { ...quiet, families, clock });
    const run = <T>(work: Promise<T>): Promise<T> => withTime(clock, work);
    await run(store.family('short').put('k', 'v'));
    const seen: (string | undefined)[][] = [];
    await run(
      store.transact(async (tx) => {
        const first = text(await tx.get('k', { family: 'short' }));
        if (seen.length === 0) await clock.sleep(2000);
        seen.push([first, text(await tx.get('k', { family: 'short' }))]);
        tx.put('saw', first ?? 'nothing');
      }),
    );
    expect(seen).toEqual([
      ['v', 'v'],
      [undefined, undefined],
    ]);
    expect(text(await run(store.get('saw')))).toBe('nothing');
    await run(store.close());
  });

  it('with external time sees what is alive at its timestamp', async () => {
    const store = await open('memory:', { ...quiet, time: 'external', families: { short: { ttlMs: 1 } } });
    await store.family('short').put('k', 'v', { timestamp: 1000 });
    const untimed = await store.transact((tx) => tx.get('k', { family: 'short' }));
    expect(text(untimed.value)).toBe('v');
    for (const [timestamp, expected] of [
      [1500, 'v'],
      [5000, undefined],
    ] as const) {
      const { value } = await store.transact(
        async (tx) => {
          tx.put('other', 'x');
          return text(await tx.get('k', { family: 'short' }));
        },
        { timestamp },
      );
      expect(value).toBe(expected);
    }
    await store.close();
  });

  it('lets the event loop turn while it reads from memory', async () => {
    let now = 0;
    const clock = { ...systemClock, monotonic: () => (now += 1) };
    const store = await open('memory:', { ...quiet, clock });
    await store.put('k', 'v');
    const counter = countTurns();
    await store.transact(async (tx) => {
      for (let reads = 0; reads < 2000; reads += 1) await tx.get('k');
    });
    counter.stop();
    expect(counter.turns).toBeGreaterThan(10);
    await store.close();
  });

  it('reports a file that is lost, and does not try again', async () => {
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends });
    await writer.put('k', 'v');
    await writer.close();
    await backends.objects.delete(await objectKeys(backends.objects, 'sst/'));
    const store = await open('memory:', { ...quiet, ...backends });
    let runs = 0;
    const code = await codeOf(() =>
      store.transact((tx) => {
        runs += 1;
        return tx.get('k');
      }),
    );
    expect([code, runs]).toEqual(['CLORTHO_CORRUPT', 1]);
    await store.close();
  });

  it('without writes commits nothing', async () => {
    const backends = newBackends();
    const store = await open('memory:', { ...quiet, ...backends });
    const { swaps } = backends.registers.counters;
    await store.transact(async (tx) => expect(await tx.get('a')).toBeUndefined());
    expect(backends.registers.counters.swaps).toBe(swaps);
    await store.close();
  });

  it.each<
    [what: string, read: (tx: Transaction) => Promise<unknown>, change: (store: Store) => Promise<unknown>]
  >([
    ['a key that it read', (tx) => tx.get('a'), (store) => store.put('a', 'changed')],
    ['a key that it read was deleted', (tx) => tx.get('a'), (store) => store.del('a')],
    ['a key that was absent', (tx) => tx.get('c'), (store) => store.put('c', 'new')],
    ['a row in a range', (tx) => rowsOf(tx.scan({ lt: 'm' })), (store) => store.put('b', 'changed')],
    [
      'a row that appears in a range',
      (tx) => rowsOf(tx.scan({ prefix: 'c' })),
      (store) => store.put('cc', 'new'),
    ],
    [
      'a range of keys that it read, all at once',
      (tx) => tx.get('b'),
      (store) => store.write([{ type: 'deleteRange', start: 'a', end: 'c' }]),
    ],
    ['a row that a range loses', (tx) => rowsOf(tx.scan({ reverse: true })), (store) => store.del('b')],
    [
      'a row before the place where a scan was left',
      (tx) => rowsOf(tx.scan({ limit: 1 })),
      (store) => store.put('A', 'x'),
    ],
  ])('runs again when another changed %s', async (_, read, change) => {
    const [store, other] = await twoHandles();
    await store.write([
      { type: 'put', key: 'a', value: '1' },
      { type: 'put', key: 'b', value: '2' },
    ]);
    let runs = 0;
    await store.transact(async (tx) => {
      runs += 1;
      await read(tx);
      if (runs === 1) await change(other);
      // It writes on the other shard: the conflict is with what it read alone.
      tx.put('z', `${runs}`);
    });
    expect(runs).toBe(2);
    expect(text(await store.get('z'))).toBe('2');
    await Promise.all([store.close(), other.close()]);
  });

  it.each<
    [what: string, read: (tx: Transaction) => Promise<unknown>, change: (store: Store) => Promise<unknown>]
  >([
    ['another key of the shard', (tx) => tx.get('a'), (store) => store.put('b', 'changed')],
    [
      'a row behind the place where a scan was left',
      (tx) => rowsOf(tx.scan({ limit: 1 })),
      (store) => store.put('b', 'x'),
    ],
    [
      'a key that it wrote without reading',
      async (tx) => tx.put('a', 'own'),
      (store) => store.put('a', 'other'),
    ],
    ['nothing: files were only merged', (tx) => rowsOf(tx.scan()), (store) => store.compact()],
  ])('commits at once when another changed %s', async (_, read, change) => {
    const [store, other] = await twoHandles();
    await store.write([
      { type: 'put', key: 'a', value: '1' },
      { type: 'put', key: 'b', value: '2' },
    ]);
    let runs = 0;
    await store.transact(async (tx) => {
      runs += 1;
      await read(tx);
      if (runs === 1) await change(other);
      tx.put('z', `${runs}`);
    });
    expect(runs).toBe(1);
    await Promise.all([store.close(), other.close()]);
  });

  it('gives up after its attempts', async () => {
    const [store, other] = await twoHandles();
    let runs = 0;
    const losing = store.transact(
      async (tx) => {
        runs += 1;
        await tx.get('a');
        await other.put('a', `${runs}`);
        tx.put('z', 'never');
      },
      { attempts: 3 },
    );
    await expect(losing).rejects.toMatchObject({ code: 'CLORTHO_CONFLICT' });
    expect(runs).toBe(3);
    expect(await store.get('z', { atLeast: 'latest' })).toBeUndefined();
    await Promise.all([store.close(), other.close()]);
  });

  it('stops between attempts when it is aborted', async () => {
    const [store, other] = await twoHandles();
    const controller = new AbortController();
    const aborted = store.transact(
      async (tx) => {
        await tx.get('a');
        await other.put('a', 'x');
        tx.put('z', 'never');
        controller.abort();
      },
      { signal: controller.signal },
    );
    await expect(aborted).rejects.toBeInstanceOf(ClorthoError);
    expect(await store.get('z', { atLeast: 'latest' })).toBeUndefined();
    await Promise.all([store.close(), other.close()]);
  });

  it('with external time takes the timestamp that it is given, above all that it touched', async () => {
    const store = await open('memory:', { ...quiet, time: 'external' });
    await store.put('a', '1', { timestamp: 10 });
    const work = async (tx: Transaction) => {
      await tx.get('a');
      tx.put('z', 'x');
    };
    expect((await store.transact(work, { timestamp: 20 })).timestamp).toBe(20);
    expect(await codeOf(() => store.transact(work, { timestamp: 15 }))).toBe('CLORTHO_CONFLICT');
    // The shard that was only read is closed at the commit timestamp.
    expect(await codeOf(() => store.put('a', '2', { timestamp: 18 }))).toBe('CLORTHO_CONFLICT');
    await store.put('a', '50', { timestamp: 50 });
    // Above what it writes upon, but not above what it reads.
    expect(await codeOf(() => store.transact(work, { timestamp: 40 }))).toBe('CLORTHO_CONFLICT');
    await store.close();
  });

  it('comes after everything that its process has seen, on any shard', async () => {
    const backends = newBackends();
    const ahead = {
      now: () => systemClock.now() + 3_600_000_000,
      monotonic: () => systemClock.monotonic(),
      sleep: (ms: number, signal?: AbortSignal) => systemClock.sleep(ms, signal),
    };
    const store = await open('memory:', { ...quiet, ...backends });
    const other = await open('memory:', { ...quiet, ...backends, clock: ahead });
    const seen = await other.put('z', 'an hour ahead');
    await store.get('z', { atLeast: seen.token });
    const { timestamp } = await store.transact((tx) => tx.put('a', 'after it'));
    expect(timestamp).toBeGreaterThan(seen.timestamp);
    await Promise.all([store.close(), other.close()]);
  });
});

describe('transactions side by side', () => {
  it('keep two accounts on two shards from being overdrawn together (write skew)', async () => {
    const stores = await twoHandles();
    for (let round = 0; round < 10; round += 1) {
      await stores[0].write([
        { type: 'put', key: 'ann', value: '100' },
        { type: 'put', key: 'zoe', value: '100' },
      ]);
      const withdraw = (store: Store, from: string) =>
        store.transact(async (tx) => {
          const sum = numberOf(await tx.get('ann')) + numberOf(await tx.get('zoe'));
          if (sum >= 150) tx.put(from, `${numberOf(await tx.get(from)) - 150}`);
        });
      await Promise.all([withdraw(stores[0], 'ann'), withdraw(stores[1], 'zoe')]);
      const left = await stores[0].getMany(['ann', 'zoe'], { atLeast: 'latest' });
      expect(numberOf(left[0]) + numberOf(left[1])).toBe(50);
    }
    await Promise.all(stores.map((store) => store.close()));
  });

  it('lose no increment, and their timestamps are the order in which they happened', async () => {
    const stores = await twoHandles();
    const random = seededRandom(1);
    const log: { timestamp: number; read: number[] }[] = [];
    const keys = ['a', 'b', 'y', 'z'];
    await Promise.all(
      stores.map(async (store) => {
        for (let turn = 0; turn < 20; turn += 1) {
          const target = keys[random.uint32() % keys.length] as string;
          const { timestamp, value } = await store.transact(
            async (tx) => {
              const read = (await tx.getMany(keys)).map(numberOf);
              tx.put(target, `${(read[keys.indexOf(target)] as number) + 1}`);
              return read;
            },
            { attempts: 100 },
          );
          log.push({ timestamp, read: value });
        }
      }),
    );
    log.sort((left, right) => left.timestamp - right.timestamp);
    // In order of timestamps, each has read exactly the sum of those before it.
    log.forEach(({ read }, at) => expect(read.reduce((sum, count) => sum + count)).toBe(at));
    await Promise.all(stores.map((store) => store.close()));
  });
});

it.each(['untouched', 'put', 'del'])(
  'operands that make a value grow are not merged into all of it one by one: %s',
  async (first) => {
    let copied = 0;
    const merge = (older: Uint8Array, newer: Uint8Array): Uint8Array => {
      copied += older.length + newer.length;
      return concatBytes([older, newer]);
    };
    const families = { default: { merge: { name: 'joined', version: 1, merge } } };
    await using store = await open('memory:', { ...quiet, families });
    await store.put('k', 'stored;');
    let expected = { untouched: 'stored;', put: 'put;', del: '' }[first] as string;
    await store.transact(async (transaction) => {
      if (first === 'put') transaction.put('k', 'put;');
      if (first === 'del') transaction.del('k');
      for (let number = 1; number <= 3000; number += 1) {
        const operand = `${number};`.padStart(number % 200);
        transaction.merge('k', operand);
        expected += operand;
        if (number % 701 !== 0) continue;
        const value = await transaction.get('k');
        expect(text(value)).toBe(expected);
        value?.fill(0);
        expect(await rowsOf(transaction.scan())).toEqual([`k=${expected}`]);
      }
      expect(copied).toBeLessThan(50 * expected.length);
    });
    expect(text(await store.get('k'))).toBe(expected);
  },
);
