import { execFileSync } from 'node:child_process';
import { allSteps } from '@clortho/base';
import * as fc from 'fast-check';
import { compressSync, uncompressSync } from 'lz4-napi';
import { describe, expect, it } from 'vitest';
import { decompressInWindows, lz4, lz4Assembly, lz4Portable } from '../../src/codec/lz4.ts';
import { compressInPieces } from '../../src/codec/lz4-pieces.ts';

/** Bytes with repeats near and far, long runs, records of one layout, and noise. */
const bytesArbitrary = fc
  .array(
    fc.oneof(
      fc.uint8Array({ maxLength: 40 }),
      fc
        .tuple(fc.nat(255), fc.integer({ min: 1, max: 700 }))
        .map(([byte, length]) => new Uint8Array(length).fill(byte)),
      fc
        .tuple(fc.integer({ min: 8, max: 90 }), fc.nat(40), fc.nat())
        .map(([noiseBytes, count, seed]) => records(count, noiseBytes, seed)),
      fc
        .tuple(fc.integer({ min: 1, max: 30 }), fc.nat(25), fc.nat(25), fc.nat())
        .map(([cycle, start, rest, seed]) => recurring(records(50, 50, seed), cycle, start, 50 - rest)),
      fc.constant(new TextEncoder().encode('the same phrase again and again, ')),
      fc.constant(Uint8Array.from({ length: 3000 }, (_, index) => (index * index * 31) >> 3)),
    ),
    { maxLength: 60, size: 'max' },
  )
  .map((parts) => new Uint8Array(Buffer.concat(parts)));

const pieceArbitrary = fc.oneof(fc.integer({ min: 1, max: 40 }), fc.integer({ min: 1, max: 5000 }));

/** Compares arrays quickly. */
function same(left: Uint8Array, right: Uint8Array): boolean {
  return Buffer.compare(left, right) === 0;
}

/** LZ4 as others know it has the raw size in front of the block. */
function uncompressedByOthers(stored: Uint8Array, rawBytes: number): Uint8Array {
  const sized = Buffer.alloc(4 + stored.length);
  sized.writeUInt32LE(rawBytes);
  sized.set(stored, 4);
  return uncompressSync(sized);
}

/** Returns where in the raw bytes the last match of a block begins and ends. */
function lastMatchOf(stored: Uint8Array): [start: number, end: number] {
  let at = 0;
  const lengthOf = (nibble: number, more = nibble === 15): number =>
    more ? lengthOf(nibble + (stored[at] as number), stored[at++] === 255) : nibble;
  for (let [start, end] = [0, 0]; ;) {
    const token = stored[at++] as number;
    const literals = lengthOf(token >>> 4);
    at += literals + 2;
    if (at > stored.length) return [start, end];
    start = end + literals;
    end = start + 4 + lengthOf(token & 15);
  }
}

it('is WebAssembly where the runtime has that', () => {
  expect(lz4).toBe(lz4Assembly);
});

