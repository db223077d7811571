/** The command line: `pnpm sim:past --runs 1000 --seed 1`; see ../run-seeds.ts. */
import { runSeeds } from '../run-seeds.ts';
import { KEPT_SEEDS, PAST_MUTANTS } from './mutants.ts';
import { runPast } from './run-past.ts';

await runSeeds({ name: 'past', run: runPast, mutants: PAST_MUTANTS, keptSeeds: KEPT_SEEDS });
