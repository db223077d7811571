import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CopyPool, pooledCopy } from '../src/pooled-copy.ts';

describe('a pooled copy', () => {
  it('is equal to its source and keeps its bytes whatever happens to source and other copies', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(2000), fc.nat(255)), { maxLength: 60 }), (sizes) => {
        const made = sizes.map(([length, byte]) => {
          const source = new Uint8Array(length + 2).fill(byte);
          const copy = pooledCopy(source, 1, length + 1);
          source.fill(byte + 1);
          return { copy, length, byte };
        });
        for (const { copy, length, byte } of made) {
          expect(copy.length).toBe(length);
          expect(copy.every((found) => found === byte)).toBe(true);
          copy.fill(0xaa);
          copy.fill(byte);
        }
      }),
    );
  });

  it('of words has their bytes at every length', () => {
    const pool = new CopyPool();
    const source = Uint8Array.from({ length: 1100 }, (_, index) => index % 251);
    const words = new DataView(source.slice().buffer, 3);
    const copies = Array.from({ length: 1090 }, (_, length) => pool.ofWords(words, 2, 2 + length));
    new Uint8Array(words.buffer).fill(0);
    expect(
      copies.filter((copy, length) => Buffer.compare(copy, source.subarray(5, 5 + length)) !== 0),
    ).toEqual([]);
  });

  it('cannot be taken away by a transfer of its memory', () => {
    const copy = pooledCopy(new Uint8Array(200).fill(7), 0, 200);
    const { port1, port2 } = new MessageChannel();
    expect(() => port1.postMessage(copy, [copy.buffer as ArrayBuffer])).toThrow(DOMException);
    port2.close();
    expect(copy.length).toBe(200);
    expect(copy[199]).toBe(7);
  });
});
