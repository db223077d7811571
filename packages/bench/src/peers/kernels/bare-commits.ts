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
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Driver, Key, Opening, Row } from '../driver.ts';
import { groupedPuts } from '../grouped-puts.ts';

const HEAD = 'head';
const HEAD_BYTES = 2048;
const ROW_BYTES = KEY_BYTES + VALUE_BYTES;
const ROWS_FIRST = 2 ** 20;
/** A scan gives others their turn after so long, as Clortho does, and looks at the clock after so many rows. */
const TURN_MS = 1;
const ROWS_PER_LOOK = 256;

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
  const rows = new Rows();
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
    keys: 'bytes',
    write,
    put: groupedPuts(write),
    get: (key) => rows.get(key),
    getMany: (keys) => keys.map((key) => rows.get(key)),
    async scan(visit) {
      let turned = performance.now();
      let visited = 0;
      for await (const { key, value } of new Scan(rows)) {
        visit(key, value);
        visited += 1;
        if (visited % ROWS_PER_LOOK !== 0 || performance.now() - turned < TURN_MS) continue;
        await new Promise((resolve) => setImmediate(resolve));
        turned = performance.now();
      }
    },
    scanFrom: () => Promise.reject(new Error('only points are read')),
    async close() {
      await files.close();
      await objects.close();
      await registers.close();
    },
  };
}

const backToBack: Files = {
  encode: (rows) => concatBytes(rows.flatMap(({ key, value }) => [key as Uint8Array, value])),
  visit(bytes, visit) {
    for (let start = 0; start < bytes.length; start += ROW_BYTES) {
      const valueStart = start + KEY_BYTES;
      visit(bytes.subarray(start, valueStart), bytes.subarray(valueStart, start + ROW_BYTES));
    }
  },
  committed: () => undefined,
  close: async () => undefined,
};

/** Rows in one piece of memory, so that no garbage collection has to look at them. */
class Rows {
  #bytes = new Uint8Array(ROWS_FIRST * ROW_BYTES);

  set(key: Key, value: Uint8Array): void {
    const start = startOf(key);
    if (start + ROW_BYTES > this.#bytes.length) {
      const larger = new Uint8Array(2 * start + 2 * ROW_BYTES);
      larger.set(this.#bytes);
      this.#bytes = larger;
    }
    this.#bytes.set(key as Uint8Array, start);
    this.#bytes.set(value, start + KEY_BYTES);
  }

  /** A row that was never written has no key. */
  get(key: Key): Uint8Array | undefined {
    const start = startOf(key);
    if (!(this.#bytes[start] as number)) return undefined;
    return this.#bytes.subarray(start + KEY_BYTES, start + ROW_BYTES);
  }

  /** Returns the row in a place; `undefined` behind the last one. */
  at(place: number): { readonly key: Uint8Array; readonly value: Uint8Array } | undefined {
    const start = place * ROW_BYTES;
    if (!this.#bytes[start]) return undefined;
    const valueStart = start + KEY_BYTES;
    return {
      key: this.#bytes.subarray(start, valueStart),
      value: this.#bytes.subarray(valueStart, start + ROW_BYTES),
    };
  }
}

/** Rows one by one, without gaps: a promise, a row and two views each, as whoever iterates over a store has them. */
class Scan implements AsyncIterableIterator<Row, undefined> {
  readonly #rows: Rows;
  #next = 0;

  constructor(rows: Rows) {
    this.#rows = rows;
  }

  next(): Promise<IteratorResult<Row, undefined>> {
    const value = this.#rows.at(this.#next++);
    return Promise.resolve(value === undefined ? { value, done: true } : { value, done: false });
  }

  [Symbol.asyncIterator](): this {
    return this;
  }
}

/** Keys end in the number of the row. */
function startOf(key: Key): number {
  let number = 0;
  for (let at = 4; at < KEY_BYTES; at += 1) number = number * 10 + ((key as Uint8Array)[at] as number) - 48;
  return number * ROW_BYTES;
}
