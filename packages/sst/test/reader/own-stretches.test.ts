/** A cursor gives the source back what it has read ahead, unless somebody else may be looking at it. */
import { encodeUtf8 } from '@clortho/base';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  BLOCKED,
  type CodecName,
  encodeSst,
  NEVER,
  PUT,
  ROW,
  type Row,
  type RowPosition,
  ShownRow,
  Sst,
} from '../../src/index.ts';
import { rowAt, textOf } from '../support/rows.ts';
import { mapCache } from '../support/sources.ts';
import { forward, settled } from '../support/walk.ts';

const BLOCK_BYTES = 256;

/** What a cursor showed, by reference. */
class Shown extends ShownRow {
  constructor(position: RowPosition) {
    super();
    this.show(position);
  }
}

function rowsOf(valueBytes: readonly number[]): Row[] {
  return valueBytes.map((length, row) => ({
    key: encodeUtf8(String(row).padStart(5, '0')),
    timestamp: 1,
    endTimestamp: NEVER,
    kind: PUT,
    value: new Uint8Array(length).fill(row),
  }));
}

/** Opens a file whose source writes over what it is given back, and tells which part of all that it has read that is. */
async function opened(
  rows: readonly Row[],
  codec: CodecName,
  hasCache: boolean,
  wait = (): Promise<unknown> => Promise.resolve(),
): Promise<{ sst: Sst; givenBack: () => number }> {
  const { bytes } = encodeSst(rows, { blockBytes: BLOCK_BYTES, codec });
  const given = new Set<Uint8Array>();
  let readBytes = 0;
  const source = {
    read(offset: number, length: number): Promise<Uint8Array> {
      readBytes += length;
      return wait().then(() => bytes.slice(offset, offset + length));
    },
    done(used: Uint8Array): void {
      expect(given.has(used)).toBe(false);
      given.add(used.fill(0xff));
    },
  };
  const cache = hasCache ? { cache: mapCache(), file: 0 } : undefined;
  const sst = await Sst.open(source, { size: bytes.length, cache, readAheadBytesMax: 8 * BLOCK_BYTES });
  readBytes = 0;
  return { sst, givenBack: () => [...given].reduce((sum, { length }) => sum + length, 0) / readBytes };
}

it('a cursor that is alone gives back nearly all', async () => {
  const rows = rowsOf(Array.from({ length: 1000 }, () => 50));
  const { sst, givenBack } = await opened(rows, 'none', true);
  const cursor = sst.cursor();
  expect(await forward(cursor, cursor.seekFirst())).toEqual(rows.map(textOf));
  expect(givenBack()).toBeGreaterThan(0.9);
});

it('all that cursors have shown stays as it was, however their reads overlap', async () => {
  const sizes = fc.array(fc.constantFrom(20, 20, 20, 60, 300, 1200), { minLength: 60, maxLength: 200 });
  const walks = fc.array(fc.record({ from: fc.nat(12), dawdles: fc.nat(3) }), { minLength: 1, maxLength: 4 });
  const delays = fc.iterator(fc.nat(12), { minLength: Number.POSITIVE_INFINITY });
  const codecs = fc.constantFrom('none', 'lz4');
  await fc.assert(
    fc.asyncProperty(
      sizes,
      walks,
      delays,
      codecs,
      fc.boolean(),
      async (all, some, ticks, codec, hasCache) => {
        const wait = async (times = 1): Promise<void> => {
          for (let left = times * (ticks.next().value as number); left > 0; left -= 1)
            await Promise.resolve();
        };
        const rows = rowsOf(all);
        const { sst } = await opened(rows, codec, hasCache, wait);
        const walk = async ({ from, dawdles }: (typeof some)[number]): Promise<RowPosition[]> => {
          const cursor = sst.cursor();
          const shown: RowPosition[] = [];
          for (let step = cursor.seek((rows[from] as Row).key); (await settled(cursor, step)) === ROW;) {
            shown.push(new Shown(cursor));
            await wait(dawdles);
            step = cursor.next();
          }
          cursor.release();
          return shown;
        };
        const shown = await Promise.all(some.map(walk));
        expect(shown.map((each) => each.map(rowAt).map(textOf))).toEqual(
          some.map(({ from }) => rows.slice(from).map(textOf)),
        );
      },
    ),
    { numRuns: 200 },
  );
});

it('a cursor names the block that came with the one that it is in', async () => {
  const [first, second] = rowsOf([20, 100]) as [Row, Row];
  const versions = Array.from({ length: 20 }, (_, age) => ({ ...second, timestamp: 20 - age }));
  const { sst } = await opened([first, ...versions], 'none', false);
  const cursor = sst.cursor();
  expect([cursor.seek(second.key), cursor.blocksInUse()]).toEqual([BLOCKED, []]);
  await cursor.load();
  const [own, next] = cursor.blocksInUse();
  expect(cursor.block).toBe(own);
  expect(cursor.nextBlock()).toBe(ROW);
  expect(cursor.block).toBe(next);
});
