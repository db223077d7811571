/** Open files without a store, for entries that bring their `content` along. */
import { systemClock } from '@clortho/base';
import { memoryObjectStore } from '@clortho/object-store';
import { StoredFiles } from '../../src/view/stored-files.ts';
import { Tables } from '../../src/view/tables.ts';

/** Returns an empty set with these budgets. */
export function newTables(cacheBytes: number, tableBytes: number): Tables {
  const files = new StoredFiles({ objects: memoryObjectStore(), store: 'store' });
  return new Tables({ files, clock: systemClock, cacheBytes, tableBytes, collectors: () => [] });
}
