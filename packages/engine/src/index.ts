/** The public names of `@clortho/engine`. */
export {
  type Clock,
  ClorthoError,
  type ErrorCode,
  isClorthoError,
  type LatencySummary,
  type Random,
} from '@clortho/base';
export type {
  BlockCacheStats,
  CacheFileSystem,
  DiskCacheEvent,
  DiskCacheStats,
  RowCacheStats,
} from '@clortho/block-cache';
export type {
  CollectorReference,
  FilterReference,
  MergeOperator,
  ModuleReference,
  OperatorReference,
  RowFilter,
} from '@clortho/compaction';
export type { FileEntry } from '@clortho/manifest';
export type { HedgeOptions, ObjectCounters, ObjectStore, S3Credentials } from '@clortho/object-store';
export type { RegisterCounters, RegisterStore } from '@clortho/registers';
export type {
  CodecName,
  Collector,
  CollectorDefinition,
  MayMatch,
  MinMax,
  RowPosition,
  Statistics,
  ValueSet,
} from '@clortho/sst';
export type {
  Bytes,
  CallOptions,
  ChunkOptions,
  CommitToken,
  DelOptions,
  HistoryEntry,
  HistoryOptions,
  KeyRange,
  Operation,
  OwnBytes,
  Prune,
  PruneReport,
  PutCondition,
  PutOptions,
  ReadOptions,
  ScanOptions,
  ScanRow,
  Timestamp,
  WarmOptions,
  WarmProgress,
  WarmResult,
  WriteOptions,
  WriteResult,
} from './api.ts';
export type { FamilyRecord } from './catalog/record.ts';
export type { BackPressureStats } from './commit/back-pressure.ts';
export type { Debt } from './commit/debt.ts';
export { FamilyHandle } from './family-handle.ts';
export type { GcResult } from './maintenance/collect-garbage.ts';
export type { CompactionCounts, CompactionStats, RunningJob } from './maintenance/compaction-stats.ts';
export type { CompactResult } from './maintenance/compactor.ts';
export type { FailingPlace } from './maintenance/failing-places.ts';
export type { SplitResult } from './maintenance/split-shard.ts';
export type { TruncateResult } from './maintenance/truncate.ts';
export type {
  CommitMessage,
  CompactionMessage,
  GetMessage,
  Message,
  RequestMessage,
  ScanMessage,
  TransactMessage,
  WriteMessage,
} from './metrics/channels.ts';
export type { LatencyKind, LatencyStats } from './metrics/metrics.ts';
export { SHARDS_MAX } from './open/create-store.ts';
export { open } from './open/open.ts';
export { parseStoreUrl, type StoreLocation } from './open/url.ts';
export type {
  AwsOptions,
  DiskCacheSettings,
  FamilyKind,
  FamilyOptions,
  LogOptions,
  OpenOptions,
  RetentionOptions,
  StoreEvent,
  TimeMode,
  Tuning,
} from './options.ts';
export { NOT_RESIDENT } from './read/run-lookup.ts';
export { Scan } from './read/scan.ts';
export { ScanChunk } from './read/scan-chunk.ts';
export { Snapshot } from './snapshot/snapshot.ts';
export type { Amplification, SpaceStats } from './space-stats.ts';
export type { FamilyStats, ShardStats, StatsOptions, StoreStats, TierStats } from './stats.ts';
export { Store } from './store.ts';
export type { TransactOptions, TransactResult } from './transaction/run-transaction.ts';
export {
  Transaction,
  type TransactionReadOptions,
  type TransactionScanOptions,
  UNCOMMITTED,
} from './transaction/transaction.ts';
export type {
  VerifyFinding,
  VerifyOptions,
  VerifyProblem,
  VerifyProgress,
  VerifyReport,
} from './verify/verify-report.ts';
export type { RaceStats } from './view/races.ts';
