/**
 * Compaction of an open store: two ways to look for work, and one set of jobs that does it.
 *
 *     background-compaction.ts ──┐
 *                                ├── look.ts ──► jobs.ts ──► compaction-job.ts
 *     compact-on-demand.ts ──────┘
 */
import { abortable, shared, withEither } from '@clortho/base';
import { BackgroundCompaction, type BackgroundContext } from './background-compaction.ts';
import { compactOnDemand } from './compact-on-demand.ts';
import type { CompactionStats } from './compaction-stats.ts';
import { Jobs, type JobsContext } from './jobs.ts';

/** What compaction needs. */
export type CompactorContext = JobsContext & BackgroundContext;

/** What a call of `compact()` did. */
export type CompactResult = Pick<CompactionStats, 'jobs' | 'drops' | 'moves' | 'bytesRead' | 'bytesWritten'>;

/** See the module. */
export class Compactor {
  readonly #context: CompactorContext;
  readonly #stop = new AbortController();
  readonly #jobs: Jobs;
  readonly #background: BackgroundCompaction;
  #manual: Promise<unknown> = Promise.resolve();

  /** Creates an idle compactor. */
  constructor(context: CompactorContext) {
    shared(this.#stop.signal); // Every place that failed waits for it.
    this.#context = context;
    this.#jobs = new Jobs(context, {
      onResult: (...result) => this.#background.noteResult(...result),
      onEnd: () => this.#background.wake(),
    });
    this.#background = new BackgroundCompaction(context, this.#jobs, this.#stop.signal);
  }

  /** Begins to compact in the background. */
  start(): void {
    this.#background.start();
  }

  /** Returns what was done so far. */
  stats(): CompactionStats {
    return {
      ...this.#jobs.counts,
      running: this.#jobs.running.map(({ place, work, progress }) => {
        const { shard, family } = place;
        return { shard, family: family.record.name, reason: work.reason, ...progress };
      }),
      ...this.#background.stats,
    };
  }

  /** When the oldest job under way began, in microseconds. */
  get workingSince(): number | undefined {
    return this.#jobs.running[0]?.began;
  }

  /** Tells whether compaction keeps failing in a place. */
  isFailing(shard: number, family: string): boolean {
    return this.#background.stats.failing.some((place) => place.shard === shard && place.family === family);
  }

  /** Merges every family of every shard into its final place. */
  async compactAll(signal?: AbortSignal): Promise<CompactResult> {
    const before = this.#jobs.counts;
    const turn = this.#manual.then(() =>
      withEither(this.#stop.signal, signal, (until) =>
        compactOnDemand(
          { ...this.#context, isBesideBackground: this.#background.isStarted },
          this.#jobs,
          until,
        ),
      ),
    );
    this.#manual = turn.catch(() => undefined);
    // A swap that was sent cannot be given up; the next call, and closing, wait for it.
    await abortable(turn, signal);
    const after = this.#jobs.counts;
    return {
      jobs: after.jobs - before.jobs,
      drops: after.drops - before.drops,
      moves: after.moves - before.moves,
      bytesRead: after.bytesRead - before.bytesRead,
      bytesWritten: after.bytesWritten - before.bytesWritten,
    };
  }

  /** Aborts what is under way and releases the workers. */
  async close(): Promise<void> {
    this.#stop.abort();
    await Promise.all([this.#background.close(), this.#manual, this.#jobs.closePool()]);
    await Promise.all(this.#jobs.running.map(({ ended }) => ended));
  }
}
