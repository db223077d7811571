/**
 * Split-block Bloom filters: one cache line of 256 bits per key, one bit in each of its eight words.
 *
 *     line      floor(high * lines / 2^32)
 *     word i    bit (low * SALT[i] mod 2^32) >> 27     for i in 0..7
 *
 * A probe touches 32 bytes and decides with eight multiplications (Putze, Sanders, Singler, 2007; the salts are those
 * of Apache Parquet, which specifies the same structure). 12 bits per key give about 0.6 % false positives.
 *
 * Invariants:
 * - At most 2^21 lines (64 MiB), so that the product above is exact in a double.
 */
import { ClorthoError } from '@clortho/base';
import { type Scratch, scratchOf } from '../assembly/scratch.ts';
import { corruptSection, type Section } from '../section.ts';
import type { ByteSink } from '../sink.ts';
import type { Filter, FilterFamily } from './filter.ts';
import type { HashPairs } from './key-hashes.ts';

/** The id of the family in a file. */
export const SPLIT_BLOCK_BLOOM_ID = 1;

const LINE_BYTES = 32;
const LINES_MAX = 2 ** 21;
const BITS_PER_KEY = 12;
const UINT32_END = 0x1_0000_0000;
const HASH_BYTES = 8;
/** So many hashes are handed to WebAssembly at a time. */
const HANDED_HASHES = 4096;

const SALT_0 = 0x47b6137b;
const SALT_1 = 0x44974d91;
const SALT_2 = 0x8824ad5b;
const SALT_3 = 0xa2b7289d;
const SALT_4 = 0x705495c7;
const SALT_5 = 0x2df1424b;
const SALT_6 = 0x9efc4947;
const SALT_7 = 0x5c6bfb31;

/** Returns the family with the given density. Throws `CLORTHO_INVALID` unless that is 1 to 64 bits per key. */
export function splitBlockBloomFamily(bitsPerKey: number = BITS_PER_KEY): FilterFamily {
  if (!(bitsPerKey >= 1 && bitsPerKey <= 64)) {
    throw new ClorthoError('CLORTHO_INVALID', `bits per key out of [1, 64]: bitsPerKey=${bitsPerKey}`);
  }
  const linesFor = (keys: number): number =>
    Math.min(LINES_MAX, Math.max(1, Math.ceil((keys * bitsPerKey) / (LINE_BYTES * 8))));
  return {
    name: 'split-block-bloom',
    estimatedBytes: (keys) => linesFor(keys) * LINE_BYTES,
    encode: (sink, hashes) => encode(sink, hashes, linesFor(hashes.count)),
  };
}

/** Decodes a filter, of which a view is kept. */
export function decodeSplitBlockBloom(section: Section): Filter {
  const length = section.bytes.length - section.offset;
  if (length === 0 || length % LINE_BYTES !== 0 || length > LINES_MAX * LINE_BYTES) {
    throw corruptSection(section, 'filter is not made of whole lines');
  }
  const { buffer, byteOffset } = section.bytes;
  return new SplitBlockBloom(new DataView(buffer, byteOffset + section.offset, length));
}

/** Asks the bytes of the file where they are: to copy a large filter takes longer than to open the rest of its file. */
class SplitBlockBloom implements Filter {
  readonly weight: number;
  readonly #words: DataView;
  readonly #lines: number;

  constructor(words: DataView) {
    this.#words = words;
    this.#lines = words.byteLength / LINE_BYTES;
    this.weight = words.byteLength;
  }

  mayContain(low: number, high: number): boolean {
    const words = this.#words;
    const at = lineOf(high, this.#lines);
    return (
      ((words.getInt32(at, true) >>> (Math.imul(low, SALT_0) >>> 27)) &
        (words.getInt32(at + 4, true) >>> (Math.imul(low, SALT_1) >>> 27)) &
        (words.getInt32(at + 8, true) >>> (Math.imul(low, SALT_2) >>> 27)) &
        (words.getInt32(at + 12, true) >>> (Math.imul(low, SALT_3) >>> 27)) &
        (words.getInt32(at + 16, true) >>> (Math.imul(low, SALT_4) >>> 27)) &
        (words.getInt32(at + 20, true) >>> (Math.imul(low, SALT_5) >>> 27)) &
        (words.getInt32(at + 24, true) >>> (Math.imul(low, SALT_6) >>> 27)) &
        (words.getInt32(at + 28, true) >>> (Math.imul(low, SALT_7) >>> 27)) &
        1) ===
      1
    );
  }
}

function encode(sink: ByteSink, { count, halves }: HashPairs, lines: number): void {
  sink.byte(SPLIT_BLOCK_BLOOM_ID);
  const start = sink.reserve(lines * LINE_BYTES);
  const filter = sink.bytes.subarray(start, sink.offset);
  const needed = filter.length + HANDED_HASHES * HASH_BYTES;
  const scratch = scratchOf(needed);
  if (scratch !== undefined) {
    filter.set(
      filterIn(scratch, lines, new Uint8Array(halves.buffer, halves.byteOffset, count * HASH_BYTES)),
    );
    return;
  }
  const { buffer, byteOffset, length } = filter.fill(0);
  // Signed: small integers to the engine, which makes no objects of them.
  addAll(
    new DataView(buffer, byteOffset, length),
    lines,
    new Int32Array(halves.buffer, halves.byteOffset, 2 * count),
  );
}

/** Returns the lines as WebAssembly makes them, four words at a time: a view of its memory. */
function filterIn({ functions, bytes }: Scratch, lines: number, hashes: Uint8Array): Uint8Array {
  const filter = bytes.subarray(0, lines * LINE_BYTES).fill(0);
  for (let at = 0; at < hashes.length; at += HANDED_HASHES * HASH_BYTES) {
    const some = hashes.subarray(at, at + HANDED_HASHES * HASH_BYTES);
    bytes.set(some, filter.length);
    functions.addToFilter(0, lines, filter.length, some.length / HASH_BYTES);
  }
  return filter;
}

/** By itself: V8 compiles a loop while it runs, and again for every statement behind it that has not run yet. */
function addAll(words: DataView, lines: number, halves: Int32Array): void {
  for (let index = 0; index < halves.length; index += 2) {
    const low = halves[index] as number;
    const at = lineOf((halves[index + 1] as number) >>> 0, lines);
    set(words, at, Math.imul(low, SALT_0));
    set(words, at + 4, Math.imul(low, SALT_1));
    set(words, at + 8, Math.imul(low, SALT_2));
    set(words, at + 12, Math.imul(low, SALT_3));
    set(words, at + 16, Math.imul(low, SALT_4));
    set(words, at + 20, Math.imul(low, SALT_5));
    set(words, at + 24, Math.imul(low, SALT_6));
    set(words, at + 28, Math.imul(low, SALT_7));
  }
}

function set(words: DataView, at: number, mixed: number): void {
  words.setInt32(at, words.getInt32(at, true) | (1 << (mixed >>> 27)), true);
}

/** Returns the first byte of the line of a hash. */
function lineOf(high: number, lines: number): number {
  return Math.floor((high * lines) / UINT32_END) * LINE_BYTES;
}
