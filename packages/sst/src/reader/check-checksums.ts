/** Whether the bytes of a file are those that were written, at the speed of the checksum: nothing but the index is decoded. */
import type { Steps } from '@clortho/base';
import { decodeBlockIndex } from '../block-index/decode-block-index.ts';
import { decodeFooter, FOOTER_BYTES } from '../file/footer.ts';
import { type BlockOrigin, checkStoredBlock, decodeStoredBlock } from '../file/stored-block.ts';
import { BLOCK_BYTES_MAX } from '../limits.ts';
import { checkSize } from './tail.ts';

/**
 * Checks every checksum of a whole file, a block in each step; together they cover every byte. `Sst.verify` looks at the rows as well. `name` is
 * how errors call the file.
 *
 * @throws {ClorthoError} `CLORTHO_CORRUPT`, `CLORTHO_UNSUPPORTED`.
 */
export function* checkChecksums(bytes: Uint8Array, name = 'sst'): Steps<void> {
  checkSize(bytes.length, name);
  const footer = decodeFooter(bytes.subarray(-FOOTER_BYTES), bytes.length, name, BLOCK_BYTES_MAX);
  const origin: BlockOrigin = { salt: footer.salt, name, maxBlockBytes: BLOCK_BYTES_MAX };
  const indexAt = footer.dataBytes + footer.partitionBytes;
  let offset = indexAt + footer.index.stored;
  const section = decodeStoredBlock(bytes.subarray(indexAt, offset), footer.index.raw, indexAt, origin);
  const partitions = bytes.subarray(footer.dataBytes, indexAt);
  const index = decodeBlockIndex(section, partitions, footer, origin, undefined);
  for (const { stored } of [footer.filter, footer.rangeDeletes, footer.properties]) {
    yield;
    if (stored > 0) checkStoredBlock(bytes.subarray(offset, offset + stored), offset, origin);
    offset += stored;
  }
  for (let ordinal = 0; ordinal < index.blocks; ordinal += 1) {
    yield;
    const start = index.offsetAt(ordinal);
    checkStoredBlock(bytes.subarray(start, index.endAt(ordinal)), start, origin);
  }
}
