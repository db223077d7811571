/**
 * Compaction that nobody asked for: after every change of the view, and when nobody has written for a while, the places are looked at.
 *
 * Invariants:
 * - A job that fails does not come back at once: its place waits, longer with every failure, and others go on.
 * - A place is passed over only if nothing was due there, and nothing has changed since that its strategy judges by.
 */
import { type Clock, isClorthoError, Pace, Rounds } from '@clortho/base';
import type { Strategy, Work } from '@clortho/compaction';
import type { ShardState } from '@clortho/manifest';
import { Alarm } from '../alarm.ts';
import { BACKGROUND } from '../async-context.ts';
import type { Family } from '../catalog/family.ts';
import { BYTES, RUNS } from '../commit/back-pressure.ts';
import { dueOf, roomOf } from '../commit/debt.ts';
import type { StoreEvent } from '../options.ts';
import { stateOfShard } from '../view/store-view.ts';
import { CalmPlaces } from './calm-places.ts';
import { CalmShards } from './calm-shards.ts';
import type { CompactionStats } from './compaction-stats.ts';
import { FAILURES_MAX, type FailingPlace, FailingPlaces } from './failing-places.ts';
import type { Jobs, JobsContext } from './jobs.ts';
import { HELD_MS } from './known-pins.ts';
import { allOf, judged } from './look.ts';
import type { Place } from './place.ts';
import { RestingShards } from './resting-shards.ts';
import { dueHorizon } from './retain.ts';
import { contentStrategyOf, smallStrategyOf, strategyOf } from './strategies.ts';
import { YieldedPlaces } from './yielded-places.ts';

/** What the background needs. */
export interface BackgroundContext
  extends Pick<JobsContext, 'manifest' | 'keeper' | 'catalog' | 'heads' | 'tuning'> {
  readonly onEvent?: ((event: StoreEvent) => void) | undefined;
}

/** How long a store that was just opened leaves the processor to its first callers. */
const START_MS = 50;
/** After so long without a commit it is looked at what is worth doing while nobody writes, and then at times twice as far apart. */
const REST_MS_MIN = 1000;
const REST_LOOK_MS_MAX = 16_000;
/** How often a place is looked at that is left to another process although runs have piled up. */
const TENDED_LOOK_MS = 25;

/** See the module. */
export class BackgroundCompaction {
  readonly #context: BackgroundContext;
  readonly #jobs: Jobs;
  readonly #stop: AbortSignal;
  readonly #clock: Clock;
  readonly #failing: FailingPlaces;
  readonly #yielded: YieldedPlaces;
  readonly #calm: CalmPlaces;
  readonly #calmShards: CalmShards;
  readonly #resting: RestingShards;
  /** Wakes when nobody has written for long enough somewhere. */
  readonly #alarm: Alarm;
  readonly #refreshAlarm: Alarm;
  #failures = 0;
  #lastError: string | undefined;
  readonly #rounds = new Rounds(
    () => this.#isDirty && !this.#stop.aborted,
    () => BACKGROUND.runInAsyncScope(() => this.#lookEverywhere()),
  );
  #isStarted = false;
  /** Something may be due that the background has not seen. */
  #isDirty = false;

  /** Does nothing before it is started, and after `stop` has aborted. */
  constructor(context: BackgroundContext, jobs: Jobs, stop: AbortSignal) {
    const { manifest, keeper, tuning } = context;
    this.#context = context;
    this.#jobs = jobs;
    this.#stop = stop;
    this.#clock = manifest.clock;
    this.#calm = new CalmPlaces(tuning);
    this.#calmShards = new CalmShards(this.#clock);
    this.#resting = new RestingShards(this.#clock);
    this.#alarm = new Alarm(this.#clock, () => this.wake());
    // The next look tries again; that refreshes fail is for the refresher to tell.
    this.#refreshAlarm = new Alarm(this.#clock, () => void keeper.refresh().catch(() => undefined));
    this.#failing = new FailingPlaces(this.#clock);
    this.#yielded = new YieldedPlaces(this.#clock, manifest.random);
  }

