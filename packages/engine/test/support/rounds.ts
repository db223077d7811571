/** An object store that lies far away: requests for files are answered in rounds. */
import { systemClock } from '@clortho/base';
import type { ObjectStore } from '@clortho/object-store';
import { hookedObjects } from './backends.ts';

/** Returns such a store, and how many requests each round had. The request with the number `failing` is refused. */
export function inRounds(inner: ObjectStore, failing?: number): { objects: ObjectStore; rounds: number[] } {
  const rounds: number[] = [];
  let round: Promise<void> | undefined;
  let requests = 0;
  const objects = hookedObjects(inner, async (call, key) => {
    if (call !== 'get' || !key.startsWith('sst/')) return;
    if (round === undefined) rounds.push(0);
    round ??= systemClock.sleep(5).then(() => (round = undefined));
    rounds.push((rounds.pop() as number) + 1);
    requests += 1;
    const fails = requests === failing;
    await round;
    if (fails) throw new Error('refused');
  });
  return { objects, rounds };
}

/** Returns how many requests rounds had. */
export function sumOf(rounds: readonly number[]): number {
  return rounds.reduce((sum, requests) => sum + requests, 0);
}
