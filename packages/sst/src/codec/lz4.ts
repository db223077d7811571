/**
 * Codec 1: LZ4 blocks, in WebAssembly, and in TypeScript where a runtime has none (`--jitless`) or no room for its memory (`ulimit -v`). Both read what the other wrote.
 *
 *     memory of the module   [ table of places, 16 KiB | input | slack | output | slack ]
 *
 * Files hold the bare block; its raw size is known from the index. A large one passes through that memory piece by piece.
 */
import { allSteps, type Steps } from '@clortho/base';
import { type Scratch, scratchOf } from '../assembly/scratch.ts';
import type { Codec } from './codec.ts';
import { lz4BytesMax, lz4Compress, REACH_BYTES } from './lz4-compress.ts';
import { Lz4Decoder, lz4Decompress } from './lz4-decompress.ts';
import { compressInPieces } from './lz4-pieces.ts';

const INPUT_START = 16 * 1024;
/** What is read and written over behind a buffer. */
const SLACK_BYTES = 32;
/** A run is at best 255 bytes per length byte. */
const EXPANSION_MAX = 256;
/** A block of no more is not cut into pieces: any that a `BlockEncoder` makes. `assembly/block.ts` has the same bound. */
export const WHOLE_BYTES_MAX: number = 1.5 * 1024 * 1024;
/** So much of a larger one is decompressed at a time, behind what its matches can reach. */
const WINDOW_BYTES = 256 * 1024;

/** LZ4 in TypeScript alone. */
export const lz4Portable: Codec = codecOf(lz4Compress, lz4Decompress);

/** LZ4 in WebAssembly; `undefined` on a runtime without it. */
export const lz4Assembly: Codec | undefined = scratchFor(0, 0) && codecOf(compressWhole, decompress);

/** LZ4, in WebAssembly where possible. */
export const lz4: Codec = lz4Assembly ?? lz4Portable;

/** Returns what {@link lz4Decompress} does. WebAssembly takes the sequences that fit a window; the one that it stops at is left to that decoder, which says what is wrong. */
export function decompressInWindows(
  stored: Uint8Array,
  rawBytes: number,
  windowBytes: number = WINDOW_BYTES,
): Uint8Array {
  const scratch = scratchFor(windowBytes, REACH_BYTES + windowBytes);
  if (scratch === undefined) return lz4Decompress(stored, rawBytes);
  const { functions, bytes } = scratch;
  const target = INPUT_START + windowBytes + SLACK_BYTES + REACH_BYTES;
  const decoder = new Lz4Decoder(stored, rawBytes);
  for (; decoder.from < stored.length; decoder.take(1)) {
    const { raw, from, to } = decoder;
    const input = stored.subarray(from, from + windowBytes);
    const before = raw.subarray(Math.max(0, to - REACH_BYTES), to);
    bytes.set(input, INPUT_START);
    bytes.set(before, target - before.length);
    const room = Math.min(windowBytes, rawBytes - to);
    functions.decompressSome(INPUT_START, input.length, target, room, before.length);
    const output = bytes.subarray(target, functions.lastTo.value);
    raw.set(output, to);
    decoder.from += functions.lastFrom.value - INPUT_START;
    decoder.to += output.length;
  }
  return decoder.finish();
}

function codecOf(whole: Codec['compress'], inverse: Codec['decompress']): Codec {
  function* compressInSteps(raw: Uint8Array): Steps<Uint8Array> {
    return raw.length <= WHOLE_BYTES_MAX ? whole(raw) : yield* compressInPieces(raw, whole);
  }
  return {
    name: 'lz4',
    id: 1,
    expansionMax: EXPANSION_MAX,
    compress: (raw) => (raw.length <= WHOLE_BYTES_MAX ? whole(raw) : allSteps(compressInSteps(raw))),
    compressInSteps,
    decompress: inverse,
  };
}

function compressWhole(raw: Uint8Array): Uint8Array {
  const scratch = scratchFor(raw.length, lz4BytesMax(raw.length));
  if (scratch === undefined) return lz4Compress(raw);
  const { functions, bytes } = scratch;
  const target = INPUT_START + raw.length + SLACK_BYTES;
  bytes.set(raw, INPUT_START);
  return bytes.subarray(target, target + functions.compress(INPUT_START, raw.length, target));
}

function decompress(stored: Uint8Array, rawBytes: number, passing = false): Uint8Array {
  const scratch = rawBytes <= WHOLE_BYTES_MAX ? scratchFor(stored.length, rawBytes) : undefined;
  if (scratch === undefined) return decompressInWindows(stored, rawBytes);
  const { functions, bytes } = scratch;
  const target = INPUT_START + stored.length + SLACK_BYTES;
  bytes.set(stored, INPUT_START);
  // What fails returns 2^32 - 1, which JavaScript sees as -1.
  if (functions.decompress(INPUT_START, stored.length, target, rawBytes) !== rawBytes)
    throw new Error('lz4 block is damaged, or of another size');
  return passing ? bytes.subarray(target, target + rawBytes) : bytes.slice(target, target + rawBytes);
}

function scratchFor(inputBytes: number, outputBytes: number): Scratch | undefined {
  return scratchOf(INPUT_START + inputBytes + outputBytes + 2 * SLACK_BYTES);
}
