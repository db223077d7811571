import { type Hash64, hashBytes, seededRandom } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { binaryFuseFamily, decodeBinaryFuse } from '../../src/filter/binary-fuse.ts';
import type { Filter, FilterFamily } from '../../src/filter/filter.ts';
import { type HashPairs, KeyHashes } from '../../src/filter/key-hashes.ts';
import { decodeFilter } from '../../src/filter/registry.ts';
import { splitBlockBloomFamily } from '../../src/filter/split-block-bloom.ts';
import { Sst } from '../../src/reader/sst.ts';
import { PUT, type Row } from '../../src/row.ts';
import type { Section } from '../../src/section.ts';
import { ByteSink } from '../../src/sink.ts';
import { encodeSst } from '../../src/writer/encode-sst.ts';
import { sectionOf } from '../support/section.ts';

const BLOOM = 1;
const FUSE = 3;
const HEADER = 9;
const text = new TextEncoder();

function encoded(hashes: HashPairs, family: FilterFamily = binaryFuseFamily()): Uint8Array {
  const sink = new ByteSink();
  family.encode(sink, hashes);
  return sink.view().slice();
}

function filterOf(hashes: HashPairs, family?: FilterFamily): Filter {
  return decodeFilter(sectionOf(encoded(hashes, family)));
}

function wordsOf({ buffer, byteOffset }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset);
}

function pairs(halves: readonly number[]): HashPairs {
  return { count: halves.length / 2, halves: Uint32Array.from(halves) };
}

function randomHashes(count: number, seed: number): HashPairs {
  const random = seededRandom(seed);
  return { count, halves: Uint32Array.from({ length: count * 2 }, () => random.uint32()) };
}

function denied(filter: Filter, { count, halves }: HashPairs): number {
  let total = 0;
  for (let index = 0; index < count; index += 1) {
    if (!filter.mayContain(halves[index * 2] as number, halves[index * 2 + 1] as number)) total += 1;
  }
  return total;
}

function falsePositiveRate(filter: Filter, absent: HashPairs): number {
  return 1 - denied(filter, absent) / absent.count;
}

