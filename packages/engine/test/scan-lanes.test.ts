/** Scans of runs of many files: a file is asked for when the scan comes to it, whatever tier it is in. */
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { type OpenOptions, open, type PruneReport, type ScanOptions, type Store } from '../src/index.ts';
import { rowsOf } from './support/answers.ts';
import { type Backends, hookedObjects, newBackends, newGate } from './support/backends.ts';
import { noise } from './support/noise.ts';

const WINDOW_MS = 1000;
const WINDOW = 1000 * WINDOW_MS;
const KEYS = 600;
const RUNS = 3;
const statistics = [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] as const;
const options: OpenOptions = {
  time: 'external',
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 256, fileBytes: 1000, historyBucketMs: 1e6 },
  families: {
    log: { kind: 'log', log: { windowMs: WINDOW_MS }, statistics, merge: 'append' },
    ascending: { kind: 'log', log: { windowMs: WINDOW_MS } },
    kv: {},
  },
};

const keyOf = (number: number): string => `key${String(number).padStart(5, '0')}`;
const valueOf = (number: number, run: number): string =>
  `${'abc'[Math.floor((3 * number) / KEYS)]}${run}${Buffer.from(noise(number, 20)).toString('hex')}`;

let backends: Backends;
let opened: Store | undefined;
/** The newest rows of `log` and `kv`, in key order; of `kv` also those before the last commit. */
const newest = new Map<string, string>();
const before = new Map<string, string>();

beforeAll(async () => {
  backends = newBackends();
  const store = await open('memory:', { ...options, ...backends });
  for (let run = 0; run < RUNS; run += 1) {
    // Two commits to a window, which compaction makes one run.
    for (const part of [0, 1]) {
      const batch: { type: 'put'; key: string; value: string; family: string }[] = [];
      for (let number = part; number < KEYS; number += 2) {
        const [key, value] = [keyOf(number), valueOf(number, run)];
        if (number % RUNS <= run) batch.push({ type: 'put', key, value, family: 'log' });
        if (number % RUNS <= run) batch.push({ type: 'put', key, value, family: 'kv' });
      }
      const timestamp = (run + 1) * WINDOW + part;
      await store.write(batch, { timestamp });
      for (const { key, value } of batch) newest.set(key, value);
    }
    if (run === RUNS - 2) for (const [key, value] of newest) before.set(key, value);
    await store.compact();
  }
  for (let window = 0; window < 40; window += 1) {
    const put = (number: number) =>
      ({ type: 'put', key: keyOf(10 * window + number), value: 'v', family: 'ascending' }) as const;
    await store.write([put(0), put(1)], { timestamp: (window + 10) * WINDOW });
    await store.write([put(2), put(3)], { timestamp: (window + 10) * WINDOW + 1 });
  }
  await store.put(keyOf(0), 'v', { family: 'ascending', timestamp: 100 * WINDOW });
  await store.compact();
  await store.close();
});

afterEach(async () => {
  await opened?.close();
  opened = undefined;
});

/** Returns a store that has nothing in memory. */
async function newColdStore(more: OpenOptions = {}): Promise<Store> {
  opened = await open('memory:', { ...options, ...backends, ...more });
  return opened;
}

function expectedOf(rows: ReadonlyMap<string, string>, { gte = '', reverse, limit }: ScanOptions): string[] {
  const found = [...rows]
    .sort(([left], [right]) => (left < right ? -1 : 1))
    .filter(([key]) => key >= String(gte));
  if (reverse === true) found.reverse();
  return found.slice(0, limit).map(([key, value]) => `${key}=${value}`);
}

/** Scans and returns how many objects were asked for. */
async function getsOf(store: Store, scan: ScanOptions, rows: ReadonlyMap<string, string>): Promise<number> {
  const { gets } = (await store.stats()).objects;
  expect(await rowsOf(store.scan(scan))).toEqual(expectedOf(rows, scan));
  return (await store.stats()).objects.gets - gets;
}

describe('a scan of a few rows', () => {
  it.each([false, true])('reads a file or two of each run, of many (reverse: %s)', async (reverse) => {
    const store = await newColdStore();
    const files =
      (await store.stats()).shards[0]?.families.find(({ family }) => family === 'log')?.entries ?? [];
    expect(new Set(files.map(({ run }) => run)).size).toBe(RUNS);
    expect(files.length).toBeGreaterThan(20 * RUNS);
    const scan = { family: 'log', gte: keyOf(100), limit: 10, reverse };
    // Of each run a tail and the few blocks of ten rows, and those of the next file if one ends there.
    expect(await getsOf(store, scan, newest)).toBeLessThanOrEqual(6 * RUNS);
    // The others are still found.
    expect(await getsOf(store, { family: 'log', reverse }, newest)).toBeGreaterThan(files.length);
  });

  it.each([false, true])('reads a file or two of History, of many (reverse: %s)', async (reverse) => {
    const store = await newColdStore();
    const { history } = (await store.stats()).shards[0]?.families.find(({ family }) => family === 'kv') ?? {};
    expect(history?.files).toBeGreaterThan(20);
    const asOf = RUNS * WINDOW - 1;
    const scan = { family: 'kv', gte: keyOf(100), limit: 10, reverse, asOf };
    expect(await getsOf(store, scan, before)).toBeLessThanOrEqual(16);
    await getsOf(store, { family: 'kv', reverse, asOf }, before);
  });

  it('reads few runs, of many that follow each other in keys', async () => {
    const store = await newColdStore();
    const { gets } = (await store.stats()).objects;
    const found = await rowsOf(store.scan({ family: 'ascending', gte: keyOf(5), limit: 6 }));
    expect(found).toEqual([10, 11, 12, 13, 20, 21].map((number) => `${keyOf(number)}=v`));
    expect((await store.stats()).objects.gets - gets).toBeLessThanOrEqual(6);
  });
});

