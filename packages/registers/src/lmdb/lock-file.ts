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
import { link, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

const HEAD_BYTES = 4096;
const READER_BYTES = 64;
/** Somebody else was faster, or the file system has no hard links: LMDB makes the file then. */
const HARMLESS: ReadonlySet<unknown> = new Set(['EEXIST', 'EPERM', 'ENOTSUP', 'ENOSYS']);

/** Makes the lock file at `path` for so many readers, unless there is one. Throws what the file system throws. */
export async function createLockFile(path: string, readers: number): Promise<void> {
  const folder = await mkdtemp(`${path}.`);
  try {
    const filled = join(folder, 'lock');
    await writeFile(filled, new Uint8Array(HEAD_BYTES + readers * READER_BYTES), { mode: 0o664 });
    await link(filled, path).catch((error: NodeJS.ErrnoException) => {
      if (!HARMLESS.has(error.code)) throw error;
    });
  } finally {
    await rm(folder, { recursive: true });
  }
}
