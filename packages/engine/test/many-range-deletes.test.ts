/** Files with many range deletes, up to more than a call takes arguments. */
import { type Clock, ClorthoError, encodeUtf8, systemClock } from '@clortho/base';
import { RangeDeleteIndex } from '@clortho/sst';
import { type ModelOperation, referenceModel } from '@clortho/testkit';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { NOT_RESIDENT, type Operation, open, type Store } from '../src/index.ts';
import { codeOf, rowsOf, text, versionsOf } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { countTurns } from './support/turns.ts';

const COUNT = 130_000;

it('a batch of many range deletes, each followed by a put into it, keeps what was put last', async () => {
  const store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
  const pairs = 40_000; // Each put looked at every range: that took half a minute.
  const operations = Array.from({ length: pairs }, (_, number): Operation[] => {
    const prefix = `k${String(number % (pairs / 2)).padStart(6, '0')}`;
    return [
      { type: 'put', key: `${prefix}/old`, value: `${number}` },
      { type: 'deleteRange', start: prefix, end: `${prefix}~` },
      { type: 'put', key: `${prefix}/root`, value: `${number}` },
    ];
  });
  await store.write(operations.flat());
  expect(text(await store.get('k000007/root'))).toBe(`${pairs / 2 + 7}`);
  expect(await store.get('k000007/old')).toBeUndefined();
  expect((await store.stats()).totals.delta.rows).toBe(pairs / 2);
  await store.close();
});

it('reads and merges go on beside a hundred thousand range deletes', async () => {
  const store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
  await store.put('k000005', 'deleted');
  const operations: Operation[] = Array.from({ length: COUNT }, (_, number) => {
    const start = `k${String(number).padStart(6, '0')}`;
    return { type: 'deleteRange', start, end: `${start}~` };
  });
  await store.write([...operations, { type: 'put', key: 'z', value: 'there' }]);
  for (const when of ['before', 'after']) {
    expect(text(await store.get('z')), when).toBe('there');
    expect(await store.get('k000005'), when).toBeUndefined();
    await store.compact();
  }
  await store.close();
});

const keyOf = (number: number): Uint8Array => encodeUtf8(`k${String(number).padStart(4, '0')}`);
const ranges = (from: number, count: number, every: number, width: number): ModelOperation[] =>
  Array.from({ length: count }, (_, at) => {
    const start = from + at * every;
    return { type: 'deleteRange', start: keyOf(start), end: keyOf(start + width) };
  });

it('those of a large file are put into an index once, however many commits and reads follow', async () => {
  const options = { ...newBackends(), compaction: 'manual', tuning: { threads: 0 } } as const;
  const writer = await open('memory:', options);
  await writer.write([...ranges(0, 1000, 2, 1), { type: 'put', key: 'z', value: 'there' }]);
  const reader = await open('memory:', options);
  const of = vi.spyOn(RangeDeleteIndex, 'inSteps');
  for (let commit = 0; commit < 5; commit += 1) {
    const { token: atLeast } = await writer.write(ranges(5000 + commit, 1, 1, 1));
    const reads = [0, 1, 2].flatMap(() => [
      reader.get('z', { atLeast }),
      rowsOf(reader.scan({ atLeast })),
      versionsOf(reader.history('z', { atLeast })),
    ]);
    await Promise.all(reads);
  }
  const indexed = of.mock.calls.reduce((sum, [given]) => sum + [...given].length, 0);
  of.mockRestore();
  expect(indexed).toBeGreaterThanOrEqual(1000);
  expect(indexed).toBeLessThan(1030);
  await Promise.all([writer.close(), reader.close()]);
});

