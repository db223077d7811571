/** The best that sorted files can be for a reader: all their blocks decoded, in an array. */
import { concatBytes } from '@clortho/base';
import { type Block, type BlockCache, NEVER, PUT, Sst, SstWriter } from '@clortho/sst';
import type { Driver } from '../driver.ts';

/** A file and its blocks. */
export interface DecodedFile {
  readonly sst: Sst;
  readonly blocks: readonly Block[];
}

/** Returns all rows that a store has as one file. */
export async function decodedFile(driver: Driver): Promise<DecodedFile> {
  const writer = new SstWriter();
  await driver.scan((key, value) =>
    writer.append(key as Uint8Array, 0, key.length, 1, NEVER, PUT, value, 0, value.length),
  );
  writer.finish();
  return decode(concatBytes(writer.take()));
}

/** Returns the file that has these bytes. */
export function decode(bytes: Uint8Array): DecodedFile {
  const blocks: Block[] = [];
  const cache: BlockCache = {
    get: (ordinal) => blocks[ordinal],
    has: (ordinal) => ordinal < blocks.length,
    load: (_, load) => load(),
    set(ordinal, block) {
      blocks[ordinal] = block;
    },
  };
  const sst = Sst.openBytes(bytes, { cache: { cache, file: 0 } });
  sst.warm(bytes);
  return { sst, blocks };
}
