/**
 * Gives up waiting for calls that neither answer nor fail, as those of a stalled disk.
 *
 *     look      1     2     3     4
 *     call A --------------> its result
 *     call B ---------------------> given up: late, until it ends after all
 *
 * One watch looks at all calls under way, so a call costs no timer. It counts looks instead of comparing times: a process
 * that was stopped for a while finds what was answered meanwhile, and does not give up on everything.
 *
 * Invariants:
 * - A timer runs only while calls are under way and up to `LOOK_MS` after them, and none once the watch is closed.
 */
import { type Clock, ClorthoError } from '@clortho/base';

/** Together two seconds: far more than a disk takes that works, and less than readers give up after. */
const LOOK_MS = 500;
const LOOKS_MAX = 4;

interface Call {
  looks: number;
  /** Let go of when the call ends. A set that has lived long keeps what it once had until a full collection, and this would keep the bytes that were read. */
  reject: ((error: Error) => void) | undefined;
}

/** See the module. */
export interface StallWatch {
  /** How many calls were given up and have not ended. */
  readonly late: number;
  /** Settles as `call` does, or with `CLORTHO_UNAVAILABLE` once that takes too long. */
  answer<T>(call: Promise<T>): Promise<T>;
  /** Gives up all calls that are under way. */
  close(): void;
}

/** Returns a watch of no calls. */
export function stallWatch(clock: Clock): StallWatch {
  const calls = new Set<Call>();
  const closing = new AbortController();
  let isLooking = false;
  let late = 0;

  const look = (): void => {
    for (const call of calls) {
      call.looks += 1;
      if (call.looks < LOOKS_MAX && !closing.signal.aborted) continue;
      calls.delete(call);
      late += 1;
      call.reject?.(new ClorthoError('CLORTHO_UNAVAILABLE', 'the disk does not answer'));
    }
    isLooking = false;
    if (calls.size > 0) lookLater();
  };
  const lookLater = (): void => {
    if (isLooking) return;
    isLooking = true;
    clock.sleep(LOOK_MS, closing.signal, { background: true }).then(look, look);
  };

  return {
    get late() {
      return late;
    },
    answer: (running) =>
      new Promise((resolve, reject) => {
        const call: Call = { looks: 0, reject };
        calls.add(call);
        const end = (): void => {
          call.reject = undefined;
          if (!calls.delete(call)) late -= 1;
        };
        running.then(end, end);
        running.then(resolve, reject);
        lookLater();
      }),
    close: () => closing.abort(),
  };
}
