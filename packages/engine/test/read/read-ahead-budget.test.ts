import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { ReadAheadBudget } from '../../src/cache/read-ahead-budget.ts';

const KIB = 1024;
const MIB = 1024 * KIB;

/** Returns scans that hold so much each. */
function holding(budget: ReadAheadBudget, count: number, bytes: number): object[] {
  const scans = Array.from({ length: count }, () => ({}));
  for (const scan of scans) budget.share(scan, [bytes]);
  return scans;
}

it.each([
  { others: 0, each: 0, cursors: 2, share: 8 * MIB },
  { others: 1000, each: 64 * KIB, cursors: 1, share: 16 * MIB },
  { others: 52, each: MIB, cursors: 1, share: 12 * MIB },
  { others: 7, each: 16 * MIB, cursors: 1, share: 8 * MIB },
  { others: 100, each: MIB, cursors: 1, share: 2 * MIB },
  { others: 100, each: MIB, cursors: 8, share: 512 * KIB },
  { others: 100, each: MIB, cursors: 64, share: 256 * KIB },
])('beside $others scans of $each bytes, each of $cursors cursors may have $share', (row) => {
  const budget = new ReadAheadBudget(0);
  const others = holding(budget, row.others, row.each);
  const scan = {};
  budget.share(scan, [5 * MIB]);
  expect(budget.share(scan, new Array(row.cursors).fill(256 * KIB))).toBe(row.share);
  for (const other of [...others, ...others]) budget.leave(other);
  expect(budget.share(scan, [MIB])).toBe(16 * MIB);
  const later = holding(budget, 7, 16 * MIB);
  expect(budget.share(scan, [MIB])).toBe(8 * MIB);
  later.forEach(budget.leave, budget);
});

it('cursors that hold little take no part of what a scan may have', () => {
  const budget = new ReadAheadBudget(0);
  const others = holding(budget, 100, MIB);
  expect(budget.share({}, [MIB, 100 * KIB, 100 * KIB, 0])).toBe(2 * MIB);
  others.forEach(budget.leave, budget);
});

it('a large cache has a larger budget', () => {
  expect(new ReadAheadBudget(1024 * MIB).share({}, [0])).toBe(256 * MIB);
});

it('scans that are dropped give their room back when they are collected, and those that have ended not twice', async () => {
  setFlagsFromString('--expose-gc');
  const collect = runInNewContext('gc') as () => void;
  const budget = new ReadAheadBudget(0);
  const kept = holding(budget, 52, MIB);
  holding(budget, 100, MIB).slice(50).forEach(budget.leave, budget);
  expect(budget.share({}, [0])).toBe(2 * MIB);
  for (let round = 0; round < 100 && budget.share({}, [0]) < 12 * MIB; round += 1) {
    collect();
    await setImmediate();
  }
  expect(budget.share({}, [0])).toBe((64 - kept.length) * MIB);
});
