/** Codec 2: raw deflate (RFC 1951) by node:zlib; slower and a little denser than LZ4, available everywhere. */
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Steps } from '@clortho/base';
import type { Codec } from './codec.ts';
import { inOwnMemory } from './own-memory.ts';

/** What node:zlib returns with the option `info`, which its types leave out. */
interface Inflated {
  readonly buffer: Buffer;
  /** How much of the input was used. */
  readonly engine: { readonly bytesWritten: number };
}

/** Two to four milliseconds. */
const PIECE_BYTES = 64 * 1024;
/** How far a match reaches. */
const REACH_BYTES = 32 * 1024;

/** Raw deflate at the library's default level. */
export const deflate: Codec = {
  name: 'deflate',
  id: 2,
  // zlib's documented bound: 258 bytes per match, a match takes at least two bits.
  expansionMax: 1032,
  compress: (raw) => deflateRawSync(raw),
  compressInSteps,
  decompress: (stored, rawBytes, passing) => {
    // Two pieces, so that nothing larger than the block is allocated; a stream that goes on too long is refused.
    const chunkSize = Math.max(64, (rawBytes >>> 1) + 1);
    const options = { chunkSize, maxOutputLength: Math.max(1, rawBytes), info: true };
    const { buffer: raw, engine } = inflateRawSync(stored, options) as unknown as Inflated;
    if (raw.length !== rawBytes) throw new Error('deflate stream has another size');
    if (engine.bytesWritten !== stored.length) throw new Error('deflate stream ends early');
    return inOwnMemory(raw, passing);
  },
};

/** Pieces that are flushed to a whole byte, and of which only the last is final, are one stream: as pigz makes it. */
function* compressInSteps(raw: Uint8Array): Steps<Uint8Array> {
  const pieces: Uint8Array[] = [];
  for (let start = 0; start === 0 || start < raw.length; start += PIECE_BYTES) {
    const end = start + PIECE_BYTES;
    const dictionary = raw.subarray(Math.max(0, start - REACH_BYTES), start);
    const finishFlush = end < raw.length ? constants.Z_SYNC_FLUSH : constants.Z_FINISH;
    pieces.push(deflateRawSync(raw.subarray(start, end), { dictionary, finishFlush }));
    yield;
  }
  const stream = Buffer.concat(pieces);
  yield;
  return stream;
}
