/** Flushes that are left out. No process that is only killed would miss them; the runs must. */
import type { Mutant, MutantEdit } from '../commit/mutants/mutant.ts';

const FILE_BYTES = 'object-store/dist/file/file-bytes.js';
const RUNS_MAX = 30;

const NOT_THROUGH: MutantEdit = {
  file: 'base/dist/flush.js',
  find: ' | constants.O_SYNC',
  replace: '',
};

const mutant = (name: string, file: string, find: string, replace: string): Mutant => ({
  name,
  edits: [{ file, find, replace }],
  runsMax: RUNS_MAX,
});

/** See the module. */
export const POWER_MUTANTS: readonly Mutant[] = [
  mutant('the file of a commit is not flushed', FILE_BYTES, 'await flushPart(descriptor);', ''),
  { name: 'nor is one that is written while it is made', edits: [NOT_THROUGH], runsMax: RUNS_MAX },
  {
    name: 'nor is the output of a merge',
    edits: [
      NOT_THROUGH,
      {
        file: FILE_BYTES,
        find: 'await flushFile(descriptor);\n        const { size }',
        replace: 'const { size }',
      },
      // Commits still are.
      {
        file: 'object-store/dist/file/early-parts.js',
        find: "process.platform === 'linux' ? closeSync(descriptor)",
        replace: 'true ? writeDurably(descriptor, whole)',
      },
    ],
    runsMax: RUNS_MAX,
  },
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
