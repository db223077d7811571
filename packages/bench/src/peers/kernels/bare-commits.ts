/**
 * The commit protocol and no store behind it: writes that wait are one swap of a register, and their rows lie in one piece of memory, each
 * at the place that its key names. Nothing is sorted, merged or looked up: no store that commits like this can exceed it on a machine.
 *
 *     a group that fits into a register   file ────────────► head       which holds no other file, and forgets it with the next
 *     any other, and all while loading    file ─► object ──► head
 */
import { concatBytes, Rounds } from '@clortho/base';
import { fileObjectStore, type ObjectStore } from '@clortho/object-store';
import { lmdbRegisterStore, REGISTER_BYTES_MAX } from '@clortho/registers';
import type { Driver, Opening, Row } from '../driver.ts';
import { groupedPuts } from '../grouped-puts.ts';
import { PlacedRows, readsOf, visitRows } from './placed-rows.ts';

const HEAD = 'head';
const HEAD_BYTES = 2048;

/** What becomes of the rows of a group on their way into an object. */
export interface Files {
  encode(rows: readonly Row[]): Uint8Array;
  /** Visits the rows of an object. */
  visit(bytes: Uint8Array, visit: (key: Uint8Array, value: Uint8Array) => void): void;
  /** Hears of an object that was committed. */
  committed(bytes: Uint8Array): void;
  close(): Promise<void>;
}

/** A write that is not committed yet. */
interface Waiting {
  readonly rows: readonly Row[];
  readonly resolve: () => void;
}

/** Opens it with what was loaded. */
export function openBareCommits(opening: Opening): Promise<Driver> {
  return openCommits(opening, () => backToBack);
}

/** Opens the commit protocol over files of some kind. */
export async function openCommits(
  { folder, durable }: Opening,
  filesIn: (objects: ObjectStore) => Files,
): Promise<Driver> {
  const objects = fileObjectStore(folder, { create: true });
  const registers = await lmdbRegisterStore(folder, { create: true });
  const files = filesIn(objects);
  const rows = new PlacedRows();
  for await (const { key } of objects.list('rows/'))
    files.visit(await objects.get(key), (row, value) => rows.set(row, value));
  const head = new Uint8Array(HEAD_BYTES);
  const [found] = await registers.read([HEAD]);
  let version = found?.version ?? 0;
  let next = version;
  let waiting: Waiting[] = [];
  let swapping: Promise<void> = Promise.resolve();
  const swap = async (
    group: readonly Waiting[],
    written: readonly Row[],
    bytes: Uint8Array,
    value: Uint8Array,
  ): Promise<void> => {
    await registers.compareAndSwap([{ key: HEAD, expect: version, value }]);
    version += 1;
    for (const row of written) rows.set(row.key, row.value);
    files.committed(bytes);
    for (const { resolve } of group) resolve();
  };
  // The next object is made and put while the one before is committed.
  const rounds = new Rounds(
    () => waiting.length > 0,
    async () => {
      const group = waiting;
      waiting = [];
      const written = group.flatMap((one) => one.rows);
      const bytes = files.encode(written);
      const isInHead = durable && bytes.length <= REGISTER_BYTES_MAX;
      const name = `rows/${String(next++).padStart(9, '0')}`;
      await Promise.all([swapping, isInHead || objects.put(name, bytes)]);
      swapping = swap(group, written, bytes, isInHead ? bytes : head);
    },
  );
  const write = (written: readonly Row[]): Promise<void> =>
    new Promise((resolve) => {
      waiting.push({ rows: written, resolve });
      rounds.wake();
    });
  return {
    ...readsOf(rows),
    write,
    put: groupedPuts(write),
    async close() {
      await files.close();
      await objects.close();
      await registers.close();
    },
  };
}

const backToBack: Files = {
  encode: (rows) => concatBytes(rows.flatMap(({ key, value }) => [key as Uint8Array, value])),
  visit: visitRows,
  committed: () => undefined,
  close: async () => undefined,
};
