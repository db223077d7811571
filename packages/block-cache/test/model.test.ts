import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { blockCache } from '../src/index.ts';

interface Block {
  readonly serial: number;
  readonly weight: number;
}

type Step =
  | { readonly kind: 'set' | 'load'; readonly key: number; readonly weight: number }
  | { readonly kind: 'get'; readonly key: number }
  | { readonly kind: 'delete'; readonly key: number }
  | { readonly kind: 'deleteRange'; readonly key: number; readonly length: number }
  | { readonly kind: 'clear' };

const key = fc.nat(15);
const weight = fc.integer({ min: 1, max: 12 });
const step = fc.oneof<fc.WeightedArbitrary<Step>[]>(
  {
    weight: 30,
    arbitrary: fc.record({ kind: fc.constantFrom('set' as const, 'load' as const), key, weight }),
  },
  { weight: 30, arbitrary: fc.record({ kind: fc.constant('get' as const), key }) },
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('delete' as const), key }) },
  { weight: 5, arbitrary: fc.record({ kind: fc.constant('deleteRange' as const), key, length: fc.nat(40) }) },
  { weight: 1, arbitrary: fc.constant({ kind: 'clear' as const }) },
);

describe('any sequence of steps', () => {
  it('stays within the budget and never answers with anything but the latest value', async () => {
    await fc.assert(
      fc.property(
        fc.nat(40),
        fc.option(fc.nat(8), { nil: undefined }),
        fc.array(step, { maxLength: 120 }),
        async (bytesMax, ghostEntriesMax, steps) => {
          const cache = blockCache<Block>({ bytesMax, ghostEntriesMax, weigh: (block) => block.weight });
          const latest = new Map<number, Block>();
          let serial = 0;
          for (const each of steps) {
            if (each.kind === 'clear') {
              cache.clear();
              latest.clear();
            } else if (each.kind === 'get') {
              const found = cache.get(each.key);
              if (found !== undefined) expect(found).toBe(latest.get(each.key));
            } else if (each.kind === 'delete') {
              cache.delete(each.key);
              latest.delete(each.key);
            } else if (each.kind === 'deleteRange') {
              const held = [...latest].filter(
                ([at]) => at >= each.key && at < each.key + each.length && cache.has(at),
              );
              const values = cache.deleteRange(each.key, each.key + each.length);
              expect(new Set(values)).toEqual(new Set(held.map(([, block]) => block)));
              expect(values).toHaveLength(held.length);
              for (let gone = each.key; gone < each.key + each.length; gone += 1) latest.delete(gone);
            } else if (each.kind === 'set') {
              const block = { serial: (serial += 1), weight: each.weight };
              cache.set(each.key, block);
              latest.set(each.key, block);
              expect(cache.get(each.key)).toBe(each.weight <= bytesMax ? block : undefined);
            } else {
              const made = { serial: (serial += 1), weight: each.weight };
              const found = await cache.load(each.key, async () => made);
              if (found === made) latest.set(each.key, made);
              else expect(found).toBe(latest.get(each.key));
            }
            let bytes = 0;
            let entries = 0;
            for (const [present, block] of latest) {
              if (cache.get(present) !== block) continue;
              bytes += block.weight;
              entries += 1;
            }
            expect(cache.stats()).toMatchObject({ bytes, entries });
            expect(bytes).toBeLessThanOrEqual(bytesMax);
          }
        },
      ),
      { numRuns: 400 },
    );
  });

  it('keeps what is pinned, within the budget, until its last pin is released', async () => {
    const kind = fc.constantFrom('set', 'set', 'set', 'pin', 'pin', 'release', 'delete', 'deleteRange');
    const steps = fc.array(fc.record({ kind, key: fc.nat(7), weight }), { maxLength: 120, size: 'max' });
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 40 }), steps, (bytesMax, all) => {
        const cache = blockCache<Block>({ bytesMax, weigh: (block) => block.weight });
        const pins: { key: number; block: Block; release: () => void; holds: boolean }[] = [];
        const endPins = (first: number, end: number): void => {
          for (const pin of pins) if (pin.key >= first && pin.key < end) pin.holds = false;
        };
        for (const [serial, { kind, key, weight }] of all.entries()) {
          if (kind === 'set') {
            endPins(key, key + 1);
            const held = new Set(pins.filter(({ holds }) => holds).map(({ block }) => block));
            cache.set(key, { serial, weight });
            expect(cache.has(key)).toBe(
              [...held].reduce((sum, block) => sum + block.weight, weight) <= bytesMax,
            );
          } else if (kind === 'pin') {
            const release = cache.pin(key);
            expect(release !== undefined).toBe(cache.has(key));
            if (release !== undefined)
              pins.push({ key, block: cache.get(key) as Block, release, holds: true });
          } else if (kind === 'release') {
            // Also pins that were released before, or whose value is gone.
            const pin = pins.at(-1 - key);
            pin?.release();
            if (pin !== undefined) pin.holds = false;
          } else {
            const end = key + (kind === 'delete' ? 1 : 100);
            cache.deleteRange(key, end);
            endPins(key, end);
            expect(cache.has(key)).toBe(false);
          }
          for (const pin of pins) if (pin.holds) expect(cache.get(pin.key)).toBe(pin.block);
          expect(cache.stats().bytes).toBeLessThanOrEqual(bytesMax);
        }
        for (const { release } of pins) release();
        cache.set(99, { serial: -1, weight: bytesMax });
        expect(cache.stats()).toMatchObject({ entries: 1, bytes: bytesMax });
      }),
      { numRuns: 400 },
    );
  });

  it('gives away each value that others push out, once, and none that was deleted or replaced', async () => {
    const kind = fc.constantFrom('set', 'set', 'get', 'get', 'delete', 'shed', 'resize');
    const steps = fc.array(fc.record({ kind, key: fc.nat(7), weight }), { maxLength: 60, size: 'max' });
    await fc.assert(
      fc.property(fc.nat(60), steps, (bytesMax, all) => {
        const evicted: Block[] = [];
        const cache = blockCache<Block>({
          bytesMax,
          weigh: (block) => block.weight,
          onEvict: (block) => evicted.push(block),
        });
        const held = new Map<number, Block>();
        for (const [serial, { kind, key, weight }] of all.entries()) {
          if (kind === 'set' || kind === 'delete') held.delete(key);
          const block = { serial, weight };
          if (kind === 'set') cache.set(key, block);
          else if (kind === 'get' || kind === 'delete') cache[kind](key);
          else cache[kind](weight);
          const gone = [...held].filter(([one]) => !cache.has(one));
          expect(evicted.splice(0).sort((left, right) => left.serial - right.serial)).toEqual(
            gone.map(([, value]) => value),
          );
          for (const [one] of gone) held.delete(one);
          if (kind === 'set' && cache.has(key)) held.set(key, block);
        }
      }),
    );
  });

  it('lends what no value takes, and takes it back before any is evicted', async () => {
    const kind = fc.constantFrom('set', 'set', 'lend', 'delete');
    const steps = fc.array(fc.record({ kind, key: fc.nat(7), weight }), { maxLength: 60, size: 'max' });
    await fc.assert(
      fc.property(fc.nat(60), steps, (bytesMax, all) => {
        const weigh = (block: Block): number => block.weight;
        const loans = new Set<{ bytes: number }>();
        const onEvict = (): void => expect(loans.size).toBe(0);
        const [cache, plain] = [blockCache({ bytesMax, weigh, onEvict }), blockCache({ bytesMax, weigh })];
        const lent = (): number => [...loans].reduce((sum, { bytes }) => sum + bytes, 0);
        for (const [serial, { kind, key, weight }] of all.entries()) {
          const [before, lentBefore] = [cache.stats(), lent()];
          if (kind === 'lend') {
            const loan = { bytes: weight };
            const isLent = cache.lend(weight, () => expect(loans.delete(loan)).toBe(true));
            expect(isLent).toBe(before.bytes + weight <= bytesMax);
            if (isLent) loans.add(loan);
          } else if (kind === 'set') for (const one of [cache, plain]) one.set(key, { serial, weight });
          else for (const one of [cache, plain]) one.delete(key);
          const { bytes, evictions } = cache.stats();
          expect(cache.stats()).toEqual(plain.stats());
          expect(loans.size).toBeLessThanOrEqual(evictions > before.evictions ? 0 : 1);
          expect(bytes + lent()).toBeLessThanOrEqual(bytesMax);
          if (kind !== 'lend' && evictions === before.evictions && bytes + lentBefore <= bytesMax)
            expect(lent()).toBe(lentBefore);
        }
      }),
    );
    expect(() => blockCache({ bytesMax: 1, weigh: () => 1 }).lend(-1, () => undefined)).toThrow(/bytes=-1/);
  });

  it('sheds values on probation alone, and makes the room if they have it', async () => {
    const kind = fc.constantFrom('set', 'set', 'set', 'get', 'get', 'protect', 'pin', 'shed');
    const steps = fc.array(fc.record({ kind, key: fc.nat(7), weight }), { maxLength: 80, size: 'max' });
    await fc.assert(
      fc.property(fc.nat(40), steps, (bytesMax, all) => {
        const cache = blockCache<number>({ bytesMax, weigh: (bytes) => bytes });
        const protectedKeys = () => [0, 1, 2, 3, 4, 5, 6, 7].filter((key) => cache.isProtected(key));
        for (const { kind, key, weight } of all) {
          const protectedBytes = cache.stats().bytes - cache.probationBytes();
          if (kind === 'set') cache.set(key, weight);
          else if (kind !== 'shed') cache[kind](key);
          else {
            const [before, kept] = [cache.stats(), protectedKeys()];
            let isLent = cache.lend(0, () => (isLent = false));
            const isSure = protectedBytes + weight <= bytesMax && protectedBytes < 0.9 * bytesMax;
            const hasRoom = cache.shed(weight);
            if (isSure) expect(hasRoom).toBe(true);
            expect(cache.stats().bytes + weight <= bytesMax).toBe(hasRoom);
            expect(isLent).toBe(cache.stats().evictions === before.evictions);
            expect(protectedKeys()).toEqual(kept);
          }
          if (kind === 'protect' && protectedBytes < 0.9 * bytesMax)
            expect(cache.isProtected(key)).toBe(cache.has(key));
        }
      }),
    );
    expect(() => blockCache({ bytesMax: 1, weigh: () => 1 }).shed(-1)).toThrow(/bytes=-1/);
  });

  it('takes no pin from others when one is released twice', () => {
    const cache = blockCache<Block>({ bytesMax: 1, weigh: (block) => block.weight });
    cache.set(1, { serial: 1, weight: 1 });
    const [release] = [cache.pin(1), cache.pin(1)];
    release?.();
    release?.();
    cache.set(2, { serial: 2, weight: 1 });
    expect([cache.has(1), cache.has(2)]).toEqual([true, false]);
  });

  it('keeps everything while everything fits', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(key, weight), { maxLength: 60 }), (sets) => {
        const cache = blockCache<Block>({ bytesMax: 16 * 12, weigh: (block) => block.weight });
        const latest = new Map<number, Block>();
        for (const [at, weighs] of sets) {
          const block = { serial: latest.size, weight: weighs };
          cache.set(at, block);
          latest.set(at, block);
        }
        for (const [at, block] of latest) expect(cache.get(at)).toBe(block);
        expect(cache.stats().evictions).toBe(0);
      }),
    );
  });
});
