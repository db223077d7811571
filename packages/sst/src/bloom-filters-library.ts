/**
 * The `bloom-filters` library behind three functions: building its Bloom filter, reading it back from bytes, and how
 * large it is.
 *
 * What is needed of it is loaded on first use, in 40 ms: all of it takes five times as long. It is given the same hash function as its own, forty times as fast.
 *
 * Invariants:
 * - Decoding looks at every number before the library does: its probe loops until it found as many distinct bit
 *   places as there are hash functions, which never ends if there are fewer bits.
 * - Bytes that hold more values than a filter has are not parsed.
 */
import { createRequire } from 'node:module';
import { ClorthoError } from '@clortho/base';
import type * as Library from 'bloom-filters';
import { xxh64Low } from './xxh64.ts';

/** Tells whether something was added, or looks as if. */
export interface Membership {
  has(element: string): boolean;
}

const HASHES_MAX = 64;
/** Every hash halves the rate: a lower one takes more of them than are read. */
const ERROR_RATE_MIN = 1e-18;
/** The library writes two records with six entries; JSON of many small values would take many times its size. */
const MARKS_MAX = 16;
const encoder = new TextEncoder();
const decoder = new TextDecoder();
const COMMA = 0x2c;
const BRACE = 0x7b;
const BRACKET = 0x5b;
/** A scan asks the filters of all blocks for the same few values. */
const HASHED_MAX = 1024;
const HASHED_LENGTH_MAX = 256;
const hashed = new Map<string, Hashes>();
/** Elements of usual lengths are encoded here, at up to three bytes for a character. */
const scratch = new Uint8Array(3 * HASHED_LENGTH_MAX);
const scratchWords = new DataView(scratch.buffer);
let loaded: Loaded | undefined;

interface Loaded extends Pick<typeof Library, 'BitSet' | 'BloomFilter'> {
  readonly hashing: Library.Hashing;
}

/** How large a Bloom filter is. */
export interface BloomShape {
  readonly bits: number;
  /** How many bits stand for one element. */
  readonly hashes: number;
}

/** The library's Bloom filter as bytes: the UTF-8 of its JSON. */
export const bloomFiltersLibrary: {
  /** Returns the filter over distinct elements as a copy. */
  encode(elements: readonly string[], errorRate: number): Uint8Array;
  /** Returns the filter, or `undefined` if the bytes are none. */
  decode(bytes: Uint8Array): Membership | undefined;
  /** Returns how large the filter is, or `undefined` if the bytes are none; does without the library. */
  shape(bytes: Uint8Array): BloomShape | undefined;
} = {
  encode(elements, errorRate) {
    const { BloomFilter, hashing } = library();
    const filter = BloomFilter.create(Math.max(1, elements.length), errorRate);
    filter._hashing = hashing;
    for (const element of elements) filter.add(element);
    return encoder.encode(JSON.stringify(filter.saveAsJSON()));
  },
  decode(bytes) {
    const record = recordOf(bytes);
    return record && membershipOf(record);
  },
  shape(bytes) {
    const record = recordOf(bytes);
    return record && { bits: record._size, hashes: record._nbHashes };
  },
};

/** Throws `CLORTHO_INVALID` unless there are filters with this rate of false positives. */
export function checkErrorRate(errorRate: number): void {
  if (errorRate >= ERROR_RATE_MIN && errorRate < 1) return;
  throw new ClorthoError(
    'CLORTHO_INVALID',
    `error rate out of [${ERROR_RATE_MIN}, 1): errorRate=${errorRate}`,
  );
}

interface BloomRecord {
  readonly type: 'BloomFilter';
  readonly _size: number;
  readonly _nbHashes: number;
  readonly _seed: number;
  readonly _filter: { readonly size: number; readonly content: string };
}

interface Hashes {
  readonly seed: number;
  readonly first: number;
  readonly second: number;
}

/** Answers as the library's filter does, which has a generator of random numbers, too: 3 KB, and 50 µs to make. */
function membershipOf({ _size: size, _nbHashes: hashes, _seed: seed, _filter }: BloomRecord): Membership {
  const { BitSet, hashing } = library();
  const bits = BitSet.import(_filter);
  return {
    has(element) {
      const { first, second } = hashesOf(element, seed, hashing);
      for (let hash = 0; hash < hashes; hash += 1)
        if (!bits.has(hashing.doubleHashing(hash, first, second, size))) return false;
      return true;
    },
  };
}

function hashesOf(element: string, seed: number, hashing: Library.Hashing): Hashes {
  const known = hashed.get(element);
  if (known?.seed === seed) return known;
  const hashes = { seed, ...hashing.hashTwice(element, seed) };
  if (hashed.size >= HASHED_MAX) hashed.clear();
  if (element.length <= HASHED_LENGTH_MAX) hashed.set(element, hashes);
  return hashes;
}

function recordOf(bytes: Uint8Array): BloomRecord | undefined {
  if (!hasFewValues(bytes)) return undefined;
  let record: unknown;
  try {
    record = JSON.parse(decoder.decode(bytes));
  } catch {
    return undefined;
  }
  return isBloomRecord(record) ? record : undefined;
}

/** Counts the bytes that begin values of JSON; the text of a filter has none within its strings. */
function hasFewValues(bytes: Uint8Array): boolean {
  let marks = 0;
  for (let at = 0; at < bytes.length && marks <= MARKS_MAX; at += 1) {
    const byte = bytes[at];
    if (byte === COMMA || byte === BRACE || byte === BRACKET) marks += 1;
  }
  return marks <= MARKS_MAX;
}

function isBloomRecord(value: unknown): value is BloomRecord {
  if (typeof value !== 'object' || value === null) return false;
  const {
    type,
    _size: size,
    _nbHashes: hashes,
    _seed: seed,
    _filter: filter,
  } = value as Partial<BloomRecord>;
  if (type !== 'BloomFilter' || !Number.isSafeInteger(seed) || typeof filter !== 'object' || filter === null)
    return false;
  if (typeof filter.content !== 'string') return false;
  if (!isCount(size) || !isCount(hashes) || hashes > HASHES_MAX || size < hashes) return false;
  const bits = Math.ceil(size / 8) * 8;
  return filter.size === bits && Buffer.from(filter.content, 'base64').length * 8 === bits;
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) > 0;
}

function library(): Loaded {
  loaded ??= load();
  return loaded;
}

function load(): Loaded {
  // Not with the module: in a bundle, which has no URL, this would keep everything else from being loaded.
  const required = createRequire(import.meta.url);
  const part = (path: string): unknown => required(`bloom-filters/dist/${path}.js`).default;
  class FastHashing extends (part('hashing/hashing') as typeof Library.Hashing) {
    override serialize(element: string, seed?: number): number {
      return seed ? hashOf(element, seed) : super.serialize(element, seed);
    }
  }
  return {
    BitSet: part('bloom/bit-set') as typeof Library.BitSet,
    BloomFilter: part('bloom/bloom-filter') as typeof Library.BloomFilter,
    hashing: new FastHashing(),
  };
}

function hashOf(element: string, seed: number): number {
  if (element.length <= HASHED_LENGTH_MAX)
    return xxh64Low(scratchWords, encoder.encodeInto(element, scratch).written, seed);
  const { buffer, byteOffset, length } = encoder.encode(element);
  return xxh64Low(new DataView(buffer, byteOffset), length, seed);
}
