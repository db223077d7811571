/**
 * Writing a file whole or not at all, and never over another.
 *
 *     path.partial, made exclusively -> text -> fsync -> link to path -> unlink
 *
 * Invariants:
 * - Of several writers of one path, one has the partial file, and only that one writes and deletes it.
 */
import { link, lstat, open, rename, rm, unlink } from 'node:fs/promises';
import { ClorthoError, flushFile } from '@clortho/base';

/** What the name of a file ends in until the file is whole. */
const PARTIAL = '.partial';

/**
 * Calls `use` with a function that appends to the file, which gets its name when `use` has ended well.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if the file exists or another is writing it; what `use` and the file system throw.
 */
export async function writeWholeFile<T>(
  path: string,
  use: (write: (text: string) => Promise<void>) => Promise<T>,
): Promise<T> {
  const partial = `${path}${PARTIAL}`;
  const handle = await open(partial, 'wx').catch((cause: NodeJS.ErrnoException) => {
    const problem =
      cause.code === 'EEXIST'
        ? 'another export is writing this file, or was interrupted: delete it then'
        : 'the file cannot be created';
    throw new ClorthoError('CLORTHO_INVALID', `${problem}: file=${partial}`, { cause });
  });
  try {
    await checkAbsent(path);
    const result = await use(async (text) => handle.writeFile(text));
    await flushFile(handle.fd);
    await handle.close();
    await giveName(partial, path);
    return result;
  } catch (error) {
    await handle.close();
    await rm(partial, { force: true });
    throw error;
  }
}

/** A rename would replace a file that somebody made meanwhile; a link does not. */
async function giveName(partial: string, path: string): Promise<void> {
  try {
    await link(partial, path);
  } catch (error) {
    if (errnoOf(error) === 'EEXIST') throw exists(path, error);
    // File systems without links say so with many different codes.
    await checkAbsent(path);
    await rename(partial, path);
    return;
  }
  await unlink(partial).catch(() => undefined); // The file has its name; the other one is only in the way.
}

/** What cannot be looked at may be a file. */
async function checkAbsent(path: string): Promise<void> {
  try {
    await lstat(path);
  } catch (error) {
    if (errnoOf(error) === 'ENOENT') return;
    throw error;
  }
  throw exists(path);
}

function exists(path: string, cause?: unknown): ClorthoError {
  return new ClorthoError('CLORTHO_INVALID', `the file exists already: file=${path}`, { cause });
}

function errnoOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code;
}
