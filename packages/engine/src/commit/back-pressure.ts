/**
 * Back-pressure: writes wait for compaction where it has fallen behind.
 *
 *     load    0 ─────────── soft limit ·············· hard limit ──────────►
 *     commit  at once       later and later           not before the load is below, or refused after a while
 *
 * A commit adds a run to every place that it touches, so commits are what is paced; batches that wait share the next one,
 * which makes fewer and larger runs of the same rows. What waits is bounded and abortable as ever: it is the queue.
 *
 * Invariants:
 * - Only places that the waiting batches write to count.
 * - Runs count only where a merge of them is due, and bytes where one will be, so that whatever the limits are, compaction gets below
 *   them.
 * - Runs in the head delay nobody. They count for the hard limit, since reads look at them, and so do commits that are on their way.
 * - A place where compaction keeps failing delays writes and never stops them: nobody would end the wait.
 */
import { type Clock, ClorthoError, isClorthoError } from '@clortho/base';
import type { FamilyFiles, ShardFiles } from '@clortho/manifest';
import type { FamilyRecord } from '../catalog/record.ts';
import type { FamilyKind, Tuning } from '../options.ts';
import type { StoreView } from '../view/store-view.ts';
import { dueOf, roomOf } from './debt.ts';
import { type BatchQueue, WrittenPlaces } from './written-places.ts';

/** What writes waited for. */
export interface BackPressureStats {
  /** Where the places that are written to stand between the soft limit, 0, and the hard one, 1. */
  readonly load: number;
  /** Commits that were delayed, and for how long in all. */
  readonly delays: number;
  readonly delayMs: number;
  /** Commits that were stopped until compaction caught up, and for how long in all; one that still is, too. */
  readonly stops: number;
  readonly stopMs: number;
  /** Commits that were refused because it did not. */
  readonly refusals: number;
}

/** What back-pressure needs. */
export interface BackPressureContext {
  readonly clock: Clock;
  readonly tuning: Tuning;
  view(): StoreView;
  family(number: number): FamilyRecord | undefined;
  /** Tells whether compaction keeps failing in a place. */
  isFailing(shard: number, family: string): boolean;
  /** Returns the message of its last failure anywhere, if there was one. */
  lastError(): string | undefined;
}

/** A family of a shard in which compaction is behind, or nearly. */
interface LoadedFamily {
  readonly record: FamilyRecord;
  readonly load: number;
  /** How many more commits it takes before the hard limit. */
  readonly room: number;
}

/** A limit: where delays begin, and where writes stop. */
interface Limit {
  readonly soft: number;
  readonly hard: number;
}

const MIB = 1024 * 1024;
/** A read looks at every run of a `kv` family: twelve at most with Current. Runs of a log are merged late, and mostly told apart by their keys. */
export const RUNS: Readonly<Record<FamilyKind, Limit>> = {
  kv: { soft: 8, hard: 11 },
  log: { soft: 64, hard: 256 },
};
/** Of what was never merged, in bytes. */
export const BYTES: Limit = { soft: 512 * MIB, hard: 2048 * MIB };
/** The most commits that are on their way when another begins. */
export const COMMITS_AHEAD_MAX = 4;
/** The delay of a commit just below the hard limit. */
const DELAY_MS_MAX = 8;
/** How often a stopped commit looks again at least, and for how long. Between two looks no more counts than this: the process was stopped itself. */
const LOOK_MS = 2;
const LOOK_MS_MAX = 100;
const STOP_MS_MAX = 30_000;

/** See the module. */
export class BackPressure {
  readonly #context: BackPressureContext;
  readonly #runs: Readonly<Record<FamilyKind, Limit>>;
  readonly #bytes: Limit;
  readonly #released = new AbortController();
  /** By what views hold, which is never changed in place: a commit changes one of each. */
  readonly #loads = new WeakMap<FamilyFiles, LoadedFamily>();
  readonly #loadedFamilies = new WeakMap<ShardFiles, readonly LoadedFamily[]>();
  #resume: (() => void) | undefined;
  /** When the commit began to wait that is stopped now. */
  #stoppedAtMs: number | undefined;
  #stats: BackPressureStats = { load: 0, delays: 0, delayMs: 0, stops: 0, stopMs: 0, refusals: 0 };

  /** Begins without having delayed anything. */
  constructor(context: BackPressureContext) {
    const { runsSoft, runsHard, debtBytesSoft, debtBytesHard } = context.tuning;
    this.#context = context;
    const runs = ({ soft, hard }: Limit): Limit => ({ soft: runsSoft ?? soft, hard: runsHard ?? hard });
    this.#runs = { kv: runs(RUNS.kv), log: runs(RUNS.log) };
    this.#bytes = { soft: debtBytesSoft ?? BYTES.soft, hard: debtBytesHard ?? BYTES.hard };
  }

