/** Reads that fit into memory as rows, and then reads that fit as blocks: how soon the caches follow, counted in reads of files. */
import { type Random, randomBelow } from '@clortho/base';
import type { Store } from '@clortho/engine';
import { driverOf } from '../peers/drivers/clortho.ts';
import { checkValue, keyOfNumber } from '../peers/run/dataset.ts';
import type { Figure, Section } from '../report/figure.ts';

/** Of all rows: those that are got, and those that are scanned. Memory has a tenth of their bytes. */
const SCATTERED_SHARE = 0.04;
const NEIGHBOURS_SHARE = 0.06;
const SCAN_ROWS = 10;
/** Each has as many calls as there are scattered keys. */
const PASSES = 8;
const READS_MOST = 0.05;

/** Reads a store of so many rows in one way after the other. */
export async function changingReads(store: Store, rows: number, random: Random): Promise<Section[]> {
  const driver = driverOf(store);
  const scattered = Array.from({ length: Math.ceil(SCATTERED_SHARE * rows) }, () =>
    randomBelow(random, rows),
  );
  const get = async (): Promise<void> => {
    const number = scattered[randomBelow(random, scattered.length)] as number;
    checkValue(await driver.get(keyOfNumber(number, 'bytes')), number);
  };
  const scan = (): Promise<void> => {
    let number = randomBelow(random, Math.ceil(NEIGHBOURS_SHARE * rows));
    return driver.scanFrom(keyOfNumber(number, 'bytes'), SCAN_ROWS, (_, value) =>
      checkValue(value, number++),
    );
  };
  const gets = await figuresOf(store, scattered.length, get);
  const scans = await figuresOf(store, scattered.length, scan);
  return [
    { title: 'get of the same 4 % of the rows, scattered, from a folder', figures: gets },
    { title: `Then scans of ${SCAN_ROWS} within 6 % of them`, figures: scans },
  ];
}

async function figuresOf(store: Store, calls: number, call: () => Promise<void>): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (let pass = 1; pass <= PASSES; pass += 1) {
    const before = (await store.stats()).objects.gets;
    for (let made = 0; made < calls; made += 1) await call();
    if (!Number.isInteger(Math.log2(pass))) continue;
    const value = ((await store.stats()).objects.gets - before) / calls;
    const name = `reads of files for a call, in pass ${pass} of ${calls.toLocaleString('en-US')} calls`;
    figures.push({ name, value, unit: '', bar: pass === PASSES ? { most: READS_MOST } : undefined });
  }
  const { rowCache, blockCache } = await store.stats();
  const value = (100 * rowCache.bytesMax) / (rowCache.bytesMax + blockCache.bytesMax);
  return [...figures, { name: 'memory for rows in the end', value, unit: '%' }];
}
