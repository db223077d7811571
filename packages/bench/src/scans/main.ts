/**
 * `pnpm bench:scans`: scans of stores that are written to, have history, or are full of what was deleted, and scans backwards.
 *
 *     --rows N   of each store, 200,000 by default        --rounds N   in which the stores take turns, 9
 */
import { type Random, randomBelow, seededRandom } from '@clortho/base';
import { open } from '@clortho/engine';
import type { Figure } from '../report/figure.ts';
import { runBench } from '../report/run-bench.ts';
import { keyOf } from '../workload/rows.ts';
import { median } from '../workload/statistics.ts';
import { HOT_KEYS, runsOf, type Scene, Stores, scanExactly } from './stores.ts';

const LIMIT = 50;
const ROUND_MS = 100;
/** Rounds before those that count: the compiler is at work. */
const WARM_ROUNDS = 6;
/** Stores with so many times fewer rows are compared, … */
const FEWER = 10;
/** … and may be this much faster. */
const GROWTH_MOST = 2;
const BACKWARD_REQUESTS_MOST = 1.2;

await runBench({
  name: 'scans',
  title: 'Scans of stores in use, measured',
  sizes: { rows: 200_000, rounds: 9 },
  async run({ seed, sizes: { rows, rounds }, progress }) {
    const random = seededRandom(seed);
    progress.begin(`scans of ${LIMIT}`);
    const short = await shortScans(random, rows, rounds);
    progress.begin('behind keys without a row');
    const behind = await firstRows(random, rows, rounds);
    progress.begin('keys with many versions');
    const hot = await hotKeys(random, rows, rounds);
    progress.begin('requests');
    const requests = await coldScans(random, rows);
    return {
      about: [
        `Stores in memory with ${rows.toLocaleString('en-US')} rows each, all cached but in the last table. They take turns in one process; medians of the rounds.`,
        'The same scan for the first row is made again and again: where keys were deleted one by one, the first of them has gone through all, and is not counted.',
      ],
      sections: [
        { title: `Scans of ${LIMIT} rows, one by one, from anywhere`, figures: short },
        { title: 'The first row behind keys that have none', figures: behind },
        {
          title: `${HOT_KEYS} keys, each with ${Math.ceil(rows / HOT_KEYS).toLocaleString('en-US')} versions in delta`,
          figures: hot,
        },
        { title: 'A scan of all rows, of which none is in memory', figures: requests },
      ],
    };
  },
});

async function shortScans(random: Random, rows: number, rounds: number): Promise<Figure[]> {
  const stores = new Stores(random, rows);
  const scenes: [string, Scene][] = [
    ['all merged', await stores.merged()],
    ['with a time to live', await stores.living()],
    ['five runs above base', await stores.written()],
    ['… and a range delete elsewhere', await stores.written({ type: 'deleteRange', start: 'a', end: 'b' })],
    ['all overwritten in one run', await stores.overwritten()],
    ['as of the fifth of ten versions', await stores.versioned()],
  ];
  for (const [, scene] of scenes) await scanExactly(scene, {}, rows);
  const anywhere = (): Uint8Array => keyOf(LIMIT + randomBelow(random, rows - 2 * LIMIT));
  const calls = scenes.flatMap(([, scene]) => [
    () => scanExactly(scene, { gte: anywhere(), limit: LIMIT }, LIMIT),
    () => scanExactly(scene, { lt: anywhere(), limit: LIMIT, reverse: true }, LIMIT),
  ]);
  const micros = await microsOf(calls, rounds);
  for (const [, { store }] of scenes) await store.close();
  const names = scenes.flatMap(([name]) => [name, '… backwards']);
  return names.map((name, at) => ({ name, value: micros[at] as number, unit: 'µs' }));
}

async function firstRows(random: Random, rows: number, rounds: number): Promise<Figure[]> {
  const figures: Figure[] = [];
  const states = [
    ['under a range delete', 'rangeDeleted'],
    ['deleted one by one', 'deleted'],
    ['expired', 'expired'],
  ] as const;
  for (const [name, state] of states) {
    const scenes = [
      await new Stores(random, rows)[state](),
      await new Stores(random, Math.ceil(rows / FEWER))[state](),
    ];
    const calls = scenes.map((scene) => () => scanExactly(scene, { limit: 1 }, 1));
    const [many, few] = (await microsOf(calls, rounds)) as [number, number];
    for (const { store } of scenes) await store.close();
    figures.push(
      { name, value: many, unit: 'µs' },
      {
        name: '… times that behind a tenth of them',
        value: many / few,
        unit: '×',
        bar: { most: GROWTH_MOST },
      },
    );
  }
  return figures;
}

async function hotKeys(random: Random, rows: number, rounds: number): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const [name, type] of [
    ['puts', 'put'],
    ['operands, folded before', 'merge'],
  ] as const) {
    const scenes = await new Stores(random, rows).hot(type, new Stores(random, Math.ceil(rows / FEWER)));
    const runs = await Promise.all(scenes.map(({ store }) => runsOf(store)));
    if (runs[0] !== runs[1]) throw new Error(`the stores differ in more than versions: runs=${runs.join()}`);
    for (const reverse of [false, true]) {
      const calls = scenes.map(
        (scene) => () => scanExactly(scene, { lt: keyOf(HOT_KEYS), reverse }, HOT_KEYS),
      );
      const [many, few] = (await microsOf(calls, rounds)) as [number, number];
      figures.push(
        { name: reverse ? '… backwards' : `${name}, in ${runs[0]} runs`, value: many, unit: 'µs' },
        {
          name: '… times that with a tenth of them',
          value: many / few,
          unit: '×',
          bar: { most: GROWTH_MOST },
        },
      );
    }
    for (const { store } of scenes) await store.close();
  }
  return figures;
}

async function coldScans(random: Random, rows: number): Promise<Figure[]> {
  const url = 'memory:scans';
  const writer = await new Stores(random, rows).merged({}, url);
  const requestsOf = async (reverse: boolean): Promise<number> => {
    const store = await open(url, { readOnly: true });
    await scanExactly({ store }, { reverse }, rows);
    const { gets } = (await store.stats()).objects;
    await store.close();
    return gets;
  };
  const [forwards, backwards] = [await requestsOf(false), await requestsOf(true)];
  await writer.store.close();
  return [
    { name: 'requests', value: forwards, unit: '' },
    {
      name: '… backwards, times that',
      value: backwards / forwards,
      unit: '×',
      bar: { most: BACKWARD_REQUESTS_MOST },
    },
  ];
}

/** Returns how long each call takes; they take turns. */
async function microsOf(calls: readonly (() => Promise<void>)[], rounds: number): Promise<number[]> {
  const micros = calls.map((): number[] => []);
  for (let round = -WARM_ROUNDS; round < rounds; round += 1) {
    for (const [at, call] of calls.entries()) {
      const began = performance.now();
      let count = 0;
      for (; performance.now() - began < ROUND_MS; count += 1) await call();
      if (round >= 0) micros[at]?.push((1000 * (performance.now() - began)) / count);
    }
  }
  return micros.map(median);
}
