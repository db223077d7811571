/** Keys that are copied back to back. */
import { encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { KeyList } from '../src/input/key-list.ts';

it('gives the keys as they were, however often, whatever their caller does with them', async () => {
  const bytes = fc
    .tuple(fc.oneof(fc.nat(3), fc.nat(100), fc.nat(40_000)), fc.nat(255))
    .map(([length, byte]) => new Uint8Array(length).fill(byte));
  await fc.assert(
    fc.property(fc.array(fc.oneof(bytes, fc.string()), { maxLength: 40 }), (keys) => {
      const given = keys.map((key) => (typeof key === 'string' ? key : key.slice()));
      const list = new KeyList(given);
      for (const key of given) if (typeof key !== 'string') key.fill(7);
      const expected = keys.map((key) => (typeof key === 'string' ? encodeUtf8(key) : key));
      for (const found of [[...list], [...list]])
        expect(found.map((key, place) => Buffer.compare(key, expected[place] as Uint8Array))).toEqual(
          keys.map(() => 0),
        );
    }),
  );
});
