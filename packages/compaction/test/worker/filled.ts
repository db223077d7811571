import { encodeUtf8 } from '@clortho/base';
import { type MergeJob, manualStrategy } from '@clortho/compaction';
import { MERGE, PUT, type RowKind } from '@clortho/sst';
import { FileStore } from '../file-store.ts';

/** Returns a merge of 200 keys that goes to a worker, and its files. */
export function filled(): { store: FileStore; job: MergeJob } {
  const store = new FileStore();
  for (const timestamp of [1, 2, 3]) {
    const rows = Array.from({ length: 200 }, (_, index) => ({
      key: encodeUtf8(`key-${String(index).padStart(5, '0')}`),
      timestamp,
      kind: timestamp === 1 ? (PUT as RowKind) : MERGE,
      value: encodeUtf8(`${timestamp}`),
    }));
    store.commit(timestamp, rows);
  }
  const plan = manualStrategy()({ files: store.files, horizon: 3, pins: [], upper: 3 });
  if (plan.kind !== 'merge') throw new Error('expected a merge');
  return { store, job: { plan, operator: 'append', targetFileBytes: 2000, readAheadBytes: 4096 } };
}
