/** Values that are given as text pass through memory that the next one writes over. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type MergeOperator, open, type Store } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';

const lengths = fc.oneof(fc.nat(100), fc.integer({ min: 16_383, max: 16_385 }));
const texts = fc
  .tuple(fc.constantFrom('a', 'é', '€', '😀', 'a€'), lengths)
  .map(([unit, length]) => unit.repeat(Math.ceil(length / unit.length)));

it('come back as they were, from batches and transactions', async () => {
  await using store = await open('memory:');
  await fc.assert(
    fc.property(fc.array(texts, { minLength: 1, maxLength: 5 }), async (values) => {
      await store.write(values.map((value, at) => ({ type: 'put', key: `batch/${at}`, value })));
      await store.transact((transaction) => {
        for (const [at, value] of values.entries()) transaction.put(`transaction/${at}`, value);
      });
      for (const way of ['batch', 'transaction'])
        expect((await store.getMany(values.map((_, at) => `${way}/${at}`))).map(text)).toEqual(values);
    }),
    { numRuns: 40 },
  );
  expect(await codeOf(() => store.put('key', `${'a'.repeat(100)}\ud800`))).toBe('CLORTHO_INVALID');
});

it('are checked and written as they were given, where their check writes another', async () => {
  const logged: Promise<unknown>[] = [];
  const checked: unknown[] = [];
  const merge: MergeOperator = {
    name: 'last',
    version: 1,
    merge: (_, newer) => newer,
    check(value) {
      logged.push(store.put('log', 'checked'));
      checked.push(text(value));
    },
  };
  await using store: Store = await open('memory:', { families: { checked: { merge } } });
  await store.write([
    { type: 'put', key: 'a', value: 'a value', family: 'checked' },
    { type: 'merge', key: 'b', value: 'operand', family: 'checked' },
  ]);
  await Promise.all(logged);
  expect(checked).toEqual(['a value', 'operand']);
  expect((await store.getMany(['a', 'b'], { family: 'checked' })).map(text)).toEqual(['a value', 'operand']);
});
