/** The public names of `@clortho/sst`. */

export { ENCODED_BLOCK_BYTES_MAX, type EncodedBlock } from './assembly/block-workshop.ts';
export { Block, type RowColumns } from './block/block.ts';
export { ChosenRows } from './block/chosen-rows.ts';
export { WorkMemory } from './block/work-memory.ts';
export type { Codec, CodecName } from './codec/codec.ts';
export { codecByName, codecNames } from './codec/registry.ts';
export { type BloomOptions, bloom, type ValueSet } from './collector/bloom.ts';
export { checkCollectors } from './collector/check-collectors.ts';
export type { Collector, CollectorDefinition, MayMatch, Statistics } from './collector/collector.ts';
export type { BytesColumn, Column, NumberType } from './collector/column.ts';
export { type CountByOptions, type Counts, countBy } from './collector/count-by.ts';
export { type Distinct, type DistinctOptions, distinct } from './collector/distinct.ts';
export { type MinMax, minMax } from './collector/min-max.ts';
export type { BlockCursor } from './cursor/block-cursor.ts';
export { MergingCursor, type Turn } from './cursor/merging-cursor.ts';
export { ShownRow } from './cursor/shown-row.ts';
export { FOOTER_BYTES } from './file/footer.ts';
export type { FilterOptions } from './filter/filter.ts';
export type { FilterFacts } from './inspect/filter-facts.ts';
export {
  readSstLayout,
  type SstFeature,
  type SstLayout,
  type SstLayoutOptions,
} from './inspect/layout.ts';
export type { BlockColumns, DamagedBlock, ReadableBlock } from './inspect/read-block-columns.ts';
export type { SstPart, SstPartName } from './inspect/read-part.ts';
export type { BlockColumn, BlockColumnName } from './inspect/walk-block.ts';
export { BLOCKS_MAX, KEY_BYTES_MAX, RANGE_DELETES_MAX, VALUE_BYTES_MAX } from './limits.ts';
export { BLOCK, BlockMerge, KEY, MERGED, NEEDS } from './merge/block-merge.ts';
export { type BlockMergeOptions, LANES_MAX, WINDOWS_MAX } from './merge/merge-options.ts';
export type { BlockCache, CachePlace } from './reader/block-cache.ts';
export type { OnLoaded, OnProgress } from './reader/block-reader.ts';
export { checkChecksums } from './reader/check-checksums.ts';
export type { NeededTimes, SstCursorOptions } from './reader/cursor-options.ts';
export { fileSource } from './reader/file-source.ts';
export { FoundRow } from './reader/found-row.ts';
export {
  NO_FRAGMENT,
  NO_RANGE_DELETE,
  RangeDeleteIndex,
  type RangeDeletes,
} from './reader/range-delete-index.ts';
export type { SstScanOptions } from './reader/scan-options.ts';
export type { SstSource } from './reader/source.ts';
export {
  type BlockFacts,
  OPEN_FILE_BYTES,
  Sst,
  type SstGetOptions,
  type SstOpenOptions,
} from './reader/sst.ts';
export { SstCursor } from './reader/sst-cursor.ts';
export { decodeStatistics } from './reader/statistics.ts';
export type { StoredBlocks, StoredBlocksOptions } from './reader/stored-blocks.ts';
export {
  BLOCKED,
  DELETE,
  END,
  MERGE,
  NEVER,
  PUT,
  type RangeDelete,
  ROW,
  type Row,
  type RowCursor,
  type RowKind,
  type RowPosition,
  type Step,
} from './row.ts';
export { sortKeySlices, sortKeySlicesInSteps, sortKeys, sortKeysInSteps } from './sort/sort-keys.ts';
export type { SstSummary } from './summary.ts';
export { BlockEncoder, type BlockEncoderOptions, type RowSlices } from './writer/block-encoder.ts';
export { encodeBatch } from './writer/encode-batch.ts';
export { type EncodeSstOptions, encodeSst } from './writer/encode-sst.ts';
export { SparePieces } from './writer/spare-pieces.ts';
export { SstWriter } from './writer/sst-writer.ts';
export { type WriteSstFileOptions, writeSstFile } from './writer/write-sst-file.ts';
export type { SstWriterOptions } from './writer/writer-options.ts';
