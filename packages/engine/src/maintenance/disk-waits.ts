/**
 * A merge waits for the cache on disk. That drops what its queue has no room for, and beside readers it takes pages more slowly than a worker merges:
 * what was warm would come out cold.
 *
 * Invariants:
 * - A slow disk makes a merge take twice as long at most.
 * - No merge waits while commits wait for merges.
 */
import type { Clock } from '@clortho/base';
import { DISK_QUEUE_BYTES, type StoredFiles } from '../cache/stored-files.ts';

/** The rest of the queue is left to commits and readers. */
const QUEUED_BYTES_MAX = (3 / 4) * DISK_QUEUE_BYTES;
const LOOK_MS = 10;

/** What the waits of a merge depend on. */
export interface DiskWaitsContext {
  readonly clock: Clock;
  readonly files: Pick<StoredFiles, 'diskStats'>;
  /** Tells whether commits are delayed or stopped until compaction has caught up. */
  isBehind(): boolean;
}

/** Those of one merge, which is about to begin. */
export class DiskWaits {
  readonly #context: DiskWaitsContext;
  readonly #beganMs: number;
  #waitedMs = 0;

  /** Has not waited yet. */
  constructor(context: DiskWaitsContext) {
    this.#context = context;
    this.#beganMs = context.clock.monotonic();
  }

  /**
   * Calls `keep`, which gives so many bytes to the disk, once it has room for them or the merge can wait no longer. Returns what that does.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED`.
   */
  async whenRoom<T>(bytes: number, signal: AbortSignal, keep: () => T): Promise<T> {
    const { clock } = this.#context;
    while (!this.#hasRoom(bytes) && this.#mayWait()) {
      const sinceMs = clock.monotonic();
      await clock.sleep(LOOK_MS, signal);
      this.#waitedMs += clock.monotonic() - sinceMs;
    }
    // In the same step: other merges wait for that room as well.
    return keep();
  }

  #hasRoom(bytes: number): boolean {
    const queued = this.#context.files.diskStats?.queuedBytes ?? 0;
    return queued === 0 || queued + bytes <= QUEUED_BYTES_MAX;
  }

  #mayWait(): boolean {
    const { clock, isBehind } = this.#context;
    return 2 * this.#waitedMs < clock.monotonic() - this.#beganMs && !isBehind();
  }
}
