/** Calls with thousands of keys, hundreds of them to a block. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type FamilyOptions, type OpenOptions, type Operation, open } from '../../src/index.ts';
import { text } from '../support/answers.ts';
import { type Backends, hookedObjects, newBackends } from '../support/backends.ts';
import { inRounds, sumOf } from '../support/rounds.ts';

const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0, blockBytes: 4096 } };
const keyOf = (row: number): string => `key/${String(row).padStart(5, '0')}`;
const keysOf = (length: number): string[] => Array.from({ length }, (_, row) => keyOf(row));
const putOf = (key: string): Operation => ({ type: 'put', key, value: key });

/** Returns a store that has keys in Current, and some of them in delta as well. */
async function storeOf(keys: readonly string[], again: readonly string[] = []): Promise<Backends> {
  const backends = newBackends();
  await using writer = await open('memory:', { ...quiet, ...backends });
  await writer.write(keys.map(putOf));
  await writer.compact();
  if (again.length > 0) await writer.write(again.map(putOf));
  return backends;
}

it.each([0, 2 ** 26])(
  'take few requests, and a block seldom twice, with a cache of %i',
  async (cacheBytes) => {
    const keys = keysOf(60_000);
    const backends = await storeOf(keys);
    const objects = hookedObjects(backends.objects, () => undefined);
    await using store = await open('memory:', { ...quiet, ...backends, objects, cacheBytes });
    expect((await store.getMany(keys)).map(text)).toEqual(keys);
    const { objects: asked, blockCache, shards } = await store.stats();
    // A thousand keys at a time would take 60.
    expect(asked.gets).toBeLessThan(25);
    expect(blockCache.loads).toBeLessThan((shards[0]?.families[0]?.entries[0]?.blocks as number) + 10);
  },
);

it.each<FamilyOptions>([{ merge: 'append' }, { kind: 'log' }])(
  'take as few in a family of %o',
  async (family) => {
    const keys = keysOf(60_000);
    const backends = newBackends();
    const options = { ...quiet, ...backends, families: { default: family } };
    await using writer = await open('memory:', options);
    await writer.write(keys.map(putOf));
    await writer.compact();
    await using store = await open('memory:', {
      ...options,
      objects: hookedObjects(backends.objects, () => undefined),
    });
    const before = (await store.stats()).objects.gets;
    expect((await store.getMany(keys)).map(text)).toEqual(keys);
    expect((await store.stats()).objects.gets - before).toBeLessThan(25);
  },
);

it('read a block on this machine once, though no cache wants it', async () => {
  const keys = keysOf(100);
  const backends = await storeOf(keys);
  const objects = { ...hookedObjects(backends.objects, () => undefined), isLocal: true };
  await using store = await open('memory:', { ...quiet, ...backends, objects, cacheBytes: 0 });
  await store.get(`${keyOf(0)}/absent`);
  const before = (await store.stats()).objects.gets;
  expect((await store.getMany(keys)).map(text)).toEqual(keys);
  expect((await store.stats()).objects.gets - before).toBe(1);
});

it('leave a key alone with its block if its neighbour needs none', async () => {
  const backends = await storeOf(keysOf(100));
  const objects = { ...hookedObjects(backends.objects, () => undefined), isLocal: true };
  await using store = await open('memory:', { ...quiet, ...backends, objects, cacheBytes: 0 });
  const absent = `${keyOf(0)}/absent`;
  await store.get(absent);
  expect((await store.getMany([keyOf(0), absent])).map(text)).toEqual([keyOf(0), undefined]);
  expect((await store.stats()).blockCache.loads).toBe(0);
});

it('of a small call wait for no block that is not theirs', async () => {
  const keys = keysOf(100);
  const backends = await storeOf(keys, [keyOf(50)]);
  const { objects, rounds } = inRounds(backends.objects);
  await using store = await open('memory:', { ...quiet, ...backends, objects, cacheBytes: 0 });
  await store.getMany(keys);
  rounds.length = 0;
  await store.getMany(keys);
  expect(rounds).toEqual([2]);
});

it('ask for nothing more after a request has failed', async () => {
  const keys = keysOf(60_000);
  const backends = await storeOf(keys);
  const { objects, rounds } = inRounds(backends.objects, 2);
  await using store = await open('memory:', { ...quiet, ...backends, objects });
  await expect(store.getMany(keys.filter((_, row) => row % 100 === 0))).rejects.toThrow('refused');
  expect(sumOf(rounds)).toBeLessThanOrEqual(3);
});

it('come to what was written, wherever that lies', async () => {
  const keys = keysOf(5000);
  const change = fc.record({
    type: fc.constantFrom('put', 'del'),
    from: fc.nat(keys.length - 1),
    step: fc.constantFrom(1, 3, 50),
    isMerged: fc.boolean(),
  });
  const reading = fc.record({
    isLocal: fc.boolean(),
    isReversed: fc.boolean(),
    cacheBytes: fc.constantFrom(0, 2 ** 16, 2 ** 26),
  });
  await fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 3 }), reading, async (changes, how) => {
      const backends = await storeOf(keys);
      await using writer = await open('memory:', { ...quiet, ...backends });
      const values = new Map<string, string | undefined>(keys.map((key) => [key, key]));
      const asked = how.isReversed ? keys.toReversed() : keys;
      const expected = new Map<number | undefined, unknown>();
      for (const [at, { type, from, step, isMerged }] of changes.entries()) {
        const changed = keys.slice(from).filter((_, row) => row % step === 0);
        const { timestamp } = await writer.write(
          changed.map((key) => (type === 'put' ? { type, key, value: key + at } : { type, key })),
        );
        for (const key of changed) values.set(key, type === 'put' ? key + at : undefined);
        for (const asOf of [timestamp, undefined])
          expected.set(
            asOf,
            asked.map((key) => values.get(key)),
          );
        if (isMerged) await writer.compact();
      }
      await writer.splitShard(0, keyOf(2345));
      const objects = { ...hookedObjects(backends.objects, () => undefined), isLocal: how.isLocal };
      for (const [asOf, then] of expected) {
        await using store = await open('memory:', {
          ...quiet,
          ...backends,
          objects,
          cacheBytes: how.cacheBytes,
        });
        expect((await store.getMany(asked, { asOf })).map(text)).toEqual(then);
      }
    }),
    { numRuns: 15 },
  );
});
