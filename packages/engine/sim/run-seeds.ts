/**
 * The command line of a simulation whose runs tell what was wrong first.
 *
 *     --runs N     how many seeds, default 500     --mutants   break one rule after the other: each must be caught
 *     --seed S     the first seed, default 1       --random    hunt them without the kept seeds
 *
 * Exits with 1 if an answer was not the model's, or a mutant survived. With CLORTHO_TOTALS=FILE the totals go there as
 * JSON, too.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { countOf, say } from './command-line.ts';
import type { Mutant } from './commit/mutants/mutant.ts';
import { mutatedCopy } from './commit/mutated-copy.ts';

const SHOWN_MAX = 5;
const PROGRESS_MS = 30_000;
const COMPILED = import.meta.dirname;

/** Runs a seed and returns what was wrong first, if anything was. */
type Run = (seed: number) => Promise<string | undefined>;

/** What is run. */
export interface Simulation {
  /** Its folder, in which `run-NAME.ts` exports `run` under the name that it has here. */
  readonly name: string;
  readonly run: Run;
  readonly mutants: readonly Mutant[];
  /** Seeds in which mutants show. */
  readonly keptSeeds: readonly number[];
}

/** Does what the arguments of the process say, and sets its exit code. */
export async function runSeeds(simulation: Simulation): Promise<void> {
  const { values } = parseArgs({
    options: {
      runs: { type: 'string', default: '500' },
      seed: { type: 'string', default: '1' },
      mutants: { type: 'boolean', default: false },
      random: { type: 'boolean', default: false },
    },
  });
  const seed = countOf('seed', values.seed);
  const totals = values.mutants
    ? await runMutants(values.random ? { ...simulation, keptSeeds: [] } : simulation, seed)
    : await runAll(simulation.run, seed, countOf('runs', values.runs));
  const path = process.env['CLORTHO_TOTALS'];
  if (path !== undefined) writeFileSync(path, JSON.stringify(totals));
  process.exitCode = totals.failed === 0 ? 0 : 1;
}

interface Totals {
  readonly passed: number;
  readonly failed: number;
}

async function runAll(run: Run, first: number, runs: number): Promise<Totals> {
  const began = performance.now();
  let failed = 0;
  let toldMs = began;
  for (let seed = first; seed < first + runs; seed += 1) {
    if (performance.now() - toldMs > PROGRESS_MS) {
      toldMs = performance.now();
      say(`${seed - first} of ${runs} runs, ${failed} failed`);
    }
    const problem = await run(seed);
    if (problem === undefined) continue;
    failed += 1;
    if (failed <= SHOWN_MAX) process.stderr.write(`seed ${seed}: ${problem}\n`);
  }
  const seconds = ((performance.now() - began) / 1000).toFixed(0);
  say(`${runs} runs from seed ${first}: ${failed} gave a wrong answer (${seconds} s)`);
  return { passed: runs - failed, failed };
}

async function runMutants(simulation: Simulation, seed: number): Promise<Totals> {
  const { mutants } = simulation;
  let caught = 0;
  for (const mutant of mutants) {
    const runs = await runsToCatch(simulation, mutant, seed);
    if (runs !== undefined) caught += 1;
    say(`${runs === undefined ? 'SURVIVED' : `caught after ${runs}`.padEnd(18)} ${mutant.name}`);
  }
  say(`${caught} of ${mutants.length} mutants caught, from seed ${seed}`);
  return { passed: caught, failed: mutants.length - caught };
}

/** Returns after how many runs a mutant was caught, in a copy of its own; `undefined` if it survived. */
async function runsToCatch(
  { name, run: sound, mutants, keptSeeds }: Simulation,
  mutant: Mutant,
  seed: number,
): Promise<number | undefined> {
  const target = join(COMPILED, '..', `mutant-${name}`, String(mutants.indexOf(mutant)));
  const copy = mutatedCopy(join(COMPILED, '..', '..', '..'), COMPILED, target, mutant);
  const exported = (await import(pathToFileURL(join(copy, name, `run-${name}.js`)).href)) as Record<
    string,
    Run
  >;
  const mutated = exported[sound.name] as Run;
  for (let run = 0; run < keptSeeds.length + mutant.runsMax; run += 1)
    if ((await mutated(keptSeeds[run] ?? seed + run - keptSeeds.length)) !== undefined) return run + 1;
  return undefined;
}
