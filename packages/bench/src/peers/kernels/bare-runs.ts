/**
 * The least of a store that writes large batches as Clortho does, and keeps its promise of twelve runs: rows are copied into columns,
 * sorted, and encoded in WebAssembly; a thread merges the newest runs as late as it can. There is no engine, manifest or base, a merge
 * takes no swap, and all runs stay in memory.
 *
 *     batches ──► columns ──► SST ──► object, unless the head has room ──► room for a run? ──► head
 *
 * Invariants:
 * - No more than twelve runs are committed at any moment, but for those that were found when it was opened.
 * - A file without an object stays in the head until it is merged: what was acknowledged is on the disk.
 * - Rows have the sizes of the benchmark's.
 */
import { concatBytes, equalSlices, Rounds } from '@clortho/base';
import { compactionPool } from '@clortho/compaction';
import { fileObjectStore, type ObjectStore } from '@clortho/object-store';
import { lmdbRegisterStore, REGISTER_BYTES_MAX } from '@clortho/registers';
import { BlockEncoder, PUT, Sst, SstWriter, sortKeySlices } from '@clortho/sst';
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Driver, Key, Opening, Row, Value } from '../driver.ts';
import { groupedPuts } from '../grouped-puts.ts';
import { mergeFiles, type SortedFile, sortedFile } from './sorted-file.ts';

const HEAD = 'head';
const HEAD_BYTES = 2048;
/** As in Clortho: every swap writes all of them again. */
const CARRIED_BYTES_MAX = REGISTER_BYTES_MAX / 2;
const ROW_BYTES = KEY_BYTES + VALUE_BYTES;
const BLOCKS = { blockBytes: 32 * 1024, codec: 'lz4' } as const;
const GROUP_ROWS_MAX = 16_384;
const RUNS_MAX = 12;
/** Merges begin at so many runs, take so many at least, and are so many at a time. */
const RUNS_DUE = 10;
const FAN_IN_MIN = 4;
const MERGES_MAX = 2;

/** It takes rows that lie back to back as well. */
export interface BareRuns extends Driver {
  writeBytes(bytes: Uint8Array): Promise<void>;
}

/** Opens it with what was loaded. */
export async function openBareRuns({ folder, durable }: Opening): Promise<BareRuns> {
  const objects = fileObjectStore(folder, { create: true });
  const registers = await lmdbRegisterStore(folder, { create: true });
  const loaded: Uint8Array[] = [];
  for await (const { key } of objects.list('rows/')) loaded.push(await objects.get(key));
  const runs = new Runs(objects);
  const columns = new Columns();
  const head = new Uint8Array(HEAD_BYTES);
  let version = (await registers.read([HEAD]))[0]?.version ?? 0;
  let waiting: (() => void)[] = [];
  const inHead = new WeakSet<SortedFile>();
  const carried = (): Uint8Array[] => runs.files.filter((file) => inHead.has(file)).map(({ bytes }) => bytes);
  const rounds = new Rounds(
    () => waiting.length > 0,
    async () => {
      const group = waiting;
      waiting = [];
      const file = columns.take(version + 1);
      const headBytes = carried().reduce((sum, { length }) => sum + length, file.bytes.length);
      const isInHead = durable && headBytes <= CARRIED_BYTES_MAX;
      if (isInHead) inHead.add(file);
      else await objects.put(`rows/${String(version).padStart(9, '0')}`, file.bytes);
      await runs.room();
      const parts = isInHead ? [...carried(), file.bytes] : carried();
      const value = parts.length === 0 ? head : concatBytes(parts);
      await registers.compareAndSwap([{ key: HEAD, expect: version, value }]);
      version += 1;
      runs.add(file);
      for (const resolve of group) resolve();
    },
  );
  const committed = (): Promise<void> => {
    // Behind all who were told of the last commit.
    if (waiting.length === 0) setImmediate(() => rounds.wake());
    return new Promise((resolve) => waiting.push(resolve));
  };
  const write = (rows: readonly Row[]): Promise<void> => {
    columns.add(rows);
    return committed();
  };
  const opened = new WeakMap<Uint8Array, Sst>();
  const get = async (key: Key): Promise<Value> => {
    for (const bytes of [...loaded, ...runs.files.map((file) => file.bytes)].reverse()) {
      const sst = opened.get(bytes) ?? Sst.openBytes(bytes, { timestamp: 1 });
      opened.set(bytes, sst);
      const row = await sst.get(key as Uint8Array);
      if (row !== undefined) return row.value;
    }
    return undefined;
  };
  const onlyPoints = (): Promise<never> => Promise.reject(new Error('only points are read'));
  return {
    keys: 'bytes',
    write,
    writeBytes(bytes) {
      columns.addBytes(bytes);
      return committed();
    },
    put: groupedPuts(write),
    get,
    getMany: (keys) => Promise.all(keys.map(get)),
    scan: onlyPoints,
    scanFrom: onlyPoints,
    async close() {
      await runs.close();
      await objects.close();
      await registers.close();
    },
  };
}

