/**
 * Writing an output to a file of the caller's, from a worker. Node's threads do it, part by part: merges go on meanwhile.
 *
 * Invariants:
 * - No file is created, renamed or removed here: a merge that was given up leaves nothing behind, however long it goes on.
 */
import { FLUSH_BYTES_MAX, writeThrough } from '@clortho/base';

/** Writes `bytes` to an empty file, and tells whether all are there. To make sure that they are durable is left to the caller. */
export async function writeDraft(path: string, bytes: Uint8Array, signal: AbortSignal): Promise<boolean> {
  try {
    for (let start = 0; start < bytes.length && !signal.aborted; start += FLUSH_BYTES_MAX)
      await writeThrough(path, bytes.subarray(start, start + FLUSH_BYTES_MAX), start);
    return !signal.aborted;
  } catch {
    return false; // The caller stores them itself then, and says what is wrong with its disk.
  }
}