describe('a binary fuse filter', () => {
  it('never denies a hash, whatever the hashes are', async () => {
    const half = fc.oneof(
      { weight: 4, arbitrary: fc.nat({ max: 0xffff_ffff }) },
      { weight: 1, arbitrary: fc.constantFrom(0, 1, 0x8000_0000, 0xffff_ffff) },
    );
    await fc.assert(
      fc.property(fc.array(fc.tuple(half, half), { maxLength: 300, size: 'max' }), (list) => {
        const hashes = pairs(list.flat());
        expect(denied(filterOf(hashes), hashes)).toBe(0);
      }),
      { numRuns: 400 },
    );
  });

  it('has no size, from none to 2,000 keys, at which building it is in danger', () => {
    const all = randomHashes(2000, 1);
    for (let count = 0; count <= 2000; count += 1) {
      const hashes = { count, halves: all.halves };
      const bytes = encoded(hashes);
      expect([count, bytes[0], denied(decodeFilter(sectionOf(bytes)), hashes)]).toEqual([count, FUSE, 0]);
      // The seed is the number of attempts that failed.
      expect(bytes[1]).toBeLessThanOrEqual(3);
    }
  });

  // Around 11,500 keys the paper's sizes fail; the others are the least and greatest for some segment length.
  it.each([4509, 4510, 11_400, 11_504, 11_521, 15_016, 15_017, 50_004, 166_516, 554_499, 1_000_000])(
    'of %i keys denies none',
    (count) => {
      const hashes = randomHashes(count, 2);
      const bytes = encoded(hashes);
      expect(bytes[0]).toBe(FUSE);
      expect(bytes[1]).toBeLessThanOrEqual(2);
      expect(denied(decodeFilter(sectionOf(bytes)), hashes)).toBe(0);
    },
  );

  it('takes 9.25 bits per key of a million, which is what it estimated', () => {
    const family = binaryFuseFamily();
    for (const [count, bits] of [
      [10_000, 10.3],
      [100_000, 9.6],
      [1_000_000, 9.25],
    ] as const) {
      const bytes = encoded(randomHashes(count, 3), family);
      expect((bytes.length * 8) / count).toBeLessThan(bits);
      expect(Math.abs(bytes.length / family.estimatedBytes(count) - 1)).toBeLessThan(0.02);
      expect(decodeFilter(sectionOf(bytes)).weight).toBe(bytes.length - 1 - HEADER);
    }
  });

  it('takes one absent key in 256 for present', () => {
    const absent = randomHashes(1_000_000, 4);
    for (const count of [1000, 20_000, 300_000]) {
      const rate = falsePositiveRate(filterOf(randomHashes(count, 5)), absent);
      expect(rate).toBeGreaterThan(0.003);
      expect(rate).toBeLessThan(0.005);
    }
  });

  it('does so too for hashes that differ in few bits and for keys that count up', () => {
    const counting = { count: 50_000, halves: new Uint32Array(100_000) };
    const next = { count: 1_000_000, halves: new Uint32Array(2_000_000) };
    for (let index = 0; index < counting.count; index += 1) counting.halves[index * 2] = index;
    for (let index = 0; index < next.count; index += 1) next.halves[index * 2] = counting.count + index;
    const keys = new KeyHashes();
    const absentKeys = new KeyHashes();
    for (let index = 0; index < 1_050_000; index += 1) {
      const key = text.encode(`user:${index}`);
      (index < 50_000 ? keys : absentKeys).add(wordsOf(key), 0, key.length);
    }
    for (const [present, absent] of [
      [counting, next],
      [keys, absentKeys],
    ] as const) {
      const filter = filterOf(present);
      expect(denied(filter, present)).toBe(0);
      const rate = falsePositiveRate(filter, absent);
      expect(rate).toBeGreaterThan(0.003);
      expect(rate).toBeLessThan(0.005);
    }
  });

  it('has the same bytes for the same hashes', () => {
    for (const count of [3, 700, 30_000]) {
      expect(Buffer.compare(encoded(randomHashes(count, 6)), encoded(randomHashes(count, 6)))).toBe(0);
    }
  });

  it('is built over equal hashes, even if one fills the count of its slots', () => {
    for (const copies of [2, 255, 256, 257, 5000]) {
      const { halves } = randomHashes(1000, 7);
      const repeated = pairs([
        ...halves,
        ...Array.from({ length: copies - 1 }, () => [halves[0], halves[1]]).flat(),
      ] as number[]);
      const bytes = encoded(repeated);
      expect([bytes[0], denied(decodeFilter(sectionOf(bytes)), repeated)]).toEqual([FUSE, 0]);
      expect(bytes.length).toBeLessThan(encoded(randomHashes(1000, 7)).length * 1.4);
    }
  });

  it('is a split-block Bloom filter where every attempt failed', () => {
    const hashes = pairs([1, 2, 1, 2, 3, 4]);
    const bytes = encoded(hashes, binaryFuseFamily(1));
    expect(bytes[0]).toBe(BLOOM);
    expect(bytes).toEqual(encoded(hashes, splitBlockBloomFamily()));
    expect(denied(decodeFilter(sectionOf(bytes)), hashes)).toBe(0);
    expect(encoded(hashes, binaryFuseFamily(2))[0]).toBe(FUSE);
    expect(encoded(randomHashes(5000, 8), binaryFuseFamily(0))[0]).toBe(BLOOM);
  });

  it('filters a file', async () => {
    const rows: Row[] = Array.from({ length: 20_000 }, (_, index) => ({
      key: text.encode(`key${String(index >> 1).padStart(6, '0')}`),
      timestamp: 1 - (index & 1),
      kind: PUT,
      value: text.encode('v'),
    }));
    const { bytes, summary } = encodeSst(rows, { filter: { family: 'binary-fuse' } });
    expect(summary.bytes).toBeLessThan(encodeSst(rows).summary.bytes);
    const sst = Sst.openBytes(bytes);
    await sst.verify();
    const hash: Hash64 = { low: 0, high: 0 };
    let positives = 0;
    for (let index = 0; index < 10_000; index += 1) {
      const absent = text.encode(`no${index}`);
      hashBytes(absent, 0, absent.length, hash);
      if (sst.mayContain(hash.low, hash.high)) positives += 1;
    }
    expect(positives).toBeLessThan(70);
  });
});

