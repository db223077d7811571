/** Some runs of a crowd of readers beside the model; `pnpm sim:crowd` does as many as it is told. */
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { CROWD_MUTANTS, KEPT_SEEDS } from '../sim/crowd/mutants.ts';
import { runCrowd } from '../sim/crowd/run-crowd.ts';

/** The compiled runs: a mutant is a copy of them. */
const MAIN = fileURLToPath(new URL('../.run/sim/crowd/main.js', import.meta.url));

it.each(KEPT_SEEDS)('every answer is right and nothing is lost, in the run of seed %i', async (seed) => {
  expect(await runCrowd(seed)).toBeUndefined();
});

it('a broken rule is caught, whichever it is', async () => {
  const { stdout } = await promisify(execFile)(process.execPath, [MAIN, '--mutants']);
  expect(stdout).toContain(`${CROWD_MUTANTS.length} of ${CROWD_MUTANTS.length} mutants caught`);
}, 600_000);
