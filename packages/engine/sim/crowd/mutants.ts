/** Broken rules of the caches and of starting over, each of which the runs must catch. */
import type { Mutant } from '../commit/mutants/mutant.ts';

const KNOWN_ROWS = 'engine/dist/read/known-rows.js';
const LINEAGES = 'engine/dist/read/lineages.js';
const RUNS_MAX = 400;

/** Seeds in which mutants show: between them, all of them. */
export const KEPT_SEEDS: readonly number[] = [1, 2, 5, 17, 18, 22, 25, 34, 35, 51, 54, 68, 84, 90, 621, 622];

const mutant = (name: string, file: string, find: string, replace: string): Mutant => ({
  name,
  edits: [{ file, find, replace }],
  runsMax: RUNS_MAX,
});

/** See the module. */
export const CROWD_MUTANTS: readonly Mutant[] = [
  mutant(
    'an output is written again as it was read back',
    'engine/dist/maintenance/job-outputs.js',
    'await this.#checks.run(',
    'if (false) this.#checks.run(',
  ),
  mutant(
    'a checkpoint that came damaged is not fetched again',
    'manifest/dist/shard-state.js',
    'onceMoreIfDamaged(() => ',
    '(',
  ),
  mutant(
    'nor is what a snapshot holds',
    'manifest/dist/pins.js',
    'return onceMoreIfDamaged(',
    'return ((read) => read())(',
  ),
  mutant(
    'verifying takes a file that came damaged for a damaged one',
    'engine/dist/verify/verify-file.js',
    'await onceMoreIfDamaged(',
    'await ((read) => read())(',
  ),
  mutant(
    'compaction on demand ends at a file that came damaged',
    'engine/dist/maintenance/compact-on-demand.js',
    'startsOverFor(error, restarts)',
    'false',
  ),
  mutant(
    'a read does not start over for damage',
    'engine/dist/view/restarts.js',
    'if (startsOverFor(error, restarts))',
    'if (false)',
  ),
  mutant(
    'what came damaged stays on disk',
    'engine/dist/cache/file-readers.js',
    '(block) => files.distrust(file, block)',
    '() => {}',
  ),
  mutant(
    'a scan that starts over reads the newest state',
    'engine/dist/read/range-scan.js',
    'timestamp === undefined && state.head.upper <= settled',
    'timestamp === undefined',
  ),
  mutant('a row is known before it was written', KNOWN_ROWS, '(asOf < rows.since &&', '(false &&'),
  mutant(
    'the commits of others leave known rows as they are',
    LINEAGES,
    'if (committed > commits.toldUpTo)',
    'if (false)',
  ),
  mutant(
    'a known row outlasts a range delete that was told',
    KNOWN_ROWS,
    '&& !deleted.mayCover(key, until)',
    '',
  ),
  mutant('a known row does not expire', KNOWN_ROWS, 'if (mayExpire(family) &&', 'if (false &&'),
  mutant(
    'nothing was merged into a new file of Current',
    LINEAGES,
    'byFile[at] ?? mergedUpTo',
    'byFile[at] ?? 0',
  ),
  mutant(
    'a lookup has passed the file that it waits for',
    'engine/dist/read/lookup.js',
    'this.#next - 1',
    'this.#next',
  ),
  mutant(
    'a gap holds before it was found',
    'engine/dist/read/known-gaps.js',
    'gap.floor <= time.asOf && gap.expiryAt <= time.expiryAt',
    'true',
  ),
  mutant(
    'merges fail for good once one has met damage',
    'engine/dist/maintenance/compaction-job.js',
    'context.tables.files.distrust(input);',
    'context.tables.written.readOnce = () => Promise.reject(error);',
  ),
];
