/** Scans of a base with runs above it, whose blocks have many rows: most are taken by the stretch, and short scans stay near where they begin. */
import { type BlockCursor, MergingCursor } from '@clortho/sst';
import * as fc from 'fast-check';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { newBackends } from './support/backends.ts';

const KEYS = 900;
const options: OpenOptions = {
  time: 'external',
  compaction: 'manual',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 512, fileBytes: 1500, moveBytes: 2 ** 30 },
};

const keyOf = (number: number): string => `key${String(number).padStart(5, '0')}`;
const numbersOf = (length: number, first = 0, stride = 1): number[] =>
  Array.from({ length }, (_, at) => first + stride * at);

function putAll(store: Store, numbers: readonly number[], timestamp: number): Promise<unknown> {
  const puts = numbers.map((number) => ({ type: 'put', key: keyOf(number), value: `${timestamp}` }) as const);
  return store.write(puts, { timestamp });
}

afterEach(() => void vi.restoreAllMocks());

it('scans show what a map shows, from anywhere, both ways, at any time', async () => {
  const commit = fc.record({
    first: fc.nat(2 * KEYS + 50),
    length: fc.constantFrom(1, 5, 300),
    stride: fc.constantFrom(1, 2, 3, 37),
    type: fc.constantFrom('put', 'put', 'put', 'del'),
  });
  const bound = fc.option(fc.nat(2 * KEYS + 50), { nil: undefined });
  const scan = fc.record({
    bounds: fc.tuple(bound, bound),
    limit: fc.constantFrom(1, 3, 8, 8, 70, undefined),
    reverse: fc.boolean(),
    back: fc.constantFrom(0, 0, 1, 3),
    inChunks: fc.boolean(),
  });
  const scans = fc.array(scan, { minLength: 60, maxLength: 60 });
  await fc.assert(
    fc.property(fc.array(commit, { maxLength: 6 }), fc.nat(6), scans, async (commits, merged, all) => {
      const backends = newBackends();
      await using writer = await open('memory:', { ...options, ...backends });
      const states = [new Map<string, string>()];
      const base = { first: 10, length: KEYS, stride: 2, type: 'put' };
      for (const [at, { first, length, stride, type }] of [base, ...commits].entries()) {
        const keys = numbersOf(length, first, stride).map(keyOf);
        const state = new Map(states.at(-1));
        const value = `${at}`;
        for (const key of keys)
          if (type === 'put') state.set(key, value);
          else state.delete(key);
        states.push(state);
        const batch = keys.map((key) =>
          type === 'put' ? { type: 'put' as const, key, value } : { type: 'del' as const, key },
        );
        await writer.write(batch, { timestamp: at + 1 });
        if (at === 0 || at === merged) await writer.compact();
      }
      // Without a cache, a scan waits at the end of every block: also between the versions of a key.
      await using store = await open('memory:', {
        ...options,
        ...backends,
        cacheBytes: merged % 2 === 0 ? 0 : 2 ** 24,
      });
      for (const { bounds, limit, reverse, back, inChunks } of all) {
        const [gte, lt] = bounds.map((number) => (number === undefined ? undefined : keyOf(number)));
        if (gte !== undefined && lt !== undefined && gte > lt) continue;
        const time = Math.max(1, states.length - 1 - back);
        const within = [...(states[time] as Map<string, string>)]
          .filter(([key]) => key >= (gte ?? '') && key < (lt ?? 'z'))
          .map(([key, value]) => `${key}=${value}`)
          .sort();
        const rows = store.scan({ gte, lt, limit, reverse, asOf: back === 0 ? undefined : time });
        const found = inChunks ? [] : await rowsOf(rows);
        for await (const chunk of inChunks ? rows.chunks() : [])
          for (let row = 0; row < chunk.length; row += 1)
            found.push(`${text(chunk.key(row))}=${text(chunk.value(row))}`);
        expect(found.join()).toBe((reverse ? within.reverse() : within).slice(0, limit).join());
      }
    }),
    { numRuns: 40 },
  );
});

