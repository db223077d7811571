/** That merging blocks in WebAssembly trusts a file no more than reading it does: every damaged or hostile file of the fuzzer is merged. */
import { concatBytes, isClorthoError } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { corpusOf } from '../../fuzz/corpus/corpus.ts';
import { Draw, seedOf } from '../../fuzz/draw.ts';
import { trialOf } from '../../fuzz/fuzz-case.ts';
import { WHOLE_BYTES_MAX } from '../../src/codec/lz4.ts';
import {
  BlockMerge,
  type BlockMergeOptions,
  END,
  encodeSst,
  MERGE,
  NEVER,
  PUT,
  type Row,
  Sst,
  SstWriter,
} from '../../src/index.ts';
import { mergedFile, rowsOf } from './merged-file.ts';

const SEED = 21;
const CASES = 4000;

function mergedAlone(
  sst: Sst,
  blockBytes: number,
  timestamps?: 'absent',
  options?: Partial<BlockMergeOptions>,
): Promise<Uint8Array> {
  return mergedFile([sst.storedBlocks({ readAheadBytes: 2000 })], { blockBytes, timestamps }, options);
}

async function outcomeOf<T>(read: () => Promise<T>): Promise<T | string> {
  try {
    return await read();
  } catch (error) {
    if (!isClorthoError(error)) throw error;
    return error.code;
  }
}

/** Expects that reading and merging refuse a file of one block, whose index agrees with its first row. */
async function expectRefused(
  payload: Uint8Array,
  rows: number,
  key: Uint8Array,
  timestamp: number,
): Promise<void> {
  const writer = new SstWriter({ codec: 'none' });
  writer.appendBlock({
    payload,
    isCompressed: false,
    rawBytes: payload.length,
    rows,
    deletes: 0,
    merges: 0,
    rowBytes: 1,
    firstKey: key,
    lastKey: key,
    firstTimestamp: timestamp,
    minTimestamp: 1,
    maxTimestamp: timestamp,
    minEnd: NEVER,
    maxEnd: NEVER,
    hashes: new Uint32Array(2),
  });
  writer.finish();
  const sst = Sst.openBytes(concatBytes(writer.take()));
  expect(await outcomeOf(async () => rowsOf(sst))).toBe('CLORTHO_CORRUPT');
  expect(await outcomeOf(() => mergedAlone(sst, 32 * 1024))).toBe('CLORTHO_CORRUPT');
}

it('a damaged or hostile file is merged as it is read, or refused', { timeout: 120_000 }, async () => {
  const corpus = corpusOf(SEED, undefined);
  let refused = 0;
  let merged = 0;
  for (let number = 0; number < CASES; number += 1) {
    const { bytes, timestamp = 7 } = trialOf(new Draw(seedOf(SEED, number)), corpus, number);
    const open = (): Sst => Sst.openBytes(bytes, { timestamp, ignoreFilter: true });
    const rows = await outcomeOf(async () => rowsOf(open()));
    const file = await outcomeOf(() => mergedAlone(open(), 300));
    if (typeof file === 'string') {
      refused += 1;
      expect([number, typeof rows]).toEqual([number, 'string']);
      continue;
    }
    merged += 1;
    expect([number, rowsOf(Sst.openBytes(file))]).toEqual([number, rows]);
  }
  expect(refused).toBeGreaterThan(CASES / 10);
  expect(merged).toBeGreaterThan(CASES / 10);
});

it('rows from a byte to many megabytes give the bytes that the writer gives them', async () => {
  for (const keyBytes of [1, 300, 5000]) {
    for (const valueBytes of [0, 10, 60_000, 3_000_000]) {
      for (const blockBytes of [1, 700, 32 * 1024]) {
        const rows = [1, 2, 3].map(
          (number): Row => ({
            key: new Uint8Array(keyBytes).fill(number),
            timestamp: 5,
            kind: PUT,
            value: new Uint8Array(valueBytes).fill(number),
          }),
        );
        const { bytes } = encodeSst(rows, { blockBytes });
        const merged = await mergedAlone(Sst.openBytes(encodeSst(rows, { codec: 'none' }).bytes), blockBytes);
        expect(Buffer.compare(bytes, merged)).toBe(0);
      }
    }
  }
});

it('blocks on both sides of the size that is compressed in pieces give them, too', async () => {
  for (let valueBytes = WHOLE_BYTES_MAX - 40; valueBytes <= WHOLE_BYTES_MAX; valueBytes += 1) {
    const rows: Row[] = [
      { key: Uint8Array.of(1), timestamp: 5, kind: PUT, value: new Uint8Array(valueBytes) },
    ];
    const merged = await mergedAlone(Sst.openBytes(encodeSst(rows, { codec: 'none' }).bytes), 700);
    expect(Buffer.compare(encodeSst(rows, { blockBytes: 700 }).bytes, merged)).toBe(0);
  }
});

