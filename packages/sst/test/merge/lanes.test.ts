/** Lanes, their bundles and the tree over them against a sort of all rows. */
import { execFileSync } from 'node:child_process';
import { compareBytes, concatBytes } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { DELETE, encodeSst, LANES_MAX, NEVER, PUT, type Row, Sst } from '../../src/index.ts';
import { mergedFile, rowsOf } from './merged-file.ts';

/** What keys begin with: around the 16 bytes that are copied at once, and more than a bundle has room for at first. */
const stems = fc
  .constantFrom(0, 3, 15, 16, 17, 40, 5000)
  .map((length) => Uint8Array.from({ length }, (_, at) => at % 251));
/** Few, so that versions fill bundles; with windows that are alike, and those of a lane that has ended. */
const endings = fc
  .tuple(
    fc.constantFrom(0, 0, 1, 255),
    fc.constantFrom(0, 1, 8, 9),
    fc.array(fc.constantFrom(0, 7), { maxLength: 3 }),
  )
  .map(([byte, count, last]) => Uint8Array.of(...new Array<number>(count).fill(byte), ...last));
const drawnRows = fc.record({
  ending: endings,
  lane: fc.nat(),
  isDelete: fc.boolean(),
  valueBytes: fc.constantFrom(0, 5, 5, 5, 300),
});

const cases = fc.record({
  stem: stems,
  drawn: fc.array(drawnRows, { minLength: 1, maxLength: 400, size: 'max' }),
  lanes: fc.oneof(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: LANES_MAX })),
  blockBytes: fc.constantFrom(400, 2000, 512 * 1024),
  /** Timestamps that lie this far apart are stored as doubles. */
  spread: fc.constantFrom(0, 2 ** 40, 2 ** 52 + 1),
  bounds: fc.tuple(
    fc.option(endings, { nil: undefined, freq: 2 }),
    fc.option(endings, { nil: undefined, freq: 2 }),
  ),
});

it('any number of lanes come to their rows within the bounds, in order', { timeout: 120_000 }, async () => {
  await fc.assert(
    fc.property(cases, async ({ stem, drawn, lanes, blockBytes, spread, bounds }) => {
      const keyOf = (ending: Uint8Array): Uint8Array => Uint8Array.from(concatBytes([stem, ending]));
      const all = drawn
        .map(({ ending, lane, isDelete, valueBytes }, at) => {
          const timestamp = at % 2 === 0 ? spread + at + 1 : -spread - at;
          const value = new Uint8Array(isDelete ? 0 : valueBytes).fill(at);
          const row: Row = {
            key: keyOf(ending),
            value,
            timestamp,
            endTimestamp: NEVER,
            kind: isDelete ? DELETE : PUT,
          };
          return { row, lane: lane % lanes };
        })
        .sort(
          ({ row: left }, { row: right }) =>
            compareBytes(left.key, right.key) || right.timestamp - left.timestamp,
        );
      const [lower, upper] = bounds.map((ending) => ending && keyOf(ending));
      const inputs = Array.from({ length: lanes }, (_, number) => {
        const rows = all.filter(({ lane }) => lane === number).map(({ row }) => row);
        const { bytes } = encodeSst(rows, { blockBytes });
        return Sst.openBytes(bytes).storedBlocks({ readAheadBytes: 2000, lower, upper });
      });
      const wanted = all
        .map(({ row }) => row)
        .filter(
          ({ key }) => !(lower && compareBytes(key, lower) < 0) && !(upper && compareBytes(key, upper) >= 0),
        );
      const merged = await mergedFile(inputs, { blockBytes });
      if (Buffer.compare(merged, encodeSst(wanted, { blockBytes }).bytes) === 0) return;
      expect(rowsOf(Sst.openBytes(merged))).toEqual(wanted);
      expect.fail('the rows are right, and their bytes are not those of the writer');
    }),
    { numRuns: 500 },
  );
});

it.each([1, 2])(
  'a version that comes twice is refused, in any place of a bundle of %i lanes',
  async (lanes) => {
    const rows = Array.from(
      { length: 40 },
      (_, at): Row => ({ key: Uint8Array.of(9, at), timestamp: 5, kind: PUT, value: Uint8Array.of(at) }),
    );
    for (const twice of rows) {
      const shares = Array.from({ length: lanes }, (_, lane) => rows.filter((__, at) => at % lanes === lane));
      const inputs = [...shares, [twice]].map((share) =>
        Sst.openBytes(encodeSst(share).bytes).storedBlocks({ readAheadBytes: 2000 }),
      );
      await expect(mergedFile(inputs, { blockBytes: 700 })).rejects.toMatchObject({
        code: 'CLORTHO_CORRUPT',
      });
    }
  },
);

it('room for the keys of bundles is taken once, also where the memory grows for it', () => {
  const script = `
    const memories = [];
    WebAssembly.Memory = class extends WebAssembly.Memory { constructor(size) { super(size); memories.push(this); } };
    const { BlockMerge, encodeSst, PUT, Sst } = await import('${new URL('../../dist/index.js', import.meta.url).href}');
    const keyOf = (at) => new Uint8Array(32_768).fill(at, 32_767);
    const rows = Array.from({ length: 16 }, (_, at) => ({ key: keyOf(at), timestamp: 5, kind: PUT, value: new Uint8Array(1) }));
    const blocks = Sst.openBytes(encodeSst(rows, { blockBytes: 2 ** 20 }).bytes).storedBlocks({ readAheadBytes: 2 ** 20 });
    await blocks.load();
    blocks.next();
    const merge = BlockMerge.begin({ lanes: 16, blockBytes: 700, codec: 'lz4', into: 'delta', horizon: 0, pins: [] });
    const sizes = Array.from({ length: 4 }, () => {
      for (let lane = 0; lane < 16; lane += 1) merge.enter(lane, blocks);
      return memories.at(-1).buffer.byteLength;
    });
    console.log(JSON.stringify(sizes));`;
  const printed = execFileSync(process.execPath, ['--input-type=module', '-e', script], { encoding: 'utf8' });
  const sizes = JSON.parse(printed) as number[];
  expect(sizes[0]).toBeGreaterThan(16 * 16 * 32_768);
  expect(new Set(sizes).size).toBe(1);
});
