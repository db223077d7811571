/**
 * `pnpm bench:stretches`: for how long large calls, and many at once, keep the event loop from turning.
 *
 *     --rows N   of the store that is read, 300,000 by default        --rounds N   of each call, 5
 */

import { seededRandom, systemClock } from '@clortho/base';
import { open, type Store } from '@clortho/engine';
import { measured } from '../peers/run/sample.ts';
import type { Figure } from '../report/figure.ts';
import { runBench } from '../report/run-bench.ts';
import { keyOf } from '../workload/rows.ts';
import { median } from '../workload/statistics.ts';
import { withTemporaryFolder } from '../workload/temporary-folder.ts';
import { CALLS, type Call, Draw, type Rows } from './calls.ts';

const STRETCH_MS_MOST = 10;
/** The rows come in so many batches, each of all parts of the keys. */
const BATCHES = 6;
/** For the collector and the compiler to be done with what was prepared. */
const REST_MS = 200;

await runBench({
  name: 'stretches',
  title: 'Large calls and the event loop, measured',
  sizes: { rows: 300_000, rounds: 5 },
  async run({ seed, sizes, progress }) {
    const draw = new Draw(seededRandom(seed), sizes.rows);
    const [stretches, calls]: [Figure[], Figure[]] = [[], []];
    for (const call of CALLS) {
      const name = call.rows === 'none' ? call.name : `${call.name}; ${call.rows}`;
      progress.begin(name);
      const rounds: Round[] = [];
      while (rounds.length < sizes.rounds) rounds.push(await roundOf(call, draw, sizes.rows));
      const value = median(rounds.map(({ stretchMs }) => stretchMs));
      stretches.push({ name, value, unit: 'ms', bar: { most: STRETCH_MS_MOST } });
      calls.push({ name, value: median(rounds.map(({ callMs }) => callMs)), unit: 'ms' });
    }
    return {
      about: [
        `A store in a folder, empty or with ${sizes.rows.toLocaleString('en-US')} rows: just written, in ${BATCHES} batches whose files are in ` +
          'memory and not decoded; cached; or in files alone. Medians of the rounds.',
        'A call checks and copies its arguments before it returns, and whoever makes many in a loop does not let the event loop turn: that ' +
          'is the second table. The first is of all that follows.',
      ],
      sections: [
        { title: 'The longest stretch once the calls are made', figures: stretches },
        { title: 'Making the calls', figures: calls },
      ],
    };
  },
});

interface Round {
  readonly callMs: number;
  readonly stretchMs: number;
}

async function roundOf(call: Call, draw: Draw, count: number): Promise<Round> {
  return withTemporaryFolder(async (folder) => {
    const store = await storeWith(`file:${folder}`, call.rows, draw, count);
    const begin = await call.prepare(store, draw);
    await systemClock.sleep(REST_MS);
    const began = performance.now();
    const ended = begin();
    const callMs = performance.now() - began;
    const { stallMs } = await measured(() => ended.then(() => 1));
    await store.close();
    return { callMs, stretchMs: stallMs };
  });
}

async function storeWith(url: string, rows: Rows, draw: Draw, count: number): Promise<Store> {
  const options = {
    compaction: 'manual',
    families: { lists: { merge: 'append' }, dense: { codec: 'deflate' } },
  } as const;
  const store = await open(url, options);
  for (let batch = 0; rows !== 'none' && batch < BATCHES; batch += 1) {
    const keys = Array.from({ length: Math.ceil(count / BATCHES) }, (_, at) => keyOf(at * BATCHES + batch));
    await store.write(draw.puts(keys));
  }
  if (rows === 'none' || rows === 'just written') return store;
  await store.compact();
  await store.close();
  const reopened = await open(url, options);
  if (rows === 'cached') await reopened.warm();
  return reopened;
}
