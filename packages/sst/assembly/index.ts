/** What the module exports: `pnpm wasm` compiles it to `src/assembly/module.ts`. */

export { facts } from './block';
export { shortenMessage } from './crc';
export { addToFilter } from './hashes';
export { compress, decompress, decompressSome, lastFrom, lastTo } from './lz4';
export {
  begin,
  enter,
  finishLane,
  keyAt,
  keyLengthAt,
  roomForBlock,
  roomForBytes,
  rowsLeft,
  run,
  stoppedStream,
  timestampAt,
  winner,
} from './merge';
export { beginRangeDeletes } from './range-deletes';
export { beginRetention } from './retention';
export { beginSlices, encodeSlices } from './slices';
export { sortWindows } from './sort';
export { beginFile, beginStreams, endFile, roomForFence } from './streams';
