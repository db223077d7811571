/** Reads of a few rows take no more requests, bytes or round trips for what else the store has. */
import { abortable } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  type FamilyOptions,
  type MinMax,
  NOT_RESIDENT,
  type OpenOptions,
  type Operation,
  open,
  type Prune,
  type ValueSet,
} from '../src/index.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { inRounds, sumOf } from './support/rounds.ts';

const MIB = 1024 * 1024;
const LOG = { kind: 'log', log: { windowMs: 1 } } as const;
const keyOf = (number: number): string => `k${100_000 + number}`;
const numbers = (length: number): number[] => Array.from({ length }, (_, at) => at);

/** Returns the writer of batches, a millisecond apart, and a way to handles that read from far away. */
async function written(family: FamilyOptions, batches: readonly Operation[][], more: OpenOptions = {}) {
  const backends = newBackends();
  const options: OpenOptions = {
    ...backends,
    time: 'external',
    compaction: 'manual',
    families: { default: family },
    ...more,
    tuning: { threads: 0, headFileBytes: 0, ...more.tuning },
  };
  const writer = await open('memory:', options);
  onTestFinished(() => writer.close());
  for (const [at, batch] of batches.entries()) await writer.write(batch, { timestamp: 1000 * (at + 1) });
  const newReader = async () => {
    const { objects, rounds } = inRounds(backends.objects);
    const store = await open('memory:', { ...options, objects });
    onTestFinished(() => store.close());
    const before = objects.counters.bytesGot;
    return { store, rounds, bytes: () => objects.counters.bytesGot - before };
  };
  return { options, backends, writer, newReader };
}

/** Has the runs of a store merged with each other, as far as `options` want that. */
async function inOneRun(options: OpenOptions): Promise<void> {
  // Too little time passes for a merge at rest.
  const clock = virtualClock();
  await using store = await open('memory:', { ...options, compaction: 'auto', clock });
  await clock.advance(100);
  await expect.poll(async () => (await store.stats()).totals.delta.runs, { timeout: 20_000 }).toBe(1);
}

async function timesOf(
  entries: AsyncIterable<{ readonly timestamp: number }>,
  most = 1e9,
): Promise<number[]> {
  const times: number[] = [];
  for await (const { timestamp } of entries) if (times.push(timestamp) === most) break;
  return times;
}

describe('operands beneath a range delete', () => {
  const VALUE_BYTES = 64 * 1024;
  const CLEAR: Operation = { type: 'deleteRange', start: 'k', end: 'l' };
  const add = (seed: number): Operation => ({ type: 'merge', key: 'k', value: noise(seed, VALUE_BYTES) });
  const before = numbers(100).map((seed) => [add(seed)]);

  it.each([
    ['in a commit of its own', [[CLEAR], [add(0)], [add(1)]], 2],
    ['in the commit of an operand', [[CLEAR, add(0)], [add(1)], [add(2)]], 3],
    ['as the last', [[CLEAR]], 0],
  ])('are not followed: %s', async (_, after, operands) => {
    const { newReader } = await written({ merge: 'append' }, [...before, ...after]);
    const { store, bytes } = await newReader();
    expect((await store.get('k'))?.length ?? 0).toBe(operands * VALUE_BYTES);
    expect(bytes()).toBeLessThan(20 * VALUE_BYTES);
    expect(store.peek('k')).not.toBe(NOT_RESIDENT);
    expect(await store.get('k', { asOf: 100_000 })).toHaveLength(100 * VALUE_BYTES);
  });

  it('are not followed within a file', async () => {
    const tuning = { deltaRuns: 1, baseBytes: 1e9, runsMax: 1000 };
    const commits = [...before, [CLEAR]];
    const { options, newReader } = await written({ merge: 'append' }, commits, { tuning });
    await inOneRun(options);
    const { store, bytes } = await newReader();
    expect(await store.get('k')).toBeUndefined();
    expect(bytes()).toBeLessThan(20 * VALUE_BYTES);
  });
});

