/**
 * An LZ4 block decompressor that trusts nothing: every length is checked before it is used.
 *
 * Invariants:
 * - Writes exactly `rawBytes` bytes or throws; reads nothing beyond the input.
 */
import { unfilledMemory } from '@clortho/base';
import { MATCH_BYTES_MIN } from './lz4-compress.ts';

/** Fewer bytes are copied faster one by one. */
const BULK_BYTES_MIN = 33;

/** Returns the bytes of the LZ4 block `stored`, which are `rawBytes` many. Throws if it is not such a block. */
export function lz4Decompress(stored: Uint8Array, rawBytes: number): Uint8Array {
  const decoder = new Lz4Decoder(stored, rawBytes);
  decoder.take(Number.POSITIVE_INFINITY);
  return decoder.finish();
}

/** A block on its way: `stored[0, from)` are whole sequences, and have come to `raw[0, to)`. */
export class Lz4Decoder {
  readonly raw: Uint8Array;
  from = 0;
  to = 0;
  readonly #stored: Uint8Array;

  /** Borrows `stored`. */
  constructor(stored: Uint8Array, rawBytes: number) {
    this.#stored = stored;
    this.raw = new Uint8Array(unfilledMemory(rawBytes));
  }

  /** Decodes so many sequences, or all that are left. Throws if one is damaged. */
  take(sequences: number): void {
    const stored = this.#stored;
    const { raw } = this;
    const end = stored.length;
    const rawBytes = raw.length;
    let { from, to } = this;
    for (let taken = 0; taken < sequences && from < end; taken += 1) {
      const token = stored[from++] as number;
      let length = token >>> 4;
      if (length === 15) {
        let more = 255;
        while (more === 255) {
          if (from >= end) throw new Error('lz4 literal length ends early');
          more = stored[from++] as number;
          length += more;
        }
      }
      if (length > end - from || length > rawBytes - to) throw new Error('lz4 literals out of bounds');
      if (length >= BULK_BYTES_MIN) raw.set(stored.subarray(from, from + length), to);
      else for (let index = 0; index < length; index += 1) raw[to + index] = stored[from + index] as number;
      from += length;
      to += length;
      if (from === end) break;
      if (end - from < 2) throw new Error('lz4 offset ends early');
      const distance = (stored[from] as number) | ((stored[from + 1] as number) << 8);
      from += 2;
      if (distance === 0 || distance > to) throw new Error('lz4 offset out of bounds');
      length = token & 15;
      if (length === 15) {
        let more = 255;
        while (more === 255) {
          if (from >= end) throw new Error('lz4 match length ends early');
          more = stored[from++] as number;
          length += more;
        }
      }
      length += MATCH_BYTES_MIN;
      if (length > rawBytes - to) throw new Error('lz4 match out of bounds');

      // A match may overlap its own output: then it repeats, and only a loop forward is right.
      if (length >= BULK_BYTES_MIN) repeat(raw, to - distance, to, to + length);
      else
        for (let index = 0; index < length; index += 1)
          raw[to + index] = raw[to - distance + index] as number;
      to += length;
    }
    this.from = from;
    this.to = to;
  }

  /** Returns the bytes once all sequences are taken. Throws if they are too few. */
  finish(): Uint8Array {
    if (this.to !== this.raw.length) throw new Error('lz4 block has another size');
    return this.raw;
  }
}

/** Fills `[to, end)` with repeats of `[from, to)`, twice as many each time. */
function repeat(raw: Uint8Array, from: number, to: number, end: number): void {
  for (let at = to; at < end; at += at - from) raw.copyWithin(at, from, Math.min(at, from + end - at));
}
