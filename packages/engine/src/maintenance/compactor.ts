/**
 * Compaction of an open store: asks the strategies of all families what to do, and does a few jobs at a time.
 *
 *     places ──► strategy ──► work ──► job 1 ──► commit        a place may have several jobs: what is under way is
 *                                      job 2 ──► commit        told to its strategy, which plans around it
 *
 * Invariants:
 * - Horizons come from the heads, and what is held is read after them: a job drops nothing that a snapshot needs. While everything is held,
 *   runs are merged all the same, and nothing is dropped.
 * - A job that fails does not come back at once: its place waits, longer with every failure, and others go on.
 * - Large work leaves a thread to small merges of what was just written, if there are several.
 * - Work is planned one place after the other, each on the newest view: two jobs never take the same keys of a file.
 * - A place is passed over only if nothing was due there, and nothing has changed since that its strategy judges by.
 */
import { availableParallelism } from 'node:os';
import {
  abortable,
  type Clock,
  isClorthoError,
  Rounds,
  shared,
  throwIfAborted,
  withEither,
} from '@clortho/base';
import {
  compactionPool,
  executeMerge,
  inputsOf,
  type MergeProgress,
  NOTHING,
  type Plan,
  type Strategy,
  underWay,
  type Work,
} from '@clortho/compaction';
import {
  droppableBefore,
  type FileEntry,
  type ManifestContext,
  NO_FILES,
  type ShardState,
} from '@clortho/manifest';
import type { Catalog } from '../catalog/catalog.ts';
import type { Family } from '../catalog/family.ts';
import { BYTES, RUNS } from '../commit/back-pressure.ts';
import { dueOf, roomOf } from '../commit/debt.ts';
import type { HeadRoom } from '../commit/head-room.ts';
import type { Metrics } from '../metrics/metrics.ts';
import { observedJob } from '../metrics/observed-job.ts';
import type { StoreEvent, TimeMode, Tuning } from '../options.ts';
import { Pace } from '../pace.ts';
import type { HeldReader } from '../snapshot/held.ts';
import { startsOverFor } from '../view/restarts.ts';
import { newestCommit, stateOfShard } from '../view/store-view.ts';
import type { Tables } from '../view/tables.ts';
import type { ViewKeeper } from '../view/view-keeper.ts';
import { Alarm } from './alarm.ts';
import { ByteRate } from './byte-rate.ts';
import { CalmPlaces } from './calm-places.ts';
import { CalmShards } from './calm-shards.ts';
import { changeFiles, type JobContext, type MergeRunner, runMerge } from './compaction-job.ts';
import { type CompactionCounts, type CompactionStats, countJob, NO_COUNTS } from './compaction-stats.ts';
import { FAILURES_MAX, type FailingPlace, FailingPlaces } from './failing-places.ts';
import { isTinyWork, JOBS_MAX, type Room, roomFor } from './job-room.ts';
import { HELD_MS, type HorizonIn, KnownPins } from './known-pins.ts';
import { type Place, placeKey } from './place.ts';
import { RestingShards } from './resting-shards.ts';
import { dueHorizon, retain } from './retain.ts';
import { keepingAll, manualStrategyOf, smallStrategyOf, strategyOf } from './strategies.ts';
import { TrustedTime } from './trusted-time.ts';
import { YieldedPlaces } from './yielded-places.ts';

/** What compaction needs. */
export interface CompactorContext {
  readonly manifest: ManifestContext;
  readonly metrics: Metrics;
  readonly keeper: ViewKeeper;
  readonly catalog: Catalog;
  readonly held: HeldReader;
  readonly tables: Tables;
  readonly heads: HeadRoom;
  readonly tuning: Tuning;
  readonly time: TimeMode;
  readonly onEvent?: ((event: StoreEvent) => void) | undefined;
}

/** What a call of `compact()` did. */
export type CompactResult = Pick<CompactionStats, 'jobs' | 'drops' | 'moves' | 'bytesRead' | 'bytesWritten'>;

