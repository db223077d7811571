/**
 * Gets that are made together wait for memory together.
 *
 *     one by one   get: slot ···· row ···· copy │ get: slot ···· row ···· copy │ …        ···· the processor waits
 *     a wave       get get get … │ all slots ···· │ all rows ···· │ copy copy copy …
 *
 * A get that joins a wave is made a few microtasks later, when the other callers that were ready have made theirs, and in its own asynchronous context.
 * That costs a promise more, so gets join only as long as waves have many keys whose rows are found; now and then some try whether they would again.
 *
 * Invariants:
 * - A get of a wave is an ordinary one that is made later, with copies of its key and options: the wave decides nothing about its answer.
 * - No more than {@link WAVES_MAX} waves wait, and the clock is looked at before each.
 */
import { type Hash64, Rounds } from '@clortho/base';
import type { OwnBytes, ReadOptions } from '../api.ts';
import { KeyHashes } from './key-hashes.ts';
import { type PointReads, PREFETCHED_MAX } from './point-reads.ts';
import type { Turns } from './turns.ts';

/** What a get comes to: at once, if memory can answer. */
export type Got = OwnBytes | undefined | Promise<OwnBytes | undefined>;

/** Makes a get. Key and hash are views, until it returns. */
export type Get = (key: Uint8Array, options: ReadOptions, hash: Hash64) => Got;

/** The hash index has no longer keys. */
const KEY_BYTES_MAX = 256;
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
  readonly #get: Get;
  /** Oldest first; the last one takes further gets while it has room. */
  readonly #waiting: Wave[] = [];
  readonly #spare: Wave[] = [];
  readonly #rounds = new Rounds(
    () => this.#waiting.length > 0,
    () => this.#release(),
  );
  /** How many more gets may join; below zero, how many did not. */
  #credit = 0;

  /** No get joins at first. */
  constructor(points: Pick<PointReads, 'prefetch'>, turns: Pick<Turns, 'look'>, get: Get) {
    this.#points = points;
    this.#turns = turns;
    this.#get = get;
  }

  /** Counts a get, and tells whether it is to {@link GetWaves.join}. */
  wants(key: Uint8Array): boolean {
    if (key.length > KEY_BYTES_MAX || this.#waiting.length >= WAVES_MAX) return false;
    this.#credit = this.#credit > -PATIENCE ? this.#credit - 1 : PREFETCHED_MAX;
    return this.#credit >= 0;
  }

  /** Returns what a get comes to in the next wave. The key is copied; the options must not change any more. */
  join(key: Uint8Array, options: ReadOptions): Promise<OwnBytes | undefined> {
    const last = this.#waiting.at(-1);
    return (last === undefined || last.count === PREFETCHED_MAX ? this.#begin() : last).add(key, options);
  }

  /** Resolves when all gets that have joined were made. */
  rest(): Promise<void> {
    return this.#rounds.rest();
  }

  #begin(): Wave {
    const wave = this.#spare.pop() ?? new Wave(this.#get);
    wave.open();
    this.#waiting.push(wave);
    this.#rounds.wake();
    return wave;
  }

  async #release(): Promise<void> {
    const turn = this.#turns.look();
    if (turn !== undefined) await turn;
    const wave = this.#waiting.shift() as Wave;
    const earned = 2 * this.#points.prefetch(wave.hashes, 0, wave.count) - WAVE_COST;
    this.#credit = Math.min(CREDIT_MAX, Math.max(0, this.#credit) + earned);
    await wave.release();
    if (this.#spare.length < SPARE_WAVES_MAX) this.#spare.push(wave);
  }
}

/** Gets that wait for one promise. Its reactions run in the order in which they were added, so one function serves all of them. */
class Wave {
  readonly hashes = new KeyHashes(PREFETCHED_MAX);
  count = 0;
  readonly #get: Get;
  readonly #memory = new ArrayBuffer(PREFETCHED_MAX * KEY_BYTES_MAX);
  /** Views of the memory, which serve again for keys of their lengths. */
  readonly #keys: Uint8Array[] = [];
  readonly #options: (ReadOptions | undefined)[] = [];
  #next = 0;
  #released: Promise<void> = Promise.resolve();
  #resolve: () => void = () => undefined;

  constructor(get: Get) {
    this.#get = get;
  }

  open(): void {
    this.count = 0;
    this.#next = 0;
    this.#released = new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  add(key: Uint8Array, options: ReadOptions): Promise<OwnBytes | undefined> {
    const place = this.count++;
    let own = this.#keys[place];
    if (own?.length !== key.length)
      own = this.#keys[place] = new Uint8Array(this.#memory, place * KEY_BYTES_MAX, key.length);
    own.set(key);
    this.hashes.set(place, key);
    this.#options[place] = options;
    return this.#released.then(this.#getNext);
  }

  /** Whoever awaits the result goes on when all gets were made. */
  release(): Promise<void> {
    this.#resolve();
    return this.#released;
  }

  readonly #getNext = (): Got => {
    const place = this.#next++;
    const options = this.#options[place] as ReadOptions;
    this.#options[place] = undefined; // Its signal may hold anything.
    return this.#get(this.#keys[place] as Uint8Array, options, this.hashes.at(place));
  };
}
