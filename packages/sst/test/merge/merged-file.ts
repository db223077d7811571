/** Drives a merge of blocks to its end. */
import { concatBytes } from '@clortho/base';
import { expect } from 'vitest';
import {
  BLOCK,
  BLOCKED,
  BlockMerge,
  type BlockMergeOptions,
  END,
  MERGED,
  NEEDS,
  type Row,
  type Sst,
  SstWriter,
  type StoredBlocks,
} from '../../src/index.ts';

/** Returns the file that a merge makes of its lanes; of several versions of a key, all stay. */
export async function mergedFile(
  lanes: readonly StoredBlocks[],
  written: { readonly blockBytes: number; readonly timestamps?: 'absent' | undefined },
  options?: Partial<BlockMergeOptions>,
): Promise<Uint8Array> {
  const merge = BlockMerge.begin({
    lanes: lanes.length,
    blockBytes: written.blockBytes,
    codec: 'lz4',
    into: 'delta',
    horizon: Number.NEGATIVE_INFINITY,
    pins: [],
    ...options,
  });
  if (merge === undefined) expect.fail('this runtime has WebAssembly');
  const writer = new SstWriter(written);
  try {
    for (const [lane, blocks] of lanes.entries()) await feed(merge, lane, blocks);
    for (let stop = merge.run(); stop !== MERGED; stop = merge.run()) {
      if (stop === BLOCK) writer.appendBlock(merge.block);
      if (stop === NEEDS) await feed(merge, merge.lane, lanes[merge.lane] as StoredBlocks);
    }
  } finally {
    merge.release();
  }
  writer.finish();
  return concatBytes(writer.take());
}

async function feed(merge: BlockMerge, lane: number, blocks: StoredBlocks): Promise<void> {
  for (let step = blocks.next(); step !== END; step = blocks.next()) {
    if (step === BLOCKED) await blocks.load();
    else if (merge.enter(lane, blocks) > 0) return;
  }
  merge.finish(lane);
}

/** Returns all rows of a file, as copies. */
export function rowsOf(sst: Sst): Row[] {
  const cursor = sst.cursor();
  const rows: Row[] = [];
  for (let step = cursor.seekFirst(); step !== END; step = cursor.next()) {
    const { keyBytes, keyStart, keyEnd, valueBytes, valueStart, valueEnd } = cursor;
    const key = keyBytes.slice(keyStart, keyEnd);
    const value = valueBytes.slice(valueStart, valueEnd);
    const { timestamp, endTimestamp, kind } = cursor;
    rows.push({ key, value, timestamp, endTimestamp, kind });
  }
  return rows;
}
