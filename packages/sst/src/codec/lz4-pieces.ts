/**
 * One LZ4 block out of pieces that are compressed by themselves, each behind as much of the one before as a match can reach.
 *
 *     pieces   [ a ~~~~ b ~~~~~~ c ]                  letters are literals, ~ are matches
 *                     [ d ~~~~~~~~~~~~~ e ~~~~ f ]
 *     block    [ a ~~~~ b ~~~~~~|~~~~~~ e ~~~~ f ]    goes on with the first match that reaches beyond its own last one
 *
 * Invariants:
 * - Every match keeps the distance to the end of its piece that the format demands of a block.
 */
import { type Steps, unfilledMemory } from '@clortho/base';
import { lz4BytesMax, MATCH_BYTES_MIN, REACH_BYTES, writeLiterals, writeSequence } from './lz4-compress.ts';

/** Two milliseconds of text. */
const PIECE_BYTES = 1024 * 1024;
/** A match that is cut keeps so much: with the five literals that end a piece, it begins twelve bytes before the end. */
const CUT_BYTES_MIN = 7;

/** Returns the block of `raw` in memory of its own. What `compress` returns is used at once. */
export function* compressInPieces(
  raw: Uint8Array,
  compress: (piece: Uint8Array) => Uint8Array,
  pieceBytes: number = PIECE_BYTES,
  reachBytes: number = REACH_BYTES,
): Steps<Uint8Array> {
  const block = new Uint8Array(unfilledMemory(lz4BytesMax(raw.length)));
  let length = 0;
  let anchor = 0;
  for (let start = 0; start < raw.length; start += pieceBytes) {
    const from = Math.max(0, start - reachBytes);
    const piece = compress(raw.subarray(from, start + pieceBytes));
    const sequence = new Sequence(piece, from);
    while (!sequence.isLast && sequence.matchEnd < anchor + CUT_BYTES_MIN) sequence.next();
    if (!sequence.isLast) {
      const { distance, matchEnd, end } = sequence;
      const cut = Math.max(anchor, sequence.matchStart);
      length = writeSequence(block, length, raw, anchor, cut, distance, matchEnd - cut - MATCH_BYTES_MIN);
      sequence.skipToLast();
      block.set(piece.subarray(end, sequence.start), length);
      length += sequence.start - end;
      anchor = sequence.matchEnd;
    }
    yield;
  }
  length = writeLiterals(block, length, raw, anchor, raw.length, 0);
  // Of noise that was a copy of all.
  yield;
  return block.subarray(0, length);
}

/** Shows one sequence after the other of a block that is sound. The last one has no match, and leaves the one before in the fields. */
class Sequence {
  /** Where it is in the block. */
  start = 0;
  end = 0;
  isLast = false;
  /** Where its match is in the raw bytes. */
  matchStart = 0;
  matchEnd: number;
  distance = 0;
  readonly #block: Uint8Array;

  /** Shows the first of a block that was made of the raw bytes from `rawStart` on. */
  constructor(block: Uint8Array, rawStart: number) {
    this.#block = block;
    this.matchEnd = rawStart;
    this.next();
  }

  next(): void {
    const block = this.#block;
    this.start = this.end;
    const token = block[this.end++] as number;
    const literals = this.#length(token >>> 4);
    this.end += literals;
    this.isLast = this.end >= block.length;
    if (this.isLast) return;
    this.distance = (block[this.end++] as number) | ((block[this.end++] as number) << 8);
    this.matchStart = this.matchEnd + literals;
    this.matchEnd = this.matchStart + MATCH_BYTES_MIN + this.#length(token & 15);
  }

  skipToLast(): void {
    while (!this.isLast) this.next();
  }

  #length(nibble: number): number {
    let length = nibble;
    for (let more = nibble === 15 ? 255 : 0; more === 255; length += more)
      more = this.#block[this.end++] as number;
    return length;
  }
}
