/**
 * All versions of one user key, newest first, in arrays that are reused from key to key.
 *
 *     index           0          1          2
 *     timestamps     30         20         10         descending
 *     kinds         PUT      MERGE        PUT
 *     ends        NEVER      NEVER         15         a History row says when it ended
 *
 * Invariants:
 * - Nothing is allocated per version once the arrays have grown; values and the key are references into blocks.
 * - Timestamps strictly descend (while a backward collection is under way they ascend: it reverses at the end).
 */
import { type Blank, blankOf, copyBytes, EMPTY_BYTES, emptyArray, equalSlices } from '@clortho/base';
import { NEVER, PUT, type RowKind, type RowPosition } from '@clortho/sst';

/** The versions of one key. One user at a time; {@link VersionGroup.clear} makes it ready for the next key. */
export class VersionGroup {
  static #blank: Blank;
  /** How many versions the group holds; the arrays may be longer. */
  length = 0;
  keyBytes: Uint8Array = EMPTY_BYTES;
  keyStart = 0;
  keyEnd = 0;
  readonly timestamps: number[] = emptyArray();
  readonly ends: number[] = emptyArray();
  readonly kinds: RowKind[] = emptyArray();
  readonly valueBytes: Uint8Array[] = emptyArray();
  readonly valueStarts: number[] = emptyArray();
  readonly valueEnds: number[] = emptyArray();
  /** Tells whether a key was begun and not yet cleared, even if none of its versions was kept. */
  begun = false;
  /** Tells whether its one version is what all come to: see {@link VersionGroup.answer}. */
  isAnswered = false;
  /** About what all versions take in their blocks that were come to since it was begun, also those that were not kept. */
  bytesPassed = 0;

  /** Begins without a key. */
  constructor() {
    if (!VersionGroup.#blank) VersionGroup.#blank = blankOf(VersionGroup, this);
  }

  /** Forgets the key and its versions, and lets go of their blocks. */
  clear(): void {
    for (let index = 0; index < this.length; index += 1) this.valueBytes[index] = EMPTY_BYTES;
    this.length = 0;
    this.begun = false;
    this.isAnswered = false;
    this.bytesPassed = 0;
    this.keyBytes = EMPTY_BYTES;
  }

  /** Makes the key of `position` the key of this group, without versions. The key's bytes are borrowed. */
  begin(position: RowPosition): void {
    this.clear();
    this.begun = true;
    this.keyBytes = position.keyBytes;
    this.keyStart = position.keyStart;
    this.keyEnd = position.keyEnd;
  }

  /** Tells whether `position` is on a version of this group's key. */
  holds({ keyBytes, keyStart, keyEnd }: RowPosition): boolean {
    return equalSlices(this.keyBytes, this.keyStart, this.keyEnd, keyBytes, keyStart, keyEnd);
  }

  /** Adds the version at `position`, older than those already there. The value's bytes are borrowed. */
  push(position: RowPosition): void {
    const index = this.length;
    this.timestamps[index] = position.timestamp;
    this.ends[index] = position.endTimestamp;
    this.kinds[index] = position.kind;
    this.valueBytes[index] = position.valueBytes;
    this.valueStarts[index] = position.valueStart;
    this.valueEnds[index] = position.valueEnd;
    this.length = index + 1;
  }

  /**
   * Lets go of the blocks of the key and of the versions from `first` on, not where the values are most of their block. The copies
   * share no memory with what callers are given, who may transfer theirs.
   */
  detach(first: number): void {
    if (first === 0) {
      this.keyBytes = copyBytes(this.keyBytes, this.keyStart, this.keyEnd);
      this.keyStart = 0;
      this.keyEnd = this.keyBytes.length;
    }
    for (let start = first, end = first; start < this.length; start = end) {
      const block = this.valueBytes[start] as Uint8Array;
      let [from, to] = [block.length, 0];
      for (; end < this.length && this.valueBytes[end] === block; end += 1) {
        from = Math.min(from, this.valueStarts[end] as number);
        to = Math.max(to, this.valueEnds[end] as number);
      }
      if (2 * (to - from) > block.buffer.byteLength) continue;
      this.valueBytes.fill(copyBytes(block, from, to), start, end);
      for (let index = start; index < end; index += 1) {
        this.valueStarts[index] = (this.valueStarts[index] as number) - from;
        this.valueEnds[index] = (this.valueEnds[index] as number) - from;
      }
    }
  }

  /** Makes a put of the oldest version, an operand that is known to come to `value`. The bytes are borrowed. */
  settle(value: Uint8Array): void {
    const index = this.length - 1;
    this.kinds[index] = PUT;
    this.valueBytes[index] = value;
    this.valueStarts[index] = 0;
    this.valueEnds[index] = value.length;
  }

  /** Replaces the versions, and those that are yet to come, by a put of what they are known to come to. The bytes are borrowed. */
  answer(row: Pick<RowPosition, 'timestamp' | 'valueBytes' | 'valueStart' | 'valueEnd'>): void {
    this.dropVersions();
    this.timestamps[0] = row.timestamp;
    this.ends[0] = NEVER;
    this.kinds[0] = PUT;
    this.valueBytes[0] = row.valueBytes;
    this.valueStarts[0] = row.valueStart;
    this.valueEnds[0] = row.valueEnd;
    this.length = 1;
    this.isAnswered = true;
  }

  /** Keeps the key and forgets its versions. */
  dropVersions(): void {
    for (let index = 0; index < this.length; index += 1) this.valueBytes[index] = EMPTY_BYTES;
    this.length = 0;
  }

  /** Forgets the versions with a timestamp at or below `floor`. */
  dropUpTo(floor: number): void {
    while (this.length > 0 && (this.timestamps[this.length - 1] as number) <= floor) {
      this.length -= 1;
      this.valueBytes[this.length] = EMPTY_BYTES;
    }
  }

  /** Turns versions that were pushed oldest first into newest first. */
  reverse(): void {
    for (let left = 0, right = this.length - 1; left < right; left += 1, right -= 1) {
      swap(this.timestamps, left, right);
      swap(this.ends, left, right);
      swap(this.kinds, left, right);
      swap(this.valueBytes, left, right);
      swap(this.valueStarts, left, right);
      swap(this.valueEnds, left, right);
    }
  }

  /** Returns the value of a version as a view. */
  value(index: number): Uint8Array {
    return (this.valueBytes[index] as Uint8Array).subarray(this.valueStarts[index], this.valueEnds[index]);
  }

  /** Returns the key as a copy. */
  key(): Uint8Array {
    return new Uint8Array(this.keyBytes.subarray(this.keyStart, this.keyEnd));
  }
}

function swap(items: unknown[], left: number, right: number): void {
  const kept = items[left];
  items[left] = items[right];
  items[right] = kept;
}
