/**
 * Files of Current that a row filter has let go half of: merged by themselves, since nobody may ever write their keys again.
 *
 *     current     [2)[─── 32, half expired ───)[──── 32 ────)
 *     merged      [─────── 18 ───────)                            small neighbours go along, or what is left of each file would be one
 *
 * Invariants:
 * - Such a merge drops rows, or leaves of a part of a file one that says what is true of it: it is not due again.
 * - It writes about twice what it frees, at most.
 * - One at a time, and none beside another merge into base: those are planned first, and would never find their keys free.
 */
import type { KeyRange } from '../versions/clip-range-deletes.ts';
import type { CompactionFile } from './compaction-file.ts';
import type { KvOptions } from './options.ts';
import { compareUppers } from './overlap.ts';
import { planBase } from './pick-base.ts';
import type { CompactionState, MergePlan } from './plan.ts';
import { isReadable } from './readable.ts';
import { filesOf, isReplaced, rangesOverlap } from './runs.ts';

/** What the neighbours that go along with a file may come to, as a fraction of it. */
const NEIGHBOURS_FRACTION = 0.5;

/** Returns the merge of the first file of Current of which no readable time needs half, if there is one. */
export function pickFiltered(state: CompactionState, options: KvOptions): MergePlan | undefined {
  const isDue = (file: CompactionFile): boolean =>
    file.medianExpiry !== undefined &&
    !isReadable(state, file.minTimestamp, file.medianExpiry) &&
    !isReplaced(state, file);
  if (options.versions > 0 || (state.intoBase ?? []).length > 0 || !state.files.some(isDue)) return undefined;
  const all = filesOf(state, 'current');
  const current = withNeighbours(state, all, all.findIndex(isDue));
  const part = { range: rangeOf(current), delta: [], current };
  return planBase(state, options, part, 'the row filter has let go half of a file');
}

/** Returns the file at a position and the small ones next to it; none where the cut bounds of long keys do not tell who is next. */
function withNeighbours(
  state: CompactionState,
  all: readonly CompactionFile[],
  at: number,
): CompactionFile[] {
  const due = all[at] as CompactionFile;
  let room = NEIGHBOURS_FRACTION * due.bytes;
  const take = (file: CompactionFile | undefined): boolean => {
    if (file === undefined || file.bytes > room || isReplaced(state, file)) return false;
    room -= file.bytes;
    return true;
  };
  let [start, end] = [at, at + 1];
  while (take(all[start - 1])) start -= 1;
  while (take(all[end])) end += 1;
  const files = all.slice(start, end);
  const range = rangeOf(files);
  return all.filter((file) => rangesOverlap(file, range)).length === files.length ? files : [due];
}

/** Returns the keys from the first of files in order to the last of any. */
function rangeOf(files: readonly CompactionFile[]): KeyRange {
  const uppers = files.map(({ upper }) => upper);
  const upper = uppers.reduce((most, next) => (compareUppers(next, most) > 0 ? next : most));
  return { lower: (files[0] as CompactionFile).lower, upper };
}
