/** Point reads of blocks in memory, keys at random over all rows. */
import { randomBelow, seededRandom } from '@clortho/base';
import { ROW, type Sst } from '@clortho/sst';
import type { Section } from '../../report/figure.ts';
import { KEY_BYTES, keyOf } from '../../workload/rows.ts';
import { getKernel } from '../kernels.ts';
import { openCached, packedRows, type Setup } from '../packed-rows.ts';
import { ratesOf } from '../rates.ts';

/** A round asks for one in so many rows. */
const FEWER = 5;

/** See the module. */
export function get(setup: Setup): Section {
  const rows = packedRows(setup);
  const random = seededRandom(setup.seed);
  const keys = Array.from({ length: Math.ceil(rows.count / FEWER) }, () =>
    keyOf(randomBelow(random, rows.count)),
  );
  // They lie between the keys of the file: only its filter can tell.
  const absent = keys.map((key) => key.with(KEY_BYTES - 1, 'x'.charCodeAt(0)));
  const kernel = getKernel(rows);
  const sst = openCached(rows, { codec: 'none' });
  const rates = ratesOf(
    {
      kernel: () => getAll(keys, kernel),
      get: () => getAll(keys, (key) => sst.peek(key)),
      seek: () => seekAll(sst, keys),
      absent() {
        for (const key of absent) sst.peek(key);
        return absent.length;
      },
    },
    setup.rounds,
  );
  const unit = 'M/s';
  return {
    title: 'Point reads of any key, with all blocks in memory',
    figures: [
      { name: 'bare kernel', value: rates.kernel, unit },
      { name: 'a get with a copy of the value', value: rates.get, unit, goal: 0.5 },
      { name: '… times the kernel', value: rates.get / rates.kernel, unit: '×', bar: { least: 0.6 } },
      { name: 'a seek of a cursor, no copy', value: rates.seek, unit },
      { name: 'a get of a key that is not there', value: rates.absent, unit },
    ],
  };
}

function getAll(keys: readonly Uint8Array[], read: (key: Uint8Array) => unknown): number {
  for (const key of keys) if (read(key) === undefined) throw new Error('a key is missing');
  return keys.length;
}

function seekAll(sst: Sst, keys: readonly Uint8Array[]): number {
  for (const key of keys) {
    const cursor = sst.cursor();
    if (cursor.seek(key) !== ROW) throw new Error('a key is missing');
    cursor.release();
  }
  return keys.length;
}
