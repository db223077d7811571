import { randomBelow, randomFraction, seededRandom } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { type BlockCache, blockCache, MissCurve } from '../src/index.ts';

const weigh = (weight: number): number => weight;
const exactCurve = (): MissCurve => new MissCurve({ stepBytes: 10, steps: 2, keysPerStep: 10 });
const missesOf = (curve: MissCurve): number[] => [curve.missesAt(1), curve.missesAt(2)];

describe('MissCurve', () => {
  const random = seededRandom(1);
  it.each([
    ['even', () => randomBelow(random, 12_000)],
    ['zipfian', () => Math.floor(100_000 ** randomFraction(random))],
  ])('comes within a tenth of what caches of its budgets miss, for %s keys of several weights', (_, draw) => {
    const stepBytes = 500_000;
    const curve = new MissCurve({ stepBytes, steps: 4, keysPerStep: 256 });
    const caches = [1, 2, 3, 4].map((steps) =>
      blockCache({ bytesMax: steps * stepBytes, weigh, curve: steps === 2 ? curve : undefined }),
    );
    for (let use = 0; use < 100_000; use += 1) {
      const key = draw();
      for (const cache of caches) if (cache.get(key) === undefined) cache.set(key, 100 + 150 * (key % 3));
    }
    for (const [at, cache] of caches.entries())
      expect(Math.abs(curve.missesAt(at + 1) / cache.stats().misses - 1)).toBeLessThan(0.1);
    expect(Math.abs(curve.valuesPerStep / 2000 - 1)).toBeLessThan(0.1);
  });

  it('takes another version for a miss, hears nothing in a pause, and lets counts fade', () => {
    const curve = exactCurve();
    expect(curve.valuesPerStep).toBe(0);
    for (const version of [1, 1, 2, 2]) curve.note(7, 5, version);
    curve.isPaused = true;
    curve.note(8, 5);
    expect(missesOf(curve)).toEqual([2, 2]);
    curve.fade(0.25);
    expect([...missesOf(curve), curve.valuesPerStep]).toEqual([0.5, 0.5, 2]);
  });

  it.each<[string, (cache: BlockCache<number>) => void]>([
    ['delete', (cache) => cache.delete(7)],
    ['deleteRange', (cache) => cache.deleteRange(0, 100)],
    ['clear', (cache) => cache.clear()],
  ])('hears of %s', (_, remove) => {
    const curve = exactCurve();
    const cache = blockCache({ bytesMax: 10, weigh, curve });
    cache.set(7, 5);
    remove(cache);
    cache.set(7, 5);
    expect(missesOf(curve)).toEqual([2, 2]);
  });

  it('hears of what is not admitted', () => {
    const curve = exactCurve();
    expect(blockCache({ bytesMax: 0, weigh, curve }).admits(7, 5)).toBe(false);
    expect(missesOf(curve)).toEqual([1, 1]);
  });

  it.each([0, 1.5, Number.NaN])('refuses %d steps', (steps) => {
    expect(() => new MissCurve({ stepBytes: 1, steps, keysPerStep: 1 })).toThrow(/positive integers/);
  });
});