/** The rows of the next commit, back to back. */
class Columns {
  readonly #bytes = new Uint8Array(GROUP_ROWS_MAX * ROW_BYTES);
  readonly #keyStarts = Uint32Array.from({ length: GROUP_ROWS_MAX }, (_, row) => row * ROW_BYTES);
  readonly #keyEnds = this.#keyStarts.map((start) => start + KEY_BYTES);
  readonly #valueEnds = this.#keyStarts.map((start) => start + ROW_BYTES);
  readonly #kinds = new Uint8Array(GROUP_ROWS_MAX).fill(PUT);
  #count = 0;

  add(rows: readonly Row[]): void {
    for (const { key, value } of rows) {
      this.#bytes.set(key as Uint8Array, this.#count * ROW_BYTES);
      this.#bytes.set(value, this.#count * ROW_BYTES + KEY_BYTES);
      this.#count += 1;
    }
  }

  addBytes(bytes: Uint8Array): void {
    this.#bytes.set(bytes, this.#count * ROW_BYTES);
    this.#count += bytes.length / ROW_BYTES;
  }

  /** Returns their file, and begins anew. */
  take(run: number): SortedFile {
    const count = this.#count;
    this.#count = 0;
    const bytes = this.#bytes.subarray(0, count * ROW_BYTES);
    const keyStarts = this.#keyStarts.subarray(0, count);
    const keyEnds = this.#keyEnds.subarray(0, count);
    const valueEnds = this.#valueEnds.subarray(0, count);
    const ties = new Uint8Array(count);
    const order = this.#lastOfEachKey(sortKeySlices(bytes, keyStarts, keyEnds, ties), ties);
    const encoder = BlockEncoder.begin({ bytes, keyStarts, keyEnds, valueEnds }, BLOCKS) as BlockEncoder;
    const writer = new SstWriter({ ...BLOCKS, timestamps: 'absent', expectedBytes: bytes.length });
    for (const block of encoder.blocks(order, this.#kinds.subarray(0, order.length)))
      writer.appendBlock(block);
    encoder.release();
    const summary = writer.finish();
    const file = sortedFile(writer.take(), summary, 0, run);
    return { ...file, facts: { ...file.facts, uniform: true, minTimestamp: run, maxTimestamp: run } };
  }

  /** The order is stable. */
  #lastOfEachKey(order: Uint32Array, ties: Uint8Array): Uint32Array {
    const bytes = this.#bytes;
    let kept = 0;
    for (let place = 0; place < order.length; place += 1) {
      const start = (order[place] as number) * ROW_BYTES;
      const next = (order[place + 1] ?? 0) * ROW_BYTES;
      const isOverwritten =
        ties[place + 1] === 1 && equalSlices(bytes, start, start + KEY_BYTES, bytes, next, next + KEY_BYTES);
      if (!isOverwritten) order[kept++] = order[place] as number;
    }
    return order.subarray(0, kept);
  }
}

/** What was committed, and its merges. */
class Runs {
  /** The oldest first. */
  readonly files: SortedFile[] = [];
  readonly #objects: ObjectStore;
  readonly #pool = compactionPool({ mergesPerThread: MERGES_MAX });
  readonly #merges = new Map<readonly SortedFile[], Promise<void>>();
  #isClosed = false;

  constructor(objects: ObjectStore) {
    this.#objects = objects;
  }

  /** Waits until one more may be added. */
  async room(): Promise<void> {
    while (this.files.length >= RUNS_MAX) await Promise.race(this.#merges.values());
  }

  add(file: SortedFile): void {
    this.files.push(file);
    this.#mergeDue();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#merges.values());
    await this.#pool.close();
  }

  /** Takes the newest runs of the lowest level, and those of the next as long as they are too few. */
  #mergeDue(): void {
    const { files } = this;
    const busy = [...this.#merges.keys()].flat();
    const left = files.length - busy.length + this.#merges.size;
    if (this.#isClosed || left < RUNS_DUE || this.#merges.size >= MERGES_MAX) return;
    const free = files.slice(files.findLastIndex((file) => busy.includes(file)) + 1);
    const level = free.at(-FAN_IN_MIN)?.facts.level;
    if (level === undefined) return;
    const inputs = free.slice(free.findLastIndex(({ facts }) => facts.level > level) + 1);
    this.#merges.set(inputs, this.#merge(inputs));
  }

  async #merge(inputs: readonly SortedFile[]): Promise<void> {
    const output = await mergeFiles(this.#pool, this.#objects, inputs);
    this.files.splice(this.files.indexOf(inputs[0] as SortedFile), inputs.length, output);
    this.#merges.delete(inputs);
    this.#mergeDue();
  }
}
