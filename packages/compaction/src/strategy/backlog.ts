/**
 * Backlogs: more runs than one merge can have open, as where commits went on and nobody compacted. They are merged in passes, like those of an
 * external sort: as many neighbours at a time as fit, the lightest first, until all that is left does.
 *
 *     oldest ─────────────────────────────────────────► newest        where four fit
 *     900   1  1  1  1   1  1  1  1   1
 *           └────────┘   └────────┘                     and then 900, 4, 4 and 1 are one merge
 *
 * Invariants:
 * - Runs that share no keys are no backlog, however many: a merge opens one after the other.
 * - A row is written once more for every pass, and there are logarithmically many.
 */
import type { MergeLimits } from './options.ts';
import { disjointChains } from './overlap.ts';
import type { Run } from './runs.ts';

/** What a merge holds of an input beside its bytes: the index, and a decoded block. */
const OPEN_BYTES_EXTRA = 128 * 1024;
/** Of a larger input it holds what it reads, and what it has asked for ahead. */
const OPEN_BYTES_MOST = 2 * 1024 * 1024;
/** The oldest neighbours go first unless they are so much heavier than others, or odd ones would be left between what was merged. */
const HEAVIER_TIMES_MAX = 1.5;

/** Tells whether a merge of all these runs would hold more of them than it may. */
export function isBacklog(runs: readonly Run[], { openBytesMax }: MergeLimits): boolean {
  if (runs.length <= 2 || runs.reduce((sum, run) => sum + openBytesOf(run), 0) <= openBytesMax) return false;
  const chains = disjointChains(
    runs.flatMap(({ files }) => files),
    (file) => file,
  );
  const largest = chains.map((chain) => chain.reduce((most, file) => Math.max(most, openBytesOf(file)), 0));
  return largest.reduce((sum, bytes) => sum + bytes, 0) > openBytesMax;
}

/** Returns the oldest runs that one merge takes, but two at least, if there are two. */
export function oldestPass(runs: readonly Run[], limits: MergeLimits): readonly Run[] {
  const [first] = passesOf(runs, limits);
  return first === undefined ? runs : runs.slice(first.start, first.end);
}

/**
 * Returns the free neighbours that fill one merge, or end the backlog, and have about the fewest bytes for each run that goes. `undefined` if
 * there are none, or if the merges that are under way will end it.
 */
export function lightestPass(runs: readonly Run[], limits: MergeLimits): readonly Run[] | undefined {
  // Busy neighbours count for the one run that they become.
  const left = runs.map((run, at) =>
    run.isBusy ? (runs[at - 1]?.isBusy ? 0 : OPEN_BYTES_MOST) : openBytesOf(run),
  );
  const excess = left.reduce((sum, bytes) => sum + bytes, 0) - limits.openBytesMax;
  if (excess <= 0) return undefined;
  // One more becomes their output, and one more may not fit.
  const openBytesMax = Math.min(limits.openBytesMax, excess + 2 * OPEN_BYTES_MOST);
  const passes = [...passesOf(runs, { ...limits, openBytesMax })];
  const least = passes.reduce((cost, pass) => Math.min(cost, pass.cost), Number.POSITIVE_INFINITY);
  const pass = passes.find(({ cost }) => cost <= HEAVIER_TIMES_MAX * least);
  return pass && runs.slice(pass.start, pass.end);
}

/** The runs `[start, end)`, and how many bytes are written for each that there is less afterwards. */
interface Pass {
  readonly start: number;
  readonly end: number;
  readonly cost: number;
}

/** Yields all free neighbours, two at least, to which the next one cannot be added; the oldest first. */
function* passesOf(runs: readonly Run[], { openBytesMax, inputBytesMax }: MergeLimits): Generator<Pass> {
  let [start, open, bytes] = [0, 0, 0];
  for (const [end, next] of runs.entries()) {
    if (next.isBusy) {
      [start, open, bytes] = [end + 1, 0, 0];
      continue;
    }
    while (
      end - start >= 2 &&
      (open + openBytesOf(next) > openBytesMax || bytes + next.bytes > inputBytesMax)
    ) {
      yield { start, end, cost: bytes / (end - start - 1) };
      const oldest = runs[start++] as Run;
      open -= openBytesOf(oldest);
      bytes -= oldest.bytes;
    }
    open += openBytesOf(next);
    bytes += next.bytes;
  }
}

function openBytesOf({ bytes }: { readonly bytes: number }): number {
  return Math.min(bytes + OPEN_BYTES_EXTRA, OPEN_BYTES_MOST);
}
