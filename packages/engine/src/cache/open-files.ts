/** The files that are open, within `tableBytes`. They come from `openings.ts` and `written-files.ts`. */
import { type BlockCache, type BlockCacheStats, blockCache } from '@clortho/block-cache';
import type { FileEntry } from '@clortho/manifest';
import type { FileNumbers } from './file-numbers.ts';
import type { OpenFile } from './open-file.ts';

/** See the module. */
export class OpenFiles {
  /** By their numbers. */
  readonly cache: BlockCache<OpenFile>;
  readonly #numbers: FileNumbers;

  /** None is open yet. */
  constructor(tableBytes: number, numbers: FileNumbers) {
    this.cache = blockCache<OpenFile>({ bytesMax: tableBytes, weigh: ({ weight }) => weight });
    this.#numbers = numbers;
  }

  /** The counters as of this call. */
  get stats(): BlockCacheStats {
    return this.cache.stats();
  }

  /** Tells whether a file is open, which is no use of it. */
  has({ id }: FileEntry): boolean {
    const number = this.#numbers.get(id);
    return number !== undefined && this.cache.has(number);
  }

  /** Returns the file if it is open. That it is not does not count as a miss: whoever needs it asks again. */
  find({ id }: Pick<FileEntry, 'id'>): OpenFile | undefined {
    const number = this.#numbers.get(id);
    return number === undefined ? undefined : this.use(number, true);
  }

  /** The same by its number. */
  use(number: number, willAskAgain: boolean): OpenFile | undefined {
    const file = this.cache.get(number, willAskAgain);
    if (file?.isPassing === true) this.cache.discount(number);
    return file;
  }

  /** Ends the probation of a file, if it is open. */
  protect({ id }: FileEntry): void {
    const number = this.#numbers.get(id);
    if (number !== undefined) this.cache.protect(number);
  }

  /** Lets go of the file that has had this number. Returns it if it is yet to be freed. */
  forget(number: number): OpenFile | undefined {
    const file = this.cache.has(number) ? this.cache.get(number) : undefined;
    this.cache.delete(number);
    return file?.forget() === true ? file : undefined;
  }
}
