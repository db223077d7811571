/** Reads of rows that are all in memory, while a merge replaces every file of them. */
import { setTimeout } from 'node:timers/promises';
import { type Random, randomBelow } from '@clortho/base';
import { open, type Store } from '@clortho/engine';
import { CACHE_BYTES } from '../peers/driver.ts';
import { checkValue, keyOfNumber, valueOfNumber } from '../peers/run/dataset.ts';
import { BATCH_ROWS, READ_CALLERS } from '../peers/workloads.ts';
import type { Section } from '../report/figure.ts';
import { median } from '../workload/statistics.ts';

const WINDOW_MS = 200;
const CALM_MS = 2000;
/** The thread is shared with the decoding of outputs, and the machine with the merge. */
const SHARE_LEAST = 0.15;

/** Merges a store of so many rows once in each round. */
export async function throughMerge(
  url: string,
  rows: number,
  rounds: number,
  random: Random,
): Promise<Section> {
  await using store = await open(url, { cacheBytes: CACHE_BYTES, compaction: 'manual' });
  await store.warm();
  const get = async (): Promise<void> => {
    const number = randomBelow(random, rows);
    checkValue(await store.get(keyOfNumber(number, 'bytes')), number);
  };
  const shares: number[] = [];
  const before = (await store.stats()).objects.gets;
  for (let round = 0; round < rounds; round += 1) {
    await writeEverywhere(store, rows, random);
    const calm = median(await ratesDuring(setTimeout(CALM_MS), get));
    shares.push(Math.min(...(await ratesDuring(store.compact(), get))) / calm);
  }
  const reads = ((await store.stats()).objects.gets - before) / rounds;
  return {
    title: `get, ${READ_CALLERS} callers, with memory for all rows of a folder, while they are merged`,
    figures: [
      {
        name: `the worst ${WINDOW_MS} ms, times the rate before`,
        value: median(shares),
        unit: '×',
        bar: { least: SHARE_LEAST },
      },
      { name: 'reads of files, those of the merge included', value: reads, unit: '' },
    ],
  };
}

async function writeEverywhere(store: Store, rows: number, random: Random): Promise<void> {
  const numbers = Array.from({ length: BATCH_ROWS }, () => randomBelow(random, rows));
  await store.write(
    numbers.map((number) => ({
      type: 'put',
      key: keyOfNumber(number, 'bytes'),
      value: valueOfNumber(number, random),
    })),
  );
}

/** Returns the calls per millisecond of each window, up to the one in which `work` ends. */
async function ratesDuring(work: Promise<unknown>, call: () => Promise<void>): Promise<number[]> {
  const rates: number[] = [];
  let [calls, isWorking, isCalling] = [0, true, true];
  const caller = async (): Promise<void> => {
    for (; isCalling; calls += 1) await call();
  };
  const count = async (): Promise<void> => {
    while (isWorking) {
      const [before, began] = [calls, performance.now()];
      await setTimeout(WINDOW_MS);
      rates.push((calls - before) / (performance.now() - began));
    }
    isCalling = false;
  };
  await Promise.all([
    work.finally(() => {
      isWorking = false;
    }),
    count(),
    ...Array.from({ length: READ_CALLERS }, caller),
  ]);
  return rates;
}