it('a long prefix in one part of a block and a long key in another are no key that is too long', async () => {
  const long = (first: number): Uint8Array => new Uint8Array(33_000).fill(120).fill(first, 0, 1);
  const keys = [...Array.from({ length: 15 }, (_, at) => Uint8Array.of(65 + at)), long(98), long(99)];
  const rows = keys.map((key): Row => ({ key, timestamp: 5, kind: PUT, value: new Uint8Array(3) }));
  const { bytes } = encodeSst(rows, { blockBytes: 131_072 });
  expect(rowsOf(Sst.openBytes(await mergedAlone(Sst.openBytes(bytes), 131_072)))).toEqual(
    rowsOf(Sst.openBytes(bytes)),
  );
});

it('values that claim to come to 2^32 bytes are refused, not taken from the memory of another merge', async () => {
  const key = Uint8Array.of(107);
  const rows = 2 ** 17;
  const timestamps = Buffer.alloc(3 * rows);
  for (let row = 0; row < rows; row += 1) timestamps.writeUIntLE(rows - 1 - row, 3 * row, 3);
  // Columns: timestamps from 1, no ends, puts, values of 2^15 bytes; one key.
  const head = [0x80, 0x80, 0x08, 0x13, 1];
  const tail = [0x70, 255, 255, 255, 255, 255, 255, 31, 0x00, 0x20, 0x00, 0x80, 1, 0, 0];
  const payload = concatBytes([Uint8Array.from(head), timestamps, Uint8Array.from(tail), key]);
  await expectRefused(payload, rows, key, rows);
});

it('keys that come to more than a block may are refused, however few bytes store them', async () => {
  const rows = 2049;
  const shared = new Uint8Array(65_533).fill(1);
  const suffixes = Buffer.alloc(2 * rows);
  for (let row = 0; row < rows; row += 1) suffixes.writeUInt16BE(row, 2 * row);
  // Columns: timestamp 1, no ends, puts, empty values; what keys share, and two bytes of each.
  const head = [0x81, 0x10, 0x10, 1, 0x70, 255, 255, 255, 255, 255, 255, 31, 0x00, 0x00];
  const lengths = [0xfd, 0xff, 0x03, 0x00, 0x10, 2];
  const payload = concatBytes([Uint8Array.from([...head, ...lengths]), shared, suffixes]);
  await expectRefused(payload, rows, concatBytes([shared, suffixes.subarray(0, 2)]), 1);
});

it('a file without rows has no stored blocks to load', async () => {
  const blocks = Sst.openBytes(encodeSst([]).bytes).storedBlocks({ readAheadBytes: 100 });
  await blocks.load();
  expect(blocks.next()).toBe(END);
});

describe('what a merge of blocks refuses', () => {
  const options = { lanes: 1, blockBytes: 100, codec: 'lz4', into: 'delta', horizon: 0, pins: [] } as const;
  const invalid = expect.objectContaining({ code: 'CLORTHO_INVALID' });

  it.each<object>([
    { lanes: 0 },
    { lanes: 17 },
    { blockBytes: 0 },
    { blockBytes: undefined },
    { blockBytes: 2 ** 20 + 1 },
    { codec: 'deflate' },
    { horizon: undefined },
    { pins: [Number.NaN] },
    { into: 'current' },
    { rangeDeletes: [] },
    { versions: -1 },
    { ttl: 0 },
    { ttl: 1.5 },
    { newestHorizon: Number.NaN },
    { timestampMin: 2 ** 53 },
    { windows: [] },
    { windows: [2, 2] },
    { windows: Array.from({ length: 65 }, (_, end) => end) },
  ])('%o', (wrong) => {
    expect(() => BlockMerge.begin({ ...options, ...wrong })).toThrow(invalid);
  });

  it.each([{ horizon: 0 }, { into: 'base' }, { into: 'history' }] as const)(
    'operands with %o',
    async (changed) => {
      const { bytes } = encodeSst([
        { key: Uint8Array.of(1), timestamp: 5, kind: MERGE, value: Uint8Array.of(2) },
      ]);
      expect(await outcomeOf(() => mergedAlone(Sst.openBytes(bytes), 100, undefined, changed))).toBe(
        'CLORTHO_CORRUPT',
      );
    },
  );

  it('to run before its lanes have anything', () => {
    const merge = BlockMerge.begin(options) as BlockMerge;
    expect(() => merge.run()).toThrow(invalid);
    merge.release();
  });

  it('to put its timestamps into a file without', async () => {
    const writer = new SstWriter();
    writer.appendRow({ key: Uint8Array.of(1), timestamp: 5, kind: PUT, value: Uint8Array.of(2) });
    writer.finish();
    const sst = Sst.openBytes(concatBytes(writer.take()));
    await expect(mergedAlone(sst, 100, 'absent')).rejects.toEqual(invalid);
  });
});
