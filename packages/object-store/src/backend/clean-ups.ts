/**
 * Work that is to be done and that no caller waits for: only closing does, for a while.
 *
 * Invariants:
 * - Once closed, nothing is under way.
 */
import type { Clock } from '@clortho/base';

/** See the module. */
export interface CleanUps {
  /** Begins `work`, which must not reject, and ends soon after its signal aborts. */
  begin(work: (signal: AbortSignal) => Promise<void>): void;
  /** Waits for what was begun, and aborts what takes too long. */
  close(): Promise<void>;
}

/** Far more than a service takes that answers, and less than who shuts down is given. */
const CLOSE_MS_MAX = 5000;

/** Returns clean-ups of which none has begun. */
export function cleanUps(clock: Clock): CleanUps {
  const running = new Set<Promise<void>>();
  const stop = new AbortController();
  return {
    begin(work) {
      const ended = work(stop.signal).finally(() => running.delete(ended));
      running.add(ended);
    },
    async close() {
      if (running.size > 0) {
        const timeIsUp = clock.sleep(CLOSE_MS_MAX, stop.signal).catch(() => undefined);
        await Promise.race([Promise.all(running), timeIsUp]);
      }
      stop.abort();
      await Promise.all(running);
    },
  };
}
