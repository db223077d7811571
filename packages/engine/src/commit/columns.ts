/** The operations of a group of batches on one family, in one piece of memory, numbered in the order in which they came. */
import { type Steps, unfilledMemory } from '@clortho/base';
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

/** A step has about so many operations. A batch counts for some more, and so many bytes that are copied for one. */
const STEP_OPERATIONS = 16_384;
const OPERATIONS_PER_BATCH = 8;
const BYTES_PER_OPERATION = 64;

/** Comes to the columns of each family that the batches write to. They borrow the bytes where all lie in one piece of memory. */
export function* gatherColumns(batches: readonly ParsedBatch[]): Steps<Columns[]> {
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
  const all: Columns[] = [];
  for (const ofFamily of parts.values()) all.push(yield* join(ofFamily));
  return all;
}

function* join(parts: readonly FamilyOperations[]): Steps<Columns> {
  const { count, length, shared, sharedStart } = extentOf(parts);
  const ranges: RangeOperation[] = [];
  const columns: Columns = {
    family: (parts.at(-1) as FamilyOperations).family,
    bytes: shared ?? new Uint8Array(unfilledMemory(length)),
    length,
    keyStarts: new Uint32Array(count),
    keyEnds: new Uint32Array(count),
    valueEnds: new Uint32Array(count),
    kinds: new Uint8Array(count),
    ranges,
  };
  let [first, end, work] = [0, 0, 0];
  for (const part of parts) {
    const used = usedBytes(part);
    // What is to be added to an offset.
    const base = shared === undefined ? end - (part.offsets[0] as number) : 0 - sharedStart;
    const weight = shared === undefined ? 1 + used / (BYTES_PER_OPERATION * part.count) : 1;
    for (const range of part.ranges) ranges.push({ ...range, before: range.before + first });
    for (let from = 0, to = 0; from < part.count; from = to) {
      to = Math.min(part.count, from + Math.ceil(STEP_OPERATIONS / weight));
      if (shared === undefined) copyBytesOf(part, from, to, columns, base);
      placeOperations(part, from, to, columns, base, first);
      work += OPERATIONS_PER_BATCH + weight * (to - from);
      if (work < STEP_OPERATIONS) continue;
      work = 0;
      yield;
    }
    first += part.count;
    end += used;
  }
  return columns;
}

/** How many operations and bytes there are; if all lie in one piece of memory, a view that has them, and where that begins. */
interface Extent {
  readonly count: number;
  readonly length: number;
  readonly shared: Uint8Array | undefined;
  readonly sharedStart: number;
}

function extentOf(parts: readonly FamilyOperations[]): Extent {
  const { bytes } = parts[0] as FamilyOperations;
  let [count, length, from, to] = [0, 0, Number.POSITIVE_INFINITY, 0];
  let isTogether = true;
  for (const part of parts) {
    from = Math.min(from, part.offsets[0] as number);
    to = Math.max(to, part.offsets[2 * part.count] as number);
    count += part.count;
    length += usedBytes(part);
    isTogether &&= part.bytes === bytes;
  }
  return { count, length, shared: isTogether ? bytes.subarray(from, to) : undefined, sharedStart: from };
}

/** Copies the keys and values of the operations `[from, to)`. */
function copyBytesOf(
  { bytes, offsets }: FamilyOperations,
  from: number,
  to: number,
  columns: Columns,
  base: number,
): void {
  const start = offsets[2 * from] as number;
  columns.bytes.set(bytes.subarray(start, offsets[2 * to]), base + start);
}

/** Tells the columns of the operations `[from, to)` of a part that comes after `first` others. */
function placeOperations(
  part: FamilyOperations,
  from: number,
  to: number,
  { keyStarts, keyEnds, valueEnds, kinds }: Columns,
  base: number,
  first: number,
): void {
  const { offsets } = part;
  for (let index = from; index < to; index += 1) {
    keyStarts[first + index] = base + (offsets[2 * index] as number);
    keyEnds[first + index] = base + (offsets[2 * index + 1] as number);
    valueEnds[first + index] = base + (offsets[2 * index + 2] as number);
    kinds[first + index] = part.kinds[index] as number;
  }
}

function usedBytes({ offsets, count }: FamilyOperations): number {
  return (offsets[2 * count] as number) - (offsets[0] as number);
}