  /** What was waited for so far. */
  get stats(): BackPressureStats {
    const { clock } = this.#context;
    // Compaction goes on when nobody writes, and looks.
    const loaded = this.#context.view().shards.flatMap(({ files }) => this.#loadedIn(files));
    const highest = loaded.reduce((most, { load, room }) => Math.max(most, load, room <= 0 ? 1 : 0), 0);
    const stats = { ...this.#stats, load: Math.min(this.#stats.load, highest) };
    if (this.#stoppedAtMs === undefined) return stats;
    return { ...stats, stops: stats.stops + 1, stopMs: stats.stopMs + clock.monotonic() - this.#stoppedAtMs };
  }

  /** Returns the load of the places that `queue` writes to, if `ahead` commits come before it: nothing is to be waited for if it is 0. */
  loadOf(queue: BatchQueue, ahead = 0): number {
    return this.#look(queue, new WrittenPlaces(), ahead);
  }

  /**
   * Waits as long as the load of what `queue()` returns asks for. One call at a time.
   *
   * @throws {ClorthoError} `CLORTHO_UNAVAILABLE` if compaction did not catch up.
   */
  async wait(queue: () => BatchQueue): Promise<void> {
    const { clock } = this.#context;
    const begun = clock.monotonic();
    const waited = (): number => clock.monotonic() - begun;
    const written = new WrittenPlaces();
    let [isStopped, isDelayed] = [false, false];
    let stoppedMs = 0;
    try {
      for (let load = this.#look(queue(), written); load > 0; load = this.#look(queue(), written)) {
        if (load < 1) {
          if (isStopped || isDelayed) return;
          isDelayed = true;
          await clock.sleep(load * DELAY_MS_MAX, this.#released.signal);
          continue; // Who came meanwhile may write to a place that is behind by more.
        }
        isStopped = true;
        this.#stoppedAtMs = begun;
        if (stoppedMs >= STOP_MS_MAX) throw this.#refusal();
        const lookedMs = clock.monotonic();
        const changed = new Promise<void>((resolve) => {
          this.#resume = resolve;
        });
        await Promise.race([changed, clock.sleep(LOOK_MS, this.#released.signal)]);
        stoppedMs += Math.min(clock.monotonic() - lookedMs, LOOK_MS_MAX);
      }
    } catch (error) {
      if (!isClorthoError(error, 'CLORTHO_ABORTED')) throw error; // Released: nothing waits any more.
    } finally {
      this.#stoppedAtMs = undefined;
      const { delays, delayMs, stops, stopMs } = this.#stats;
      this.#stats = isStopped
        ? { ...this.#stats, stops: stops + 1, stopMs: stopMs + waited() }
        : { ...this.#stats, delays: delays + 1, delayMs: delayMs + waited() };
    }
  }

  /** Has a stopped commit look again at once: the view has changed. */
  wake(): void {
    this.#resume?.();
  }

  /** Ends all waiting, now and later: the store is being closed, and nobody compacts any more. */
  release(): void {
    this.#released.abort();
  }

  #refusal(): ClorthoError {
    this.#stats = { ...this.#stats, refusals: this.#stats.refusals + 1 };
    const facts = `load=${this.#stats.load.toFixed(2)} waitedMs=${STOP_MS_MAX}`;
    const lastError = this.#context.lastError() ?? 'none';
    return new ClorthoError(
      'CLORTHO_UNAVAILABLE',
      `compaction has fallen behind, back off: ${facts} lastError=${lastError}`,
    );
  }

  #look(queue: BatchQueue, written: WrittenPlaces, ahead = 0): number {
    const load = this.#released.signal.aborted
      ? 0
      : this.#loadIn(this.#context.view(), queue, written, ahead);
    if (ahead === 0 && load !== this.#stats.load) this.#stats = { ...this.#stats, load };
    return load;
  }

  /** Rows are looked at only if compaction is behind anywhere. */
  #loadIn({ map, shards }: StoreView, queue: BatchQueue, written: WrittenPlaces, ahead: number): number {
    let load = 0;
    for (const [position, { head, files }] of shards.entries()) {
      for (const { record, load: behind, room } of this.#loadedIn(files)) {
        const own = room <= ahead ? Math.max(1, behind) : behind;
        if (own <= load) continue;
        written.follow(map, queue);
        if (!written.has(position, record.number)) continue;
        const isFailing = this.#context.isFailing(head.shard, record.name);
        load = Math.max(load, isFailing ? Math.min(own, 0.99) : own);
      }
    }
    return load;
  }

  /** A family that is not known here is not written to from here either: the first such write looks again. */
  #loadedIn(files: ShardFiles): readonly LoadedFamily[] {
    let loaded = this.#loadedFamilies.get(files);
    if (loaded === undefined) {
      const found: LoadedFamily[] = [];
      for (const [number, tree] of files) {
        const record = this.#context.family(number);
        const family = record && this.#loadOfFiles(tree, record);
        if (family !== undefined && (family.load > 0 || family.room <= COMMITS_AHEAD_MAX)) found.push(family);
      }
      loaded = found;
      this.#loadedFamilies.set(files, loaded);
    }
    return loaded;
  }

  #loadOfFiles(tree: FamilyFiles, record: FamilyRecord): LoadedFamily {
    let family = this.#loads.get(tree);
    if (family === undefined) {
      const { tuning } = this.#context;
      const limit = this.#runs[record.kind];
      const { runs, bytes } = dueOf(tree.delta, record, tuning);
      const load = Math.max(0, loadOn(limit, runs), loadOn(this.#bytes, bytes));
      const room = record.kind === 'kv' ? roomOf(tree.delta, limit.hard, tuning) : Number.POSITIVE_INFINITY;
      family = { record, load, room };
      this.#loads.set(tree, family);
    }
    return family;
  }
}

function loadOn({ soft, hard }: Limit, value: number): number {
  return (value - soft) / Math.max(1, hard - soft);
}
