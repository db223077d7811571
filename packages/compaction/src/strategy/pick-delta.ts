/**
 * Keeping the runs of delta few: beyond a number of them, one run is merged with everything that is newer.
 *
 *     oldest ──────────────────────────────────► newest        of more than six runs
 *     4000      900       800      90     30   20   20
 *     ×0.5      ×1.1      ×0.2    ×0.8   ×1.3 ×1             newer bytes in the stretch, by those of the run
 *                                         └─────────┘          merged: the run that weighs least against what is newer
 *
 * So sizes stay about geometric, with a ratio that follows from the number of runs: few commits are written seldom again,
 * and many come to no more runs than few. (To merge what removes most runs for fewest bytes is quadratic: it takes the same
 * small runs again and again.) Runs without objects are the exception: they are so small that a merge costs the same for any of them,
 * and all that are neighbours become one. If that one needs an object, small runs before them go along, which spares those a merge of their own.
 *
 * Invariants:
 * - The inputs are contiguous in age; busy runs end a stretch.
 * - If nothing is under way and there are more than so many runs with objects, or three more of any kind, a merge is due.
 */
import { isBacklog, lightestPass } from './backlog.ts';
import type { KvOptions } from './options.ts';
import type { CompactionState, MergePlan } from './plan.ts';
import { readableOf } from './readable.ts';
import { areCrowded, bytesOf, deltaRuns, isContent, type Run, takenRunsMax } from './runs.ts';

/** Runs without objects are few bytes and cost a reader no request: there may be more of them, and fewer merges. */
const CONTENT_RUN_WEIGHT = 1 / 4;
/** A run goes along with those if it has no more than so many times the bytes of what is newer, … */
const ALONG_FACTOR = 3;
/** … and all have no more than so many times theirs: commits may be waiting. */
const ALONG_FACTOR_IN_ALL = 8;

/** Returns the merge within the delta tier that is due, if any. */
export function pickDelta(state: CompactionState, options: KvOptions): MergePlan | undefined {
  const runs = deltaRuns(state);
  const excess = stretches(runs).reduce((sum, stretch) => sum + weightOf(stretch), 0) - options.deltaRuns;
  if (excess <= 0 && !areCrowded(runs, options)) return undefined;
  const small = longestWithoutObjects(runs);
  if (small.length > 1 && excess <= CONTENT_RUN_WEIGHT * (small.length - 1)) {
    const along = goingAlong(state, options, runs, small);
    const others = along.length === 0 ? '' : `, and ${along.length} before them`;
    return planDelta(
      state,
      options,
      [...along, ...small],
      `${small.length} delta runs without objects${others}`,
    );
  }
  // What is under way will make room. Until then, only what has come since is merged for that.
  const first = excess > 0 ? 0 : runs.findLastIndex(({ isBusy }) => isBusy) + 1;
  const cut = Math.max(first, takenRunsMax(runs, options));
  const [best] = [runs.slice(first, cut), runs.slice(cut)]
    .flatMap(stretches)
    .filter((stretch) => !stretch.isBusy && stretch.runs.length > 1)
    .map((stretch) => lightest(stretch.runs, options.inputBytesMax))
    .sort((left, right) => right.ratio - left.ratio);
  return best && planDelta(state, options, best.runs, `${best.runs.length} of too many delta runs`);
}

/** Returns the merge of the most neighbours without objects, also of one: for whoever needs their room in the manifest. */
export function pickContent(state: CompactionState, options: KvOptions): MergePlan | undefined {
  const runs = longestWithoutObjects(deltaRuns(state));
  if (runs.length === 0) return undefined;
  return planDelta(state, options, runs, `${runs.length} delta runs without objects are in the way`);
}

/** Returns the runs of delta if they are a backlog. The newest do not count while they are busy: older ones can go into base without them. */
export function backlogOf(state: CompactionState, options: KvOptions): readonly Run[] | undefined {
  const all = deltaRuns(state);
  const runs = all.slice(0, all.findLastIndex(({ isBusy }) => !isBusy) + 1);
  return isBacklog(runs, options) ? runs : undefined;
}

/** Returns the next pass over a backlog, if there is one to be begun. */
export function pickPass(
  state: CompactionState,
  options: KvOptions,
  backlog: readonly Run[],
): MergePlan | undefined {
  const pass = lightestPass(backlog, options);
  return (
    pass && planDelta(state, options, pass, `${pass.length} of a backlog of ${backlog.length} delta runs`)
  );
}