describe('beside large values', () => {
  const neighbours = () =>
    written(
      { merge: 'append' },
      numbers(5).map((commit) => [
        { type: 'put', key: 'a', value: 'v' },
        { type: 'merge', key: 'count', value: `${commit}` },
        { type: 'put', key: 'data', value: noise(commit, MIB) },
      ]),
    );

  it('a get of operands takes none of them', async () => {
    const { newReader } = await neighbours();
    const { store, bytes } = await newReader();
    expect(text(await store.get('count'))).toBe('01234');
    expect(bytes()).toBeLessThan(MIB);
  });

  it('a get of a time before a key was written takes none', async () => {
    const { newReader, writer } = await written({}, [
      [{ type: 'put', key: 'data', value: noise(0, MIB) }],
      [{ type: 'put', key: 'count', value: 'v' }],
    ]);
    await writer.compact();
    const { store, bytes } = await newReader();
    expect(await store.get('count', { asOf: 1500 })).toBeUndefined();
    expect(bytes()).toBeLessThan(MIB);
  });

  it.each([false, true])('a history takes none: merged=%s', async (isMerged) => {
    const { newReader, writer } = await neighbours();
    if (isMerged) await writer.compact();
    const { store, bytes } = await newReader();
    expect(await timesOf(store.history('count'))).toEqual([5000, 4000, 3000, 2000, 1000]);
    expect(bytes()).toBeLessThan(MIB);
  });

  it.each([false, true])('a page of small rows is as large as they are: reverse=%s', async (reverse) => {
    const put = (key: string, seed: number, bytes: number): Operation => ({
      type: 'put',
      key,
      value: noise(seed, bytes),
    });
    const { newReader } = await written({}, [
      [
        ...numbers(20_000).map((row) => put(keyOf(row), row, 100)),
        ...numbers(16).map((row) => put(`z${row}`, row, MIB)),
      ],
    ]);
    const { store, bytes, rounds } = await newReader();
    const bound = reverse ? { lt: keyOf(10_000) } : { gte: keyOf(10_000) };
    expect(await rowsOf(store.scan({ ...bound, reverse, limit: 600 }))).toHaveLength(600);
    expect(rounds).toEqual([1, 1]);
    expect(bytes()).toBeLessThan(3 * 600 * 120);
  });
});

describe('a history in many files', () => {
  const COMMITS = 200;
  const versions = (commits: number, bytes: number): Operation[][] =>
    numbers(commits).map((commit) => [{ type: 'put', key: 'k', value: noise(commit, bytes) }]);

  it.each([
    ['its first entry', {}, 1, [200_000]],
    ['a recent span', { from: 198_500 }, 1e9, [200_000, 199_000, 198_000]],
  ])('reads few of them for %s', async (_, span, most, times) => {
    const { store, rounds } = await (await written(LOG, versions(COMMITS, 10))).newReader();
    expect(await timesOf(store.history('k', span), most)).toEqual(times);
    expect(sumOf(rounds)).toBeLessThanOrEqual(2 * 16);
  });

  it('reads each once for all entries, in a few rounds', async () => {
    const { store, rounds } = await (await written(LOG, versions(COMMITS, 10))).newReader();
    expect(await timesOf(store.history('k'))).toEqual(numbers(COMMITS).map((at) => 1000 * (COMMITS - at)));
    expect(sumOf(rounds)).toBe(2 * COMMITS);
    expect(rounds.length).toBeLessThan(COMMITS / 4);
  });

  it('opens no file for its range deletes where the key has no version', async () => {
    const batches = numbers(10).map((at): Operation[] => [
      { type: 'deleteRange', start: `x${at}`, end: `x${at}z` },
    ]);
    const neighbours = ['a', 'l'].map((key): Operation => ({ type: 'put', key, value: 'v' }));
    const { store, rounds } = await (await written({}, [...batches, neighbours])).newReader();
    expect(await timesOf(store.history('k'))).toEqual([]);
    expect(rounds).toEqual([1]);
  });

  it('of the newest versions, which any commit may outnumber, needs no file once it has begun', async () => {
    const { newReader } = await written({ retention: { versions: 100 } }, versions(40, 10));
    const { store, rounds } = await newReader();
    const entries = store.history('k')[Symbol.asyncIterator]();
    await entries.next();
    const before = sumOf(rounds);
    expect(await timesOf({ [Symbol.asyncIterator]: () => entries })).toHaveLength(39);
    expect(sumOf(rounds)).toBe(before);
  });

  describe('where the newest three versions are kept', () => {
    const VALUE_BYTES = 100_000;
    const archived = async () => {
      const scene = await written({ retention: { versions: 3, keepMs: 1e9 } }, versions(200, VALUE_BYTES));
      await scene.writer.compact();
      return scene;
    };

    it('reads few of those after its end', async () => {
      const { store, bytes } = await (await archived()).newReader();
      expect(await timesOf(store.history('k', { to: 2500 }))).toEqual([2000, 1000]);
      expect(bytes()).toBeLessThan(40 * VALUE_BYTES);
    });

    it('reads few of those that are truncated', async () => {
      const { writer, newReader } = await archived();
      await writer.truncateHistory(200_000);
      const { store, bytes } = await newReader();
      expect(await timesOf(store.history('k'))).toEqual([200_000, 199_000, 198_000]);
      expect(bytes()).toBeLessThan(40 * VALUE_BYTES);
    });
  });

  it('reads few large versions for its first entry', async () => {
    const { store, bytes } = await (await written({}, versions(16, MIB))).newReader();
    await timesOf(store.history('k'), 1);
    expect(bytes()).toBeLessThan(6 * MIB);
  });
});

