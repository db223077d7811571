/** LMDB stays with the file that it has opened: one that was deleted would take commits that nobody finds again. */
import { statSync } from 'node:fs';
import { ClorthoError } from '@clortho/base';

/** Returns a function that throws `CLORTHO_CORRUPT` unless the file at `path` is the one that is there now. */
export function sameFileCheck(path: string): () => void {
  const first = identityOf(path);
  return () => {
    if (identityOf(path) === first) return;
    throw new ClorthoError(
      'CLORTHO_CORRUPT',
      `the registers were deleted, moved or replaced; close every store on them before opening one again: file=${path}`,
    );
  };
}

function identityOf(path: string): string {
  try {
    const { dev, ino } = statSync(path, { bigint: true });
    return `${dev}:${ino}`;
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return 'none';
    throw new ClorthoError('CLORTHO_UNAVAILABLE', `cannot find registers: file=${path} reason=${code}`, {
      cause,
    });
  }
}
