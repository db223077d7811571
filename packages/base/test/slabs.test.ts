import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { Slabs } from '../src/slabs.ts';

it('pieces of slabs are aligned zeros, and no byte is in two', async () => {
  await fc.assert(
    fc.property(fc.nat(100), fc.array(fc.nat()), (slabBytes, draws) => {
      const slabs = new Slabs(slabBytes);
      for (const draw of draws) {
        const length = draw % (slabBytes + 1);
        const start = slabs.cut(length);
        expect(start % 8).toBe(0);
        expect(new Uint8Array(slabs.memory, start, length)).toEqual(new Uint8Array(length));
        expect(slabs.bytes.buffer).toBe(slabs.memory);
        expect(slabs.words.buffer).toBe(slabs.memory);
        slabs.bytes.fill(1, start, start + length);
      }
    }),
  );
});

it.each([0, 8])('a slab that a byte stream has taken away is not cut any further: %i bytes', (length) => {
  const slabs = new Slabs(64);
  slabs.cut(length);
  try {
    void new ReadableStream({
      type: 'bytes',
      start: (stream) => stream.enqueue(new Uint8Array(slabs.memory)),
    });
  } catch (error) {
    // A runtime may refuse it.
    expect(error).toBeInstanceOf(Error);
  }
  slabs.cut(length);
  expect(slabs.memory.byteLength).toBe(64);
});
