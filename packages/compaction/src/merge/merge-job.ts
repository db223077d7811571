/**
 * What a merge needs and gives: a plan, a family's settings, and where bytes come from and go.
 *
 * Invariants:
 * - A job is plain data unless a reference in it is an operator, filter or collector itself: then it can run in a worker.
 * - Outputs are handed over one by one, finished; besides them, a merge holds a read-ahead per input and one open
 *   output per tier and History window.
 */
import type { SstSource, SstSummary, SstWriterOptions } from '@clortho/sst';
import type { CollectorReference } from '../collector/load-collector.ts';
import type { FilterReference } from '../filter/load-filter.ts';
import type { OperatorReference } from '../operator/load-operator.ts';
import type { CompactionFile } from '../strategy/compaction-file.ts';
import type { MergePlan } from '../strategy/plan.ts';

/** A merge to be executed. */
export interface MergeJob {
  readonly plan: MergePlan;
  /** The family's merge operator; needed if an input has merge operands. */
  readonly operator?: OperatorReference | undefined;
  /**
   * Whether the family has a merge operator, which may not be at hand here: rows that expired stay for operands yet to be merged. Default:
   * whether there is an `operator`.
   */
  readonly takesOperands?: boolean | undefined;
  /** The family's row filter. */
  readonly filter?: FilterReference | undefined;
  /** The family's time to live. */
  readonly ttlMicros?: number | undefined;
  /** The statistics to compute for the outputs. */
  readonly collectors?: readonly CollectorReference[] | undefined;
  /** How outputs are written. */
  readonly writer?: Pick<SstWriterOptions, 'blockBytes' | 'codec' | 'filter'> | undefined;
  /** An output ends before the first key after it reached this size. Default 32 MiB. */
  readonly targetFileBytes?: number | undefined;
  /** Each input is read in pieces of about this size. Default 3 MiB, and down to 1 MiB where there are many. */
  readonly readAheadBytes?: number | undefined;
  /** A random unsigned 32-bit number, from which the salts of the outputs are made. Default 0. */
  readonly salt?: number | undefined;
}

/** The facts of an output. A manifest entry also needs an id, a family, and `blocks` and `statistics` of its summary. */
export interface MergeOutputFacts {
  /** Counts the outputs of the merge from 0. */
  readonly ordinal: number;
  /** The output as a strategy will see it; the bounds are exact, not shortened. */
  readonly file: Omit<CompactionFile, 'id'>;
  readonly summary: SstSummary;
}

/** A finished output. */
export interface MergeOutput extends MergeOutputFacts {
  /** The bytes of the file, in order. They belong to the receiver, who may give them back; see {@link MergeIo.emit}. */
  readonly chunks: readonly Uint8Array[];
}

/** An empty file for one output. It has to be flushed once it is handed back. */
export interface OutputDraft {
  readonly path: string;
  /** Hears that the output is in it, in place of {@link MergeIo.emit}. `footer` is a copy of its last `FOOTER_BYTES`. */
  emit(footer: Uint8Array): Promise<void>;
  /** Is called in the end, whether it got an output or not. Must not reject. */
  discard(): Promise<void>;
}

/** Where the bytes of a merge come from and go to. */
export interface MergeIo {
  /** Returns the bytes of an input. Called once or more per file. */
  readonly open: (file: CompactionFile) => SstSource;
  /** Whether all that {@link open} reads is in memory of its own, which the merge may take away. Copied by default. */
  readonly givesReads?: boolean | undefined;
  /**
   * Receives a finished output. The merge goes on, and waits for it with the next one: memory stays bounded. May resolve with
   * chunks of the output that nobody reads any more: their memory is taken for the next file, and they are empty then.
   */
  readonly emit: (output: MergeOutput) => Promise<void> | Promise<readonly Uint8Array[]>;
  /**
   * Returns a file that a worker writes an output above 1 MiB to by itself. Bytes that come to the caller's thread, if only to be stored, make V8 collect
   * all garbage there for every 8 MB. Without one, and where this or writing fails, the output goes to {@link emit}.
   */
  readonly draft?: ((output: MergeOutputFacts) => Promise<OutputDraft | undefined>) | undefined;
}

/** How far a merge has come. */
export interface MergeProgress {
  readonly rowsRead: number;
  /** Rows of all inputs; more than will be read where the inputs are clipped. */
  readonly rowsTotal: number;
  readonly bytesWritten: number;
}

/** What a merge came to. */
export interface MergeResult {
  /** The outputs in the order in which they were emitted. */
  readonly outputs: readonly MergeOutputFacts[];
  readonly rowsRead: number;
  readonly rowsWritten: number;
  readonly bytesWritten: number;
}

/** How a merge is run. */
export interface MergeRunOptions {
  /** Ends the merge with `CLORTHO_ABORTED` within a slice. Outputs already emitted are the caller's to forget. */
  readonly signal?: AbortSignal | undefined;
  /** Called now and then, and at the end. */
  readonly onProgress?: ((progress: MergeProgress) => void) | undefined;
}

/** The default of {@link MergeJob.targetFileBytes}. */
export const TARGET_FILE_BYTES: number = 32 * 1024 * 1024;
