/** What reads of a store that has aged wait for, one after the other, and what they leave where it is. */
import { abortable, ClorthoError, systemClock } from '@clortho/base';
import type { ObjectStore } from '@clortho/object-store';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  type FamilyOptions,
  type OpenOptions,
  type Operation,
  open,
  type ScanOptions,
} from '../src/index.ts';
import { fetchedAhead } from '../src/verify/fetched-ahead.ts';
import { viewAfter } from '../src/view/restarts.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { inRounds, sumOf } from './support/rounds.ts';

const LOG = { kind: 'log', log: { windowMs: 1 } } as const;
const keyOf = (number: number): string => `k${100_000 + number}`;
const timeOf = (commit: number): number => 1000 * (commit + 1);
const puts = (numbers: readonly number[]): Operation[] =>
  numbers.map((number) => ({ type: 'put', key: keyOf(number), value: noise(number, 100), family: 'f' }));
const from = (first: number, length: number, step = 1): number[] =>
  Array.from({ length }, (_, at) => first + at * step);

/** Returns the writer of so many commits, a millisecond apart, and a way to handles that read from far away. */
async function aged(
  family: FamilyOptions,
  commits: number,
  batchOf: (commit: number) => Operation[],
  fileBytes?: number,
) {
  const backends = newBackends();
  const options = {
    ...backends,
    time: 'external',
    compaction: 'manual',
    families: { f: family },
    tuning: { threads: 0, headFileBytes: 0, blockBytes: 1000, fileBytes },
  } satisfies OpenOptions;
  const writer = await open('memory:', options);
  onTestFinished(() => writer.close());
  for (let commit = 0; commit < commits; commit += 1)
    await writer.write(batchOf(commit), { timestamp: timeOf(commit) });
  const newReader = async (more: OpenOptions = {}, failing?: number) => {
    const { objects, rounds } = inRounds(backends.objects, failing);
    const store = await open('memory:', { ...options, objects, ...more });
    onTestFinished(() => store.close());
    return { store, reader: store.family('f'), rounds };
  };
  return { options, writer, newReader, counters: backends.objects.counters };
}