describe('a pruned scan', () => {
  it('of files whose statistics are too large for the manifest asks no block of them, and opens many together', async () => {
    const [FILES, ROWS] = [64, 300];
    const statistics = [
      { type: 'bloom', name: 'id', column: { type: 'bytes', offset: 0, length: 7 } },
    ] as const;
    const put = (row: number): Operation => ({ type: 'put', key: keyOf(row), value: keyOf(row) });
    const commits = numbers(FILES).map((file) => numbers(ROWS).map((row) => put(file * ROWS + row)));
    const { newReader } = await written({ ...LOG, statistics }, commits, { tuning: { blockBytes: 256 } });
    const { store, rounds } = await newReader();
    const wanted = keyOf(40 * ROWS);
    const mayMatch = vi.fn<Prune['mayMatch']>(
      ({ id }) => (id as ValueSet | undefined)?.mayContain(wanted) !== false,
    );
    const where: Prune['where'] = ({ value }) => text(value) === wanted;
    expect(await rowsOf(store.scan({ prune: { mayMatch, where } }))).toHaveLength(1);
    expect(mayMatch.mock.calls.length).toBeLessThan(6 * FILES);
    expect(rounds.length).toBeLessThan(FILES / 3);

    // Where the files from the twentieth on match, fewer and fewer are opened ahead.
    const { store: other } = await newReader();
    const isLate = (id: ValueSet): boolean =>
      numbers(44).some((file) => [0, 1, 2].every((row) => id.mayContain(keyOf((20 + file) * ROWS + row))));
    const late: Prune = {
      mayMatch: ({ id }) => id === undefined || isLate(id as ValueSet),
      where: ({ key }) => text(key)?.endsWith('00') === true,
    };
    expect(await rowsOf(other.scan({ prune: late, limit: 12 }))).toHaveLength(12);
    expect((await other.stats()).openFiles.loads).toBeLessThan(42);
  });

  it.each([0, 3])(
    'backwards leaps over the old versions of a key, of which the newest %i do not match',
    async (others) => {
      const [COMMITS, VALUE_BYTES] = [200, 50_000];
      const statistics = [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] as const;
      const commits = numbers(COMMITS).map((commit): Operation[] => [
        { type: 'put', key: 'a', value: noise(commit, VALUE_BYTES).fill(0, 0, 1) },
        {
          type: 'put',
          key: 'k',
          value: noise(commit, VALUE_BYTES).fill(commit < COMMITS - others ? 1 : 0, 0, 1),
        },
      ]);
      const tuning = { deltaRuns: 1, baseBytes: 1e9, runsMax: 1000, runsHard: 1000 };
      const { options, newReader } = await written({ statistics }, commits, { tuning });
      await inOneRun(options);
      const { store, bytes } = await newReader();
      const prune: Prune = {
        mayMatch: ({ first }) => first === undefined || (first as MinMax).max > 0,
        where: ({ value }) => value[0] === 1,
      };
      expect(await rowsOf(store.scan({ reverse: true, prune }))).toHaveLength(others === 0 ? 1 : 0);
      expect(bytes()).toBeLessThan((COMMITS * VALUE_BYTES) / 4);
    },
  );
});

