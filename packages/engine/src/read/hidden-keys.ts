/**
 * The keys without a row to show that a scan of one shard has passed since its last row, and ways past more of them.
 *
 *     keys     a  b  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  ·  t       · is deleted, has expired, or comes later than the read
 *                    └ first  └ look: a gap ──────────────┘       └ the end: noted, for the next scan
 *
 * To jump is to seek again in all files, and to read ahead from one block on. So a scan looks for a gap only once it has walked as far
 * through hidden rows as it had come before: what jumps cost stays in proportion to what walking did.
 */
import { EMPTY_BYTES, type KeyInterval, keyInterval, keySuccessor } from '@clortho/base';
import type { VersionGroup, VersionRules } from '@clortho/compaction';
import type { Gap, KnownGaps } from './known-gaps.ts';
import type { LookupTarget } from './lookup.ts';
import { expiredUpTo, NO_FLOOR } from './read-time.ts';

/** However far a scan has come, it looks after so many bytes: no more is read ahead. */
const WALKED_BYTES_MAX = 1024 * 1024;

/** See the module. */
export class HiddenKeys {
  readonly #gaps: KnownGaps;
  readonly #target: LookupTarget;
  readonly #reverse: boolean;
  /** The first of them, in its block; `undefined` while there is none. */
  #firstBytes: Uint8Array | undefined;
  #firstStart = 0;
  #firstEnd = 0;
  /** The bytes of all hidden rows that the scan went through, and at how many it looks next. */
  #walked = 0;
  #lookAt = 0;
  /** Whether they are so many that it has looked. */
  #areMany = false;

  /** There are none yet. */
  constructor(gaps: KnownGaps, target: LookupTarget, reverse: boolean) {
    this.#gaps = gaps;
    this.#target = target;
    this.#reverse = reverse;
  }

  /** Whether the last key was hidden. */
  get areAny(): boolean {
    return this.#firstBytes !== undefined;
  }

  /** Adds the key of a group, after `shownBytes` of rows in all. Now and then returns a gap that holds it, with the highest floor there is. */
  add(group: VersionGroup, rules: VersionRules, shownBytes: number): Gap | undefined {
    if (this.#firstBytes === undefined) {
      this.#firstBytes = group.keyBytes;
      this.#firstStart = group.keyStart;
      this.#firstEnd = group.keyEnd;
      this.#lookLater(shownBytes);
    }
    this.#walked += group.bytesPassed;
    if (this.#walked < this.#lookAt) return undefined;
    this.#lookLater(shownBytes);
    this.#areMany = true;
    const { family, time } = this.#target;
    const key = group.key();
    const expired = family.record.merge === undefined ? expiredUpTo(rules, time) : NO_FLOOR;
    let best: Gap = { start: EMPTY_BYTES, end: undefined, floor: expired };
    const newest = group.length > 0 ? (group.timestamps[0] as number) : NO_FLOOR;
    const deleted = rules.rangeDeletes?.coverFrom(key, this.#reverse ? -1 : 1, newest, time.asOf);
    if (deleted !== undefined && deleted.timestamp - 1 > best.floor)
      best = { start: deleted.start, end: deleted.end, floor: deleted.timestamp - 1 };
    const known = this.#gaps.find(family, time, key);
    return known !== undefined && known.floor > best.floor ? known : best;
  }

  /** They end at the key of a group, which has a row. */
  endAt(group: VersionGroup): void {
    if (this.#areMany) this.#note(this.#reverse ? keySuccessor(group.key()) : group.key());
    this.#firstBytes = undefined;
  }

  /** The scan has come to the end of its interval. */
  endWith({ start, end }: KeyInterval): void {
    if (this.#areMany) this.#note(this.#reverse ? start : end);
    this.#firstBytes = undefined;
  }

  #note(bound: Uint8Array | undefined): void {
    const { family, time } = this.#target;
    const first = (this.#firstBytes as Uint8Array).subarray(this.#firstStart, this.#firstEnd);
    const keys = this.#reverse
      ? keyInterval(bound as Uint8Array, keySuccessor(first))
      : keyInterval(first, bound);
    this.#gaps.note(family, time, keys);
    this.#areMany = false;
  }

  #lookLater(shownBytes: number): void {
    const come = Math.min(shownBytes + this.#walked, WALKED_BYTES_MAX);
    this.#lookAt = this.#walked + Math.max(this.#gaps.walkedBytesMin, come);
  }
}
