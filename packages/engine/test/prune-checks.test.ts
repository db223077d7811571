/** Pruned scans beneath recent writes: rows are checked against what was skipped, many at once, and only there. */
import { systemClock } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type MinMax, type OpenOptions, open, type Prune, type ScanRow, type Store } from '../src/index.ts';
import { text } from './support/answers.ts';
import { type Backends, hookedObjects, newBackends } from './support/backends.ts';

const statistics = [{ type: 'minMax', name: 'first', column: { type: 'uint8', offset: 0 } }] as const;
const common: OpenOptions = {
  time: 'external',
  compaction: 'manual',
  refreshMs: 1e9,
  families: { default: { statistics, codec: 'none', merge: 'append' } },
};

/** Values that begin with `y` are wanted, those with `n` are not. */
const Y = 0x79;
const prune: Prune = {
  mayMatch: ({ first }) => first === undefined || (first as MinMax).max >= Y,
  where: ({ value }) => value[0] === Y,
};

const keyOf = (row: number): string => `k${String(row).padStart(5, '0')}`;
const lineOf = ({ key, value, timestamp }: ScanRow): string => `${text(key)}=${text(value)}@${timestamp}`;

async function linesOf(rows: AsyncIterable<ScanRow>, where: Prune['where'] = () => true): Promise<string[]> {
  const lines: string[] = [];
  for await (const row of rows) if (where(row)) lines.push(lineOf(row));
  return lines;
}

const ROWS = 20_000;

/** Returns a base of wanted rows, beneath one commit that changes every tenth of them. */
async function newScene(change: {
  readonly type: 'put' | 'merge';
  readonly value: string;
}): Promise<Backends> {
  const backends = newBackends();
  const tuning = { threads: 0, blockBytes: 1024, headFileBytes: 0 };
  await using store = await open('memory:', { ...common, ...backends, tuning });
  const keys = Array.from({ length: ROWS }, (_, row) => keyOf(row));
  await store.write(
    keys.map((key) => ({ type: 'put', key, value: 'y'.repeat(100) })),
    { timestamp: 1 },
  );
  await store.compact();
  await store.write(
    keys.filter((_, row) => row % 10 === 0).map((key) => ({ ...change, key })),
    { timestamp: 2 },
  );
  return backends;
}

/** Returns what a cold scan of all wanted rows asks for, with `prune` or without. */
async function costOf(backends: Backends, cacheBytes: number, isPruned: boolean) {
  await using store = await open('memory:', { ...common, ...backends, cacheBytes });
  const { gets, bytesGot } = backends.objects.counters;
  const lines = await linesOf(store.scan({ prune: isPruned ? prune : undefined }), prune.where);
  const after = backends.objects.counters;
  return { lines, gets: after.gets - gets, bytes: after.bytesGot - bytesGot };
}

it('checks nothing against a file of which nothing was skipped', async () => {
  const backends = await newScene({ type: 'put', value: 'y'.repeat(99) });
  expect(await costOf(backends, 0, true)).toEqual(await costOf(backends, 0, false));
});

it('asks for the blocks of a skipped file many at once, and for those beneath it no second time', async () => {
  const backends = await newScene({ type: 'put', value: 'n'.repeat(100) });
  const [plain, pruned] = [await costOf(backends, 100_000, false), await costOf(backends, 100_000, true)];
  expect(pruned.lines).toEqual(plain.lines);
  expect(pruned.bytes).toBeLessThan(1.05 * plain.bytes);
  expect(pruned.gets).toBeLessThan(1.5 * plain.gets);
});

it.each([false, true])(
  'asks about no blocks beyond its range, also in a part of a file: reverse=%s',
  async (reverse) => {
    await using store = await open('memory:', {
      ...common,
      ...(await newScene({ type: 'put', value: 'y' })),
    });
    const askedBlocks = async (): Promise<number> => {
      let asked = 0;
      // Files are asked about first.
      const mayMatch = (): boolean => ++asked <= 2;
      await linesOf(
        store.scan({ gte: keyOf(9000), lt: keyOf(9020), reverse, prune: { ...prune, mayMatch } }),
      );
      return asked - 2;
    };
    expect(await askedBlocks()).toBeLessThan(10);
    await store.splitShard(0, keyOf(100));
    expect(await askedBlocks()).toBeLessThan(10);
  },
);

it('hands out rows that were checked together in chunks of the usual size', async () => {
  await using store = await open('memory:', { ...common, ...(await newScene({ type: 'put', value: 'n' })) });
  for await (const chunk of store.scan({ prune }).chunks()) expect(chunk.length).toBeLessThanOrEqual(1024);
});