describe('a large index', () => {
  /** Returns a store with 9,000 range deletes, on whose clock each look takes a turn. */
  async function newStore(backends = newBackends()): Promise<Store> {
    let now = 0;
    const clock: Clock = { ...systemClock, monotonic: () => (now += 5) };
    const store = await open('memory:', { ...backends, clock, refreshMs: 1e9, compaction: 'manual' });
    await store.write(['k0001', 'k0002', 'z'].map((key) => ({ type: 'put', key, value: 'there' })));
    await store.write(ranges(0, 9000, 1, 1));
    return store;
  }

  it('is made in turns, once for all views that are read meanwhile', async () => {
    await using store = await newStore();
    const inSteps = vi.spyOn(RangeDeleteIndex, 'inSteps');
    expect(store.peek('k0001')).toBe(NOT_RESIDENT);
    const counter = countTurns();
    const first = store.get('k0001');
    await store.put('y', 'later');
    expect(await Promise.all([first, store.get('k0002')])).toEqual([undefined, undefined]);
    counter.stop();
    expect(inSteps).toHaveBeenCalledTimes(1);
    inSteps.mockRestore();
    expect(counter.turns).toBeGreaterThan(25);
    expect(store.peek('k0001')).toBeUndefined();
  });

  it('is tried again after a file could not be read', async () => {
    const backends = newBackends();
    await (await newStore(backends)).close();
    let refused: string | undefined;
    const objects = hookedObjects(backends.objects, (_, key) => {
      if (key === refused) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'refused');
    });
    await using store = await open('memory:', { ...backends, objects, readOnly: true });
    // The rows can be read, and the range deletes cannot.
    const files = (await store.stats()).shards[0]?.families[0]?.entries;
    refused = `sst/${files?.find(({ rangeDeletes }) => rangeDeletes > 0)?.id}.sst`;
    expect(await codeOf(() => rowsOf(store.scan()))).toBe('CLORTHO_UNAVAILABLE');
    refused = undefined;
    expect(await rowsOf(store.scan())).toHaveLength(1);
  });
});

it('those of several files, large and small, delete what they do in the model', async () => {
  const KEYS = 300;
  const commit = fc.record({
    type: fc.constantFrom('put', 'merge'),
    writtenEvery: fc.constantFrom(1, 3, 50),
    from: fc.nat(KEYS),
    count: fc.constantFrom(0, 3, 70, 300),
    every: fc.integer({ min: 2, max: 5 }),
    width: fc.constantFrom(1, 1, 1, 40),
    isLast: fc.boolean(),
  });
  const commits = fc.array(commit, { minLength: 3, maxLength: 7 });
  const property = fc.property(commits, fc.constantFrom(0, 1e6), async (all, tableBytes) => {
    const store = await open('memory:', {
      compaction: 'manual',
      time: 'external',
      tableBytes,
      tuning: { threads: 0, blockBytes: 200 },
      families: { default: { merge: 'append' } },
    });
    const merge = (older: Uint8Array, newer: Uint8Array): Uint8Array => Buffer.concat([older, newer]);
    const model = referenceModel({ families: { default: { merge } } });
    for (const [at, { type, writtenEvery, from, count, every, width, isLast }] of all.entries()) {
      const rows = Array.from({ length: KEYS / writtenEvery }, (_, number): ModelOperation => {
        return { type, key: keyOf(number * writtenEvery), value: encodeUtf8(`${at}`) };
      });
      const deletes = ranges(from, count, every, width);
      const operations = isLast ? [...rows, ...deletes] : [...deletes, ...rows];
      await store.write(operations, { timestamp: at + 1 });
      model.apply(at + 1, operations);
    }
    for (let asOf = 1; asOf <= all.length; asOf += 1) {
      for (const reverse of [false, true]) {
        const rows = model.scan('default', { reverse }, asOf);
        const expected = rows.map(({ key, value }) => `${text(key)}=${text(value)}`);
        expect(await rowsOf(store.scan({ asOf, reverse }))).toEqual(expected);
      }
    }
    for (const key of all.map(({ from }) => keyOf(from))) {
      const versions = model.history('default', key);
      const expected = versions.map(({ timestamp, value }) => `${timestamp}:${text(value) ?? 'del'}`);
      expect(await versionsOf(store.history(key))).toEqual(expected);
    }
    await store.close();
  });
  await fc.assert(property, { numRuns: 60 });
});
