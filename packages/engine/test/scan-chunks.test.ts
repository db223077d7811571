/** Scans by rows and by chunks: what they hand out, whose it is, and that both are what point lookups find. */
import { deepStrictEqual } from 'node:assert';
import { getEventListeners } from 'node:events';
import { compareBytes } from '@clortho/base';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import {
  type ChunkOptions,
  type OpenOptions,
  open,
  type ScanChunk,
  type ScanOptions,
  type ScanRow,
  type Store,
} from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { type Backends, hookedObjects, newBackends, newGate } from './support/backends.ts';

const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0, blockBytes: 256, fileBytes: 2000 } };

const keyOf = (number: number): string => `key${String(number).padStart(5, '0')}`;

function copyOf({ key, value, timestamp }: ScanRow): ScanRow {
  return { key: key.slice(), value: value.slice(), timestamp };
}

async function collectChunks(store: Store, options: ScanOptions, reuse = false): Promise<ScanRow[]> {
  const all: ScanRow[] = [];
  for await (const chunk of store.scan(options).chunks({ reuse })) {
    expect(chunk.keyStarts).toHaveLength(chunk.length + 1);
    expect(chunk.valueStarts).toHaveLength(chunk.length + 1);
    for (let row = 0; row < chunk.length; row += 1) all.push(reuse ? copyOf(chunk.row(row)) : chunk.row(row));
    // The next chunk must not count on what it is written over.
    if (reuse) new Uint8Array(chunk.keyBytes.buffer).fill(0xff);
  }
  return all;
}

/** Returns backends of a store with so many rows in its base. */
async function compacted(rows: number): Promise<Backends> {
  const backends = newBackends();
  const writer = await open('memory:', { ...quiet, ...backends });
  const put = (number: number) => ({ type: 'put', key: keyOf(number), value: 'v'.repeat(100) }) as const;
  await writer.write(Array.from({ length: rows }, (_, number) => put(number)));
  await writer.compact();
  await writer.close();
  return backends;
}

const shown = (rows: readonly ScanRow[]): string[] =>
  rows.map(({ key, value, timestamp }) => `${text(key)}=${text(value)}@${timestamp}`);

