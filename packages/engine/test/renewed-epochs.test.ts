/** A scan goes from epoch to epoch: what leaves the cache is freed while it is under way, but nothing that it comes back to. */
import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { SHARES } from '../src/cache/cache-balance.ts';
import { ANY_VIEW, type Epoch, RetiredMemory } from '../src/cache/retired-memory.ts';
import { SpareMemory } from '../src/cache/spare-memory.ts';
import { Tables } from '../src/cache/tables.ts';
import { type Operation, open, type ScanOptions } from '../src/index.ts';
import { ShardScan } from '../src/read/scan-shard.ts';
import { rowsOf, text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';
import { Freeable, SMALL_BLOCKS } from './support/freeable.ts';
import { noise } from './support/noise.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

it('a read that renews its epoch holds what it names, what is retired later, and whole files', async () => {
  const kinds = fc.constantFrom('enter', 'renew', 'renew', 'leave', 'retire', 'retire whole');
  await fc.assert(
    fc.asyncProperty(fc.array(fc.tuple(kinds, fc.nat()), { maxLength: 60, size: 'max' }), async (steps) => {
      const retired = new RetiredMemory();
      const reads: { epoch: Epoch; first: number; holds: Freeable[]; wholes: Freeable[] }[] = [];
      /** They are kept from V8. */
      const lists: Freeable[][] = [];
      const [blocks, wholes, named] = [[], [], []] as [Freeable[], Freeable[], Freeable[]];
      for (const [kind, number] of steps) {
        const read = reads[number % reads.length];
        if (kind === 'enter')
          reads.push({ epoch: retired.enter(), first: retired.now, holds: [], wholes: [] });
        if (kind === 'leave')
          for (const { epoch } of reads.splice(number % reads.length, 1)) retired.leave(epoch);
        if (kind === 'renew' && read !== undefined) {
          read.holds = read.holds.filter((_, at) => ((number >> (4 + at)) & 3) === 0);
          named.push(...read.holds);
          read.epoch = retired.renew(read.epoch, read.first, ANY_VIEW, read.holds);
          expect(retired.isStale(read.epoch)).toBe(false);
        }
        if (kind === 'retire') {
          const list = [new Freeable(), new Freeable()];
          for (const each of [blocks, ...reads.map(({ holds }) => holds)]) each.push(...list);
          lists.push(list);
          retired.add(list);
          expect(reads.filter(({ epoch }) => !retired.isStale(epoch))).toEqual([]);
        }
        if (kind === 'retire whole') {
          const whole = new Freeable();
          for (const each of [wholes, ...reads.map((one) => one.wholes)]) each.push(whole);
          retired.addWhole(whole);
        }
        await Promise.resolve();
        const held = reads.flatMap((one) => [...one.holds, ...one.wholes]);
        expect(held.filter(({ frees }) => frees > 0)).toEqual([]);
        for (const block of blocks)
          if (!held.includes(block)) expect(block.frees).toBe(named.includes(block) ? 0 : 1);
        if (reads.length === 0) expect(wholes.filter(({ frees }) => frees !== 1)).toEqual([]);
      }
    }),
    { numRuns: 1000 },
  );
});

it('a whole file does not wait for ever for reads that began later, and overlap', async () => {
  const retired = new RetiredMemory();
  const begin = () => ({ epoch: retired.enter(), first: retired.now });
  const reads = [begin()];
  const whole = new Freeable();
  retired.addWhole(whole);
  for (let round = 0; round < 6; round += 1) {
    reads.push(begin());
    for (const read of reads) read.epoch = retired.renew(read.epoch, read.first, ANY_VIEW, []);
    for (const { epoch } of reads.splice(0, reads.length - 2)) retired.leave(epoch);
    await Promise.resolve();
  }
  expect(whole.frees).toBe(1);
});

it.each([
  ['is freed where the cache is full', 2 ** 18, true],
  ['is left to V8 where all fits, so that nothing is detached', 2 ** 26, false],
])('what a scan has read ahead %s', async (_, cacheBytes, isFreed) => {
  const url = `file:${await temporaryDirectory()}`;
  const rows = Array.from({ length: 200 }, (_, row) => ({ key: `${row}`, value: noise(row, 10_000) }));
  {
    await using writer = await open(url, { compaction: 'manual' });
    await writer.write(rows.map((row) => ({ type: 'put', ...row })));
  }
  await using store = await open(url, { compaction: 'manual', cacheBytes });
  using release = vi.spyOn(SpareMemory.prototype, 'release');
  expect(await rowsOf(store.scan())).toHaveLength(rows.length);
  expect(release.mock.calls.some(([bytes]) => bytes.length === 0)).toBe(isFreed);
});

describe('a scan whose blocks are evicted whenever it waits', () => {
  const KEYS = 400;
  const keyOf = (number: number): string => `a/long/stem/of/keys/${String(number).padStart(8, '0')}`;

  /** Every so-manieth key of a range gets an operation. */
  interface Run {
    readonly type: 'put' | 'merge' | 'del' | 'deleteRange';
    readonly from: number;
    readonly keys: number;
    readonly step: number;
  }

  function operationsOf({ type, from, keys, step }: Run, timestamp: number): Operation[] {
    if (type === 'deleteRange') return [{ type, start: keyOf(from), end: keyOf(from + keys) }];
    return Array.from({ length: Math.ceil(keys / step) }, (_, at) => {
      const key = keyOf(from + at * step);
      return type === 'del' ? { type, key } : { type, key, value: `${timestamp}:${at}`.padEnd(30, '.') };
    });
  }

  /** Returns the rows of each scan, as a store has them that evicts nothing, and as that one has; and how many blocks were freed amid them. */
  async function scanned(runs: readonly Run[], merged: number, scans: readonly ScanOptions[]) {
    const backends = newBackends();
    await using roomy = await open('memory:', { ...SMALL_BLOCKS, ...backends });
    for (const [at, run] of runs.entries()) {
      await roomy.write(operationsOf(run, at + 1), { timestamp: at + 1 });
      if (at + 1 === merged) await roomy.compact();
    }
    const wanted = await Promise.all(scans.map((scan) => rowsOf(roomy.scan(scan))));
    const [get, add] = [vi.spyOn(Tables.prototype, 'get'), vi.spyOn(RetiredMemory.prototype, 'add')];
    onTestFinished(() => [get, add].forEach((spy) => void spy.mockRestore()));
    const evict = async (): Promise<void> => {
      const tables = get.mock.contexts.at(-1) as Tables | undefined;
      for (const shares of [0, SHARES - 1]) tables?.blocks.resize(shares);
    };
    const objects = hookedObjects(backends.objects, evict);
    await using store = await open('memory:', { ...SMALL_BLOCKS, ...backends, objects, cacheBytes: 2 ** 18 });
    for (const spy of [get, add]) spy.mockClear();
    const found: string[][] = [];
    let freed = 0;
    for (const scan of scans) {
      const rows: string[] = [];
      for await (const { key, value } of store.scan(scan)) {
        rows.push(`${text(key)}=${text(value)}`);
        freed = add.mock.calls.flatMap(([some]) => some).filter(isFreed).length;
        await evict();
      }
      found.push(rows);
    }
    return { wanted, found, freed };
  }

  function isFreed(block: object): boolean {
    return 'table' in block && (block.table as Uint32Array).length === 0;
  }

  it('has most of them freed before it ends', async () => {
    const { wanted, found, freed } = await scanned([{ type: 'put', from: 0, keys: 2000, step: 1 }], 1, [{}]);
    expect(found).toEqual(wanted);
    expect(freed).toBeGreaterThan(2000 / 20);
  });

  it('of many runs names no more blocks than it has chunks and loads', async () => {
    const runs = Array.from({ length: 30 }, (_, from): Run => ({ type: 'put', from, keys: 3000, step: 30 }));
    const renew = vi.spyOn(RetiredMemory.prototype, 'renew');
    const fill = vi.spyOn(ShardScan.prototype, 'fill');
    onTestFinished(() => [renew, fill].forEach((spy) => void spy.mockRestore()));
    const { wanted, found } = await scanned(runs, 0, [{}]);
    expect(found).toEqual(wanted);
    const named = renew.mock.calls.flatMap(([, , , inUse]) => inUse).length;
    expect(named).toBeGreaterThan(0);
    expect(named).toBeLessThanOrEqual(fill.mock.calls.length);
  });

  it('returns the same rows', async () => {
    const run = fc.record({
      type: fc.constantFrom('put', 'put', 'put', 'merge', 'del', 'deleteRange'),
      from: fc.oneof(fc.constant(0), fc.nat(KEYS)),
      keys: fc.oneof(fc.constant(KEYS), fc.integer({ min: 1, max: KEYS })),
      step: fc.constantFrom(1, 1, 2, 7, 40),
    });
    const scan = fc.record({
      gte: fc.option(fc.nat(KEYS).map(keyOf), { nil: undefined }),
      reverse: fc.boolean(),
    });
    await fc.assert(
      fc.asyncProperty(
        fc.array(run, { minLength: 1, maxLength: 6 }),
        fc.nat(6),
        fc.array(scan, { minLength: 4, maxLength: 4 }),
        async (runs, merged, scans) => {
          const { wanted, found } = await scanned(runs, merged, scans);
          expect(found).toEqual(wanted);
          await setImmediate();
        },
      ),
      { numRuns: 150 },
    );
  });
});