describe.each([
  ['in TypeScript', lz4Portable],
  ['in WebAssembly', lz4],
])('LZ4 %s', (_, codec) => {
  it('gives back what it compressed', async () => {
    await fc.assert(
      fc.property(bytesArbitrary, fc.boolean(), (raw, passing) =>
        same(codec.decompress(codec.compress(raw).slice(), raw.length, passing), raw),
      ),
      { numRuns: 300 },
    );
  });

  it('and the library of others read each other', async () => {
    await fc.assert(
      fc.property(bytesArbitrary, (raw) => {
        expect(same(uncompressedByOthers(codec.compress(raw), raw.length), raw)).toBe(true);
        const stored = compressSync(Buffer.from(raw)).subarray(4);
        expect(same(codec.decompress(stored, raw.length), raw)).toBe(true);
      }),
      { numRuns: 300 },
    );
  });

  it('reads repeats of every distance and length', () => {
    for (let distance = 1; distance <= 40; distance += 1) {
      for (const length of [distance + 4, distance + 17, 100, 101, 300]) {
        const raw = Uint8Array.from({ length }, (_, index) => index % distance);
        expect(same(codec.decompress(codec.compress(raw).slice(), length), raw)).toBe(true);
      }
    }
  });

  it('compresses what repeats, beyond a window of 64 KiB as well', () => {
    const page = Uint8Array.from({ length: 1000 }, (_, index) => (index * 7919) >> 5);
    const raw = new Uint8Array(300_000);
    for (let at = 0; at < raw.length; at += page.length) raw.set(page, at);
    const stored = codec.compress(raw).slice();
    expect(stored.length).toBeLessThan(4000);
    expect(same(codec.decompress(stored, raw.length), raw)).toBe(true);
  });

  it('expands noise by little', () => {
    for (const length of [0, 1, 12, 13, 14, 65_535, 65_536, 100_000]) {
      const raw = noise(length);
      const stored = codec.compress(raw).slice();
      expect(stored.length).toBeLessThanOrEqual(raw.length + raw.length / 255 + 16);
      expect(same(codec.decompress(stored, raw.length), raw)).toBe(true);
    }
  });

  it('takes blocks of many megabytes and goes on with small ones', () => {
    const raw = new Uint8Array(Buffer.concat([noise(3_000_000), new Uint8Array(3_000_000), noise(9)]));
    const stored = codec.compress(raw).slice();
    expect(same(codec.decompress(stored, raw.length), raw)).toBe(true);
    const small = noise(50);
    expect(same(codec.decompress(codec.compress(small).slice(), 50), small)).toBe(true);
  });

  it('makes one block of pieces of any size, which the library of others reads', async () => {
    await fc.assert(
      fc.property(bytesArbitrary, pieceArbitrary, fc.nat(300), (raw, pieceBytes, reachBytes) => {
        const stored = allSteps(compressInPieces(raw, codec.compress, pieceBytes, reachBytes));
        return same(uncompressedByOthers(stored, raw.length), raw);
      }),
      { numRuns: 200 },
    );
  });

  it('joins literals of every length', () => {
    for (let length = 0; length <= 540; length += 1) {
      const raw = Buffer.concat([new Uint8Array(600 - length), noise(2 * length), new Uint8Array(50)]);
      const stored = allSteps(compressInPieces(raw, codec.compress, 600, 0));
      expect(same(uncompressedByOthers(stored, raw.length), raw)).toBe(true);
    }
  });

  it('ends a block of pieces as the format demands, however short the last piece is', () => {
    for (let length = 100; length <= 130; length += 1) {
      const stored = allSteps(compressInPieces(new Uint8Array(length), codec.compress, 100));
      const [matchStart, matchEnd] = lastMatchOf(stored);
      expect(length - matchStart).toBeGreaterThanOrEqual(12);
      expect(length - matchEnd).toBeGreaterThanOrEqual(5);
      expect(same(uncompressedByOthers(stored, length), new Uint8Array(length))).toBe(true);
    }
  });

  it('stores what repeats from afar once, however many pieces there are', () => {
    const raw = Buffer.alloc(8 * 2 ** 20, noise(32_768));
    const stored = codec.compress(raw);
    expect(stored.length).toBeLessThan(70_000);
    expect(same(uncompressedByOthers(stored, raw.length), raw)).toBe(true);
  });

  it('throws on anything else, without reading or writing out of bounds', async () => {
    await fc.assert(
      fc.property(
        bytesArbitrary,
        fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 5 }),
        fc.nat(2000),
        (raw, edits, cut) => {
          const stored = codec.compress(raw).slice();
          for (const [at, byte] of edits) stored[at % stored.length] = byte;
          try {
            const result = codec.decompress(stored.subarray(0, Math.max(0, stored.length - cut)), raw.length);
            expect(result.length).toBe(raw.length);
          } catch (error) {
            expect(String(error)).toMatch(/^Error: lz4 /);
          }
        },
      ),
      { numRuns: 500 },
    );
  });
});

describe('windows', () => {
  it('of any size read what the library of others wrote', async () => {
    await fc.assert(
      fc.property(bytesArbitrary, pieceArbitrary, (raw, windowBytes) =>
        same(decompressInWindows(compressSync(Buffer.from(raw)).subarray(4), raw.length, windowBytes), raw),
      ),
      { numRuns: 300 },
    );
  });

  it('have all that a match can reach', () => {
    const far = noise(65_535).fill(0, 100);
    const raw = Buffer.concat([far, far, far]);
    for (const windowBytes of [1000, 70_000])
      expect(same(decompressInWindows(lz4Portable.compress(raw), raw.length, windowBytes), raw)).toBe(true);
  });

  it('make of a damaged block what the decoder in TypeScript does', async () => {
    const outcomeOf = (decompress: () => Uint8Array): string => {
      try {
        return Buffer.from(decompress()).toString('base64');
      } catch (error) {
        return String(error);
      }
    };
    const editsArbitrary = fc.array(fc.tuple(fc.nat(), fc.nat(255)), { maxLength: 3 });
    const offArbitrary = fc.oneof(fc.constant(0), fc.integer({ min: -20, max: 20 }));
    await fc.assert(
      fc.property(bytesArbitrary, pieceArbitrary, editsArbitrary, offArbitrary, (raw, window, edits, off) => {
        const stored = lz4.compress(raw).slice();
        for (const [at, byte] of edits) stored[at % stored.length] = byte;
        const rawBytes = Math.max(0, raw.length + off);
        expect(outcomeOf(() => decompressInWindows(stored, rawBytes, window))).toBe(
          outcomeOf(() => lz4Portable.decompress(stored, rawBytes)),
        );
      }),
      { numRuns: 500 },
    );
  });
});

