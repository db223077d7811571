/** Memory that is used again, or freed, was nobody's any more. */
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { compareBytes, encodeUtf8, Pace, systemClock } from '@clortho/base';
import { encodeBatch, PUT, Sst } from '@clortho/sst';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { OpenFile } from '../src/cache/open-file.ts';
import { open } from '../src/index.ts';
import { BatchMemory } from '../src/input/batch-memory.ts';
import { rowsOf } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { noise } from './support/noise.ts';

describe('the memory of batches', () => {
  it('is never given to two at a time', async () => {
    const step = fc.record({
      length: fc.constantFrom(1, 100, 30_000, 1_000_000, 5_000_000),
      done: fc.array(fc.nat(2), { maxLength: 3 }),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
        const memory = new BatchMemory();
        const held: { chunk: Uint8Array; start: number; end: number }[] = [];
        for (const { length, done } of steps) {
          const start = memory.reserve(length);
          const [chunk, end] = [memory.bytes, start + length];
          expect(end).toBeLessThanOrEqual(chunk.length);
          expect(held.some((one) => one.chunk === chunk && one.start < end && start < one.end)).toBe(false);
          held.push({ chunk, start, end });
          for (const place of done) for (const one of held.splice(place, 1)) memory.done(one.chunk);
        }
      }),
    );
  });

  it('begins anew when all are done', () => {
    const memory = new BatchMemory();
    memory.reserve(10);
    memory.done(memory.bytes);
    expect(memory.reserve(10)).toBe(0);
  });

  it.each([
    ['two chunks where batches overlap, also if they differ in size', 3, 2],
    ['more while the one before still has a batch', 100, 4],
  ])('is %s', (_, overlapping, chunks) => {
    const memory = new BatchMemory();
    const reserved: Uint8Array[] = [];
    for (let batch = 0; batch < 120; batch += 1) {
      memory.reserve(10_000 + batch);
      reserved.push(memory.bytes);
      const oldest = reserved[batch - overlapping];
      if (oldest !== undefined) memory.done(oldest);
    }
    expect(new Set(reserved).size).toBe(chunks);
  });
});

describe('a whole file that is forgotten', () => {
  it.each([
    ['is freed', true, () => undefined, true, false],
    ['stays if others have its bytes', false, () => undefined, false, false],
    ['is to be freed later if it was read', true, (file: OpenFile) => file.sst(), false, true],
    [
      'stays for good if it was read, and others have its bytes',
      false,
      (file: OpenFile) => file.sst(),
      false,
      false,
    ],
  ])('%s', async (_, isOwn, use, isFreed, isLater) => {
    const { bytes, summary } = encodeBatch([
      { key: encodeUtf8('a'), timestamp: 1, kind: PUT, value: noise(1, 50_000) },
    ]);
    const file = OpenFile.ofWhole(bytes, summary, isOwn, () => Sst.openBytes(bytes));
    use(file);
    expect(file.forget()).toBe(isLater);
    expect(bytes.length === 0).toBe(isFreed);
  });

  it('stays while a copy waits for its turn', async () => {
    const { bytes, summary } = encodeBatch([
      { key: encodeUtf8('a'), timestamp: 1, kind: PUT, value: noise(1, 300_000) },
    ]);
    const expected = Buffer.from(bytes);
    const file = OpenFile.ofWhole(bytes, summary, true, () => Sst.openBytes(bytes));
    const alwaysDue = new Pace(systemClock, 1, -1);
    const copy = file.copy(0, bytes.length, alwaysDue);
    file.forget();
    expect(expected.equals((await copy) as Uint8Array)).toBe(true);
  });
});

it('large batches of several writers are all there after merges of every size, also for a snapshot from before', async () => {
  const [writers, batches, rows, valueBytes] = [3, 20, 100, 3000];
  const store = await open('memory:', { shards: ['8'] });
  const write = (batch: number): Promise<unknown> =>
    store.write(
      Array.from({ length: rows }, (_, row) => {
        const number = row * 1000 + batch;
        return { type: 'put', key: String(number), value: noise(number, valueBytes) };
      }),
    );
  await write(999);
  const snapshot = await store.snapshot();
  await Promise.all(
    Array.from({ length: writers }, async (_, writer) => {
      for (let batch = 0; batch < batches; batch += 1) await write(writer * batches + batch);
    }),
  );
  await store.compact();
  for (const [reader, count] of [
    [snapshot, rows],
    [store, (writers * batches + 1) * rows],
  ] as const) {
    let right = 0;
    for await (const { key, value } of reader.scan())
      if (compareBytes(value, noise(Number(Buffer.from(key).toString()), valueBytes)) === 0) right += 1;
    expect(right).toBe(count);
  }
  expect((await store.stats()).compaction.failures).toBe(0);
  await store.close();
});

