/** Flushes to disk by descriptor: under Yarn's Plug'n'Play a `FileHandle` is Yarn's own, whose `sync` throws. */
import { closeSync, fsync, openSync } from 'node:fs';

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
