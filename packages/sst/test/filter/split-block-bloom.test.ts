/** The lines of a split-block Bloom filter against their definition, bit by bit: small ones are made in WebAssembly, large ones are not. */
import { equalBytes, seededRandom } from '@clortho/base';
import { expect, it } from 'vitest';
import { splitBlockBloomFamily } from '../../src/filter/split-block-bloom.ts';
import { ByteSink } from '../../src/sink.ts';

const SALTS = [
  0x47b6137b, 0x44974d91, 0x8824ad5b, 0xa2b7289d, 0x705495c7, 0x2df1424b, 0x9efc4947, 0x5c6bfb31,
];

function definedLines(halves: Uint32Array, bytes: number): Uint8Array {
  const lines = new Uint8Array(bytes);
  for (let at = 0; at < halves.length; at += 2) {
    const line = Math.floor(((halves[at + 1] as number) / 2 ** 32) * (bytes / 32));
    for (const [word, salt] of SALTS.entries()) {
      const bit = Math.imul(halves[at] as number, salt) >>> 27;
      const byte = 32 * line + 4 * word + (bit >> 3);
      lines[byte] = (lines[byte] as number) | (1 << (bit & 7));
    }
  }
  return lines;
}

it.each([520_193, 520_192, 4097, 4096, 4095, 5, 1, 0])(
  'a filter of %i keys has their bits alone',
  (count) => {
    const random = seededRandom(count);
    const halves = Uint32Array.from({ length: 2 * count + 6 }, () => random.uint32()).subarray(2);
    halves.set([0xffff_ffff, 0xffff_ffff, 0, 0]);
    const family = splitBlockBloomFamily(64);
    const sink = new ByteSink(0);
    family.encode(sink, { count, halves });
    const expected = definedLines(halves.subarray(0, 2 * count), family.estimatedBytes(count));
    expect(equalBytes(sink.view().subarray(1), expected)).toBe(true);
  },
);
