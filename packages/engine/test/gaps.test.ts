/** Scans through many keys that have no row: they find what the model does, and go through little. */
import { ClorthoError, encodeUtf8, systemClock } from '@clortho/base';
import { type ModelOperation, type ModelRow, type ModelSnapshot, referenceModel } from '@clortho/testkit';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import {
  type MinMax,
  type OpenOptions,
  open,
  type Prune,
  type ScanOptions,
  type Snapshot,
  type Store,
} from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

const START = 1_700_000_000_000_000;
const keyOf = (number: number): Uint8Array => encodeUtf8(`key/${String(number).padStart(6, '0')}`);
const numbers = (from: number, count: number): number[] =>
  Array.from({ length: count }, (_, at) => from + at);

const statistics = [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] as const;
/** Takes the values that begin with `2`, or anything higher. */
const prune = {
  mayMatch: ({ first }) => first === undefined || (first as MinMax).max >= 0x32,
  where: ({ value }: Pick<ModelRow, 'value'>) => (value[0] as number) >= 0x32,
} satisfies Prune;

describe('beside the model', () => {
  const KEYS = 40;
  const TTL_MS = 5;
  const append = (older: Uint8Array, newer: Uint8Array): Uint8Array => Buffer.concat([older, newer]);
  const kinds = [
    {},
    { merge: true },
    { ttlMs: TTL_MS },
    { ttlMs: TTL_MS, merge: true },
    { forgetTimestamps: true },
  ] as const;
  const place = fc.nat(KEYS);
  const maybe = <T>(arbitrary: fc.Arbitrary<T>) => fc.option(arbitrary, { nil: undefined, freq: 2 });
  const stretch = fc.record({
    type: fc.constantFrom('put', 'put', 'merge', 'del', 'del', 'deleteRange'),
    from: place,
    count: fc.oneof(fc.constant(1), fc.integer({ min: 1, max: KEYS })),
  });
  const scan = fc.record({
    bounds: fc.tuple(maybe(place), maybe(place)),
    reverse: fc.boolean(),
    limit: maybe(fc.integer({ min: 1, max: 5 })),
    commitsAgo: maybe(fc.nat(6)),
    failingGet: maybe(fc.nat(12)),
  });
  const step = fc.record({
    stretches: fc.array(stretch, { minLength: 1, maxLength: 3 }),
    afterMs: fc.nat(3),
    next: fc.constantFrom(...Array<undefined>(12), 'compact', 'compact', 'split', 'truncate', 'snapshot'),
    scans: fc.array(scan, { maxLength: 3 }),
  });
  const configuration = fc.record({
    tuning: fc.record({
      blockBytes: fc.constantFrom(16, 200, 1000),
      fileBytes: fc.constantFrom(200, 100_000),
      deltaRuns: fc.constantFrom(1, 3),
      runsMax: fc.constantFrom(3, 32),
      partBytes: fc.constantFrom(400, 100_000),
      moveBytes: fc.constantFrom(1, 100_000),
      historyBucketMs: fc.constantFrom(2, 1000),
      headFileBytes: fc.constantFrom(0, 100_000),
      threads: fc.constant(0),
    }),
    cacheBytes: fc.constantFrom(0, 120_000, 10_000_000),
    tableBytes: fc.constantFrom(0, 1_000_000),
    compaction: fc.constantFrom('auto', 'manual'),
  });

  it('every scan has the rows of its time, also where it has to start over', async () => {
    const steps = fc.array(step, { minLength: 5, maxLength: 25, size: 'max' });
    const property = fc.property(
      fc.constantFrom(...kinds),
      configuration,
      steps,
      async (kind, options, all) => {
        let now = START;
        let getsLeft = -1;
        const merges = 'merge' in kind;
        const { objects, registers } = newBackends();
        const store = await open('memory:', {
          ...options,
          registers,
          objects: hookedObjects(objects, (call) => {
            if (call === 'get' && getsLeft-- === 0)
              throw new ClorthoError('CLORTHO_CORRUPT', 'damaged on the way');
          }),
          clock: { ...systemClock, now: () => now },
          families: { default: { ...kind, statistics, merge: merges ? 'append' : undefined } },
        });
        const family = {
          ttlMs: 'ttlMs' in kind ? TTL_MS : undefined,
          merge: merges ? append : undefined,
        };
        const model = referenceModel({ families: { default: family }, now: () => now });
        const snapshots: [Snapshot, ModelSnapshot][] = [];
        const told = (rows: readonly ModelRow[]): string[] =>
          rows.map(({ key, value }) => `${text(key)}=${text(value)}`);
        try {
          for (const [turn, { stretches, afterMs, next, scans }] of all.entries()) {
            const value = encodeUtf8(`${turn},`);
            const operations = stretches.flatMap(({ type, from, count }): ModelOperation[] => {
              if (type === 'deleteRange') return [{ type, start: keyOf(from), end: keyOf(from + count) }];
              const keys = numbers(from, count).map(keyOf);
              if (type === 'del') return keys.map((key) => ({ type, key }));
              return keys.map((key) => ({ type: merges ? type : 'put', key, value }));
            });
            now += 1;
            const { timestamp } = await store.write(operations);
            model.apply(timestamp, operations);
            now += 1000 * afterMs;
            if (next === 'compact') await store.compact();
            if (next === 'snapshot') snapshots.push([await store.snapshot(), model.snapshot()]);
            if (next === 'split') await splitAt(store, keyOf(stretches[0]?.from ?? 0));
            if (next === 'truncate') {
              await store.truncateHistory(timestamp);
              model.truncate(timestamp);
            }
            for (const { bounds, reverse, limit, commitsAgo, failingGet = -1 } of scans) {
              const [gte, lt] = bounds
                .toSorted((a, b) => (a as number) - (b as number))
                .map((at) => (at === undefined ? at : keyOf(at)));
              const range =
                reverse && lt === undefined ? { lt: gte, reverse, limit } : { gte, lt, reverse, limit };
              const past =
                commitsAgo === undefined ? undefined : model.commits.at(-1 - commitsAgo)?.timestamp;
              const asOf = past && Math.max(past, model.horizon);
              getsLeft = options.compaction === 'manual' ? failingGet : -1;
              expect(await rowsOf(store.scan({ ...range, asOf }))).toEqual(
                told(model.scan('default', range, asOf)),
              );
              getsLeft = -1;
              expect(await rowsOf(store.scan({ ...range, asOf, prune }))).toEqual(
                told(
                  model
                    .scan('default', { ...range, limit: undefined }, asOf)
                    .filter(prune.where)
                    .slice(0, limit),
                ),
              );
              for (const [snapshot, state] of snapshots.slice(-1))
                expect(await rowsOf(snapshot.scan(range))).toEqual(told(state.scan('default', range)));
            }
          }
        } finally {
          await store.close();
        }
      },
    );
    await fc.assert(property, { numRuns: Number(process.env.CLORTHO_RUNS ?? 150) });
  }, 240_000);

  async function splitAt(store: Store, key: Uint8Array): Promise<void> {
    const shard = (await store.stats()).shards.findLast(({ lower }) => Buffer.compare(lower, key) <= 0);
    if (shard !== undefined && Buffer.compare(shard.lower, key) < 0) await store.splitShard(shard.shard, key);
  }
});

