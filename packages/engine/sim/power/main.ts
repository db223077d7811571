/** The command line: `pnpm sim:power --runs 30 --seed 1`, as root; see ../run-seeds.ts. */
import { runSeeds } from '../run-seeds.ts';
import { POWER_MUTANTS } from './mutants.ts';
import { runPower } from './run-power.ts';

await runSeeds({ name: 'power', run: runPower, mutants: POWER_MUTANTS, keptSeeds: [] });
