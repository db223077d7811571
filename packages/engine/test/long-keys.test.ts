/**
 * Keys that are the same for longer than the bounds of files go: files of Current begin and end alike then, and lie in the order of their
 * bounds all the same.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, type Operation, open } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { noise } from './support/noise.ts';

const P = 'p'.repeat(64);
const small: OpenOptions = { compaction: 'manual', tuning: { threads: 0, fileBytes: 4000 } };

describe('long keys that begin alike', () => {
  it('hide nobody behind them when a file between is written anew', async () => {
    const store = await open('memory:', small);
    const sizes = { a: 10, [`${P}1`]: 5000, [`${P}2`]: 10, q: 5000, r: 5000, s: 5000 };
    const rows = Object.entries(sizes).map(([key, bytes], at) => ({ key, value: noise(at, bytes) }));
    await store.write(rows.map((row) => ({ type: 'put', ...row })));
    await store.compact();
    await store.put('a', 'again');
    await store.compact();
    for (const { key, value } of rows.slice(1)) expect(await store.get(key)).toEqual(value);
    const seen: string[] = [];
    for await (const { key } of store.scan({ gte: 'q' })) seen.push(text(key) as string);
    expect(seen).toEqual(['q', 'r', 's']);
    await store.close();
  });

  it('stay deleted where range deletes alone fill the files of a run', async () => {
    const keyOf = (number: number): string => `${number % 30 < 25 ? P : ''}${100 + number}`;
    const keys = Array.from({ length: 60 }, (_, number) => keyOf(number)).sort();
    const numbers = fc.array(fc.nat(57), { maxLength: 8 });
    const commit = fc.record({ puts: numbers, deletes: numbers, width: fc.integer({ min: 1, max: 2 }) });
    await fc.assert(
      fc.property(fc.array(commit, { minLength: 20, maxLength: 24 }), async (commits) => {
        const tuning = { threads: 0, fileBytes: 1000 };
        const store = await open('memory:', { ...small, tuning, families: { default: { kind: 'log' } } });
        const model = new Set<string>();
        for (const { puts, deletes, width } of commits) {
          for (const at of deletes) for (const key of keys.slice(at, at + width)) model.delete(key);
          for (const at of puts) model.add(keys[at] as string);
          await store.write([
            ...deletes.map(
              (at): Operation => ({
                type: 'deleteRange',
                start: keys[at] as string,
                end: keys[at + width] as string,
              }),
            ),
            ...puts.map((at): Operation => ({ type: 'put', key: keys[at] as string, value: '' })),
            { type: 'del', key: '1' },
          ]);
        }
        expect((await store.compact()).jobs).toBeGreaterThan(0);
        const expected = keys.filter((key) => model.has(key));
        for (const reverse of [false, true]) {
          const seen: string[] = [];
          for await (const { key } of store.scan({ reverse })) seen.push(text(key) as string);
          expect(reverse ? seen.reverse() : seen).toEqual(expected);
        }
        for (const key of keys) expect((await store.get(key)) !== undefined).toBe(model.has(key));
        expect((await store.verify()).findings).toEqual([]);
        await store.close();
      }),
      { numRuns: 40 },
    );
  });

  it('are found like any other, whatever is written and merged', async () => {
    const keys = ['a', 'p', ...['1', '2', '3', '4', '5'].map((end) => P + end), `${P}~x`, 'q', 'r', 's'];
    const step = fc.oneof(
      {
        weight: 5,
        arbitrary: fc.array(fc.record({ key: fc.constantFrom(...keys), isLarge: fc.boolean() }), {
          minLength: 1,
          maxLength: 4,
        }),
      },
      { weight: 2, arbitrary: fc.constant('compact' as const) },
    );
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 24, size: 'max' }), async (steps) => {
        const store = await open('memory:', {
          ...small,
          tuning: { ...small.tuning, deltaRuns: 2, partBytes: 6000 },
        });
        const model = new Map<string, string>();
        for (const [at, what] of steps.entries()) {
          if (what === 'compact') {
            await store.compact();
            continue;
          }
          const valueOf = (isLarge: boolean): string =>
            isLarge ? `${at}`.padEnd(3000, `${at * 7919}`) : `${at}`;
          await store.write(what.map(({ key, isLarge }) => ({ type: 'put', key, value: valueOf(isLarge) })));
          for (const { key, isLarge } of what) model.set(key, valueOf(isLarge));
        }
        await store.compact();
        for (const key of keys) expect(text(await store.get(key))).toBe(model.get(key));
        for (const gte of keys)
          expect(await rowsOf(store.scan({ gte }))).toEqual(
            [...model]
              .filter(([key]) => key >= gte)
              .sort(([left], [right]) => (left < right ? -1 : 1))
              .map(([key, value]) => `${key}=${value}`),
          );
        await store.close();
      }),
      { numRuns: 100 },
    );
  });
});
