/**
 * The threads of one owner: started when they are first needed, and anew once the last one has died while merges waited.
 *
 * Invariants:
 * - After the end none is started.
 */
import { ClorthoError } from '@clortho/base';
import { MergeThreads, type Threads } from './merge-threads.ts';
import type { WorkerOutcome, WorkerTask } from './wire.ts';

/** See the module. */
export class OwnThreads implements Threads {
  readonly #start: () => Promise<MergeThreads>;
  #starting: Promise<MergeThreads> | undefined;
  #current: MergeThreads | undefined;
  #isEnded = false;

  /** Nothing is started yet. */
  constructor(threads: number, mergesPerThread: number, heapMiB: number) {
    this.#start = async () => {
      this.#current = await MergeThreads.start(threads, mergesPerThread, heapMiB, () => this.#mend());
      return this.#current;
    };
  }

  get isReady(): boolean {
    return this.#current?.isReady === true;
  }

  run(task: WorkerTask): Promise<WorkerOutcome> {
    return this.#use((threads) => threads.run(task));
  }

  summon(): Promise<void> {
    return this.#use((threads) => threads.summon());
  }

  async end(): Promise<void> {
    this.#isEnded = true;
    await (await this.#starting?.catch(() => undefined))?.end(); // Nothing is left of what did not start.
  }

  async #use<T>(use: (threads: MergeThreads) => Promise<T>): Promise<T> {
    this.#starting ??= this.#start().catch((error: unknown) => {
      this.#starting = undefined;
      throw error;
    });
    const threads = await this.#starting;
    if (this.#isEnded) throw new ClorthoError('CLORTHO_CLOSED', 'the threads have ended');
    return use(threads);
  }

  /** Where the last worker died, merges that wait for one are told, and the next merge gets new threads. */
  #mend(): void {
    if (this.#current?.isStuck !== true) return;
    this.#current.end().catch(() => undefined); // Nothing is left of them.
    this.#starting = undefined;
    this.#current = undefined;
  }
}
