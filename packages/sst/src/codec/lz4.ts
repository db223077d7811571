/**
 * Codec 1: LZ4 blocks, in WebAssembly, and in TypeScript where a runtime has none (`--jitless`) or no room for its memory (`ulimit -v`). Both read what the other wrote.
 *
 *     memory of the module   [ table of places, 16 KiB | input | slack | output | slack ]
 *
 * Files hold the bare block; its raw size is known from the index.
 */
import { type Scratch, scratchOf } from '../assembly/scratch.ts';
import type { Codec } from './codec.ts';
import { lz4Compress } from './lz4-compress.ts';
import { lz4Decompress } from './lz4-decompress.ts';

const INPUT_START = 16 * 1024;
/** What is read and written over behind a buffer. */
const SLACK_BYTES = 32;
/** A run is at best 255 bytes per length byte. */
const EXPANSION_MAX = 256;

/** LZ4 in TypeScript alone. */
export const lz4Portable: Codec = {
  name: 'lz4',
  id: 1,
  expansionMax: EXPANSION_MAX,
  compress: lz4Compress,
  decompress: lz4Decompress,
};

/** LZ4 in WebAssembly; `undefined` on a runtime without it. */
export const lz4Assembly: Codec | undefined = createAssembly();

/** LZ4, in WebAssembly where possible. */
export const lz4: Codec = lz4Assembly ?? lz4Portable;

function createAssembly(): Codec | undefined {
  if (scratchFor(0, 0) === undefined) return undefined;
  return {
    name: 'lz4',
    id: 1,
    expansionMax: EXPANSION_MAX,
    compress(raw) {
      const scratch = scratchFor(raw.length, raw.length + Math.floor(raw.length / 255) + 16);
      if (scratch === undefined) return lz4Compress(raw);
      const { functions, bytes } = scratch;
      const target = INPUT_START + raw.length + SLACK_BYTES;
      bytes.set(raw, INPUT_START);
      return bytes.subarray(target, target + functions.compress(INPUT_START, raw.length, target));
    },
    decompress(stored, rawBytes, passing = false) {
      const scratch = scratchFor(stored.length, rawBytes);
      if (scratch === undefined) return lz4Decompress(stored, rawBytes);
      const { functions, bytes } = scratch;
      const target = INPUT_START + stored.length + SLACK_BYTES;
      bytes.set(stored, INPUT_START);
      // What fails returns 2^32 - 1, which JavaScript sees as -1.
      if (functions.decompress(INPUT_START, stored.length, target, rawBytes) !== rawBytes)
        throw new Error('lz4 block is damaged, or of another size');
      return passing ? bytes.subarray(target, target + rawBytes) : bytes.slice(target, target + rawBytes);
    },
  };
}

function scratchFor(inputBytes: number, outputBytes: number): Scratch | undefined {
  return scratchOf(INPUT_START + inputBytes + outputBytes + 2 * SLACK_BYTES);
}
