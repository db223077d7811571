/** Scans backwards take rows by the stretch, as far as range deletes and their own bounds allow. */
import { decodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { type Operation, open } from '../../src/index.ts';
import { GatheredRows } from '../../src/read/gathered-rows.ts';

const KEYS = Array.from({ length: 200 }, (_, row) => `k${100 + row}`);
const QUIET = { compaction: 'manual', tuning: { threads: 0, blockBytes: 2048 } } as const;
const putsOf = (keys: readonly string[]): Operation[] => keys.map((key) => ({ type: 'put', key, value: '' }));

it('they show what is left, at any time', async () => {
  const change = fc.record({
    from: fc.nat(150),
    count: fc.integer({ min: 1, max: 49 }),
    isPut: fc.boolean(),
  });
  const property = fc.property(fc.array(change), fc.constantFrom(...KEYS), async (changes, gte) => {
    await using store = await open('memory:', QUIET);
    await store.write(putsOf(KEYS));
    await store.compact();
    const states: [number | undefined, string[]][] = [];
    let left = KEYS;
    for (const { from, count, isPut } of changes) {
      const keys = KEYS.slice(from, from + count);
      const range = { start: KEYS[from] as string, end: KEYS[from + count] as string };
      const { timestamp } = await store.write(isPut ? putsOf(keys) : [{ type: 'deleteRange', ...range }]);
      const before = new Set(left);
      left = KEYS.filter((key) => (keys.includes(key) ? isPut : before.has(key)));
      states.push([timestamp, left]);
    }
    states.push([undefined, left]);
    for (const [asOf, keys] of states) {
      const shown: string[] = [];
      for await (const { key } of store.scan({ gte, asOf, reverse: true })) shown.push(decodeUtf8(key));
      expect(shown).toEqual(keys.filter((key) => key >= gte).reverse());
    }
  });
  await fc.assert(property);
});

it('they resolve few keys one by one beside a range delete', async () => {
  await using store = await open('memory:', QUIET);
  await store.write(putsOf(KEYS));
  await store.write([{ type: 'deleteRange', start: 'k200', end: 'k203' }]);
  using resolved = vi.spyOn(GatheredRows.prototype, 'addResolved');
  let rows = 0;
  for await (const { length } of store.scan({ reverse: true }).chunks()) rows += length;
  expect(rows).toBe(KEYS.length - 3);
  expect(resolved.mock.calls.length).toBeLessThan(10);
});
