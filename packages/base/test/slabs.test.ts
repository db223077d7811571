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

it('a slab cannot be taken away', () => {
  const { memory, bytes } = new Slabs(64);
  const start = (stream: ReadableByteStreamController): void =>
    stream.enqueue(bytes as Uint8Array<ArrayBuffer>);
  expect(() => new ReadableStream({ type: 'bytes', start })).toThrow('not detachable');
  expect(() => memory.transfer()).toThrow('not detachable');
  expect(() => structuredClone(memory, { transfer: [memory] })).toThrow('Cannot transfer');
  expect(memory.byteLength).toBe(64);
});
