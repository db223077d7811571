/**
 * Lets a few pass in each turn of the event loop. To make a request, or to take in what it has brought, takes a third of a millisecond or more, and 64 are
 * asked for, or answered, at one moment: they would hold up all others, and the first of them would not leave before the last is made.
 *
 * Invariants:
 * - All pass, in order of arrival, and none waits for anything but turns.
 */
import { systemClock } from '@clortho/base';

/** So many pass in one turn. */
export const PASSES_PER_TURN = 4;

/** See the module. */
export class Turnstile {
  #passed = 0;
  readonly #waiting: (() => void)[] = [];

  /** Returns what to wait for before going on, if anything; that never fails. */
  pass(): Promise<void> | undefined {
    if (this.#passed >= PASSES_PER_TURN) return new Promise((resolve) => this.#waiting.push(resolve));
    if (this.#passed++ === 0) this.#awaitTurn();
    return undefined;
  }

  /** Not by the clock of a store, which may stand still while requests are made. */
  #awaitTurn(): void {
    const turn = (): void => {
      const next = this.#waiting.splice(0, PASSES_PER_TURN);
      this.#passed = next.length;
      if (next.length > 0) this.#awaitTurn();
      for (const pass of next) pass();
    };
    systemClock.sleep(0).then(turn, turn);
  }
}
