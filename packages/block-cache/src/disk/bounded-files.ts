/**
 * A file system with few calls under way at once. Each holds a thread for as long as the disk takes, and a process has four
 * for everything: a disk that hangs must leave some to those who go round it.
 *
 * Invariants:
 * - At most `CALLS_MAX` calls are under way; the others wait in order of arrival.
 */
import { limiter } from '@clortho/base';
import type { CacheFile, CacheFileSystem } from './file-system.ts';

const CALLS_MAX = 3;

/** Returns `files`, bounded together with all that is opened from them. */
export function boundedFiles(files: CacheFileSystem): CacheFileSystem {
  const { run } = limiter(CALLS_MAX);
  const bounded = (file: CacheFile): CacheFile => ({
    read: (target, position) => run(() => file.read(target, position)),
    peek: (target, position) => file.peek?.(target, position) === true,
    write: (bytes, position) => run(() => file.write(bytes, position)),
    links: () => run(() => file.links()),
    close: () => run(() => file.close()),
  });
  return {
    open: async (path, flags) => bounded(await run(() => files.open(path, flags))),
    makeDirectory: (path) => run(() => files.makeDirectory(path)),
    list: (path) => run(() => files.list(path)),
    link: (path, name) => run(() => files.link(path, name)),
    remove: (path) => run(() => files.remove(path)),
  };
}
