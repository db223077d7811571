/**
 * Callers who wait in order of arrival, and may give up.
 *
 * No `Set`: to find its first takes longer with each that has left it, and one that has lived long keeps what it once had until a full
 * collection.
 *
 * Invariants:
 * - Each step takes constant time.
 * - Who has left refers to nobody: one dead link in old space would take all later ones there, too.
 */

import { abortedError, addAbortListener, removeAbortListener } from './abort.ts';
import { type Blank, blankOf } from './blank.ts';

/** A caller in the line. */
class Link<T> {
  static #blank: Blank;
  readonly wish: T;
  readonly admit: () => void;
  before: Link<T> | undefined;
  behind: Link<T> | undefined;

  constructor(wish: T, admit: () => void) {
    if (!Link.#blank) Link.#blank = blankOf(Link, this);
    this.wish = wish;
    this.admit = admit;
  }
}

/** See the module. `T` says what a caller waits for. */
export class WaitingLine<T = undefined> {
  readonly #onGiveUp: (() => void) | undefined;
  #first: Link<T> | undefined;
  #last: Link<T> | undefined;
  #length = 0;

  /** Nobody waits yet. `onGiveUp`, which must not throw, is called whenever a caller has left by an abort. */
  constructor(onGiveUp?: () => void) {
    this.#onGiveUp = onGiveUp;
  }

  /** How many wait. */
  get length(): number {
    return this.#length;
  }

  /** What the first waits for; `undefined` if nobody does. */
  get next(): T | undefined {
    return this.#first?.wish;
  }

  /**
   * Resolves once the caller is admitted. `enter`, which must not throw, is called at that very moment.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` if `signal` aborts before.
   */
  wait(wish: T, signal?: AbortSignal, enter?: () => void): Promise<void> {
    if (signal?.aborted === true) return Promise.reject(abortedError(signal));
    return new Promise((resolve, reject) => {
      const onAbort = (): void => {
        this.#leave(link);
        reject(abortedError(signal));
        this.#onGiveUp?.();
      };
      const link = new Link(wish, () => {
        removeAbortListener(signal, onAbort);
        enter?.();
        resolve();
      });
      this.#join(link);
      addAbortListener(signal, onAbort);
    });
  }

  /** Lets the first go on, if anybody waits. */
  admit(): void {
    const link = this.#first;
    if (link === undefined) return;
    this.#leave(link);
    link.admit();
  }

  #join(link: Link<T>): void {
    link.before = this.#last;
    if (this.#last === undefined) this.#first = link;
    else this.#last.behind = link;
    this.#last = link;
    this.#length += 1;
  }

  #leave(link: Link<T>): void {
    const { before, behind } = link;
    if (before === undefined) this.#first = behind;
    else before.behind = behind;
    if (behind === undefined) this.#last = before;
    else behind.before = before;
    link.before = undefined;
    link.behind = undefined;
    this.#length -= 1;
  }
}
