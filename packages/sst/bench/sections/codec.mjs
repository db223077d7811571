/** LZ4 on records of several layouts, beside another implementation of the format: speed and size. */
import { randomBelow, randomFraction, seededRandom } from '@clortho/base';
import { codecByName } from '@clortho/sst';
import { compressSync } from 'lz4-napi';
import { measure } from '../measure.mjs';

const BLOCK_BYTES = 28_000;
const BLOCKS = 500;
/** What `lz4-napi` puts before a block: its length. */
const PREFIX_BYTES = 4;

export function run() {
  const lz4 = codecByName('lz4');
  const figures = Object.entries(layouts(seededRandom(5))).flatMap(([name, record]) => {
    const blocks = blocksOf(record);
    const stored = {};
    const compressing = (who, lengthOf) => () => {
      stored[who] = blocks.reduce((sum, block) => sum + lengthOf(block), 0);
      return (BLOCKS * BLOCK_BYTES) / 1e6;
    };
    const { ours, theirs } = measure({
      ours: compressing('ours', (block) => lz4.compress(block).length),
      theirs: compressing('theirs', (block) => compressSync(block).length - PREFIX_BYTES),
    });
    return [
      { name, value: ours, unit: 'MB/s' },
      { name: '… to lz4-napi', value: ours / theirs, unit: 'ratio' },
      { name: '… stored', value: stored.ours / (BLOCKS * BLOCK_BYTES), unit: 'share' },
      { name: '… stored, to lz4-napi', value: stored.ours / stored.theirs, unit: 'ratio', most: 1.1 },
    ];
  });
  return { about: `${BLOCKS} blocks of ${BLOCK_BYTES.toLocaleString('en')} bytes of each layout`, figures };
}

/** Each returns the parts of one record. The last is the worst that is known for a search that leaps over noise. */
function layouts(random) {
  const noise = (length) => Uint8Array.from({ length }, () => random.uint32());
  const uuid = () =>
    Buffer.from(noise(16))
      .toString('hex')
      .replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
  const doubles = () => Float64Array.from({ length: 4 }, () => Math.sqrt(randomFraction(random))).buffer;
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
      ids[randomBelow(random, ids.length)],
      new Uint8Array(24),
    ],
  };
}

function blocksOf(record) {
  const all = Buffer.alloc(BLOCKS * BLOCK_BYTES);
  for (let number = 0, end = 0; end < all.length; number += 1)
    for (const part of record(number)) end += Buffer.from(part).copy(all, end);
  return Array.from({ length: BLOCKS }, (_, at) => all.subarray(at * BLOCK_BYTES, (at + 1) * BLOCK_BYTES));
}
