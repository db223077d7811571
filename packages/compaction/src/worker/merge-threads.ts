/**
 * The threads of a pool, by Piscina, and the merges that wait for one.
 *
 * Piscina and this package start threads from files of their own. A bundle has none of them: no thread comes up there.
 *
 * Invariants:
 * - A task that was taken is answered: by its thread, or by a rejection. Whoever waits behind a thread that died is not forgotten, as long as
 *   `onDeath` ends these threads where they are stuck.
 */
import { existsSync } from 'node:fs';
import { checkDescriptors, isError, systemClock, THREAD_CODE_MIB } from '@clortho/base';
import type { Piscina, TaskQueue } from 'piscina';
import type { WorkerOutcome, WorkerTask } from './wire.ts';

/** A thread ends after so long without a merge. */
export const IDLE_MS = 30_000;
/** The heap of a thread, unless another is asked for. */
export const HEAP_MIB = 512;

/** A thread that still loads is waited for so long before it is ended, and looked at so often. */
const LOAD_MS_MAX = 2000;
const LOOK_MS = 5;

type Task = Parameters<TaskQueue['push']>[0];

/** Where merges are sent. */
export interface Threads {
  /** Tells whether a thread is there that merges need not wait for. */
  readonly isReady: boolean;
  /**
   * Has a thread carry out a task, once one has room. Rejects only if the thread dies, or cannot be made.
   *
   * @throws {NoThreads} if none has ever come up.
   */
  run(task: WorkerTask): Promise<WorkerOutcome>;
  /** Starts a thread, unless one is there or on its way. Rejects as {@link run} does. */
  summon(): Promise<void>;
  /** Ends the threads; what waits is rejected. */
  end(): Promise<void>;
}

/** No thread has come up: the merge was not begun. */
export class NoThreads extends Error {
  constructor(cause: unknown) {
    super(`no worker thread could be started: ${isError(cause) ? cause.message : String(cause)}`, {
      cause,
    });
  }
}

/** Merges that wait for a thread. */
class Waiting implements TaskQueue {
  readonly #tasks: Task[] = [];

  get size(): number {
    return this.#tasks.length;
  }

  push(task: Task): void {
    this.#tasks.push(task);
  }

  shift(): Task | null {
    return this.#tasks.shift() ?? null;
  }

  unshift(task: Task): void {
    this.#tasks.unshift(task);
  }

  remove(task: Task): void {
    const at = this.#tasks.indexOf(task);
    if (at >= 0) this.#tasks.splice(at, 1);
  }

  /** Takes out what came last. */
  takeBack(): void {
    this.#tasks.pop();
  }
}

/** See the module. */
export class MergeThreads implements Threads {
  readonly #pool: Piscina<WorkerTask | undefined, WorkerOutcome>;
  readonly #waiting: Waiting;
  readonly #onDeath: () => void;
  /** The threads that have come up, but for those that had ended when another one did. */
  #up: readonly { readonly destroyed: boolean }[] = [];
  /** Why the first one did not. */
  #failure: unknown;

  /**
   * Loads Piscina when it is first needed: most processes that import this package never compact. `onDeath` hears of threads that die.
   *
   * @throws {NoThreads} if there is no file for them.
   */
  static async start(
    threads: number,
    mergesPerThread: number,
    heapMiB: number,
    onDeath: () => void,
  ): Promise<MergeThreads> {
    const { Pool, filename } = await load().catch((error: unknown) => {
      throw new NoThreads(error);
    });
    const waiting = new Waiting();
    const pool = new Pool<WorkerTask | undefined, WorkerOutcome>({
      taskQueue: waiting,
      filename,
      name: 'mergeInWorker',
      minThreads: 0,
      maxThreads: threads,
      concurrentTasksPerWorker: mergesPerThread,
      // Else one that finds no room goes behind all others, again and again.
      stricterFIFO: true,
      idleTimeout: IDLE_MS,
      resourceLimits: { maxOldGenerationSizeMb: heapMiB, codeRangeSizeMb: THREAD_CODE_MIB },
      // An idle worker must hear its MessagePort.
      atomics: 'disabled',
    });
    return new MergeThreads(pool, waiting, onDeath);
  }

  private constructor(
    pool: Piscina<WorkerTask | undefined, WorkerOutcome>,
    waiting: Waiting,
    onDeath: () => void,
  ) {
    this.#pool = pool;
    this.#waiting = waiting;
    this.#onDeath = onDeath;
    // Said of a thread that is ready for merges.
    pool.on('workerCreate', (thread) => {
      this.#up = [...this.#up.filter(({ destroyed }) => !destroyed), thread];
    });
    // Nothing else is said of one that exits before it has a merge. It is still counted, and its error, if it has one, comes next.
    pool.on('workerDestroy', () =>
      queueMicrotask(() => {
        if (!this.isStuck) return;
        this.#failure ??= 'it exited while it loaded';
        onDeath();
      }),
    );
    // Without a listener, it would end the process.
    pool.on('error', (error) => {
      this.#failure ??= error;
      onDeath();
    });
  }

  get isReady(): boolean {
    return this.#up.some(({ destroyed }) => !destroyed);
  }

  /** Tells whether the last thread died while merges wait: none is started for them. */
  get isStuck(): boolean {
    return this.#pool.threads.length === 0 && this.#waiting.size > 0;
  }

  run(task: WorkerTask): Promise<WorkerOutcome> {
    return this.#send(task);
  }

  async summon(): Promise<void> {
    if (this.#pool.threads.length === 0) await this.#send(undefined);
  }

  async #send(task: WorkerTask | undefined): Promise<WorkerOutcome> {
    let outcome: Promise<WorkerOutcome>;
    try {
      // Piscina takes the type of the list from the last overload of `postMessage`, which has options in its place.
      outcome = this.#pool.run(task, { transferList: (task === undefined ? [] : [task.port]) as never });
    } catch (error) {
      // No thread could be made. Piscina leaves the task where nobody would hear what becomes of it.
      this.#waiting.takeBack();
      this.#failure ??= error;
      throw this.#reasonOf(error);
    }
    // Also of a merge that was given up: others may wait behind it.
    outcome.catch(this.#onDeath);
    return outcome.catch((error: unknown) => {
      throw this.#reasonOf(error);
    });
  }

  #reasonOf(error: unknown): unknown {
    return this.#up.length > 0 || this.#failure === undefined ? error : new NoThreads(this.#failure);
  }

  async end(): Promise<void> {
    const isLoading = (): boolean =>
      this.#pool.threads.length > this.#up.filter(({ destroyed }) => !destroyed).length;
    // The files of the modules that it is reading would stay open for as long as the process lives.
    for (let waited = 0; waited < LOAD_MS_MAX && isLoading(); waited += LOOK_MS)
      await systemClock.sleep(LOOK_MS);
    await this.#pool.destroy();
  }
}

async function load(): Promise<{ readonly Pool: typeof Piscina; readonly filename: string }> {
  // A bundle of CommonJS has no URL, and webpack copies that one file under another name.
  const url = typeof import.meta.url === 'string' ? new URL('./merge-worker.js', import.meta.url) : undefined;
  // Piscina would start whatever is called `worker.js` beside a bundle.
  if (url?.pathname.endsWith('/merge-worker.js') !== true || !existsSync(url))
    throw new Error(
      'merge-worker.js is missing, as in a bundle: leave @clortho/* outside of it, or ignore this',
    );
  // To load it takes 10–20 ms in one piece: that is not added to the turn of whoever asks.
  await systemClock.sleep(1);
  checkDescriptors();
  const { Piscina: Pool } = await import('piscina');
  return { Pool, filename: url.href };
}
