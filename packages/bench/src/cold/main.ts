/**
 * `pnpm bench:cold`: reads that memory cannot answer, from a folder, from the cache on disk, and from a bucket by way of the SDK and HTTP.
 *
 *     --rows N   of each store, 1,000,000 by default        --rounds N   in which the places take turns, 7
 */
import { type Random, randomBelow, seededRandom } from '@clortho/base';
import type { Driver } from '../peers/driver.ts';
import { driverOf } from '../peers/drivers/clortho.ts';
import { callFor } from '../peers/run/callers.ts';
import { checkValue, keyOfNumber } from '../peers/run/dataset.ts';
import { measured, type Sample } from '../peers/run/sample.ts';
import { MANY_KEYS, READ_CALLERS, SHORT_SCAN_ROWS } from '../peers/workloads.ts';
import type { Figure, Section } from '../report/figure.ts';
import { runBench } from '../report/run-bench.ts';
import { median } from '../workload/statistics.ts';
import { withTemporaryFolder } from '../workload/temporary-folder.ts';
import { changingReads } from './changing-reads.ts';
import { folderUrl, type Places, withPlaces } from './places.ts';
import { streamState } from './stream-state.ts';
import { throughMerge } from './through-merge.ts';

const ROUND_SECONDS = 0.7;
/** Rounds before those that count: the compiler is at work. */
const WARM_ROUNDS = 3;
/** Of the rate of a folder. */
const DISK_SHARE_LEAST = 0.45;

const NAMES: Readonly<Record<keyof Places, string>> = {
  folder: 'a folder',
  disk: 'the cache on disk',
  bucket: 'a bucket',
};

/** What some callers do again and again. */
interface Reading {
  readonly title: string;
  readonly callers: number;
  call(driver: Driver): Promise<void>;
}

await runBench({
  name: 'cold',
  title: 'Reads that memory cannot answer, measured',
  sizes: { rows: 1_000_000, rounds: 7 },
  run: ({ seed, sizes: { rows, rounds }, progress }) =>
    withTemporaryFolder((folder) => {
      progress.begin('loading');
      return withPlaces(folder, rows, seed, async (places) => {
        const sections: Section[] = [];
        for (const reading of readingsOf(seededRandom(seed), rows)) {
          progress.begin(reading.title);
          sections.push({ title: reading.title, figures: await figuresOf(reading, places, rounds) });
        }
        progress.begin('reads that change');
        sections.push(...(await changingReads(places.folder, rows, seededRandom(seed + 1))));
        progress.begin('the state of a stream');
        sections.push(await streamState(rows, seed));
        progress.begin('reads through a merge');
        sections.push(await throughMerge(folderUrl(folder), rows, rounds, seededRandom(seed + 2)));
        const about = [
          `${rows.toLocaleString('en-US')} rows, all merged, of which memory holds a tenth; any of them is asked for, unless a title says otherwise. The places take turns in one process; medians of the rounds.`,
          'The system has the folder and the cache on disk in memory. The bucket is the server of the test kit in another process, without TLS; it answers after 15 ms and brings 80 MB/s for each request.',
        ];
        return { about, sections };
      });
    }),
});

function readingsOf(random: Random, rows: number): Reading[] {
  const get = async (driver: Driver): Promise<void> => {
    const number = randomBelow(random, rows);
    checkValue(await driver.get(keyOfNumber(number, 'bytes')), number);
  };
  const getMany = async (driver: Driver): Promise<void> => {
    const numbers = Array.from({ length: MANY_KEYS }, () => randomBelow(random, rows));
    const values = await driver.getMany(numbers.map((number) => keyOfNumber(number, 'bytes')));
    for (const [at, number] of numbers.entries()) checkValue(values[at], number);
  };
  const scan = (driver: Driver): Promise<void> => {
    let number = randomBelow(random, rows);
    return driver.scanFrom(keyOfNumber(number, 'bytes'), SHORT_SCAN_ROWS, (_, value) =>
      checkValue(value, number++),
    );
  };
  return [
    { title: `get, ${READ_CALLERS} callers`, callers: READ_CALLERS, call: get },
    { title: `getMany of ${MANY_KEYS}, one caller`, callers: 1, call: getMany },
    { title: `Scans of ${SHORT_SCAN_ROWS}, ${READ_CALLERS} callers`, callers: READ_CALLERS, call: scan },
  ];
}

async function figuresOf({ callers, call }: Reading, places: Places, rounds: number): Promise<Figure[]> {
  const samples: Record<keyof Places, Sample[]> = { folder: [], disk: [], bucket: [] };
  const names = Object.keys(NAMES) as (keyof Places)[];
  for (let round = -WARM_ROUNDS; round < rounds; round += 1)
    for (const name of names) {
      const driver = driverOf(places[name]);
      const sample = await measured(() => callFor(callers, ROUND_SECONDS, () => call(driver)));
      if (round >= 0) samples[name].push(sample);
    }
  const medianOf = (name: keyof Places, field: 'value' | 'cpuMicrosPerOp' | 'stallMs'): number =>
    median(samples[name].map((sample) => sample[field]));
  return [
    ...names.flatMap((name): Figure[] => [
      { name: `from ${NAMES[name]}`, value: medianOf(name, 'value'), unit: 'calls/s' },
      { name: '… processor time of one', value: medianOf(name, 'cpuMicrosPerOp'), unit: 'µs' },
      { name: '… the longest stretch', value: medianOf(name, 'stallMs'), unit: 'ms' },
    ]),
    {
      name: 'the cache on disk, times the folder',
      value: medianOf('disk', 'value') / medianOf('folder', 'value'),
      unit: '×',
      bar: { least: DISK_SHARE_LEAST },
    },
  ];
}
