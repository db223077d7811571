/** What a family may tune, and the defaults. */

/** How large merges may be. */
export interface MergeLimits {
  /** Merges within delta and within History take about this much. Infinite by default, 1 GiB in a log. */
  readonly inputBytesMax: number;
  /** A merge of runs holds about this much of them in memory, up to 2 MiB of each; more runs are merged in passes. 64 MiB by default. */
  readonly openBytesMax: number;
}

/** Options of the strategies for `kv` families. */
export interface KvOptions extends MergeLimits {
  /** So many delta runs are left as they are; of more, the newest are merged with each other. */
  readonly deltaRuns: number;
  /** More delta runs than this go into base, whatever their size: merges within delta do not keep up. */
  readonly deltaRunsMax: number;
  /** Delta goes into base when it reaches this fraction of the Current files it overlaps, … */
  readonly baseFraction: number;
  /** … and at least this size, in which a row that was merged has 32 bytes or more, … */
  readonly baseBytesMin: number;
  /** … or this many operands and range deletes, 8 times as many deletes, or 32 times as many rows that may have ended: they take a few bytes each, and a read may have to go through all. */
  readonly baseUnresolvedMin: number;
  /** Where delta and Current fill a cache (`CompactionState.fillsCache`), this is enough in place of `baseFraction`. */
  readonly cachedFraction: number;
  /** Where nothing was committed for a while, delta goes into base when it reaches this fraction of it. */
  readonly restFraction: number;
  /** The while is as long as the merge would take at this rate, and at least a second; 30 s if delta has less than 1 MiB. */
  readonly restBytesPerSecond: number;
  /** The least width of a History window. */
  readonly windowMicros: number;
  /** A larger file of History is not merged again: the versions of one key have filled it, and no merge can cut those apart. */
  readonly historyFileBytesMax: number;
  /** Merges into base take about this much; a larger one is cut in keys (see `MergePlan.range`). */
  readonly partBytesMax: number;
  /** The family's time to live: files of expired rows are dropped whole. */
  readonly ttlMicros: number | undefined;
  /** So many of the newest versions of every key are kept, however old they are; 0 by default. */
  readonly versions: number;
  /** Rows of Current below the horizon lose their timestamps: they get one that they share. Not by default. */
  readonly forgetTimestamps: boolean;
  /** Files of at least this size move to Current without a merge where nothing else has their keys. */
  readonly moveBytesMin: number;
  /** The family has a row filter: any row of delta may have ended. Not by default. */
  readonly isFiltered: boolean;
  /** Files of Current are merged when a row filter has let go half of them: `false` where the filter is not at hand. */
  readonly mergesFiltered: boolean;
}

/** Where some runs have no objects, so many more than {@link KvOptions.deltaRuns} are left as they are. */
export const CONTENT_RUNS_EXTRA = 3;

const HOUR_MICROS = 3_600_000_000;
const OPEN_BYTES_MAX = 64 * 1024 * 1024;

/** The defaults of {@link KvOptions}. */
export const KV_DEFAULTS: KvOptions = {
  deltaRuns: 6,
  deltaRunsMax: 32,
  baseFraction: 0.5,
  baseBytesMin: 8 * 1024 * 1024,
  baseUnresolvedMin: 8192,
  cachedFraction: 1 / 4,
  restFraction: 1 / 16,
  restBytesPerSecond: 32 * 1024 * 1024,
  windowMicros: HOUR_MICROS,
  inputBytesMax: Number.POSITIVE_INFINITY,
  openBytesMax: OPEN_BYTES_MAX,
  historyFileBytesMax: 40 * 1024 * 1024,
  partBytesMax: 256 * 1024 * 1024,
  ttlMicros: undefined,
  versions: 0,
  forgetTimestamps: false,
  moveBytesMin: 8 * 1024 * 1024,
  isFiltered: false,
  mergesFiltered: true,
};

/** Options of the strategy for `log` families. */
export interface LogOptions extends MergeLimits {
  /** The width of an arrival window. */
  readonly windowMicros: number;
  /** So many runs straight from commits are concatenated before their window closes. */
  readonly levelZeroRuns: number;
  /** In an open window, so many runs of a higher level become one of the next; at least 2. `Infinity`: none do. */
  readonly levelRuns: number;
  /** A file goes when its newest row is older than this, counted from the last commit. */
  readonly retentionMicros: number;
  /** The oldest runs go while all files that the strategy is shown are larger. */
  readonly bytesMax: number;
}

/** The defaults of {@link LogOptions}: windows of an hour, kept for ever. */
export const LOG_DEFAULTS: LogOptions = {
  windowMicros: HOUR_MICROS,
  levelZeroRuns: 16,
  levelRuns: 64,
  retentionMicros: Number.POSITIVE_INFINITY,
  bytesMax: Number.POSITIVE_INFINITY,
  inputBytesMax: 1024 * 1024 * 1024,
  openBytesMax: OPEN_BYTES_MAX,
};