describe('a get of a key with operands in many runs', () => {
  const RUNS = 40;
  const withPutAt = (put: number) =>
    aged({ ...LOG, merge: 'append' }, RUNS, (commit) => [
      { type: commit === put ? 'put' : 'merge', key: 'k', value: `${commit},`, family: 'f' },
    ]);
  const valueFrom = (first: number): string => `${from(first, RUNS - first).join()},`;

  it.each([0, undefined])('asks them together, each once: cacheBytes=%s', async (cacheBytes) => {
    const { reader, rounds } = await (await withPutAt(0)).newReader({ cacheBytes });
    expect(text(await reader.get('k'))).toBe(valueFrom(0));
    expect(sumOf(rounds)).toBe(2 * RUNS);
    expect(rounds.length).toBeLessThan(RUNS / 3);
  });

  it('asks none below a put, once they are open', async () => {
    const { reader, rounds } = await (await withPutAt(RUNS - 4)).newReader({ cacheBytes: 0 });
    await reader.get('k', { asOf: timeOf(RUNS - 5) });
    await reader.get('k');
    rounds.length = 0;
    expect(text(await reader.get('k'))).toBe(valueFrom(RUNS - 4));
    expect(rounds).toEqual([1, 3]);
  });

  it('asks none below a fold that is known', async () => {
    const { writer, newReader } = await withPutAt(0);
    const { store, reader } = await newReader();
    await reader.get('k');
    for (const commit of [RUNS, RUNS + 1])
      await writer.family('f').merge('k', '+', { timestamp: timeOf(commit) });
    const before = (await store.stats()).blockCache.hits;
    expect(text(await reader.get('k', { atLeast: 'latest' }))).toBe(`${valueFrom(0)}++`);
    expect((await store.stats()).blockCache.hits - before).toBe(1);
  });

  it('gives up what it has asked for in vain', async () => {
    const { options } = await aged({ ...LOG, merge: 'append' }, 8, (commit) => [
      { type: commit === 6 ? 'put' : 'merge', key: 'k', value: `${commit}`, family: 'f' },
      ...from(0, 50).map(
        (number) => ({ type: 'merge', key: keyOf(number), value: 'v', family: 'f' }) as const,
      ),
    ]);
    let answered = Number.POSITIVE_INFINITY;
    const hanging: (AbortSignal | undefined)[] = [];
    const objects = hookedObjects(options.objects, (_, __, signal) => {
      if (answered-- > 0) return undefined;
      hanging.push(signal);
      return abortable(new Promise<void>(() => undefined), signal);
    });
    await using store = await open('memory:', { ...options, objects, cacheBytes: 0 });
    await store.get(keyOf(0), { family: 'f' });
    answered = 2;
    expect(text(await store.get('k', { family: 'f' }))).toBe('67');
    expect(hanging.map((signal) => signal?.aborted)).toEqual([true, true, true, true]);

    // … and all, where it is given up itself.
    answered = 1;
    const stop = new AbortController();
    const reading = codeOf(() => store.getMany(['k'], { family: 'f', signal: stop.signal }));
    await vi.waitUntil(() => hanging.length === 9);
    stop.abort();
    expect(await reading).toBe('CLORTHO_ABORTED');
    expect(hanging.filter((signal) => signal?.aborted !== true)).toEqual([]);
  });

  it('asks no further where most rows are puts', async () => {
    const { newReader } = await aged({ ...LOG, merge: 'append' }, 8, (commit) => [
      { type: commit % 2 === 0 ? 'put' : 'merge', key: 'k', value: `${commit}`, family: 'f' },
      { type: 'merge', key: 'other', value: 'v', family: 'f' },
      ...puts(from(0, 3)),
    ]);
    const { reader, rounds } = await newReader({ cacheBytes: 0 });
    await reader.get('other');
    rounds.length = 0;
    expect(text(await reader.get('k'))).toBe('67');
    expect(rounds).toEqual([1, 1]);
  });

  it('leaves no request behind that later reads would wait for in vain', async () => {
    const { options } = await aged({ ...LOG, merge: 'append' }, 3, (commit) => [
      { type: commit === 1 ? 'put' : 'merge', key: 'k', value: `${commit}`, family: 'f' },
      { type: 'merge', key: `k${commit}`, value: 'v', family: 'f' },
      { type: 'merge', key: 'a', value: 'v', family: 'f' },
    ]);
    const files = new Set<string>();
    const objects = hookedObjects(options.objects, (_, key, signal) => {
      const isNew = key.startsWith('sst/') && !files.has(key);
      if (!isNew || files.add(key).size < 3) return undefined;
      return abortable(new Promise<void>(() => undefined), signal);
    });
    await using store = await open('memory:', { ...options, objects });
    expect(text(await store.get('k', { family: 'f' }))).toBe('12');
    expect(files.size).toBe(3);
    const read = () => store.get('k0', { family: 'f', signal: AbortSignal.timeout(200) });
    expect(await codeOf(read)).toBe('CLORTHO_ABORTED');
    expect(text(await read())).toBe('v');
  });

  it('fails only by what it has come to', async () => {
    const { newReader } = await withPutAt(0);
    const outcomes = new Set<string | undefined>();
    for (let failing = 1; failing < 2 * RUNS; failing += 3) {
      const { reader } = await newReader({}, failing);
      outcomes.add(await reader.get('k').then(text, (error: Error) => error.message));
      expect(text(await reader.get('k'))).toBe(valueFrom(0));
    }
    expect(outcomes).toEqual(new Set(['refused', valueFrom(0)]));
  });
});