describe.each([false, true])('the blocks that a scan asks for, reverse=%s', (reverse) => {
  const ROWS = 20_000;
  /** Keys in the order of the scan. */
  const keyAt = (place: number): Uint8Array => keyOf(reverse ? 500_000 - place : place);
  const puts = (from: number, count: number) =>
    numbers(from, count).map(
      (place) => ({ type: 'put', key: keyAt(place), value: 'v'.repeat(100) }) as const,
    );
  const dels = (from: number, count: number) =>
    numbers(from, count).map((place) => ({ type: 'del', key: keyAt(place) }) as const);
  const deleteRange = (from: number, count: number) => {
    const [start, end] = reverse
      ? [keyAt(from + count - 1), keyAt(from - 1)]
      : [keyAt(from), keyAt(from + count)];
    return { type: 'deleteRange', start, end } as const;
  };

  async function newStore(options: OpenOptions = {}): Promise<Store> {
    const store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 }, ...options });
    await store.write(puts(0, ROWS));
    await store.compact();
    return store;
  }

  /** Returns how often the cache is asked for a block to find that the first row is that of a place. */
  async function blocksUpTo(
    store: Store,
    place: number | undefined,
    options: ScanOptions = {},
    source: Store | Snapshot = store,
  ): Promise<number> {
    const asked = async (): Promise<number> => {
      const { hits, misses } = (await store.stats()).blockCache;
      return hits + misses;
    };
    const before = await asked();
    const keys = (await rowsOf(source.scan({ ...options, reverse, limit: 1 }))).map(
      (row) => row.split('=')[0],
    );
    expect(keys).toEqual(place === undefined ? [] : [text(keyAt(place))]);
    return (await asked()) - before;
  }

  it('are few under a range delete', async () => {
    const store = await newStore();
    await store.write([deleteRange(0, ROWS - 10)]);
    expect(await blocksUpTo(store, ROWS - 10)).toBeLessThanOrEqual(3);
    await store.close();
  });

  it.each([
    ['under a range delete', [deleteRange(0, ROWS - 10)]],
    ['where another scan has found no row', dels(0, ROWS - 10)],
  ])('are few for one that prunes, %s', async (_, deletes) => {
    await using store = await newStore({ families: { default: { statistics } } });
    await store.write(deletes);
    await blocksUpTo(store, ROWS - 10);
    const onEnd = vi.fn<NonNullable<Prune['onEnd']>>();
    await blocksUpTo(store, ROWS - 10, { prune: { ...prune, onEnd } });
    expect(onEnd.mock.lastCall?.[0].blocksRead).toBeLessThanOrEqual(4);
  });

  it('show a predicate few of the rows in a gap, also of a run with an operand', async () => {
    await using store = await newStore({ families: { default: { statistics, merge: 'append' } } });
    await store.write([...puts(1, ROWS), { type: 'merge', key: keyAt(0), value: 'v' }]);
    await store.write(dels(0, ROWS));
    await blocksUpTo(store, ROWS);
    let shown = 0;
    await blocksUpTo(store, ROWS, { prune: { ...prune, where: () => ++shown > 0 } });
    expect(shown).toBeLessThan(1000);
  });

  it('are few under many that touch each other, and in the past only those of its time count', async () => {
    const store = await newStore({ cacheBytes: 0 });
    const times: number[] = [];
    for (let from = 0; from < ROWS - 1000; from += 1000)
      times.push((await store.write([deleteRange(from, 1000)])).timestamp);
    expect(await blocksUpTo(store, ROWS - 1000)).toBeLessThanOrEqual(3);
    expect(await blocksUpTo(store, 10_000, { asOf: times[9] })).toBeLessThanOrEqual(3);
    await store.close();
  });

  it('are those of the last filling, where a range was cleared and filled again with the same keys', async () => {
    await using store = await newStore({ cacheBytes: 0 });
    const asked = async (options: ScanOptions = {}): Promise<number> => {
      const { misses: before } = (await store.stats()).blockCache;
      expect(await rowsOf(store.scan({ ...options, reverse }))).toHaveLength(ROWS);
      return (await store.stats()).blockCache.misses - before;
    };
    const once = await asked();
    const times: number[] = [];
    for (let round = 0; round < 6; round += 1)
      times.push((await store.write([deleteRange(0, ROWS), ...puts(0, ROWS)])).timestamp);
    expect(await asked()).toBeLessThan(1.5 * once);
    expect(await asked({ asOf: times[3] })).toBeLessThan(1.5 * once);
  });

  it('are few under a range delete over many small files, of which none is open', async () => {
    const tuning = { threads: 0, blockBytes: 1024, fileBytes: 1024 };
    const options = { ...newBackends(), compaction: 'manual', tuning } as const;
    await using writer = await newStore(options);
    await writer.write([deleteRange(500, ROWS - 510)]);
    await using store = await open('memory:', options);
    expect(await rowsOf(store.scan({ reverse }))).toHaveLength(510);
    const { totals, objects } = await store.stats();
    expect(objects.gets).toBeLessThan(totals.current.files / 2);
  });

  it('are not sought anew in many runs to leave out a little of one', async () => {
    const askedAfter = async (cleared: readonly ReturnType<typeof deleteRange>[]): Promise<number> => {
      await using store = await newStore({ cacheBytes: 0, tuning: { threads: 0, blockBytes: 1024 } });
      await store.write([...cleared, ...puts(0, ROWS)]);
      for (let run = 0; run < 20; run += 1)
        await store.write(puts(0, 1000).filter((_, place) => place % 500 === run));
      const { misses: before } = (await store.stats()).blockCache;
      await rowsOf(store.scan({ reverse, limit: 1000 }));
      return (await store.stats()).blockCache.misses - before;
    };
    // A jump would ask for fewer blocks, and from far away take longer: every run reads ahead from one block on again.
    expect(await askedAfter([deleteRange(0, 900)])).toBe(await askedAfter([]));
  });

  it('are few of files that have expired', async () => {
    let now = START;
    const clock = { ...systemClock, now: () => now };
    const store = await newStore({ clock, cacheBytes: 0, families: { default: { ttlMs: 1000 } } });
    now += 2_000_000;
    await store.write(puts(ROWS, 10));
    expect(await blocksUpTo(store, ROWS)).toBeLessThanOrEqual(4);
    await store.close();
  });

  it('do not grow with what the consumer of a queue has deleted', async () => {
    const store = await newStore();
    for (let head = 0; head < ROWS; head += 1000) {
      // A block in every run for each of three legs, and what was deleted since the last scan.
      const runs = head / 1000;
      expect(await blocksUpTo(store, head)).toBeLessThanOrEqual(2 * runs + 10);
      await store.write([...dels(head, 1000), ...puts(ROWS + head, 10)]);
    }
    await store.close();
  });

  it('are few both for a consumer and for a reader that is behind it', async () => {
    await using store = await newStore();
    const { timestamp: asOf } = await store.write(dels(0, ROWS - 20));
    await store.write(dels(ROWS - 20, 10));
    const both = async (): Promise<number[]> => [
      await blocksUpTo(store, ROWS - 10),
      await blocksUpTo(store, ROWS - 20, { asOf }),
    ];
    await both();
    expect(Math.max(...(await both()))).toBeLessThanOrEqual(10);
  });

  it('are few both for a consumer and for a snapshot', async () => {
    await using store = await newStore();
    await store.write(dels(0, ROWS / 2));
    await using snapshot = await store.snapshot();
    await store.write(dels(ROWS / 2, ROWS / 2 - 10));
    const both = async (): Promise<number[]> => [
      await blocksUpTo(store, ROWS - 10),
      await blocksUpTo(store, ROWS / 2, {}, snapshot),
    ];
    await both();
    expect(Math.max(...(await both()))).toBeLessThanOrEqual(10);
  });

  it('are few at the very time of a gap, although its files have later rows', async () => {
    await using store = await newStore();
    const { timestamp: asOf } = await store.write(dels(0, ROWS - 10));
    for (let round = 0; round < 2; round += 1) await store.write(puts(0, ROWS));
    await store.write(puts(ROWS, 1));
    await store.compact();
    await blocksUpTo(store, ROWS - 10, { asOf });
    expect(await blocksUpTo(store, ROWS - 10, { asOf })).toBeLessThanOrEqual(10);
  });

  it('are not sought again for every few large rows that are deleted', async () => {
    await using store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
    await store.write(
      puts(0, 900).map((put, place) => ({ ...put, value: place % 3 === 0 ? '' : 'v'.repeat(5000) })),
    );
    await store.compact();
    const asked = async (): Promise<number> => {
      await rowsOf(store.scan({ reverse }));
      const { hits } = (await store.stats()).blockCache;
      await rowsOf(store.scan({ reverse }));
      return (await store.stats()).blockCache.hits - hits;
    };
    const all = await asked();
    await store.write(numbers(0, 300).map((gap) => deleteRange(3 * gap + 1, 2)));
    expect(await asked()).toBeLessThan(1.5 * all);
  });

  it('are few for each row that a consumer has left behind', async () => {
    await using store = await newStore({ tuning: { threads: 0, blockBytes: 1024 } });
    await store.write(dels(0, ROWS).filter((_, place) => place % 2000 !== 1000));
    const hits = async (): Promise<number> => (await store.stats()).blockCache.hits;
    for (let scan = 0; scan < 2; scan += 1) await rowsOf(store.scan({ reverse }));
    const before = await hits();
    expect(await rowsOf(store.scan({ reverse }))).toHaveLength(10);
    expect((await hits()) - before).toBeLessThanOrEqual(80);
  });

  it('are few the second time that nothing is found, and what is written there later is', async () => {
    const store = await newStore();
    await store.write(dels(0, ROWS));
    expect(await blocksUpTo(store, undefined)).toBeGreaterThan(50);
    expect(await blocksUpTo(store, undefined)).toBeLessThanOrEqual(4);
    await store.write(puts(12_345, 1));
    expect(await blocksUpTo(store, 12_345)).toBeLessThanOrEqual(6);
    await store.close();
  });

  it('are few behind rows that stay, where deletes take far less room than the time to pass them', async () => {
    const store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
    await store.write([...puts(0, 500), ...dels(500, 5 * ROWS)]);
    const asked = async (): Promise<number> => {
      const before = (await store.stats()).blockCache;
      expect(await rowsOf(store.scan({ reverse }))).toHaveLength(500);
      const { hits, misses } = (await store.stats()).blockCache;
      return hits + misses - before.hits - before.misses;
    };
    const first = await asked();
    expect(await asked()).toBeLessThan(first / 3);
    await store.close();
  });

  it('are few for the newest state although a gap was found as of a time that was closed after it', async () => {
    let now = START;
    const store = await newStore({ clock: { ...systemClock, now: () => now } });
    await store.write(dels(0, ROWS));
    now += 1000;
    await blocksUpTo(store, undefined, { asOf: now });
    await blocksUpTo(store, undefined);
    expect(await blocksUpTo(store, undefined)).toBeLessThanOrEqual(4);
    await store.close();
  });

  /** Returns the GETs, and their part of all bytes, of a scan of large rows that is cold, and finds one row after so many that are deleted. */
  async function costOf(
    deleted: number,
    how: ScanOptions = {},
  ): Promise<{ readonly gets: number; readonly part: number }> {
    const rows = 24_000;
    const options: OpenOptions = { ...newBackends(), compaction: 'manual', tuning: { threads: 0 } };
    const writer = await open('memory:', options);
    await writer.write(
      numbers(0, rows).map((place) => ({ type: 'put', key: keyAt(place), value: noise(place, 1000) })),
    );
    await writer.compact();
    await writer.write(
      numbers(0, rows / (deleted + 1)).map((at) => deleteRange((deleted + 1) * at + 1, deleted)),
    );
    await writer.close();
    const store = await open('memory:', options);
    expect(await rowsOf(store.scan({ ...how, reverse }))).toHaveLength(rows / (deleted + 1));
    const { objects, totals } = await store.stats();
    await store.close();
    return { gets: objects.gets, part: objects.bytesGot / totals.current.bytes };
  }

  it.each([99, 1199])(
    'come in large requests where ranges of %i KB each were deleted: to jump would save less than it costs',
    async (deleted) => {
      const { gets, part } = await costOf(deleted);
      expect(gets).toBeLessThan(45);
      expect(part).toBeLessThan(1.05);
    },
  );

  it('come in large requests for one that prunes, too', async () => {
    const { gets } = await costOf(99, { prune: { mayMatch: () => true, where: () => true } });
    expect(gets).toBeLessThan(45);
  });

  it('are a small part of all where ranges of 8 MB each were deleted', async () => {
    const { gets, part } = await costOf(7999);
    expect(gets).toBeLessThan(15);
    expect(part).toBeLessThan(0.1);
  });
});

