/** Flushes to disk by descriptor: under Yarn's Plug'n'Play a `FileHandle` is Yarn's own, whose `sync` throws. */
import { closeSync, constants, fsync, openSync, write } from 'node:fs';

/** A large file is flushed in parts of this size: on a journaling file system, whoever flushes a small one meanwhile waits for it. */
export const FLUSH_BYTES_MAX: number = 1024 * 1024;

/** Resolves once what was written to an open file is on disk. Throws what the file system does. */
export function flushFile(descriptor: number): Promise<void> {
  return new Promise((resolve, reject) => fsync(descriptor, (error) => (error ? reject(error) : resolve())));
}

/** The same for the names in a directory that was used right before: it is opened on this thread. */
export async function flushDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return; // Windows cannot open a directory; NTFS journals its entries.
  const descriptor = openSync(path, 'r');
  try {
    await flushFile(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Writes bytes at a position of a file that exists and was used right before, and flushes them, by one call on another thread (`O_SYNC`). On Linux
 * they are on disk when it resolves; elsewhere only after {@link flushFile}. They are borrowed until then. Throws what the file system does.
 */
export async function writeThrough(path: string, bytes: Uint8Array, position: number): Promise<void> {
  const descriptor = openSync(path, constants.O_WRONLY | constants.O_SYNC);
  try {
    for (let done = 0; done < bytes.length;)
      done += await writeSome(descriptor, bytes, done, position + done);
  } finally {
    closeSync(descriptor);
  }
}

function writeSome(descriptor: number, bytes: Uint8Array, start: number, position: number): Promise<number> {
  return new Promise((resolve, reject) => {
    write(descriptor, bytes, start, bytes.length - start, position, (error, written) =>
      error ? reject(error) : resolve(written),
    );
  });
}