describe('rows that are over', () => {
  const [COMMITS, ROWS] = [30, 100];
  const ascending = (commit: number): Operation[] => puts(from(commit * ROWS, ROWS));

  it.each([false, true])('by their time to live are not fetched: merged=%s', async (isMerged) => {
    const { writer, newReader, counters } = await aged({ ttlMs: 2 }, COMMITS, ascending);
    if (isMerged) await writer.compact();
    for (const commit of [COMMITS - 1, COMMITS / 2]) {
      const { reader, rounds } = await newReader();
      const before = counters.bytesGot;
      const [first] = await rowsOf(reader.scan({ asOf: timeOf(commit), limit: 1 }));
      expect(first).toMatch(keyOf((commit - 1) * ROWS));
      expect(rounds.length).toBeLessThanOrEqual(2);
      expect(counters.bytesGot - before).toBeLessThan(4 * ROWS * 100);
    }
  });

  it('by their time to live are not looked up, and the others are, to their last microsecond', async () => {
    const { reader, rounds } = await (await aged({ ttlMs: 2 }, COMMITS, ascending)).newReader();
    expect(await reader.get(keyOf(0), { asOf: timeOf(2) })).toBeUndefined();
    expect(rounds).toEqual([]);
    expect(await reader.get(keyOf(0), { asOf: timeOf(2) - 1 })).toEqual(noise(0, 100));
    expect(await rowsOf(reader.scan({ asOf: timeOf(2) - 1 }))).toHaveLength(2 * ROWS);
  });

  it('by their time to live fill files of Current that are not opened', async () => {
    const { writer, newReader } = await aged({ ttlMs: 2 * COMMITS }, COMMITS, ascending, 10_000);
    await writer.compact();
    await writer.write(puts([COMMITS * ROWS]), { timestamp: timeOf(4 * COMMITS) });
    const { reader, rounds } = await newReader();
    expect(await rowsOf(reader.scan())).toHaveLength(1);
    expect(rounds).toEqual([1]);
  });

  it('by their time to live still count where an operand came in time', async () => {
    const { newReader } = await aged({ ttlMs: 2, merge: 'append' }, 6, (commit) => [
      { type: 'merge', key: 'k', value: `${commit}`, family: 'f' },
    ]);
    expect(text(await (await newReader()).reader.get('k'))).toBe('012345');
    expect(await rowsOf((await newReader()).reader.scan())).toEqual(['k=012345']);
  });

  it('by a delete are not fetched out of History', async () => {
    const { writer, newReader } = await aged({}, COMMITS, (commit) => [
      { type: 'deleteRange', start: 'k', end: keyOf(commit * ROWS), family: 'f' },
      ...ascending(commit),
    ]);
    await writer.compact();
    const { reader, rounds } = await newReader();
    const [first] = await rowsOf(reader.scan({ asOf: timeOf(20), limit: 1 }));
    expect(first).toMatch(keyOf(20 * ROWS));
    expect(sumOf(rounds)).toBeLessThanOrEqual(4);
    expect(await rowsOf(reader.scan({ asOf: timeOf(21) - 1 }))).toHaveLength(ROWS);
  });
});

it('who follows a log takes each small file in one request, and who looks for a key takes its tail first', async () => {
  const { newReader } = await aged(LOG, 3, (commit) => puts(from(commit * 50, 50)));
  const following = await newReader();
  expect(await rowsOf(following.reader.scan({ gte: keyOf(100) }))).toHaveLength(50);
  expect(following.rounds).toEqual([1]);
  const looking = await newReader();
  await looking.reader.get(keyOf(100));
  expect(looking.rounds).toEqual([1, 1]);
});

it.each([false, true])(
  'a scan that comes from another shard does not wait for run after run: reverse=%s',
  async (reverse) => {
    const [RUNS, ROWS, SHARDS] = [20, 400, 4];
    const { writer, newReader } = await aged(LOG, RUNS, (commit) => puts(from(commit, ROWS, RUNS)));
    for (let shard = 1, last = 0; shard < SHARDS; shard += 1)
      last = (await writer.splitShard(last, keyOf((shard * RUNS * ROWS) / SHARDS + 70))).right;
    const { reader, rounds } = await newReader();
    expect(await rowsOf(reader.scan({ reverse }))).toHaveLength(RUNS * ROWS);
    expect(rounds.length).toBeLessThan(2 * RUNS);
  },
);

it('the newest version of a history takes few of the others', async () => {
  const { newReader, writer, counters } = await aged({}, 200, (commit) => [
    { type: 'put', key: 'k', value: noise(commit, 4000), family: 'f' },
  ]);
  await writer.compact();
  const { reader } = await newReader();
  const before = counters.bytesGot;
  for await (const _ of reader.history('k')) break;
  expect(counters.bytesGot - before).toBeLessThan(40 * 4000);
});

