import { encodeUtf8, type Hash64, hashBytes } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RowCache } from '../src/index.ts';

const hash: Hash64 = { low: 0, high: 0 };

/** What is known of a key. */
interface Known {
  readonly since: number;
  readonly until: number;
  readonly mark: number;
  readonly value: Uint8Array;
}

function put(cache: RowCache, space: number, key: Uint8Array, known: Known): void {
  hashBytes(key, 0, key.length, hash);
  const { since, until, mark, value } = known;
  const padded = new Uint8Array(value.length + 5);
  padded.set(value, 3);
  cache.put(space, key, hash.low, hash.high, since, until, mark, padded, 3, 3 + value.length);
}

function find(cache: RowCache, space: number, key: Uint8Array): Known | undefined {
  hashBytes(key, 0, key.length, hash);
  return cache.find(space, key, hash.low, hash.high) ? shownBy(cache) : undefined;
}

function findAt(cache: RowCache, slot: number, space: number, key: Uint8Array): Known | undefined {
  const keys = new DataView(Uint8Array.of(9, 9, 9, ...key, 9).buffer);
  return cache.findAt(slot, space, keys, 3, key.length) ? shownBy(cache) : undefined;
}

function shownBy({ since, until, mark, bytes, valueStart, valueEnd }: RowCache): Known {
  expect(valueStart % 8).toBe(0);
  return { since, until, mark, value: bytes.slice(valueStart, valueEnd) };
}

const keyOf = (number: number): Uint8Array => encodeUtf8(`key-${number}${'x'.repeat(number % 9)}`);
const valueOf = (bytes: number, fill: number): Uint8Array => new Uint8Array(bytes).fill(fill);

