/**
 * Copying and comparing bytes several at a time. Every access to an array is checked, and that is what it costs, not its width: so what is left over
 * is taken as a word that overlaps the one beside it.
 *
 * Invariants:
 * - No byte outside of the ranges that are given is looked at or written.
 */

/** The most bytes that {@link wordsOf} takes. */
export const STAGED_BYTES_MAX = 4096;
/** From so many bytes on, to copy them and go by words is faster than to go by bytes, … */
const COMPARED_BYTES_MIN = 12;
/** … and up to so many, faster than to call the runtime. */
const COMPARED_BYTES_MAX = 256;
/** Up to so many bytes, {@link writeWords} is faster than to make a view and have the runtime copy it. */
export const WORDS_BYTES_MAX = 208;

const staged = new Uint8Array(STAGED_BYTES_MAX);
const stagedWords = new DataView(staged.buffer);

/** Returns words that begin with a copy of `bytes`, until the next call in this module: to make a view of them takes longer. */
export function wordsOf(bytes: Uint8Array): DataView {
  staged.set(bytes);
  return stagedWords;
}

/** Tells whether `words` have all of `bytes` from `at` on. There must be as many. */
export function hasBytesAt(words: DataView, at: number, bytes: Uint8Array): boolean {
  const { length } = bytes;
  if (length > COMPARED_BYTES_MAX) return Buffer.compare(bytesOf(words, at, at + length), bytes) === 0;
  if (length >= COMPARED_BYTES_MIN) return equalWords(words, at, wordsOf(bytes), 0, length);
  for (let index = 0; index < length; index += 1)
    if (words.getUint8(at + index) !== bytes[index]) return false;
  return true;
}

/** Tells whether two views have the same `length` bytes, each from its place on. There must be as many. */
export function equalWords(
  left: DataView,
  leftAt: number,
  right: DataView,
  rightAt: number,
  length: number,
): boolean {
  if (length < 4) {
    for (let at = 0; at < length; at += 1)
      if (left.getUint8(leftAt + at) !== right.getUint8(rightAt + at)) return false;
    return true;
  }
  for (let at = length - 4; at > 0; at -= 4)
    if (left.getInt32(leftAt + at, true) !== right.getInt32(rightAt + at, true)) return false;
  return left.getInt32(leftAt, true) === right.getInt32(rightAt, true);
}

/** Returns a view of `words[start, end)`, which lie within them, in a third of the time that `subarray` takes. */
export function bytesOf(words: DataView, start: number, end: number): Uint8Array {
  return new Uint8Array(words.buffer, words.byteOffset + start, end - start);
}

/**
 * Writes `source[start, end)` to `target` from `at`: up to {@link WORDS_BYTES_MAX} this is faster than anything else, and it leaves no view
 * behind. The two do not overlap.
 */
export function writeWords(target: DataView, at: number, source: DataView, start: number, end: number): void {
  let from = start;
  let to = at;
  if (end - start < 4) {
    for (; from < end; from += 1, to += 1) target.setUint8(to, source.getUint8(from));
    return;
  }
  for (; from + 32 <= end; from += 32, to += 32) {
    const first = source.getFloat64(from, true);
    const second = source.getFloat64(from + 8, true);
    const third = source.getFloat64(from + 16, true);
    const fourth = source.getFloat64(from + 24, true);
    // The language keeps all bits of any other double.
    if (Number.isNaN(first) || Number.isNaN(second) || Number.isNaN(third) || Number.isNaN(fourth)) break;
    target.setFloat64(to, first, true);
    target.setFloat64(to + 8, second, true);
    target.setFloat64(to + 16, third, true);
    target.setFloat64(to + 24, fourth, true);
  }
  for (; from + 4 < end; from += 4, to += 4) target.setInt32(to, source.getInt32(from, true), true);
  target.setInt32(at + end - start - 4, source.getInt32(end - 4, true), true);
}