describe.each([false, true])('a scan with a limit: reverse=%s', (reverse) => {
  const [RUNS, ROWS] = [20, 2000];
  const interleaved = () => aged(LOG, RUNS, (commit) => puts(from(commit, ROWS, RUNS)));
  const behind = (rows: number) => (reverse ? { lt: keyOf(RUNS * ROWS - rows) } : { gte: keyOf(rows) });

  it.each([100, 1000])('asks all runs at once for their share of a page of %d', async (limit) => {
    const PAGES = 5;
    const { newReader, counters } = await interleaved();
    const { reader, rounds } = await newReader();
    await rowsOf(reader.scan({ reverse, limit: 1 }));
    rounds.length = 0;
    const before = counters.bytesGot;
    for (let page = 0; page < PAGES; page += 1)
      expect(await rowsOf(reader.scan({ ...behind(page * limit), reverse, limit }))).toHaveLength(limit);
    expect(rounds.length).toBeLessThanOrEqual(2 * PAGES);
    expect(counters.bytesGot - before).toBeLessThan(2 * PAGES * limit * 110);
  });

  it('takes the blocks of one file with its seek', async () => {
    const { reader, rounds } = await (await aged({}, 1, () => puts(from(0, ROWS)))).newReader();
    expect(await rowsOf(reader.scan({ gte: keyOf(5), lt: keyOf(1995), reverse, limit: 500 }))).toHaveLength(
      500,
    );
    expect(rounds).toEqual([1, 1]);
  });

  it('takes them so in a transaction, too', async () => {
    const { store, rounds } = await (await aged({}, 1, () => puts(from(0, ROWS)))).newReader();
    const range = { family: 'f', gte: keyOf(5), lt: keyOf(1995), reverse, limit: 500 };
    const { value } = await store.transact((transaction) => rowsOf(transaction.scan(range)), {
      timestamp: timeOf(1),
    });
    expect(value).toHaveLength(500);
    expect(rounds).toEqual([1, 1]);
  });

  it('takes those of runs that are opened for it with their seeks, too', async () => {
    const { reader, rounds } = await (await aged(LOG, 2, (run) => puts(from(run, ROWS, 2)))).newReader();
    expect(await rowsOf(reader.scan({ reverse, limit: 500 }))).toHaveLength(500);
    expect(rounds).toEqual([2, 2]);
  });

  it('reads nothing for it beyond its range, and nothing for one that is a precaution', async () => {
    const { newReader, counters } = await interleaved();
    const bytesOf = async (options: ScanOptions): Promise<number> => {
      const { reader } = await newReader();
      const before = counters.bytesGot;
      await using scan = reader.scan({ ...options, reverse });
      await scan.next();
      return counters.bytesGot - before;
    };
    const few = { gte: keyOf(1004), lt: keyOf(1008) };
    expect(await bytesOf({ ...few, limit: 10_000 })).toBe(await bytesOf(few));
    expect(await bytesOf({ ...behind(1000), limit: 100_000 })).toBe(
      await bytesOf({ ...behind(1000), limit: 4 }),
    );
  });

  it.each<Operation>([
    { type: 'merge', key: 'a', value: 'v', family: 'f' },
    { type: 'deleteRange', start: 'a', end: 'b', family: 'f' },
  ])('expects nothing beside a $type', async (operation) => {
    const { newReader } = await aged({ merge: 'append' }, 1, () => [operation, ...puts(from(0, ROWS))]);
    const { reader, rounds } = await newReader();
    await rowsOf(reader.scan({ gte: keyOf(5), reverse, limit: 500 }));
    expect(rounds.length).toBeGreaterThan(5);
  });

  it('is not held up by operands and range deletes in files of other keys', async () => {
    const { newReader, writer } = await aged({ merge: 'append' }, 1, () => puts(from(0, ROWS)));
    await writer.write(
      [
        { type: 'merge', key: 'a', value: 'v', family: 'f' },
        { type: 'deleteRange', start: 'b', end: 'c', family: 'f' },
      ],
      { timestamp: timeOf(1) },
    );
    const { reader, rounds } = await newReader();
    expect(await rowsOf(reader.scan({ gte: keyOf(5), lt: keyOf(1995), reverse, limit: 500 }))).toHaveLength(
      500,
    );
    expect(rounds).toHaveLength(2);
  });

  it('waits about as often as without one where most rows are deleted', async () => {
    const { newReader } = await aged(LOG, 2, (commit) =>
      commit === 0
        ? puts(from(0, 10_000))
        : from(200, 9600).map((number) => ({ type: 'del', key: keyOf(number), family: 'f' })),
    );
    const roundsOf = async (limit?: number): Promise<number> => {
      const { reader, rounds } = await newReader();
      let rows = 0;
      for await (const _ of reader.scan({ reverse, limit })) if (++rows === 300) break;
      return rounds.length;
    };
    expect(await roundsOf(300)).toBeLessThanOrEqual((await roundsOf()) + 2);
  });
});

