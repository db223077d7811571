/**
 * A crowd of readers on handles that they share, with all caches, while the store is written, merged, collected, split and truncated. Reads are
 * given up, calls fail, objects come damaged, and the cache on disk rots.
 *
 *     writer   ──► handle 0 ◄── readers ──► handle 1      every answer is the model's, at its time or at one during the read;
 *     keepers  ──►    └── faults ── store ── faults ──┘    every failure has a cause; and what lies there in the end is whole
 *
 * Invariants:
 * - Everything comes from the seed.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isError } from '@clortho/base';
import { isHeads } from '../commit/draw.ts';
import { keepOnce, openOnce, recover, writeOnce } from './changes.ts';
import { answerOf } from './questions.ts';
import { type Answered, areEqual, isRight, readOnce } from './readers.ts';
import { World } from './world.ts';

/** Virtual time in which all must be done. */
const RUN_MS_MAX = 3_600_000;

/** Runs a seed and returns what was wrong first, if anything was. */
export async function runCrowd(seed: number): Promise<string | undefined> {
  const directory = mkdtempSync(join(tmpdir(), 'clortho-crowd-'));
  const world = new World(seed, directory);
  const problems: string[] = [];
  const run = live(world, problems).catch((error: unknown) => problems.push(explained(error)));
  const hasEnded = await world.clock.advanceUntil(run, RUN_MS_MAX);
  rmSync(directory, { recursive: true });
  return hasEnded ? problems[0] : (problems[0] ?? 'a call did not come to an end');
}

async function live(world: World, problems: string[]): Promise<void> {
  const { scenario, handles, states } = world;
  while (handles.length < scenario.handles) await openOnce(world, handles.length);
  while (states.length === 1) await writeOnce(world);
  const answers: Answered[] = [];
  const read = async (): Promise<void> => {
    const answered = await readOnce(world);
    if (answered !== undefined) answers.push(answered);
  };
  const repeat = async (step: (world: World) => Promise<void>, rests: number): Promise<void> => {
    while (states.length <= scenario.commits && problems.length === 0) {
      await step(world).catch((error: unknown) => problems.push(explained(error)));
      await world.rest(rests);
    }
  };
  await Promise.all([
    repeat(writeOnce, 2),
    ...Array.from({ length: scenario.readers }, () => repeat(read, 1)),
    ...Array.from({ length: scenario.keepers }, () => repeat(keepOnce, 2)),
  ]);
  world.heal();
  // Not always, or nothing but merged files would be verified.
  if (isHeads(world.random)) for (const handle of handles) await recover(handle);
  await Promise.all(handles.map(({ store }) => store.close()));
  const wrong = answers.find((answered) => !isRight(world, answered));
  if (wrong !== undefined) problems.push(`a wrong answer: ${wrong.text}`);
  problems.push(...(await problemsAtRest(world)));
}

async function problemsAtRest(world: World): Promise<string[]> {
  const { model, scenario } = world;
  await using store = (await world.openSound()).store;
  const { findings } = await store.verify();
  if (findings.length > 0) return findings.map(({ message }) => `at rest: ${message}`);
  const problems: string[] = [];
  for (const [, family] of scenario.families.filter(([, name]) => name !== 'fleeting')) {
    const rows = await Array.fromAsync(store.scan({ family }));
    if (!areEqual(answerOf(rows), answerOf(model.scan(family, {}))))
      problems.push(`at rest, other rows: family=${family}`);
  }
  return problems;
}

function explained(error: unknown): string {
  if (!isError(error)) return String(error);
  return error.cause === undefined ? String(error.stack) : `${error.message}: ${explained(error.cause)}`;
}
