/**
 * Which batches may share a commit with conditions: those that have no key in common with a batch that has any.
 *
 *     put a │ put b if absent │ put a │ put c if absent ┊ put b     ends here: its caller takes the timestamp for the version of b
 *     put a │ put b if absent ┊ put a if absent                     and here: the condition would not see the first put
 *
 * Invariants:
 * - A condition of a group comes to the same before the group as it would right before its own batch.
 * - No other batch writes a key of a batch with conditions at its timestamp.
 * - Keys are looked at only once a condition has come, and no more than take a millisecond or two. They are told apart by their hashes: two that
 *   seem one end a group early.
 */
import { type Hash64, hashBytes } from '@clortho/base';
import type { ParsedBatch } from '../input/batch.ts';

/** A batch of more operations pays for a commit of its own, whose upload goes on beside those of the next ones. */
const BATCH_OPERATIONS_MAX = 256;
const GROUP_OPERATIONS_MAX = 8192;

/** Tells whether a batch with conditions shares its commit with no other. */
export function isTooLargeToShare(batch: ParsedBatch): boolean {
  return batch.operations > BATCH_OPERATIONS_MAX || hasRanges(batch);
}

/** The keys of one group; see the module. */
export class GroupKeys {
  readonly #batches: ParsedBatch[] = [];
  #operations = 0;
  /** By hash, whether the key is of a batch with conditions; there from the first of those on. */
  #isGuarded: Map<number, boolean> | undefined;

  /** Adds the next batch, if it may join those before, and tells whether it has. The first always does. After a no, no other is asked about. */
  admits(batch: ParsedBatch): boolean {
    const guards = batch.expectations.length > 0;
    this.#operations += batch.operations;
    if (!guards && this.#isGuarded === undefined) return this.#batches.push(batch) > 0;
    if (this.#operations > GROUP_OPERATIONS_MAX || hasRanges(batch)) return false;
    if (this.#isGuarded === undefined && this.#batches.some(hasRanges)) return false;
    const isGuarded = (this.#isGuarded ??= new Map(
      this.#batches.flatMap(hashesOf).map((hash) => [hash, false]),
    ));
    const hashes = hashesOf(batch);
    if (hashes.some((hash) => (guards ? isGuarded.has(hash) : isGuarded.get(hash)))) return false;
    for (const hash of hashes) isGuarded.set(hash, guards);
    return true;
  }
}

function hasRanges({ families }: ParsedBatch): boolean {
  return families.some(({ ranges }) => ranges.length > 0);
}

function hashesOf({ families }: ParsedBatch): number[] {
  const hashes: number[] = [];
  const hash: Hash64 = { low: 0, high: 0 };
  for (const { family, bytes, offsets, count } of families)
    for (let at = 0; at < count; at += 1) {
      hashBytes(bytes, offsets[2 * at] as number, offsets[2 * at + 1] as number, hash);
      hashes.push((hash.low + family.record.number) | 0);
    }
  return hashes;
}
