/** Copies of bytes for callers to keep, cut from {@link Slabs}. */
import { copyBytes, writeBytes } from './bytes.ts';
import { Slabs } from './slabs.ts';

const SLAB_BYTES = 16 * 1024;
/** The runtime keeps arrays up to this size in its own heap, where they are cheap. */
const OWN_BYTES_MAX = 64;
/** A longer copy has memory of its own, so that little of a slab is left over. */
const POOLED_BYTES_MAX = 1024;

const slabs = new Slabs(SLAB_BYTES);

/** Returns a copy of `bytes[start, end)` that the caller owns; up to 1 KiB it may share its `buffer` with other copies. */
export function pooledCopy(bytes: Uint8Array, start: number, end: number): Uint8Array {
  const length = end - start;
  if (length <= OWN_BYTES_MAX || length > POOLED_BYTES_MAX) return copyBytes(bytes, start, end);
  const at = slabs.cut(length);
  writeBytes(slabs.bytes, at, bytes, start, end);
  return new Uint8Array(slabs.memory, at, length);
}