describe('in many small shards', () => {
  const [SHARDS, ROWS] = [64, 10];
  const sharded = (family: FamilyOptions = {}) =>
    written(
      family,
      [numbers(SHARDS * ROWS).map((row) => ({ type: 'put', key: keyOf(row), value: noise(row, 100) }))],
      { shards: numbers(SHARDS - 1).map((at) => keyOf((at + 1) * ROWS)) },
    );

  it.each([false, true])('a scan waits for ever more of them together: reverse=%s', async (reverse) => {
    const { store, rounds } = await (await sharded()).newReader();
    expect(await rowsOf(store.scan({ reverse }))).toHaveLength(SHARDS * ROWS);
    expect(sumOf(rounds)).toBe(SHARDS);
    expect(rounds.length).toBeLessThan(SHARDS / 2);
  });

  it('a scan has asked for 16 files when it is given up, and a read of one that it never came to can be given up, too', async () => {
    const { options, backends } = await sharded();
    let answered = 40;
    const hanging: (AbortSignal | undefined)[] = [];
    const objects = hookedObjects(backends.objects, (_, key, signal) => {
      if (!key.startsWith('sst/') || answered-- > 0) return undefined;
      hanging.push(signal);
      return abortable(new Promise<void>(() => undefined), signal);
    });
    await using store = await open('memory:', { ...options, objects });
    const giveUp = async (
      requests: number,
      read: (signal: AbortSignal) => Promise<unknown>,
    ): Promise<void> => {
      const [stop, before] = [new AbortController(), hanging.length];
      const reading = codeOf(() => read(stop.signal));
      await vi.waitUntil(() => hanging.length >= before + requests, { timeout: 30_000 });
      stop.abort();
      expect(await reading).toBe('CLORTHO_ABORTED');
    };
    await giveUp(16, (signal) => rowsOf(store.scan({ signal })));
    expect(hanging.length).toBe(16);
    await giveUp(1, (signal) => store.get(keyOf(45 * ROWS), { signal }));
    expect(hanging.filter((signal) => signal?.aborted !== true)).toEqual([]);
  });

  it('a pruned scan opens none that statistics rule out', async () => {
    const statistics = [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] as const;
    const { writer, newReader } = await sharded({ statistics });
    const value = (row: number): Uint8Array => Uint8Array.of(row < 20 * ROWS ? 1 : 0);
    await writer.write(
      numbers(SHARDS * ROWS).map((row) => ({ type: 'put', key: keyOf(row), value: value(row) })),
      { timestamp: 2000 },
    );
    await writer.compact();
    const { store, rounds } = await newReader();
    const prune: Prune = {
      mayMatch: ({ first }) => first === undefined || (first as MinMax).max > 0,
      where: () => true,
    };
    expect(await rowsOf(store.scan({ prune }))).toHaveLength(20 * ROWS);
    expect(sumOf(rounds)).toBe(2 * 20);
  });

  it('a scan asks none beyond its range, and no more than twice those of its limit', async () => {
    const { newReader } = await sharded();
    const [bounded, limited] = [await newReader(), await newReader()];
    await rowsOf(bounded.store.scan({ gte: keyOf(20 * ROWS), lt: keyOf(31 * ROWS) }));
    expect(sumOf(bounded.rounds)).toBe(11);
    await rowsOf(limited.store.scan({ limit: 5 * ROWS }));
    expect(sumOf(limited.rounds)).toBeLessThanOrEqual(2 * 5);
  });
});

it.each(['from', 'to'])(
  'a history refuses milliseconds as `%s`, and does not list nothing or all',
  async (name) => {
    await using store = await open('memory:');
    await store.put('k', 'v');
    await expect(timesOf(store.history('k', { [name]: Date.now() }))).rejects.toThrow(
      `${name} is in microseconds`,
    );
  },
);
