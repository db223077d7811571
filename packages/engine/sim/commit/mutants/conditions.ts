/** Broken rules of conditions that share a commit. */
import type { Mutant } from './mutant.ts';

const CONDITION = 'engine/dist/commit/condition.js';
const RUNS_MAX = 3000;

const mutant = (name: string, file: string, find: string, replace: string): Mutant => ({
  name,
  edits: [{ file, find, replace }],
  runsMax: RUNS_MAX,
});

/** See the module. */
export const CONDITION_MUTANTS: readonly Mutant[] = [
  mutant(
    'a condition shares its commit with a write of its key',
    'engine/dist/commit/group-keys.js',
    'if (owned.some(',
    'if (false && owned.some(',
  ),
  mutant('rivals are both committed', 'engine/dist/commit/rivals.js', '.size > size', '.size >= size'),
  mutant(
    'a batch is told of the commit of its rival as its own',
    'engine/dist/commit/committer.js',
    'reserves.map(beaten)',
    'reserves',
  ),
  mutant(
    'conditions that share a commit are asked before its upload only',
    CONDITION,
    'return sharesConditions(group) ?',
    'return false ?',
  ),
  mutant(
    'a batch that was refused is committed with the others',
    'engine/dist/commit/swapper.js',
    'group.every(isWanted)',
    'true',
  ),
  mutant(
    'a condition that has held is not asked on a newer view',
    CONDITION,
    'view === heldOn',
    'heldOn !== undefined',
  ),
];
