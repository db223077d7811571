import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { concatBytes, equalWords, hasBytesAt, writeWords } from '../src/index.ts';

/** Doubles that a processor or a runtime might change: NaNs, quiet and signalling, V8's hole, infinities, minus zero, a denormal. */
const ODD_DOUBLES = [
  'ffffffffffffffff',
  '010000000000f07f',
  'fffff7fffffff7ff',
  '000000000000f07f',
  '000000000000f0ff',
  '0000000000000080',
  '0100000000000000',
].map((hex) => Buffer.from(hex, 'hex'));

test('words are written where they do not overlap, and nothing else', async () => {
  const places = fc.record({
    from: fc.nat(40),
    length: fc.nat(40),
    gap: fc.nat(9),
    isForward: fc.boolean(),
  });
  await fc.assert(
    fc.property(places, ({ from, length, gap, isForward }) => {
      const bytes = Uint8Array.from({ length: 140 }, (_, index) => index + 1);
      const [start, at] = isForward ? [from, from + length + gap] : [from + length + gap, from];
      const expected = [...bytes];
      for (let index = 0; index < length; index += 1) expected[at + index] = bytes[start + index] as number;
      const words = new DataView(bytes.buffer);
      writeWords(words, at, words, start, start + length);
      expect([...bytes]).toEqual(expected);
    }),
  );
});

test('written words keep every bit, also where the runtime has only one NaN', async () => {
  class OneNaN extends DataView<ArrayBufferLike> {
    override setFloat64(at: number, value: number, isLittle?: boolean): void {
      super.setFloat64(at, Number.isNaN(value) ? Number.NaN : value, isLittle);
    }
  }
  const word = fc.oneof(fc.constantFrom(...ODD_DOUBLES), fc.uint8Array({ minLength: 8, maxLength: 8 }));
  await fc.assert(
    fc.property(fc.array(word, { maxLength: 30, size: 'max' }), fc.boolean(), (words, hasOne) => {
      const source = concatBytes(words);
      const { buffer } = new Uint8Array(source.length);
      writeWords(
        hasOne ? new OneNaN(buffer) : new DataView(buffer),
        0,
        new DataView(source.buffer),
        0,
        source.length,
      );
      expect(new Uint8Array(buffer)).toEqual(source);
    }),
    { numRuns: 1000 },
  );
});

test('every byte of every length is compared, and none beside them', () => {
  for (let length = 0; length <= 300; length += 1) {
    const all = Uint8Array.from({ length: length + 10 }, (_, index) => index * 7 + length);
    const words = new DataView(all.buffer, 2);
    const bytes = all.slice().subarray(5, 5 + length);
    const others = new DataView(all.slice().buffer, 4);
    const noticed = [...all.entries()].filter(([index, byte]) => {
      all[index] = byte ^ 0x80;
      const has = hasBytesAt(words, 3, bytes);
      const isEqual = equalWords(words, 3, others, 1, length);
      all[index] = byte;
      if (isEqual !== has) throw new Error(`the two differ: length=${length} index=${index}`);
      return !has;
    });
    expect(noticed.map(([index]) => index - 5)).toEqual([...bytes.keys()]);
  }
});
