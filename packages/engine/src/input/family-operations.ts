/**
 * The operations of a batch on one family, in columns: their bytes back to back, and numbers that say where they lie.
 *
 *     put a 1, del b, merge c 22
 *
 *     bytes       a 1 b c 2 2
 *     offsets     0 1 2 3 3 4 6     where key and value of each begin, and the end
 *     kinds       put del merge
 *
 * Invariants:
 * - Operations keep their order. A range delete knows how many operations on keys came before it.
 * - The bytes are the batch's own; around them lie those of others.
 */
import { type Blank, blankOf, copyBytes, isBytes } from '@clortho/base';
import { KEY_BYTES_MAX, PUT, type RowKind, VALUE_BYTES_MAX } from '@clortho/sst';
import type { Operation } from '../api.ts';
import type { Family } from '../catalog/family.ts';
import type { BatchMemory } from './batch-memory.ts';

/** A range delete of `[start, end)`, which is not empty. */
export interface RangeOperation {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
  /** How many of the operations on keys came before. */
  readonly before: number;
}

/** See the module. Operation i has the key `bytes[offsets[2i], offsets[2i + 1])` and the value up to `offsets[2i + 2]`. */
export interface FamilyOperations {
  readonly family: Family;
  /** Holds other things as well. */
  readonly bytes: Uint8Array;
  /** There may be room for more operations in these, too. */
  readonly offsets: Uint32Array;
  readonly kinds: Uint8Array;
  /** How many operations on keys there are. */
  readonly count: number;
  readonly ranges: readonly RangeOperation[];
}

/** The bytes that are set aside at first, at most; from there on it doubles. */
const FIRST_BYTES_MAX = 1024 * 1024;
const NO_RANGES: readonly RangeOperation[] = [];

/** Gathers operations, copying their bytes. */
export class OperationsBuilder implements FamilyOperations {
  static #blank: Blank;
  readonly family: Family;
  bytes: Uint8Array;
  offsets: Uint32Array;
  kinds: Uint8Array;
  count = 0;
  /** Where the bytes of the last operation end. */
  end: number;
  #ranges: RangeOperation[] | undefined;
  #limit: number;
  /** Where room was reserved at first, until that is done with. */
  #chunk: Uint8Array | undefined;

  /** Begins without operations; `count` and `bytes` are how many there will be, as far as anybody knows. */
  constructor(family: Family, count: number, bytes: number, memory: BatchMemory) {
    if (!OperationsBuilder.#blank) OperationsBuilder.#blank = blankOf(OperationsBuilder, this);
    this.family = family;
    const room = Math.min(bytes, FIRST_BYTES_MAX);
    this.end = memory.reserve(room);
    this.#limit = this.end + room;
    this.bytes = memory.bytes;
    this.#chunk = memory.bytes;
    this.offsets = new Uint32Array(2 * count + 1);
    this.offsets[0] = this.end;
    this.kinds = new Uint8Array(count);
  }

  get ranges(): readonly RangeOperation[] {
    return this.#ranges ?? NO_RANGES;
  }

  /** Tells whether an operation of so many bytes fits into what was set aside. */
  hasRoomFor(length: number): boolean {
    return this.count < this.kinds.length && this.end + length <= this.#limit;
  }

  /** Adds a range delete, copying its bounds. */
  pushRange(start: Uint8Array, end: Uint8Array): void {
    this.#ranges ??= [];
    this.#ranges.push({ start: copyBytes(start), end: copyBytes(end), before: this.count });
  }

  /** Adds an operation on a key. */
  push(kind: RowKind, key: Uint8Array, value: Uint8Array): void {
    const keyLength = key.length;
    const length = keyLength + value.length;
    if (this.end + length > this.#limit) this.#grow(length);
    if (this.count === this.kinds.length) this.#growCount();
    const { bytes, offsets, count } = this;
    const start = this.end;
    bytes.set(key, start);
    bytes.set(value, start + keyLength);
    this.end = start + length;
    this.kinds[count] = kind;
    offsets[2 * count + 1] = start + keyLength;
    offsets[2 * count + 2] = start + length;
    this.count = count + 1;
  }

  /**
   * Adds operations from a place on, of `bytesMax` at most, while there is room and they are plain puts: of bytes, to the family as it was
   * `named`, with nothing else to say and nothing to refuse. One loop that calls nothing takes a fifth less time.
   */
  pushPlainPuts(
    operations: readonly Operation[],
    from: number,
    named: string | undefined,
    bytesMax: number,
  ): void {
    const { bytes, offsets } = this;
    let { end, count } = this;
    const limit = Math.min(this.#limit, end + bytesMax);
    const stop = Math.min(operations.length, from + this.kinds.length - count);
    for (let at = from; at < stop; at += 1) {
      const operation = operations[at];
      if (!isPlainPut(operation) || operation.family !== named) break;
      const { key, value } = operation;
      if (!isBytes(key) || !isBytes(value)) break;
      const keyLength = key.length;
      const valueLength = value.length;
      // Bytes that were transferred look like none.
      if (keyLength === 0 || valueLength === 0 || end + keyLength + valueLength > limit) break;
      if (keyLength > KEY_BYTES_MAX || valueLength > VALUE_BYTES_MAX) break;
      bytes.set(key, end);
      bytes.set(value, end + keyLength);
      offsets[2 * count + 1] = end + keyLength;
      end += keyLength + valueLength;
      count += 1;
      offsets[2 * count] = end;
    }
    if (count > this.count) this.kinds.fill(PUT, this.count, count);
    this.end = end;
    this.count = count;
  }

  /** Gives room that was not needed back to where it came from. What is added after that has memory of its own. */
  trim(memory: BatchMemory): void {
    memory.release(this.bytes, this.end, this.#limit);
    this.#limit = this.end;
  }

  /** Leaves its bytes to other batches. */
  done(memory: BatchMemory): void {
    if (this.#chunk !== undefined) memory.done(this.#chunk);
    this.#chunk = undefined;
  }

  /** Moves to memory of its own. */
  #grow(more: number): void {
    const [start] = this.offsets as unknown as [number];
    const used = this.end - start;
    const larger = new Uint8Array(Math.max(used + more, 2 * used));
    larger.set(this.bytes.subarray(start, this.end));
    for (let index = 0; index <= 2 * this.count; index += 1)
      this.offsets[index] = (this.offsets[index] as number) - start;
    this.bytes = larger;
    this.end = used;
    this.#limit = larger.length;
  }

  #growCount(): void {
    const count = 2 * this.count + 1;
    const offsets = new Uint32Array(2 * count + 1);
    offsets.set(this.offsets);
    this.offsets = offsets;
    const kinds = new Uint8Array(count);
    kinds.set(this.kinds);
    this.kinds = kinds;
  }
}

function isPlainPut(operation: Operation | undefined): operation is Extract<Operation, { type: 'put' }> {
  if (typeof operation !== 'object' || operation?.type !== 'put') return false;
  for (const name in operation)
    if (name !== 'type' && name !== 'key' && name !== 'value' && name !== 'family') return false;
  // The getters of a class are not among its names.
  return operation.ifAbsent === undefined && operation.ifVersion === undefined;
}