describe('rows and chunks', () => {
  const KEYS = 700;
  let times: number[];
  let stores: Store[];

  beforeAll(async () => {
    const backends = newBackends();
    const options: OpenOptions = {
      ...quiet,
      ...backends,
      time: 'external',
      shards: [keyOf(300)],
      families: { default: { merge: 'append' } },
    };
    const store = await open('memory:', options);
    times = [];
    let random = 7;
    const below = (bound: number): number => {
      random = (Math.imul(random, 1_664_525) + 1_013_904_223) >>> 0;
      return random % bound;
    };
    for (let batch = 1; batch <= 12; batch += 1) {
      const timestamp = batch * 10;
      const operations = Array.from({ length: 150 }, () => {
        const key = keyOf(below(KEYS));
        const value = `${batch}`.padEnd(below(40), '.');
        const dice = below(10);
        if (dice === 0) return { type: 'del', key } as const;
        if (dice === 1) return { type: 'merge', key, value } as const;
        return { type: 'put', key, value } as const;
      });
      const range = { type: 'deleteRange', start: keyOf(batch * 50), end: keyOf(batch * 50 + 9) } as const;
      await store.write(batch % 4 === 0 ? [...operations, range] : operations, { timestamp });
      times.push(timestamp);
      // Some of the past is in History, the newest batches are in delta.
      if (batch === 5 || batch === 9) await store.compact();
    }
    // Without memory for blocks every one is loaded: a scan is blocked all the time.
    const cold = await open('memory:', { ...options, cacheBytes: 0 });
    stores = [store, cold];
  });
  afterAll(async () => {
    for (const store of stores) await store.close();
  });

  it('are what point lookups find, at any time, in any range, in both directions', async () => {
    const scan = fc.record({
      from: fc.nat(KEYS),
      length: fc.nat(KEYS),
      limit: fc.option(fc.nat(300), { nil: undefined }),
      reverse: fc.boolean(),
      time: fc.option(fc.nat(11), { nil: undefined }),
      store: fc.nat(1),
    });
    await fc.assert(
      fc.property(scan, async ({ from, length, limit, reverse, time, store: which }) => {
        const store = stores[which] as Store;
        const asOf = time === undefined ? undefined : times[time];
        const keys = Array.from({ length }, (_, at) => keyOf(from + at));
        const values = await store.getMany(keys, { asOf });
        const present = keys.flatMap((key, at) =>
          values[at] === undefined ? [] : [`${key}=${text(values[at])}`],
        );
        if (reverse) present.reverse();
        const options = { gte: keyOf(from), lt: keyOf(from + length), limit, reverse, asOf };
        const rows = await Array.fromAsync(store.scan(options));
        expect(rows.map(({ key, value }) => `${text(key)}=${text(value)}`)).toEqual(present.slice(0, limit));
        for (const reuse of [false, true])
          expect(shown(await collectChunks(store, options, reuse))).toEqual(shown(rows));
      }),
      { numRuns: 150 },
    );
  });

  it('can be written to without harm', async () => {
    const [store] = stores as [Store];
    const before = shown(await Array.fromAsync(store.scan()));
    for await (const { key, value } of store.scan()) {
      key.fill(0);
      value.fill(0);
    }
    for await (const { keyBytes, valueBytes } of store.scan().chunks()) {
      keyBytes.fill(0);
      valueBytes.fill(0);
    }
    const value = (await store.get(before[0]?.split('=')[0] as string)) as Uint8Array;
    value.fill(0);
    expect(shown(await Array.fromAsync(store.scan()))).toEqual(before);
  });

  it('have values that nobody else can change or take away, large ones included', async () => {
    const store = await open('memory:', {
      ...quiet,
      ...newBackends(),
      families: { default: { merge: 'append' } },
    });
    const large = 'v'.repeat(2000);
    await store.write([
      { type: 'put', key: 'large', value: large },
      { type: 'put', key: 'small', value: 'v' },
      { type: 'put', key: 'folded', value: 'v' },
    ]);
    await store.write([{ type: 'merge', key: 'folded', value: 'w' }]);
    const expected = { large, small: 'v', folded: 'vw' };
    for (const key of Object.keys(expected)) {
      const read = [await store.get(key), (await store.getMany([key]))[0], store.peek(key) as Uint8Array];
      for (const value of read) {
        expect(text(value)).toBe(expected[key as keyof typeof expected]);
        value?.fill(0);
      }
      expect(text(await store.get(key))).toBe(expected[key as keyof typeof expected]);
    }
    const small = (await store.get('small')) as Uint8Array<ArrayBuffer>;
    const handOver = async (): Promise<unknown> => structuredClone(small, { transfer: [small.buffer] });
    await expect(handOver()).rejects.toMatchObject({ name: 'DataCloneError' });
    expect(text(small)).toBe('v');
    const own = (await store.get('large')) as Uint8Array<ArrayBuffer>;
    structuredClone(own, { transfer: [own.buffer] });
    expect(text(await store.get('large'))).toBe(large);
    await store.close();
  });

  it('stay as they are while the rows of other scans are written to', async () => {
    const [store] = stores as [Store];
    const ranges = Array.from({ length: KEYS }, (_, from) => ({ gte: keyOf(from), limit: from % 20 }));
    const kept: ScanRow[] = [];
    const expected: ScanRow[] = [];
    for (const range of ranges) {
      kept.push(...(await Array.fromAsync(store.scan(range))));
      for await (const { key, value } of store.scan(range)) {
        key.fill(0);
        value.fill(0);
      }
      expected.push(...(await collectChunks(store, range)));
    }
    expect(shown(kept)).toEqual(shown(expected));
  });

  it.each([
    ['few', { limit: 2 }],
    ['many', { limit: 1000 }],
    ['pruned', { limit: 2, prune: { mayMatch: () => true, where: () => true } }],
  ])('go to another thread as a chunk, and no row takes others along: %s', async (_, options) => {
    const store = await open('memory:', { ...quiet, ...(await compacted(1000)) });
    await Array.fromAsync(store.scan());
    const rows = await Array.fromAsync(store.scan(options));
    const before = shown(rows);
    const handOver = async ({ buffer }: Uint8Array): Promise<unknown> =>
      structuredClone(buffer, { transfer: [buffer as ArrayBuffer] });
    await expect(handOver((rows[0] as ScanRow).value)).rejects.toMatchObject({ name: 'DataCloneError' });
    for await (const { valueBytes } of store.scan(options).chunks()) {
      await handOver(valueBytes);
      expect(valueBytes).toHaveLength(0);
    }
    expect(shown(rows)).toEqual(before);
    await store.close();
  });

  it('that match do not keep those alive that do not', async () => {
    const store = await open('memory:', { ...quiet, ...(await compacted(100)) });
    const prune = { mayMatch: () => true, where: ({ key }: ScanRow) => text(key) === keyOf(50) };
    const kept = new Set<ArrayBuffer>();
    for (let scan = 0; scan < 100; scan += 1)
      for await (const { value } of store.scan({ prune })) kept.add(value.buffer);
    expect(kept.size).toBeLessThanOrEqual(2);
    await store.close();
  });

  it('are read once, by rows or by chunks', async () => {
    const [store] = stores as [Store];
    const scan = store.scan();
    await scan.next();
    expect(await codeOf(() => scan.chunks())).toBe('CLORTHO_INVALID');
    await scan.return();
    expect(await scan.next()).toEqual({ value: undefined, done: true });
    const other = store.scan();
    const chunks = other.chunks();
    expect(await codeOf(() => other.chunks())).toBe('CLORTHO_INVALID');
    expect(await codeOf(() => other.next())).toBe('CLORTHO_INVALID');
    let rows = 0;
    for await (const chunk of chunks) rows += chunk.length;
    expect(rows).toBe((await Array.fromAsync(store.scan())).length);
  });

  it('come in order to calls that do not wait for each other', async () => {
    for (const store of stores) {
      const scan = store.scan();
      const calls = Array.from({ length: 900 }, () => scan.next());
      const rows = (await Promise.all(calls)).flatMap(({ value }) => (value === undefined ? [] : [value]));
      expect(shown(rows)).toEqual(shown(await Array.fromAsync(store.scan())));
      expect(rows.every(({ key }, at) => at === 0 || compareBytes(rows[at - 1]?.key ?? key, key) < 0)).toBe(
        true,
      );
    }
  });

  it('end for good when they are left, fail or are disposed of', async () => {
    const [store] = stores as [Store];
    const left = store.scan();
    for await (const _ of left) break;
    expect((await left.next()).done).toBe(true);
    const thrown = store.scan();
    await thrown.next();
    await expect(thrown.throw(new Error('enough'))).rejects.toThrow('enough');
    expect((await thrown.next()).done).toBe(true);
    const disposed = store.scan();
    await disposed[Symbol.asyncDispose]();
    expect((await disposed.next()).done).toBe(true);
    const controller = new AbortController();
    const aborted = store.scan({ signal: controller.signal });
    await aborted.next();
    controller.abort();
    expect(await codeOf(() => aborted.next())).toBe('CLORTHO_ABORTED');
    expect((await aborted.next()).done).toBe(true);
  });
});

