/** The operations of a group of batches on one family, in one piece of memory, numbered in the order in which they came. */
import { type Blank, blankOf, eachInSteps, type Steps, unfilledMemory } from '@clortho/base';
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

/** A step has so many operations, or up to twice that. */
const STEP_OPERATIONS = 16_384;
/** A batch or a range delete counts for so many, … */
const OPERATIONS_PER_OBJECT = 8;
/** … and so many bytes that are copied for one, by the average of their batch. */
const BYTES_PER_OPERATION = 64;

/** Comes to the columns of each family that the batches write to. They borrow the bytes where all lie in one piece of memory. */
export function* gatherColumns(batches: readonly ParsedBatch[]): Steps<Columns[]> {
  // By number: a family that was bound anew, to other functions, is the same one.
  const byFamily = new Map<number, Parts>();
  yield* eachInSteps(batches, ({ families }) => {
    for (const operations of families) {
      const { number } = operations.family.record;
      let parts = byFamily.get(number);
      if (parts === undefined) byFamily.set(number, (parts = new Parts()));
      parts.add(operations);
    }
  });
  const all: Columns[] = [];
  for (const parts of byFamily.values()) {
    if (all.length > 0) yield;
    all.push(yield* join(parts));
  }
  return all;
}

/** What the batches have for one family, and how many operations and bytes that is. */
class Parts {
  static #blank: Blank;
  readonly list: FamilyOperations[] = [];
  count = 0;
  length = 0;
  /** Whether all lie in one piece of memory: then within `[from, to)` of it. */
  areTogether = true;
  from = Number.POSITIVE_INFINITY;
  to = 0;

  constructor() {
    if (!Parts.#blank) Parts.#blank = blankOf(Parts, this);
  }

  add(part: FamilyOperations): void {
    this.list.push(part);
    this.count += part.count;
    this.length += usedBytes(part);
    this.areTogether &&= part.bytes === this.list[0]?.bytes;
    this.from = Math.min(this.from, part.offsets[0] as number);
    this.to = Math.max(this.to, part.offsets[2 * part.count] as number);
  }
}

function* join(parts: Parts): Steps<Columns> {
  const { list, count, length, areTogether } = parts;
  const { family, bytes } = list.at(-1) as FamilyOperations;
  const ranges: RangeOperation[] = [];
  const columns: Columns = {
    family,
    bytes: areTogether ? bytes.subarray(parts.from, parts.to) : new Uint8Array(unfilledMemory(length)),
    length,
    keyStarts: new Uint32Array(count),
    keyEnds: new Uint32Array(count),
    valueEnds: new Uint32Array(count),
    kinds: new Uint8Array(count),
    ranges,
  };
  let [first, end, work] = [0, 0, 0];
  for (const part of list) {
    const used = usedBytes(part);
    // What is to be added to an offset.
    const base = areTogether ? 0 - parts.from : end - (part.offsets[0] as number);
    const weight = areTogether ? 1 : 1 + used / (BYTES_PER_OPERATION * part.count);
    for (let from = 0, to = 0; from < part.count; from = to) {
      if (from > 0) yield;
      to = Math.min(part.count, from + Math.ceil(STEP_OPERATIONS / weight));
      if (!areTogether) copyBytesOf(part, from, to, columns, base);
      placeOperations(part, from, to, columns, base, first);
      work += weight * (to - from);
    }
    if (part.ranges.length > 0) yield* placeRanges(part, ranges, first);
    first += part.count;
    end += used;
    work += OPERATIONS_PER_OBJECT * (1 + part.ranges.length);
    if (work < STEP_OPERATIONS) continue;
    work = 0;
    yield;
  }
  return columns;
}

function placeRanges(part: FamilyOperations, ranges: RangeOperation[], first: number): Steps<void> {
  return eachInSteps(part.ranges, (range) => ranges.push({ ...range, before: range.before + first }));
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
