/** Gets that come together are made in waves while that pays, and answer as they would one by one. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { encodeUtf8, type Hash64, hashBytes, randomBelow, seededRandom, systemClock } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { type OpenOptions, open, type ReadOptions, type Store } from '../../src/index.ts';
import { NO_OPTIONS } from '../../src/input/known-options.ts';
import { type Getter, GetWaves } from '../../src/read/get-waves.ts';
import { PointReads } from '../../src/read/point-reads.ts';
import { codeOf, text } from '../support/answers.ts';

const KEY = encodeUtf8('key');
/** With it no turn is ever over. */
const STOPPED = { ...systemClock, monotonic: () => 0 };

/** Waves over nothing: every key has a row, or none has. */
function newWaves(get: Getter['get'] = () => undefined, peekAll: Getter['peekAll'] = () => undefined) {
  const world = { hasRows: true, sizes: [] as number[], turn: undefined as Promise<void> | undefined };
  const prefetch = (_: unknown, count: number): number => {
    world.sizes.push(count);
    return world.hasRows ? count : 0;
  };
  const waves = new GetWaves({ prefetch }, { look: () => world.turn }, { get, peekAll });
  /** Returns the share of so many gets that have joined. */
  const run = async (callers: number, gets: number): Promise<number> => {
    let [made, joined] = [0, 0];
    const call = async (): Promise<void> => {
      while (made++ < gets) {
        const joins = waves.wants(KEY);
        joined += Number(joins);
        await (joins ? waves.join(KEY, {}) : Promise.resolve());
      }
    };
    await Promise.all(Array.from({ length: callers }, call));
    return joined / gets;
  };
  return { waves, world, run };
}

describe('waves', () => {
  it('take the gets of many callers whose rows are found, and hardly any others', async () => {
    const { world, run } = newWaves();
    expect(await run(1, 50_000)).toBeLessThan(0.01);
    expect(await run(4, 50_000)).toBeLessThan(0.05);
    expect(await run(256, 50_000)).toBeGreaterThan(0.9);
    world.hasRows = false;
    expect(await run(256, 100_000)).toBeLessThan(0.06);
    world.hasRows = true;
    expect(await run(32, 50_000)).toBeGreaterThan(0.9);
    expect(await run(1, 50_000)).toBeLessThan(0.02);
  });

  it('hold a bounded number, wait for the next turn, and leave long keys alone', async () => {
    const { waves, world, run } = newWaves();
    await run(256, 50_000);
    expect(waves.wants(new Uint8Array(257))).toBe(false);
    let endTurn = (): void => undefined;
    world.turn = new Promise((resolve) => {
      endTurn = resolve;
    });
    world.sizes = [];
    const joined = Array.from({ length: 200_000 }).flatMap(() =>
      waves.wants(KEY) ? [waves.join(KEY, {})] : [],
    );
    expect(joined.length).toBeGreaterThan(1000);
    expect(joined.length).toBeLessThanOrEqual(2048);
    await new Promise(setImmediate);
    expect(world.sizes).toEqual([]);
    endTurn();
    await Promise.all(joined);
    expect(Math.max(...world.sizes)).toBe(64);
  });

  it('make only those gets by themselves that were not answered together, wave after wave', async () => {
    const { waves } = newWaves(
      (key) => encodeUtf8(`alone ${key[0]}`) as Uint8Array<ArrayBuffer>,
      ({ keys, values }) => {
        for (let place = 0; place < keys.count; place += 1) {
          const [first = 0] = keys.keyAt(place);
          if (first % 3 > 0)
            values[place] = first % 3 === 1 ? undefined : new Uint8Array(encodeUtf8(`${first}`));
        }
      },
    );
    await fc.assert(
      fc.property(fc.array(fc.nat(255), { maxLength: 200, size: 'max' }), async (numbers) => {
        const answers = await Promise.all(numbers.map((number) => waves.join(Uint8Array.of(number), {})));
        expect(answers.map(text)).toEqual(
          numbers.map((one) => [`alone ${one}`, undefined, `${one}`][one % 3]),
        );
      }),
    );
  });

  it('give a get without options none of an earlier wave', async () => {
    const { waves } = newWaves((_, { family = 'none' }) => new Uint8Array(encodeUtf8(family)));
    for (const options of [{ family: 'first' }, NO_OPTIONS]) {
      const answers = await Promise.all([waves.join(KEY, options), waves.join(KEY, options)]);
      expect(answers.map(text)).toEqual([options.family ?? 'none', options.family ?? 'none']);
      await waves.rest();
    }
  });

  it('make every get with its own key, hash, options and context, whatever the others throw or call', async () => {
    const context = new AsyncLocalStorage<number>();
    onTestFinished(() => context.disable());
    const describeGet = (key: Uint8Array, { family }: ReadOptions, { low, high }: Hash64): string =>
      `${key.join()} ${family} ${low} ${high} ${context.getStore()}`;
    const inner: Promise<unknown>[] = [];
    const { waves } = newWaves((key, options, hash) => {
      // As a merge operator may, while key and hash are in use.
      if (options.family !== undefined) inner.push(waves.join(KEY, {}));
      if (key[0] === 0) throw new Error(describeGet(key, options, hash));
      return encodeUtf8(describeGet(key, options, hash)) as Uint8Array<ArrayBuffer>;
    });
    const anyKey = fc.oneof(fc.uint8Array({ maxLength: 3 }), fc.uint8Array({ maxLength: 256 }));
    await fc.assert(
      fc.property(fc.array(anyKey, { maxLength: 200 }), async (keys) => {
        const expected: string[] = [];
        const answers = keys.map((key, at) =>
          context.run(at, () => {
            const [options, hash, given] = [{ family: `${at}` }, { low: 0, high: 0 }, key.slice()];
            hashBytes(key, 0, key.length, hash);
            expected.push(describeGet(key, options, hash));
            const answer = waves.join(given, options).then(text, (error: Error) => error.message);
            given.fill(7);
            return answer;
          }),
        );
        expect(await Promise.all(answers)).toEqual(expected);
        await Promise.all(inner.splice(0));
      }),
    );
  });
});

