/**
 * MessagePack as records have it, and long arrays a few items at a time: an array is its header, and then one value after the other.
 *
 *     0x90 + n          up to 15 items
 *     0xdc  n (2 bytes) up to 65,535, big endian
 *     0xdd  n (4 bytes)
 *
 * Invariants:
 * - What is written in steps has the bytes that it would have at once.
 */
import type { Steps } from '@clortho/base';
import { Packr, RESET_BUFFER_MODE } from 'msgpackr';

const FIXARRAY = 0x90;
const FIXARRAY_ITEMS_MAX = 15;
const ARRAY_16 = 0xdc;
const ARRAY_32 = 0xdd;
/** Entries of files: half a millisecond, or some while V8 has not compiled this. */
const STEP_ITEMS = 128;

const packr = new Packr({
  useRecords: false,
  mapsAsObjects: true,
  int64AsType: 'number',
  variableMapSize: true,
});

/**
 * Returns one value as it stands in a record: a view that anybody's next call of msgpackr writes over. Memory that it filled bit by bit instead would be
 * old by then, and wait for a full collection.
 */
export function packValue(value: unknown): Uint8Array {
  return packr.pack(value, RESET_BUFFER_MODE);
}

/** Returns the one value that `bytes` are. Byte strings in it are views. */
export function unpackValue(bytes: Uint8Array): unknown {
  return packr.unpack(bytes);
}

/** As {@link packValue}, owned by the caller. */
export function encodeBody(value: unknown): Uint8Array {
  return new Uint8Array(packValue(value));
}

/** Returns what an array of so many items begins with. */
export function arrayHeader(length: number): Uint8Array {
  if (length <= FIXARRAY_ITEMS_MAX) return Uint8Array.of(FIXARRAY + length);
  if (length < 2 ** 16) return Uint8Array.of(ARRAY_16, length >>> 8, length);
  return Uint8Array.of(ARRAY_32, length >>> 24, length >>> 16, length >>> 8, length);
}

/** Returns values one after the other, in no array. */
export function encodeValues(values: readonly unknown[]): Uint8Array {
  return encodeBody(values).subarray(arrayHeader(values.length).length);
}

/** Returns the parts of an array of what `pack` makes of each item. */
export function* encodeList<T>(items: readonly T[], pack: (item: T) => unknown): Steps<Uint8Array[]> {
  const parts = [arrayHeader(items.length)];
  for (let from = 0; from < items.length; from += STEP_ITEMS) {
    if (from > 0) yield;
    parts.push(encodeValues(items.slice(from, from + STEP_ITEMS).map(pack)));
  }
  return parts;
}

/** Reads encoded values in order. Byte strings in them are views. */
export class ValueReader {
  readonly #malformed: (cause?: unknown) => Error;
  #rest: Uint8Array;

  /** Borrows `bytes`; `malformed` makes what is thrown where they are not what is asked for. */
  constructor(bytes: Uint8Array, malformed: (cause?: unknown) => Error) {
    this.#rest = bytes;
    this.#malformed = malformed;
  }

  /** Goes into an array, which must have `count` items. */
  enter(count: number): void {
    if (this.#arrayLength() !== count) throw this.#malformed();
  }

  /** Returns the next `count` values, of which there is one at least. */
  values(count: number): unknown[] {
    const values: unknown[] = [];
    let taken = 0;
    try {
      packr.unpackMultiple(this.#rest, (value, _start, end) => {
        taken = end as number;
        return values.push(value) < count;
      });
    } catch (cause) {
      throw this.#malformed(cause);
    }
    if (values.length < count || taken > this.#rest.length) throw this.#malformed();
    this.#rest = this.#rest.subarray(taken);
    return values;
  }

  /** Returns what `read` makes of each item of the next value, an array. */
  *list<T>(read: (value: unknown) => T): Steps<T[]> {
    const length = this.#arrayLength();
    const items: T[] = [];
    while (items.length < length) {
      if (items.length > 0) yield;
      for (const value of this.values(Math.min(STEP_ITEMS, length - items.length))) items.push(read(value));
    }
    return items;
  }

  /** Returns normally if nothing is left. */
  end(): void {
    if (this.#rest.length > 0) throw this.#malformed();
  }

  #arrayLength(): number {
    const rest = this.#rest;
    const first = rest[0] ?? 0;
    const lengthBytes = first === ARRAY_32 ? 4 : first === ARRAY_16 ? 2 : 0;
    const isFixed = first >= FIXARRAY && first <= FIXARRAY + FIXARRAY_ITEMS_MAX;
    if (!isFixed && (lengthBytes === 0 || rest.length <= lengthBytes)) throw this.#malformed();
    this.#rest = rest.subarray(1 + lengthBytes);
    if (isFixed) return first - FIXARRAY;
    return rest.subarray(1, 1 + lengthBytes).reduce((length, byte) => length * 256 + byte, 0);
  }
}
