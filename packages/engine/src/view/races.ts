/**
 * Changes of heads that another process has come before: how often they are tried again, how soon, and how they get their turn.
 *
 *     give way ──► attempt ──► won ──► withdraw
 *        ▲            │ lost
 *     refresh ◄── back off ◄── ask others to give way, once that has gone on for a while        right-of-way.ts
 *
 * Invariant: a change that has asked gives no way, so no two wait for each other.
 */
import { ClorthoError, randomFraction } from '@clortho/base';
import { type ManifestContext, mintToken } from '@clortho/manifest';
import { RightOfWay } from './right-of-way.ts';

/** What an attempt returns if another change came first. */
export const LOST: unique symbol = Symbol('lost');
/** The first races are run again at once. */
export const RACES_AT_ONCE = 3;
/** So many are lost in a row before the caller is told. */
const RACES_MAX = 100;
/** Short, for others may be standing still meanwhile; longer where half of the races show that they do not. */
const DELAY_MS_MAX = 64;
const LATE_DELAY_MS_MAX = 400;
/** A change that has lost for so long asks, and sees as often that it is still on the list. */
const STARVING_MS = 500;
/** One that was struck off so often takes longer than others wait, and would stop them in vain. */
const LISTINGS_MAX = 4;

/** A change that may take several attempts. */
export interface Change<T> {
  /** What it is, for messages. */
  readonly name: string;
  /** The numbers of the shards that the next attempt will swap. */
  readonly shards: () => Iterable<number>;
  /** Tries it on the newest known view, after so many lost races. */
  readonly attempt: (lost: number) => Promise<T | typeof LOST>;
}

/** What a handle has had to do with the changes of other processes. */
export interface RaceStats {
  /** Attempts that another process came before. */
  readonly lost: number;
  /** Changes that lost so often that they asked the others to give way. */
  readonly starved: number;
  /** How long changes have waited for starving ones of other processes, added up. */
  readonly gaveWayMs: number;
}

/** See the module. */
export class Races {
  readonly #context: ManifestContext;
  readonly #refresh: () => Promise<unknown>;
  readonly #way: RightOfWay;
  readonly #stats = { lost: 0, starved: 0, gaveWayMs: 0 };

  /** `refresh` makes the known view the newest. */
  constructor(context: ManifestContext, refresh: () => Promise<unknown>) {
    this.#context = context;
    this.#refresh = refresh;
    this.#way = new RightOfWay(context);
  }

  /** Since it was created; a copy. */
  get stats(): RaceStats {
    return { ...this.#stats };
  }

  /**
   * Returns what the first attempt that is not lost comes to. Not for who has the turn of a shard: it may wait for seconds.
   *
   * @throws {ClorthoError} `CLORTHO_UNAVAILABLE` if all are lost: who has set a condition would take a conflict for its answer. What an attempt
   *   or a refresh throws.
   */
  async run<T>(change: Change<T>): Promise<T> {
    const { clock, random } = this.#context;
    let token: string | undefined;
    let listings = 0;
    let askMs = clock.monotonic() + STARVING_MS;
    try {
      for (let lost = 0; ; lost += 1) {
        const waiting = token === undefined ? this.#way.give(change.shards) : undefined;
        if (waiting !== undefined) {
          const waitedMs = await waiting;
          this.#stats.gaveWayMs += waitedMs;
        }
        const outcome = await change.attempt(lost);
        if (outcome !== LOST) {
          this.#way.noteChange();
          return outcome;
        }
        this.#stats.lost += 1;
        if (lost >= RACES_MAX)
          throw new ClorthoError(
            'CLORTHO_UNAVAILABLE',
            `${change.name} lost all its races: races=${RACES_MAX}`,
          );
        if (lost >= RACES_AT_ONCE && listings < LISTINGS_MAX && clock.monotonic() >= askMs) {
          if (token === undefined) this.#stats.starved += 1;
          token ??= mintToken(random);
          if (await this.#way.ask({ token, shards: [...change.shards()] })) listings += 1;
          askMs = clock.monotonic() + STARVING_MS;
        }
        if (lost >= RACES_AT_ONCE) await clock.sleep(randomFraction(random) * delayMsAfter(lost));
        await this.#refresh();
      }
    } finally {
      if (token !== undefined) await this.#way.withdraw(token);
    }
  }

  /** Leaves no change of this process on the list of those that starve: nobody waits for them any more. */
  close(): Promise<void> {
    return this.#way.close();
  }
}

function delayMsAfter(lost: number): number {
  return Math.min(2 ** lost, lost < RACES_MAX / 2 ? DELAY_MS_MAX : LATE_DELAY_MS_MAX);
}
