/**
 * Gets that are made together wait for memory together.
 *
 *     one by one   get: slot ···· row ···· copy │ get: slot ···· row ···· copy │ …        ···· the processor waits
 *     a wave       get get get … │ all slots ···· │ all rows ···· │ copy copy copy …
 *
 * A get that joins a wave is made a few microtasks later, when the other callers that were ready have made theirs. Those that read the family and the time of the first
 * are answered in one loop where their hashes lead to their rows; any other by itself, in its own asynchronous context.
 *
 * To join costs a promise more, so gets do only as long as waves have many keys whose rows are found; now and then some try whether they would again.
 *
 * Invariants:
 * - A get of a wave comes to what an ordinary one would that is made later, with copies of its key and options.
 * - No more than {@link WAVES_MAX} waves wait, and the clock is looked at before each.
 */
import { type Hash64, Rounds } from '@clortho/base';
import type { OwnBytes, ReadOptions } from '../api.ts';
import { NO_OPTIONS } from '../input/known-options.ts';
import type { PointReads } from './point-reads.ts';
import { PREFETCHED_MAX } from './prefetched-rows.ts';
import { NOT_RESIDENT, type Peeked } from './run-lookup.ts';
import type { Turns } from './turns.ts';
import { KEY_BYTES_MAX, WaveKeys } from './wave-keys.ts';

/** What a get comes to: at once, if memory can answer. */
export type Got = OwnBytes | undefined | Promise<OwnBytes | undefined>;

/** The gets of a wave by their places; one at least. */
export interface WaveGets {
  readonly keys: WaveKeys;
  readonly options: readonly ReadOptions[];
  /** All are NOT_RESIDENT at first. */
  readonly values: Peeked[];
}

/** Who makes gets. Keys and hashes are views, until a call returns. */
export interface Getter {
  /** Fills in the values that it has at once, right after their rows were prefetched. Never throws, and calls no filter or merge operator. */
  peekAll(gets: WaveGets): void;
  /** Makes one that is left. */
  get(key: Uint8Array, options: ReadOptions, hash: Hash64): Got;
}

/** A get that joins takes one of the credit, a row that is prefetched brings two, and a wave takes so many. */
const WAVE_COST = 8;
const CREDIT_MAX = 2048;
/** After so many gets without credit, a wave is tried. */
const PATIENCE = 2048;
const WAVES_MAX = 32;
const SPARE_WAVES_MAX = 8;

/** See the module. */
export class GetWaves {
  readonly #points: Pick<PointReads, 'prefetch'>;
  readonly #turns: Pick<Turns, 'look'>;
  readonly #getter: Getter;
  /** Oldest first. */
  readonly #waiting: Wave[] = [];
  /** The last of them, which takes further gets while it has room. */
  #last: Wave | undefined;
  readonly #spare: Wave[] = [];
  readonly #rounds = new Rounds(
    () => this.#waiting.length > 0,
    () => this.#release(),
  );
  /** How many more gets may join; below zero, how many did not. */
  #credit = 0;

  /** No get joins at first. */
  constructor(points: Pick<PointReads, 'prefetch'>, turns: Pick<Turns, 'look'>, getter: Getter) {
    this.#points = points;
    this.#turns = turns;
    this.#getter = getter;
  }

  /** Counts a get, and tells whether it is to {@link GetWaves.join}. */
  wants(key: Uint8Array): boolean {
    if (key.length > KEY_BYTES_MAX || this.#waiting.length >= WAVES_MAX) return false;
    this.#credit = this.#credit > -PATIENCE ? this.#credit - 1 : PREFETCHED_MAX;
    return this.#credit >= 0;
  }

  /** Returns what a get comes to in the next wave. The key is copied; the options must not change any more. */
  join(key: Uint8Array, options: ReadOptions): Promise<OwnBytes | undefined> {
    const last = this.#last;
    return (last === undefined || last.keys.count === PREFETCHED_MAX ? this.#begin() : last).add(
      key,
      options,
    );
  }

  /** Resolves when all gets that have joined were made. */
  rest(): Promise<void> {
    return this.#rounds.rest();
  }

  #begin(): Wave {
    const wave = this.#spare.pop() ?? new Wave(this.#getter);
    wave.open();
    this.#waiting.push(wave);
    this.#last = wave;
    this.#rounds.wake();
    return wave;
  }

  async #release(): Promise<void> {
    const turn = this.#turns.look();
    if (turn !== undefined) await turn;
    const wave = this.#waiting.shift() as Wave;
    if (wave === this.#last) this.#last = undefined;
    const earned = 2 * this.#points.prefetch(wave.keys.hash(), wave.keys.count) - WAVE_COST;
    this.#credit = Math.min(CREDIT_MAX, Math.max(0, this.#credit) + earned);
    await wave.release();
    wave.clear();
    if (this.#spare.length < SPARE_WAVES_MAX) this.#spare.push(wave);
  }
}

/** Gets that wait for one promise. Its reactions run in the order in which they were added, so one function serves all of them. */
class Wave implements WaveGets {
  readonly keys = new WaveKeys();
  readonly options: ReadOptions[] = Array.from({ length: PREFETCHED_MAX }, () => NO_OPTIONS);
  values: Peeked[] = this.keys.unanswered();
  readonly #getter: Getter;
  #next = 0;
  #released: Promise<void> = Promise.resolve();
  #resolve: () => void = () => undefined;

  constructor(getter: Getter) {
    this.#getter = getter;
  }

  open(): void {
    this.#released = new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  add(key: Uint8Array, options: ReadOptions): Promise<OwnBytes | undefined> {
    const place = this.keys.add(key);
    if (options !== NO_OPTIONS) this.options[place] = options;
    return this.#released.then(this.#getNext);
  }

  /** Whoever awaits the result goes on when all gets were made. */
  release(): Promise<void> {
    this.values = this.keys.unanswered();
    this.#getter.peekAll(this);
    this.#resolve();
    return this.#released;
  }

  /** Lets go of values, and of options: their signals may hold anything. */
  clear(): void {
    const { keys, options } = this;
    for (let place = 0; place < keys.count; place += 1)
      if (options[place] !== NO_OPTIONS) options[place] = NO_OPTIONS;
    keys.count = 0;
    this.#next = 0;
    this.values = keys.unanswered();
  }

  readonly #getNext = (): Got => {
    const place = this.#next++;
    const value = this.values[place];
    if (value !== NOT_RESIDENT) return value;
    const { keys, options } = this;
    return this.#getter.get(keys.keyAt(place), options[place] as ReadOptions, keys.hashes.at(place));
  };
}