describe('rows that a scan has passed', () => {
  const puts = (from: number, count: number) =>
    numbers(from, count).map((number) => ({ type: 'put', key: keyOf(number), value: 'put,' }) as const);

  it('are there before they were deleted, behind others that are not', async () => {
    const store = await open('memory:', { compaction: 'manual' });
    await store.write(puts(0, 1000));
    const { timestamp: asOf } = await store.write(puts(0, 999).map(({ key }) => ({ type: 'del', key })));
    await store.del(keyOf(999));
    expect(await rowsOf(store.scan())).toEqual([]);
    expect(await rowsOf(store.scan({ asOf }))).toEqual(['key/000999=put,']);
    await store.close();
  });

  it('have expired, and one that came a microsecond later has not', async () => {
    const store = await open('memory:', {
      time: 'external',
      compaction: 'manual',
      families: { default: { ttlMs: 1 } },
    });
    await store.write(puts(0, 1000), { timestamp: 1000 });
    await store.write(puts(1000, 1), { timestamp: 1001 });
    await store.del('other', { timestamp: 2000 });
    expect(await rowsOf(store.scan())).toEqual(['key/001000=put,']);
    await store.close();
  });

  it('have expired, and are yet what the operand of a clock that lags is applied to', async () => {
    let now = START;
    const store = await open('memory:', {
      compaction: 'manual',
      clock: { ...systemClock, now: () => now },
      families: { default: { ttlMs: 5, merge: 'append' } },
    });
    await store.write(puts(0, 1000));
    now = START + 6000;
    expect(await rowsOf(store.scan())).toEqual([]);
    now = START + 4000;
    await store.write([{ type: 'merge', key: keyOf(999), value: 'operand' }]);
    now = START + 7000;
    expect(await rowsOf(store.scan())).toEqual(['key/000999=put,operand']);
    await store.close();
  });
});

