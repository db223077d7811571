/** LZ4 on records of several layouts, beside another implementation of the format: speed and size. */
import { type Random, randomBelow, randomFraction, seededRandom } from '@clortho/base';
import { codecByName } from '@clortho/sst';
import { compressSync } from 'lz4-napi';
import type { Figure, Section } from '../../report/figure.ts';
import type { Setup } from '../packed-rows.ts';
import { ratesOf } from '../rates.ts';

const BLOCK_BYTES = 28_000;
/** There is a block for so many rows. */
const ROWS_PER_BLOCK = 2000;
/** What `lz4-napi` puts before a block: its length. */
const PREFIX_BYTES = 4;

/** Returns the parts of one record. */
type Layout = (number: number) => readonly (string | Uint8Array)[];

/** See the module. */
export function codec({ seed, rows, rounds }: Setup): Section {
  const lz4 = codecByName('lz4');
  const count = Math.ceil(rows / ROWS_PER_BLOCK);
  const figures = Object.entries(layouts(seededRandom(seed))).flatMap(([name, layout]): Figure[] => {
    const blocks = blocksOf(layout, count);
    const stored = { ours: 0, theirs: 0 };
    const compressing = (who: keyof typeof stored, lengthOf: (block: Buffer) => number) => (): number => {
      stored[who] = blocks.reduce((sum, block) => sum + lengthOf(block), 0);
      return count * BLOCK_BYTES;
    };
    const { ours, theirs } = ratesOf(
      {
        ours: compressing('ours', (block) => lz4.compress(block).length),
        theirs: compressing('theirs', (block) => compressSync(block).length - PREFIX_BYTES),
      },
      rounds,
    );
    return [
      { name, value: ours, unit: 'MB/s' },
      { name: '… times lz4-napi', value: ours / theirs, unit: '×' },
      { name: '… stored', value: (100 * stored.ours) / (count * BLOCK_BYTES), unit: '%' },
      { name: '… stored, times lz4-napi', value: stored.ours / stored.theirs, unit: '×', bar: { most: 1.1 } },
    ];
  });
  return { title: `LZ4 on blocks of ${BLOCK_BYTES.toLocaleString('en-US')} bytes`, figures };
}

/** The last is the worst that is known for a search that leaps over noise. */
function layouts(random: Random): Record<string, Layout> {
  const noise = (length: number): Uint8Array => Uint8Array.from({ length }, () => random.uint32());
  const uuid = (): string =>
    noise(16)
      .toHex()
      .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  const doubles = (): Uint8Array =>
    new Uint8Array(Float64Array.from({ length: 4 }, () => Math.sqrt(randomFraction(random))).buffer);
  const types = ['click', 'view', 'purchase', 'signup'];
  const ids = Array.from({ length: 400 }, () => noise(16));
  return {
    '50 bytes of noise, 50 zeros': () => [noise(50), new Uint8Array(50)],
    'a hash and constant JSON': () => [noise(32), '{"state":"active","v":1}'],
    'four doubles and a name': () => [doubles(), 'sensor-eu-west-1'],
    'JSON with a UUID': () => [JSON.stringify({ id: uuid(), type: 'pageview', ok: true })],
    'JSON with a UUID and four fields that vary': (number) => [
      JSON.stringify({
        id: uuid(),
        user: randomBelow(random, 100_000),
        type: types[randomBelow(random, types.length)],
        at: 1.7e12 + 13 * number,
        amount: randomBelow(random, 10_000) / 100,
      }),
    ],
    'noise, one of 400 ids, zeros': () => [
      noise(24),
      ids[randomBelow(random, ids.length)] as Uint8Array,
      new Uint8Array(24),
    ],
  };
}

function blocksOf(layout: Layout, count: number): Buffer[] {
  const all = Buffer.alloc(count * BLOCK_BYTES);
  for (let number = 0, end = 0; end < all.length; number += 1)
    for (const part of layout(number)) end += Buffer.from(part).copy(all, end);
  return Array.from({ length: count }, (_, at) => all.subarray(at * BLOCK_BYTES, (at + 1) * BLOCK_BYTES));
}
