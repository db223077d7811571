/**
 * The strategy of `log` families: arrival windows, concatenated once, dropped whole.
 *
 *     level 0      straight from commits
 *     level 1      concatenated early, while the window was still open, so that reads stay bounded
 *     level 2, …   many small runs of the level before, in a window that has thousands of commits
 *     level 15     a closed window: never rewritten
 *
 * Invariants:
 * - A row is rewritten twice, and once more for every level from 2 on that its window fills. An open window has O(log commits) small runs.
 * - No output holds rows of two windows.
 * - No version is dropped by a merge: rows of log families stay until their file expires.
 * - A file expires by its *newest* row, oldest run first, so that a tombstone never goes before what it masks.
 */
import { RANGE_DELETES_MAX } from '@clortho/sst';
import type { CompactionFile } from './compaction-file.ts';
import { LOG_DEFAULTS, type LogOptions } from './options.ts';
import { type CompactionState, type DropPlan, type MergePlan, NOTHING, type Strategy } from './plan.ts';
import { ALL_TIMES } from './readable.ts';
import { bytesOf, deltaRuns, oldestUpToBytes, type Run } from './runs.ts';

const LEVEL_EARLY = 1;
const LEVEL_CLOSED = 15;
/** Runs expire whole: of a log that is limited, a merge takes such a part, or two runs. */
const RUNS_PER_LIMIT = 8;

/** Returns the strategy of a `log` family. */
export function logStrategy(options: Partial<LogOptions> = {}): Strategy {
  const settings = { ...LOG_DEFAULTS, ...options };
  return (state) => pickExpired(state, settings) ?? pickWindow(state, settings) ?? NOTHING;
}

function pickExpired(state: CompactionState, options: LogOptions): DropPlan | undefined {
  const now = Math.min(state.upper, state.now ?? state.upper);
  const expired: CompactionFile[] = [];
  const runs = deltaRuns(state);
  // A file that was split with its shard counts whole on both sides: nothing goes that would have stayed without the split.
  let bytes = bytesOf(runs);
  for (const run of runs) {
    const isOld = run.files.every((file) => file.maxTimestamp < now - options.retentionMicros);
    const isTooMuch = bytes > options.bytesMax && run !== runs.at(-1);
    const isHeld = run.isBusy || state.pins.some((pin) => run.files.some((file) => pin >= file.minTimestamp));
    if (isHeld || (!isOld && !isTooMuch)) break;
    for (const file of run.files) expired.push(file);
    bytes -= run.bytes;
  }
  if (expired.length === 0) return undefined;
  return { kind: 'drop', files: expired, reason: `${expired.length} log files are past their retention` };
}

function pickWindow(state: CompactionState, options: LogOptions): MergePlan | undefined {
  for (const [start, runs] of windowsOf(deltaRuns(state), options.windowMicros)) {
    const isClosed = start + options.windowMicros <= state.upper;
    const found = isClosed
      ? concatenation(runs, LEVEL_CLOSED, 2)
      : (concatenation(runs, LEVEL_EARLY, options.levelZeroRuns) ?? fullLevel(runs, options));
    if (found === undefined) continue;
    const { level } = found;
    const due = oldestUpToBytes(found.runs, mergeBytesMax(options));
    return {
      kind: 'merge',
      inputs: due.flatMap((run) => run.files),
      output: 'delta',
      level,
      run: Math.max(...due.map((run) => run.run)),
      readable: ALL_TIMES,
      upper: state.upper,
      windowMicros: options.windowMicros,
      reason: `${due.length} runs of the ${isClosed ? 'closed' : 'open'} window at ${start}`,
    };
  }
  return undefined;
}

/** Runs that are to become one of a level. */
interface Concatenation {
  readonly runs: readonly Run[];
  readonly level: number;
}

/** Returns the oldest neighbours below `level` that are `count` or more, or as many as one file can hold. */
function concatenation(runs: readonly Run[], level: number, count: number): Concatenation | undefined {
  const stretch = stretchesOf(runs, (run) => run.level < level).find(
    ({ neighbours, isFull }) => neighbours.length >= (isFull ? 2 : count),
  );
  return stretch && { runs: stretch.neighbours, level };
}

/** Returns small neighbours of an open window that fill a level, with lower ones that were left among them. */
function fullLevel(runs: readonly Run[], options: LogOptions): Concatenation | undefined {
  const { levelRuns, retentionMicros } = options;
  if (runs.length < levelRuns) return undefined;
  const isSmall = ({ run, bytes, files }: Run): boolean =>
    bytes * levelRuns <= mergeBytesMax(options) &&
    files.every((file) => (run - file.minTimestamp) * levelRuns <= retentionMicros / RUNS_PER_LIMIT);
  for (let level = LEVEL_EARLY; level < LEVEL_CLOSED - 1; level += 1) {
    for (const { neighbours } of stretchesOf(runs, (run) => run.level <= level && isSmall(run))) {
      const own = neighbours.filter((run) => run.level === level);
      if (own.length < levelRuns) continue;
      return { runs: neighbours.slice(0, neighbours.lastIndexOf(own.at(-1) as Run) + 1), level: level + 1 };
    }
  }
  return undefined;
}

function mergeBytesMax({ inputBytesMax, bytesMax }: LogOptions): number {
  return Math.min(inputBytesMax, bytesMax / RUNS_PER_LIMIT);
}

/** Returns the runs by window, oldest window first; runs stay oldest first. */
function windowsOf(runs: readonly Run[], windowMicros: number): Map<number, Run[]> {
  const windows = new Map<number, Run[]>();
  for (const run of runs) {
    const start = Math.floor(run.run / windowMicros) * windowMicros;
    const window = windows.get(start);
    if (window === undefined) windows.set(start, [run]);
    else window.push(run);
  }
  return windows;
}

/** Runs next to each other that may be merged. */
interface Stretch {
  readonly neighbours: Run[];
  /** No file could hold the range deletes of these and of the next run. */
  isFull: boolean;
}

/** Returns the stretches of runs that are free and may be taken, oldest first. */
function stretchesOf(runs: readonly Run[], mayTake: (run: Run) => boolean): Stretch[] {
  const stretches: Stretch[] = [];
  let last: Stretch | undefined;
  let rangeDeletes = 0;
  for (const run of runs) {
    if (run.isBusy || !mayTake(run)) {
      last = undefined;
      continue;
    }
    const own = run.files.reduce((sum, file) => sum + file.rangeDeletes, 0);
    if (last !== undefined && rangeDeletes + own > RANGE_DELETES_MAX) {
      last.isFull = true;
      last = undefined;
    }
    if (last === undefined) {
      last = { neighbours: [], isFull: false };
      stretches.push(last);
      rangeDeletes = 0;
    }
    last.neighbours.push(run);
    rangeDeletes += own;
  }
  return stretches;
}
