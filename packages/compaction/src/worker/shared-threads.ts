/**
 * The threads that pools share, as one of these pools sees them. Each thread takes some 20 MiB, and compiles the merge for itself.
 *
 *     pool A ── a few merges at a time ──┐    ┌──▶ thread 1      a merge goes to the thread that has the fewest
 *     pool B ── a few merges at a time ──┴────┴──▶ thread 2
 *
 * Invariants:
 * - A merge waits for room in its own pool only: a store whose bucket does not answer holds up no other.
 * - No more threads get merges than the pools would have by themselves, nor than there are processors besides one.
 * - The threads end with the last pool that has used them.
 */
import { availableParallelism } from 'node:os';
import { type Limiter, limiter, shared, throwIfAborted } from '@clortho/base';
import { HEAP_MIB, NoThreads, type Threads } from './merge-threads.ts';
import { OwnThreads } from './own-threads.ts';
import type { WorkerOutcome, WorkerTask } from './wire.ts';

/** One thread, which need not be running, and how many merges it has. */
interface Slot {
  readonly thread: Threads;
  merges: number;
}

const slots: Slot[] = [];
/** The pools that have used them and are open, and how many threads each would have. */
const users = new Map<SharedThreads, number>();

/** See the module. */
export class SharedThreads implements Threads {
  /** Whether a thread has died with a merge of this pool, which may have been the cause. */
  hasLostMerge = false;
  readonly #threads: number;
  readonly #room: Limiter;
  readonly #ended = new AbortController();

  /** Nothing is started or kept from ending yet. */
  constructor(threads: number, mergesPerThread: number) {
    this.#threads = threads;
    this.#room = limiter(Math.max(1, threads * mergesPerThread));
    shared(this.#ended.signal); // Every merge that waits listens to it.
  }

  get isReady(): boolean {
    return slots.some(({ thread }) => thread.isReady);
  }

  run(task: WorkerTask): Promise<WorkerOutcome> {
    return this.#room.run(async () => {
      const slot = this.#leastBusy();
      slot.merges += 1;
      try {
        return await slot.thread.run(task);
      } catch (error) {
        this.hasLostMerge ||= !(error instanceof NoThreads);
        throw error;
      } finally {
        slot.merges -= 1;
      }
    }, this.#ended.signal);
  }

  async summon(): Promise<void> {
    await this.#leastBusy().thread.summon();
  }

  async end(): Promise<void> {
    this.#ended.abort();
    users.delete(this);
    if (users.size === 0) await Promise.all(slots.splice(0).map(({ thread }) => thread.end()));
  }

  /** Of equals, one that is running, and then the first: the others stay idle, and end. */
  #leastBusy(): Slot {
    throwIfAborted(this.#ended.signal);
    users.set(this, this.#threads);
    const wanted = [...users.values()].reduce((sum, threads) => sum + threads);
    const count = Math.max(1, Math.min(wanted, availableParallelism() - 1));
    while (slots.length < count)
      slots.push({ thread: new OwnThreads(1, Number.MAX_SAFE_INTEGER, HEAP_MIB), merges: 0 });
    const load = ({ thread, merges }: Slot): number => merges + (thread.isReady ? 0 : 0.5);
    return slots.slice(0, count).reduce((least, slot) => (load(slot) < load(least) ? slot : least));
  }
}
