/**
 * Keys that files or jobs have: whether a range meets one of them is found by bisection, however they overlap.
 *
 *     added     [a ──── f)        [m ── p)
 *                   [d ──── h)            [p ─ s)
 *     kept      [a ──────── h)    [m ── p)[p ─ s)
 *
 * Invariants:
 * - What is kept is disjoint and ascends.
 */
import { compareBytes } from '@clortho/base';
import type { KeyRange } from '../versions/clip-range-deletes.ts';
import { spanOf } from './key-span.ts';
import { compareUppers } from './overlap.ts';

/** See the module. */
export class TakenKeys {
  readonly #ranges: KeyRange[] = [];

  /** Takes the keys of these ranges, which may be in any order. */
  constructor(ranges: readonly KeyRange[] = []) {
    // In order, all that is added goes to the end, where it costs least.
    for (const range of [...ranges].sort((left, right) => compareBytes(left.lower, right.lower)))
      this.add(range);
  }

  /** Takes the keys of one more range. */
  add(range: KeyRange): void {
    const [start, end] = spanOf(this.#ranges, range);
    const isFree = start >= end;
    const first = isFree ? range : (this.#ranges[start] as KeyRange);
    const last = isFree ? range : (this.#ranges[end - 1] as KeyRange);
    const lower = compareBytes(first.lower, range.lower) < 0 ? first.lower : range.lower;
    const upper = compareUppers(last.upper, range.upper) > 0 ? last.upper : range.upper;
    this.#ranges.splice(start, end - start, { lower, upper });
  }

  /** Tells whether a key of the range is taken. */
  meets(range: KeyRange): boolean {
    const [start, end] = spanOf(this.#ranges, range);
    return start < end;
  }
}

/** Returns files that are in order of their lower bounds, apart where no file links them: a merge of one cluster reaches across no other file. */
export function clustersOf<File extends KeyRange>(files: readonly File[]): File[][] {
  const clusters: File[][] = [];
  const taken = new TakenKeys();
  for (const file of files) {
    if (taken.meets(file)) clusters.at(-1)?.push(file);
    else clusters.push([file]);
    taken.add(file);
  }
  return clusters;
}
