/** Writing: sorted rows to a file, in memory. */
import { type Random, randomBelow, seededRandom } from '@clortho/base';
import { type CodecName, encodeBatch, PUT, type Row, SstWriter } from '@clortho/sst';
import type { Section } from '../../report/figure.ts';
import { keyOf, valueOf } from '../../workload/rows.ts';
import { encodeKernel } from '../kernels.ts';
import { appendAll, FIRST_TIMESTAMP, type PackedRows, packedRows, type Setup } from '../packed-rows.ts';
import { ratesOf } from '../rates.ts';

const BATCH_ROWS = 1000;
/** Batches have so many times fewer rows in all. */
const FEWER = 10;

/** See the module. */
export function encode(setup: Setup): Section {
  const rows = packedRows(setup);
  const random = seededRandom(setup.seed);
  const batches = Array.from({ length: Math.ceil(rows.count / FEWER / BATCH_ROWS) }, () =>
    batchOf(random, rows.count),
  );
  const rates = ratesOf(
    {
      kernel: () => encodeKernel(rows),
      none: () => write(rows, 'none'),
      lz4: () => write(rows, 'lz4'),
      deflate: () => write(rows, 'deflate'),
      batches() {
        for (const batch of batches) encodeBatch(batch, { codec: 'none', timestamps: 'absent' });
        return batches.length * BATCH_ROWS;
      },
    },
    setup.rounds,
  );
  const unit = 'M rows/s';
  return {
    title: 'Writing, with a filter of 12 bits for each key',
    figures: [
      { name: 'bare kernel: copy, filter, checksum', value: rates.kernel, unit },
      { name: 'without a codec', value: rates.none, unit, goal: 1.5 },
      { name: '… times the kernel', value: rates.none / rates.kernel, unit: '×', bar: { least: 0.6 } },
      { name: 'LZ4', value: rates.lz4, unit, goal: 1 },
      { name: 'deflate', value: rates.deflate, unit },
      { name: `batches of ${BATCH_ROWS} objects that are sorted first`, value: rates.batches, unit },
    ],
  };
}

/** What is finished goes on its way, as to a file or a socket. */
function write(rows: PackedRows, codec: CodecName): number {
  const writer = new SstWriter({ codec });
  let sent = 0;
  const send = (): void => {
    for (const chunk of writer.take()) sent += chunk.length;
  };
  appendAll(writer, rows, undefined, send);
  const { bytes } = writer.finish();
  send();
  if (sent !== bytes) throw new Error(`a file of ${bytes} bytes came as ${sent}`);
  return rows.count;
}

function batchOf(random: Random, rows: number): Row[] {
  return Array.from({ length: BATCH_ROWS }, () => ({
    key: keyOf(randomBelow(random, rows)),
    timestamp: FIRST_TIMESTAMP,
    kind: PUT,
    value: valueOf(random),
  }));
}