it('puts that wait for each other read their conditions together', async () => {
  const { store, reader, rounds } = await (await aged({}, 1, () => puts(from(0, 1000)))).newReader();
  await reader.get(keyOf(0));
  rounds.length = 0;
  const putOf = (number: number, at: number) =>
    store.put(keyOf(number), 'v', { family: 'f', ifVersion: timeOf(0), timestamp: timeOf(at + 1) });
  await Promise.all(from(50, 18, 50).map(putOf));
  expect(sumOf(rounds)).toBe(18);
  expect(rounds.length).toBeLessThanOrEqual(3);
});

it('a small file that came damaged is fetched again', async () => {
  const { options } = await aged(LOG, 1, () => puts(from(0, 50)));
  let requests = 0;
  const far = hookedObjects(options.objects, () => undefined);
  const get: typeof far.get = async (key, range) => {
    const bytes = await far.get(key, range);
    const isFirst = key.startsWith('sst/') && ++requests === 1;
    return isFirst ? bytes?.map((byte, at) => (at === 2000 ? ~byte : byte)) : bytes;
  };
  await using store = await open('memory:', { ...options, objects: { ...far, get } });
  expect(await rowsOf(store.scan({ family: 'f' }))).toHaveLength(50);
  expect(requests).toBeGreaterThan(1);
});

describe('answers that were damaged on the way', () => {
  /** Returns a handle to operands in three runs, to which the first answer about each file comes as `spoil` makes it. */
  async function spoilt(spoil: (bytes: Uint8Array) => Uint8Array) {
    const { options } = await aged({ ...LOG, merge: 'append' }, 3, (commit) => [
      { type: 'merge', key: 'k', value: `${commit}`, family: 'f' },
    ]);
    const files = new Set<string>();
    const get: ObjectStore['get'] = async (key, range) => {
      const isFirst = key.startsWith('sst/') && !files.has(key) && files.add(key);
      const bytes = await options.objects.get(key, range);
      return isFirst ? spoil(bytes) : bytes;
    };
    const lost: string[] = [];
    const store = await open('memory:', {
      ...options,
      objects: { ...options.objects, get },
      cacheBytes: 0,
      tableBytes: 0,
      onEvent: (event) => void (event.type === 'objectLost' && lost.push(event.object)),
    });
    onTestFinished(() => store.close());
    return { reader: store.family('f'), files, lost, objects: options.objects };
  }

  it('do not fail a read, though they are of several files', async () => {
    const { reader } = await spoilt((bytes) =>
      bytes.map((byte, at) => (at === bytes.length - 20 ? ~byte : byte)),
    );
    expect(text(await reader.get('k'))).toBe('012');
  });

  it('are asked for again once each, and eight times in all', async () => {
    const source = { replace: (lost: Error) => Promise.reject(lost) };
    const restarts: string[] = [];
    const after = (file: number) =>
      codeOf(() =>
        viewAfter(
          source,
          new ClorthoError('CLORTHO_CORRUPT', `file=${file}`),
          {} as never,
          restarts,
          undefined,
        ),
      );
    const codes: unknown[] = [];
    for (const file of [0, 0, 1, 2, 3, 4, 5, 6, 7, 8]) codes.push(await after(file));
    expect(from(0, 10).filter((at) => codes[at] === 'CLORTHO_CORRUPT')).toEqual([1, 9]);
  });

  it('do not keep a loss from being told', async () => {
    const { reader, files, lost, objects } = await spoilt((bytes) => bytes.subarray(1));
    expect(text(await reader.get('k'))).toBe('012');
    const [gone] = [...files] as [string];
    lost.length = 0;
    await objects.delete([gone]);
    for (let reads = 0; reads < 2; reads += 1)
      expect(await codeOf(() => reader.get('k'))).toBe('CLORTHO_CORRUPT');
    expect(lost).toEqual([gone]);
  });
});

