/** Stores in memory, in the states that scans find them in. */
import { type Random, randomBelow, systemClock } from '@clortho/base';
import { type OpenOptions, type Operation, open, type ScanOptions, type Store } from '@clortho/engine';
import { keyOf, valueOf } from '../workload/rows.ts';

const BATCH_ROWS = 10_000;
/** Runs of delta, as a store has them that is written to, and the part of all rows that each overwrites. */
const RUNS = 5;
const RUN_FRACTION = 1 / 60;
const VERSIONS = 10;
const HOUR_MS = 3_600_000;
/** So many keys are written by every commit. */
export const HOT_KEYS = 100;

/** A store, and the time at which it is read. */
export interface Scene {
  readonly store: Store;
  readonly asOf?: number;
}

/** Makes stores that have or had a number of rows. Nothing is merged in them unless it is asked for. */
export class Stores {
  readonly #random: Random;
  readonly #rows: number;

  constructor(random: Random, rows: number) {
    this.#random = random;
    this.#rows = rows;
  }

  /** All rows are in Current. */
  async merged(options: OpenOptions = {}, url = 'memory:'): Promise<Scene> {
    const store = await open(url, { compaction: 'manual', ...options });
    await this.#writeAll(store);
    await store.compact();
    return { store };
  }

  /** … and live for an hour. */
  living(options: OpenOptions = {}): Promise<Scene> {
    return this.merged({ families: { default: { ttlMs: HOUR_MS } }, ...options });
  }

  /** Some were overwritten since; with `last`, that was done afterwards. */
  async written(last?: Operation): Promise<Scene> {
    const { store } = await this.merged();
    const length = Math.ceil(RUN_FRACTION * this.#rows);
    for (let run = 0; run < RUNS; run += 1)
      await store.write(Array.from({ length }, () => this.#put(randomBelow(this.#random, this.#rows))));
    if (last !== undefined) await store.write([last]);
    return { store };
  }

  /** Every row has ten versions, and the fifth is read. */
  async versioned(): Promise<Scene> {
    const store = await open('memory:', { compaction: 'manual', cacheBytes: 2 ** 30 });
    const times: number[] = [];
    while (times.length < VERSIONS) times.push(await this.#writeAll(store));
    await store.compact();
    return { store, asOf: times[VERSIONS / 2 - 1] as number };
  }

  /**
   * The first keys were written by every commit, until there were as many versions as rows; all of those are in delta. So for `other`. How many runs merges leave
   * is chance, seven to ten, and a scan pays for each: the store that has fewer gets a commit for each that it lacks.
   */
  async hot(type: 'put' | 'merge', other: Stores): Promise<Scene[]> {
    const both = [this, other];
    const writers: Store[] = [];
    for (const stores of both) writers.push(await open(await stores.#heat(type), { compaction: 'manual' }));
    const runs = await Promise.all(writers.map(runsOf));
    const scenes: Scene[] = [];
    for (const [at, stores] of both.entries()) {
      const writer = writers[at] as Store;
      for (let run = runs[at] as number; run < Math.max(...runs); run += 1)
        await writer.write(stores.#hotBatch(type, run));
      await writer.close();
      scenes.push({ store: await open(stores.#hotUrl(type), { readOnly: true }) });
    }
    return scenes;
  }

  /** All were overwritten since, in one run. */
  async overwritten(): Promise<Scene> {
    const { store } = await this.merged();
    await store.write(Array.from({ length: this.#rows }, (_, row) => this.#put(row)));
    return { store };
  }

  /** All are deleted by one range delete, and one more lies behind them. */
  async rangeDeleted(): Promise<Scene> {
    const { store } = await this.merged();
    await store.write([
      { type: 'deleteRange', start: keyOf(0), end: keyOf(this.#rows) },
      this.#put(this.#rows),
    ]);
    return { store };
  }

  /** … one by one. */
  async deleted(): Promise<Scene> {
    const { store } = await this.merged();
    const dels = Array.from(
      { length: this.#rows },
      (_, row): Operation => ({ type: 'del', key: keyOf(row) }),
    );
    await store.write([...dels, this.#put(this.#rows)]);
    return { store };
  }

  /** All have expired, and one more lies behind them. */
  async expired(): Promise<Scene> {
    let ahead = 0;
    const { store } = await this.living({ clock: { ...systemClock, now: () => systemClock.now() + ahead } });
    ahead = 2000 * HOUR_MS;
    await store.write([this.#put(this.#rows)]);
    return { store };
  }

  /** Makes a store with hot keys, and returns its URL. */
  async #heat(type: 'put' | 'merge'): Promise<string> {
    const url = this.#hotUrl(type);
    const writer = await open(url, {
      tuning: { baseBytes: 2 ** 40 },
      families: { default: { merge: 'max' } },
    });
    await this.#writeAll(writer);
    await writer.compact();
    for (let commit = 0; commit < this.#rows / HOT_KEYS; commit += 1)
      await writer.write(this.#hotBatch(type, commit));
    await writer.close();
    return url;
  }

  #hotUrl(type: string): string {
    return `memory:hot-${type}-${this.#rows}`;
  }

  #hotBatch(type: 'put' | 'merge', commit: number): Operation[] {
    const value = keyOf(commit).subarray(-4);
    const hot = Array.from({ length: HOT_KEYS }, (_, row): Operation => ({ type, key: keyOf(row), value }));
    return [...hot, this.#put(this.#rows - 1)];
  }

  #put(row: number): Operation {
    return { type: 'put', key: keyOf(row), value: valueOf(this.#random) };
  }

  /** Puts every row, and returns the time of the last commit. */
  async #writeAll(store: Store): Promise<number> {
    let timestamp = 0;
    for (let from = 0; from < this.#rows; from += BATCH_ROWS) {
      const length = Math.min(BATCH_ROWS, this.#rows - from);
      ({ timestamp } = await store.write(Array.from({ length }, (_, at) => this.#put(from + at))));
    }
    return timestamp;
  }
}

/** Returns how many runs the delta of a store has. */
export async function runsOf(store: Store): Promise<number> {
  return (await store.stats()).shards[0]?.families[0]?.delta.runs ?? 0;
}

/** Scans, and throws unless there are so many rows. */
export async function scanExactly({ store, asOf }: Scene, options: ScanOptions, rows: number): Promise<void> {
  let found = 0;
  for await (const _ of store.scan(asOf === undefined ? options : { ...options, asOf })) found += 1;
  if (found !== rows)
    throw new Error(`a scan has other rows than were written: found=${found} expected=${rows}`);
}
