/** Histories of more than a page: what they list, and that they read no more than is taken. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  type FamilyOptions,
  type HistoryOptions,
  type OpenOptions,
  type Operation,
  open,
  type Store,
} from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { newBackends } from './support/backends.ts';

const MIB = 1024 * 1024;
/** Microseconds: a time to live of a millisecond outlasts two versions. */
const STEP = 400;
const SMALL = 4;
const options: OpenOptions = { time: 'external', compaction: 'manual', tuning: { threads: 0 } };

type Kind = 'put' | 'merge' | 'del' | 'deleteRange';

/** Returns a store in which `k` has a version of each kind, one step after the other; values and operands are filled up to `bytes`. */
async function storeOf(
  family: FamilyOptions,
  kinds: readonly Kind[],
  merged: number,
  horizon: number,
  bytes: number,
): Promise<Store> {
  const store = await open('memory:', { ...options, families: { default: family } });
  for (const [index, type] of kinds.entries()) {
    const operations: Record<Kind, Operation> = {
      put: { type: 'put', key: 'k', value: `${index},`.padStart(bytes) },
      merge: { type: 'merge', key: 'k', value: `${index},`.padStart(bytes) },
      del: { type: 'del', key: 'k' },
      deleteRange: { type: 'deleteRange', start: 'a', end: 'z' },
    };
    await store.write([operations[type]], { timestamp: STEP * (index + 1) });
    if (index === merged) await store.compact();
  }
  await store.truncateHistory(Math.min(horizon, STEP * kinds.length));
  return store;
}

/** Returns the versions with how many operands each value has and its last one, or the code of an error. */
async function listOf(store: Store, span: HistoryOptions, bytes: number): Promise<[number, string][]> {
  const listed: [number, string][] = [];
  const code = await codeOf(async () => {
    for await (const { timestamp, value } of store.history('k', span))
      listed.push([
        timestamp,
        value === undefined ? 'del' : `${value.length / bytes} ${text(value.subarray(-SMALL))}`,
      ]);
  });
  return code === 'none' ? listed : [[-1, code]];
}

it('lists of large values what it lists of small ones, wherever its pages end, and of a span what the whole has', {
  timeout: 120_000,
}, async () => {
  const kinds = fc.array(fc.constantFrom<Kind>('put', 'put', 'put', 'merge', 'del', 'deleteRange'), {
    minLength: 6,
    maxLength: 14,
  });
  const family = fc.constantFrom<FamilyOptions>({}, { ttlMs: 1 }, { retention: { versions: 4 } });
  const time = fc.nat(28).map((half) => (STEP / 2) * half);
  const spans = fc.array(fc.record({ from: time, to: time }, { requiredKeys: [] }), {
    minLength: 6,
    maxLength: 6,
  });
  const property = fc.property(
    family,
    kinds,
    fc.nat(14),
    time,
    spans,
    fc.constantFrom(MIB / 2, MIB),
    async (rules, all, merged, horizon, asked, bytes) => {
      const [small, large] = (await Promise.all(
        [SMALL, bytes].map((size) => storeOf({ ...rules, merge: 'append' }, all, merged, horizon / 5, size)),
      )) as [Store, Store];
      const whole = await listOf(small, {}, SMALL);
      for (const span of [{}, ...asked] as { from?: number; to?: number }[]) {
        const listed = await listOf(small, span, SMALL);
        expect(await listOf(large, span, bytes)).toEqual(listed);
        if (listed[0]?.[0] === -1) continue;
        const { from = 0, to = Number.POSITIVE_INFINITY } = span;
        expect(whole).toEqual(expect.arrayContaining(listed));
        // Below the horizon, a span that ends there lists nothing.
        if (span.from !== undefined)
          expect(listed).toEqual(expect.arrayContaining(whole.filter(([at]) => at >= from && at < to)));
      }
      await Promise.all([small.close(), large.close()]);
    },
  );
  await fc.assert(property, { numRuns: 50 });
});

it('lists up to any time the newest values, and those that were alive from the horizon on', async () => {
  const kinds = fc.array(fc.constantFrom<Kind>('put', 'put', 'put', 'merge', 'del', 'deleteRange'), {
    minLength: 10,
    maxLength: 60,
    size: 'max',
  });
  const time = fc.nat(120).map((half) => (STEP / 2) * half);
  const ends = fc.array(time, { minLength: 8, maxLength: 8 });
  const property = fc.property(
    kinds,
    fc.integer({ min: 1, max: 9 }),
    fc.nat(60),
    time,
    ends,
    async (all, versions, merged, cut, asked) => {
      await using plain = await storeOf({ merge: 'append' }, all, merged, 0, SMALL);
      await using kept = await storeOf(
        { merge: 'append', retention: { versions, keepMs: 1e9 } },
        all,
        merged,
        cut,
        SMALL,
      );
      const horizon = Math.min(cut, STEP * all.length);
      const whole = await listOf(plain, {}, SMALL);
      const newest = whole.filter(([, value]) => value !== 'del').slice(0, versions);
      const expected = whole.filter((entry, at) =>
        entry[1] === 'del'
          ? entry[0] > horizon
          : newest.includes(entry) || (whole[at - 1]?.[0] ?? 1e9) > horizon,
      );
      for (const to of [1e9, ...asked])
        expect(await listOf(kept, { to }, SMALL)).toEqual(expected.filter(([at]) => at < to));
    },
  );
  await fc.assert(property, { numRuns: 60 });
});

it.each<[string, HistoryOptions, number]>([
  ['its newest version', {}, 200],
  ['one moment', { from: 100, to: 101 }, 100],
])('reads little for %s', async (_, span, timestamp) => {
  const given = { ...options, ...newBackends(), families: { default: { codec: 'none' } } } as const;
  const writer = await open('memory:', given);
  for (let time = 1; time <= 200; time += 1)
    await writer.put('k', new Uint8Array(MIB / 8), { timestamp: time });
  await writer.compact();
  await writer.close();
  const store = await open('memory:', given);
  const history = store.history('k', span);
  expect((await history.next()).value).toMatchObject({ timestamp });
  expect((await store.stats()).objects.bytesGot).toBeLessThan(3 * MIB);
  await history.return(undefined);
  await store.close();
});

it('reads as far as the value that a delete at the very beginning of the span has ended', async () => {
  const store = await storeOf({}, ['put', 'del', 'put'], -1, 0, SMALL);
  expect(await listOf(store, { from: 2 * STEP, to: 3 * STEP }, SMALL)).toEqual([[2 * STEP, 'del']]);
  await store.close();
});
