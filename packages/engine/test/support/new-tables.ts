/** Open files without a store, for entries that bring their `content` along. */
import { systemClock } from '@clortho/base';
import { memoryObjectStore } from '@clortho/object-store';
import { StoredFiles } from '../../src/cache/stored-files.ts';
import { Tables } from '../../src/cache/tables.ts';

/** Returns an empty set with these budgets. */
export function newTables(cacheBytes: number, tableBytes: number): Tables {
  // Nothing is read early from a store on this machine.
  const files = new StoredFiles({
    objects: { ...memoryObjectStore(), isLocal: false },
    clock: systemClock,
    store: 'store',
  });
  return new Tables({
    files,
    clock: systemClock,
    cacheBytes,
    tableBytes,
    collectors: () => [],
    isLog: () => false,
  });
}
