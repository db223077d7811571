/**
 * The order in which the keys of one `getMany` are looked up, so that those which wait at the same time wait for different blocks.
 *
 *     sorted, which is by file and block    a a a | a b b | b b c | c c c        as many parts as may wait
 *     taken, one of each part in turns      a a b c   a b b c   a b c c
 *
 * The first keys ask for all blocks at once, neighbours in one request; those that follow find theirs in memory, before a small cache has
 * let go of it.
 */
import { sortKeys } from '@clortho/sst';

/** So many keys are sorted at a time, by so many of their bytes: that takes a few milliseconds at most. */
const SORTED_KEYS = 4096;
const SORTED_BYTES = 128;

/** Yields each place of `keys` once. */
export function* loadOrder(keys: readonly Uint8Array[], parts: number): Generator<number, void> {
  for (let first = 0; first < keys.length; first += SORTED_KEYS) {
    const order = sortKeys(keys.slice(first, first + SORTED_KEYS).map(beginningOf));
    const partKeys = Math.ceil(order.length / parts);
    for (let turn = 0; turn < partKeys; turn += 1)
      for (let at = turn; at < order.length; at += partKeys) yield first + (order[at] as number);
  }
}

function beginningOf(key: Uint8Array): Uint8Array {
  return key.length > SORTED_BYTES ? key.subarray(0, SORTED_BYTES) : key;
}
