/** `compact()`: what was committed before the call goes to its final place, beside what the background does. */
import { abortable, throwIfAborted } from '@clortho/base';
import { inputsOf, NOTHING } from '@clortho/compaction';
import type { FileEntry, ShardState } from '@clortho/manifest';
import { startsOverFor } from '../view/restarts.ts';
import { stateOfShard } from '../view/store-view.ts';
import { OvertakenMerge } from './job-outputs.ts';
import type { Job, Jobs, JobsContext } from './jobs.ts';
import { HELD_MS } from './known-pins.ts';
import { allOf, type Look } from './look.ts';
import type { Place } from './place.ts';
import { manualStrategyOf } from './strategies.ts';

/** Each time all the work of a merge is lost. */
const OVERTAKEN_MAX = 3;

interface Context extends Pick<JobsContext, 'manifest' | 'keeper' | 'catalog' | 'tuning'> {
  readonly isBesideBackground: boolean;
}

/** Compacts all places, one after the other. Throws the first error of a job, or `CLORTHO_ABORTED`. */
export async function compactOnDemand(context: Context, jobs: Jobs, signal: AbortSignal): Promise<void> {
  throwIfAborted(signal);
  const seen = new Set<string>();
  const isNew = ({ shard, family }: Place): boolean => !seen.has(`${shard} ${family.record.number}`);
  // Shards that are split meanwhile leave others behind.
  for (let places = placesOf(context); places.length > 0; places = placesOf(context).filter(isNew)) {
    for (const place of places) {
      seen.add(`${place.shard} ${place.family.record.number}`);
      await compactPlace(context, jobs, place, signal);
    }
  }
}

/**
 * Does all there is to do in a place with what was committed before: writers that go on would be followed for ever. Ends with its own
 * jobs, the first error of which it throws; one that meets damage is planned again, as a read starts over, and so is one whose outputs were collected.
 */
async function compactPlace(context: Context, jobs: Jobs, place: Place, signal: AbortSignal): Promise<void> {
  const upper = stateOfShard(context.keeper.view, place.shard)?.head.upper ?? 0;
  const deltaOf = (state: ShardState | undefined): readonly FileEntry[] =>
    state?.files.get(place.family.record.number)?.delta ?? [];
  const before = stateOfShard(context.keeper.view, place.shard)?.files.get(place.family.record.number);
  const expiring = new Set(
    before?.current.filter((file) => file.medianExpiry !== undefined).map(({ id }) => id),
  );
  const failures: unknown[] = [];
  const restarts: string[] = [];
  let overtaken = 0;
  const own = new Set<Job>();
  /** Tells whether something from before waits for others' jobs. A log's stays in delta for good, as expiring rows may in Current: they wait for who takes them. */
  const isAwaited = (running: readonly Job[]): boolean => {
    const delta = deltaOf(stateOfShard(context.keeper.view, place.shard));
    const later = new Set(committedAfter(upper, delta));
    const left = new Set(delta.filter((file) => !later.has(file)).map(({ id }) => id));
    if (place.family.record.kind === 'kv' && left.size > 0) return true;
    return running.some(({ work }) => inputsOf(work).some(({ id }) => left.has(id) || expiring.has(id)));
  };
  const look: Look = {
    place,
    isBackground: false,
    strategy: manualStrategyOf(place.family, context.tuning),
    subjectOf: (state) => ({ files: allOf(state, place.family) }),
    now: () => jobs.time.asked,
    leftAlone: (state) => {
      const files = committedAfter(upper, deltaOf(state));
      return files.length === 0 ? [] : [{ kind: 'drop', files, reason: 'was committed later' }];
    },
    onFailure: (_, error) => {
      const startsOver =
        error instanceof OvertakenMerge ? ++overtaken <= OVERTAKEN_MAX : startsOverFor(error, restarts);
      if (!startsOver) failures.push(error);
    },
    signal,
  };
  try {
    await jobs.retain(place, true);
    while (failures.length === 0) {
      throwIfAborted(signal);
      // Large work in all places would keep small merges waiting, and writers with them.
      const leavesLast = context.isBesideBackground && jobs.running.some((job) => own.has(job));
      const outcome = await jobs.next(leavesLast ? { ...look, lastStrategy: () => NOTHING } : look);
      const running = jobs.runningIn(place);
      if (typeof outcome === 'object') own.add(outcome);
      else if (outcome === 'nothing due' || outcome === 'held back') break;
      else if (outcome === 'all held') await context.manifest.clock.sleep(HELD_MS, signal);
      else if (running.length > 0) {
        // The background may merge what came later for as long as somebody writes.
        const hasOwn = running.some((job) => own.has(job));
        if (!hasOwn && leavesLast) continue; // It has not looked.
        if (!hasOwn && !isAwaited(running)) break;
        await abortable(jobs.change(), signal);
      }
    }
  } finally {
    await Promise.all([...own].map(({ ended }) => ended));
  }
  if (failures.length > 0) throw failures[0];
}

function placesOf({ keeper, catalog }: Context): Place[] {
  const { families } = catalog;
  return keeper.view.shards.flatMap(({ head }) => families.map((family) => ({ shard: head.shard, family })));
}

/** Returns the runs of delta of which all was committed after `upper`: whole ones, or what is left of them would seem older. */
function committedAfter(upper: number, delta: readonly FileEntry[]): readonly FileEntry[] {
  const old = new Set<number>();
  for (const { run, minTimestamp } of delta) if (Math.min(run, minTimestamp) <= upper) old.add(run);
  return delta.filter(({ run }) => !old.has(run));
}