it('reads no further than its limit needs, however many rows it checks together by then', async () => {
  const backends = await newScene({ type: 'put', value: 'n' });
  for (const limit of [3000, 6000, 9000]) {
    await using store = await open('memory:', { ...common, ...backends, cacheBytes: 0 });
    let asked = 0;
    const where = (): boolean => ++asked > 0;
    expect(await linesOf(store.scan({ prune: { ...prune, where }, limit }))).toHaveLength(limit);
    expect(asked).toBeLessThan(limit / 0.9 + 1024);
  }
});

it('checks few rows for a small limit, however far it has come without a match', async () => {
  const backends = await newScene({ type: 'put', value: 'n'.repeat(1000) });
  await using store = await open('memory:', { ...common, ...backends });
  await store.get(keyOf(0));
  const where = ({ key }: ScanRow): boolean => (text(key) as string) >= keyOf(5000);
  await linesOf(store.scan({ prune: { ...prune, where: () => false } }));
  const { bytesGot } = backends.objects.counters;
  expect(await linesOf(store.scan({ prune: { ...prune, where }, limit: 1 }))).toHaveLength(1);
  expect(backends.objects.counters.bytesGot - bytesGot).toBeLessThan(5000);
});

it('holds a bounded number of rows, however small they are', async () => {
  const backends = newBackends();
  const tuning = { threads: 0, blockBytes: 1024, headFileBytes: 0 };
  await using store = await open('memory:', { ...common, ...backends, tuning });
  const keys = Array.from({ length: 4 * ROWS }, (_, row) => keyOf(row));
  await store.write(
    keys.map((key) => ({ type: 'put', key, value: 'y' })),
    { timestamp: 1 },
  );
  await store.compact();
  const changed = keys.filter((_, row) => row % 1000 === 0);
  await store.write(
    changed.map((key) => ({ type: 'put', key, value: 'n' })),
    { timestamp: 2 },
  );
  await using reader = await open('memory:', { ...common, ...backends, cacheBytes: 0 });
  let [ahead, aheadMax] = [0, 0];
  const where = (): boolean => ++ahead > 0;
  for await (const _ of reader.scan({ prune: { ...prune, where } })) aheadMax = Math.max(aheadMax, ahead--);
  expect(aheadMax).toBeLessThan(ROWS);
});

it('resolves no more folded rows ahead of its consumer than a chunk has', async () => {
  const backends = await newScene({ type: 'merge', value: '+' });
  await using store = await open('memory:', { ...common, ...backends, cacheBytes: 0 });
  await using writer = await open('memory:', { ...common, ...backends });
  const operands = Array.from(
    { length: ROWS },
    (_, row) => ({ type: 'merge', key: keyOf(row), value: '+' }) as const,
  );
  await writer.write(operands, { timestamp: 3 });
  let [ahead, most] = [0, 0];
  const skipsBase = { mayMatch: () => false, where: () => ++ahead > 0 };
  for await (const _ of store.scan({ prune: skipsBase, atLeast: 'latest' })) most = Math.max(most, ahead--);
  expect(ahead).toBe(0);
  // As many, too, once they have shown to be small.
  expect(most).toBe(1024);
});

it('resolves few folded rows ahead of its consumer where they are large', async () => {
  await using store = await open('memory:', { ...common, tuning: { threads: 0 } });
  const keys = Array.from({ length: 100 }, (_, row) => keyOf(row));
  const value = 'y'.repeat(512 * 1024);
  await store.write(
    keys.map((key) => ({ type: 'put', key, value })),
    { timestamp: 1 },
  );
  await store.compact();
  await store.write(
    keys.map((key) => ({ type: 'merge', key, value: '+' })),
    { timestamp: 2 },
  );
  let [ahead, most, rows] = [0, 0, 0];
  for await (const _ of store.scan({ prune: { mayMatch: () => false, where: () => ++ahead > 0 } })) {
    most = Math.max(most, ahead--);
    rows += 1;
  }
  expect(rows).toBe(keys.length);
  expect(most).toBeLessThanOrEqual(16);
});

it('does not let a version reappear whose successor ends the block before', async () => {
  const backends = newBackends();
  const tuning = {
    threads: 0,
    blockBytes: 64,
    baseBytes: 2 ** 30,
    deltaRuns: 2,
    runsMax: 4,
    headFileBytes: 0,
  };
  const writer = await open('memory:', { ...common, ...backends, compaction: undefined, tuning });
  for (let timestamp = 1; timestamp <= 40; timestamp += 1)
    await writer.put('k', (timestamp <= 10 ? 'y' : 'n').repeat(100), { timestamp });
  await writer.close();
  await using store = await open('memory:', { ...common, ...backends });
  for (const reverse of [false, true]) {
    for (let asOf = 1; asOf <= 40; asOf += 1)
      expect(await linesOf(store.scan({ prune, asOf, reverse }))).toHaveLength(asOf <= 10 ? 1 : 0);
  }
});