it('a scan for the head of a queue makes no more requests for having a limit', async () => {
  const backends = newBackends();
  const writer = await open('memory:', { ...options, ...backends });
  await putAll(writer, numbersOf(KEYS), 1);
  await writer.compact();
  await writer.write(
    numbersOf(KEYS / 2).map((number) => ({ type: 'del', key: keyOf(number) })),
    { timestamp: 2 },
  );
  await writer.close();
  const gets: number[] = [];
  for (const limit of [1, 1e9]) {
    await using store = await open('memory:', { ...options, ...backends, cacheBytes: 0 });
    const before = backends.objects.counters.gets;
    const scan = store.scan({ limit });
    expect(text((await scan.next()).value?.key)).toBe(keyOf(KEYS / 2));
    gets.push(backends.objects.counters.gets - before);
    await scan.return();
  }
  expect(gets[0]).toBeLessThanOrEqual(gets[1] as number);
});

describe.each([false, true])('a scan, reverse: %s,', (reverse) => {
  it('with a small limit goes on from one file of Current into the next, and beyond the last', async () => {
    await using store = await open('memory:', options);
    await putAll(store, numbersOf(KEYS, 10), 1);
    await store.compact();
    await putAll(store, numbersOf(10), 2);
    await putAll(store, numbersOf(10, KEYS + 10), 3);
    const files = (await store.stats()).shards[0]?.families[0]?.entries.filter(
      ({ tier }) => tier === 'current',
    );
    expect(files?.filter(({ rows }) => rows >= 16 * 4).length).toBeGreaterThan(1);
    const all = await rowsOf(store.scan());
    for (let at = 0; at < all.length; at += 1) {
      const range = reverse ? { lt: keyOf(at) } : { gte: keyOf(at) };
      const expected = reverse ? all.slice(Math.max(0, at - 4), at).reverse() : all.slice(at, at + 4);
      expect(await rowsOf(store.scan({ ...range, reverse, limit: 4 }))).toEqual(expected);
      const two = store.scan({ gte: keyOf(at), lt: keyOf(at + 2), reverse, limit: 4 });
      expect((await rowsOf(two)).sort()).toEqual(all.slice(at, at + 2));
    }
  });

  it('with a small limit asks for no run that lies beyond its file of Current', async () => {
    const backends = newBackends();
    const writer = await open('memory:', { ...options, ...backends });
    await putAll(writer, numbersOf(KEYS, 1000), 1);
    await writer.compact();
    const getsOfScan = async (): Promise<number> => {
      await using store = await open('memory:', { ...options, ...backends });
      const before = backends.objects.counters.gets;
      const range = reverse ? { lt: keyOf(1450) } : { gte: keyOf(1450) };
      expect(await rowsOf(store.scan({ ...range, reverse, limit: 2 }))).toHaveLength(2);
      return backends.objects.counters.gets - before;
    };
    const alone = await getsOfScan();
    for (let run = 0; run < 5; run += 1)
      await putAll(writer, numbersOf(50, (reverse ? 0 : 5000) + run), 2 + run);
    await writer.close();
    expect(await getsOfScan()).toBe(alone);
  });

  it('resolves few rows of a base below a sparse run, and seldom looks for stretches where there are none', async () => {
    await using store = await open('memory:', { ...options, tuning: { threads: 0 } });
    await putAll(store, numbersOf(4000), 1);
    await putAll(store, [...numbersOf(1000), ...numbersOf(30, 1000, 100)], 2);
    const lead = vi.spyOn(MergingCursor.prototype as MergingCursor<BlockCursor>, 'lead');
    const move = vi.spyOn(MergingCursor.prototype, reverse ? 'previous' : 'next');
    expect(await rowsOf(store.scan({ reverse }))).toHaveLength(4000);
    expect(lead.mock.calls.length).toBeLessThan(200);
    // Little but the versions of keys that were written again is moved over one by one.
    expect(move.mock.calls.length).toBeLessThan(2 * 1030 + 100);
  });
});
