/**
 * One LZ4 block out of pieces that are compressed by themselves. Only the last sequence of a block may lack a match, so the literals that a
 * piece ends with join those that the next one begins with.
 *
 *     pieces   [ a match | b match | c ]  [ d ]  [ e match | f ]
 *     block    [ a match | b match | c d e match | f ]
 *
 * Invariants:
 * - No match is nearer to the end of the block than to that of its piece: the rules of the format for an end hold.
 */
import { type Steps, unfilledMemory } from '@clortho/base';
import { lz4BytesMax, writeLiterals } from './lz4-compress.ts';

/** Half a millisecond. No match reaches into another piece, which costs text three bytes in a thousand. */
const PIECE_BYTES = 256 * 1024;

/** Returns the block of `raw` in memory of its own. What `compress` returns is used at once. */
export function* compressInPieces(
  raw: Uint8Array,
  compress: (piece: Uint8Array) => Uint8Array,
  pieceBytes: number = PIECE_BYTES,
): Steps<Uint8Array> {
  const block = new Uint8Array(unfilledMemory(lz4BytesMax(raw.length)));
  let length = 0;
  let anchor = 0;
  for (let start = 0; start < raw.length; start += pieceBytes) {
    const end = Math.min(raw.length, start + pieceBytes);
    const piece = compress(raw.subarray(start, end));
    const last = lastSequenceOf(piece);
    if (last > 0) {
      const literals = literalsAt(piece, 0);
      length = writeLiterals(block, length, raw, anchor, start + literals, (piece[0] as number) & 15);
      const rest = piece.subarray(1 + bytesOfLength(literals) + literals, last);
      block.set(rest, length);
      length += rest.length;
      anchor = end - literalsAt(piece, last);
    }
    yield;
  }
  length = writeLiterals(block, length, raw, anchor, raw.length, 0);
  // Of noise that was a copy of all.
  yield;
  return block.subarray(0, length);
}

/** Returns where the sequence without a match begins. */
function lastSequenceOf(block: Uint8Array): number {
  for (let start = 0; ; ) {
    const literals = literalsAt(block, start);
    let next = start + 1 + bytesOfLength(literals) + literals;
    if (next >= block.length) return start;
    next += 2;
    if (((block[start] as number) & 15) === 15) while (block[next++] === 255);
    start = next;
  }
}

/** Returns how many literals a sequence has. */
function literalsAt(block: Uint8Array, start: number): number {
  let count = (block[start] as number) >>> 4;
  if (count < 15) return count;
  let at = start + 1;
  for (; block[at] === 255; at += 1) count += 255;
  return count + (block[at] as number);
}

/** Returns how many bytes behind its token a length takes. */
function bytesOfLength(length: number): number {
  return length < 15 ? 0 : 1 + Math.floor((length - 15) / 255);
}
