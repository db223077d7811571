/** Rows that are read seldom, so that much happens between two reads: a handle with caches answers as one without. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type FamilyOptions, type OpenOptions, open, type Store } from '../src/index.ts';
import { text } from './support/answers.ts';
import { newBackends } from './support/backends.ts';

const KEYS = ['a', 'b', 'c', 'd', 'e', 'f'];
const COMMIT_MICROS = 100;

const FAMILIES: Readonly<Record<string, FamilyOptions>> = {
  plain: {},
  forgetful: { forgetTimestamps: true },
  fleeting: { ttlMs: 1 },
  'fleeting, with operands': { ttlMs: 1, merge: 'append' },
  filtered: {
    filter: { name: 'own', version: 1, keep: (_, value, at) => at + ((value[0] ?? 0) % 4) * 500 },
  },
};

const TYPES = ['put', 'put', 'del', 'merge', 'deleteRange', 'compact', 'truncate', 'read', 'read'] as const;
const step = fc.record({
  type: fc.constantFrom(...TYPES),
  keys: fc.subarray(KEYS, { minLength: 1 }),
  isOwn: fc.boolean(),
  commitsBack: fc.nat(5),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

const tuning = fc.record({
  fileBytes: fc.constantFrom(100, 1e6),
  partBytes: fc.constantFrom(1, 1e6),
  moveBytes: fc.constantFrom(1, 1e6),
  tailEdits: fc.constantFrom(1, 16),
  headFileBytes: fc.constantFrom(0, 1e5),
});

/** Commits what a step writes to the first of its keys, or from there on. */
function write(
  store: Store,
  family: FamilyOptions,
  { type, keys }: Step,
  timestamp: number,
): Promise<unknown> {
  const [key = '', end = 'z'] = keys;
  const value = String(timestamp).padEnd(100, '.');
  if (type === 'del') return store.del(key, { timestamp });
  if (type === 'deleteRange') return store.write([{ type, start: key, end }], { timestamp });
  if (type === 'merge' && family.merge !== undefined)
    return store.write([{ type, key, value }], { timestamp });
  return store.write(
    keys.map((key) => ({ type: 'put', key, value })),
    { timestamp },
  );
}

/** Reads the past, or the present by a transaction or by itself. */
async function read(store: Store, { keys, commitsBack }: Step, asOf: number): Promise<unknown> {
  await store.get('', { atLeast: 'latest' });
  if (commitsBack === 0) return (await store.transact((reads) => reads.getMany(keys))).value.map(text);
  return (await store.getMany(keys, commitsBack > 2 ? { asOf } : {})).map(text);
}

it.each(Object.entries(FAMILIES))('%s', async (_, family) => {
  const steps = fc.array(step, { minLength: 20, maxLength: 60 });
  await fc.assert(
    fc.property(steps, tuning, async (steps, tuning) => {
      const options: OpenOptions = {
        ...newBackends(),
        compaction: 'manual',
        time: 'external',
        refreshMs: 1e9,
        families: { default: family },
        tuning: { ...tuning, threads: 0, blockBytes: 64 },
      };
      await using cached = await open('memory:', options);
      await using plain = await open('memory:', { ...options, cacheBytes: 0 });
      let now = 0;
      let horizon = 0;
      for (const step of steps) {
        const store = step.isOwn ? cached : plain;
        const past = Math.max(horizon, now - step.commitsBack * COMMIT_MICROS);
        if (step.type === 'read')
          expect(await read(cached, step, past)).toEqual(await read(plain, step, past));
        else if (step.type === 'compact') await store.compact();
        else if (step.type === 'truncate') await store.truncateHistory((horizon = past));
        else await write(store, family, step, (now += COMMIT_MICROS));
      }
    }),
    { numRuns: 40 },
  );
});