describe('the bytes of a binary fuse filter', () => {
  const hashes = randomHashes(1000, 9);
  const stored = encoded(hashes).subarray(1);

  it('are read by the description in FORMAT.md alone', () => {
    const view = new DataView(stored.buffer, stored.byteOffset, stored.byteLength);
    const seed = view.getUint32(0, true);
    const length = 2 ** view.getUint8(4);
    const segments = view.getUint32(5, true);
    expect(stored.length).toBe(HEADER + segments * length);
    const mod = (value: bigint): bigint => value & 0xffff_ffffn;
    const mix = (word: bigint): bigint => {
      let mixed = mod((word ^ (word >> 16n)) * 0x85ebca6bn);
      mixed = mod((mixed ^ (mixed >> 13n)) * 0xc2b2ae35n);
      return mixed ^ (mixed >> 16n);
    };
    const filter = decodeBinaryFuse(sectionOf(stored));
    const probes = [...hashes.halves.subarray(0, 400), ...randomHashes(20_000, 10).halves];
    let positives = 0;
    let disagreements = 0;
    for (let at = 0; at < probes.length; at += 2) {
      const low = probes[at] as number;
      const high = probes[at + 1] as number;
      const x = mix(BigInt(low) ^ mod(BigInt(seed) * 0x9e3779b9n));
      const y = mix(BigInt(high) ^ x);
      const z = mix(mod(x + y));
      const first = Number((y * BigInt(segments - 2)) >> 32n) * length;
      const slots = [
        first + (Number(y) % length),
        first + length + (Number(z) % length),
        first + 2 * length + (Number(z >> 16n) % length),
      ];
      const xor = slots.reduce((sum, slot) => sum ^ (stored[HEADER + slot] as number), 0);
      const expected = xor === Number(x >> 24n);
      if (filter.mayContain(low, high) !== expected) disagreements += 1;
      if (expected) positives += 1;
    }
    expect(disagreements).toBe(0);
    expect(positives).toBeGreaterThanOrEqual(200);
  });

  it('do not change between versions', () => {
    const keys = new KeyHashes();
    for (const key of ['ant', 'bee', 'cat']) keys.add(wordsOf(text.encode(key)), 0, 3);
    expect(Buffer.from(encoded(keys)).toString('hex')).toBe(
      '030000000003040000000000000000e19900000000006700000000000000000000000000000000000000',
    );
  });

  it('are a copy, which what they were read with may not change', () => {
    const bytes = stored.slice();
    const filter = decodeBinaryFuse(sectionOf(bytes));
    bytes.fill(0x55);
    expect(denied(filter, hashes)).toBe(0);
  });

  const corrupt = expect.objectContaining({ code: 'CLORTHO_CORRUPT' }) as unknown;

  it('are refused at every length but their own', () => {
    for (let length = 0; length <= stored.length + 40; length += 1) {
      const bytes = new Uint8Array(length);
      bytes.set(stored.subarray(0, length));
      if (length === stored.length) expect(() => decodeBinaryFuse(sectionOf(bytes))).not.toThrow();
      else expect(() => decodeBinaryFuse(sectionOf(bytes))).toThrow(corrupt);
    }
  });

  it('are refused without an allocation if they claim an absurd shape', () => {
    const headers: Section[] = [];
    for (const segments of [
      0,
      1,
      2,
      3,
      2 ** 10,
      2 ** 21,
      2 ** 21 + 1,
      2 ** 26,
      2 ** 29,
      2 ** 31,
      2 ** 32 - 1,
    ]) {
      for (let segmentBits = 0; segmentBits < 256; segmentBits += 1) {
        const bytes = new Uint8Array(HEADER + 7);
        bytes[4] = segmentBits;
        new DataView(bytes.buffer).setUint32(5, segments, true);
        headers.push(sectionOf(bytes));
      }
    }
    const before = process.memoryUsage().arrayBuffers;
    for (const header of headers) expect(() => decodeBinaryFuse(header)).toThrow(corrupt);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(2 ** 20);
  });

  it('are refused if their shape has as many slots as there are bytes but is no shape', () => {
    for (const [segmentBits, segments, slots] of [
      [3, 2, 16],
      [3, 0, 0],
      [2, 4, 16],
      [17, 3, 3 * 2 ** 17],
      [0, 2 ** 21 + 1, 2 ** 21 + 1],
    ] as const) {
      const bytes = new Uint8Array(HEADER + slots);
      bytes[4] = segmentBits;
      new DataView(bytes.buffer).setUint32(5, segments, true);
      expect(() => decodeBinaryFuse(sectionOf(bytes))).toThrow(corrupt);
    }
  });
});
