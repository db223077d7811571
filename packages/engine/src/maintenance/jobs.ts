/**
 * The jobs of compaction: planned one at a time, carried out a few at a time.
 *
 *     look ──► strategy ──► work ──► job 1 ──► commit        a place may have several jobs: what is under way is
 *                                    job 2 ──► commit        told to its strategy, which plans around it
 *
 * Invariants:
 * - Horizons come from the heads, and what is held is read after them: a job drops nothing that a snapshot needs. While everything is held,
 *   runs are merged all the same, and nothing is dropped.
 * - Large work leaves a thread to small merges of what was just written, if there are several.
 * - Work is planned one place after the other, each on the newest view: two jobs never take the same keys of a file.
 */
import { availableParallelism } from 'node:os';
import { abortable, type Clock, Pace, throwIfAborted } from '@clortho/base';
import {
  compactionPool,
  executeMerge,
  inputsOf,
  type MergeProgress,
  NOTHING,
  type Plan,
  underWay,
  type Work,
} from '@clortho/compaction';
import { type ManifestContext, NO_FILES, type ShardState } from '@clortho/manifest';
import type { Tables } from '../cache/tables.ts';
import type { Catalog } from '../catalog/catalog.ts';
import type { HeadRoom } from '../commit/head-room.ts';
import type { Metrics } from '../metrics/metrics.ts';
import { observedJob } from '../metrics/observed-job.ts';
import type { TimeMode, Tuning } from '../options.ts';
import type { HeldReader } from '../snapshot/held.ts';
import { newestCommit, stateOfShard } from '../view/store-view.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { ByteRate } from './byte-rate.ts';
import { changeFiles, type JobContext, type MergeRunner, runMerge } from './compaction-job.ts';
import { countJob, type JobCounts, NO_COUNTS } from './compaction-stats.ts';
import { fillsCache } from './fills-cache.ts';
import { isTinyWork, JOBS_MAX, type Room, roomFor } from './job-room.ts';
import { type HorizonIn, KnownPins } from './known-pins.ts';
import { judged, type Look } from './look.ts';
import { type Place, placeKey } from './place.ts';
import { dueHorizon, retain } from './retain.ts';
import { keepingAll } from './strategies.ts';
import { TrustedTime } from './trusted-time.ts';
import { VainDeletes } from './vain-deletes.ts';

/** What jobs need. */
export interface JobsContext {
  readonly manifest: ManifestContext;
  readonly metrics: Metrics;
  readonly keeper: ViewKeeper;
  readonly catalog: Catalog;
  readonly held: HeldReader;
  readonly tables: Tables;
  readonly heads: HeadRoom;
  readonly tuning: Tuning;
  readonly time: TimeMode;
  /** Tells whether commits wait for compaction. */
  isBehind(): boolean;
}

/** A job under way; `ended` never rejects. */
export interface Job {
  readonly place: Place;
  readonly work: Work;
  readonly isTiny: boolean;
  /** In microseconds. */
  readonly began: number;
  progress: MergeProgress;
  readonly ended: Promise<void>;
}

/** What looking at a place came to. */
type Outcome = Job | 'nothing due' | 'under way' | 'held back' | 'all held';

/** Hears of all jobs, whoever began them. */
interface JobListener {
  /** One was committed after so long, or lost to another process. */
  onResult(place: Place, work: Work, isLost: boolean, tookMs: number): void;
  /** One has ended in any way, and is not under way any more. */
  onEnd(): void;
}

/** A thread each, as far as there are processors besides the one that the host runs on. Idle threads end. */
const THREADS = Math.min(JOBS_MAX, Math.max(1, availableParallelism() - 1));

/** See the module. */
export class Jobs {
  /** By which age counts. */
  readonly time: TrustedTime;
  readonly #context: JobsContext;
  readonly #listener: JobListener;
  readonly #clock: Clock;
  readonly #job: JobContext;
  readonly #pool: ReturnType<typeof compactionPool> | undefined;
  readonly #pins: KnownPins;
  readonly #jobs = new Set<Job>();
  readonly #vainDeletes: VainDeletes;
  #counts: JobCounts = NO_COUNTS;
  /** Resumes who waits for a {@link change}. */
  #waiting: (() => void)[] = [];
  /** Planning is one at a time: between the look at what is under way and the start of a job, no other starts. */
  #planning: Promise<unknown> = Promise.resolve();