it('what has gone with the limits of a log is no gap for whoever reads the moment before', async () => {
  let now = START;
  const store = await open('memory:', {
    compaction: 'manual',
    clock: { ...systemClock, now: () => now },
    families: { default: { kind: 'log', log: { windowMs: 1000, retainMs: 3000 } } },
  });
  await store.write(numbers(1000, 1000).map((number) => ({ type: 'put', key: keyOf(number), value: 'old' })));
  now += 4_000_000;
  await store.write(numbers(0, 1000).map((number) => ({ type: 'del', key: keyOf(number) })));
  await store.transact(async (transaction) => {
    expect(await rowsOf(transaction.scan())).toHaveLength(1000);
    await store.compact();
    expect(await rowsOf(store.scan())).toEqual([]);
    expect(await rowsOf(transaction.scan())).toHaveLength(1000);
  });
  await store.close();
});

it('what statistics rule out is no gap', async () => {
  const store = await open('memory:', { compaction: 'manual', families: { default: { statistics } } });
  await store.write([{ type: 'put', key: keyOf(500), value: 'a' }]);
  const others = numbers(0, 1000).filter((number) => number !== 500);
  await store.write(others.map((number) => ({ type: 'put', key: keyOf(number), value: 'b' })));
  await store.write([
    ...others.map((number) => ({ type: 'del', key: keyOf(number) }) as const),
    { type: 'put', key: 'z', value: 'b' },
  ]);
  const mayMatch = ({ first }: Record<string, unknown>): boolean =>
    (first as { max: number } | undefined)?.max !== 97;
  expect(await rowsOf(store.scan({ prune: { mayMatch, where: ({ value }) => value[0] !== 97 } }))).toEqual([
    'z=b',
  ]);
  expect(await rowsOf(store.scan())).toEqual(['key/000500=a', 'z=b']);
  await store.close();
});