it('needs no memory of WebAssembly for each large block', () => {
  const script = `
    const { lz4 } = await import('${new URL('../../dist/codec/lz4.js', import.meta.url).href}');
    let made = 0;
    WebAssembly.Memory = class extends WebAssembly.Memory { constructor(size) { super(size); made += 1; } };
    const raw = Buffer.alloc(5_000_000, 'large');
    for (let round = 0; round < 5; round += 1) lz4.decompress(lz4.compress(raw), raw.length);
    console.log(String(made));`;
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  expect(Number(printed)).toBeLessThanOrEqual(1);
});

describe('records of one layout', () => {
  const storedBytes = (...parts: Uint8Array[]): number => lz4.compress(Buffer.concat(parts)).length;

  it('take their noise and five bytes each', () => {
    expect(storedBytes(records(300, 50, 1))).toBeLessThan(300 * 55.2);
  });

  it('do so after a shorter run of their zeros, which is found first', () => {
    for (let zeros = 5; zeros < 50; zeros += 1) {
      const before = noise(100, 7).fill(0, 20, 20 + zeros);
      expect(storedBytes(before, records(300, 50, 1))).toBeLessThan(before.length + 300 * 55.2);
    }
  });

  it.each([
    ['all', 0, 50],
    ['the beginning', 0, 30],
    ['the end', 20, 50],
  ])('take less, and read as they were, where %s of their noise comes again', (_, start, end) => {
    for (let cycle = 10; cycle <= 70; cycle += 1) {
      const raw = recurring(records(300, 50, 1), cycle, start, end);
      const stored = lz4.compress(raw).slice();
      expect(same(lz4Portable.decompress(stored, raw.length), raw)).toBe(true);
      expect(stored.length).toBeLessThan(300 * 55 - (300 - 2 * cycle) * (end - start - 5));
    }
  });

  it('end with five literals, as the format demands', () => {
    for (let count = 1; count <= 40; count += 1)
      expect([...lz4.compress(records(count, 50, 1)).subarray(-5)]).toEqual([0, 0, 0, 0, 0]);
  });

  it('may differ from the one before in any byte', () => {
    const all = records(45, 14, 1);
    for (let at = 0; at < all.length; at += 1) {
      const raw = all.with(at, 1);
      expect(same(uncompressedByOthers(lz4.compress(raw), raw.length), raw)).toBe(true);
    }
  });

  it('may lie further apart than an offset reaches', () => {
    const record = (seed: number): Uint8Array => noise(70_000, seed).fill(0, 20);
    const raw = Buffer.concat([record(1), record(2), record(3)]);
    expect(same(uncompressedByOthers(lz4.compress(raw), raw.length), raw)).toBe(true);
  });

  it('may end anywhere, also where the search would leap beyond the end', () => {
    const all = records(30, 2000, 1);
    for (let length = all.length - 4100; length <= all.length; length += 7) {
      const raw = all.subarray(0, length);
      expect(same(uncompressedByOthers(lz4.compress(raw), length), raw)).toBe(true);
    }
  });

  it('are searched again when their noise begins to repeat', () => {
    const again = Array.from({ length: 200 }, () => records(1, 50, 2));
    expect(storedBytes(records(100, 50, 1), ...again)).toBeLessThan(110 * 55.2);
  });

  it('are searched again when a part of it does', () => {
    const changed = records(200, 50, 2);
    for (let start = 0; start < changed.length; start += 100) changed.set(noise(30, 3), start + 10);
    expect(storedBytes(records(100, 50, 1), changed)).toBeLessThan(120 * 55.2 + 180 * 32);
  });
});

/** Returns records of noise and 50 zeros. */
function records(count: number, noiseBytes: number, seed: number): Uint8Array {
  const bytes = noise(count * (noiseBytes + 50), seed);
  for (let end = bytes.length; end > 0; end -= noiseBytes + 50) bytes.fill(0, end - 50, end);
  return bytes;
}

/** Lets the bytes `[start, end)` of records of 100 come again after so many. */
function recurring(bytes: Uint8Array, cycle: number, start: number, end: number): Uint8Array {
  for (let at = 0; at + 100 * cycle < bytes.length; at += 100)
    bytes.copyWithin(at + 100 * cycle + start, at + start, at + end);
  return bytes;
}

function noise(length: number, seed = 1): Uint8Array {
  let state = seed;
  return Uint8Array.from({ length }, () => (state = (Math.imul(state, 1103515245) + 12345) | 0) >>> 24);
}

it.each(['before', 'after'])('does without WebAssembly where addresses run out %s it is loaded', (when) => {
  const refuse = `WebAssembly.Memory = function () { throw new RangeError('could not allocate memory'); };`;
  const script = `
    ${when === 'before' ? refuse : ''}
    const { lz4 } = await import('${new URL('../../dist/codec/lz4.js', import.meta.url).href}');
    ${refuse}
    const raw = Buffer.alloc(500_000, 'large');
    console.log(raw.equals(lz4.decompress(lz4.compress(raw), raw.length)));`;
  expect(execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' })).toBe(
    'true\n',
  );
});
