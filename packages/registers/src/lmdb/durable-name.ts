/** Durable names: a power cut must not take away a file whose bytes are on disk, nor a directory above it. */

import { dirname } from 'node:path';
import { flushDirectory } from '@clortho/base';

/** Errors of a directory that may not be read, or cannot be flushed: whoever makes registers has made nothing in it. */
const FOREIGN: ReadonlySet<unknown> = new Set(['EACCES', 'EPERM', 'EINVAL', 'EROFS']);

/** Flushes a directory and all above it: whoever made them may have died before that. */
export async function flushDirectories(
  directory: string,
  flush: (directory: string) => Promise<void> = flushDirectory,
): Promise<void> {
  await flush(directory);
  for (let path = directory; path !== dirname(path);) {
    path = dirname(path);
    await flush(path).catch((error: { readonly code?: unknown }) => {
      if (!FOREIGN.has(error.code)) throw error;
    });
  }
}
