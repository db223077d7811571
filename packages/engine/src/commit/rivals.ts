/**
 * Batches of which one at most can be committed: each puts the key of its first condition, and that is the same. An event that was delivered twice
 * comes as two rivals, and so do callers who have read the same row.
 *
 *     group      a if absent │ b if absent │ a if absent │ a if absent
 *     files      a             b                                          the entrants; the others are reserves (`reserves.ts`)
 *
 * Invariants:
 * - At the timestamp of the one that is committed, the key has a version that none of the others can have been told of: they fail without a read.
 * - In a group, first conditions with the same hash are those of rivals: `group-keys.ts` admits no others.
 */
import { type Blank, blankOf, equalBytes, equalSlices, type Hash64, hashBytes } from '@clortho/base';
import { PUT } from '@clortho/sst';
import type { Family } from '../catalog/family.ts';
import type { Expectation, ParsedBatch } from '../input/batch.ts';
import type { FamilyOperations } from '../input/family-operations.ts';

const hash: Hash64 = { low: 0, high: 0 };

/** What a batch with conditions, and without range deletes, contends for. */
export class Claim {
  static #blank: Blank;
  readonly #first: Expectation;
  /** A filter may take a row away at once. */
  readonly #leavesRow: boolean;

  /** Looks through the keys of the batch. */
  constructor(batch: ParsedBatch) {
    if (!Claim.#blank) Claim.#blank = blankOf(Claim, this);
    this.#first = batch.expectations[0] as Expectation;
    this.#leavesRow = this.#first.family.record.filter === undefined && putsLast(batch, this.#first);
  }

  /** Of the key of the first condition. */
  get hash(): number {
    return hashOfCondition(this.#first);
  }

  /** Tells whether the batches are rivals. */
  rivals(other: Claim): boolean {
    const { family, key } = other.#first;
    return (
      this.#leavesRow && other.#leavesRow && family === this.#first.family && equalBytes(key, this.#first.key)
    );
  }
}

/** Splits a group into the batches that go into its files, and those that come after a rival. */
export function splitRivals<Member extends { readonly batch: ParsedBatch }>(
  group: readonly Member[],
): { readonly entrants: readonly Member[]; readonly reserves: readonly Member[] } {
  if (group.every(({ batch }) => batch.expectations.length === 0)) return { entrants: group, reserves: [] };
  const taken = new Set<number>();
  const { entrants = [], reserves = [] } = Object.groupBy(group, ({ batch }) => {
    const [first] = batch.expectations;
    if (first === undefined) return 'entrants';
    const { size } = taken;
    return taken.add(hashOfCondition(first)).size > size ? 'entrants' : 'reserves';
  });
  return { entrants, reserves };
}

/** Returns what tells the key `bytes[start, end)` of a family from most others. */
export function hashOfKey(family: Family, bytes: Uint8Array, start: number, end: number): number {
  hashBytes(bytes, start, end, hash);
  return (hash.low + family.record.number) | 0;
}

/** The same of the key of a condition. */
export function hashOfCondition({ family, key }: Expectation): number {
  return hashOfKey(family, key, 0, key.length);
}

/** Tells whether the last operation on the key of a condition is a put. */
function putsLast({ families }: ParsedBatch, { family, key }: Expectation): boolean {
  const { bytes, offsets, kinds, count } = families.find((own) => own.family === family) as FamilyOperations;
  let at = count - 1;
  while (!equalSlices(bytes, offsets[2 * at] as number, offsets[2 * at + 1] as number, key, 0, key.length))
    at -= 1;
  return kinds[at] === PUT;
}