describe('many small files', () => {
  const FILES = 64;
  const log = () => aged(LOG, FILES, (commit) => puts(from(commit * 20, 20)));

  it('are warmed together', async () => {
    const { reader, rounds } = await (await log()).newReader();
    await reader.warm();
    expect(Math.max(...rounds)).toBeLessThanOrEqual(32);
    expect(rounds.length).toBeLessThan(FILES / 4);
  });

  it('are warmed a few at a time where there is little room', async () => {
    const { reader, rounds } = await (await log()).newReader({ cacheBytes: 100_000 });
    await reader.warm();
    expect(Math.max(...rounds)).toBe(4);
  });

  it('are verified together', async () => {
    const { store, rounds } = await (await log()).newReader();
    expect(await store.verify()).toMatchObject({ findings: [], files: FILES });
    expect(sumOf(rounds)).toBe(FILES);
    expect(Math.max(...rounds)).toBeLessThanOrEqual(1 + 16);
    expect(rounds.length).toBeLessThan(FILES / 2);
  });

  it('are not asked for any more once verifying has failed', async () => {
    const { options } = await log();
    const signals: (AbortSignal | undefined)[] = [];
    const objects = hookedObjects(options.objects, (_, key, signal) => {
      if (!key.startsWith('sst/')) return undefined;
      if (signals.push(signal) === 1) throw new Error('refused');
      return abortable(new Promise<void>(() => undefined), signal);
    });
    await using store = await open('memory:', { ...options, objects });
    await expect(store.verify()).rejects.toThrow('refused');
    // The first has ended: it is the one that was refused.
    expect(signals.slice(1).map((signal) => signal?.aborted)).toEqual(Array(16).fill(true));
  });
});

it('a file of which some blocks were read is warmed in one request', async () => {
  const { reader, rounds } = await (await aged({}, 1, () => puts(from(0, 1000)))).newReader();
  await reader.getMany(from(0, 20, 50).map(keyOf));
  rounds.length = 0;
  await reader.warm();
  expect(await rowsOf(reader.scan())).toHaveLength(1000);
  expect(rounds).toEqual([1]);
});

it('large files are verified with no more than 16 MiB ahead', async () => {
  const { objects } = newBackends();
  const files = from(0, 9).map((number) => ({ id: `${number}`, bytes: 5 * 1024 * 1024 }));
  const bytesOf = fetchedAhead(objects, files as never, new AbortController().signal);
  await expect(bytesOf(files[0] as never)).rejects.toMatchObject({ code: 'CLORTHO_NOT_FOUND' });
  expect(objects.counters.gets).toBe(1 + 3);
});

it('gc reads what a snapshot holds of several shards together', async () => {
  const backends = newBackends();
  let [waiting, atOnce] = [0, 0];
  const objects = hookedObjects(backends.objects, async (call, key) => {
    if (call !== 'get' || !key.startsWith('checkpoint/')) return;
    atOnce = Math.max(atOnce, ++waiting);
    await systemClock.sleep(5);
    waiting -= 1;
  });
  const shards = from(1, 3).map(keyOf);
  await using store = await open('memory:', {
    ...backends,
    objects,
    shards,
    compaction: 'manual',
    tuning: { tailEdits: 2 },
  });
  for (let commit = 0; commit < 6; commit += 1)
    await store.write(from(0, 4).map((number) => ({ type: 'put', key: keyOf(number), value: 'v' })));
  await using _ = await store.snapshot();
  await store.gc();
  atOnce = 0;
  await store.gc();
  expect(atOnce).toBeGreaterThanOrEqual(4);
});

it('a pass of collection reads what many snapshots hold together', async () => {
  const backends = newBackends();
  let [underWay, most] = [0, 0];
  const objects = hookedObjects(backends.objects, async (call, key) => {
    if (call !== 'get' || !key.startsWith('pin/')) return;
    most = Math.max(most, ++underWay);
    await new Promise(setImmediate);
    underWay -= 1;
  });
  await using store = await open('memory:', { ...backends, objects, compaction: 'manual' });
  await Promise.all(Array.from({ length: 20 }, () => store.snapshot()));
  await store.gc();
  expect(most).toBe(8);
});