/** Returns for how many runs these count; busy ones for the one that they become. */
function weightOf({ isBusy, runs }: Stretch): number {
  const weights = runs.map((run) => (isContent(run) ? CONTENT_RUN_WEIGHT : 1));
  return weights.reduce((sum, weight) => (isBusy ? Math.max(sum, weight) : sum + weight), 0);
}

/** Returns the most neighbours that are free and have no objects. */
function longestWithoutObjects(runs: readonly Run[]): readonly Run[] {
  let [start, length, from] = [0, 0, 0];
  for (const [index, run] of runs.entries()) {
    if (run.isBusy || !isContent(run)) from = index + 1;
    else if (index + 1 - from > length) [start, length] = [from, index + 1 - from];
  }
  return runs.slice(start, start + length);
}

/**
 * Returns the neighbours before `small` that are merged with them. None unless those seem to need an object: rows that replace each other
 * may not, so the run before must be too large to do without one as well, and no merge of theirs may have done without.
 */
function goingAlong(
  { contentBytesMax = Number.POSITIVE_INFINITY }: CompactionState,
  { inputBytesMax }: KvOptions,
  runs: readonly Run[],
  small: readonly Run[],
): readonly Run[] {
  let bytes = small.flatMap(({ files }) => files).reduce((sum, file) => sum + file.bytes - file.tailBytes, 0);
  if (bytes <= contentBytesMax || small.some(({ level }) => level > 0)) return [];
  const most = Math.min(inputBytesMax, ALONG_FACTOR_IN_ALL * bytes);
  const end = runs.indexOf(small[0] as Run);
  let start = end;
  for (; start > 0; start -= 1) {
    const older = runs[start - 1] as Run;
    if (older.isBusy || older.bytes <= contentBytesMax) break;
    if (older.bytes > ALONG_FACTOR * bytes || bytes + older.bytes > most) break;
    bytes += older.bytes;
  }
  return runs.slice(start, end);
}

/** Returns the merge within the delta tier that is worth it while nobody writes, of at most `bytesMax`. */
export function pickDeltaAtRest(
  state: CompactionState,
  options: KvOptions,
  bytesMax: number,
): MergePlan | undefined {
  const runs = deltaRuns(state);
  if (runs.length < 2) return undefined;
  const best = lightest(runs, bytesMax);
  if (best.ratio < options.restFraction || bytesOf(best.runs.flatMap(({ files }) => files)) > bytesMax)
    return undefined;
  return planDelta(state, options, best.runs, `nobody writes: ${best.runs.length} delta runs become one`);
}

function planDelta(
  state: CompactionState,
  options: KvOptions,
  runs: readonly Run[],
  reason: string,
): MergePlan {
  return {
    kind: 'merge',
    inputs: runs.flatMap((run) => run.files),
    output: 'delta',
    level: 1,
    run: Math.max(...runs.map((run) => run.run)),
    readable: readableOf(state, options),
    upper: state.upper,
    windowMicros: options.windowMicros,
    reason,
  };
}

/**
 * Returns the run that weighs least against what is newer in its stretch, with all that is newer: at most about `bytesMax`,
 * but the newest two at least.
 */
function lightest(
  runs: readonly Run[],
  bytesMax: number,
): { readonly runs: readonly Run[]; readonly ratio: number } {
  let best = runs.length - 2;
  let bestRatio = 0;
  let newer = 0;
  for (let index = runs.length - 1; index >= 0; index -= 1) {
    const { bytes } = runs[index] as Run;
    const ratio = newer / bytes;
    const isCandidate = index === runs.length - 2 || (newer > 0 && newer + bytes <= bytesMax);
    if (isCandidate && ratio >= bestRatio) {
      best = index;
      bestRatio = ratio;
    }
    newer += bytes;
  }
  return { runs: runs.slice(best), ratio: bestRatio };
}

interface Stretch {
  readonly isBusy: boolean;
  readonly runs: Run[];
}

/** Returns the maximal stretches of neighbours that are all free or all busy, oldest first. */
function stretches(runs: readonly Run[]): Stretch[] {
  const found: Stretch[] = [];
  for (const run of runs) {
    const last = found.at(-1);
    if (last?.isBusy === run.isBusy) last.runs.push(run);
    else found.push({ isBusy: run.isBusy, runs: [run] });
  }
  return found;
}