it('a scan that is left while its first chunk is on its way leaves nothing behind', async () => {
  const { signal } = new AbortController();
  const backends = await compacted(200);
  const store = await open('memory:', { ...quiet, ...backends });
  const scan = store.scan({ atLeast: 'latest', signal });
  const chunks = scan.chunks();
  const first = chunks.next();
  await scan.return();
  expect((await first).value?.length).toBeGreaterThan(0);
  expect(await chunks.next()).toEqual({ value: undefined, done: true });
  expect(getEventListeners(signal, 'abort')).toEqual([]);
  await store.close();
});

it('a scan whose chunks are left before the first one tells that it has ended', async () => {
  const store = await open('memory:', { ...quiet, ...newBackends() });
  const reports: unknown[] = [];
  const prune = { mayMatch: () => true, where: () => true, onEnd: (report: unknown) => reports.push(report) };
  const chunks = store.scan({ prune }).chunks();
  expect(await chunks.return()).toEqual({ value: undefined, done: true });
  expect(reports).toHaveLength(1);
  expect(await chunks.next()).toEqual({ value: undefined, done: true });
  await expect(store.scan({ prune }).chunks().throw(new Error('enough'))).rejects.toThrow('enough');
  expect(reports).toHaveLength(2);
  await store.close();
});

