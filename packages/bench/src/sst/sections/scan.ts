/** Scanning: all positions of a file whose blocks are in memory; and four files merged. */
import { MergingCursor, ROW, type RowCursor, SstWriter } from '@clortho/sst';
import type { Section } from '../../report/figure.ts';
import { openCached, packedRows, type Setup } from '../packed-rows.ts';
import { ratesOf } from '../rates.ts';

const INPUTS = 4;

/** See the module. */
export function scan(setup: Setup): Section {
  const whole = openCached(packedRows(setup), { codec: 'none' });
  const parts = Array.from({ length: INPUTS }, (_, part) =>
    openCached(packedRows(setup, part, INPUTS), { codec: 'none' }),
  );
  const merging = (): MergingCursor => new MergingCursor(parts.map((sst) => sst.cursor()));
  const rates = ratesOf(
    {
      positions: () => count(whole.cursor()),
      values: () => touchValues(whole.cursor()),
      merge: () => count(merging()),
      mergeToFile() {
        const writer = new SstWriter({ codec: 'none' });
        const cursor = merging();
        for (let step = cursor.seekFirst(); step === ROW; step = cursor.next()) writer.appendFrom(cursor);
        return writer.finish().rows;
      },
    },
    setup.rounds,
  );
  const unit = 'M rows/s';
  return {
    title: 'Scans, with all blocks in memory',
    figures: [
      { name: 'a cursor, positions only', value: rates.positions, unit, bar: { least: 15 } },
      { name: '… and the first and last byte of each value', value: rates.values, unit },
      { name: `a merge of ${INPUTS} files, positions only`, value: rates.merge, unit },
      { name: '… into a file without a codec', value: rates.mergeToFile, unit },
    ],
  };
}

function count(cursor: RowCursor): number {
  let rows = 0;
  for (let step = cursor.seekFirst(); step === ROW; step = cursor.next()) rows += 1;
  return rows;
}

function touchValues(cursor: RowCursor): number {
  let rows = 0;
  let sum = 0;
  for (let step = cursor.seekFirst(); step === ROW; step = cursor.next()) {
    sum +=
      (cursor.valueBytes[cursor.valueStart] as number) + (cursor.valueBytes[cursor.valueEnd - 1] as number);
    rows += 1;
  }
  if (Number.isNaN(sum)) throw new Error('a value has no bytes');
  return rows;
}