it('a scan starts over after the one file with range deletes came damaged', async () => {
  const { objects, registers } = newBackends();
  let damagedGets = 0;
  await using store = await open('memory:', {
    registers,
    objects: hookedObjects(objects, (call) => {
      if (call === 'get' && damagedGets-- > 0)
        throw new ClorthoError('CLORTHO_CORRUPT', 'damaged on the way');
    }),
    tuning: { headFileBytes: 0, threads: 0 },
    tableBytes: 0,
    compaction: 'manual',
  });
  await store.write([
    { type: 'deleteRange', start: 'a', end: 'b' },
    { type: 'put', key: 'a', value: 'v' },
  ]);
  damagedGets = 1;
  expect(await rowsOf(store.scan())).toEqual(['a=v']);
});

it('a scan goes on after a checkpoint came damaged while its time was being closed', async () => {
  const { objects, registers } = newBackends();
  let checkpointGets = 0;
  let isDamaged = false;
  await using store = await open('memory:', {
    registers,
    objects: hookedObjects(objects, (call, key) => {
      if (call !== 'get' || !key.startsWith('checkpoint/') || !isDamaged) return;
      if (checkpointGets++ === 0) throw new ClorthoError('CLORTHO_CORRUPT', 'damaged on the way');
    }),
    compaction: 'manual',
  });
  await store.put('a', 'v');
  await store.splitShard(0, 'm');
  // Each scan changes the head of the shard that is not written, and sooner or later folds it.
  for (let scan = 0; scan < 40; scan += 1) {
    const { timestamp: asOf } = await store.put('z', 'v');
    await store.compact();
    isDamaged = true;
    expect(await rowsOf(store.scan({ lt: 'm', asOf }))).toEqual(['a=v']);
    isDamaged = false;
  }
  expect(checkpointGets).toBeGreaterThan(1);
});
