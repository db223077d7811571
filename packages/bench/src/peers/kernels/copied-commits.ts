/**
 * The commit protocol with the least that it can ask of the event loop: a batch is copied when it comes, into memory that is used again.
 * Nothing else is done with its rows, and nothing is left to collect of them. It bounds latencies and stretches beside writes.
 *
 *     batches ──► one of two buffers ──► object ──► head
 *
 * Invariants:
 * - Rows are read from when they come, before they are durable.
 */
import { Rounds } from '@clortho/base';
import { fileObjectStore } from '@clortho/object-store';
import { lmdbRegisterStore } from '@clortho/registers';
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Driver, Opening, Row } from '../driver.ts';
import { groupedPuts } from '../grouped-puts.ts';
import { PlacedRows, readsOf, visitRows } from './placed-rows.ts';

const HEAD = 'head';
const HEAD_BYTES = 2048;
const GROUP_BYTES_MAX = 16_384 * (KEY_BYTES + VALUE_BYTES);

/** Where groups go. */
export interface Groups {
  /** Resolves once rows that lie back to back, in shared memory, are durable. One call at a time. */
  commit(bytes: Uint8Array): Promise<void>;
  close(): Promise<void>;
}

/** Opens it with what was loaded. */
export async function openCopiedCommits({ folder }: Opening): Promise<Driver> {
  const objects = fileObjectStore(folder, { create: true });
  const registers = await lmdbRegisterStore(folder, { create: true });
  const head = new Uint8Array(HEAD_BYTES);
  let version = (await registers.read([HEAD]))[0]?.version ?? 0;
  return copyingTo(folder, {
    async commit(bytes) {
      await objects.put(`rows/${String(version).padStart(9, '0')}`, bytes);
      await registers.compareAndSwap([{ key: HEAD, expect: version, value: head }]);
      version += 1;
    },
    async close() {
      await objects.close();
      await registers.close();
    },
  });
}

/** Returns the rows that this kernel has left in a folder. */
export async function loadedRows(folder: string): Promise<PlacedRows> {
  const rows = new PlacedRows();
  const objects = fileObjectStore(folder, { create: true });
  for await (const { key } of objects.list('rows/'))
    visitRows(await objects.get(key), (row, value) => rows.set(row, value));
  await objects.close();
  return rows;
}

/** Returns a store with those rows, whose writes go to `groups`. */
export async function copyingTo(folder: string, groups: Groups): Promise<Driver> {
  const rows = await loadedRows(folder);
  const buffer = (): Uint8Array => new Uint8Array(new SharedArrayBuffer(GROUP_BYTES_MAX));
  let [filling, leaving] = [buffer(), buffer()];
  let end = 0;
  let waiting: (() => void)[] = [];
  const rounds = new Rounds(
    () => waiting.length > 0,
    async () => {
      const [group, bytes] = [waiting, filling.subarray(0, end)];
      [filling, leaving, end, waiting] = [leaving, filling, 0, []];
      await groups.commit(bytes);
      // Each goes on with its next batch, in a turn of its own.
      for (const resolve of group) {
        resolve();
        await new Promise(setImmediate);
      }
    },
  );
  const write = (written: readonly Row[]): Promise<void> => {
    for (const { key, value } of written) {
      rows.set(key, value);
      filling.set(key as Uint8Array, end);
      filling.set(value, end + KEY_BYTES);
      end += KEY_BYTES + VALUE_BYTES;
    }
    return new Promise((resolve) => {
      waiting.push(resolve);
      rounds.wake();
    });
  };
  return {
    ...readsOf(rows),
    write,
    put: groupedPuts(write),
    async close() {
      await rounds.rest();
      await groups.close();
    },
  };
}
