/**
 * Work that serves all who asked before it began: one round is under way, and whoever comes meanwhile shares the next.
 *
 *     callers   a      b  c   ✕c   d
 *     rounds    ├──── a ──────────────┼──── b d ────┤
 *
 * Invariants:
 * - Rounds are one at a time, and a caller's begins after it has asked.
 * - Nothing is left of a caller who gives up before that, however long the round before takes.
 */
import { abortedError, addAbortListener, removeAbortListener } from '@clortho/base';
import { type AsyncContext, callersContext } from './async-context.ts';

interface Caller<Wish, T> {
  readonly wish: Wish;
  readonly context: AsyncContext;
  readonly answer: (outcome: Promise<T>) => void;
}

/** See the module. */
export class SharedRounds<T, Wish = undefined> {
  readonly #work: (wishes: readonly Wish[]) => Promise<T>;
  readonly #pause: (() => Promise<void> | undefined) | undefined;
  #waiting = new Set<Caller<Wish, T>>();
  #isRunning = false;

  /** Creates rounds at rest; `work` must not throw at once. Before a round, what `pause` returns is waited for, once. */
  constructor(work: (wishes: readonly Wish[]) => Promise<T>, pause?: () => Promise<void> | undefined) {
    this.#work = work;
    this.#pause = pause;
  }

  /** Whether no round is under way: then nobody waits. */
  get isAtRest(): boolean {
    return !this.#isRunning;
  }

  /**
   * Returns what the next round comes to.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` as soon as `signal` aborts: a round that has begun goes on. What the round throws.
   */
  ask(wish: Wish, signal?: AbortSignal): Promise<T> {
    if (signal?.aborted === true) return Promise.reject(abortedError(signal));
    return new Promise((resolve, reject) => {
      const onAbort = (): void => {
        this.#waiting.delete(caller);
        reject(abortedError(signal));
      };
      const answer = (outcome: Promise<T>): void => {
        removeAbortListener(signal, onAbort);
        outcome.then(resolve, reject);
      };
      const caller = { wish, context: callersContext(), answer };
      this.#waiting.add(caller);
      addAbortListener(signal, onAbort);
      if (!this.#isRunning) this.#begin();
    });
  }

  #begin(): void {
    this.#isRunning = this.#waiting.size > 0;
    if (!this.#isRunning) return;
    const pause = this.#pause?.();
    const run = (): void => this.#run();
    if (pause === undefined) run();
    else pause.then(run, run);
  }

  #run(): void {
    const callers = [...this.#waiting];
    this.#waiting = new Set();
    const [first] = callers;
    this.#isRunning = first !== undefined;
    if (first === undefined) return;
    const outcome = first.context.runInAsyncScope(() => this.#work(callers.map(({ wish }) => wish)));
    const end = (): void => {
      for (const { answer } of callers) answer(outcome);
      this.#begin();
    };
    outcome.then(end, end);
  }
}
