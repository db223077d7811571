/** The command line: `pnpm sim:crowd --runs 1000 --seed 1`; see ../run-seeds.ts. */
import { runSeeds } from '../run-seeds.ts';
import { CROWD_MUTANTS, KEPT_SEEDS } from './mutants.ts';
import { runCrowd } from './run-crowd.ts';

await runSeeds({ name: 'crowd', run: runCrowd, mutants: CROWD_MUTANTS, keptSeeds: KEPT_SEEDS });
