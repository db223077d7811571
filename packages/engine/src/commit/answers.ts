/**
 * Telling callers that their batches are committed, a few in each turn of the event loop.
 *
 *     committed group   [ a b c d e f ]
 *     turns                 a b │ c d │ e f │        each goes on with its next batch at once, as a rule: that takes time, too
 *
 * Invariants:
 * - Callers are told in the order of their commits.
 */
import type { Clock } from '@clortho/base';
import type { WriteResult } from '../api.ts';
import { callsOf } from './pending.ts';

/** Who waits for a batch. */
export interface Caller {
  readonly batch: { readonly bytes: number; readonly calls: number };
  readonly resolve: (result: WriteResult) => void;
}

/** The callers whose batches come to this may go on in one turn. */
const BYTES_PER_TURN = 100 * 1024;

/** A commit, and who is to be told of it. */
interface Commit {
  readonly callers: readonly Caller[];
  readonly result: WriteResult;
}

/** See the module. */
export class Answers {
  readonly #clock: Clock;
  /** Oldest first. */
  readonly #commits: Commit[] = [];
  /** How many callers of the oldest were told. */
  #told = 0;
  #giving: Promise<void> | undefined;

  /** Nobody waits yet. */
  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Tells the callers of a commit, of whom there are some; the first of them at once, if nobody waits. */
  give(callers: readonly Caller[], result: WriteResult): void {
    this.#commits.push({ callers, result });
    // One alone has nobody to make room for.
    if (this.#commits.length === 1 && callsOf(callers) === 1) this.giveAll();
    else this.#giving ??= this.#giveInTurns();
  }

  /** Tells all who still wait, at once. */
  giveAll(): void {
    this.#giveSome(Number.POSITIVE_INFINITY);
  }

  /** Resolves when all were told and have gone on. Returns whether there was anybody who had not. Never rejects. */
  async given(): Promise<boolean> {
    if (this.#giving === undefined) return false;
    await this.#giving;
    return true;
  }

  async #giveInTurns(): Promise<void> {
    do {
      this.#giveSome(BYTES_PER_TURN);
      await this.#clock.sleep(0);
    } while (this.#commits.length > 0);
    this.#giving = undefined;
  }

  /** Tells the next callers, until their batches come to `most` bytes. */
  #giveSome(most: number): void {
    for (let bytes = 0; bytes < most && this.#commits.length > 0;) {
      const { callers, result } = this.#commits[0] as Commit;
      const caller = callers[this.#told] as Caller;
      this.#told += 1;
      if (this.#told === callers.length) {
        this.#commits.shift();
        this.#told = 0;
      }
      bytes += caller.batch.bytes;
      caller.resolve(result);
    }
  }
}
