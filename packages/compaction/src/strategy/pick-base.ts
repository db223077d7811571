/**
 * Merging delta into base: the oldest delta runs with the Current files they overlap, whole or a range of keys.
 *
 * The newest runs that come to little wait for the next time: a run that goes into base stays where reads look until it is
 * there, and cannot be merged with others meanwhile.
 *
 * Invariants:
 * - The runs begin with the oldest and are contiguous: the intervals that base writes down are exact only if nothing
 *   older or between remains in delta.
 * - Every Current file that shares a key with a chosen delta file within the range is an input. The others between them
 *   are fences.
 * - Ranges of merges that run side by side are disjoint; an input may then be shared, each takes its part of it.
 */
import { type BasePart, baseParts } from './base-parts.ts';
import type { CompactionFile } from './compaction-file.ts';
import type { Freeing } from './freeing.ts';
import { coverOf } from './key-span.ts';
import type { KvOptions } from './options.ts';
import { pickDelta } from './pick-delta.ts';
import type { CompactionState, MergePlan } from './plan.ts';
import { archivedUpTo, readableOf } from './readable.ts';
import {
  bytesOf,
  deltaRuns,
  filesOf,
  greatest,
  isContent,
  isReplaced,
  mergedDeletes,
  type Run,
  rangesOverlap,
  takenRunsMax,
} from './runs.ts';
import { TakenKeys } from './taken-keys.ts';

/** What the newest runs may come to, as a fraction of all, to wait for the next merge into base. */
const LIGHT_FRACTION = 0.3;
/** A delete counts for so much of an operand: only scans go through many, and only the first of a process. */
const DELETE_WEIGHT = 1 / 8;
/** A row that a range delete or a row filter may have ended counts for less: it may be alive, and then base only gets smaller files. */
const ROW_WEIGHT = 1 / 32;
/** What a row takes at least once it is decoded; versions of a small value are stored in five or six. */
const ROW_BYTES_MIN = 32;

/** Returns the merge into base that is due, if any: where delta is largest in proportion to what lies below. */
export function pickBase(state: CompactionState, options: KvOptions): MergePlan | undefined {
  const all = deltaRuns(state);
  const runs = withoutLightest(untilReplaced(state, all.slice(0, takenRunsMax(all, options))));
  // Of those that have no object, the room for them is the limit; those that are being merged are about to be one.
  const stored = all.filter((run) => !isContent(run));
  const staying = stored.filter((run) => !isGoing(state, run));
  const count = staying.length + Math.min(1, stored.length - staying.length);
  const areTooMany = count > options.deltaRunsMax && !areLight(state, options, all);
  const isSmall =
    sizeOf(runs) < options.baseBytesMin && unresolvedIn(runs, options) < options.baseUnresolvedMin;
  const hasDeletes = runs.some(({ files }) => files.some((file) => mergedDeletes(file) > 0));
  if (runs.length === 0 || (!areTooMany && isSmall && !hasDeletes)) return undefined;
  const current = overlappingCurrent(state, runs);
  const fraction = dueFraction(state, options);
  if (!areTooMany && !hasDeletes && !options.isFiltered && isOneLightPart(runs, current, fraction, options))
    return undefined;
  const parts = freeParts(state, runs, current, options);
  const bytes = parts.reduce((sum, { deltaBytes }) => sum + deltaBytes, 0);
  if (!areTooMany && isSmall && bytes < options.baseBytesMin) return undefined;
  const isDue = (part: BasePart): boolean =>
    areTooMany
      ? part.delta.some((file) => file.run === runs[0]?.run)
      : part.deltaBytes >= fraction * bytesOf(part.current);
  const due = parts.filter(isDue);
  const [part] = due.sort((left, right) => weightOf(right) - weightOf(left));
  if (part === undefined) return undefined;
  const reason = areTooMany
    ? `${count} delta runs are more than ${options.deltaRunsMax}`
    : `${Math.round(part.deltaBytes)} bytes of delta over ${bytesOf(part.current)} of current`;
  return planBase(state, options, part, reason);
}

/** Returns the fraction of Current at which delta goes into it. */
function dueFraction({ fillsCache }: CompactionState, { baseFraction, cachedFraction }: KvOptions): number {
  return fillsCache === true ? Math.min(baseFraction, cachedFraction) : baseFraction;
}

/** Tells, without cutting, whether runs go into base whole and are not worth that by their bytes: it is asked after every commit. */
function isOneLightPart(
  runs: readonly Run[],
  current: readonly CompactionFile[],
  fraction: number,
  options: KvOptions,
): boolean {
  const [above, below] = [bytesOf(runs), bytesOf(current)];
  return above + below <= options.partBytesMax && above < fraction * below;
}

/** Returns the bytes of runs; of those that were merged, no fewer than their rows take in the memory of a reader. */
function sizeOf(runs: readonly Run[]): number {
  const ofFile = ({ bytes, rows, level }: CompactionFile): number =>
    level === 0 ? bytes : Math.max(bytes, ROW_BYTES_MIN * rows);
  return runs.flatMap(({ files }) => files).reduce((sum, file) => sum + ofFile(file), 0);
}

/** Returns how much reads may have to go through in runs, in operands. What is straight from a commit does not count. */
function unresolvedIn(runs: readonly Run[], { isFiltered }: KvOptions): number {
  const merged = runs.flatMap(({ level, files }) => (level === 0 ? [] : files));
  const mayBeDead = isFiltered || merged.some(({ rangeDeletes }) => rangeDeletes > 0);
  const countOf = ({ rows, merges, deletes, rangeDeletes }: CompactionFile): number =>
    merges + rangeDeletes + DELETE_WEIGHT * deletes + (mayBeDead ? ROW_WEIGHT * rows : 0);
  return merged.reduce((sum, file) => sum + countOf(file), 0);
}