  /** None is under way yet. */
  constructor(context: JobsContext, listener: JobListener) {
    const { manifest, keeper, tables, heads, tuning } = context;
    const threads = tuning.threads ?? THREADS;
    this.#context = context;
    this.#listener = listener;
    this.#clock = manifest.clock;
    this.time = new TrustedTime(this.#clock, context.time, newestCommit(keeper.view));
    this.#pins = new KnownPins(context.held, this.#clock);
    this.#vainDeletes = new VainDeletes(this.#clock);
    // Or the runs that wait for the large merges would be what reads have to look at.
    const mergesPerThread = Math.ceil((tuning.jobs ?? JOBS_MAX) / threads);
    const shared = tuning.threads === undefined;
    this.#pool = threads === 0 ? undefined : compactionPool({ threads, mergesPerThread, shared });
    const pool = this.#pool;
    const run: MergeRunner = (job, io, options) =>
      pool?.run(job, io, options) ?? executeMerge(job, io, { ...options, clock: this.#clock });
    const rate = new ByteRate(this.#clock, tuning.bytesPerSecond);
    this.#job = { manifest, keeper, tables, heads, run, rate, tuning, isBehind: context.isBehind };
  }

  /** What those that have ended came to. */
  get counts(): JobCounts {
    return this.#counts;
  }

  /** Those that are under way, in order of their beginning. */
  get running(): readonly Job[] {
    return [...this.#jobs];
  }

  /** Returns those of them that are in a place. */
  runningIn(place: Place): readonly Job[] {
    return [...this.#jobs].filter((job) => placeKey(job.place) === placeKey(place));
  }

  /** Moves the horizon of a place if its retention wants it, before anybody looks at what can be dropped. */
  async retain(place: Place, exactly: boolean): Promise<void> {
    const { manifest, keeper, catalog } = this.#context;
    const state = stateOfShard(keeper.view, place.shard);
    const now = exactly ? this.time.asked : this.time.trusted;
    if (state === undefined || dueHorizon(state, place.family, exactly, now) === undefined) return;
    await retain(manifest, keeper, place, catalog.families, exactly, now);
  }

  /** Looks at a place and begins one job if there is one to do. */
  next(look: Look): Promise<Outcome> {
    const turn = this.#planning.then(() => this.#plan(look));
    this.#planning = turn.catch(() => undefined);
    return turn;
  }

  /** Resolves when a job ended, or something else happened that is worth another look. */
  change(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  /** Resumes all who wait for a {@link change}. */
  poke(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resume of waiting) resume();
  }

  /** Waits for the merges that threads have, and ends those that no other store uses. */
  closePool(): Promise<void> | undefined {
    return this.#pool?.close();
  }

  async #plan(look: Look): Promise<Outcome> {
    const { place, signal } = look;
    const room = await this.#awaitRoom(look);
    if (room === 'elsewhere') return 'under way';
    const strategy = room === 'last' ? (look.lastStrategy ?? look.strategy) : look.strategy;
    const { view } = this.#context.keeper;
    const state = stateOfShard(view, place.shard);
    if (state === undefined) return 'nothing due'; // Split or merged away.
    const { files, restMicros } = look.subjectOf(state);
    // Of the same moment as the files: a job that ends while pins are read has its inputs among them.
    const running = this.runningIn(place).map((job) => job.work);
    const facts = {
      now: look.now(),
      restMicros,
      wereDeletesInVain: this.#vainDeletes.has(place),
      fillsCache: fillsCache(
        this.#context.tables.blocks,
        state.files.get(place.family.record.number) ?? NO_FILES,
      ),
      contentBytesMax: this.#context.heads.mergedBytesMax(view),
      ...judged(state, place.family, files, []),
      ...underWay([...running, ...look.leftAlone(state)]),
    };
    const pace = new Pace(this.#clock, 1);
    const due = strategy(facts);
    if (due.kind === 'nothing') {
      // What is due after the jobs that are under way shows when they end.
      if (strategy !== look.strategy || running.length > 0) return 'under way';
      look.onCalm?.(state, restMicros ?? 0);
      return 'nothing due';
    }
    if (pace.isDue()) await pace.pause();
    const horizonIn: HorizonIn = (known) => judged(known, place.family, [], []).horizon;
    const decide = (): Plan | 'all held' => {
      const pins = this.#pins.of(state, horizonIn);
      if (pins === 'all')
        return (
          (look.isBackground && keepingAll(strategy, facts, place.family, this.#context.tuning)) || 'all held'
        );
      return pins.length === 0 ? due : strategy({ ...facts, ...judged(state, place.family, files, pins) });
    };
    let work = look.isBackground && this.#pins.areKnown(state, horizonIn) ? decide() : NOTHING;
    // Nobody would look again for a pin that is gone.
    if (work !== 'all held' && work.kind === 'nothing') {
      await this.#pins.read(view, signal);
      work = decide();
    }
    throwIfAborted(signal);
    if (work === 'all held') return work;
    if (work.kind !== 'nothing') return this.#begin(look, state, work);
    return running.length > 0 ? 'under way' : 'held back';
  }

  /** Waits until a job may begin. The background goes on to other shards instead, and comes back when a job ends. */
  async #awaitRoom({ place, isBackground, signal }: Look): Promise<Exclude<Room, 'none'>> {
    for (;;) {
      const room = roomFor(place.shard, [...this.#jobs], this.#context.tuning);
      if (room !== 'none' && (room !== 'elsewhere' || isBackground)) return room;
      await abortable(this.change(), signal);
      throwIfAborted(signal);
    }
  }

  #begin(look: Look, state: ShardState, work: Work): Job {
    const onProgress = (progress: MergeProgress): void => {
      job.progress = progress;
    };
    const began = this.#clock.now();
    const ended = this.#carryOut(look, state, work, onProgress).finally(() => {
      this.#jobs.delete(job);
      this.#listener.onEnd();
    });
    const rowsTotal = inputsOf(work).reduce((sum, file) => sum + file.rows, 0);
    const progress = { rowsRead: 0, rowsTotal, bytesWritten: 0 };
    const job: Job = { place: look.place, work, isTiny: isTinyWork(work), began, progress, ended };
    this.#jobs.add(job);
    return job;
  }

  /** Carries out a job; how it ends is counted, or told to `onFailure`. */
  async #carryOut(
    { place, onFailure, signal }: Look,
    state: ShardState,
    work: Work,
    onProgress: (progress: MergeProgress) => void,
  ): Promise<void> {
    const { family } = place;
    const beganMs = this.#clock.monotonic();
    try {
      const result = await observedJob(this.#context.metrics, place, work, async () => {
        if (work.kind === 'merge') return runMerge(this.#job, state, family, work, { signal, onProgress });
        return (await changeFiles(this.#job, state, family, work)) ? work.kind : undefined;
      });
      this.#counts = countJob(this.#counts, result);
      if (typeof result === 'object') this.#vainDeletes.note(place, result);
      this.#listener.onResult(place, work, result === undefined, this.#clock.monotonic() - beganMs);
    } catch (error) {
      onFailure(work, error);
    }
  }
}
