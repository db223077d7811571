/** Flushes to disk by descriptor: under Yarn's Plug'n'Play a `FileHandle` is Yarn's own, whose `sync` throws. */
import { fsync } from 'node:fs';
import { open } from 'node:fs/promises';

/** Resolves once what was written to an open file is on disk. Throws what the file system does. */
export function flushFile(descriptor: number): Promise<void> {
  return new Promise((resolve, reject) => fsync(descriptor, (error) => (error ? reject(error) : resolve())));
}

/** The same for the names in a directory. */
export async function flushDirectory(path: string): Promise<void> {
  if (process.platform === 'win32') return; // Windows cannot open a directory; NTFS journals its entries.
  const handle = await open(path);
  try {
    await flushFile(handle.fd);
  } finally {
    await handle.close();
  }
}
