import { encodeUtf8, hashBytes } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { RowShares } from '../../src/read/row-shares.ts';

const VALUE = new Uint8Array(4096);

type Address = [space: number, key: Uint8Array, low: number, high: number];

function addressOf(space: number, number: number): Address {
  const key = encodeUtf8(`key ${number}`);
  const hash = { low: 0, high: 0 };
  hashBytes(key, 0, key.length, hash);
  return [space, key, hash.low, hash.high];
}

function put(rows: RowShares, address: Address, since: number, bytes: number): void {
  rows.homeOf(...address).put(...address, since, since, 0, VALUE, 0, bytes);
}

it('gives what was put last or nothing, while shares come and go and different keys have one hash', async () => {
  const step = fc.record({
    kind: fc.constantFrom('put', 'put', 'put', 'put', 'put', 'put', 'remove', 'resize'),
    space: fc.nat(2),
    number: fc.nat(40),
    bytes: fc.nat(60),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 1500, size: 'max' }), (steps) => {
      const rows = new RowShares(6000);
      const model = new Map<string, number>();
      for (const [at, { kind, space, number, bytes }] of steps.entries()) {
        const [address, name] = [addressOf(space, number), `${space}/${number}`];
        const found = rows.find(...address)?.since;
        if (found !== undefined)
          expect([found, rows.mayHold(address[2], address[3])]).toEqual([model.get(name), true]);
        if (kind === 'put') {
          put(rows, address, at, bytes);
          model.set(name, at);
        } else if (kind === 'remove') {
          rows.remove(...address);
          model.delete(name);
        } else rows.resize(Math.max(1, Math.min(7, rows.count + (number % 2 === 0 ? 1 : -1))));
      }
      expect(rows.stats.bytes).toBeLessThanOrEqual(rows.count * 6000);
    }),
  );
});

it('leaves no older row behind where an earlier share has another key of the same hash', () => {
  const rows = new RowShares(6000);
  for (let number = 1; !rows.isFull; number += 1) put(rows, addressOf(0, number), 1, 8);
  const other = addressOf(1, 0);
  const first = rows.homeOf(...other);
  rows.resize(2);
  put(rows, addressOf(0, 0), 1, 8);
  first.put(...other, 1, 1, 0, VALUE, 0, 8);
  put(rows, addressOf(0, 0), 2, 500); // Too large for the first share.
  expect(rows.find(...addressOf(0, 0))).toBeUndefined();
});

it.each([
  [100, 1],
  [100, 3],
  [4096, 1],
  [4096, 3],
])('holds the last rows of %i bytes in all its shares, of %i times as many', (bytes, times) => {
  const rows = new RowShares(2 ** 20);
  const count = Math.floor((3 * 2 ** 20) / (bytes + 48));
  const all = Array.from({ length: times * count }, (_, at) => addressOf(0, at));
  for (const address of all) {
    if (rows.isFull) rows.resize(Math.min(4, rows.count + 1));
    put(rows, address, 1, bytes);
  }
  const kept = all.slice(-count).filter((address) => rows.find(...address) !== undefined);
  expect(kept.length / count).toBeGreaterThan(0.9);
  expect(rows.stats).toMatchObject({ inserted: all.length, bytesMax: 4 * 2 ** 20 });
});