describe('RowCache', () => {
  it.each([-1, 0.5, 2 ** 32, Number.NaN])(
    'refuses the space %d, which would be taken for another',
    (space) => {
      const cache = new RowCache({ bytesMax: 20_000 });
      const known = { since: 1, until: 2, mark: 0, value: valueOf(8, 1) };
      expect(() => put(cache, space, keyOf(1), known)).toThrow(/unsigned 32-bit/);
    },
  );

  it.each([0, 200, 20_000, 2_000_000])(
    'prefetches the rows that it has in %i bytes, and names their slots',
    (bytesMax) => {
      const cache = new RowCache({ bytesMax, rowFraction: 1 / 2 });
      const keys = Array.from({ length: 1000 }, (_, number) => keyOf(number));
      for (const key of keys.filter((_, number) => number % 3 > 0))
        put(cache, 1, key, { since: 1, until: 2, mark: 0, value: valueOf(8, 1) });
      const halvesOf = (key: Uint8Array): number[] => {
        hashBytes(key, 0, key.length, hash);
        return [hash.low | 0, hash.high | 0];
      };
      const hashes = Int32Array.from(keys.flatMap(halvesOf));
      const before = cache.stats();
      const slots = new Int32Array(keys.length);
      cache.prefetchMany(hashes, keys.length, slots);
      expect(cache.stats()).toEqual(before);
      const found = keys.map((key) => find(cache, 1, key));
      expect([...slots].map((slot) => slot === -1)).toEqual(found.map((row) => row === undefined));
      expect(keys.map((key, at) => findAt(cache, slots[at] as number, 1, key))).toEqual(found);
    },
  );

  it('has in any slot the row of a key and its space, or nothing', async () => {
    // Keys begin with each other, and are zeros as the memory behind them is.
    const row = fc.tuple(
      fc.nat(1),
      fc.array(fc.nat(1), { maxLength: 5 }).map((bytes) => Uint8Array.from(bytes)),
    );
    await fc.assert(
      fc.property(fc.array(row, { maxLength: 40 }), row, (rows, [space, key]) => {
        const cache = new RowCache({ bytesMax: 800, rowFraction: 1 / 2 });
        for (const [at, [own, name]] of rows.entries())
          put(cache, own, name, { since: at, until: at, mark: 0, value: valueOf(at % 9, 0) });
        const slots = [2 ** 31 - 1, ...Array.from({ length: 40 }, (_, slot) => slot - 2)];
        const expected = find(cache, space, key);
        expect(slots.flatMap((slot) => findAt(cache, slot, space, key) ?? [])).toEqual(
          expected ? [expected] : [],
        );
      }),
    );
  });

  it('takes a value that it has just found, although that makes room by moving it', () => {
    const cache = new RowCache({ bytesMax: 20_000 });
    for (let number = 0; number < 2000; number += 1) {
      put(cache, 1, keyOf(number), { since: 1, until: 2, mark: 0, value: valueOf(40, number) });
      const ages = Array.from({ length: 300 }, (_, age) => 300 - age);
      const oldest = ages.map((age) => number - age).find((each) => each >= 0 && find(cache, 1, keyOf(each)));
      if (oldest === undefined) continue;
      const { bytes, valueStart, valueEnd } = cache;
      cache.put(2, keyOf(oldest), hash.low, hash.high, 1, 2, 0, bytes, valueStart, valueEnd);
      expect(find(cache, 2, keyOf(oldest))?.value).toEqual(valueOf(40, oldest));
    }
  });

  it.each([0, 0.6, Number.NaN])('refuses rows of %d of its memory', (rowFraction) => {
    expect(() => new RowCache({ bytesMax: 20_000, rowFraction })).toThrow(/rowFraction=/);
  });

  it.each([1 / 64, 1 / 2])(
    'gives what was put last for a key and its space, or nothing: rows up to %d',
    async (rowFraction) => {
      const step = fc.record({
        kind: fc.constantFrom('put', 'put', 'find', 'find', 'extend', 'remove'),
        space: fc.nat(2),
        key: fc.nat(60),
        bytes: fc.oneof(fc.nat(40), fc.nat(400)),
      });
      await fc.assert(
        fc.property(fc.array(step, { maxLength: 400, size: 'max' }), fc.nat(20_000), (steps, bytesMax) => {
          const cache = new RowCache({ bytesMax, rowFraction });
          const model = new Map<string, Known>();
          for (const [at, { kind, space, key: number, bytes }] of steps.entries()) {
            const key = keyOf(number);
            const name = `${space}/${number}`;
            if (kind === 'put') {
              const known = { since: at, until: at + 0.5, mark: at + 2 ** 31, value: valueOf(bytes, at) };
              put(cache, space, key, known);
              model.set(name, known);
              continue;
            }
            const found = find(cache, space, key);
            hashBytes(key, 0, key.length, hash);
            if (found !== undefined) expect(cache.mayHold(hash.low, hash.high)).toBe(true);
            if (kind === 'remove') {
              expect(cache.remove(space, key, hash.low, hash.high)).toBe(found !== undefined);
              expect(find(cache, space, key)).toBeUndefined();
              model.delete(name);
            }
            if (found === undefined || kind === 'remove') continue;
            expect(found).toEqual(model.get(name));
            if (kind !== 'extend') continue;
            const mark = at % 2 === 0 ? at : undefined;
            cache.extend(at + 1000, mark);
            expect(find(cache, space, key)?.until).toBe(at + 1000);
            model.set(name, { ...found, until: at + 1000, mark: mark ?? found.mark });
          }
          expect(cache.stats().bytes).toBeLessThanOrEqual(bytesMax);
        }),
        { numRuns: 300 },
      );
    },
  );

  it('tells keys of one hash apart, also where one begins with the other', () => {
    const cache = new RowCache({ bytesMax: 20_000 });
    const [first, ...others] = ['key-1', 'key-2', 'key', 'key-10'].map(encodeUtf8) as [
      Uint8Array,
      ...Uint8Array[],
    ];
    const putOf = (key: Uint8Array): void => cache.put(1, key, 7, 7, 1, 2, 0, key, 0, key.length);
    const found = (key: Uint8Array): Uint8Array | undefined =>
      cache.find(1, key, 7, 7) ? cache.bytes.slice(cache.valueStart, cache.valueEnd) : undefined;
    putOf(first);
    expect(others.map(found)).toEqual([undefined, undefined, undefined]);
    for (const key of others) putOf(key);
    expect(cache.remove(1, first, 7, 7)).toBe(true);
    expect([first, ...others].map(found)).toEqual([undefined, ...others]);
  });

  it('tells a row that is not there from an empty one, whichever takes the place of the other', () => {
    const cache = new RowCache({ bytesMax: 20_000 });
    for (const length of [-1, 0, -1]) {
      cache.put(1, keyOf(1), 7, 7, 1, 2, 0, new Uint8Array(0), 0, length);
      expect(cache.find(1, keyOf(1), 7, 7)).toBe(true);
      expect(cache.valueEnd - cache.valueStart).toBe(length);
    }
  });

  it('extends no row once another was put or removed, for it may have moved', () => {
    const cache = new RowCache({ bytesMax: 20_000 });
    const known = { since: 1, until: 2, mark: 3, value: valueOf(8, 1) };
    put(cache, 1, keyOf(1), known);
    for (const change of [() => put(cache, 1, keyOf(2), known), () => cache.remove(1, keyOf(3), 7, 7)]) {
      find(cache, 1, keyOf(1));
      change();
      cache.extend(9);
      expect(find(cache, 1, keyOf(1))).toEqual(known);
    }
  });

  it('holds about as many rows as fit, and those that are asked for stay', () => {
    const cache = new RowCache({ bytesMax: 100_000 });
    const value = valueOf(100, 1);
    let missed = 0;
    for (let number = 0; number < 5000; number += 1) {
      put(cache, 1, keyOf(number), { since: 1, until: 2, mark: 3, value });
      const hot = 10_000 + (number % 100);
      if (find(cache, 1, keyOf(hot)) !== undefined) continue;
      missed += 1;
      put(cache, 1, keyOf(hot), { since: 1, until: 2, mark: 3, value });
    }
    expect(missed).toBeGreaterThanOrEqual(100);
    expect(missed).toBeLessThan(150);
    const isThere = (number: number): boolean => find(cache, 1, keyOf(number)) !== undefined;
    const all = Array.from({ length: 5000 }, (_, number) => number).filter(isThere).length;
    expect(all).toBeGreaterThan(350);
    expect(all).toBeLessThan(600);
    const { hits, misses, inserted, bytes, bytesMax } = cache.stats();
    expect(hits + misses).toBe(10_000);
    expect(inserted).toBe(5000 + missed);
    expect(bytes).toBeLessThanOrEqual(bytesMax);
    expect(bytesMax).toBeLessThanOrEqual(100_000);
  });

  it('pushes out nothing for a row that is written again and again', () => {
    const cache = new RowCache({ bytesMax: 100_000 });
    const known = (at: number): Known => ({
      since: at,
      until: at,
      mark: at,
      value: valueOf(97 + (at % 8), at),
    });
    put(cache, 1, keyOf(1), known(0));
    for (let at = 1; at <= 5000; at += 1) put(cache, 1, keyOf(2), known(at));
    expect(find(cache, 1, keyOf(1))).toEqual(known(0));
    expect(find(cache, 1, keyOf(2))).toEqual(known(5000));
  });

  it('begins small, and anew with all of its memory once that is full', () => {
    const cache = new RowCache({ bytesMax: 8 * 1024 * 1024 });
    const known = (number: number): Known => ({
      since: number,
      until: number + 1,
      mark: number,
      value: valueOf(100 + (number % 50), number),
    });
    const isThere = (number: number): boolean => find(cache, 1, keyOf(number)) !== undefined;
    for (let number = 0; number < 20_000; number += 1) {
      put(cache, 1, keyOf(number), known(number));
      expect(find(cache, 1, keyOf(number))).toEqual(known(number));
      if (number === 4000) expect(cache.stats().bytes).toBeLessThan(1024 * 1024);
    }
    expect(isThere(4000)).toBe(false);
    const all = Array.from({ length: 20_000 }, (_, number) => number).filter(isThere).length;
    // Some buckets have more rows than slots.
    expect(all).toBeGreaterThan(13_000);
    expect(cache.stats().bytes).toBeLessThan(8 * 1024 * 1024);
  });

  it('keeps nothing without a budget, sets nothing aside before the first row, and refuses what is no budget', () => {
    const none = new RowCache({ bytesMax: 0 });
    put(none, 1, keyOf(1), { since: 1, until: 2, mark: 3, value: valueOf(10, 1) });
    expect(find(none, 1, keyOf(1))).toBeUndefined();
    expect(new RowCache({ bytesMax: 2 ** 34 }).stats()).toMatchObject({ bytes: 0, bytesMax: 2 ** 30 });
    for (const bytesMax of [-1, 1.5, Number.NaN]) {
      expect(() => new RowCache({ bytesMax })).toThrow(expect.objectContaining({ code: 'CLORTHO_INVALID' }));
    }
  });

  it('leaves out what is too large', () => {
    const cache = new RowCache({ bytesMax: 64 * 1024 });
    put(cache, 1, keyOf(1), { since: 1, until: 2, mark: 3, value: valueOf(2000, 1) });
    expect(find(cache, 1, keyOf(1))).toBeUndefined();
    const large = new RowCache({ bytesMax: 2 ** 25 });
    put(large, 1, new Uint8Array(5000), { since: 1, until: 2, mark: 3, value: valueOf(1, 1) });
    put(large, 1, keyOf(2), { since: 1, until: 2, mark: 3, value: valueOf(70_000, 1) });
    put(large, 1, keyOf(3), { since: 1, until: 2, mark: 3, value: valueOf(60_000, 7) });
    expect(find(large, 1, new Uint8Array(5000))).toBeUndefined();
    expect(find(large, 1, keyOf(2))).toBeUndefined();
    expect(find(large, 1, keyOf(3))?.value).toEqual(valueOf(60_000, 7));
  });
});
