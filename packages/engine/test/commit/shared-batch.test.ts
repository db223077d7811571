/** Puts and deletes that share a batch come to what they would with one each. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { EMPTY_BYTES, systemClock } from '@clortho/base';
import { type CollectorDefinition, PUT } from '@clortho/sst';
import { virtualClock } from '@clortho/testkit';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { Answers } from '../../src/commit/answers.ts';
import { CommitQueue } from '../../src/commit/commit-queue.ts';
import { type CommitMessage, open, type Store, type WriteResult } from '../../src/index.ts';
import { BatchMemory } from '../../src/input/batch-memory.ts';
import { codeOf, messageOf, rowsOf } from '../support/answers.ts';
import { newBackends, newGate } from '../support/backends.ts';
import { newScene, quiet } from '../support/condition-scene.ts';

const FAMILIES = ['default', 'other'];

interface Call {
  readonly type: 'put' | 'del' | 'write' | 'put if absent' | 'microtask' | 'turn';
  readonly family: string;
  readonly key: string;
  readonly length: number;
}

const often = <const T>(usual: T, ...others: T[]): fc.Arbitrary<T> =>
  fc.oneof({ weight: 8, arbitrary: fc.constant(usual) }, fc.constantFrom(...others));

const anyCall: fc.Arbitrary<Call> = fc.record({
  type: often('put', 'del', 'del', 'del', 'write', 'put if absent', 'microtask', 'turn'),
  family: often('default', 'default', 'other'),
  key: fc.nat(40).map(String),
  length: often(10, 0, 3, 200, 20_000),
});

function make(store: Store, { type, family, key }: Call, value: Uint8Array): Promise<WriteResult> {
  if (type === 'write') return store.write([{ type: 'put', family, key, value }]);
  if (type === 'del') return store.del(key, { family });
  return store.put(key, value, { family, ifAbsent: type === 'put' ? undefined : true });
}

it('calls come to what they do in their order', async () => {
  const calls = fc.array(anyCall, { maxLength: 300, size: 'max' });
  await fc.assert(
    fc.property(calls, fc.constantFrom(50, 2000, 1e6), async (all, queueBytes) => {
      await using store = await open('memory:', {
        ...quiet,
        queueBytes,
        shards: ['2'],
        families: { other: {} },
      });
      const model = new Map(FAMILIES.map((family) => [family, new Map<string, string>()]));
      const told: Promise<number>[] = [];
      const holds: boolean[] = [];
      for (const [at, call] of all.entries()) {
        const { type, family, key, length } = call;
        if (type === 'microtask' || type === 'turn') {
          await (type === 'turn' ? systemClock.sleep(0) : Promise.resolve());
          continue;
        }
        const rows = model.get(family) as Map<string, string>;
        const value = Buffer.alloc(length, `${at} `);
        holds.push(type !== 'put if absent' || !rows.has(key));
        if (type === 'del') rows.delete(key);
        else if (holds.at(-1) === true) rows.set(key, value.toString());
        told.push(
          make(store, call, value).then(
            ({ timestamp }) => timestamp,
            () => 0,
          ),
        );
        value.fill(0);
      }
      const times = await Promise.all(told);
      expect(times.map((time) => time > 0)).toEqual(holds);
      const committed = times.filter((time) => time > 0);
      expect(committed).toEqual(committed.toSorted((one, two) => one - two));
      for (const [family, rows] of model)
        expect(await rowsOf(store.scan({ family }))).toEqual(
          [...rows.keys()].sort().map((key) => `${key}=${rows.get(key)}`),
        );
      await systemClock.sleep(0); // Who is refused is told before the group gives up its room.
      expect((await store.stats()).queued).toEqual({ batches: 0, bytes: 0 });
    }),
    { numRuns: 200 },
  );
});

it('each call counts as a batch: in the queue, in its commit, and when it is given up', async () => {
  const clock = virtualClock();
  const { store, far } = await newScene({ clock, closeMsMax: 50 });
  const commits: number[] = [];
  const listen = (message: unknown): void => void commits.push((message as CommitMessage).batches);
  subscribe('clortho:commit', listen);
  onTestFinished(() => void unsubscribe('clortho:commit', listen));
  const puts = (count: number) => Array.from({ length: count }, () => codeOf(() => store.put('k', 'v')));
  await Promise.all(puts(100));
  expect(commits).toEqual([100]);

  const gate = newGate();
  far.onSwap = () => gate.wait();
  const sent = puts(30);
  await gate.reached;
  const waiting = puts(70);
  expect((await store.stats()).queued).toEqual({ batches: 70, bytes: 140 });
  const closing = messageOf(() => store.close());
  await clock.advance(50);
  expect(await closing).toContain('batches=100');
  expect(new Set(await Promise.all(sent))).toEqual(new Set(['CLORTHO_OUTCOME_UNKNOWN']));
  expect(new Set(await Promise.all(waiting))).toEqual(new Set(['CLORTHO_UNAVAILABLE']));
  gate.open();
});

it('a row that a collector or a check refuses fails its own call', async () => {
  const refuse = (value: Uint8Array): void => {
    if (value[0] === '!'.charCodeAt(0)) throw new Error('refused');
  };
  const picky: CollectorDefinition = {
    name: 'picky',
    version: 1,
    create: () => ({
      add: (row) => refuse(row.valueBytes.subarray(row.valueStart)),
      finishBlock: () => EMPTY_BYTES,
      finishFile: () => EMPTY_BYTES,
    }),
    decode: () => undefined,
  };
  const merge = { name: 'picky', version: 1, merge: (older: Uint8Array) => older, check: refuse };
  const families = { collected: { statistics: [picky] }, checked: { merge } };
  await using store = await open('memory:', { ...quiet, ...newBackends(), families });
  for (const family of Object.keys(families)) {
    const puts = ['a', 'b', '!', 'c'].map((key) => store.put(key, key, { family }));
    const outcomes = (await Promise.allSettled(puts)).map(({ status }) => status);
    expect(outcomes).toEqual(['fulfilled', 'fulfilled', 'rejected', 'fulfilled']);
    expect(await rowsOf(store.scan({ family }))).toEqual(['a=a', 'b=b', 'c=c']);
  }
});

it('callers who shared the only batch of a commit are waited for, and one alone is not', async () => {
  const areAwaited = (calls: number): Promise<boolean> => {
    const answers = new Answers(systemClock);
    answers.give([{ batch: { bytes: 10, calls }, resolve: () => undefined }], { timestamp: 1, token: {} });
    return answers.given();
  };
  expect([await areAwaited(2), await areAwaited(1)]).toEqual([true, false]);
});

describe('a queue', () => {
  const family = {} as Family;

  function newQueue(bytesMax = 1e9) {
    const memory = new BatchMemory();
    const queue = new CommitQueue(bytesMax, memory, new AbortController().signal, () => undefined);
    const put = (count: number, bytes = 10): Promise<WriteResult>[] =>
      Array.from({ length: count }, () => queue.submitRow(family, PUT, new Uint8Array(bytes), EMPTY_BYTES));
    return { memory, queue, put, sizes: () => queue.batches.map(({ batch }) => batch.calls) };
  }

  it('makes larger batches the more calls come, and has a promise for each', () => {
    const { put, sizes } = newQueue();
    expect(new Set(put(200)).size).toBe(200);
    expect(sizes()).toEqual([1, 4, 16, 64, 64, 51]);
  });

  it('keeps the batches of large rows small', () => {
    const { put, sizes } = newQueue();
    expect(put(11, 8000)).toHaveLength(11);
    expect(sizes()).toEqual([1, 2, 2, 2, 2, 2]);
  });

  it.each(['next', 'takeGroup'] as const)('adds nothing to what it has named by %s', (method) => {
    const { memory, queue, put } = newQueue();
    expect(put(2)).toHaveLength(2);
    const named = [...queue[method]()];
    expect(memory.reserve(0)).toBe(20);
    expect(put(1)).toHaveLength(1);
    expect(named.map(({ batch }) => batch.calls)).toEqual([1, 1]);
  });

  it.each(['refuse', 'clear'] as const)('adds nothing to what has left it by %s', async (method) => {
    const { queue, put, sizes } = newQueue();
    const gone = Promise.allSettled(put(2));
    queue[method](() => true, new Error('refused'));
    expect(put(1)).toHaveLength(1);
    expect(sizes()).toEqual([1]);
    if (method === 'refuse') await gone;
  });

  it('sets nothing aside for those who wait for room', () => {
    const { memory, queue, put } = newQueue(210);
    expect(put(22)).toHaveLength(22);
    const end = memory.reserve(0);
    expect(put(10)).toHaveLength(10);
    expect([queue.bytes, queue.outside, memory.reserve(0) - end]).toEqual([210, 11, 100]);
  });
});