/** A job under way; `ended` never rejects. */
interface Job {
  readonly place: Place;
  readonly work: Work;
  readonly isTiny: boolean;
  /** In microseconds. */
  readonly began: number;
  progress: MergeProgress;
  readonly ended: Promise<void>;
}

/** What a strategy is shown: one look at the clock says both, or a merge into base could be planned without base. */
interface Subject {
  readonly files: readonly FileEntry[];
  /** For how many microseconds nothing was committed; absent where that does not count. */
  readonly restMicros?: number | undefined;
}

/** How to look at a place for something to do. */
interface Look {
  readonly place: Place;
  /** It makes do with pins that were read lately, and with what can be done while everything is held. */
  readonly isBackground: boolean;
  readonly strategy: Strategy;
  /** The strategy where only one more job may begin and others are under way; the same if absent. */
  readonly lastStrategy?: Strategy | undefined;
  /** Returns what is to be judged. */
  readonly subjectOf: (state: ShardState) => Subject;
  /** Returns the latest time by which age may count, in microseconds. */
  readonly now: () => number;
  /** Work to plan around, besides what is under way. */
  readonly leftAlone: (state: ShardState) => readonly Work[];
  readonly onFailure: (work: Work, error: unknown) => void;
  /** Called if nothing is due in a state, after so much rest, although nothing is under way. */
  readonly onCalm?: ((state: ShardState, restMicros: number) => void) | undefined;
  readonly signal: AbortSignal;
}

/** What looking at a place came to. */
type Outcome = Job | 'nothing due' | 'under way' | 'held back' | 'all held';

/** How long a store that was just opened leaves the processor to its first callers. */
const START_MS = 50;
/** A thread each, as far as there are processors besides the one that the host runs on. Idle threads end. */
const THREADS = Math.min(JOBS_MAX, Math.max(1, availableParallelism() - 1));
/** After so long without a commit it is looked at what is worth doing while nobody writes, and then at times twice as far apart. */
const REST_MS_MIN = 1000;
const REST_LOOK_MS_MAX = 16_000;
/** How often a place is looked at that is left to another process although runs have piled up. */
const TENDED_LOOK_MS = 25;