it.each([
  { isLocal: true, mostMiB: 1 },
  { isLocal: false, mostMiB: 3 },
])('a merge reads $mostMiB MiB at a time where isLocal is $isLocal', async ({ isLocal, mostMiB }) => {
  const backends = newBackends();
  let most = 0;
  const get: typeof backends.objects.get = async (key, options) => {
    const bytes = await backends.objects.get(key, options);
    most = Math.max(most, bytes.length);
    return bytes;
  };
  const objects = { ...hookedObjects(backends.objects, () => undefined), get, isLocal };
  const options = { compaction: 'manual', cacheBytes: 0, tableBytes: 0, tuning: { threads: 0 } } as const;
  await using store = await open('memory:', { ...options, ...backends, objects });
  for (const run of [0, 1])
    await store.write(
      Array.from({ length: 1000 }, (_, row) => ({
        type: 'put',
        key: `${row}`,
        value: noise(run + row, 4000),
      })),
    );
  await store.compact();
  expect(Math.round(most / 2 ** 20)).toBe(mostMiB);
});

it('a store that is closed keeps no blocks, although its handle is kept', async () => {
  setFlagsFromString('--expose-gc');
  const heldMiB = async (): Promise<number> => {
    for (let round = 0; round < 3; round += 1) {
      (runInNewContext('gc') as () => void)();
      await systemClock.sleep(20);
    }
    return process.memoryUsage().arrayBuffers / 2 ** 20;
  };
  const store = await open('memory:', { ...newBackends(), compaction: 'manual' });
  const value = noise(1, 40_000);
  await store.write(Array.from({ length: 1000 }, (_, row) => ({ type: 'put', key: `${row}`, value })));
  await store.warm();
  const before = await heldMiB();
  await store.close();
  expect(before - (await heldMiB())).toBeGreaterThan(30);
  await store.close();
});

it('blocks of one small row take no more memory than they weigh', async () => {
  const options = { ...newBackends(), compaction: 'manual', tuning: { blockBytes: 64, threads: 0 } } as const;
  await using writer = await open('memory:', { ...options, cacheBytes: 0 });
  const value = new Uint8Array(100);
  await writer.write(Array.from({ length: 20_000 }, (_, row) => ({ type: 'put', key: `${row}`, value })));
  setFlagsFromString('--expose-gc');
  const usedBytes = (): number => {
    for (let round = 0; round < 2; round += 1) (runInNewContext('gc') as () => void)();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return heapUsed + arrayBuffers;
  };
  await using store = await open('memory:', options);
  await store.get('0');
  const before = usedBytes();
  await store.warm();
  const { blockCache } = await store.stats();
  expect(blockCache.entries).toBe(20_000);
  expect(usedBytes() - before).toBeLessThan(blockCache.bytes);
});

it('lookups of many keys that wait hold their operands, and not the blocks of these', async () => {
  const [rows, runs] = [1600, 4];
  const backends = newBackends();
  const families = { default: { merge: 'append', codec: 'none' } } as const;
  await using writer = await open('memory:', { ...backends, families, compaction: 'manual', cacheBytes: 0 });
  const keys = Array.from({ length: rows }, (_, row) => `${row}`.padStart(4, '0'));
  for (let run = 0; run < runs; run += 1)
    await writer.write(keys.map((key, row) => ({ type: 'merge', key, value: noise(row + run, 2000) })));
  setFlagsFromString('--expose-gc');
  const heldMiB = (): number => {
    for (let round = 0; round < 2; round += 1) (runInNewContext('gc') as () => void)();
    return process.memoryUsage().arrayBuffers / 2 ** 20;
  };
  const held = new Map<string, number>();
  const objects = hookedObjects(backends.objects, (_, key) => held.has(key) || held.set(key, heldMiB()));
  const local = { ...objects, isLocal: true };
  await using store = await open('memory:', { ...backends, objects: local, readOnly: true, cacheBytes: 0 });
  held.clear();
  const asked = keys.filter((_, row) => row % 16 === 0);
  const values = await store.getMany(asked);
  expect(values).toEqual(await writer.getMany(asked));
  // When the first and the last run are opened. Three runs have 9 MiB, the operands that are wanted of them 0.6.
  const all = [...held.values()];
  expect(all).toHaveLength(runs);
  expect(Math.max(...all) - Math.min(...all)).toBeLessThan(2);
});

