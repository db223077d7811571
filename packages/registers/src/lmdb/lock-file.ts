/**
 * LMDB's lock file, with all of its blocks.
 *
 * LMDB makes one with a hole for its readers, and maps it. On a full disk, the first reader beyond the first page ends its process with
 * `SIGBUS`. LMDB takes a file of zeros for a new one.
 *
 * Invariants:
 * - The file is closed before it has its name: a process that closes a lock file loses its locks on it.
 * - One that is there stays as it is.
 */
import { link, rm, writeFile } from 'node:fs/promises';
import { idSource, systemClock, systemRandom } from '@clortho/base';

const HEAD_BYTES = 4096;
const READER_BYTES = 64;

/** Makes the lock file at `path` for so many readers, if it can and there is none. */
export async function createLockFile(path: string, readers: number): Promise<void> {
  const filled = `${path}.${idSource(systemClock, systemRandom).mint()}`;
  try {
    await writeFile(filled, new Uint8Array(HEAD_BYTES + readers * READER_BYTES), { flag: 'wx', mode: 0o664 });
    await link(filled, path);
  } catch {
    // Somebody else was faster, or there are no hard links here. LMDB makes a file that is missing, or says why it cannot.
  } finally {
    await rm(filled, { force: true });
  }
}