  /** What has gone wrong. */
  get stats(): Pick<CompactionStats, 'failures' | 'failing' | 'lastError'> {
    return { failures: this.#failures, failing: this.#failing.list(), lastError: this.#lastError };
  }

  /** Whether it looks for work by itself. */
  get isStarted(): boolean {
    return this.#isStarted;
  }

  /** Begins to compact in the background, after every change of the view. */
  start(): void {
    this.#isStarted = true;
    this.#context.keeper.onChange(() => this.wake());
    this.#clock.sleep(START_MS, this.#stop, { background: true }).then(() => this.wake(), ignoreAborted);
  }

  /** Looks again: whoever waits for a {@link Jobs.change}, and the background once it was started. */
  wake(): void {
    this.#jobs.poke();
    if (!this.#isStarted) return;
    this.#isDirty = true;
    this.#rounds.wake();
  }

  /** Hears that a job was committed, or lost to another process; one on demand as well. */
  noteResult(place: Place, work: Work, isLost: boolean, tookMs: number): void {
    this.#yielded.note(place, isLost, tookMs);
    if (!isLost) this.#tellRecovery(this.#failing.noteSuccess(place, work));
  }

  /** Ends its timers and waits for the look that is under way, once `stop` has aborted. */
  close(): Promise<void> {
    this.#alarm.stop();
    this.#refreshAlarm.stop();
    this.#jobs.poke();
    return this.#rounds.rest();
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
      if (this.#stop.aborted) return;
      await this.#lookAt(head.shard, families, pace);
    }
    const untrustedMs = this.#jobs.time.untrustedMs;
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
    for (const number of this.#context.heads.bystandersIn(state)) {
      const family = families.find(({ record }) => record.number === number);
      if (family !== undefined) await this.#clearHead({ shard, family });
    }
  }

  /** Begins a merge of what a place has in the head of its shard. If there is no room for one now, the next look tries again. */
  async #clearHead(place: Place): Promise<void> {
    const signal = this.#stop;
    if (signal.aborted || !this.#failing.isDue(place)) return;
    const begun = this.#jobs.next({
      place,
      isBackground: true,
      strategy: contentStrategyOf(place.family, this.#context.tuning),
      subjectOf: (state) => ({ files: allOf(state, place.family) }),
      now: () => this.#jobs.time.trusted,
      leftAlone: () => this.#failing.leftAlone(place),
      onFailure: (work, error) => this.#noteFailure(place, work, error),
      signal,
    });
    await begun.catch((error: unknown) => this.#noteFailure(place, undefined, error));
  }

  /** Returns for how long nobody must have written before a place has to be attended to as it is; 0 if it has to be now. */
  #restMicrosOf(state: ShardState, family: Family): number {
    if (dueHorizon(state, family, false, this.#jobs.time.trusted) !== undefined) return 0;
    return this.#calm.restMicrosOf(state, family, judged(state, family, [], []));
  }

  /** Begins one job in the background if there is one to do. */
  async #attend(place: Place): Promise<void> {
    const signal = this.#stop;
    if (signal.aborted || !this.#failing.isDue(place)) return;
    const { family } = place;
    const strategy = strategyOf(family, this.#context.tuning);
    const isKv = family.record.kind === 'kv';
    const leftAlone = this.#failing.leftAlone(place);
    try {
      await this.#jobs.retain(place, false);
      if (this.#isYielded(place)) return;
      const outcome = await this.#jobs.next({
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
        now: () => this.#jobs.time.trusted,
        leftAlone: () => leftAlone,
        onFailure: (work, error) => this.#noteFailure(place, work, error),
        onCalm: (state, restMicros) => {
          this.#tellRecovery(this.#failing.noteCalm(place));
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
      this.#noteFailure(place, undefined, error);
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

  #tellRecovery(recovered: FailingPlace | undefined): void {
    if (recovered !== undefined) this.#context.onEvent?.({ type: 'compactionRecovered', place: recovered });
  }

  #noteFailure(place: Place, work: Work | undefined, error: unknown): void {
    if (this.#stop.aborted) return;
    const { failing, delaysMs } = this.#failing.note(place, work, error);
    this.#failures += 1;
    this.#lastError = failing.error;
    if (failing.failures === FAILURES_MAX)
      this.#context.onEvent?.({ type: 'compactionFailing', place: failing });
    for (const delayMs of delaysMs) {
      const sleep = this.#clock.sleep(delayMs, this.#stop, { background: true });
      sleep.then(() => this.wake(), ignoreAborted);
    }
  }
}

/** Tells whether something of a family is given up for its age. */
function ages({ record }: Family): boolean {
  return record.retainMs + record.keepMs + record.keepSince + record.keepVersions > 0;
}

function ignoreAborted(error: unknown): void {
  if (!isClorthoError(error, 'CLORTHO_ABORTED')) throw error;
}