it('chunks that were asked for before their scan was left are given', async () => {
  const backends = await compacted(2000);
  const store = await open('memory:', { ...quiet, ...backends });
  const chunks = store.scan().chunks();
  const asked = [chunks.next(), chunks.next(), chunks.return()];
  expect((await Promise.all(asked)).map(({ done }) => done)).toEqual([false, false, true]);
  await store.close();
});

it('a scan stops reading when its consumer does', async () => {
  const backends = await compacted(2000);
  const store = await open('memory:', { ...quiet, ...backends });
  const before = (await store.stats()).objects.gets;
  for await (const { key } of store.scan()) {
    expect(text(key)).toBe(keyOf(0));
    break;
  }
  // The tail of a file, the block of the row, and the one that was asked for meanwhile.
  expect((await store.stats()).objects.gets - before).toBeLessThanOrEqual(3);
  await store.close();
});

it('the next block is on its way while the consumer works', async () => {
  const backends = await compacted(200);
  const gate = newGate();
  let gets = 0;
  const objects = hookedObjects(backends.objects, (call, key) => {
    if (call !== 'get' || !key.endsWith('.sst')) return undefined;
    gets += 1;
    return gets > 2 ? gate.wait() : undefined;
  });
  const store = await open('memory:', { ...quiet, ...backends, objects });
  const scan = store.scan();
  expect(text((await scan.next()).value?.key)).toBe(keyOf(0));
  expect(gets).toBe(3);
  // Whoever leaves waits for it, and for nothing after it.
  const left = scan.return();
  gate.open();
  await left;
  expect(gets).toBe(3);
  await store.close();
});

it('a scan of Current that ends with the last row of a block does not ask for the next one', async () => {
  const store = await open('memory:', { ...quiet, ...(await compacted(200)), cacheBytes: 0 });
  await Array.fromAsync(store.scan());
  const before = (await store.stats()).objects.gets;
  // A block has two rows.
  expect(await Array.fromAsync(store.scan({ limit: 2 }))).toHaveLength(2);
  expect((await store.stats()).objects.gets - before).toBe(1);
  await store.close();
});

it('a key whose versions lie in two blocks of the only run is given once', async () => {
  const tuning = { threads: 0, blockBytes: 64, deltaRuns: 1, headFileBytes: 0 };
  const store = await open('memory:', { time: 'external', tuning });
  const keys = Array.from({ length: 20 }, (_, number) => keyOf(number));
  const valueAt = (timestamp: number): string => `${timestamp}`.repeat(70);
  for (const timestamp of [1, 2, 3])
    await store.write(
      keys.map((key) => ({ type: 'put', key, value: valueAt(timestamp) })),
      { timestamp },
    );
  await expect
    .poll(async () => (await store.stats()).shards[0]?.families[0]?.delta, { timeout: 20_000 })
    .toMatchObject({ runs: 1, rows: 60 });
  expect(shown(await Array.fromAsync(store.scan()))).toEqual(keys.map((key) => `${key}=${valueAt(3)}@3`));
  await store.close();
});

it('rows, and the results that they come in, are plain objects', async () => {
  const store = await open('memory:', quiet);
  const { timestamp } = await store.put(Uint8Array.of(1), Uint8Array.of(2));
  const rows = store.scan();
  const value = { key: Uint8Array.of(1), value: Uint8Array.of(2), timestamp };
  deepStrictEqual(await rows.next(), { value, done: false });
  deepStrictEqual(await rows.next(), { value: undefined, done: true });
  await store.close();
});

