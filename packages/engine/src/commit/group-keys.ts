/**
 * Which batches may share a commit with conditions. A batch that has any owns the keys that it puts or deletes, with its rivals (`rivals.ts`); nobody else may write them.
 *
 *     put a │ put b if absent │ put a │ put c if absent ┊ put b     ends here: its caller takes the timestamp for the version of b
 *     put a │ put b if absent ┊ put a if absent                     and here: the condition would not see the first put
 *     put a if absent │ put b │ put a if absent                     goes on: only one of them can be committed
 *     put a if absent, merge n │ put b if absent, merge n           and on: an operand tells its caller nothing of the value
 *
 * Invariants:
 * - A condition of a group comes to the same before the group as it would right before its own batch, unless a rival comes first.
 * - No other batch writes a key that a batch with conditions puts or deletes, at its timestamp.
 * - Keys are looked at only once a condition has come, and no more than take a few milliseconds. They are told apart by their hashes: two that
 *   seem one end a group early.
 */
import { type Blank, blankOf } from '@clortho/base';
import { MERGE } from '@clortho/sst';
import type { ParsedBatch } from '../input/batch.ts';
import { Claim, hashOfKey } from './rivals.ts';

/** A batch of more operations pays for a commit of its own, whose upload goes on beside those of the next ones. */
const BATCH_OPERATIONS_MAX = 256;
const GROUP_OPERATIONS_MAX = 8192;

/** Tells whether a batch with conditions shares its commit with no other. */
export function isTooLargeToShare(batch: ParsedBatch): boolean {
  return batch.operations > BATCH_OPERATIONS_MAX || hasRanges(batch);
}

/** The keys of one group; see the module. */
export class GroupKeys {
  static #blank: Blank;
  readonly #batches: ParsedBatch[] = [];
  #operations = 0;
  /** By hash, whose a key is: of a batch with conditions and its rivals, or nobody's (`null`). There from the first condition on. */
  #owners: Map<number, Claim | null> | undefined;

  /** Has no batch yet. */
  constructor() {
    if (!GroupKeys.#blank) GroupKeys.#blank = blankOf(GroupKeys, this);
  }

  /** Adds the next batch, if it may join those before, and tells whether it has. The first always does. After a no, no other is asked about. */
  admits(batch: ParsedBatch): boolean {
    const guards = batch.expectations.length > 0;
    this.#operations += batch.operations;
    if (!guards && this.#owners === undefined) return this.#batches.push(batch) > 0;
    if (this.#operations > GROUP_OPERATIONS_MAX || hasRanges(batch)) return false;
    if (this.#owners === undefined && this.#batches.some(hasRanges)) return false;
    const owners = (this.#owners ??= new Map(
      this.#batches.flatMap((plain) => hashesOf(plain).common).map((hash) => [hash, null]),
    ));
    const owner = guards ? this.#claimOf(batch) : null;
    const { owned, common } = hashesOf(batch);
    if (owned.some((hash) => owners.has(hash) && owners.get(hash) !== owner)) return false;
    if (common.some((hash) => (owners.get(hash) ?? owner) !== owner)) return false;
    for (const hash of common) owners.getOrInsert(hash, null);
    for (const hash of owned) owners.set(hash, owner);
    return true;
  }

  /** Returns the claim of the first rival of a batch, or its own. */
  #claimOf(batch: ParsedBatch): Claim {
    const own = new Claim(batch);
    const first = this.#owners?.get(own.hash);
    return first?.rivals(own) === true ? first : own;
  }
}

function hasRanges({ families }: ParsedBatch): boolean {
  return families.some(({ ranges }) => ranges.length > 0);
}

/** Of the keys that a batch wants for itself, and of its others. */
function hashesOf({ families, expectations }: ParsedBatch): { owned: number[]; common: number[] } {
  const owned: number[] = [];
  const common: number[] = [];
  for (const { family, bytes, offsets, kinds, count } of families)
    for (let at = 0; at < count; at += 1) {
      const hashes = expectations.length > 0 && kinds[at] !== MERGE ? owned : common;
      hashes.push(hashOfKey(family, bytes, offsets[2 * at] as number, offsets[2 * at + 1] as number));
    }
  return { owned, common };
}
