/**
 * Where files end because their range deletes fill them, whether there are rows or not.
 *
 *     range deletes   [a─b) [c─d) [e─f) │ [g─h) [i─j) │ [k─l)         a fence stands where one begins
 *                        [b ─────────── │ ─────────── │ ──── m)       what crosses it is in both files
 *
 * Invariants:
 * - What crosses a fence is at most half of what the file before it has, in bytes and with the fence for a bound: all files together
 *   have a small multiple of what was given.
 */
import { compareBytes } from '@clortho/base';
import { RANGE_DELETES_MAX, type RangeDelete } from '@clortho/sst';

/** What each counts for beside its bounds: many short ones fill a file as well. */
const ENTRY_BYTES = 64;
/** Half as many as a file can hold, and a quarter of the bytes. */
const FILE_BYTES_MAX = (ENTRY_BYTES * RANGE_DELETES_MAX) / 2;
/** Every file looks at all range deletes: files that are to be small grow, rather than be many more than this. */
const FILES = 16;

/** Returns the keys, ascending views, that cut range deletes in any order into files of about `fileBytes`. */
export function rangeDeleteFences(rangeDeletes: readonly RangeDelete[], fileBytes: number): Uint8Array[] {
  const allBytes = rangeDeletes.reduce((sum, range) => sum + sizeOf(range), 0);
  const fullBytes = Math.min(Math.max(fileBytes, allBytes / FILES), FILE_BYTES_MAX);
  if (allBytes <= fullBytes) return [];
  const byStart = rangeDeletes.toSorted((left, right) => compareBytes(left.start, right.start));
  const byEnd = byStart.toSorted((left, right) => compareBytes(left.end, right.end));
  const fences: Uint8Array[] = [];
  let ended = 0;
  let crossingBytes = 0;
  let bytes = 0;
  for (const [begun, range] of byStart.entries()) {
    // It ends behind its start, so the list does not run out.
    for (; compareBytes((byEnd[ended] as RangeDelete).end, range.start) <= 0; ended += 1)
      crossingBytes -= sizeOf(byEnd[ended] as RangeDelete);
    const cutBytes = crossingBytes + (begun - ended) * range.start.length;
    if (bytes >= fullBytes && 2 * cutBytes <= bytes) {
      fences.push(range.start);
      bytes = cutBytes;
    }
    bytes += sizeOf(range);
    crossingBytes += sizeOf(range);
  }
  return fences;
}

function sizeOf({ start, end }: RangeDelete): number {
  return start.length + end.length + ENTRY_BYTES;
}
