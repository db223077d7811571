/**
 * Writing an output to a file of the caller's, from a worker. Only flushes go to another thread: all else touches memory alone, and each way there
 * and back would wait for a processor.
 *
 * Invariants:
 * - No file is created, renamed or removed here: a merge that was given up leaves nothing behind, however long it goes on.
 */
import { closeSync, openSync, writeFileSync } from 'node:fs';
import { flushFile } from '@clortho/base';

/** A file is flushed in parts of this size: on a journaling file system, whoever flushes a small one meanwhile waits for it. */
const PART_BYTES = 1024 * 1024;

/** Writes `bytes` to an empty file, and tells whether all are there. The last part is left for the caller to flush. */
export async function writeDraft(path: string, bytes: Uint8Array, signal: AbortSignal): Promise<boolean> {
  try {
    const descriptor = openSync(path, 'r+');
    await writeParts(descriptor, bytes, signal).finally(() => closeSync(descriptor));
    return !signal.aborted;
  } catch {
    return false; // The caller stores them itself then, and says what is wrong with its disk.
  }
}

async function writeParts(descriptor: number, bytes: Uint8Array, signal: AbortSignal): Promise<void> {
  for (let start = 0; start < bytes.length && !signal.aborted; start += PART_BYTES) {
    if (start > 0) await flushFile(descriptor);
    writeFileSync(descriptor, bytes.subarray(start, start + PART_BYTES));
  }
}