/** Tells whether many runs come to so little that they are merged with each other first: base would be written again for nothing. */
function areLight(state: CompactionState, options: KvOptions, runs: readonly Run[]): boolean {
  const bytes = runs.reduce((sum, run) => sum + run.bytes, 0);
  const isLight = bytes < options.restFraction * bytesOf(overlappingCurrent(state, runs));
  return isLight && pickDelta(state, options) !== undefined;
}

/** Returns the merge of delta into base that is worth it while nobody writes, of at most `bytesMax`: the heaviest part of keys. */
export function pickBaseAtRest(
  state: CompactionState,
  options: KvOptions,
  bytesMax: number,
): MergePlan | undefined {
  const runs = deltaRuns(state);
  if (runs.length === 0) return undefined;
  // Deletes straight from a commit count as well, once no readable time needs what they delete.
  const counts = (file: CompactionFile): boolean =>
    mergedDeletes(file) > 0 || file.maxTimestamp <= state.horizon;
  const current = overlappingCurrent(state, runs);
  const freeing = { counts, upper: Number.POSITIVE_INFINITY, areDoubted: false };
  const parts = freeParts(state, runs, current, options, freeing).filter((part) => {
    const below = bytesOf(part.current);
    return part.deltaBytes >= options.restFraction * below && part.deltaBytes + below <= bytesMax;
  });
  const [part] = parts.sort((left, right) => weightOf(right) - weightOf(left));
  if (part === undefined) return undefined;
  const reason = `nobody writes: ${Math.round(part.deltaBytes)} bytes of delta over ${bytesOf(part.current)} of current`;
  return planBase(state, options, part, reason);
}

/** Returns a merge of delta into base, the lowest keys first, with the Current files it overlaps or with all of them. */
export function planWholeBase(
  state: CompactionState,
  options: KvOptions,
  isFull: boolean,
): MergePlan | undefined {
  const runs = untilReplaced(state, deltaRuns(state));
  if (runs.length === 0) return undefined;
  const current = isFull ? filesOf(state, 'current') : overlappingCurrent(state, runs);
  const [part] = freeParts(state, runs, current, options);
  return part && planBase(state, options, part, 'all of delta goes into base on demand');
}

/** Returns the oldest runs, up to the first that a running job replaces. */
function untilReplaced(state: CompactionState, runs: readonly Run[]): Run[] {
  const replaced = runs.findIndex((run) => isGoing(state, run));
  return replaced === -1 ? [...runs] : runs.slice(0, replaced);
}

/** Tells whether a running job replaces a run. */
function isGoing(state: CompactionState, { files }: Run): boolean {
  return files.some((file) => isReplaced(state, file));
}

/** Returns the runs without the newest that come to less than a fraction of all. */
function withoutLightest(runs: readonly Run[]): Run[] {
  const most = (1 - LIGHT_FRACTION) * bytesOf(runs);
  let bytes = 0;
  const last = runs.findIndex((run) => {
    bytes += run.bytes;
    return bytes >= most;
  });
  return runs.slice(0, last + 1);
}

function overlappingCurrent(state: CompactionState, runs: readonly Run[]): CompactionFile[] {
  const delta = new TakenKeys(runs.flatMap((run) => run.files));
  return filesOf(state, 'current').filter((file) => delta.meets(file));
}

/** Returns the parts in which no running job takes a file or writes. */
function freeParts(
  state: CompactionState,
  runs: readonly Run[],
  current: readonly CompactionFile[],
  { partBytesMax, isFiltered }: KvOptions,
  { counts, upper, areDoubted }: Omit<Freeing, 'isFiltered'> = {
    areDoubted: state.wereDeletesInVain === true,
    counts: (file) => mergedDeletes(file) > 0,
    upper: state.upper,
  },
): BasePart[] {
  const freeing = { counts, upper, areDoubted, isFiltered };
  const written = new TakenKeys((state.intoBase ?? []).map((job) => job.range));
  return baseParts(runs, current, partBytesMax, freeing).filter(
    ({ range, delta, current: inside }) =>
      !written.meets(range ?? coverOf([...delta, ...inside])) &&
      !inside.some((file) => isReplaced(state, file)),
  );
}

function weightOf({ deltaBytes, current }: BasePart): number {
  return deltaBytes / Math.max(1, bytesOf(current));
}

/** Returns the merge of a part into base. */
export function planBase(
  state: CompactionState,
  options: KvOptions,
  part: Omit<BasePart, 'deltaBytes'>,
  reason: string,
): MergePlan {
  const { range, delta, current, freedBytes } = part;
  const inputs = [...delta, ...current];
  const isInput = new Set(inputs);
  const run = delta.length === 0 ? 0 : greatest(delta, 'run');
  return {
    kind: 'merge',
    inputs,
    output: 'base',
    level: 0,
    run,
    readable: readableOf(state, options),
    upper: state.upper,
    windowMicros: options.windowMicros,
    archivedUpTo: archivedUpTo(state, options),
    forgetUpTo: options.forgetTimestamps ? forgettable(state, run) : undefined,
    range,
    freedBytes,
    fences: filesOf(state, 'current')
      .filter((file) => !isInput.has(file) && (range === undefined || rangesOverlap(file, range)))
      .map((file) => file.lower),
    reason,
  };
}

/**
 * Returns up to which timestamp rows may be taken for as old as that: no readable time lies before it, and every newer
 * version of their keys, which is in newer runs than `run`, lies above it.
 */
export function forgettable({ horizon, pins }: CompactionState, run: number): number | undefined {
  const upTo = Math.min(horizon, run);
  return pins.some((pin) => pin < upTo) ? undefined : upTo;
}
