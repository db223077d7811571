/**
 * Values for callers to keep.
 *
 * Small values are copied into the slabs of a {@link CopyPool}: memory of its own for each takes longer than all the rest of
 * a lookup in memory.
 *
 * Invariants:
 * - Nothing but the returned array refers to its bytes: whoever has it may write to it.
 */
import { CopyPool } from '@clortho/base';
import type { Resolved } from '@clortho/compaction';
import type { OwnBytes } from '../api.ts';

const copies = new CopyPool();

/** Returns a value as bytes that the caller owns. */
export function valueOf({ valueBytes, valueStart, valueEnd, owned }: Resolved): OwnBytes {
  // No value that is read lies in memory that threads share.
  return (owned ? valueBytes : copies.ofBytes(valueBytes, valueStart, valueEnd)) as OwnBytes;
}

/** Returns `words[start, end)` as {@link valueOf} does, and faster. */
export function valueOfWords(words: DataView, start: number, end: number): OwnBytes {
  return copies.ofWords(words, start, end) as OwnBytes;
}
