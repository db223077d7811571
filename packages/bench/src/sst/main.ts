/**
 * `pnpm bench:sst`: the file format by itself, beside bare kernels, another LZ4 and the tables of LevelDB.
 *
 *     --rows N   of a file, a million by default        --rounds N   in which what is compared takes turns, 7
 */
import type { Section } from '../report/figure.ts';
import { runBench } from '../report/run-bench.ts';
import { startSubject } from '../workload/subject.ts';
import { SECTIONS } from './sections.ts';

/** With fewer, a file has no partitioned index, and no blocks in the middle. */
const ROWS_LEAST = 10_000;

await runBench({
  name: 'sst',
  title: '`@clortho/sst`, measured',
  sizes: { rows: 1_000_000, rounds: 7 },
  async run({ seed, sizes, progress }) {
    const setup = { seed, rows: Math.max(ROWS_LEAST, sizes.rows), rounds: Math.max(1, sizes.rounds) };
    const sections: Section[] = [];
    for (const name of Object.keys(SECTIONS)) {
      progress.begin(name);
      const subject = await startSubject<Section>('./section-process.js', import.meta.url, setup);
      try {
        sections.push(await subject.round(name));
      } finally {
        await subject.end();
      }
    }
    const about = [
      `${setup.rows.toLocaleString('en-US')} sorted rows with keys of 16 bytes and values of 100, half of which is noise. Each table is of a process of its own. ` +
        'What is compared takes turns; rates are medians of the rounds, by processor time.',
      'A point read waits for memory: for cache lines and page tables of a block that no cache of the processor holds. Keys and row table of a block therefore lie one ' +
        'behind the other, and a search touches four bytes for each probe. The kernel has all its keys in one array of numbers, which stays in that cache.',
      'Writing is copying values, hashing for the filter, and the checksum, in the kernel as well. Finished chunks are taken as they come; a writer that keeps the whole file in fresh memory is slower.',
    ];
    return { about, sections };
  },
});
