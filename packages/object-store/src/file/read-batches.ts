/**
 * Reads go to the threads of the file system in batches, where they are many. A thread is done with a cached block before the next one is
 * asked for, so one by one each read would have to wake a thread, and that takes longer than to read.
 *
 *     few under way    read ─▶ thread
 *     many             read read read … ─▶ threads        when the batch is full, or the turn of the event loop ends
 *
 * Invariants:
 * - No read waits for another to end, so one that hangs holds up no other.
 */
import { systemClock } from '@clortho/base';

/** So many reads are begun as they come: among so few, batches gain nothing. */
export const READS_ALONE_MAX = 8;
/** Threads work on so many while the next ones are gathered. */
export const BATCH_READS = 16;

/** The reads of one thread; see the module. */
export class ReadBatches {
  #reads = 0;
  readonly #waiting: (() => void)[] = [];
  #isDue = false;

  /** Counts a read. Returns what it waits for before it is begun, if anything; that never fails. */
  enter(): Promise<void> | undefined {
    this.#reads += 1;
    if (this.#reads <= READS_ALONE_MAX) return undefined;
    return new Promise((resolve) => {
      if (this.#waiting.push(resolve) === BATCH_READS) this.#begin();
      else if (!this.#isDue) this.#beginAfterTurn();
    });
  }

  /** Hears that a read has ended, however. */
  leave(): void {
    this.#reads -= 1;
  }

  /** Not by the clock of a store, which may stand still while files are read. */
  #beginAfterTurn(): void {
    this.#isDue = true;
    const begin = (): void => {
      this.#isDue = false;
      this.#begin();
    };
    systemClock.sleep(0).then(begin, begin);
  }

  #begin(): void {
    for (const begin of this.#waiting.splice(0)) begin();
  }
}
