/**
 * `pnpm bench:shapes`: reads from memory beside LMDB, of other rows than the 16 and 100 bytes of `pnpm bench`.
 *
 *     --megabytes N   of rows in each store, 40 by default        --rounds N   in which the stores take turns, 7
 */
import { whyNotLoaded } from '../peers/load-peer.ts';
import { CLORTHO } from '../peers/peers.ts';
import type { Sample } from '../peers/run/sample.ts';
import { refuse } from '../report/command-line.ts';
import type { Figure, Section } from '../report/figure.ts';
import { runBench } from '../report/run-bench.ts';
import { median } from '../workload/statistics.ts';
import { type Subject, startSubject } from '../workload/subject.ts';
import { withTemporaryFolder } from '../workload/temporary-folder.ts';
import type { ShapeSetup } from './shape-process.ts';
import { READINGS, SHAPES } from './shapes.ts';

/** The native store that reads fastest. */
const PEER = 'lmdb';
const ROUND_SECONDS = 0.3;
/** Rounds before those that count: the compiler is at work. */
const WARM_ROUNDS = 3;

await runBench({
  name: 'shapes',
  title: 'Reads of other keys and values, measured',
  sizes: { megabytes: 40, rounds: 7 },
  async run({ seed, sizes: { megabytes, rounds }, progress }) {
    const why = await whyNotLoaded(PEER);
    if (why !== undefined) refuse(`${PEER}: ${why}`);
    const sections: Section[] = [];
    for (const [shape, { title: keys, valueBytes }] of SHAPES.entries()) {
      const title = `${keys}, values of ${valueBytes} bytes`;
      progress.begin(title);
      const setup = { shape, bytes: megabytes * 1e6, seconds: ROUND_SECONDS, seed };
      const figures = await withStore({ ...setup, peer: CLORTHO }, (ours) =>
        withStore({ ...setup, peer: PEER }, (theirs) => figuresOf(ours, theirs, rounds)),
      );
      sections.push({ title, figures });
    }
    const about = [
      `Times LMDB's rate; medians of rounds in which two processes take turns. Each store has ${megabytes} MB of rows, all in memory, and returns values that the caller owns.`,
      'LMDB is always given its keys as texts, and its scans return them so, which is more work than Clortho has with bytes.',
    ];
    return { about, sections };
  },
});

function withStore<T>(
  setup: Omit<ShapeSetup, 'folder'>,
  use: (store: Subject<Sample>) => Promise<T>,
): Promise<T> {
  return withTemporaryFolder(async (folder) => {
    const store = await startSubject<Sample>('./shape-process.js', import.meta.url, { ...setup, folder });
    try {
      return await use(store);
    } finally {
      await store.end();
    }
  });
}

async function figuresOf(ours: Subject<Sample>, theirs: Subject<Sample>, rounds: number): Promise<Figure[]> {
  const figures: Figure[] = [];
  for (const [reading, name] of Object.entries(READINGS)) {
    const ratios: number[] = [];
    for (let round = 0; round < WARM_ROUNDS + rounds; round += 1)
      ratios.push((await ours.round(reading)).value / (await theirs.round(reading)).value);
    figures.push({ name, value: median(ratios.slice(WARM_ROUNDS)), unit: '×', bar: { least: 1 } });
  }
  return figures;
}
