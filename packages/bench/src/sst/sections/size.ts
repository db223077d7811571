/** Bytes: what timestamps, index and properties cost, and the same rows in the tables of LevelDB. */
import { globSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { seededRandom } from '@clortho/base';
import { type BlockFacts, readSstLayout, Sst, type SstSource } from '@clortho/sst';
import type { AbstractLevel } from '../../peers/drivers/abstract-level.ts';
import { loadPeer, whyNotLoaded } from '../../peers/load-peer.ts';
import { BATCH_ROWS } from '../../peers/workloads.ts';
import type { Figure, Section } from '../../report/figure.ts';
import { keyOf, VALUE_BYTES } from '../../workload/rows.ts';
import { withTemporaryFolder } from '../../workload/temporary-folder.ts';
import { FIRST_TIMESTAMP, fileOf, type PackedRows, packedRows, type Setup } from '../packed-rows.ts';

const PEER = 'classic-level';
const SPREAD_BITS = 31;

interface ClassicLevelModule {
  readonly ClassicLevel: new (
    location: string,
    options: object,
  ) => AbstractLevel & { compactRange(start: Uint8Array, end: Uint8Array): Promise<void> };
}

/** See the module. */
export async function size(setup: Setup): Promise<Section> {
  const rows = packedRows(setup);
  const random = seededRandom(setup.seed);
  const absent = fileOf(rows, { codec: 'none', timestamps: 'absent' });
  const uniform = fileOf(rows, { codec: 'none' }, () => FIRST_TIMESTAMP);
  const spread = fileOf(
    rows,
    { codec: 'none' },
    () => FIRST_TIMESTAMP + (random.uint32() >>> (32 - SPREAD_BITS)),
  );
  const lz4 = fileOf(rows, { codec: 'lz4' }, () => FIRST_TIMESTAMP);
  const rising = fileOf(rows, { codec: 'none' });
  const ofThousand = (name: string, bytes: number, most: number): Figure => ({
    name,
    value: (1000 * bytes) / rows.count,
    unit: 'bytes',
    bar: { most },
  });
  const figures: Figure[] = [
    ofThousand(
      'one timestamp that the opener supplies, for 1,000 rows',
      (await timestampColumns(absent)).bytes,
      5,
    ),
    // A base of seven bytes for each block, in the block and in the index.
    ofThousand('one that is stored', uniform.length - absent.length, 50),
    ofThousand('… of which differences from the base', (await timestampColumns(uniform)).differenceBytes, 0),
    {
      name: `timestamps of ${SPREAD_BITS} random bits, times those`,
      value: (8 * (spread.length - uniform.length)) / rows.count / SPREAD_BITS,
      unit: '×',
      bar: { most: 1.15 },
    },
    {
      name: 'index and properties, of the file',
      value: 100 * (await metadataFraction(rising)),
      unit: '%',
      bar: { most: 1 },
    },
  ];
  const why = await whyNotLoaded(PEER);
  for (const [name, theirs, file] of [
    ['a row without a codec', 'without compression', uniform],
    ['a row with LZ4', 'with Snappy', lz4],
  ] as const) {
    figures.push({ name, value: file.length / rows.count, unit: 'bytes' });
    if (why !== undefined) continue;
    const value = file.length / (await levelBytes(rows, file === lz4));
    figures.push({ name: `… times LevelDB ${theirs}`, value, unit: '×', bar: { most: 1 } });
  }
  return { title: why === undefined ? 'Bytes' : `Bytes, without LevelDB (${why})`, figures };
}

/** Returns the bytes of the timestamps of all blocks, and how many of them are differences from a base. */
async function timestampColumns(file: Uint8Array): Promise<{ bytes: number; differenceBytes: number }> {
  const sst = Sst.openBytes(file, { timestamp: FIRST_TIMESTAMP });
  const table = sst.blockTable();
  const sums = { bytes: 0, differenceBytes: 0 };
  for await (const block of sst.blockColumns()) {
    if (block.damage !== undefined) throw block.damage;
    for (const { bytes, width = 0 } of block.columns.filter(({ name }) => name === 'timestamps')) {
      sums.bytes += bytes;
      sums.differenceBytes += width * (table[block.ordinal] as BlockFacts).rows;
    }
  }
  return sums;
}

/** Returns the fraction of a file that is its index and its properties. */
async function metadataFraction(file: Uint8Array): Promise<number> {
  const source: SstSource = { read: async (offset, length) => file.subarray(offset, offset + length) };
  const { parts } = await readSstLayout(source, { size: file.length });
  const metadata = parts.filter(({ name }) => name.startsWith('index') || name === 'properties');
  return metadata.reduce((sum, { bytes }) => sum + bytes, 0) / file.length;
}

/** Of its tables once they are compacted, with its own 10 bits of Bloom filter for each key. */
function levelBytes({ values, count }: PackedRows, compression: boolean): Promise<number> {
  return withTemporaryFolder(async (folder) => {
    const { ClassicLevel } = await loadPeer<ClassicLevelModule>(PEER);
    const level = new ClassicLevel(folder, { keyEncoding: 'view', valueEncoding: 'view', compression });
    await level.open();
    for (let first = 0; first < count; first += BATCH_ROWS) {
      const batch = level.batch();
      for (let row = first; row < Math.min(count, first + BATCH_ROWS); row += 1)
        batch.put(keyOf(row), values.subarray(row * VALUE_BYTES, (row + 1) * VALUE_BYTES));
      await batch.write({ sync: false });
    }
    await level.compactRange(keyOf(0), keyOf(count));
    await level.close();
    return globSync('*.{ldb,sst}', { cwd: folder }).reduce(
      (sum, name) => sum + statSync(join(folder, name)).size,
      0,
    );
  });
}
