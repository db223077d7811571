/**
 * Cutting a merge into base in keys: parts of about equal size, which are merged one by one or side by side.
 *
 *     delta     [──────────────────── 60 ────────────────────]     inputs, of which each part takes its share
 *     ruler     [─ 100 ─)[─ 90 ─)[─ 110 ─)[─ 100 ─)[─ 80 ─)         the largest sequence of disjoint inputs
 *     parts     ──────────────────)─────────────────)────────       cut where files of the ruler begin
 *
 * Bytes are taken to be spread over the keys as those of the ruler are: nothing better is known without reading.
 *
 * Invariants:
 * - Parts are disjoint, ascend and cover all keys. A part without files of delta is none: nothing is to be merged there.
 */
import { compareBytes, EMPTY_BYTES } from '@clortho/base';
import type { KeyRange } from '../versions/clip-range-deletes.ts';
import type { CompactionFile } from './compaction-file.ts';
import { Freed, type Freeing } from './freeing.ts';
import { commonSpan, type Span, spanOf } from './key-span.ts';
import { compareBounds, compareUppers } from './overlap.ts';
import { bytesOf, type Run } from './runs.ts';

/** A part of a merge into base. */
export interface BasePart {
  /** `undefined` if it is the whole. */
  readonly range: KeyRange | undefined;
  readonly delta: readonly CompactionFile[];
  readonly current: readonly CompactionFile[];
  /** What the part takes of the files of delta, by estimate, and what they count for beyond that (`freeing.ts`). */
  readonly deltaBytes: number;
  /** See `MergePlan.freedBytes`. */
  readonly freedBytes?: number | undefined;
}

const EVERYTHING: KeyRange = { lower: EMPTY_BYTES, upper: undefined };

/** Returns the parts of a merge of `runs` into the Current files they overlap, each of about `bytesMax` at most. */
export function baseParts(
  runs: readonly Run[],
  current: readonly CompactionFile[],
  bytesMax: number,
  freeing: Freeing,
): BasePart[] {
  const delta = runs.flatMap((run) => run.files);
  const ruler = largest([current, ...runs.map((run) => inOrder(run.files))]);
  const ranges = cut(ruler, bytesOf(delta) + bytesOf(current), bytesMax);
  // Both bounds ascend in it, which those of the ruler need not: it only estimates.
  const below = [...current].sort(compareBounds);
  const parts = ranges.map((range) => ({
    range: ranges.length === 1 ? undefined : range,
    delta: [] as CompactionFile[],
    current: [] as CompactionFile[],
    deltaBytes: 0,
    freed: new Freed(freeing),
    onRuler: spanOf(ruler, range),
    inCurrent: spanOf(below, range),
  }));
  const rulerBytes = cumulative(ruler, 'bytes');
  const currentBytes = cumulative(below, 'bytes');
  const currentRows = cumulative(below, 'rows');
  // Every file is given to the parts in its reach: parts that looked for their files would look at all of them.
  for (const file of delta) {
    const onRuler = spanOf(ruler, file);
    const inCurrent = spanOf(below, file);
    const whole = sumOf(rulerBytes, onRuler);
    const covered = coveredBy(file, below, inCurrent);
    for (const part of parts.slice(...spanOf(ranges, file))) {
      const reach = commonSpan(inCurrent, part.inCurrent);
      // By the bytes of the ruler, or all of the file where the ruler has none.
      const share = whole === 0 ? 1 : sumOf(rulerBytes, commonSpan(onRuler, part.onRuler)) / whole;
      part.delta.push(file);
      part.deltaBytes += file.bytes * share;
      part.freed.add(file, {
        share,
        rows: sumOf(currentRows, reach),
        bytes: sumOf(currentBytes, reach),
        coveredRows: sumOf(currentRows, commonSpan(covered, reach)),
      });
    }
  }
  for (const file of current)
    for (const part of parts.slice(...spanOf(ranges, file))) part.current.push(file);
  return parts
    .filter((part) => part.delta.length > 0)
    .map(({ range, delta: above, current: inside, deltaBytes, freed }) => ({
      range,
      delta: above,
      current: inside,
      deltaBytes: deltaBytes + freed.bytes,
      freedBytes: freed.expectedBytes,
    }));
}

/** Returns the positions, of those in reach, that a range delete covers whole: it is known of one that is alone in its file. */
function coveredBy(file: CompactionFile, current: readonly CompactionFile[], [start, end]: Span): Span {
  const first = current[start];
  const last = current[end - 1];
  if (file.rows > 0 || file.rangeDeletes !== 1 || first === undefined || last === undefined) return [0, 0];
  const isCutBelow = compareBytes(first.lower, file.lower) < 0;
  const isCutAbove = compareUppers(last.upper, file.upper) > 0;
  return [isCutBelow ? start + 1 : start, isCutAbove ? end - 1 : end];
}

/** Cuts the keys where files of the ruler begin, so that each range holds its share of `bytes` up to `bytesMax`. */
function cut(ruler: readonly CompactionFile[], bytes: number, bytesMax: number): KeyRange[] {
  if (bytes <= bytesMax) return [EVERYTHING];
  const scale = bytes / bytesOf(ruler);
  const ranges: KeyRange[] = [];
  let lower: Uint8Array = EMPTY_BYTES;
  let size = 0;
  for (const file of ruler) {
    const grown = size + file.bytes * scale;
    const isCut = size > 0 && grown > bytesMax && compareBytes(lower, file.lower) < 0;
    if (isCut) {
      ranges.push({ lower, upper: file.lower });
      lower = file.lower;
    }
    size = isCut ? file.bytes * scale : grown;
  }
  ranges.push({ lower, upper: undefined });
  return ranges;
}

/** Returns the sums of a size of the first 0, 1, 2 … files. */
function cumulative(files: readonly CompactionFile[], size: 'bytes' | 'rows'): number[] {
  const marks = [0];
  let sum = 0;
  for (const file of files) {
    sum += file[size];
    marks.push(sum);
  }
  return marks;
}

/** Returns what the files at the positions come to. */
function sumOf(marks: readonly number[], [start, end]: Span): number {
  return end <= start ? 0 : (marks[end] as number) - (marks[start] as number);
}

function largest(sequences: readonly (readonly CompactionFile[])[]): readonly CompactionFile[] {
  const [best] = sequences
    .map((files) => ({ files, bytes: bytesOf(files) }))
    .sort((left, right) => right.bytes - left.bytes);
  return best?.files ?? [];
}

function inOrder(files: readonly CompactionFile[]): CompactionFile[] {
  return [...files].sort((left, right) => compareBytes(left.lower, right.lower));
}
