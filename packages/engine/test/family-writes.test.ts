/** The writes of a transaction, against a list of all of them. */
import { keyInterval } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { ABSENT, type Effect, FamilyWrites, UNTOUCHED } from '../src/transaction/family-writes.ts';
import { Ordered } from '../src/transaction/ordered.ts';

/** All keys of up to two of these bytes, in their order. */
const BYTES = [0, 0x7f, 0x80, 0xff];
const KEYS = [[], ...BYTES.flatMap((first) => [[first], ...BYTES.map((second) => [first, second])])].map(
  (key) => Uint8Array.from(key),
);
const keyAt = (at: number): Uint8Array => KEYS[at] as Uint8Array;

it('have the effect of the last one on every key, and later ones do not change what was asked for', async () => {
  const place = fc.nat(KEYS.length - 1);
  const call = fc.record({
    type: fc.constantFrom('set', 'set', 'set', 'deleteRange', 'deleteRange', 'within', 'withinToEnd'),
    ends: fc.tuple(place, place),
  });
  await fc.assert(
    fc.property(fc.array(call, { maxLength: 40, size: 'max' }), (calls) => {
      const writes = new FamilyWrites();
      const model: Effect[] = KEYS.map(() => UNTOUCHED);
      const checks: (() => void)[] = [];
      for (const [number, { type, ends }] of calls.entries()) {
        const [from, to] = [Math.min(...ends), Math.max(...ends)];
        if (type === 'deleteRange') {
          writes.deleteRange(keyInterval(keyAt(from), keyAt(to)));
          model.fill(ABSENT, from, to);
        } else if (type === 'set') {
          const effect: Effect = { kind: 'value', value: Uint8Array.of(number) };
          writes.set(keyAt(ends[0]), effect);
          model[ends[0]] = effect;
        } else {
          const end = type === 'within' ? to : undefined;
          const interval = keyInterval(keyAt(from), end === undefined ? end : keyAt(end));
          const copy = writes.within(interval);
          const then = KEYS.map((key, at) => ({ key, effect: model[at] as Effect })).slice(from, end);
          checks.push(() => {
            const values = then.filter(({ effect }) => effect.kind === 'value');
            expect([...copy.keys(false)]).toMatchObject(values);
            expect([...copy.keys(true)]).toMatchObject(values.toReversed());
            for (const { key, effect } of then)
              if (effect.kind !== 'value') expect(copy.covers(key)).toBe(effect === ABSENT);
          });
        }
        expect(KEYS.map((key) => writes.effectOn(key))).toEqual(model);
      }
      for (const check of checks) check();
    }),
    { numRuns: 200 },
  );
});

it('stay in order over many pages', async () => {
  const textOf = (number: number): string => `${10_000 + number}`;
  const place = fc.nat(4000);
  const call = fc.tuple(
    fc.constantFrom('set', 'set', 'delete'),
    place,
    fc.oneof(fc.nat(3), place),
    fc.nat(2),
  );
  await fc.assert(
    fc.property(fc.array(call, { maxLength: 12, size: 'max' }), (calls) => {
      const ordered = new Ordered<{ text: string; call: number }>();
      const model = new Map<string, number>();
      for (const [call, [type, from, count, gap]] of calls.entries()) {
        if (type === 'delete') ordered.delete(textOf(from), textOf(from + count));
        for (let at = from; at < from + count; at += type === 'set' ? gap + 1 : 1) {
          if (type === 'set') ordered.set({ text: textOf(at), call });
          if (type === 'set') model.set(textOf(at), call);
          else model.delete(textOf(at));
        }
      }
      const copy = ordered.copy('', '~');
      ordered.set({ text: textOf(2000), call: -1 });
      ordered.delete(textOf(100), textOf(1900));
      const all = [...model.keys()].sort().map((text) => ({ text, call: model.get(text) }));
      expect(JSON.stringify([...copy.entries(false)])).toBe(JSON.stringify(all));
      expect(JSON.stringify([...copy.entries(true)])).toBe(JSON.stringify(all.toReversed()));
      for (const [, from, count] of calls) {
        const [low, high] = [textOf(from), textOf(from + count)];
        expect([...copy.copy(low, high).entries(false)]).toHaveLength(
          all.filter(({ text }) => text >= low && text < high).length,
        );
        expect(copy.below(high)).toEqual(all.findLast(({ text }) => text < high));
        expect(copy.floor(high)).toEqual(all.findLast(({ text }) => text <= high));
      }
    }),
  );
});
