/**
 * Files that no view lists any more, on their way off the disk.
 *
 *     forgotten ──▶ a while, in which processes that share the directory refresh their views ──▶ removed, a few at a time
 *
 * Invariants:
 * - What is not removed, for there are too many or the store closes, stays until it is pushed out.
 */
import type { Clock } from '@clortho/base';
import { Alarm } from '../alarm.ts';

/** Which object, and how long it is. */
interface Forgotten {
  readonly id: string;
  readonly bytes: number;
}

/** More than two refreshes take by default. */
export const LINGER_MS = 2500;
/** So many files are removed at a time: readers wait behind each. */
const REMOVERS_MAX = 4;
/** So many wait. */
const WAITING_MAX = 16_384;

/** See the module. */
export class ForgottenFiles {
  readonly #clock: Clock;
  readonly #remove: (file: Forgotten) => Promise<boolean>;
  readonly #alarm: Alarm;
  /** In the order of their times. */
  #waiting: (Forgotten & { readonly dueMs: number })[] = [];
  readonly #removers = new Set<Promise<void>>();
  #isClosed = false;

  /** `remove` never fails, and tells whether it is worth going on with those that wait. */
  constructor(clock: Clock, remove: (file: Forgotten) => Promise<boolean>) {
    this.#clock = clock;
    this.#remove = remove;
    this.#alarm = new Alarm(clock, () => this.#begin());
  }

  /** Has files removed after a while. */
  add(files: readonly Forgotten[]): void {
    const dueMs = this.#clock.monotonic() + LINGER_MS;
    for (const { id, bytes } of files) this.#waiting.push({ id, bytes, dueMs });
    this.#waiting.splice(0, this.#waiting.length - WAITING_MAX);
    if (files.length > 0) this.#alarm.set(LINGER_MS);
  }

  /** Removes all without that while, the last ones first, and sets no timer any more. */
  async close(): Promise<void> {
    this.#alarm.stop();
    this.#waiting.reverse();
    this.#isClosed = true;
    this.#begin();
    await Promise.all(this.#removers);
  }

  #begin(): void {
    while (this.#removers.size < REMOVERS_MAX) {
      const remover: Promise<void> = this.#removeDue().finally(() => this.#removers.delete(remover));
      this.#removers.add(remover);
    }
  }

  async #removeDue(): Promise<void> {
    for (let file = this.#waiting[0]; file !== undefined; file = this.#waiting[0]) {
      const leftMs = file.dueMs - this.#clock.monotonic();
      if (leftMs > 0 && !this.#isClosed) return this.#alarm.set(leftMs);
      this.#waiting.shift();
      if (!(await this.#remove(file))) this.#waiting = [];
    }
  }
}
