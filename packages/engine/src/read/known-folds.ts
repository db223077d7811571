/**
 * What the operands of a key have come to, up to one of them: a later lookup that meets this one need not go below it.
 *
 *     key k     merge @40   merge @30   merge @20   merge @10   put @5
 *     known                 └──────────── 7 at 30 ───────────────────┘       a read at 40 folds 7 and one operand
 *
 * Invariants:
 * - The value that a key has at the timestamp of a version never changes, whoever commits or merges afterwards. So nothing here is ever
 *   taken back: where a merge has folded that version into a newer one, nobody meets it any more.
 * - But for a log with limits, which is left out: its operands count only for as long as they are kept.
 */
import { copyBytes, type Hash64 } from '@clortho/base';
import { RowCache } from '@clortho/block-cache';
import type { Resolved } from '@clortho/compaction';
import type { Family } from '../catalog/family.ts';

/** Fewer versions are not worth the place of another key. */
const VERSIONS_MIN = 8;

/** See the module. */
export class KnownFolds {
  readonly #rows: RowCache;

  /** Knows nothing yet, and will take `bytesMax` bytes of memory at most. */
  constructor(bytesMax: number) {
    this.#rows = new RowCache({ bytesMax: Math.floor(bytesMax) });
  }

  /** Tells whether a fold of a key is known that a read at `asOf` can use. `hash` is that of the key. */
  has({ record }: Family, key: Uint8Array, hash: Hash64, asOf: number): boolean {
    return this.#rows.find(record.number, key, hash.low | 0, hash.high | 0) && this.#rows.since <= asOf;
  }

  /** Returns a copy of the value that the operand of `timestamp` gave a key, if that is known. `hash` is that of the key. */
  valueAt({ record }: Family, key: Uint8Array, hash: Hash64, timestamp: number): Uint8Array | undefined {
    const rows = this.#rows;
    const isKnown = rows.find(record.number, key, hash.low | 0, hash.high | 0) && rows.since === timestamp;
    return isKnown ? copyBytes(rows.bytes, rows.valueStart, rows.valueEnd) : undefined;
  }

  /** Takes in what so many `versions` of a key were folded to, unless something later is known of it. */
  note({ record }: Family, key: Uint8Array, hash: Hash64, folded: Resolved, versions: number): void {
    if (record.retainMs + record.retainBytes > 0) return;
    const { timestamp, valueBytes, valueStart, valueEnd } = folded;
    const rows = this.#rows;
    const low = hash.low | 0;
    const high = hash.high | 0;
    if (rows.find(record.number, key, low, high) ? timestamp > rows.since : versions >= VERSIONS_MIN)
      rows.put(record.number, key, low, high, timestamp, timestamp, 0, valueBytes, valueStart, valueEnd);
  }
}
