/** Blocks that have nothing but old versions of one key take no memory before somebody asks for the past. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type FamilyOptions,
  type HistoryOptions,
  type OpenOptions,
  open,
  type ScanOptions,
  type Store,
} from '../src/index.ts';
import { rowsOf } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

const KEYS = ['a', 'b', 'c', 'd'];
const COMMITS = 150;
/** Five rows fill a block. */
const VALUE_BYTES = 200;
const ALL_BLOCKS = (KEYS.length * COMMITS) / 5;
/** One with the newest version and the oldest of the key before, and two behind it. */
const BLOCKS_PER_KEY = 3;

/** All commits come to be one run of delta, which is neither kept whole nor merged into base, and lies as far away as a bucket. */
function newOptions(family: FamilyOptions = {}): OpenOptions {
  const { objects, registers } = newBackends();
  return {
    objects: hookedObjects(objects, () => undefined),
    registers,
    families: { default: family },
    time: 'external',
    tableBytes: 64 * 1024,
    tuning: { threads: 0, blockBytes: 1024, baseBytes: 2 ** 30, deltaRuns: 1, headFileBytes: 0 },
  };
}

async function commit(store: Store, timestamp: number, keys = KEYS, valueBytes = VALUE_BYTES): Promise<void> {
  await store.write(
    keys.map((key, at) => ({ type: 'put', key, value: noise(1000 * at + timestamp, valueBytes) })),
    { timestamp },
  );
}

async function merged(store: Store): Promise<void> {
  const isMerged = async (): Promise<boolean> => {
    const { totals, compaction } = await store.stats();
    return totals.delta.runs === 1 && compaction.running.length === 0;
  };
  await expect.poll(isMerged, { interval: 1, timeout: 10_000 }).toBe(true);
}

async function written(options: OpenOptions): Promise<OpenOptions> {
  await using writer = await open('memory:', options);
  for (let timestamp = 1; timestamp <= COMMITS; timestamp += 1) await commit(writer, timestamp);
  await merged(writer);
  return options;
}

async function cachedBlocks(store: Store): Promise<number> {
  return (await store.stats()).blockCache.entries;
}

async function requestsOf(store: Store, read: () => Promise<unknown>): Promise<number> {
  const before = (await store.stats()).objects.gets;
  await read();
  return (await store.stats()).objects.gets - before;
}

async function readNewest(store: Store, keys = KEYS): Promise<void> {
  for (const reverse of [false, true]) {
    await rowsOf(store.scan({ reverse }));
    for (const key of keys) await rowsOf(store.scan(reverse ? { lte: key, reverse } : { gte: key }));
  }
  await store.getMany(keys);
}

async function readHistory(store: Store, key: string, times: HistoryOptions = {}): Promise<void> {
  for await (const _ of store.history(key, times));
}

describe('a merge of delta', () => {
  it('leaves the newest versions in memory, and not those that scans came by when they were', async () => {
    await using store = await open('memory:', newOptions());
    for (let timestamp = 1; timestamp <= COMMITS; timestamp += 1) {
      await commit(store, timestamp);
      await merged(store);
      await readNewest(store);
    }
    expect(await cachedBlocks(store)).toBeLessThanOrEqual(1 + BLOCKS_PER_KEY * KEYS.length);
    expect(await requestsOf(store, () => readNewest(store))).toBe(0);
  });

  it('leaves the old versions in memory that were read again and again, and not those read once', async () => {
    await using store = await open('memory:', await written(newOptions()));
    await readHistory(store, 'c');
    const readPast = (): Promise<unknown> => readHistory(store, 'b', { from: 50, to: 100 });
    for (let read = 0; read < 3; read += 1) await readPast();
    // Every commit moves the bounds of blocks.
    for (let timestamp = COMMITS + 1; timestamp <= COMMITS + 20; timestamp += 1) {
      await commit(store, timestamp);
      await merged(store);
      for (let read = 0; read < 3; read += 1) expect(await requestsOf(store, readPast)).toBe(0);
    }
    expect(await cachedBlocks(store)).toBeLessThan(ALL_BLOCKS / 4);
  });
});