/** See the module. */
export class Compactor {
  readonly #context: CompactorContext;
  readonly #clock: Clock;
  readonly #time: TrustedTime;
  readonly #job: JobContext;
  readonly #pool: ReturnType<typeof compactionPool> | undefined;
  readonly #stop = new AbortController();
  readonly #failing: FailingPlaces;
  readonly #yielded: YieldedPlaces;
  readonly #pins: KnownPins;
  readonly #calm: CalmPlaces;
  readonly #calmShards: CalmShards;
  readonly #resting: RestingShards;
  /** Wakes when nobody has written for long enough somewhere. */
  readonly #alarm: Alarm;
  readonly #refreshAlarm: Alarm;
  readonly #jobs = new Set<Job>();
  #counts: CompactionCounts = NO_COUNTS;
  #lastError: string | undefined;
  readonly #background = new Rounds(
    () => this.#isDirty && !this.#stop.signal.aborted,
    () => this.#lookEverywhere(),
  );
  #isStarted = false;
  /** Something may be due that the background has not seen. */
  #isDirty = false;
  #manual: Promise<unknown> = Promise.resolve();
  /** Resumes who waits for a {@link #change}. */
  #waiting: (() => void)[] = [];
  /** Planning is one at a time: between the look at what is under way and the start of a job, no other starts. */
  #planning: Promise<unknown> = Promise.resolve();

  /** Creates an idle compactor. */
  constructor(context: CompactorContext) {
    const { manifest, keeper, tables, heads, tuning } = context;
    const threads = tuning.threads ?? THREADS;
    shared(this.#stop.signal); // Every place that failed waits for it.
    this.#context = context;
    this.#clock = manifest.clock;
    this.#time = new TrustedTime(this.#clock, context.time, newestCommit(keeper.view));
    this.#calm = new CalmPlaces(tuning);
    this.#calmShards = new CalmShards(this.#clock);
    this.#resting = new RestingShards(this.#clock);
    this.#alarm = new Alarm(this.#clock, () => this.#wake());
    // The refresher tells of refreshes that keep failing.
    // The next look tries again; that refreshes fail is for the refresher to tell.
    this.#refreshAlarm = new Alarm(this.#clock, () => void keeper.refresh().catch(() => undefined));
    this.#failing = new FailingPlaces(this.#clock);
    this.#pins = new KnownPins(context.held, this.#clock);
    this.#yielded = new YieldedPlaces(this.#clock, manifest.random);
    // Or the runs that wait for the large merges would be what reads have to look at.
    const mergesPerThread = Math.ceil((tuning.jobs ?? JOBS_MAX) / threads);
    this.#pool = threads === 0 ? undefined : compactionPool({ threads, mergesPerThread });
    const pool = this.#pool;
    const run: MergeRunner = (job, io, options) =>
      pool?.run(job, io, options) ?? executeMerge(job, io, { ...options, clock: this.#clock });
    const rate = new ByteRate(this.#clock, tuning.bytesPerSecond);
    this.#job = { manifest, keeper, tables, heads, run, rate, tuning };
  }

  /** Begins to compact in the background, after every change of the view. */
  start(): void {
    this.#isStarted = true;
    this.#context.keeper.onChange(() => this.#wake());
    this.#clock
      .sleep(START_MS, this.#stop.signal, { background: true })
      .then(() => this.#wake(), ignoreAborted);
  }

  /** Returns what was done so far. */
  stats(): CompactionStats {
    return {
      ...this.#counts,
      running: [...this.#jobs].map(({ place, work, progress }) => {
        const { shard, family } = place;
        return { shard, family: family.record.name, reason: work.reason, ...progress };
      }),
      failing: this.#failing.list(),
      lastError: this.#lastError,
    };
  }

  /** When the oldest job under way began, in microseconds. */
  get workingSince(): number | undefined {
    const [oldest] = this.#jobs; // In order of their beginning.
    return oldest?.began;
  }

  /** Tells whether compaction keeps failing in a place. */
  isFailing(shard: number, family: string): boolean {
    return this.#failing.list().some((place) => place.shard === shard && place.family === family);
  }

  /** Merges every family of every shard into its final place. */
  async compactAll(signal?: AbortSignal): Promise<CompactResult> {
    const before = this.#counts;
    const turn = this.#manual.then(() =>
      withEither(this.#stop.signal, signal, (until) => this.#compactPlaces(until)),
    );
    this.#manual = turn.catch(() => undefined);
    // A swap that was sent cannot be given up; the next call, and closing, wait for it.
    await abortable(turn, signal);
    const after = this.#counts;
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
    this.#alarm.stop();
    this.#refreshAlarm.stop();
    this.#poke();
    await Promise.all([this.#background.rest(), this.#manual, this.#pool?.close()]);
    await Promise.all([...this.#jobs].map(({ ended }) => ended));
  }

  async #compactPlaces(signal: AbortSignal): Promise<void> {
    throwIfAborted(signal);
    const seen = new Set<string>();
    const isNew = ({ shard, family }: Place): boolean => !seen.has(`${shard} ${family.record.number}`);
    // Shards that are split meanwhile leave others behind.
    for (let places = this.#places(); places.length > 0; places = this.#places().filter(isNew)) {
      for (const place of places) {
        seen.add(`${place.shard} ${place.family.record.number}`);
        await this.#compactPlace(place, signal);
      }
    }
  }

  /**
   * Does all there is to do in a place with what was committed before: writers that go on would be followed for ever. Ends with its own
   * jobs, the first error of which it throws; one that meets damage is planned again, as a read starts over.
   */
  async #compactPlace(place: Place, signal: AbortSignal): Promise<void> {
    const upper = stateOfShard(this.#context.keeper.view, place.shard)?.head.upper ?? 0;
    const deltaOf = (state: ShardState | undefined): readonly FileEntry[] =>
      state?.files.get(place.family.record.number)?.delta ?? [];
    const before = stateOfShard(this.#context.keeper.view, place.shard)?.files.get(
      place.family.record.number,
    );
    const expiring = new Set(
      before?.current.filter((file) => file.medianExpiry !== undefined).map(({ id }) => id),
    );
    const failures: unknown[] = [];
    const restarts: string[] = [];
    const jobs = new Set<Job>();
    /** Tells whether something from before waits for others' jobs. A log's stays in delta for good, as expiring rows may in Current: they wait for who takes them. */
    const isAwaited = (running: readonly Job[]): boolean => {
      const delta = deltaOf(stateOfShard(this.#context.keeper.view, place.shard));
      const later = new Set(committedAfter(upper, delta));
      const left = new Set(delta.filter((file) => !later.has(file)).map(({ id }) => id));
      if (place.family.record.kind === 'kv' && left.size > 0) return true;
      return running.some(({ work }) => inputsOf(work).some(({ id }) => left.has(id) || expiring.has(id)));
    };
    const look: Look = {
      place,
      isBackground: false,
      strategy: manualStrategyOf(place.family, this.#context.tuning),
      subjectOf: (state) => ({ files: allOf(state, place.family) }),
      now: () => this.#time.asked,
      leftAlone: (state) => {
        const files = committedAfter(upper, deltaOf(state));
        return files.length === 0 ? [] : [{ kind: 'drop', files, reason: 'was committed later' }];
      },
      onFailure: (_, error) => {
        if (!startsOverFor(error, restarts)) failures.push(error);
      },
      signal,
    };
    try {
      await this.#retain(place, true);
      while (failures.length === 0) {
        throwIfAborted(signal);
        const outcome = await this.#next(look);
        const running = this.#jobsIn(place);
        if (typeof outcome === 'object') jobs.add(outcome);
        else if (outcome === 'nothing due' || outcome === 'held back') break;
        else if (outcome === 'all held') await this.#clock.sleep(HELD_MS, signal);
        else if (running.length > 0) {
          // The background may merge what came later for as long as somebody writes.
          if (!running.some((job) => jobs.has(job)) && !isAwaited(running)) break;
          await abortable(this.#change(), signal);
        }
      }
    } finally {
      await Promise.all([...jobs].map(({ ended }) => ended));
    }
    if (failures.length > 0) throw failures[0];
  }

  /** Looks again: whoever waits for a {@link #change}, and the background once it was started. */
  #wake(): void {
    this.#poke();
    if (!this.#isStarted) return;
    this.#isDirty = true;
    this.#background.wake();
  }

  /** Begins what the strategies want. Failures are counted, never thrown. */
  async #lookEverywhere(): Promise<void> {
    this.#isDirty = false;
    const { keeper, catalog } = this.#context;
    const { families } = catalog;
    const recovered = this.#failing.noteFiles(({ shard, family }) => {
      const state = stateOfShard(keeper.view, shard);
      return state && allOf(state, family);
    });
    for (const place of recovered) this.#tellRecovery(place);
    const pace = new Pace(this.#clock, 1);
    for (const { head } of keeper.view.shards) {
      if (pace.isDue()) await pace.pause();
      if (this.#stop.signal.aborted) return;
      await this.#lookAt(head.shard, families, pace);
    }
    const untrustedMs = this.#time.untrustedMs;
    if (untrustedMs > 0 && families.some(ages)) this.#alarm.set(untrustedMs);
  }

  /** Attends to the places of a shard where something may be due. */
  async #lookAt(shard: number, families: readonly Family[], pace: Pace): Promise<void> {
    const state = stateOfShard(this.#context.keeper.view, shard);
    if (state === undefined) return;
    const restMicros = this.#resting.microsOf(state);
    let awaited = this.#calmShards.restMicrosOf(state, families.length);
    if (restMicros >= awaited) {
      awaited = Number.POSITIVE_INFINITY;
      let isCalm = true;
      for (const family of families) {
        const own = this.#restMicrosOf(state, family);
        if (restMicros < own) {
          awaited = Math.min(awaited, own);
          continue;
        }
        isCalm = false;
        if (pace.isDue()) await pace.pause();
        await this.#attend({ shard, family });
      }
      if (isCalm) this.#calmShards.note(state, families.length, awaited);
    }
    this.#alarm.set((awaited - restMicros) / 1000);
  }

  /** Returns for how long nobody must have written before a place has to be attended to as it is; 0 if it has to be now. */
  #restMicrosOf(state: ShardState, family: Family): number {
    if (dueHorizon(state, family, false, this.#time.trusted) !== undefined) return 0;
    return this.#calm.restMicrosOf(state, family, judged(state, family, [], []));
  }

  /** Begins one job in the background if there is one to do. */
  async #attend(place: Place): Promise<void> {
    const { signal } = this.#stop;
    if (signal.aborted || !this.#failing.isDue(place)) return;
    const { family } = place;
    const strategy = strategyOf(family, this.#context.tuning);
    const isKv = family.record.kind === 'kv';
    const leftAlone = this.#failing.leftAlone(place);
    const onFailure = (work: Work | undefined, error: unknown): void => {
      if (!signal.aborted) this.#noteFailure(place, work, error);
    };
    try {
      await this.#retain(place, false);
      if (this.#isYielded(place)) return;
      const outcome = await this.#next({
        place,
        isBackground: true,
        strategy,
        lastStrategy: smallStrategyOf(family, this.#context.tuning),
        subjectOf: (state) => {
          const restMicros = this.#resting.microsOf(state);
          const isAtWork = isKv && restMicros < 1000 * REST_MS_MIN;
          if (!isAtWork) return { files: allOf(state, family), restMicros };
          const times = judged(state, family, [], []);
          return { files: this.#calm.filesToJudge(state, family, times, strategy), restMicros };
        },
        now: () => this.#time.trusted,
        leftAlone: () => leftAlone,
        onFailure,
        onCalm: (state, restMicros) => {
          const awaited = isKv
            ? this.#awaitedRest(state, family, strategy, restMicros)
            : Number.POSITIVE_INFINITY;
          if (leftAlone.length === 0) this.#calm.note(state, family, judged(state, family, [], []), awaited);
          this.#alarm.set((awaited - restMicros) / 1000);
        },
        signal,
      });
      if (outcome === 'all held') this.#alarm.set(HELD_MS);
      // There may be more to do beside a job that was begun.
      if (typeof outcome === 'object') this.#isDirty = true;
    } catch (error) {
      onFailure(undefined, error);
    }
  }

  /** Tells whether a place is left to another process; looks again when that is over. */
  #isYielded(place: Place): boolean {
    const leftMs = this.#yielded.leftMs(place);
    if (leftMs === 0) return false;
    const { keeper, tuning } = this.#context;
    const { record } = place.family;
    const delta = stateOfShard(keeper.view, place.shard)?.files.get(record.number)?.delta ?? [];
    const { runs, bytes } = dueOf(delta, record, tuning);
    const isFull = record.kind === 'kv' && roomOf(delta, tuning.runsHard ?? RUNS.kv.hard, tuning) <= 0;
    const isPiledUp =
      isFull ||
      runs >= (tuning.runsSoft ?? RUNS[record.kind].soft) ||
      bytes >= (tuning.debtBytesSoft ?? BYTES.soft);
    if (!this.#yielded.isTended(place, delta) && isPiledUp) return false;
    // Writers who are stopped lose no races, by which they would see that there is room again.
    if (isFull) this.#refreshAlarm.set(TENDED_LOOK_MS);
    this.#alarm.set(isPiledUp ? TENDED_LOOK_MS : leftMs);
    return true;
  }

  /** Returns for how long nobody must have written before there may be something to do in a place where nothing is. */
  #awaitedRest(state: ShardState, family: Family, strategy: Strategy, restMicros: number): number {
    const delta = state.files.get(family.record.number)?.delta ?? [];
    if (delta.length === 0) return Number.POSITIVE_INFINITY;
    const restMs = restMicros / 1000;
    if (restMs < REST_MS_MIN) return 1000 * REST_MS_MIN;
    const files = allOf(state, family);
    const plan = strategy({ ...judged(state, family, files, []), restMicros: Number.POSITIVE_INFINITY });
    if (plan.kind === 'nothing') return Number.POSITIVE_INFINITY;
    return 1000 * (restMs + Math.min(restMs, REST_LOOK_MS_MAX));
  }

  /** Moves the horizon of a place if its retention wants it, before anybody looks at what can be dropped. */
  async #retain(place: Place, exactly: boolean): Promise<void> {
    const { manifest, keeper, catalog } = this.#context;
    const state = stateOfShard(keeper.view, place.shard);
    const now = exactly ? this.#time.asked : this.#time.trusted;
    if (state === undefined || dueHorizon(state, place.family, exactly, now) === undefined) return;
    await retain(manifest, keeper, place, catalog.families, exactly, now);
  }

  /** Looks at a place and begins one job if there is one to do. */
  #next(look: Look): Promise<Outcome> {
    const turn = this.#planning.then(() => this.#plan(look));
    this.#planning = turn.catch(() => undefined);
    return turn;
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
    const running = this.#jobsIn(place).map((job) => job.work);
    const facts = {
      now: look.now(),
      restMicros,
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
      await abortable(this.#change(), signal);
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
      this.#wake();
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
      this.#yielded.note(place, result === undefined, this.#clock.monotonic() - beganMs);
      if (result !== undefined) this.#tellRecovery(this.#failing.noteSuccess(place, work));
    } catch (error) {
      onFailure(work, error);
    }
  }

  #tellRecovery(recovered: FailingPlace | undefined): void {
    if (recovered !== undefined) this.#context.onEvent?.({ type: 'compactionRecovered', place: recovered });
  }

  #noteFailure(place: Place, work: Work | undefined, error: unknown): void {
    const { failing, delaysMs } = this.#failing.note(place, work, error);
    this.#counts = { ...this.#counts, failures: this.#counts.failures + 1 };
    this.#lastError = failing.error;
    if (failing.failures === FAILURES_MAX)
      this.#context.onEvent?.({ type: 'compactionFailing', place: failing });
    for (const delayMs of delaysMs) {
      const sleep = this.#clock.sleep(delayMs, this.#stop.signal, { background: true });
      sleep.then(() => this.#wake(), ignoreAborted);
    }
  }

  /** Resolves when a job ended, or something else happened that is worth another look. */
  #change(): Promise<void> {
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  #poke(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const resume of waiting) resume();
  }

  #jobsIn(place: Place): readonly Job[] {
    return [...this.#jobs].filter((job) => placeKey(job.place) === placeKey(place));
  }

  #places(): Place[] {
    const { keeper, catalog } = this.#context;
    const { families } = catalog;
    return keeper.view.shards.flatMap(({ head }) =>
      families.map((family) => ({ shard: head.shard, family })),
    );
  }
}

function allOf({ files }: ShardState, { record }: Family): readonly FileEntry[] {
  const { delta, current, history } = files.get(record.number) ?? NO_FILES;
  return [...delta, ...current, ...history];
}

/** Returns the runs of delta of which all was committed after `upper`: whole ones, or what is left of them would seem older. */
function committedAfter(upper: number, delta: readonly FileEntry[]): readonly FileEntry[] {
  const old = new Set<number>();
  for (const { run, minTimestamp } of delta) if (Math.min(run, minTimestamp) <= upper) old.add(run);
  return delta.filter(({ run }) => !old.has(run));
}

/** Tells whether something of a family is given up for its age. */
function ages({ record }: Family): boolean {
  return record.retainMs + record.keepMs + record.keepSince + record.keepVersions > 0;
}

function ignoreAborted(error: unknown): void {
  if (!isClorthoError(error, 'CLORTHO_ABORTED')) throw error;
}

function judged(
  { head }: ShardState,
  family: Family,
  files: readonly FileEntry[],
  pins: readonly number[],
): Parameters<Strategy>[0] {
  const { upper } = head;
  // A snapshot sees all of a log: under some that overlap nothing would ever expire. It reads its own view, whose objects stay.
  if (family.record.kind === 'log') return { files, horizon: 0, pins: [], upper };
  return { files, horizon: droppableBefore(head, family.record.number), pins, upper };
}
