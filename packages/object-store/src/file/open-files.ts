/**
 * Files that are read in ranges stay open for a moment: to open one takes longer than to read a block of it.
 *
 *     read ──▶ kept, and as it was? ──yes──▶ read there
 *                   └─no──▶ open ──▶ keep, if there is room ──▶ all are let go of within a second
 *
 * Invariants:
 * - A file that was deleted or replaced, by whomever, is not read because it was kept. That a directory above it was moved shows within a second, and so
 *   does to `peek` what another process did to it.
 * - A file is closed once it is neither kept nor read, and never before. So the space of a deleted one is free within a second.
 */
import { close, fstatSync, open, type Stats } from 'node:fs';
import { promisify } from 'node:util';
import { type Clock, type PagedFile, recentPages, unfilledMemory } from '@clortho/base';
import type { GetOptions } from '../object-store.ts';
import { readRange } from './file-bytes.ts';
import { isSystemError } from './file-error.ts';

/** For how long files are kept, … */
export const KEPT_MS = 1000;
/** … and how many, by all stores of a thread together. */
export const KEPT_FILES_MAX = 128;
let keptFiles = 0;

// On a thread, both: nobody may have looked up the path for long, and the last to close a deleted file waits until its space is free.
const openFile = promisify(open);
const closeFile = promisify(close);

/** Which bytes of a blob are wanted. */
export interface WantedRange {
  readonly offset: number;
  /** Returns where they end in a blob of a size. */
  endOf(size: number): number;
  /** Whether more of the blob may be asked for soon. */
  readonly isPart: boolean;
  readonly allocate?: GetOptions['allocate'];
}

/** A file, as it was when it was opened. */
interface OpenFile extends PagedFile {
  readonly path: string;
  readonly opened: Stats;
  /** Reads, and one more while it is kept. */
  users: number;
}

/** See the module. */
export class OpenFiles {
  readonly #clock: Clock;
  readonly #pathOf: (key: string) => string;
  readonly #kept = new Map<string, OpenFile>();
  readonly #closing = new Set<Promise<void>>();
  readonly #closed = new AbortController();
  #isTimed = false;

  /** Nothing is open yet; `pathOf` says where the blob of a key lies. */
  constructor(clock: Clock, pathOf: (key: string) => string) {
    this.#clock = clock;
    this.#pathOf = pathOf;
  }

  /**
   * Returns a range of a blob, in memory of its own, or of `allocate`.
   *
   * @throws as {@link readRange} does, and what `endOf` throws.
   */
  async read(key: string, range: WantedRange): Promise<Uint8Array> {
    const file = this.#useKept(key) ?? (await this.#open(key, range.isPart));
    try {
      const bytes = await readRange(file, range.offset, range.endOf(file.opened.size), range.allocate);
      if (range.isPart) recentPages.note(file, range.offset, bytes.length);
      return bytes;
    } catch (error) {
      if (this.#kept.get(key) === file) this.forget(key);
      throw error;
    } finally {
      this.#release(file);
    }
  }

  /** Returns a range at once if its file is kept, and the system is likely to have it in memory. */
  peek(
    key: string,
    offset: number,
    length: number,
    allocate: WantedRange['allocate'],
  ): Uint8Array | undefined {
    const file = this.#kept.get(key);
    if (file === undefined || offset + length > file.opened.size) return undefined;
    if (!recentPages.has(file, offset, length)) return undefined;
    const bytes = allocate?.(length) ?? new Uint8Array(unfilledMemory(length));
    return recentPages.read(file, offset, bytes) ? bytes : undefined;
  }

  /** Lets go of the file of a blob. */
  forget(key: string): void {
    const file = this.#kept.get(key);
    if (file === undefined) return;
    this.#kept.delete(key);
    keptFiles -= 1;
    this.#release(file);
  }

  /** Closes the files that nobody reads; the others when their reads end. */
  close(): Promise<void> {
    this.#closed.abort();
    return this.#closeAll();
  }

  #useKept(key: string): OpenFile | undefined {
    const file = this.#kept.get(key);
    if (file === undefined) return undefined;
    if (!isUnchanged(file)) {
      this.forget(key);
      return undefined;
    }
    file.users += 1;
    return file;
  }

  async #open(key: string, isWorthKeeping: boolean): Promise<OpenFile> {
    const path = this.#pathOf(key);
    const descriptor = await openFile(path, 'r').catch(async (error: unknown) => {
      if (!isSystemError(error, 'EMFILE', 'ENFILE')) throw error;
      await this.#closeAll();
      return openFile(path, 'r');
    });
    try {
      const opened = fstatSync(descriptor);
      // The number of a file that was deleted is given to the next.
      const id = Math.imul(opened.ino, 0x9e3779b1) ^ opened.ctimeMs;
      const file = { path, descriptor, id, opened, users: 1 };
      // One that has no name any more would never be seen to lose it.
      if (isWorthKeeping && opened.nlink > 0) this.#keep(key, file);
      return file;
    } catch (error) {
      this.#close(descriptor);
      throw error;
    }
  }

  #keep(key: string, file: OpenFile): void {
    if (this.#kept.has(key) || keptFiles >= KEPT_FILES_MAX) return;
    keptFiles += 1;
    file.users += 1;
    this.#kept.set(key, file);
    if (this.#isTimed) return;
    this.#isTimed = true;
    const end = (): Promise<void> => {
      this.#isTimed = false;
      return this.#closeAll();
    };
    this.#clock.sleep(KEPT_MS, this.#closed.signal, { background: true }).then(end, end);
  }

  async #closeAll(): Promise<void> {
    for (const key of this.#kept.keys()) this.forget(key);
    await Promise.all(this.#closing);
  }

  #release(file: OpenFile): void {
    file.users -= 1;
    if (file.users === 0) this.#close(file.descriptor);
  }

  #close(descriptor: number): void {
    const closing: Promise<void> = closeFile(descriptor)
      .catch(() => undefined) // Nothing was written to it, and the descriptor is gone all the same.
      .finally(() => this.#closing.delete(closing));
    this.#closing.add(closing);
  }
}

/** Tells whether a file still has the names and the size that it had. */
function isUnchanged({ descriptor, opened }: OpenFile): boolean {
  try {
    const { nlink, size, ctimeMs } = fstatSync(descriptor);
    return nlink === opened.nlink && size === opened.size && ctimeMs === opened.ctimeMs;
  } catch {
    return false; // Stale, on a file system of the network: its path will tell what became of it.
  }
}
