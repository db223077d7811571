/** Rows that are found by the hash of their key: always what a search would find, and only in memory that blocks have no use for. */
import { encodeUtf8, type Hash64, hashBytes, randomBelow, seededRandom } from '@clortho/base';
import { blockCache } from '@clortho/block-cache';
import { type Block, DELETE, encodeSst, FoundRow, MERGE, PUT, type Row, Sst } from '@clortho/sst';
import { virtualClock } from '@clortho/testkit';
import * as fc from 'fast-check';
import { describe, expect, it, vi } from 'vitest';
import { HashIndex } from '../src/cache/hash-index.ts';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { Fences } from '../src/read/fences.ts';
import { text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';

const MIB = 1024 * 1024;

const keyOf = (number: number): string => `k${String(number).padStart(6, '0')}`;

function hashOf(key: Uint8Array): Hash64 {
  const hash = { low: 0, high: 0 };
  hashBytes(key, 0, key.length, hash);
  return hash;
}

function putsOf(count: number, value: string): Row[] {
  return Array.from({ length: count }, (_, number) => ({
    key: encodeUtf8(keyOf(number)),
    timestamp: 1,
    kind: PUT,
    value: encodeUtf8(value),
  }));
}

/** Files in one cache, and an index of it. */
function newIndex(bytesMax: number) {
  const cache = blockCache<Block>({ bytesMax, weigh: ({ weight }) => weight });
  const index = new HashIndex(cache);
  let files = 0;
  /** Adds a file, and searches it so often that it is indexed if it can be. Returns its name. */
  const add = (rows: readonly Row[], blockBytes = 4096, searches = 4000): string => {
    const file = files++;
    const sst = Sst.openBytes(encodeSst(rows, { blockBytes }).bytes, { cache: { cache, file } });
    const [found, random] = [new FoundRow(), seededRandom(file)];
    for (let search = 0; search < searches; search += 1) {
      sst.findNewest((rows[randomBelow(random, rows.length)] as Row).key, found);
      index.noteSearch(`file${file}`, found.block);
    }
    return `file${file}`;
  };
  const find = (file: string, key: Uint8Array, hash = hashOf(key)): Uint8Array | undefined => {
    if (!index.find(file, key, hash)) return undefined;
    const { buffer, byteOffset } = index.places.valueWords;
    return new Uint8Array(
      buffer,
      byteOffset + index.places.valueStart,
      index.places.valueEnd - index.places.valueStart,
    );
  };
  return { cache, index, add, find };
}

describe('a hash index', () => {
  const version = fc.record({
    kind: fc.constantFrom(PUT, PUT, PUT, DELETE, MERGE),
    length: fc.oneof({ weight: 6, arbitrary: fc.nat(20) }, fc.constantFrom(4095, 4096, 9000)),
  });
  const keyWithVersions = fc.record({
    length: fc.constantFrom(0, 0, 0, 248, 249, 600),
    versions: fc.array(version, { minLength: 1, maxLength: 3 }),
  });
  const file = fc.array(keyWithVersions, { minLength: 1, maxLength: 300, size: 'max' }).map((keys) =>
    keys.flatMap(({ length, versions }, number) =>
      versions.map(({ kind, length: bytes }, age): Row => {
        const value = new Uint8Array(kind === DELETE ? 0 : bytes).fill(keys.length + 3 * number + age);
        return { key: encodeUtf8(keyOf(number) + 'x'.repeat(length)), timestamp: 10 - age, kind, value };
      }),
    ),
  );

  it('finds the newest row of a key in a file if that is a put, or nothing', async () => {
    let hits = 0;
    await fc.assert(
      fc.property(
        fc.array(file, { minLength: 1, maxLength: 3 }),
        fc.constantFrom(200, 4096, 90_000),
        (files, blockBytes) => {
          const { index, add, find } = newIndex(64 * MIB);
          add(putsOf(20_000, 'large enough for a large table'), 32_768, 1500);
          const names = files.map((rows) => add(rows, blockBytes, 800));
          for (const [at, rows] of files.entries()) {
            for (const row of rows.filter(({ timestamp }) => timestamp === 10)) {
              const value = find(names[at] as string, row.key);
              if (value !== undefined) expect([row.kind, Buffer.compare(value, row.value)]).toEqual([PUT, 0]);
            }
          }
          hits += index.stats.hits;
        },
      ),
      { numRuns: 60 },
    );
    expect(hits).toBeGreaterThan(500);
  });

  it('finds nearly all rows of blocks that were searched', () => {
    const { add, find } = newIndex(16 * MIB);
    const rows = putsOf(10_000, 'v');
    const name = add(rows, 4096, 8000);
    expect(rows.filter(({ key }) => find(name, key) !== undefined).length).toBeGreaterThan(9700);
  });

  it('does not take a key for another one with the same hash', () => {
    const { add, find } = newIndex(MIB);
    const name = add(putsOf(100, 'v'));
    const key = encodeUtf8(keyOf(7));
    for (const other of ['k000008', 'j000007', 'k00000', 'k000007k', 'k000007'.padEnd(263, 'x')])
      expect(find(name, encodeUtf8(other), hashOf(key))).toBeUndefined();
    expect(text(find(name, key))).toBe('v');
  });

  it('does not take the beginning of a key that is too long for it for a key', () => {
    const { add, find } = newIndex(MIB);
    const rows = putsOf(100, 'v').map((row, number) => ({
      ...row,
      key: encodeUtf8(keyOf(number).padEnd(263, 'x')),
    }));
    const name = add(rows);
    // Its length would reach into its tag.
    const { low, high } = hashOf((rows[7] as Row).key);
    expect(find(name, encodeUtf8(keyOf(7)), { low, high: high | (1 << 17) })).toBeUndefined();
  });

  it('goes before any block does, and holds none that the cache does not take', () => {
    const { cache, index, add, find } = newIndex(MIB / 2);
    const name = add(putsOf(100, 'v'));
    expect(index.stats.rows).toBe(99);
    add(putsOf(200, 'v'.repeat(4000)), MIB, 16);
    expect(index.stats.rows).toBe(99);
    add(putsOf(2000, 'v'.repeat(600)));
    expect(cache.stats().evictions).toBeGreaterThan(0);
    expect(index.stats).toMatchObject({ rows: 0, bytes: 0 });
    expect(find(name, encodeUtf8(keyOf(7)))).toBeUndefined();
  });

  it('goes on finding rows that nobody else keeps, and all of them where they are more than could be kept', () => {
    const foundOf = (count: number): number => {
      const { add, find } = newIndex(4 * MIB);
      const rows = putsOf(5000, 'v'.repeat(100));
      const name = add(rows, 32_768, 8000);
      const pass = (): number =>
        rows.slice(1, count).filter(({ key }) => find(name, key) !== undefined).length;
      return (
        Array.from({ length: 30 }, pass)
          .slice(15)
          .reduce((sum, found) => sum + found) /
        (15 * count)
      );
    };
    expect(foundOf(100)).toBeGreaterThan(0.6);
    expect(foundOf(100)).toBeLessThan(0.7);
    expect(foundOf(5000)).toBeGreaterThan(0.97);
  });

  it('is made less and less often where the cache takes it back before it has paid', () => {
    const { cache, index, add } = newIndex(MIB);
    const [few, many] = [putsOf(100, 'v'), putsOf(2000, 'v'.repeat(600))];
    let tables = 0;
    for (let round = 0; round < 20; round += 1) {
      cache.clear();
      add(few, 4096, 1500);
      if (index.stats.bytes > 0) tables += 1;
      add(many, 32_768, 150);
    }
    expect(tables).toBe(3);
  });

  it('is back soon where there is room again, however many small ones a full cache has taken back', () => {
    const { cache, index, add } = newIndex(4 * MIB);
    const [few, many] = [putsOf(100, 'v'), putsOf(8000, 'v'.repeat(600))];
    for (let round = 0; round < 4; round += 1) {
      add(few, 4096, 1500 * 4 ** round);
      expect(index.stats.rows).toBeGreaterThan(0);
      add(many, 32_768, 600);
      expect(index.stats.rows).toBe(0);
      cache.clear();
    }
    add(putsOf(20_000, 'v'), 4096, 8000);
    expect(index.stats.rows).toBeGreaterThan(10_000);
  });

  it('is kept where the cache will not make room for a larger one', () => {
    const { cache, index, add } = newIndex(4 * MIB);
    add(putsOf(100, 'v'));
    const { places } = index;
    cache.shed = () => false;
    add(putsOf(20_000, 'v'), 4096, 8000);
    expect(index.places === places).toBe(true);
  });

  it('stays of use while files come and go, and grows with them', () => {
    const { cache, index, add, find } = newIndex(4 * MIB);
    const key = encodeUtf8(keyOf(7));
    for (let round = 0; round < 40; round += 1) {
      const name = add(putsOf(round < 38 ? 500 : 8000, `round ${round}`), 600, round < 38 ? 4000 : 20_000);
      if (round > 0) expect(find(`file${round - 1}`, key)).toBeUndefined();
      expect(index.stats.rows).toBeGreaterThan(round < 38 ? 400 : 6000);
      expect(index.stats.bytes + cache.stats().bytes).toBeLessThanOrEqual(4 * MIB);
      index.places.forget(name);
      cache.clear();
      expect(index.stats.rows).toBe(0);
    }
  });
});

describe('a store with a hash index', () => {
  const ROWS = 20_000;
  const options: OpenOptions = { compaction: 'manual', tuning: { threads: 0, blockBytes: 4096 } };

  /** Reads so many keys, as a rule each once, and holds them to the model. */
  async function check(store: Pick<Store, 'getMany'>, model: ReadonlyMap<string, string>): Promise<void> {
    const keys = Array.from({ length: ROWS + 10 }, (_, at) => keyOf((at * 7919) % (ROWS + 10)));
    const values = await store.getMany(keys);
    expect(keys.filter((key, at) => text(values[at]) !== model.get(key))).toEqual([]);
  }

  async function load(
    store: Store,
    model: Map<string, string>,
    value: string,
    step = 1,
    family?: string,
  ): Promise<void> {
    const keys = Array.from({ length: ROWS / step }, (_, at) => keyOf(at * step));
    await store.write(keys.map((key) => ({ type: 'put', key, value: `${value} ${key}`, family })));
    for (const key of keys) model.set(key, `${value} ${key}`);
  }

  it('shows no row that a newer one, a delete or a range delete hides', async () => {
    const store = await open('memory:', { ...options, cacheBytes: 8 * MIB });
    const model = new Map<string, string>();
    const hitsOf = async (): Promise<number> => (await store.stats()).hashIndex.hits;
    const changes = [
      () => load(store, model, 'first'),
      () => store.compact(),
      () => load(store, model, 'small commit', 50),
      () => load(store, model, 'large commit', 10),
      async () => {
        await store.del(keyOf(1234));
        model.delete(keyOf(1234));
      },
      async () => {
        await store.write([{ type: 'deleteRange', start: keyOf(100), end: keyOf(300) }]);
        for (let number = 100; number < 300; number += 1) model.delete(keyOf(number));
      },
      () => store.splitShard(0, keyOf(ROWS / 2)),
      () => store.compact(),
    ];
    for (const change of changes) {
      await change();
      const before = await hitsOf();
      await check(store, model);
      if (change === changes[0] || change === changes.at(-1)) expect(await hitsOf()).toBeGreaterThan(before);
    }
    const [snapshot, pinned] = [await store.snapshot(), new Map(model)];
    await load(store, model, 'last');
    await store.compact();
    await check(store, model);
    await check(snapshot, pinned);
    await snapshot.close();
    await store.close();
  });

  it('shows each reader the rows of its own shard, family and state, which have the same keys', async () => {
    await using store = await open('memory:', { ...options, families: { other: {} } });
    const [model, others] = [new Map<string, string>(), new Map<string, string>()];
    const other = store.family('other');
    await load(store, model, 'first');
    await load(store, others, 'other', 1, 'other');
    await store.compact();
    await check(store, model);
    await check(other, others);
    await using snapshot = await store.snapshot();
    const pinned = new Map(model);
    await store.splitShard(0, keyOf(ROWS / 2));
    await store.write([{ type: 'deleteRange', start: keyOf(0), end: keyOf(ROWS / 4) }]);
    for (let number = 0; number < ROWS / 4; number += 1) model.delete(keyOf(number));
    await load(store, model, 'second', 8);
    await store.compact();
    for (let pass = 0; pass < 2; pass += 1) {
      await check(snapshot, pinned);
      await check(store, model);
      await check(other, others);
    }
  });

  it('shows no row to a read of the past before it, nor one that has expired', async () => {
    const clock = virtualClock();
    await using store = await open('memory:', { ...options, clock, families: { short: { ttlMs: 60_000 } } });
    const [model, none] = [new Map<string, string>(), new Map<string, string>()];
    const { timestamp } = await store.put('earlier', '');
    await load(store, model, 'first');
    await load(store, model, 'first', 1, 'short');
    await store.compact();
    await check(store, model);
    await check({ getMany: (keys) => store.getMany(keys, { asOf: timestamp }) }, none);
    await check(store.family('short'), model);
    await clock.advance(61_000);
    await check(store.family('short'), none);
  });

  it('looks for no file where the index has a row that nobody has written since', async () => {
    await using store = await open('memory:', options);
    const model = new Map<string, string>();
    await load(store, model, 'first');
    await store.compact();
    await check(store, model);
    await load(store, model, 'small commit', 50);
    using searched = vi.spyOn(Fences.prototype, 'firstHolding');
    await check(store, model);
    expect(searched.mock.calls.length).toBeLessThan(ROWS / 5);
  });

  it('has it after a merge as it had before, and makes none that nobody had a use for', async () => {
    const store = await open('memory:', { ...options, tableBytes: MIB });
    const model = new Map<string, string>();
    const rowsAfterMerge = async (): Promise<number> => {
      await load(store, model, `merged ${model.get(keyOf(0))}`, 100);
      await store.compact();
      return (await store.stats()).hashIndex.rows;
    };
    await load(store, model, 'first');
    await store.compact();
    await store.warm();
    expect(await rowsAfterMerge()).toBe(0);
    await check(store, model);
    expect(Math.abs((await rowsAfterMerge()) / ROWS - 0.95)).toBeLessThan(0.05);
    await check(store, model);
    await store.close();
  });

  it.each([
    ['output by output', false],
    ['after all blocks, once a scan has had to fetch one', true],
  ])('indexes what a merge wrote %s', async (_, isScanned) => {
    const backends = newBackends();
    const unread = new Set<string>();
    const indexed: number[] = [];
    let isWatched = false;
    const objects = hookedObjects(backends.objects, async (call, key) => {
      if (call === 'put' && isWatched) unread.add(key);
      if (call !== 'get' || !unread.delete(key)) return;
      if (isScanned && indexed.length === 0)
        for await (const { key } of store.scan({ limit: 1 })) expect(text(key)).toBe(keyOf(0));
      indexed.push((await store.stats()).hashIndex.rows);
    });
    await using store: Store = await open('memory:', {
      ...options,
      registers: backends.registers,
      objects: { ...objects, isLocal: true },
      tableBytes: MIB,
      families: { default: { codec: 'none' } },
      tuning: { threads: 0, fileBytes: MIB / 8 },
    });
    const model = new Map<string, string>();
    await load(store, model, 'first'.repeat(10));
    await load(store, model, 'second', 100);
    await store.compact();
    await store.warm();
    await check(store, model);
    await load(store, model, 'third', 100);
    isWatched = true;
    await store.compact();
    expect(indexed.length).toBeGreaterThan(5);
    expect((indexed.at(-1) as number) < ROWS / 2).toBe(isScanned);
    expect((await store.stats()).hashIndex.rows).toBeGreaterThan(0.9 * ROWS);
  });

  it('leaves rows that are read again and again to those that are known, and no others', async () => {
    const store = await open('memory:', options);
    const model = new Map<string, string>();
    await load(store, model, 'first');
    await store.compact();
    await check(store, model);
    const { rowCache, hashIndex } = await store.stats();
    expect(rowCache.inserted).toBeLessThan(ROWS / 2);
    expect(hashIndex.hits).toBeGreaterThan(ROWS / 2);
    for (let read = 0; read < 5; read += 1) await check(store, model);
    const before = (await store.stats()).rowCache.hits;
    await check(store, model);
    expect((await store.stats()).rowCache.hits - before).toBeGreaterThan(0.8 * ROWS);
    await store.close();
  });
});
