/** What the balance of the caches makes of given curves. */
import { expect, it } from 'vitest';
import { CacheBalance, curveOfShares } from '../../src/cache/cache-balance.ts';
import { MissCosts } from '../../src/cache/miss-costs.ts';

/** A full cache whose shares hold so many values each, of a byte. */
function holderOf(shares: number, values: number) {
  const curve = curveOfShares(values, values);
  curve.isPaused = false;
  return {
    curve,
    costs: Object.assign(new MissCosts(), { readsPerMiss: 1 }),
    shares,
    isFull: true,
    resize(next: number) {
      this.shares = next;
    },
    /** Goes through the values of so many shares again and again; the first time does not count. */
    loop(taken: number) {
      for (let round = 0; round < 5; round += 1) {
        for (let key = 0; key < taken * values; key += 1) curve.note(key, 1);
        if (round === 0) curve.fade(0);
      }
    },
  };
}

function newBalance() {
  const [rows, blocks] = [holderOf(1, 1000), holderOf(7, 10)];
  const balance = new CacheBalance(rows, blocks);
  rows.loop(4);
  const look = (): number => {
    for (let read = 0; read < 32; read += 1) balance.noteRead();
    return rows.shares;
  };
  return { rows, blocks, look };
}

it('rows gain one share at a time, and none while a cache has room', () => {
  const { rows, blocks, look } = newBalance();
  for (const holder of [rows, blocks]) {
    holder.isFull = false;
    expect([look(), rows.curve.isPaused]).toEqual([1, holder === blocks]);
    holder.isFull = true;
  }
  expect([look(), look(), look(), look()]).toEqual([2, 3, 4, 4]);
});

it.each([
  ['keep their shares where scans', 0, 4],
  ['give up their shares where they', 1000, 1],
])('rows %s read a few blocks that would all fit', (_, reads, shares) => {
  const { rows, blocks, look } = newBalance();
  for (let move = 0; move < 3; move += 1) look();
  blocks.loop(7);
  rows.costs.reads = reads;
  expect(look()).toBe(shares);
});
