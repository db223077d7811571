/** The checksum of shortened messages against zlib's of the whole ones. */
import { crc32 } from 'node:zlib';
import { seededRandom } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { shortenedChecksum } from '../../src/file/block-checksum.ts';

const KIB = 1024;
const random = seededRandom(1);
const NOISE = Uint8Array.from({ length: 400 * KIB }, () => random.uint32());

function expectCrc(bytes: Uint8Array): void {
  expect(shortenedChecksum(bytes), `${bytes.length} bytes`).toBe(crc32(bytes));
}

describe('the checksum of a block', () => {
  it('is the CRC-32 of any bytes, whatever was checked before', async () => {
    const place = fc.nat(NOISE.length);
    await fc.assert(
      fc.property(place, place, (start, length) => expectCrc(NOISE.subarray(start, start + length))),
    );
  });

  it.each([0, 2, 128, 130, 256])('also of every length around %i KiB, where pieces begin and end', (kib) => {
    for (let length = Math.max(0, kib * KIB - 20); length <= kib * KIB + 20; length += 1)
      expectCrc(NOISE.subarray(0, length));
  });

  it('also of a single bit in any byte among zeros', () => {
    const bytes = new Uint8Array(4 * KIB + 7);
    for (let at = 0; at < bytes.length; at += 1) expectCrc(bytes.fill(0).fill(1 << (at % 8), at, at + 1));
  });
});