it('the first reads of all runs are under way together, those of range deletes too', async () => {
  const own = newBackends();
  const writer = await open('memory:', { ...options, ...own });
  const RUNS_READ = 4;
  for (let run = 1; run <= RUNS_READ; run += 1) {
    const range = { type: 'deleteRange', start: 'x', end: 'y', family: 'kv' } as const;
    const put = { type: 'put', key: `k${run}`, value: 'v', family: 'kv' } as const;
    // A small file would come whole.
    const large = { type: 'put', key: `l${run}`, value: noise(run, 200_000), family: 'kv' } as const;
    await writer.write(run === 2 ? [put, large, range] : [put, large], { timestamp: run });
  }
  await writer.close();
  // Nobody is answered before all have asked: first for the tails, then for the blocks.
  const gates = [newGate(), newGate()];
  let gets = 0;
  const objects = hookedObjects(own.objects, (call, key) => {
    if (call !== 'get' || !key.endsWith('.sst')) return undefined;
    const gate = gates[Math.floor(gets / RUNS_READ)];
    gets += 1;
    if (gets % RUNS_READ === 0) gate?.open();
    return gate?.wait();
  });
  const store = await newColdStore({ ...own, objects });
  expect(await rowsOf(store.scan({ family: 'kv', lt: 'l' }))).toEqual(['k1=v', 'k2=v', 'k3=v', 'k4=v']);
});

describe('a pruned scan', () => {
  const reportOf = async (store: Store, first: string, more: ScanOptions = {}): Promise<PruneReport> => {
    const byte = first.charCodeAt(0);
    const reports: PruneReport[] = [];
    const prune: ScanOptions['prune'] = {
      mayMatch: ({ first: range }) => {
        const { min, max } = (range ?? { min: 0, max: 255 }) as { min: number; max: number };
        return min <= byte && max >= byte;
      },
      where: ({ value }) => value[0] === byte,
      onEnd: (report) => reports.push(report),
    };
    const rows = new Map([...newest].filter(([, value]) => value.startsWith(first)));
    expect(await rowsOf(store.scan({ ...more, family: 'log', prune }))).toEqual(expectedOf(rows, more));
    return reports[0] as PruneReport;
  };

  it('tells of all files of its range, and of those behind its end only if they were ruled out', async () => {
    const store = await newColdStore();
    const files =
      (await store.stats()).shards[0]?.families.find(({ family }) => family === 'log')?.entries ?? [];
    for (const reverse of [false, true]) {
      const whole = await reportOf(store, 'b', { reverse });
      expect(whole.filesRead + whole.filesSkipped).toBe(files.length);
      expect(whole.filesRead).toBeGreaterThan(5 * RUNS);
      const left = await reportOf(store, 'b', { reverse, limit: 5 });
      expect(left.filesSkipped).toBe(whole.filesSkipped);
      expect(left.filesRead).toBeGreaterThanOrEqual(RUNS);
      expect(left.filesRead).toBeLessThanOrEqual(3 * RUNS);
    }
  });

  it('skips no block of operands, in a run of many files', async () => {
    const store = await newColdStore(newBackends());
    const keys = Array.from({ length: 200 }, (_, number) => keyOf(number));
    const write = (type: 'put' | 'merge', value: string, window: number, part: number) => {
      const half = keys.filter((_, number) => number % 2 === part);
      const timestamp = window * WINDOW + part;
      return store.write(
        half.map((key) => ({ type, key, value, family: 'log' })),
        { timestamp },
      );
    };
    for (const part of [0, 1]) await write('put', 'a', 1, part);
    for (const part of [0, 1]) await write('merge', 'b', 2, part);
    await write('put', 'c', 3, 0);
    await store.compact();
    const { entries } =
      (await store.stats()).shards[0]?.families.find(({ family }) => family === 'log') ?? {};
    expect(entries?.filter(({ merges }) => merges > 0).length).toBeGreaterThan(2);
    const prune: ScanOptions['prune'] = {
      mayMatch: ({ first }) => (first as { min: number } | undefined)?.min === 'a'.charCodeAt(0),
      where: ({ value }) => value[0] === 'a'.charCodeAt(0),
    };
    const expected = keys.filter((_, number) => number % 2 === 1).map((key) => `${key}=ab`);
    expect(await rowsOf(store.scan({ family: 'log', prune }))).toEqual(expected);
    expect(await rowsOf(store.scan({ family: 'log', prune, reverse: true }))).toEqual(expected.reverse());
  });
});
