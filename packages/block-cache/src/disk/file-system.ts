/**
 * The few calls of a file system that the disk tier makes, as an interface: tests let every one of them fail.
 *
 * A `FileHandle` of `node:fs/promises` costs more than the calls it makes, so that of Node works on descriptors.
 */

import * as fs from 'node:fs';
import { promisify } from 'node:util';
import { isError, recentPages, systemRandom } from '@clortho/base';
import { boundedFiles } from './bounded-files.ts';

/** An open file. */
export interface CacheFile {
  /** Reads into `target` from `position` on and returns how many bytes, perhaps too few; 0 at the end of the file. */
  read(target: Uint8Array, position: number): Promise<number>;
  /** Fills `target` at once if that is expected to take no waiting, and tells whether it did. Never throws. */
  peek?(target: Uint8Array, position: number): boolean;
  /** Writes `bytes` at `position` and returns how many, perhaps too few. */
  write(bytes: Uint8Array, position: number): Promise<number>;
  /** Returns under how many names the file can be found; 0 once it was removed. */
  links(): Promise<number>;
  close(): Promise<void>;
}

/** How files are found. Errors carry the `code` of the system, such as `ENOSPC`. */
export interface CacheFileSystem {
  /** Opens a file that exists for reading (`r`) or both (`r+`), or makes one (`wx`). */
  open(path: string, flags: 'r' | 'r+' | 'wx'): Promise<CacheFile>;
  /** Makes a directory and those above it; one that exists is no error. */
  makeDirectory(path: string): Promise<void>;
  /** Returns the names in a directory. */
  list(path: string): Promise<readonly string[]>;
  /** Gives a file a second name; fails with `EEXIST` if that is taken. */
  link(path: string, name: string): Promise<void>;
  remove(path: string): Promise<void>;
}

const open = promisify(fs.open);
const write = promisify(fs.write);
const stat = promisify(fs.fstat);
const close = promisify(fs.close);

/** Or a pipe in the place of the file would keep a thread waiting, and the process from ending. */
const READ_ONLY = fs.constants.O_RDONLY | (fs.constants.O_NONBLOCK ?? 0);

/** The file system of the machine. All caches of the process share its threads, and so the bound. */
export const systemFiles: CacheFileSystem = boundedFiles({
  async open(path, flags) {
    const descriptor = await open(path, flags === 'r' ? READ_ONLY : flags);
    const file = { descriptor, id: systemRandom.uint32() | 0 };
    return {
      read: (target, position) =>
        new Promise((resolve, reject) => {
          fs.read(descriptor, target, 0, target.length, position, (error, bytes) => {
            if (error) return reject(error);
            recentPages.note(file, position, bytes);
            return resolve(bytes);
          });
        }),
      peek: (target, position) =>
        recentPages.has(file, position, target.length) && recentPages.read(file, position, target),
      write: async (bytes, position) =>
        (await write(descriptor, bytes, 0, bytes.length, position)).bytesWritten,
      links: async () => (await stat(descriptor)).nlink,
      close: () => close(descriptor),
    };
  },
  async makeDirectory(path) {
    await fs.promises.mkdir(path, { recursive: true });
  },
  list: (path) => fs.promises.readdir(path),
  link: (path, name) => fs.promises.link(path, name),
  remove: (path) => fs.promises.unlink(path),
});

/** Tells whether `error` is one of these errors of the system. */
export function isSystemError(error: unknown, ...codes: readonly string[]): boolean {
  return isError(error) && 'code' in error && codes.includes(error.code as string);
}
