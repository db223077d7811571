/** Codec 3: zstd, from node:zlib. */
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';
import type { Codec } from './codec.ts';
import { inOwnMemory } from './own-memory.ts';

/** Zstd at the library's default level. */
export const zstd: Codec = {
  name: 'zstd',
  id: 3,
  // A block of one repeated byte: nothing better than the bound of all blocks.
  expansionMax: Number.POSITIVE_INFINITY,
  compress: (raw) => zstdCompressSync(raw),
  decompress: (stored, rawBytes, passing) => {
    const raw = zstdDecompressSync(stored, { maxOutputLength: Math.max(1, rawBytes) });
    if (raw.length !== rawBytes) throw new Error('zstd frame has another size');
    return inOwnMemory(raw, passing);
  },
};
