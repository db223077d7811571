/** Histories of more than a page: what they list, and that they read no more than is taken. */
import fc from 'fast-check';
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
const options: OpenOptions = { time: 'external', compaction: 'manual', tuning: { threads: 0 } };

type Kind = 'put' | 'merge' | 'del' | 'deleteRange';

/** Returns a store in which `k` has a version of each kind, one step after the other; puts are filled up to `bytes`. */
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
      merge: { type: 'merge', key: 'k', value: `${index},` },
      del: { type: 'del', key: 'k' },
      deleteRange: { type: 'deleteRange', start: 'a', end: 'z' },
    };
    await store.write([operations[type]], { timestamp: STEP * (index + 1) });
    if (index === merged) await store.compact();
  }
  await store.truncateHistory(Math.min(horizon, STEP * kinds.length));
  return store;
}

async function listOf(store: Store, span: HistoryOptions): Promise<string[]> {
  const listed: string[] = [];
  const code = await codeOf(async () => {
    for await (const { timestamp, value } of store.history('k', span))
      listed.push(`${timestamp}:${text(value?.subarray(-99))?.trim() ?? 'del'}`);
  });
  return [...listed, code];
}

it('lists of large values what it lists of small ones, wherever its pages end', {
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
  const property = fc.asyncProperty(
    family,
    kinds,
    fc.nat(14),
    time,
    spans,
    fc.constantFrom(MIB / 2, MIB),
    async (rules, all, merged, horizon, asked, bytes) => {
      const [small, large] = (await Promise.all(
        [0, bytes].map((size) => storeOf({ ...rules, merge: 'append' }, all, merged, horizon / 5, size)),
      )) as [Store, Store];
      for (const span of [{}, ...asked]) expect(await listOf(large, span)).toEqual(await listOf(small, span));
      await Promise.all([small.close(), large.close()]);
    },
  );
  await fc.assert(property, { numRuns: 50 });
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
