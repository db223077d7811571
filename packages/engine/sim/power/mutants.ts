/** Flushes that are left out. No process that is only killed would miss them; the runs must. */
import type { Mutant } from '../commit/mutants/mutant.ts';

const FILE_BYTES = 'object-store/dist/file/file-bytes.js';
const RUNS_MAX = 30;

const mutant = (name: string, file: string, find: string, replace: string): Mutant => ({
  name,
  edits: [{ file, find, replace }],
  runsMax: RUNS_MAX,
});

/** See the module. */
export const POWER_MUTANTS: readonly Mutant[] = [
  mutant('the file of a commit is not flushed', FILE_BYTES, 'await flushPart(descriptor);', ''),
  mutant(
    'nor is the output of a merge',
    FILE_BYTES,
    'await flushFile(descriptor);\n        const { size }',
    'const { size }',
  ),
  mutant(
    'nor is the name of a file',
    'object-store/dist/file/file-object-store.js',
    'await sync(dirname(path));',
    '',
  ),
  mutant(
    'nor are the registers',
    'registers/dist/linked/lmdb-worker.js',
    'overlappingSync: false,',
    'overlappingSync: false, noSync: true,',
  ),
];
