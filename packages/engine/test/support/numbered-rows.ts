/** Rows that have numbers, in the order of their keys. */
import { NOT_RESIDENT, type Store } from '../../src/index.ts';

/** Returns the key of a row. */
export function keyOf(row: number): string {
  return `key/${String(row).padStart(6, '0')}`;
}

/** Returns how many of the rows memory can answer for. */
export function resident(store: Store, from: number, to: number): number {
  let count = 0;
  for (let row = from; row < to; row += 1) if (store.peek(keyOf(row)) !== NOT_RESIDENT) count += 1;
  return count;
}
