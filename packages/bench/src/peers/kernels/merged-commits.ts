/**
 * The commit protocol with the least that sorted files need beside it: rows are sorted into an SST for each group, and whenever six files
 * of an age are there, a worker thread merges them into one. Reads still look into one piece of memory: there are no caches, no lookups and
 * no manifest. It encodes row by row: large batches are bounded by `bare-runs.ts`.
 */
import { Rounds } from '@clortho/base';
import { type CompactionPool, compactionPool } from '@clortho/compaction';
import type { ObjectStore } from '@clortho/object-store';
import { END, NEVER, PUT, Sst, SstWriter, sortKeys } from '@clortho/sst';
import { KEY_BYTES, VALUE_BYTES } from '../../workload/rows.ts';
import type { Driver, Opening, Row } from '../driver.ts';
import { type Files, openCommits } from './bare-commits.ts';
import { mergeFiles, type SortedFile, sortedFile } from './sorted-file.ts';

/** So many files of an age are merged into one. */
const FAN_IN = 6;
const ROW_BYTES = KEY_BYTES + VALUE_BYTES;

/** Hears of a file when it takes effect: a run, from 1 on, in place of those that it was merged from. */
type OnFile = (bytes: Uint8Array, run: number, merged: readonly number[]) => void;

/** Opens it with what was loaded. */
export function openMergedCommits(opening: Opening, onFile?: OnFile): Promise<Driver> {
  return openCommits(opening, (objects) => new MergedFiles(objects, onFile));
}

class MergedFiles implements Files {
  readonly #objects: ObjectStore;
  readonly #onFile: OnFile | undefined;
  readonly #pool: CompactionPool = compactionPool();
  /** By how often they were merged, oldest first. */
  readonly #levels: SortedFile[][] = [];
  /** Files on their way to their commit. */
  readonly #waiting = new Map<Uint8Array, SortedFile>();
  #number = 0;
  readonly #merges = new Rounds(
    () => !this.#isClosed && this.#dueLevel() >= 0,
    () => this.#mergeDue(),
  );
  #isClosed = false;

  constructor(objects: ObjectStore, onFile: OnFile | undefined) {
    this.#objects = objects;
    this.#onFile = onFile;
  }

  encode(rows: readonly Row[]): Uint8Array {
    const keys = rows.map(({ key }) => key as Uint8Array);
    const writer = new SstWriter({ expectedBytes: 2 * rows.length * ROW_BYTES });
    const timestamp = (this.#number += 1);
    const order = sortKeys(keys);
    for (const [at, place] of order.entries()) {
      const { key, value } = rows[place] as { key: Uint8Array; value: Uint8Array };
      const next = order[at + 1];
      // Of rows with one key the last one counts.
      if (next !== undefined && Buffer.compare(keys[next] as Uint8Array, key) === 0) continue;
      writer.append(key, 0, key.length, timestamp, NEVER, PUT, value, 0, value.length);
    }
    const summary = writer.finish();
    const file = sortedFile(writer.take(), summary, 0, timestamp);
    this.#waiting.set(file.bytes, file);
    return file.bytes;
  }

  visit(bytes: Uint8Array, visit: (key: Uint8Array, value: Uint8Array) => void): void {
    const cursor = Sst.openBytes(bytes).cursor();
    for (let step = cursor.seekFirst(); step !== END; step = cursor.next()) {
      const { keyBytes, keyStart, keyEnd, valueBytes, valueStart, valueEnd } = cursor;
      visit(keyBytes.subarray(keyStart, keyEnd), valueBytes.subarray(valueStart, valueEnd));
    }
  }

  committed(bytes: Uint8Array): void {
    const file = this.#waiting.get(bytes);
    this.#waiting.delete(bytes);
    if (file !== undefined) this.#add(file, []);
    this.#merges.wake();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.#merges.rest();
    await this.#pool.close();
  }

  #add(file: SortedFile, merged: readonly SortedFile[]): void {
    const { level, run } = file.facts;
    this.#onFile?.(
      file.bytes,
      run,
      merged.map(({ facts }) => facts.run),
    );
    const files = this.#levels[level];
    if (files === undefined) this.#levels[level] = [file];
    else files.push(file);
  }

  /** Returns the youngest age of which there are enough files, or -1. */
  #dueLevel(): number {
    return this.#levels.findIndex((files) => files.length >= FAN_IN);
  }

  async #mergeDue(): Promise<void> {
    const inputs = (this.#levels[this.#dueLevel()] as SortedFile[]).splice(0, FAN_IN);
    this.#add(await mergeFiles(this.#pool, this.#objects, inputs), inputs);
  }
}
