/** The operations of a group of batches on one family, in one piece of memory, numbered in the order in which they came. */
import type { RowSlices } from '@clortho/sst';
import type { Family } from '../catalog/family.ts';
import type { ParsedBatch } from '../input/batch.ts';
import type { FamilyOperations, RangeOperation } from '../input/family-operations.ts';

/** A slice for each operation. */
export interface Columns extends RowSlices {
  readonly family: Family;
  /** How many of the bytes are theirs. */
  readonly length: number;
  readonly kinds: Uint8Array;
  readonly ranges: readonly RangeOperation[];
}

/** Returns the columns of each family that the batches write to. They borrow the bytes where all lie in one piece of memory. */
export function gatherColumns(batches: readonly ParsedBatch[]): Columns[] {
  // By number: a family that was bound anew, to other functions, is the same one.
  const parts = new Map<number, FamilyOperations[]>();
  for (const { families } of batches) {
    for (const operations of families) {
      const { number } = operations.family.record;
      const known = parts.get(number);
      if (known === undefined) parts.set(number, [operations]);
      else known.push(operations);
    }
  }
  return [...parts.values()].map(join);
}

function join(parts: readonly FamilyOperations[]): Columns {
  const { family } = parts.at(-1) as FamilyOperations;
  let count = 0;
  let length = 0;
  let [from, to] = [Number.POSITIVE_INFINITY, 0];
  for (const part of parts) {
    from = Math.min(from, part.offsets[0] as number);
    to = Math.max(to, part.offsets[2 * part.count] as number);
    count += part.count;
    length += usedBytes(part);
  }
  const shared = parts[0]?.bytes;
  const isTogether = shared !== undefined && parts.every((part) => part.bytes === shared);
  const bytes = isTogether ? shared.subarray(from, to) : new Uint8Array(length);
  const keyStarts = new Uint32Array(count);
  const keyEnds = new Uint32Array(count);
  const valueEnds = new Uint32Array(count);
  const kinds = new Uint8Array(count);
  const ranges: RangeOperation[] = [];
  let first = 0;
  let end = 0;
  for (const part of parts) {
    const { offsets } = part;
    const [start, used] = [offsets[0] as number, usedBytes(part)];
    // What is to be added to an offset.
    const base = isTogether ? 0 - from : end - start;
    if (!isTogether) bytes.set(part.bytes.subarray(start, start + used), end);
    for (const range of part.ranges) ranges.push({ ...range, before: range.before + first });
    for (let index = 0; index < part.count; index += 1) {
      keyStarts[first + index] = base + (offsets[2 * index] as number);
      keyEnds[first + index] = base + (offsets[2 * index + 1] as number);
      valueEnds[first + index] = base + (offsets[2 * index + 2] as number);
      kinds[first + index] = part.kinds[index] as number;
    }
    first += part.count;
    end += used;
  }
  return { family, bytes, length, keyStarts, keyEnds, valueEnds, kinds, ranges };
}

function usedBytes({ offsets, count }: FamilyOperations): number {
  return (offsets[2 * count] as number) - (offsets[0] as number);
}
