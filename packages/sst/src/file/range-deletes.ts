/**
 * The range deletes of a file, sorted by start: a section of columns.
 *
 *     count varint, starts (key column), ends (byte strings), timestamps (integers)
 *
 * Invariants:
 * - Sorted by start, then timestamp descending, then end; every start is below its end.
 */
import { compareBytes, compareSlices, type Steps } from '@clortho/base';
import {
  type ByteStrings,
  byteStringAt,
  byteStringStartAt,
  byteStringsWeight,
  decodeByteStrings,
  encodeByteStrings,
} from '../column/byte-strings.ts';
import { encodeIntegers, type Integers, integerAt } from '../column/integers.ts';
import { encodeKeyList } from '../column/key-list.ts';
import { compareKeysAt, decodeKeys, type Keys, keyStartAt, keysWeight } from '../column/keys.ts';
import { decodeTimestamps } from '../column/timestamps.ts';
import { BOUND_BYTES_MAX, RANGE_DELETES_MAX } from '../limits.ts';
import type { RangeDelete } from '../row.ts';
import { corruptSection, endSection, type Section, takeVarint } from '../section.ts';
import type { ByteSink } from '../sink.ts';

/** Encodes range deletes that are sorted by {@link compareRangeDeletes}, a column in a step. */
export function* encodeRangeDeletes(sink: ByteSink, ranges: readonly RangeDelete[]): Steps<void> {
  sink.varint(ranges.length);
  encodeKeyList(
    sink,
    ranges.map((range) => range.start),
  );
  yield;
  encodeByteStrings(
    sink,
    ranges.map((range) => range.end),
  );
  yield;
  encodeIntegers(sink, new Float64Array(ranges.map((range) => range.timestamp)), ranges.length);
}

/** The range deletes of a file, in their columns: to make an object of each takes many times as long as to decode and check them. */
export class RangeDeleteColumns {
  readonly length: number;
  readonly #starts: Keys;
  readonly #ends: ByteStrings;
  readonly #timestamps: Integers;

  /**
   * Decodes them; with `timestamp`, all have that one (the file stores none).
   *
   * @throws {ClorthoError} `CLORTHO_CORRUPT`.
   */
  constructor(section: Section, timestamp: number | undefined) {
    // An end is longer than nothing, so each range takes a byte at least.
    this.length = takeVarint(section, Math.min(RANGE_DELETES_MAX, section.bytes.length));
    this.#starts = decodeKeys(section, this.length, BOUND_BYTES_MAX);
    this.#ends = decodeByteStrings(section, this.length, BOUND_BYTES_MAX);
    this.#timestamps = decodeTimestamps(section, this.length, timestamp);
    endSection(section);
    for (let index = 0; index < this.length; index += 1) {
      if (this.#isEmpty(index)) throw corruptSection(section, 'range delete is empty');
      if (index > 0 && this.#compare(index - 1, index) > 0)
        throw corruptSection(section, `range delete ${index} out of order`);
    }
  }

  /** The memory that they hold, in bytes. */
  get weight(): number {
    return (
      keysWeight(this.#starts) + byteStringsWeight(this.#ends) + (this.#timestamps.values?.byteLength ?? 0)
    );
  }

  /** Returns those of `[from, to)` that there are; their bounds are views. */
  slice(from = 0, to: number = this.length): RangeDelete[] {
    const starts = this.#starts;
    const ranges: RangeDelete[] = [];
    for (let index = from; index < Math.min(to, this.length); index += 1) {
      ranges.push({
        start: starts.keyBytes.subarray(keyStartAt(starts, index), keyStartAt(starts, index + 1)),
        end: byteStringAt(this.#ends, index),
        timestamp: integerAt(this.#timestamps, index),
      });
    }
    return ranges;
  }

  #isEmpty(index: number): boolean {
    const starts = this.#starts;
    const ends = this.#ends;
    return (
      compareSlices(
        starts.keyBytes,
        keyStartAt(starts, index),
        keyStartAt(starts, index + 1),
        ends.bytes,
        byteStringStartAt(ends, index),
        byteStringStartAt(ends, index + 1),
      ) >= 0
    );
  }

  /** As {@link compareRangeDeletes}. */
  #compare(left: number, right: number): number {
    const ends = this.#ends;
    return (
      compareKeysAt(this.#starts, left, this.#starts, right) ||
      integerAt(this.#timestamps, right) - integerAt(this.#timestamps, left) ||
      compareSlices(
        ends.bytes,
        byteStringStartAt(ends, left),
        byteStringStartAt(ends, left + 1),
        ends.bytes,
        byteStringStartAt(ends, right),
        byteStringStartAt(ends, right + 1),
      )
    );
  }
}

/** The order of range deletes in a file. */
export function compareRangeDeletes(left: RangeDelete, right: RangeDelete): number {
  const order = compareBytes(left.start, right.start);
  if (order !== 0) return order;
  if (left.timestamp !== right.timestamp) return right.timestamp - left.timestamp;
  return compareBytes(left.end, right.end);
}
