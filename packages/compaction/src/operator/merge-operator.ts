/**
 * Merge operators: how an operand and the value below it become one value.
 *
 *     put "a" @1    merge "b" @2    merge "c" @3          value at 3 = merge(merge("a", "b"), "c")
 *                                                                   = merge("a", merge("b", "c"))
 *
 * Invariants:
 * - `merge` is associative and depends on its two arguments alone: operands are folded in any grouping, on
 *   any machine, as often as compaction likes.
 * - An operand on an absent key simply is the value.
 */
import { ClorthoError, copyBytes, isBytes } from '@clortho/base';

/** The runtime keeps such arrays in its own heap: to ask one for its `buffer` takes ten times as long as to copy it. */
const SMALL_BYTES_MAX = 64;

/** A named, versioned, associative function of two values. A new version is a new operator. */
export interface MergeOperator {
  readonly name: string;
  readonly version: number;
  /**
   * Throws if `value` is none that {@link merge} takes. Called for what is put and merged before it is accepted: what `merge` throws of
   * later stops every read and every compaction of the key.
   */
  check?(value: Uint8Array): void;
  /**
   * Returns the value that `newer` makes of `older`. Both are views that must not be changed or kept; the result
   * may be one of them, or new bytes, which then belong to the caller.
   */
  merge(older: Uint8Array, newer: Uint8Array): Uint8Array;
}

/**
 * Applies an operator and returns a plain array with memory of its own, so that whoever receives the value may change it, or give it away,
 * without changing a cached block or the pool of small `Buffer`s.
 *
 * @throws {ClorthoError} `CLORTHO_INVALID` if there is no operator, or it returns no bytes; what the operator throws.
 */
export function mergeValues(
  operator: MergeOperator | undefined,
  older: Uint8Array,
  newer: Uint8Array,
): Uint8Array {
  if (operator === undefined) {
    throw new ClorthoError(
      'CLORTHO_INVALID',
      'rows with merge operands need the merge operator of their family',
    );
  }
  const merged: unknown = operator.merge(older, newer);
  if (!isBytes(merged)) {
    const facts = `operator=${operator.name} returned=${merged === null ? 'null' : typeof merged}`;
    throw new ClorthoError('CLORTHO_INVALID', `a merge operator returns bytes: ${facts}`);
  }
  const isOwn =
    merged.length > SMALL_BYTES_MAX &&
    isAllOfItsMemory(merged) &&
    merged.buffer !== older.buffer &&
    merged.buffer !== newer.buffer;
  if (!isOwn) return copyBytes(merged);
  // `slice` of a `Buffer` makes no copy.
  return merged.constructor === Uint8Array ? merged : new Uint8Array(merged.buffer);
}

function isAllOfItsMemory({ buffer, length }: Uint8Array): boolean {
  return buffer instanceof ArrayBuffer && buffer.byteLength === length;
}