it('lets no version reappear, whichever blocks above it are skipped', async () => {
  const keys = Array.from({ length: 6 }, (_, row) => keyOf(row));
  for (let skipped = 0; skipped < 2 ** keys.length; skipped += 1) {
    // A block for each row.
    await using store = await open('memory:', { ...common, tuning: { threads: 0, blockBytes: 64 } });
    for (const timestamp of [1, 2]) {
      const valueOf = (row: number): string => (timestamp === 2 && (skipped >> row) & 1 ? 'n' : 'y');
      await store.write(
        keys.map((key, row) => ({ type: 'put', key, value: valueOf(row).repeat(100) })),
        { timestamp },
      );
    }
    for (const reverse of [false, true]) {
      const expected = await linesOf(store.scan({ reverse }), prune.where);
      expect(await linesOf(store.scan({ prune, reverse }))).toEqual(expected);
    }
  }
});

/** Rows in a row that one commit changes alike. */
const stretch = fc.record({
  from: fc.nat(120),
  length: fc.integer({ min: 1, max: 60 }),
  step: fc.constantFrom(1, 1, 2, 7),
  change: fc.constantFrom('y', 'y', 'y', 'n', 'n', 'n', 'del', 'merge'),
});

async function commit(store: Store, stretches: readonly Stretch[], timestamp: number): Promise<void> {
  const operations = stretches.flatMap(({ from, length, step, change }) =>
    Array.from({ length }, (_, at) => {
      const key = keyOf(from + at * step);
      if (change === 'del') return { type: 'del', key } as const;
      return { type: change === 'merge' ? 'merge' : 'put', key, value: change.padEnd(12, '.') } as const;
    }),
  );
  await store.write(operations, { timestamp });
}

type Stretch = typeof stretch extends fc.Arbitrary<infer T> ? T : never;

it('equals a scan and a filter, in merged runs, without a cache, and while its files vanish', async () => {
  const read = fc.record({
    reverse: fc.boolean(),
    limit: fc.option(fc.integer({ min: 1, max: 80 }), { nil: undefined }),
    back: fc.nat(3),
    cacheBytes: fc.constantFrom(0, 1e6),
    vanishAt: fc.nat(40),
  });
  const commits = fc.array(fc.array(stretch, { minLength: 1, maxLength: 3 }), { minLength: 4, maxLength: 9 });
  await fc.assert(
    fc.property(commits, fc.nat(3), read, async (all, based, { back, cacheBytes, vanishAt, ...how }) => {
      const backends = newBackends();
      const tuning = { threads: 0, blockBytes: 128, fileBytes: 2000, baseBytes: 2 ** 30, headFileBytes: 0 };
      const merging = { ...common, ...backends, compaction: undefined };
      const writer = await open('memory:', { ...merging, tuning: { ...tuning, deltaRuns: 2, runsMax: 4 } });
      for (const [index, stretches] of all.entries()) {
        await commit(writer, stretches, index + 1);
        if (index + 1 === based) await writer.compact();
      }
      const asOf = back === 0 ? undefined : all.length - back;
      const wanted = await linesOf(writer.scan({ asOf, reverse: how.reverse }), prune.where);
      await writer.close();

      let gets = 0;
      const objects = hookedObjects(backends.objects, async (call) => {
        if (call === 'get' && gets++ === vanishAt) await replaceFiles({ ...common, ...backends, tuning });
      });
      await using store = await open('memory:', { ...common, ...backends, objects, cacheBytes });
      expect(await linesOf(store.scan({ ...how, asOf, prune }))).toEqual(wanted.slice(0, how.limit));
    }),
    { numRuns: 150 },
  );
});

/** Merges all files into others, and deletes them. */
async function replaceFiles(options: OpenOptions): Promise<void> {
  const clock = virtualClock({ epochMicros: systemClock.now() + 1_000_000 });
  await using keeper = await open('memory:', { ...options, clock });
  await keeper.compact();
  for (let pass = 0; pass < 2; pass += 1) await keeper.gc();
}

it('rows are checked against the filters of the files that were skipped where they are, which change within a chunk', async () => {
  await using store = await open('memory:', { compaction: 'manual', families: { default: { statistics } } });
  const putAll = (numbers: readonly number[], value: number): Promise<unknown> =>
    store.write(
      numbers.map((number) => ({ type: 'put', key: `${10_000 + number}`, value: Uint8Array.of(value) })),
    );
  const all = Array.from({ length: 2000 }, (_, number) => number);
  await putAll(all, Y);
  await store.compact();
  for (let from = 0; from < all.length; from += 200)
    await putAll(
      all.slice(from, from + 200).filter((number) => number % 2 === 0),
      0,
    );
  expect(await linesOf(store.scan({ prune }))).toHaveLength(1000);
});
