/** A writer whose caller pauses within large blocks, and at the end of the file. */
import { allSteps, concatBytes, encodeUtf8, equalBytes, type Steps } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { scratchOf } from '../../src/assembly/scratch.ts';
import { codecNames } from '../../src/codec/registry.ts';
import { type CodecName, countBy, PUT, type Row, Sst, SstWriter } from '../../src/index.ts';

const MIB = 2 ** 20;
const CLOSED = expect.objectContaining({ code: 'CLORTHO_CLOSED' });
const TEXT = encodeUtf8(Array.from({ length: 300_000 }, (_, at) => `{"id":${(at * 7919) % 10_007}}`).join());

function put(key: string, valueBytes: number): Row {
  return { key: encodeUtf8(key), timestamp: 1, kind: PUT, value: TEXT.subarray(0, valueBytes) };
}

/** Takes the steps and returns how many they were. Between them others use the memory that codecs and checksums share. */
function countSteps(steps: Steps<unknown>): number {
  let count = 0;
  for (const _ of steps) {
    scratchOf(1)?.bytes.fill(count);
    count += 1;
  }
  return count;
}

function fileOf(
  rows: readonly Row[],
  codec: CodecName,
  run?: (steps: Steps<unknown>) => unknown,
): Uint8Array {
  const collectors = [countBy('lengths', ({ valueStart, valueEnd }) => `${valueEnd - valueStart}`)];
  const writer = new SstWriter({ codec, collectors });
  for (const row of rows) {
    writer.appendRow(row);
    if (writer.hasLargeBlock) run?.(writer.flushInSteps());
  }
  (run ?? allSteps)(writer.finishInSteps());
  return concatBytes(writer.take());
}

describe('a large block', () => {
  const sizes = [10, 3 * MIB, 70_000, MIB, 10, 10, 2 * MIB];
  const rows = sizes.map((bytes, at) => put(`key ${at}`, bytes));

  it.each([...codecNames])('is read as it was written in steps, and is hardly larger: %s', async (codec) => {
    const [stepped, whole] = [fileOf(rows, codec, countSteps), fileOf(rows, codec)];
    const sst = Sst.openBytes(stepped);
    await sst.verify();
    for (const { key, value } of rows)
      expect(equalBytes(((await sst.get(key)) as Row).value, value)).toBe(true);
    expect(sst.summary.blocks).toBe(Sst.openBytes(whole).summary.blocks);
    expect(stepped.length).toBeLessThan(1.01 * whole.length);
    if (codec !== 'deflate') expect(equalBytes(stepped, whole)).toBe(true);
  });

  it.each([
    ['lz4', 5],
    ['deflate', 48],
  ] as const)('takes steps by its size: %s', (codec, least) => {
    const writer = new SstWriter({ codec });
    writer.appendRow(put('key', 3 * MIB));
    expect(countSteps(writer.flushInSteps())).toBeGreaterThan(least);
    expect(writer.hasLargeBlock).toBe(false);
  });

  it('is none while there is room for more', () => {
    const writer = new SstWriter({ blockBytes: MIB });
    writer.appendRow(put('key', MIB / 2));
    expect(writer.hasLargeBlock).toBe(false);
  });

  it('closes the writer until its last step', () => {
    const writer = new SstWriter();
    writer.appendRow(put('a', 2 * MIB));
    for (const _ of writer.flushInSteps()) {
      expect(writer.hasLargeBlock).toBe(false);
      expect(() => writer.appendRow(put('b', 1))).toThrow(CLOSED);
      expect(() => writer.finish()).toThrow(CLOSED);
      expect(() => allSteps(writer.flushInSteps())).toThrow(CLOSED);
    }
    expect(() => writer.appendRow(put('a', 1))).toThrow(/out of order/);
    writer.appendRow(put('b', 1));
    expect(writer.finish().rows).toBe(2);
  });
});

it('range deletes are read as they were written in steps', () => {
  const writer = new SstWriter();
  const ranges = Array.from({ length: 900 }, (_, at) => ({
    start: encodeUtf8(`${100 + at}`),
    end: encodeUtf8(`${100 + at}/${at}`),
    timestamp: at,
  }));
  for (const range of ranges.toReversed()) writer.addRangeDelete(range);
  expect(countSteps(writer.finishInSteps())).toBeGreaterThan(3);
  expect(Sst.openBytes(concatBytes(writer.take())).rangeDeletes).toEqual(ranges);
});
