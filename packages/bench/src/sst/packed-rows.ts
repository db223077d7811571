/** Rows back to back, as a program that has them packed would hand them to a writer, and files of them. */
import { seededRandom } from '@clortho/base';
import { type Block, type BlockCache, NEVER, PUT, Sst, SstWriter, type SstWriterOptions } from '@clortho/sst';
import { KEY_BYTES, VALUE_BYTES, writeKey, writeValue } from '../workload/rows.ts';

/** What is measured with. */
export interface Setup {
  readonly seed: number;
  readonly rows: number;
  readonly rounds: number;
}

/** All keys, and all values. */
export interface PackedRows {
  readonly count: number;
  readonly keys: Uint8Array;
  readonly values: Uint8Array;
}

/** That of the first row. */
export const FIRST_TIMESTAMP = 1.7e15;

const ROWS_PER_SEND = 4096;

/** Returns the rows with the numbers from `first` on, `step` apart, that are below `rows`. */
export function packedRows({ seed, rows }: Setup, first = 0, step = 1): PackedRows {
  const random = seededRandom(seed + first);
  const count = Math.ceil((rows - first) / step);
  const keys = new Uint8Array(count * KEY_BYTES);
  const values = new Uint8Array(count * VALUE_BYTES);
  for (let row = 0; row < count; row += 1) {
    writeKey(keys, row * KEY_BYTES, first + row * step);
    writeValue(values, row * VALUE_BYTES, random);
  }
  return { count, keys, values };
}

/** Appends all rows to a writer; `send` is called now and then. */
export function appendAll(
  writer: SstWriter,
  { keys, values, count }: PackedRows,
  timestampOf = (row: number): number => FIRST_TIMESTAMP + row,
  send = (): void => undefined,
): void {
  for (let row = 0; row < count; row += 1) {
    if (row % ROWS_PER_SEND === 0) send();
    const key = row * KEY_BYTES;
    const value = row * VALUE_BYTES;
    writer.append(
      keys,
      key,
      key + KEY_BYTES,
      timestampOf(row),
      NEVER,
      PUT,
      values,
      value,
      value + VALUE_BYTES,
    );
  }
}

/** Returns the bytes of a file. */
export function fileOf(
  rows: PackedRows,
  options: SstWriterOptions,
  timestampOf?: (row: number) => number,
): Uint8Array {
  const writer = new SstWriter(options);
  appendAll(writer, rows, timestampOf);
  writer.finish();
  return new Uint8Array(Buffer.concat(writer.take()));
}

/** Returns a file with all its blocks in a cache that never forgets. */
export function openCached(rows: PackedRows, options: SstWriterOptions): Sst {
  const bytes = fileOf(rows, options);
  const blocks = new Map<number, Block>();
  const cache: BlockCache = {
    get: (key) => blocks.get(key),
    has: (key) => blocks.has(key),
    set: (key, block) => void blocks.set(key, block),
    load: (_, load) => load(),
  };
  const sst = Sst.openBytes(bytes, { cache: { cache, file: 0 } });
  sst.warm(bytes);
  return sst;
}
