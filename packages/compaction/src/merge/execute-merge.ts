/**
 * Executes a merge plan: streams the inputs through the rules of versions into new files.
 *
 *     inputs ──▶ merging cursor ──▶ versions of one key ──▶ reduce ──▶ streams of files ──▶ io.emit         any rows
 *            └─▶ merge of blocks in WebAssembly ─────────────────────┘                                      most
 *
 * Invariants:
 * - Memory is bounded by a read-ahead per input, the versions of one key, and the files in progress.
 * - It holds the thread for at most about `sliceMs` at a time, except within one key or one block.
 * - Nothing is visible until the caller commits the outputs in place of the inputs; a failed or aborted merge leaves
 *   only files that nobody refers to.
 */
import { type Blank, blankOf, type Clock, systemClock, throwIfAborted } from '@clortho/base';
import { MergingCursor, RangeDeleteIndex, SparePieces, WorkMemory } from '@clortho/sst';
import { loadCollector } from '../collector/load-collector.ts';
import { loadFilter } from '../filter/load-filter.ts';
import { loadOperator } from '../operator/load-operator.ts';
import { InputCursor } from './input-cursor.ts';
import {
  type MergeIo,
  type MergeJob,
  type MergeOutput,
  type MergeOutputFacts,
  type MergeResult,
  type MergeRunOptions,
} from './merge-job.ts';
import { MergeOutputs } from './merge-outputs.ts';
import type { MergeRules } from './merge-rules.ts';
import type { MergeSteps } from './merge-steps.ts';
import { openInputs } from './open-inputs.ts';
import { PlainSteps } from './plain-steps.ts';
import { RowSteps } from './row-steps.ts';

/** How a merge shares its thread. */
export interface ExecuteOptions extends MergeRunOptions {
  /** Measures slices and yields between them. Default: the clock of the machine. */
  readonly clock?: Clock | undefined;
  /** The thread is released after this long. Default 4. */
  readonly sliceMs?: number | undefined;
  /** Memory for outputs, which merges on the same thread may share. Default: of this merge alone. */
  readonly spare?: SparePieces | undefined;
}

const SLICE_MS = 4;
/** Progress is told after the first slice, and then so often: it may have to wake another thread. */
const REPORT_MS = 50;

/**
 * Executes `job.plan` on the calling thread and returns the facts of the outputs, whose bytes went to `io.emit`.
 *
 * @throws {ClorthoError} `CLORTHO_ABORTED`; `CLORTHO_INVALID` if the family's operator, filter or a collector cannot be
 *   loaded, an operator is needed and missing, or the filter fails; `CLORTHO_CORRUPT` and `CLORTHO_UNSUPPORTED` for inputs that cannot be read;
 *   whatever `io` throws.
 */
export async function executeMerge(
  job: MergeJob,
  io: MergeIo,
  options: ExecuteOptions = {},
): Promise<MergeResult> {
  const { signal, clock = systemClock, sliceMs = SLICE_MS, spare = new SparePieces() } = options;
  throwIfAborted(signal);
  const { plan } = job;
  const operator = job.operator === undefined ? undefined : await loadOperator(job.operator);
  const filter = job.filter === undefined ? undefined : await loadFilter(job.filter);
  const collectors = await Promise.all((job.collectors ?? []).map(loadCollector));
  const memory = new WorkMemory();
  const { chains, rangeDeletes, readAheadBytes } = await openInputs(job, io, signal);
  const rules: MergeRules = {
    rangeDeletes: RangeDeleteIndex.of(rangeDeletes),
    ttlMicros: job.ttlMicros,
    operator,
    filter,
    readable: plan.readable,
    mergedUpTo: plan.run,
    takesOperands: job.takesOperands ?? operator !== undefined,
    forgetUpTo: plan.forgetUpTo,
  };
  const outputs = new MergeOutputs(job, rules, { ...job.writer, collectors, memory, spare }, rangeDeletes);
  const run = new MergeRun(job, io, options, spare);
  let sliceStart = clock.monotonic();
  const pause = async (): Promise<void> => {
    await clock.sleep(0);
    sliceStart = clock.monotonic();
  };
  const turn = (): Promise<void> | undefined =>
    clock.monotonic() - sliceStart < sliceMs ? undefined : pause();
  const rows: MergeSteps =
    PlainSteps.begin(job, rules, chains, outputs, readAheadBytes) ??
    new RowSteps(
      new MergingCursor(
        chains.map((chain) => new InputCursor(chain, readAheadBytes, memory)),
        turn,
      ),
      outputs,
    );
  try {
    let reported = Number.NEGATIVE_INFINITY;
    while (!rows.isAtEnd) {
      const step = rows.advance();
      if (step === 'blocked') await rows.load(signal);
      else if (step !== 'rows') await run.emit(step);
      if (clock.monotonic() - sliceStart < sliceMs) continue;
      if (sliceStart - reported >= REPORT_MS) {
        run.report(rows.read);
        reported = sliceStart;
      }
      await pause();
      throwIfAborted(signal);
    }
    for (const output of outputs.finish()) await run.emit(output);
    await run.settle();
  } catch (error) {
    await run.settle().catch(() => undefined); // What is thrown came first.
    throw error;
  } finally {
    rows.release();
  }
  run.report(rows.read);
  return run.result(rows.read);
}

/** What a merge has done so far. */
class MergeRun {
  static #blank: Blank;
  #rowsWritten = 0;
  #bytesWritten = 0;
  readonly #rowsTotal: number;
  readonly #outputs: MergeOutputFacts[] = [];
  readonly #io: MergeIo;
  readonly #options: MergeRunOptions;
  readonly #spare: SparePieces;
  #emitted: Promise<void>;

  constructor(job: MergeJob, io: MergeIo, options: MergeRunOptions, spare: SparePieces) {
    if (!MergeRun.#blank) MergeRun.#blank = blankOf(MergeRun, this);
    this.#rowsTotal = job.plan.inputs.reduce((sum, file) => sum + file.rows, 0);
    this.#io = io;
    this.#options = options;
    this.#spare = spare;
    this.#emitted = Promise.resolve();
  }

  /** Hands on an output once the one before is where it belongs; the merge goes on meanwhile. */
  async emit(output: MergeOutput): Promise<void> {
    await this.#emitted;
    throwIfAborted(this.#options.signal);
    this.#emitted = this.#emit(output);
    // Whoever waits for it next is told.
    this.#emitted.catch(() => undefined);
  }

  /** Waits until nothing is under way; throws what failed of it. */
  settle(): Promise<void> {
    return this.#emitted;
  }

  async #emit(output: MergeOutput): Promise<void> {
    const spent = await this.#io.emit(output);
    for (const chunk of Array.isArray(spent) ? spent : []) this.#spare.give(chunk);
    const { ordinal, file, summary } = output;
    this.#outputs.push({ ordinal, file, summary });
    this.#rowsWritten += file.rows;
    this.#bytesWritten += file.bytes;
  }

  report(rowsRead: number): void {
    this.#options.onProgress?.({ rowsRead, rowsTotal: this.#rowsTotal, bytesWritten: this.#bytesWritten });
  }

  result(rowsRead: number): MergeResult {
    return {
      outputs: this.#outputs,
      rowsRead,
      rowsWritten: this.#rowsWritten,
      bytesWritten: this.#bytesWritten,
    };
  }
}
