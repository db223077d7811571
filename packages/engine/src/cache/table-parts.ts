/** What `openings.ts` and `written-files.ts` work on. */
import type { Clock } from '@clortho/base';
import type { CachedBlocks } from './cached-blocks.ts';
import type { FileNumbers } from './file-numbers.ts';
import type { FileReaders, FileReadersContext } from './file-readers.ts';
import type { OpenFiles } from './open-files.ts';

/** What tables need from the store. */
export interface TablesContext extends FileReadersContext {
  readonly clock: Clock;
  /** For blocks and rows together. */
  readonly cacheBytes: number;
  readonly tableBytes: number;
  /** Tells whether a family is a log. */
  isLog(family: number): boolean;
}

/** See the module. */
export interface TableParts extends TablesContext {
  readonly numbers: FileNumbers;
  readonly blocks: CachedBlocks;
  readonly openFiles: OpenFiles;
  readonly readers: FileReaders;
}
