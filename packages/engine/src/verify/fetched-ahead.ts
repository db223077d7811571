/** The bytes of files that are verified one after the other: most are small, and would each take as long as a request does. */
import { type FileEntry, objectKey } from '@clortho/manifest';
import type { ObjectStore } from '@clortho/object-store';

/** Behind the file whose turn it is, so many are asked for at most, and so many bytes. */
const FILES_MAX = 16;
const BYTES_MAX = 16 * 1024 * 1024;

/** Returns a function that gives the bytes of one of `files` after the other, and those of the last one anew. The requests end with `signal`. */
export function fetchedAhead(
  objects: ObjectStore,
  files: readonly FileEntry[],
  signal: AbortSignal,
): (file: FileEntry) => Promise<Uint8Array> {
  const fetch = async ({ id, content }: FileEntry): Promise<Uint8Array> =>
    content ?? objects.get(objectKey(id), { signal });
  const asked: Promise<Uint8Array>[] = [];
  let turn = 0;
  return (wanted) => {
    if (wanted !== files[turn]) return fetch(wanted);
    const own = asked.shift() ?? fetch(wanted);
    turn += 1;
    let bytes = 0;
    for (const [at, file] of files.slice(turn, turn + FILES_MAX).entries()) {
      bytes += file.bytes;
      if (bytes > BYTES_MAX) break;
      asked[at] ??= fetch(file);
      // Whoever comes to it is told.
      asked[at].catch(() => undefined);
    }
    return own;
  };
}
