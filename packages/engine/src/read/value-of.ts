/**
 * Values for callers to keep.
 *
 * Small values are copied into {@link Slabs}: memory of its own for each takes longer than all the rest of
 * a lookup in memory.
 *
 * Invariants:
 * - Nothing but the returned array refers to its bytes: whoever has it may write to it.
 */
import { copyBytes, Slabs, writeBytes, writeWords } from '@clortho/base';
import type { Resolved } from '@clortho/compaction';
import type { OwnBytes } from '../api.ts';

const SLAB_BYTES = 16 * 1024;
/** Larger values have memory of their own: then one that is kept keeps little else. */
const SHARED_BYTES_MAX = 1024;

const slabs = new Slabs(SLAB_BYTES);

/** Returns a value as bytes that the caller owns. */
export function valueOf({ valueBytes, valueStart, valueEnd, owned }: Resolved): OwnBytes {
  // No value that is read lies in memory that threads share.
  if (owned) return valueBytes as OwnBytes;
  const length = valueEnd - valueStart;
  if (length > SHARED_BYTES_MAX) return copyBytes(valueBytes, valueStart, valueEnd) as OwnBytes;
  const start = slabs.cut(length);
  writeBytes(slabs.bytes, start, valueBytes, valueStart, valueEnd);
  return new Uint8Array(slabs.memory, start, length);
}

/** Returns `words[start, end)` as {@link valueOf} does, without a view of them being made for the copy. */
export function valueOfWords(words: DataView, start: number, end: number): OwnBytes {
  const length = end - start;
  if (length > SHARED_BYTES_MAX)
    return copyBytes(new Uint8Array(words.buffer, words.byteOffset + start, length)) as OwnBytes;
  const slabStart = slabs.cut(length);
  writeWords(slabs.words, slabStart, words, start, end);
  return new Uint8Array(slabs.memory, slabStart, length);
}
