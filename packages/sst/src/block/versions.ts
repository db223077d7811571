/**
 * Ways past the versions of a key that a read does not need, within a block.
 *
 *     rows     a@9   k@50  k@40  k@30  k@20  k@10   m@7       a read at 35 needs k@30, and k@20 if that one is an operand
 *     onwards        ──────────►       ───────────►
 *     back     ◄──────────       ◄────────────────
 *
 * Invariants:
 * - To pass n versions takes 2 log n comparisons; to find that there are none takes one, mostly of two numbers.
 */
import { compareSlices } from '@clortho/base';
import { ROW_TABLE } from '../column/keys.ts';
import { MERGE } from '../row.ts';
import type { Block } from './block.ts';

const { ROW_NUMBERS } = ROW_TABLE;
/** Versions that reach so far may well fill the block: its last row is looked at next. */
const EDGE_STRIDE = 8;

/** Returns the next row that has another key or is not newer than `asOf`; `block.rows` if there is none. */
export function nextNeeded(block: Block, row: number, asOf: number): number {
  if (block.isDistinct) return row + 1;
  return furthestVersion(block, row, 1, asOf, Number.POSITIVE_INFINITY) + 1;
}

/** Returns the nearest row before that a read at `asOf` may need; -1 if there is none. */
export function previousNeeded(block: Block, row: number, asOf: number): number {
  if (block.isDistinct) return row - 1;
  if (block.timestampAt(row) > asOf)
    return furthestVersion(block, row, -1, asOf, Number.POSITIVE_INFINITY) - 1;
  // Whoever comes through operands one by one must not look at all of them each time.
  if (row > 0 && block.kindAt(row - 1) === MERGE) return row - 1;
  let needed = furthestVersion(block, row, -1, Number.NEGATIVE_INFINITY, asOf);
  while (needed < row && block.kindAt(needed) === MERGE) needed += 1;
  return Math.min(needed, row - 1);
}

/** Returns how far the rows beyond `row` in a direction have its key, and timestamps in `(above, upTo]`: `row` if the nearest has not. */
function furthestVersion(block: Block, row: number, direction: 1 | -1, above: number, upTo: number): number {
  let within = 0;
  let beyond = direction === 1 ? block.rows - row : row + 1;
  for (let stride = 1; within + 1 < beyond; stride *= 2) {
    const distance = stride === EDGE_STRIDE ? beyond - 1 : Math.min(within + stride, (within + beyond) >>> 1);
    const other = row + direction * distance;
    const timestamp = block.timestampAt(other);
    if (haveOneKey(block, row, other) && timestamp > above && timestamp <= upTo) within = distance;
    else beyond = distance;
  }
  return row + direction * within;
}

function haveOneKey(block: Block, row: number, other: number): boolean {
  const { table, keyBytes, shared } = block;
  if (table[row * ROW_NUMBERS] !== table[other * ROW_NUMBERS]) return false;
  const start = block.keyStartAt(row) + shared;
  const otherStart = block.keyStartAt(other) + shared;
  const end = block.keyStartAt(row + 1);
  return compareSlices(keyBytes, start, end, keyBytes, otherStart, block.keyStartAt(other + 1)) === 0;
}
