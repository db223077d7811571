import { encodeUtf8 } from '@clortho/base';
import { expect, it } from 'vitest';
import { encodeSst, PUT, type Row, Sst } from '../../src/index.ts';
import { Bookmarks } from '../../src/reader/bookmarks.ts';
import { mapCache, sourceOf } from '../support/sources.ts';

/** Returns bookmarks with one in block 7, and the last cursor elsewhere. */
function marked(came: number, left: number): Bookmarks {
  const bookmarks = new Bookmarks();
  bookmarks.leave(7, came, left);
  return bookmarks;
}

it.each([
  [10, false],
  [11, true],
  [21, true],
  [28, true],
  [29, false],
])('after a scan of the rows 10 to 20, one from row %i goes on: %s; and so backwards', (row, goesOn) => {
  expect(marked(10, 20).arrive(7, row, 1)).toBe(goesOn);
  expect(marked(90, 80).arrive(7, 100 - row, -1)).toBe(goesOn);
  expect(marked(10, 20).arrive(8, row, 1)).toBe(false);
});

it('a bookmark is found once, and outlasts any number of pages of another scan', () => {
  const bookmarks = marked(10, 20);
  for (let row = 0; row < 1000; row += 10) {
    bookmarks.arrive(9, row, 1);
    bookmarks.leave(9, row, row + 9);
  }
  expect([bookmarks.arrive(7, 21, 1), bookmarks.arrive(7, 21, 1)]).toEqual([true, false]);
});

it('pages of a scan are one use of each block, however many gets come between them', async () => {
  const keyOf = (row: number): Uint8Array => encodeUtf8(String(10_000 + row));
  const rowOf = (row: number): Row => ({
    key: keyOf(row),
    timestamp: 1,
    kind: PUT,
    value: new Uint8Array(50),
  });
  const { bytes } = encodeSst(
    Array.from({ length: 4000 }, (_, row) => rowOf(row)),
    { blockBytes: 4096 },
  );
  const plain = mapCache();
  const uses = new Map<number, number>();
  const count = (key: number, more: number): void => {
    if (plain.has(key)) uses.set(key, (uses.get(key) ?? 0) + more);
  };
  const get = (key: number) => {
    count(key, 1);
    return plain.get(key);
  };
  const cache = { ...plain, get, discount: (key: number) => count(key, -1) };
  const sst = await Sst.open(sourceOf(bytes), { size: bytes.length, cache: { cache, file: 0 } });
  for (let row = 2000; row < 4000; row += 5) {
    for await (const _ of sst.scan({ gte: keyOf(row), limit: 5, readAheadBytes: 0 }));
    for (let hot = 0; hot < 2000 - 100; hot += 100) await sst.get(keyOf(hot));
  }
  const scanned = [...uses].filter(([ordinal]) => ordinal > sst.summary.blocks / 2);
  expect(scanned.length).toBeGreaterThan(10);
  expect(Math.max(...scanned.map(([, used]) => used))).toBeLessThan(2);
});
