/**
 * The least that a store in these formats does before its first row: it reads one register, the tail of one file, and one block. There
 * is no engine, manifest, cache or filter.
 *
 *     head: the sizes of all files ──► the file that the number of the row names ──► block
 *
 * Invariants:
 * - It is loaded once, without gaps: what was written becomes files when the first row is read, or when it is closed.
 */
import { concatBytes } from '@clortho/base';
import { fileObjectStore, type ObjectStore } from '@clortho/object-store';
import { lmdbRegisterStore } from '@clortho/registers';
import { NEVER, PUT, Sst, SstWriter } from '@clortho/sst';
import type { Driver, Key, Opening, Row, Value } from '../driver.ts';
import { numberOfKey, PlacedRows } from './placed-rows.ts';

const HEAD = 'head';
/** Some 4 MiB in blocks of 32 KiB, as Clortho's files in a folder are. */
const FILE_ROWS = 65_536;
const WRITER = { blockBytes: 32 * 1024, codec: 'lz4', filter: { family: 'none' } } as const;

/** Opens it with what was loaded. */
export async function openBareReopening({ folder, durable }: Opening): Promise<Driver> {
  const objects = fileObjectStore(folder, { create: true });
  // It is not durable while it is loaded.
  const registers = await lmdbRegisterStore(folder, { create: !durable });
  let head = (await registers.read([HEAD]))[0]?.value;
  let loaded: PlacedRows | undefined;
  const write = async (rows: readonly Row[]): Promise<void> => {
    loaded ??= new PlacedRows();
    for (const { key, value } of rows) loaded.set(key, value);
  };
  const store = async (rows: PlacedRows): Promise<void> => {
    loaded = undefined;
    head = await writeFiles(rows, objects);
    await registers.compareAndSwap([{ key: HEAD, expect: 0, value: head }]);
  };
  const get = async (key: Key): Promise<Value> => {
    if (loaded !== undefined) await store(loaded);
    if (head === undefined) return undefined;
    const file = Math.floor(numberOfKey(key) / FILE_ROWS);
    const [size = 0, tailBytes] = new Uint32Array(head.slice(8 * file, 8 * file + 8).buffer);
    const source = {
      read: (offset: number, length: number) => objects.get(nameOf(file), { offset, length }),
    };
    const sst = await Sst.open(source, { size, tailBytes });
    return (await sst.get(key as Uint8Array))?.value;
  };
  const onlyPoints = (): Promise<never> => Promise.reject(new Error('only points are read'));
  return {
    keys: 'bytes',
    write,
    put: (key, value) => write([{ key, value }]),
    get,
    getMany: (keys) => Promise.all(keys.map(get)),
    scan: onlyPoints,
    scanFrom: onlyPoints,
    async close() {
      if (loaded !== undefined) await store(loaded);
      await objects.close();
      await registers.close();
    },
  };
}

/** Returns the head: of each file its size, and that of its tail. */
async function writeFiles(rows: PlacedRows, objects: ObjectStore): Promise<Uint8Array> {
  const sizes: number[] = [];
  for (let file = 0; rows.at(file * FILE_ROWS) !== undefined; file += 1) {
    const writer = new SstWriter(WRITER);
    for (let place = file * FILE_ROWS; place < (file + 1) * FILE_ROWS; place += 1) {
      const row = rows.at(place);
      if (row === undefined) break;
      writer.append(row.key, 0, row.key.length, 1, NEVER, PUT, row.value, 0, row.value.length);
    }
    const { bytes, tailBytes } = writer.finish();
    await objects.put(nameOf(file), concatBytes(writer.take()));
    sizes.push(bytes, tailBytes);
  }
  return new Uint8Array(Uint32Array.from(sizes).buffer);
}

function nameOf(file: number): string {
  return `sst/${file}`;
}
