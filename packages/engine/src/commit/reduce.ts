/**
 * Reducing: the operations of a group of batches become, per shard of a map and family, sorted rows with one row per key.
 *
 *     batches ── gather ──► columns of a family ── sort ──► order ── fold equal keys ──► rows ── cut at shards ──► row sets
 *
 * All of them get the same timestamp, so what a later operation overrides must go before anything is written.
 *
 * Invariants:
 * - Per shard and family every key has at most one row, and rows are in key order.
 * - A range delete covers strictly older timestamps; rows of the same group that it covers and that came before
 *   it are dropped here, rows that came after it stay.
 * - Range deletes that overlap become one: at most one of a commit covers a key.
 * - Rows are numbers: their bytes stay where they were gathered.
 */
import {
  compareBytes,
  compareSlices,
  eachInSteps,
  equalSlices,
  partitionPoint,
  type Steps,
} from '@clortho/base';
import { mergeValues } from '@clortho/compaction';
import type { ShardMap } from '@clortho/manifest';
import {
  DELETE,
  MERGE,
  PUT,
  RangeDeleteIndex,
  type RowKind,
  sortKeySlicesInSteps,
  sortKeysInSteps,
} from '@clortho/sst';
import type { Family } from '../catalog/family.ts';
import type { ParsedBatch } from '../input/batch.ts';
import { type Columns, gatherColumns } from './columns.ts';

/** Sorted rows of a group: row i is operation `order[i]` of the columns. */
export interface ReducedRows {
  readonly columns: Columns;
  readonly order: Uint32Array;
  /** What each row is: the kind of its operation, unless it was folded. */
  readonly kinds: Uint8Array;
  /** The values of rows that were folded, by operation. */
  readonly values: ReadonlyMap<number, Uint8Array>;
}

/** Where the rows of a file belong. */
export interface RowPlace {
  /** The number of the shard. */
  readonly shard: number;
  readonly family: Family;
}

/** What one shard and family gets: the content of one SST. */
export interface RowSet extends RowPlace {
  readonly rows: ReducedRows;
  readonly rangeDeletes: readonly Bounds[];
}

interface Bounds {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
}

/** So many operations are gone through in one step, which merges up to twice as many operands. */
const STEP_OPERATIONS = 1024;

/** Comes to the row sets of batches, by shard and family number. Empty ones are left out. Throws what a merge operator throws. */
export function* reduceBatches(batches: readonly ParsedBatch[], map: ShardMap): Steps<RowSet[]> {
  const sets: RowSet[] = [];
  for (const columns of yield* gatherColumns(batches)) {
    const ranges = columns.ranges.length < 2 ? columns.ranges : yield* joined(columns.ranges);
    sets.push(...cutAtShards(yield* reduceColumns(columns), ranges, map));
  }
  return sets.sort(
    (left, right) => left.shard - right.shard || left.family.record.number - right.family.record.number,
  );
}

/** `ranges` are disjoint and ascending. */
function cutAtShards(rows: ReducedRows, ranges: readonly Bounds[], map: ShardMap): RowSet[] {
  const { family } = rows.columns;
  const sets: RowSet[] = [];
  let start = 0;
  for (const [position, shard] of map.shards.entries()) {
    const split = map.splits[position];
    const end = split === undefined ? rows.order.length : firstRowFrom(rows, split);
    const rangeDeletes = ranges.length === 0 ? ranges : clipped(ranges, map.splits[position - 1], split);
    if (start < end || rangeDeletes.length > 0) {
      const [order, kinds] = [rows.order.subarray(start, end), rows.kinds.subarray(start, end)];
      sets.push({ shard, family, rows: { ...rows, order, kinds }, rangeDeletes });
    }
    start = end;
  }
  return sets;
}

