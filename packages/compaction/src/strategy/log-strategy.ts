/**
 * The strategy of `log` families: arrival windows, concatenated, dropped whole.
 *
 *     level 0      straight from commits
 *     level 1      concatenated early, while the window was still open, so that reads stay bounded
 *     level 2, …   many runs of the level before, in a window that has thousands of commits
 *     level 15     final, never rewritten: of a closed window, or as much as a run may be
 *
 * Invariants:
 * - A row is rewritten twice, and once more for every level from 2 on that its window fills.
 * - An open window has O(log commits) runs beside those that are as much as a run may be, alone or with the next.
 * - No output holds rows of two windows.
 * - No version is dropped by a merge: rows of log families stay until their file expires.
 * - A file expires by its *newest* row, oldest run first, so that a tombstone never goes before what it masks.
 */
import { ClorthoError } from '@clortho/base';
import { RANGE_DELETES_MAX } from '@clortho/sst';
import { isBacklog, oldestPass } from './backlog.ts';
import type { CompactionFile } from './compaction-file.ts';
import { LOG_DEFAULTS, type LogOptions } from './options.ts';
import { type CompactionState, type DropPlan, type MergePlan, NOTHING, type Strategy } from './plan.ts';
import { ALL_TIMES } from './readable.ts';
import { bytesOf, deltaRuns, oldestUpToBytes, type Run } from './runs.ts';

const LEVEL_EARLY = 1;
const LEVEL_FINAL = 15;
/** Runs expire whole: of a log that is limited, a merge takes such a part, or two runs. */
const RUNS_PER_LIMIT = 8;

/**
 * Returns the strategy of a `log` family.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if `levelRuns` is below 2.
 */
export function logStrategy(options: Partial<LogOptions> = {}): Strategy {
  const settings = { ...LOG_DEFAULTS, ...options };
  if (!(settings.levelRuns >= 2))
    throw new ClorthoError(
      'CLORTHO_INVALID',
      `a level has at least two runs: levelRuns=${settings.levelRuns}`,
    );
  return (state) => {
    const runs = deltaRuns(state);
    return pickExpired(state, runs, settings) ?? pickWindow(state, runs, settings) ?? NOTHING;
  };
}

function pickExpired(
  state: CompactionState,
  runs: readonly Run[],
  options: LogOptions,
): DropPlan | undefined {
  const now = Math.min(state.upper, state.now ?? state.upper);
  const expired: CompactionFile[] = [];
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

function pickWindow(state: CompactionState, all: readonly Run[], options: LogOptions): MergePlan | undefined {
  for (const [start, runs] of windowsOf(all, options.windowMicros)) {
    if (runs.length < 2) continue;
    const isClosed = start + options.windowMicros <= state.upper;
    const found =
      dueOfBacklog(runs, options) ??
      (isClosed ? dueInClosed(runs, options) : (dueOfCommits(runs, options) ?? dueOfMany(runs, options)));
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

/** Returns the oldest runs straight from commits, where those are too many for one merge. */
function dueOfBacklog(runs: readonly Run[], options: LogOptions): Concatenation | undefined {
  const stretch = stretchesOf(runs, ({ level }) => level === 0).find(({ neighbours }) =>
    isBacklog(neighbours, options),
  );
  return stretch && { runs: oldestPass(stretch.neighbours, options), level: LEVEL_EARLY };
}

/** Returns what is due in a closed window: all becomes final, but for runs that were merged twice and are large already. */
function dueInClosed(runs: readonly Run[], options: LogOptions): Concatenation | undefined {
  // Commits that are being merged would be left between final runs.
  if (runs.some(({ level, isBusy }) => level === 0 && isBusy)) return undefined;
  const mayTake = ({ level, bytes }: Run): boolean =>
    level <= LEVEL_EARLY || (level < LEVEL_FINAL && 2 * bytes <= mergeBytesMax(options));
  const stretch = stretchesOf(runs, mayTake).find(({ neighbours }) => neighbours.length >= 2);
  return stretch && { runs: stretch.neighbours, level: LEVEL_FINAL };
}

/** Returns the runs straight from commits that are due in an open window. */
function dueOfCommits(runs: readonly Run[], { levelZeroRuns }: LogOptions): Concatenation | undefined {
  const stretch = stretchesOf(runs, ({ level }) => level === 0).find(
    ({ neighbours, isFull }) => neighbours.length >= (isFull ? 2 : levelZeroRuns),
  );
  return stretch && { runs: stretch.neighbours, level: LEVEL_EARLY };
}

/** Returns what is due in an open window of many runs: those that are as much as a run may be, or else that fill a level. */
function dueOfMany(runs: readonly Run[], options: LogOptions): Concatenation | undefined {
  const { levelRuns, retentionMicros } = options;
  if (runs.length < levelRuns) return undefined;
  const most = { bytes: mergeBytesMax(options), micros: retentionMicros / RUNS_PER_LIMIT };
  // The newest commits stay together: those that a final run had cut off would wait for the end of the window, and hold writers back.
  const merged = runs.slice(0, runs.findLastIndex(({ level }) => level > 0) + 1);
  const stretches = stretchesOf(merged, ({ level }) => level < LEVEL_FINAL, most);
  // The newest: older ones may expire first.
  const full = stretches.findLast(({ neighbours, isFull }) => isFull && neighbours.length >= 2);
  if (full !== undefined) return { runs: full.neighbours, level: LEVEL_FINAL };
  for (const { neighbours } of stretches) {
    for (let level = LEVEL_EARLY; level < LEVEL_FINAL; level += 1) {
      const own = neighbours.filter((run) => run.level === level);
      if (own.length < levelRuns) continue;
      const [first, last] = [neighbours.indexOf(own[0] as Run), neighbours.indexOf(own.at(-1) as Run)];
      return { runs: neighbours.slice(first, last + 1), level: level + 1 };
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
  /** These and the next run would be too much for one. */
  isFull: boolean;
}

const UNLIMITED = { bytes: Number.POSITIVE_INFINITY, micros: Number.POSITIVE_INFINITY };

/**
 * Returns the stretches of runs that are free and may be taken, oldest first. One of several runs has no more range deletes than a file
 * holds, and is within `most` in size and from its first row to its last.
 */
function stretchesOf(runs: readonly Run[], mayTake: (run: Run) => boolean, most = UNLIMITED): Stretch[] {
  const stretches: Stretch[] = [];
  let last: Stretch | undefined;
  let sum = { rangeDeletes: 0, bytes: 0, since: 0 };
  for (const run of runs) {
    if (run.isBusy || !mayTake(run)) {
      last = undefined;
      continue;
    }
    const rangeDeletes = run.files.reduce((all, file) => all + file.rangeDeletes, 0);
    const fits =
      sum.rangeDeletes + rangeDeletes <= RANGE_DELETES_MAX &&
      sum.bytes + run.bytes <= most.bytes &&
      run.run - sum.since <= most.micros;
    if (last === undefined || !fits) {
      if (last !== undefined) last.isFull = true;
      last = { neighbours: [], isFull: false };
      stretches.push(last);
      const since = run.files.reduce((least, file) => Math.min(least, file.minTimestamp), run.run);
      sum = { rangeDeletes: 0, bytes: 0, since };
    }
    last.neighbours.push(run);
    sum.rangeDeletes += rangeDeletes;
    sum.bytes += run.bytes;
  }
  return stretches;
}