describe.each([false, true])('a scan of the newest state: reverse=%s', (reverse) => {
  it('decodes few of the versions that it fetches, and all that one the other way needs', async () => {
    await using store = await open('memory:', await written(newOptions()));
    expect(await rowsOf(store.scan({ reverse }))).toHaveLength(KEYS.length);
    expect(await cachedBlocks(store)).toBeLessThan(ALL_BLOCKS / 4);
    expect(await requestsOf(store, () => readNewest(store))).toBe(0);
  });

  it('that has missed one key does not fetch the old versions of the others', async () => {
    await using store = await open('memory:', await written(newOptions()));
    await store.warm(reverse ? { lt: 'c' } : { gt: 'b' });
    const before = (await store.stats()).objects.bytesGot;
    await rowsOf(store.scan({ reverse }));
    expect((await store.stats()).objects.bytesGot - before).toBeLessThan(COMMITS * VALUE_BYTES);
  });

  it('does not come to them behind those that have expired', async () => {
    await using store = await open('memory:', await written(newOptions({ ttlMs: 1 })));
    await store.write([{ type: 'put', key: 'e', value: '' }], { timestamp: 1000 + COMMITS / 2 });
    await merged(store);
    await store.warm();
    const scan = async (): Promise<void> => expect(await rowsOf(store.scan({ reverse }))).toHaveLength(5);
    expect(await requestsOf(store, scan)).toBe(0);
  });

  it('… nor behind those that are pruned', async () => {
    const statistics = [{ type: 'minMax', name: 'first', column: { offset: 0, type: 'uint8' } }] as const;
    await using store = await open('memory:', newOptions({ statistics }));
    for (let timestamp = 1; timestamp <= COMMITS; timestamp += 1) {
      const value = noise(timestamp, VALUE_BYTES).fill(timestamp > COMMITS / 2 ? 0 : 1, 0, 1);
      await store.write(
        KEYS.map((key) => ({ type: 'put', key, value })),
        { timestamp },
      );
    }
    await merged(store);
    await store.warm();
    const prune: ScanOptions['prune'] = {
      mayMatch: ({ first }) => (first as { max: number } | undefined)?.max !== 0,
      where: ({ value }) => value[0] === 1,
    };
    const scan = async (): Promise<void> => expect(await rowsOf(store.scan({ reverse, prune }))).toEqual([]);
    expect(await requestsOf(store, scan)).toBe(0);
  });
});

it.each([false, true])(
  'a scan of the past finds the versions that are buried: reverse=%s',
  async (reverse) => {
    await using store = await open('memory:', await written(newOptions()));
    for (let asOf = 1; asOf <= COMMITS; asOf += 1) {
      const values: Uint8Array[] = [];
      for await (const { value } of store.scan({ asOf, reverse })) values.push(Uint8Array.from(value));
      const wanted = KEYS.map((_, at) => Uint8Array.from(noise(1000 * at + asOf, VALUE_BYTES)));
      expect(values).toEqual(reverse ? wanted.reverse() : wanted);
    }
  },
);

describe('warming', () => {
  it('leaves old versions out, at no cost in requests', async () => {
    await using store = await open('memory:', await written(newOptions()));
    const warm = async (): Promise<void> => expect((await store.warm()).missingBytes).toBe(0);
    expect(await requestsOf(store, warm)).toBeLessThanOrEqual(2);
    expect(await cachedBlocks(store)).toBeLessThanOrEqual(1 + BLOCKS_PER_KEY * KEYS.length);
    expect(await requestsOf(store, warm)).toBe(0);
  });

  it('brings all of a log', async () => {
    const options = { ...newOptions({ kind: 'log' }), compaction: 'manual' } as const;
    {
      await using writer = await open('memory:', options);
      for (let timestamp = 1; timestamp <= COMMITS; timestamp += 1) await commit(writer, timestamp);
      await writer.compact();
    }
    await using store = await open('memory:', options);
    await store.warm();
    expect(await requestsOf(store, () => readHistory(store, 'b'))).toBe(0);
  });

  it('brings all that reads of the newest state want, wherever versions begin and end', async () => {
    const commits = fc.array(fc.subarray(KEYS, { minLength: 1 }), { minLength: 12, maxLength: 40 });
    const property = fc.property(commits, fc.constantFrom(250, 500, 2000), async (all, valueBytes) => {
      const options = newOptions();
      {
        await using writer = await open('memory:', options);
        for (const [at, keys] of all.entries()) await commit(writer, at + 1, keys, valueBytes);
        await merged(writer);
      }
      await using store = await open('memory:', options);
      expect((await store.warm()).missingBytes).toBe(0);
      expect(await requestsOf(store, () => readNewest(store))).toBe(0);
    });
    await fc.assert(property, { numRuns: 30 });
  });
});
