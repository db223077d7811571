/** Cold reads over a source that counts what is asked of it. */
import { compareBytes, randomBelow, seededRandom } from '@clortho/base';
import { Sst, type SstSource } from '@clortho/sst';
import type { Figure, Section } from '../../report/figure.ts';
import { keyOf } from '../../workload/rows.ts';
import { fileOf, packedRows, type Setup } from '../packed-rows.ts';

/** A file has about so many rows for each byte of a partition of its index. */
const ROWS_PER_PARTITION_BYTE = 20;

/** See the module. */
export async function cold(setup: Setup): Promise<Section> {
  const { rows, seed } = setup;
  const bytes = fileOf(packedRows(setup), { indexPartitionBytes: Math.ceil(rows / ROWS_PER_PARTITION_BYTE) });
  const reads: { offset: number; length: number }[] = [];
  const source: SstSource = {
    async read(offset, length) {
      reads.push({ offset, length });
      return bytes.slice(offset, offset + length);
    },
  };
  const counted = (name: string, exactly: number): Figure => exact(name, reads.splice(0).length, '', exactly);
  const random = seededRandom(seed);
  const sst = await Sst.open(source, {
    size: bytes.length,
    tailBytes: Sst.openBytes(bytes).summary.tailBytes,
  });
  await sst.get(keyOf(randomBelow(random, rows >> 1)));
  const figures = [counted('to open and get, where the size of the tail is known', 2)];
  await sst.get(keyOf(rows - 1 - randomBelow(random, rows >> 2)));
  figures.push(counted('to get, with the tail in memory', 1));
  const untold = await Sst.open(source, { size: bytes.length });
  figures.push(counted('to open, where its size is not known', 2));

  const third = Math.floor(rows / 3);
  const [gte, lt] = [keyOf(third), keyOf(2 * third)];
  let scanned = 0;
  for await (const _ of untold.scan({ gte, lt })) scanned += 1;
  if (scanned !== third) throw new Error(`a scan gave ${scanned} rows`);
  const blocks = sst.blockTable();
  const first = blocks.findLastIndex(({ firstKey }) => compareBytes(firstKey, gte) <= 0);
  const end = blocks.findIndex(({ firstKey }) => compareBytes(firstKey, lt) >= 0);
  const needed = blocks.slice(first, end).reduce((sum, block) => sum + block.bytes, 0);
  const asked = reads.reduce((sum, { length }) => sum + length, 0);
  const twice = reads
    .toSorted((left, right) => left.offset - right.offset)
    .filter(({ offset, length }, at, all) => offset + length > (all[at + 1]?.offset ?? bytes.length));
  figures.push(
    { name: 'to scan a third of the rows', value: reads.length, unit: '' },
    exact('… their bytes, times those that are needed', asked / needed, '×', 1),
    exact('… those that overlap', twice.length, '', 0),
  );
  return { title: 'Reads of a file whose index is partitioned', figures };
}

function exact(name: string, value: number, unit: string, exactly: number): Figure {
  return { name, value, unit, bar: { exactly } };
}
