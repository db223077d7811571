import { allSteps } from '@clortho/base';
import { pack, unpack } from 'msgpackr';
import { expect, it } from 'vitest';
import { encodeBody, encodeList, packValue, ValueReader } from '../src/message-pack.ts';

const readerOf = (bytes: Uint8Array): ValueReader => new ValueReader(bytes, () => new Error('malformed'));
const itemsOf = (length: number): unknown[] => Array.from({ length }, (_, at) => [at, `item ${at}`]);

function readList(bytes: Uint8Array): unknown[] {
  const reader = readerOf(bytes);
  const items = allSteps(reader.list((value) => value));
  reader.end();
  return items;
}

it.each([0, 1, 15, 16, 128, 129, 143, 144, 65_535, 65_536])(
  'a list of %i items has the same bytes in steps as at once, and is read from them',
  (length) => {
    const items = itemsOf(length);
    const bytes = encodeBody(items);
    expect(Buffer.concat(allSteps(encodeList(items, (item) => item))).equals(bytes)).toBe(true);
    expect(readList(bytes)).toEqual(items);
  },
);

it.each([3, 130])('a list of %i items is refused wherever it is cut, and with more behind it', (length) => {
  const bytes = encodeBody(itemsOf(length));
  for (let end = 0; end < bytes.length; end += 1)
    expect(() => readList(bytes.subarray(0, end))).toThrow('malformed');
  expect(() => readList(Uint8Array.of(...bytes, 0))).toThrow('malformed');
});

it('what is no array, or one of another length, is refused', () => {
  for (const value of [7, 'text', {}, null]) expect(() => readList(encodeBody(value))).toThrow('malformed');
  expect(() => readList(Uint8Array.of(0xdd, 255, 255, 255, 255, 0))).toThrow('malformed');
  expect(() => readerOf(encodeBody([1, 2])).enter(3)).toThrow('malformed');
});

it('packs one value where the last one was, and none over what others have packed', () => {
  const others = pack('of others');
  // The first of all may find too little room left.
  const [, first, second] = [packValue('zero'), packValue('first'), packValue('other')];
  expect([first.buffer === second.buffer, first.byteOffset]).toEqual([true, second.byteOffset]);
  const kept = encodeBody('kept');
  packValue(itemsOf(100));
  expect([unpack(others), unpack(kept)]).toEqual(['of others', 'kept']);
});