describe('a store with many callers', () => {
  const ROWS = 6000;
  const keyOf = (number: number): string => `k${number}${'x'.repeat(number % 5)}`;

  /** Rows in Current of two families, which were read until gets join waves. */
  async function newStore(own: OpenOptions = {}, url = 'memory:') {
    const store = await open(url, { compaction: 'manual', families: { other: {} }, ...own });
    onTestFinished(() => store.close());
    const puts = ['default', 'other'].flatMap((family) =>
      Array.from({ length: ROWS }, (_, number) => ({
        type: 'put' as const,
        family,
        key: keyOf(number),
        value: `${family} ${number}`,
      })),
    );
    const { timestamp } = await store.write(puts, { timestamp: own.time === 'external' ? 1 : undefined });
    await store.compact();
    const prefetch = vi.spyOn(PointReads.prototype, 'prefetch');
    onTestFinished(() => prefetch.mockRestore());
    for (let round = 0; round < 300; round += 1) await getSome(store);
    const prefetched = (): number => prefetch.mock.results.reduce((sum, { value }) => sum + Number(value), 0);
    prefetch.mockClear();
    return { store, timestamp, prefetched };
  }

  const getSome = (store: Store, options?: ReadOptions): Promise<unknown[]> =>
    Promise.all(Array.from({ length: 100 }, (_, number) => store.get(keyOf(number), options).then(text)));

  it.each([256 * 2 ** 20, 2 ** 20])(
    'answers with what was written, beside commits and merges, with a cache of %i bytes',
    async (cacheBytes) => {
      const { store, timestamp, prefetched } = await newStore({ cacheBytes });
      const written = new Map<string, string | undefined>();
      const random = seededRandom(cacheBytes);
      const wrong: string[] = [];
      // Each has keys of its own, and one piece of memory for all of them.
      const call = async (caller: number): Promise<void> => {
        const memory = Buffer.alloc(16);
        for (let step = 0; step < 1500; step += 1) {
          const number = caller + 60 * randomBelow(random, ROWS / 60);
          const family = randomBelow(random, 2) === 0 ? 'default' : 'other';
          const [name, kind] = [`${family} ${number}`, randomBelow(random, 200)];
          const key = memory.subarray(0, memory.write(keyOf(number)));
          if (kind < 2) {
            written.set(name, kind === 0 ? undefined : `${step}`);
            await (kind === 0 ? store.del(key, { family }) : store.put(key, `${step}`, { family }));
            continue;
          }
          const options = { family, asOf: kind < 20 ? timestamp : undefined };
          const expected = kind < 20 || !written.has(name) ? name : written.get(name);
          const got = store.get(key, options);
          memory.fill(0);
          Object.assign(options, { family: 'none', asOf: 1 });
          if (text(await got) !== expected) wrong.push(name);
          if (caller === 0 && step % 500 === 250) await store.compact();
        }
      };
      await Promise.all(Array.from({ length: 60 }, (_, caller) => call(caller)));
      expect(wrong).toEqual([]);
      expect(prefetched()).toBeGreaterThan(cacheBytes > 2 ** 20 ? 30_000 : 100);
    },
  );

  it('answers known rows without a get by itself, and counts every get once', async () => {
    const { store, timestamp } = await newStore({ cacheBytes: 8 * 2 ** 20, refreshMs: 600_000 });
    const alone = vi.spyOn(PointReads.prototype, 'peek');
    onTestFinished(() => alone.mockRestore());
    const before = (await store.stats()).rowCache;
    await getSome(store);
    await getSome(store, { asOf: timestamp });
    expect(alone).not.toHaveBeenCalled();
    await Promise.all(Array.from({ length: ROWS - 100 }, (_, number) => store.get(keyOf(100 + number))));
    const { rowCache, hashIndex } = await store.stats();
    expect([rowCache.hits - before.hits, rowCache.misses - before.misses]).toEqual([200, ROWS - 100]);
    expect(Math.min(hashIndex.hits, alone.mock.calls.length)).toBeGreaterThan(100);
  });

  /** Each wave has keys from all over. */
  async function getAll(store: Store, options?: ReadOptions): Promise<unknown[]> {
    const values: unknown[] = [];
    const get = async (step: number): Promise<void> => {
      const number = (step * 2311) % ROWS;
      values[number] = text(await store.get(keyOf(number), options));
    };
    for (let from = 0; from < ROWS; from += 150)
      await Promise.all(Array.from({ length: 150 }, (_, step) => get(from + step)));
    return values;
  }

  it.each(['this', 'another'])(
    'reads by the slots of all shards, but not what %s handle has deleted in one',
    async (who) => {
      const url = `memory:slots-beside-${who}`;
      const { store, timestamp } = await newStore(
        { cacheBytes: 8 * 2 ** 20, refreshMs: 600_000, shards: ['k3'] },
        url,
      );
      await using other = await open(url, { compaction: 'manual' });
      await getAll(store);
      using again = vi.spyOn(PointReads.prototype, 'peekByHash');
      const before = await store.stats();
      await getAll(store);
      const { rowCache, hashIndex } = await store.stats();
      expect(
        Math.min(rowCache.hits - before.rowCache.hits, hashIndex.hits - before.hashIndex.hits),
      ).toBeGreaterThan(1000);
      expect(again.mock.calls.length).toBeLessThan(ROWS / 10);
      const numbers = Array.from({ length: ROWS }, (_, number) => number);
      const isDeleted = (number: number): boolean => number >= 4000 && number % 7 === 0;
      const deletes = numbers.filter(isDeleted).map((one) => ({ type: 'del' as const, key: keyOf(one) }));
      const { token } = await (who === 'this' ? store : other).write(deletes);
      await store.get('k', { atLeast: token });
      expect(await getAll(store)).toEqual(
        numbers.map((one) => (isDeleted(one) ? undefined : `default ${one}`)),
      );
      expect(new Set(await getAll(store, { asOf: timestamp - 1 }))).toEqual(new Set([undefined]));
    },
  );

  it('answers as a model does of any time, whoever has put, deleted or deleted ranges', async () => {
    const keys = Array.from({ length: 16 }, (_, number) => String.fromCodePoint(97 + number));
    const place = fc.nat(keys.length - 1);
    const step = fc.record({
      kind: fc.constantFrom('put', 'put', 'del', 'deleteRange'),
      places: fc.tuple(place, place).map((both) => both.toSorted((left, right) => left - right)),
      isOwn: fc.boolean(),
      /** How many commits back the reads after it look. */
      reads: fc.array(fc.nat(3), { maxLength: 4 }),
    });
    let stores = 0;
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 16 }), fc.boolean(), async (steps, isSplit) => {
        const url = `memory:model-of-waves-${stores++}`;
        const options = { compaction: 'manual', clock: STOPPED } as const;
        await using store = await open(url, { ...options, shards: isSplit ? ['h'] : [] });
        await using other = await open(url, options);
        const first = await store.write(keys.map((key) => ({ type: 'put', key, value: key })));
        const states = [{ timestamp: first.timestamp, values: keys as (string | undefined)[] }];
        await store.getMany(keys);
        for (const [at, { kind, places, isOwn, reads }] of steps.entries()) {
          const [from = 0, last = 0] = places;
          const [key, end] = [keys[from] as string, `${keys[last]}0`];
          const operation = {
            put: { type: 'put', key, value: `${at}` },
            del: { type: 'del', key },
            deleteRange: { type: 'deleteRange', start: key, end },
          } as const;
          const { timestamp, token } = await (isOwn ? store : other).write([operation[kind]]);
          await store.get('z', { atLeast: token });
          const values = [...(states[0]?.values ?? [])];
          values.fill(kind === 'put' ? `${at}` : undefined, from, 1 + (kind === 'deleteRange' ? last : from));
          states.unshift({ timestamp, values });
          for (const back of reads.filter((commits) => commits < states.length)) {
            const found = await store.getMany(keys, {
              asOf: back === 0 ? undefined : states[back]?.timestamp,
            });
            expect(found.map(text)).toEqual(states[back]?.values);
          }
        }
      }),
    );
  });

  it('reads as of Dates, of which some are the same', async () => {
    let nowMs = Date.now();
    const clock = { ...systemClock, now: () => 1000 * nowMs };
    const { store } = await newStore({ clock, refreshMs: 600_000 });
    const earlyMs = nowMs + 1000;
    nowMs += 2000;
    await store.put(keyOf(1), 'new');
    const asOf = (ms: number): ReadOptions => ({ asOf: new Date(ms) });
    await getSome(store, asOf(nowMs));
    const alone = vi.spyOn(PointReads.prototype, 'peek');
    onTestFinished(() => alone.mockRestore());
    await getSome(store, asOf(nowMs));
    expect(alone).not.toHaveBeenCalled();
    const values = await Promise.all([nowMs, earlyMs, nowMs].map((ms) => store.get(keyOf(1), asOf(ms))));
    expect(values.map(text)).toEqual(['new', 'default 1', 'new']);
  });

  it('judges the rows of a wave by the clock, known ones and those of the hash index', async () => {
    let aheadMicros = 0;
    const clock = { ...systemClock, now: () => systemClock.now() + aheadMicros };
    const { store, prefetched } = await newStore({
      clock,
      cacheBytes: 8 * 2 ** 20,
      refreshMs: 3_600_000,
      families: { default: { ttlMs: 600_000 }, other: {} },
    });
    for (let round = 0; round < 2; round += 1) await getAll(store);
    const before = prefetched();
    aheadMicros = 601_000_000;
    expect(new Set(await getAll(store))).toEqual(new Set([undefined]));
    expect(prefetched() - before).toBeGreaterThan(0.9 * ROWS);
  });

  it('reads a wave as of an external time that only another handle has seen', async () => {
    const url = 'memory:external-time-of-a-wave';
    const { store, prefetched } = await newStore({ time: 'external', refreshMs: 600_000 }, url);
    await using other = await open(url, { compaction: 'manual' });
    await other.put(keyOf(0), 'new', { timestamp: 2 });
    expect((await getSome(store, { asOf: 2 }))[0]).toBe('new');
    expect(prefetched()).toBe(100);
  });

  it('fails those gets of a wave whose options are wrong, wherever they stand', async () => {
    const { store, timestamp, prefetched } = await newStore();
    await store.truncateHistory((await store.put('later', 'v')).timestamp);
    const kinds: [ReadOptions, string][] = [
      [{}, 'default 1'],
      [{ family: 'other' }, 'other 1'],
      [{ family: 'none' }, 'CLORTHO_INVALID'],
      [{ asOf: 2 ** 52 }, 'CLORTHO_INVALID'],
      [{ asOf: timestamp }, 'CLORTHO_HISTORY_TRUNCATED'],
    ];
    const answerTo = ([options]: (typeof kinds)[number]): Promise<string | undefined> =>
      store.get(keyOf(1), options).then(text, (error: { code: string }) => error.code);
    await fc.assert(
      fc.property(fc.array(fc.constantFrom(...kinds), { minLength: 16, maxLength: 80 }), async (asked) => {
        expect(await Promise.all(asked.map(answerTo))).toEqual(asked.map(([, answer]) => answer));
      }),
    );
    expect(prefetched()).toBeGreaterThan(1600);
  });

  it('closes the time that a wave reads as of, on every shard', async () => {
    const { store, prefetched } = await newStore({ shards: ['k'] });
    const { timestamp } = await store.put('a', 'on the other shard');
    await getSome(store, { asOf: timestamp });
    expect(prefetched()).toBe(100);
    expect((await store.stats()).shards[1]?.floor).toBeGreaterThanOrEqual(timestamp);
  });

  it('catches up before a wave once the process was stopped for long', async () => {
    let stoppedMs = 0;
    const clock = { ...systemClock, monotonic: () => systemClock.monotonic() + stoppedMs };
    const url = 'memory:stopped-before-a-wave';
    const { store, prefetched } = await newStore({ clock, refreshMs: 600_000 }, url);
    await using other = await open(url, { compaction: 'manual' });
    await other.put(keyOf(0), 'new');
    await new Promise(setImmediate);
    stoppedMs = 3_600_000;
    expect((await getSome(store))[0]).toBe('new');
    expect(prefetched()).toBe(100);
  });

  it('asks a row filter in the context of each get', async () => {
    const { store, prefetched } = await newStore();
    const context = new AsyncLocalStorage<string>();
    onTestFinished(() => context.disable());
    const asked: boolean[] = [];
    const keep = (key: Uint8Array): boolean => asked.push(text(key) === context.getStore()) > 0;
    const family = await store.createFamily('filtered', { filter: { name: 'all', version: 1, keep } });
    const keys = Array.from({ length: 100 }, (_, number) => keyOf(number));
    await Promise.all(keys.map((key) => family.put(key, 'v')));
    await family.getMany(keys);
    asked.length = 0;
    await Promise.all(keys.map((key) => context.run(key, () => family.get(key))));
    expect(prefetched()).toBeGreaterThanOrEqual(100);
    expect(asked).toEqual(keys.map(() => true));
  });

  it('prefetches for getMany the rows that are known and those of the hash index', async () => {
    const { store, prefetched } = await newStore({ cacheBytes: 8 * 2 ** 20 });
    const numbers = Array.from({ length: ROWS + 300 }, (_, number) => (number * 11) % (ROWS + 300));
    const readAll = async (): Promise<void> => {
      for (let from = 0; from < numbers.length; from += 150) {
        const some = numbers.slice(from, from + 150);
        const values = await store.getMany(some.map(keyOf), { family: 'other' });
        expect(values.map(text)).toEqual(some.map((one) => (one < ROWS ? `other ${one}` : undefined)));
      }
    };
    await readAll();
    const [before, earlier] = [prefetched(), await store.stats()];
    await readAll();
    const { rowCache, hashIndex } = await store.stats();
    const [known, indexed] = [rowCache.hits - earlier.rowCache.hits, hashIndex.hits - earlier.hashIndex.hits];
    expect(Math.min(known, indexed)).toBeGreaterThan(1000);
    // Some blocks are indexed between the prefetch of a row and its read.
    expect(prefetched() - before).toBeGreaterThan(0.95 * (known + indexed));
    const again = prefetched();
    await store.getMany(numbers.map(keyOf), { family: 'other' });
    expect(prefetched() - again).toBeGreaterThan(0.9 * ROWS);
  });

  it('answers a getMany by slots, but for long keys, and not below the horizon', async () => {
    const { store, timestamp } = await newStore({ clock: STOPPED });
    const numbers = Array.from({ length: 100 }, (_, number) => number);
    const [keys, values] = [numbers.map(keyOf), numbers.map((one) => `default ${one}`)];
    using alone = vi.spyOn(PointReads.prototype, 'peek');
    for (const asOf of [undefined, timestamp])
      expect((await store.getMany(keys, { asOf })).map(text)).toEqual(values);
    expect(alone).not.toHaveBeenCalled();
    const long = 'l'.repeat(257);
    await store.truncateHistory((await store.put(long, 'long')).timestamp);
    for (let round = 0; round < 2; round += 1)
      expect((await store.getMany([long, ...keys])).map(text)).toEqual(['long', ...values]);
    expect(await codeOf(() => store.getMany(keys, { asOf: timestamp }))).toBe('CLORTHO_HISTORY_TRUNCATED');
  });

  it('keeps the keys of a getMany while a merge operator makes another', async () => {
    const { store } = await newStore({ clock: STOPPED });
    const inner: Promise<unknown>[] = [];
    const keys = Array.from({ length: 20 }, (_, number) => keyOf(number));
    const merge = (older: Uint8Array): Uint8Array => {
      inner.push(store.getMany(keys.map((key) => `not ${key}`)));
      return older;
    };
    const family = await store.createFamily('merged', { merge: { name: 'first', version: 1, merge } });
    await Promise.all(keys.map((key) => family.put(key, key)));
    await Promise.all(keys.map((key) => family.merge(key, 'operand')));
    await store.getMany(keys);
    inner.length = 0;
    expect((await family.getMany(keys)).map(text)).toEqual(keys);
    expect(await Promise.all(inner)).not.toEqual([]);
  });

  it('refuses a get of a row filter, which would call that again', async () => {
    const { store } = await newStore();
    const inner: Promise<string>[] = [];
    const keep = (): boolean => {
      if (inner.length < 1000) inner.push(codeOf(() => store.get('k', { family: 'filtered' })));
      return true;
    };
    await store.createFamily('filtered', { filter: { name: 'reads', version: 1, keep } });
    await store.put('k', 'v', { family: 'filtered' });
    await getSome(store);
    await store.get('k', { family: 'filtered' });
    expect(new Set(await Promise.all(inner))).toEqual(new Set(['CLORTHO_INVALID']));
  });

  it('fails a get alone, and answers those that were made before it was closed', async () => {
    // Who waits for the next turn may find the store closed.
    const { store, prefetched } = await newStore({
      clock: STOPPED,
      tuning: { headFileBytes: 0, threads: 0 },
    });
    const refused = codeOf(() => store.get('k0', { family: 'none' }));
    const answers = Promise.all(Array.from({ length: 15 }, () => getSome(store)));
    const closing = store.close();
    expect(await codeOf(() => store.get('k0'))).toBe('CLORTHO_CLOSED');
    expect(await refused).not.toBe('none');
    for (const some of await answers)
      expect(some).toEqual(Array.from({ length: 100 }, (_, number) => `default ${number}`));
    await closing;
    expect(prefetched()).toBeGreaterThanOrEqual(1500);
  });
});
