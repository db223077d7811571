/**
 * The CRC-32 of a stored block. On x64, Node computes it from tables; WebAssembly is faster at making a short message with the same CRC of a long one.
 *
 *     scratch   [ room | a piece of the bytes ]  ──▶  [ . . . . . . . | rest ]  ──▶  checksum
 */
import { checksum } from '@clortho/base';
import { scratchOf } from '../assembly/scratch.ts';

/** `assembly/crc.ts` writes to 300 bytes before a piece. */
const PIECE_START = 512;
/** A shorter piece is not worth its copy; a longer one would not stay in the cache of the processor. */
const PIECE_BYTES_MIN = 2048;
const PIECE_BYTES_MAX = 128 * 1024;
const REST_SEED = 0xffff_ffff;

/** Returns what `checksum` does. Other processors may have an instruction for it. */
export const blockChecksum: (bytes: Uint8Array) => number =
  process.arch === 'x64' ? shortenedChecksum : checksum;

/** Returns what `checksum` does, by way of the scratch memory where there is one. */
export function shortenedChecksum(bytes: Uint8Array): number {
  const scratch = bytes.length < PIECE_BYTES_MIN ? undefined : scratchOf(PIECE_START + PIECE_BYTES_MAX);
  if (scratch === undefined) return checksum(bytes);
  let sum = 0;
  for (let at = 0; at < bytes.length; at += PIECE_BYTES_MAX) {
    const piece = bytes.subarray(at, at + PIECE_BYTES_MAX);
    if (piece.length < PIECE_BYTES_MIN) return checksum(piece, sum);
    scratch.bytes.set(piece, PIECE_START);
    const rest = scratch.functions.shortenMessage(PIECE_START, piece.length, sum);
    sum = checksum(scratch.bytes.subarray(rest, PIECE_START + piece.length), REST_SEED);
  }
  return sum;
}
