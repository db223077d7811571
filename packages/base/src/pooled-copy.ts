/** Copies of bytes for callers to keep, cut from {@link Slabs}. */
import { copyBytes, writeBytes } from './bytes.ts';
import { Slabs } from './slabs.ts';
import { bytesOf, WORDS_BYTES_MAX, writeWords } from './words.ts';

/** As the pool of Node's Buffers. */
const SLAB_BYTES = 64 * 1024;
/** The runtime keeps arrays up to this size in its own heap, where they are cheap. */
const OWN_BYTES_MAX = 64;
/** A longer copy has memory of its own, so that little of a slab is left over. Made from a view, it is not filled with zeros first. */
const POOLED_BYTES_MAX = 1024;

/** Makes copies that the caller owns; up to 1 KiB they may share their `buffer` with others of this pool. */
export class CopyPool {
  readonly #slabs = new Slabs(SLAB_BYTES);

  /** Returns a copy of `bytes[start, end)`, which lie within them. */
  ofBytes(bytes: Uint8Array, start: number, end: number): Uint8Array {
    const length = end - start;
    if (length > POOLED_BYTES_MAX) return new Uint8Array(bytes.subarray(start, end));
    const slabs = this.#slabs;
    const at = slabs.cut(length);
    writeBytes(slabs.bytes, at, bytes, start, end);
    return new Uint8Array(slabs.memory, at, length);
  }

  /** Returns a copy of `words[start, end)`, which lie within them; faster than {@link CopyPool.ofBytes} for a part of an array. */
  ofWords(words: DataView, start: number, end: number): Uint8Array {
    const length = end - start;
    if (length > POOLED_BYTES_MAX) return new Uint8Array(bytesOf(words, start, end));
    const slabs = this.#slabs;
    const at = slabs.cut(length);
    if (length > WORDS_BYTES_MAX) slabs.bytes.set(bytesOf(words, start, end), at);
    else writeWords(slabs.words, at, words, start, end);
    return new Uint8Array(slabs.memory, at, length);
  }
}

const pool = new CopyPool();

/** Returns a copy of `bytes[start, end)` that the caller owns; up to 1 KiB it may share its `buffer` with other copies. */
export function pooledCopy(bytes: Uint8Array, start: number, end: number): Uint8Array {
  return end - start <= OWN_BYTES_MAX ? copyBytes(bytes, start, end) : pool.ofBytes(bytes, start, end);
}