it.each([false, true])(
  'rows that wait to be taken keep few blocks of what they hide; reverse: %s',
  async (reverse) => {
    const [rows, hiddenBytes] = [100, 100_000];
    const store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
    for (const value of [new Uint8Array(hiddenBytes), 'small'])
      await store.write(Array.from({ length: rows }, (_, row) => ({ type: 'put', key: keyOf(row), value })));
    await Array.fromAsync(store.scan());
    const lengths: number[] = [];
    for await (const { length } of store.scan({ reverse, limit: rows }).chunks()) lengths.push(length);
    expect(lengths.reduce((sum, length) => sum + length)).toBe(rows);
    expect(Math.max(...lengths) * hiddenBytes).toBeLessThan(1.2e6);
    await store.close();
  },
);

it('a byte stream cannot detach the memory that rows share', async () => {
  const store = await open('memory:', { ...quiet, ...(await compacted(300)) });
  const expected = (await Array.fromAsync(store.scan())).map(({ key }) => text(key));
  const found: (string | undefined)[] = [];
  for await (const { key } of store.scan()) {
    found.push(text(key));
    if (found.length % 7 === 0)
      expect(() => new ReadableStream({ type: 'bytes', start: (stream) => stream.enqueue(key) })).toThrow(
        TypeError,
      );
  }
  expect(found).toEqual(expected);
  await store.close();
});

describe('chunks that are reused', () => {
  const ROWS = 10_000;
  const keys = Array.from({ length: ROWS }, (_, row) => keyOf(row));
  let store: Store;
  beforeAll(async () => {
    store = await open('memory:', { compaction: 'manual', tuning: { threads: 0 } });
    await store.write(keys.map((key) => ({ type: 'put', key, value: key })));
    await Array.fromAsync(store.scan());
  });
  afterAll(() => store.close());

  const keysOf = (chunk: ScanChunk) => Array.from({ length: chunk.length }, (_, row) => text(chunk.key(row)));

  it('lie in one piece of memory, which no other scan has, and the last one stays as it is', async () => {
    const memories = new Set<ArrayBufferLike>();
    let last: ScanChunk | undefined;
    for await (last of store.scan({ limit: ROWS }).chunks({ reuse: true })) {
      memories.add(last.keyBytes.buffer);
      for await (const { keyBytes } of store.scan({ limit: 1000 }).chunks({ reuse: true }))
        expect(memories.has(keyBytes.buffer)).toBe(false);
    }
    expect(memories.size).toBe(1);
    expect(keysOf(last as ScanChunk)).toEqual(keys.slice(-(last as ScanChunk).length));
  });

  it('may be transferred all the same', async () => {
    const found: (string | undefined)[] = [];
    for await (const chunk of store.scan().chunks({ reuse: true })) {
      found.push(...keysOf(chunk));
      structuredClone(undefined, { transfer: [chunk.keyBytes.buffer as ArrayBuffer] });
      expect(chunk.keyBytes).toHaveLength(0);
    }
    expect(found).toEqual(keys);
  });

  it('have the rows that a predicate takes, and leave alone what it was shown', async () => {
    const seen: Uint8Array[] = [];
    const where = ({ key }: ScanRow): boolean => seen.push(key) % 2 === 0;
    const rows = await collectChunks(store, { prune: { mayMatch: () => true, where } }, true);
    expect(rows.map(({ key }) => text(key))).toEqual(keys.filter((_, row) => row % 2 === 1));
    expect(seen.map(text)).toEqual(keys);
  });

  it.each([{ reuse: 'false' }, { reuse: 1 }, { Reuse: true }, { limit: 1 }, true, null])(
    'are not asked for by %j, and the scan can still be read',
    async (options) => {
      const scan = store.scan({ limit: 3 });
      expect(await codeOf(() => scan.chunks(options as ChunkOptions))).toBe('CLORTHO_INVALID');
      expect(await Array.fromAsync(scan)).toHaveLength(3);
    },
  );
});

it('a store may be closed in the loop over chunks once the last one is there', async () => {
  const store = await open('memory:', quiet);
  await store.put('a', '1');
  let rows = 0;
  for await (const { length } of store.scan().chunks()) {
    rows += length;
    await store.close();
  }
  expect(rows).toBe(1);
});
