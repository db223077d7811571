/**
 * A bounded amount that is given out in order of arrival.
 *
 * Invariants:
 * - What is in use stays within the limit; only an amount above the whole limit gets more, once nothing else is in use.
 * - Nobody is overtaken: a small amount waits behind a large one. Who was aborted while waiting holds up no one.
 */
import { throwIfAborted } from './abort.ts';
import { WaitingLine } from './waiting-line.ts';

/** See the module. */
export interface Budget {
  /** What is in use. */
  readonly used: number;
  /** How many wait. */
  readonly waiting: number;
  /**
   * Takes `amount`: at once, and then returns `undefined`, or after all that came before. `enter` is called in the turn in
   * which it is taken, in order of arrival, whatever is called in that turn, too; it must not throw.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` if `signal` has aborted, or rejects with it if it aborts before.
   */
  take(amount: number, signal?: AbortSignal, enter?: () => void): Promise<void> | undefined;
  /** Takes `amount` if that needs no wait, and tells whether it has. */
  tryTake(amount: number): boolean;
  /** Gives back what was taken, whole or in parts. */
  give(amount: number): void;
}

/** Returns a budget of which nothing is in use. */
export function budget(limit: number): Budget {
  let used = 0;
  let isAdmitting = false;
  const hasRoom = (amount: number): boolean => used === 0 || used + amount <= limit;
  const admit = (): void => {
    if (isAdmitting) return; // Who gives back on entering makes room for the next round of this loop.
    isAdmitting = true;
    for (let amount = line.next; amount !== undefined && hasRoom(amount); amount = line.next) {
      used += amount;
      line.admit();
    }
    isAdmitting = false;
  };
  const line = new WaitingLine<number>(admit);
  const tryTake = (amount: number): boolean => {
    if (line.length > 0 || !hasRoom(amount)) return false;
    used += amount;
    return true;
  };
  return {
    get used() {
      return used;
    },
    get waiting() {
      return line.length;
    },
    take(amount, signal, enter) {
      throwIfAborted(signal);
      if (!tryTake(amount)) return line.wait(amount, signal, enter);
      enter?.();
      return undefined;
    },
    tryTake,
    give(amount) {
      used -= amount;
      admit();
    },
  };
}
