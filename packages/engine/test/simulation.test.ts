/** A few runs of the simulation of the commit protocol; `pnpm sim:commit` runs thousands. */
import { fileURLToPath } from 'node:url';
import { systemClock } from '@clortho/base';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MUTANTS } from '../sim/commit/mutants.ts';
import { mutatedFiles } from '../sim/commit/mutated-copy.ts';
import { runSeed } from '../sim/commit/run-seed.ts';

const FIRST = 1;
const RUNS = 24;
const PACKAGES = fileURLToPath(new URL('../../', import.meta.url));

describe('the commit protocol under faults', () => {
  it.each(Array.from({ length: RUNS }, (_, run) => FIRST + run))(
    'keeps its promises with seed %i',
    async (seed) => {
      const { problems } = await runSeed(seed);
      expect(problems).toEqual([]);
    },
  );
});

it('a seed is the same run on a machine that is fast and on one that is slow', async () => {
  const monotonic = vi.spyOn(systemClock, 'monotonic');
  onTestFinished(() => monotonic.mockRestore());
  for (const seed of [1, 12, 31]) {
    let ms = 0;
    monotonic.mockImplementation(() => ms);
    const fast = await runSeed(seed);
    monotonic.mockImplementation(() => (ms += 1000));
    expect(await runSeed(seed)).toEqual(fast);
  }
});

it.each(MUTANTS)('the code has one place for each edit of: $name', (mutant) => {
  expect(mutatedFiles(PACKAGES, mutant).size).toBeGreaterThan(0);
});