/** Returns disjoint ranges that cover the same keys, ascending. Those that only touch stay apart: compaction counts them for what they free. */
function* joined(ranges: readonly Bounds[]): Steps<readonly Bounds[]> {
  const all: { readonly start: Uint8Array; end: Uint8Array }[] = [];
  const order = yield* sortKeysInSteps(ranges.map(({ start }) => start));
  yield* eachInSteps(order, (index) => {
    const { start, end } = ranges[index] as Bounds;
    const last = all.at(-1);
    if (last === undefined || compareBytes(last.end, start) <= 0) all.push({ start, end });
    else if (compareBytes(last.end, end) < 0) last.end = end;
  });
  return all;
}

/** Returns the position of the first row whose key is `bound` or sorts behind it. */
function firstRowFrom({ columns, order }: ReducedRows, bound: Uint8Array): number {
  const { bytes, keyStarts, keyEnds } = columns;
  let low = 0;
  let high = order.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const place = order[middle] as number;
    const [keyStart, keyEnd] = [keyStarts[place] as number, keyEnds[place] as number];
    if (compareSlices(bytes, keyStart, keyEnd, bound, 0, bound.length) < 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the parts within `[lower, upper)` of ranges that are disjoint and ascending. */
function clipped(
  ranges: readonly Bounds[],
  lower: Uint8Array | undefined,
  upper: Uint8Array | undefined,
): Bounds[] {
  const within = ranges.slice(
    lower && partitionPoint(ranges, ({ end }) => compareBytes(end, lower) <= 0),
    upper && partitionPoint(ranges, ({ start }) => compareBytes(start, upper) < 0),
  );
  const [first] = within;
  if (first && lower && compareBytes(first.start, lower) < 0) within[0] = { start: lower, end: first.end };
  const last = within.at(-1);
  if (last && upper && compareBytes(upper, last.end) < 0)
    within[within.length - 1] = { start: last.start, end: upper };
  return within;
}

/** Sorts the operations and folds those on the same key into one row; none if a range delete has the last word. */
function* reduceColumns(columns: Columns): Steps<ReducedRows> {
  const { bytes, keyStarts, keyEnds, ranges } = columns;
  const ties = new Uint8Array(keyStarts.length);
  const order = yield* sortKeySlicesInSteps(bytes, keyStarts, keyEnds, ties);
  const kinds = new Uint8Array(order.length);
  const values = new Map<number, Uint8Array>();
  // As most groups are: puts of different keys.
  if (
    ranges.length === 0 &&
    !ties.includes(1) &&
    !columns.kinds.includes(DELETE) &&
    !columns.kinds.includes(MERGE)
  )
    return { columns, order, kinds: kinds.fill(PUT), values };
  // In place of a time, each has the number of operations before it.
  const wipes =
    order.length === 0 || ranges.length === 0
      ? undefined
      : yield* RangeDeleteIndex.inSteps(
          ranges.map(({ start, end, before }) => ({ start, end, timestamp: before })),
        );
  const folding: Folding = { columns, order, kinds, values, ties, wipes, long: [], start: 0, rows: 0 };
  for (let from = 0; from < order.length; from += STEP_OPERATIONS) {
    if (from > 0) yield;
    foldSome(folding, from, Math.min(order.length, from + STEP_OPERATIONS));
  }
  for (const operands of folding.long)
    values.set(operands[0] as number, yield* mergedInSteps(columns, operands, 0, operands.length));
  const { rows } = folding;
  return { columns, order: order.subarray(0, rows), kinds: kinds.subarray(0, rows), values };
}

/** Sorted operations, of which those before the position `start` have become the first `rows` rows. */
interface Folding extends ReducedRows {
  readonly values: Map<number, Uint8Array>;
  readonly ties: Uint8Array;
  readonly wipes: RangeDeleteIndex | undefined;
  /** The operands of those rows that have too many for a step, and no value yet. */
  readonly long: Uint32Array[];
  start: number;
  rows: number;
}

/** Makes the rows of those keys whose last operation is at one of the positions `[from, to)`. */
function foldSome(folding: Folding, from: number, to: number): void {
  const { columns, order, kinds, values, ties, wipes, long } = folding;
  let { start, rows } = folding;
  for (let end = from + 1; end <= to; end += 1) {
    const last = order[end - 1] as number;
    if (end < order.length && ties[end] === 1 && hasSameKey(columns, last, order[end] as number)) continue;
    if (end === start + 1 && wipes === undefined) {
      order[rows] = last;
      kinds[rows] = columns.kinds[last] as number;
      rows += 1;
    } else {
      const row = foldKey(columns, wipes, order, start, end);
      if (row !== undefined) {
        const { first, kind } = row;
        const operation = order[first] as number;
        if (end - first > STEP_OPERATIONS) long.push(order.slice(first, end));
        else if (end - first > 1) values.set(operation, merged(columns, order, first, end));
        order[rows] = operation;
        kinds[rows] = kind;
        rows += 1;
      }
    }
    start = end;
  }
  folding.start = start;
  folding.rows = rows;
}

function hasSameKey({ bytes, keyStarts, keyEnds }: Columns, left: number, right: number): boolean {
  const leftStart = keyStarts[left] as number;
  const rightStart = keyStarts[right] as number;
  return equalSlices(bytes, leftStart, keyEnds[left] as number, bytes, rightStart, keyEnds[right] as number);
}

/** A row on its way: its value is merged of the operations on its key from the position `first` on. */
interface FoldedRow {
  readonly first: number;
  readonly kind: RowKind;
}

/** Folds `operations[start, end)`, all on one key, into one row. */
function foldKey(
  columns: Columns,
  wipes: RangeDeleteIndex | undefined,
  operations: Uint32Array,
  start: number,
  end: number,
): FoldedRow | undefined {
  const wiped = wipedBefore(columns, wipes, operations[start] as number);
  const { kinds } = columns;
  let first = end - 1;
  if ((operations[first] as number) < wiped) return undefined;
  // Back to what the last operands rest on: a put, a delete, or what the store has unless it is wiped.
  while (
    first > start &&
    kinds[operations[first] as number] === MERGE &&
    (operations[first - 1] as number) >= wiped
  )
    first -= 1;
  const kind = kinds[operations[first] as number] as RowKind;
  if (kind === DELETE && first < end - 1) return { first: first + 1, kind: PUT };
  return { first, kind: kind === MERGE && wiped >= 0 ? PUT : kind };
}

/** Merges the values of `operations[from, to)` by halves: one after the other, what grows would be copied as often as there are operands. */
function merged(columns: Columns, operations: Uint32Array, from: number, to: number): Uint8Array {
  if (to === from + 1) return valueOf(columns, operations[from] as number);
  const middle = middleOf(from, to);
  const older = merged(columns, operations, from, middle);
  return mergeValues(columns.family.operator, older, merged(columns, operations, middle, to));
}

/** As {@link merged}, by the same halves: sums of fractions have the same last bits. */
function* mergedInSteps(
  columns: Columns,
  operations: Uint32Array,
  from: number,
  to: number,
): Steps<Uint8Array> {
  yield;
  if (to - from <= STEP_OPERATIONS) return merged(columns, operations, from, to);
  const middle = middleOf(from, to);
  const older = yield* mergedInSteps(columns, operations, from, middle);
  return mergeValues(columns.family.operator, older, yield* mergedInSteps(columns, operations, middle, to));
}

function middleOf(from: number, to: number): number {
  return (from + to + 1) >>> 1;
}

function valueOf({ bytes, keyEnds, valueEnds }: Columns, operation: number): Uint8Array {
  return bytes.subarray(keyEnds[operation], valueEnds[operation]);
}

/** Returns before which operation a range delete covers the key of one; below 0 if none does. */
function wipedBefore(
  { bytes, keyStarts, keyEnds }: Columns,
  wipes: RangeDeleteIndex | undefined,
  operation: number,
): number {
  if (wipes === undefined) return -1;
  const fragment = wipes.locate(bytes, keyStarts[operation] as number, keyEnds[operation] as number);
  return wipes.newestAt(fragment, Number.POSITIVE_INFINITY);
}
