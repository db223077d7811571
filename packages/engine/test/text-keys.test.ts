/** A text and its UTF-8 bytes are one key, whichever way its length takes; and a key that waits is out of its caller's reach. */
import { expect, it } from 'vitest';
import { open } from '../src/index.ts';
import { heldKeyBytes, keyBytes } from '../src/input/bytes.ts';
import { keyIntervalOf } from '../src/input/range.ts';
import { valueOfWords } from '../src/read/value-of.ts';
import { text } from './support/answers.ts';

const LENGTHS = [1, 11, 12, 24, 28, 29, 65, 208, 209, 255, 256, 257, 1024, 1025, 4096, 16_384, 16_385];
const KEYS = LENGTHS.flatMap((length) =>
  ['a', 'é', '語', '😀'].map((last) => last.padStart(length, 'k')).concat('漢'.repeat(length)),
);

it('texts find what was written by bytes, and bytes what was written by texts', async () => {
  const values = KEYS.map((_, at) => String(at));
  const forms = [KEYS, KEYS.map((key) => Buffer.from(key))];
  for (const written of forms) {
    await using store = await open('memory:');
    await store.write(written.map((key, at) => ({ type: 'put', key, value: String(at) })));
    for (const asked of forms) {
      expect((await Promise.all(asked.map((key) => store.get(key)))).map(text)).toEqual(values);
      expect((await store.getMany(asked)).map(text)).toEqual(values);
    }
  }
});

it.each(LENGTHS)('a lone surrogate is refused in a key of %i characters', (length) => {
  expect(() => keyBytes('\ud800'.padStart(length, 'k'))).toThrow('lone surrogate');
});

it.each(LENGTHS)('a held key of %i bytes shares nothing with its caller, nor with a result', (length) => {
  const given = Buffer.alloc(length, 1);
  const held = heldKeyBytes(given, keyBytes(given));
  const value = valueOfWords(new DataView(new ArrayBuffer(8)), 0, 8);
  given.fill(0);
  expect(held).toEqual(new Uint8Array(length).fill(1));
  expect(held.buffer === value.buffer).toBe(false);
});

it('a bound, which a transaction keeps, keeps no memory but its own', () => {
  expect(keyIntervalOf({ gte: 'k'.repeat(40) }).start.buffer.byteLength).toBe(40);
});
