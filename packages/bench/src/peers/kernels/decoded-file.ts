/** The best that sorted files can be for a reader: all rows in one, and all its blocks decoded, in an array. */
import { concatBytes } from '@clortho/base';
import { type Block, type BlockCache, NEVER, PUT, Sst, SstWriter } from '@clortho/sst';
import type { Driver } from '../driver.ts';

/** Returns the file of the rows that a store has, and its blocks. */
export async function decodedFile(
  driver: Driver,
): Promise<{ readonly sst: Sst; readonly blocks: readonly Block[] }> {
  const writer = new SstWriter();
  await driver.scan((key, value) =>
    writer.append(key as Uint8Array, 0, key.length, 1, NEVER, PUT, value, 0, value.length),
  );
  writer.finish();
  const bytes = concatBytes(writer.take());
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
