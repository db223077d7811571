/** Blocks out of WebAssembly against those of the writer, byte by byte. */
import { execFileSync } from 'node:child_process';
import { compareBytes, concatBytes, encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  BlockEncoder,
  type BlockEncoderOptions,
  DELETE,
  encodeBatch,
  MERGE,
  PUT,
  type Row,
  type RowSlices,
  SstWriter,
  sortKeys,
} from '../../src/index.ts';

const OPTIONS: BlockEncoderOptions = { blockBytes: 64, codec: 'lz4' };

function slicesOf(rows: readonly Row[]): RowSlices {
  let end = 0;
  const valueEnds = Uint32Array.from(rows, ({ key, value }) => (end += key.length + value.length));
  const keyEnds = valueEnds.map((at, row) => at - (rows[row] as Row).value.length);
  const keyStarts = keyEnds.map((at, row) => at - (rows[row] as Row).key.length);
  return {
    bytes: concatBytes(rows.flatMap(({ key, value }) => [key, value])),
    keyStarts,
    keyEnds,
    valueEnds,
  };
}

/** Cuts the sorted rows into two files. */
function expectSameFiles(rows: readonly Row[], options: BlockEncoderOptions, cut: number): void {
  const encoder = BlockEncoder.begin(slicesOf(rows), options) as BlockEncoder;
  const all = sortKeys(rows.map(({ key }) => key));
  for (const order of [all.subarray(cut), all.subarray(0, cut)]) {
    const own = Array.from(order, (place) => rows[place] as Row);
    const writer = new SstWriter({ ...options, timestamps: 'absent' });
    for (const block of encoder.blocks(
      order,
      Uint8Array.from(own, ({ kind }) => kind),
    ))
      writer.appendBlock(block);
    const expected = encodeBatch(own, { ...options, timestamps: 'absent' });
    expect(writer.finish()).toEqual(expected.summary);
    expect(compareBytes(concatBytes(writer.take()), expected.bytes)).toBe(0);
  }
  encoder.release();
}

function put(key: string, valueBytes = 30): Row {
  return { key: encodeUtf8(key), timestamp: 0, kind: PUT, value: new Uint8Array(valueBytes).fill(7) };
}

const row: fc.Arbitrary<Row> = fc.record({
  key: fc.oneof(fc.uint8Array({ max: 1, maxLength: 20, size: 'max' }), fc.uint8Array()),
  timestamp: fc.constant(0),
  kind: fc.constantFrom(PUT, DELETE, MERGE),
  value: fc.oneof(fc.uint8Array({ max: 1, maxLength: 120, size: 'max' }), fc.uint8Array()),
});

describe('a block encoder', () => {
  it('makes the files that the writer makes of the same rows', async () => {
    await fc.assert(
      fc.property(
        fc.uniqueArray(row, { selector: ({ key }) => key.join(), maxLength: 150, size: 'max' }),
        fc.record({
          blockBytes: fc.constantFrom(1, 100, 1000, 32_768),
          codec: fc.constantFrom('lz4', 'none'),
        }),
        fc.nat(100),
        expectSameFiles,
      ),
      { numRuns: 300 },
    );
  });

  it('also where its memory grows on the way', () => {
    const large = ['b', 'd', 'e', 'f', 'g'].map((key) => put(key, 2 ** 20));
    expectSameFiles([put('c'), ...large, put('a'), put('k'.repeat(65_535), 2 ** 20)], OPTIONS, 0);
  });

  it.each([
    ['out of order, also from block to block', [1, 0], [PUT, PUT]],
    ['of the same key', [0, 0], [PUT, PUT]],
    ['that are no slice', [9], [PUT]],
    ['of no kind', [0], [3]],
    ['without a kind', [0], []],
    ['whose key is too long', [2], [PUT]],
    ['beyond the bytes', [3], [PUT]],
  ])('refuses rows %s', (_, order, kinds) => {
    const slices = slicesOf([put('a'), put('b'), put('k'.repeat(65_536)), put('z')]);
    const encoder = BlockEncoder.begin(
      { ...slices, bytes: slices.bytes.subarray(0, -1) },
      OPTIONS,
    ) as BlockEncoder;
    expect(() => [...encoder.blocks(Uint32Array.from(order), Uint8Array.from(kinds))]).toThrow(/malformed/);
    expect(() => [...encoder.blocks(Uint32Array.of(0), Uint8Array.of(PUT))]).toThrow(/released/);
  });

  it('leaps over noise to the very end of its memory, and reads nothing beyond', () => {
    // In a process of its own, whose memory has not grown yet. After the long key, the noise lies behind the room for what it becomes.
    const script = `
      import { createHash } from 'node:crypto';
      import { BlockEncoder } from '${new URL('../../dist/linked/index.js', import.meta.url).href}';
      const noise = createHash('shake256', { outputLength: 65_600 }).digest();
      const bytesBehind = (length, keyBytes) => {
        const bytes = new Uint8Array(length);
        bytes.set(noise, 70_000);
        const [keyStarts, keyEnds, valueEnds] = [[0, 70_000], [40_000, 70_000 + keyBytes], [70_000, 135_536 + keyBytes]];
        const encoder = BlockEncoder.begin({ bytes, keyStarts, keyEnds, valueEnds }, { blockBytes: 32_768, codec: 'lz4' });
        const [, { payload }] = encoder.blocks([0, 1], [0, 0]);
        encoder.release();
        return payload.buffer.byteLength - payload.byteOffset - payload.length;
      };
      const length = 200_000 + bytesBehind(200_000, 1) - 32;
      console.log(String(Math.min(...Array.from({ length: 32 }, (_, more) => bytesBehind(length, 1 + more)))));`;
    const printed = execFileSync(process.execPath, ['--input-type=module', '-e', script], {
      encoding: 'utf8',
    });
    expect(Number(printed)).toBeLessThan(64);
  });

  it('is not there where no memory can be had for it, as under `ulimit -v`, and that is found out once', () => {
    const script = `
      import { BlockEncoder } from '${new URL('../../dist/linked/index.js', import.meta.url).href}';
      let asked = 0;
      WebAssembly.Memory = function () { asked += 1; throw new RangeError('could not allocate memory'); };
      const begin = () => BlockEncoder.begin({ bytes: [], keyStarts: [], keyEnds: [], valueEnds: [] }, ${JSON.stringify(OPTIONS)});
      console.log(JSON.stringify([begin(), begin(), asked]));`;
    const printed = execFileSync(process.execPath, ['--input-type=module', '-e', script], {
      encoding: 'utf8',
    });
    expect(JSON.parse(printed)).toEqual([null, null, 1]);
  });

  it('leaves to the writer what it cannot do', () => {
    const many = Array.from({ length: 9 }, (_, at) => put(`${at}`, 1_000_000));
    expect(BlockEncoder.begin(slicesOf(many), OPTIONS)).toBeUndefined();
    expect(BlockEncoder.begin(slicesOf([put('a'), put('b', 2 ** 20 + 1)]), OPTIONS)).toBeUndefined();
    expect(BlockEncoder.begin(slicesOf([put('a')]), { ...OPTIONS, codec: 'deflate' })).toBeUndefined();
    expect(BlockEncoder.begin(slicesOf([put('a')]), { ...OPTIONS, blockBytes: 2 ** 21 })).toBeUndefined();
  });
});