it('files that went with the split of their shard leave the caches', async () => {
  const options = { ...newBackends(), compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0 } } as const;
  await using writer = await open('memory:', options);
  const keys = Array.from({ length: 1000 }, (_, row) => `k${row}`);
  await writer.write(keys.map((key, row) => ({ type: 'put', key, value: noise(row, 500) })));
  await writer.compact();
  await using reader = await open('memory:', options);
  await reader.getMany(keys);
  const held = async (): Promise<number[]> => {
    await reader.get('absent', { atLeast: 'latest' });
    const { blockCache, openFiles } = await reader.stats();
    return [blockCache.bytes, openFiles.entries];
  };
  const before = await held();
  await writer.splitShard(0, 'k5');
  expect(await held()).toEqual(before); // Both halves have the file.
  await writer.splitShard(1, 'k2');
  await writer.splitShard(2, 'k7');
  const { timestamp } = await writer.write([{ type: 'deleteRange', start: 'a', end: 'z' }]);
  await writer.compact();
  await writer.truncateHistory(timestamp);
  expect(await held()).toEqual([0, 0]);
});

it.each(['to its end', 'half way'])(
  'a scan that merges overtake leaves nothing of their inputs: %s',
  async (how) => {
    const tuning = { threads: 0, blockBytes: 1000, fileBytes: 100_000 };
    const options = { ...newBackends(), compaction: 'manual', refreshMs: 1e9, tuning } as const;
    await using writer = await open('memory:', options);
    const keys = Array.from({ length: 1000 }, (_, row) => `k${1000 + row}`);
    await writer.write(keys.map((key, row) => ({ type: 'put', key, value: noise(row, 500) })));
    await writer.compact();
    await using reader = await open('memory:', options);
    let rows = 0;
    for await (const _ of reader.scan()) {
      rows += 1;
      if (rows === 500 && how === 'half way') break;
      if (rows > 1) continue;
      await writer.write([{ type: 'deleteRange', start: 'a', end: 'z' }]);
      await writer.compact();
      await reader.get('absent', { atLeast: 'latest' });
    }
    const { blockCache, openFiles } = await reader.stats();
    expect([rows, blockCache.bytes, openFiles.entries]).toEqual([how === 'half way' ? 500 : 1000, 0, 0]);
  },
);

it('… until the last one that reads them has ended, on whatever view it began', async () => {
  const tuning = { threads: 0, blockBytes: 1000 };
  const options = { ...newBackends(), compaction: 'manual', refreshMs: 1e9, tuning } as const;
  await using writer = await open('memory:', options);
  await writer.write(
    Array.from({ length: 500 }, (_, row) => ({ type: 'put', key: `k${row}`, value: noise(row, 500) })),
  );
  await using reader = await open('memory:', options);
  const scans = [];
  for (const isAfterCommit of [false, false, true]) {
    if (isAfterCommit) await writer.put('z', 'v');
    scans.push(reader.scan({ atLeast: 'latest' }));
    await scans.at(-1)?.next();
  }
  await writer.compact();
  await reader.get('absent', { atLeast: 'latest' });
  const holds: boolean[] = [];
  for (const scan of scans) {
    await rowsOf(scan);
    holds.push((await reader.stats()).blockCache.bytes > 0);
  }
  expect(holds).toEqual([true, true, false]);
});

it('the largest cache that can be asked for takes what it needs', async () => {
  await using store = await open('memory:', { cacheBytes: Number.MAX_SAFE_INTEGER });
  await store.put('k', 'v');
  expect(await store.get('absent')).toBeUndefined();
});
