/**
 * Time from outside: everything with state takes a {@link Clock}, so a simulation can own it.
 *
 * Invariants:
 * - `now()` is for labels and timestamps; durations are measured with `monotonic()`.
 * - An aborted sleep leaves no timer behind.
 * - The clock of the machine runs on where a test has faked the timers: one that was swallowed would hold up a store for good.
 */
import { performance } from 'node:perf_hooks';
import timers from 'node:timers';
import { abortedError, addAbortListener, removeAbortListener } from './abort.ts';

const { clearTimeout, setImmediate, setTimeout } = timers;

/** How a sleep is meant. */
export interface SleepOptions {
  /** Of work that nobody waits for: the process may end meanwhile. */
  readonly background?: boolean | undefined;
}

/** A source of time and of waiting. */
export interface Clock {
  /** Returns microseconds since the Unix epoch, as a safe integer. May jump. */
  now(): number;
  /** Returns milliseconds since some fixed point. Never goes back. */
  monotonic(): number;
  /**
   * Waits `ms` milliseconds. Zero takes no time and lets everything else that is ready run first: how long work
   * shares the event loop.
   *
   * @throws {ClorthoError} `CLORTHO_ABORTED` as soon as `signal` aborts.
   */
  sleep(ms: number, signal?: AbortSignal, options?: SleepOptions): Promise<void>;
}

/** How far the fine clock may be ahead of the wall clock before it is set again. */
const AHEAD_MS_MAX = 5;

/**
 * Returns the time of day in microseconds. The clock of the process counts finely, from when the process began: it is set
 * again when the wall clock was, or went on alone while the machine slept. It is never behind `Date.now()`: what happened
 * before a caller looked at that has no later time.
 */
function timeOfDay(): () => number {
  let originMs = performance.timeOrigin;
  return () => {
    const wallMs = Date.now();
    const fineMs = originMs + performance.now();
    const aheadMs = fineMs - wallMs;
    // The process may have lost its processor between the two looks.
    const isNear = aheadMs <= AHEAD_MS_MAX || fineMs - Date.now() <= AHEAD_MS_MAX;
    if (aheadMs >= 0 && isNear) return Math.round(fineMs * 1000);
    originMs -= aheadMs;
    return wallMs * 1000;
  };
}

/** The longest that a timer lasts, 25 days: one of more ends at once. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** The clock of the machine. A pending sleep keeps the process alive until it ends or is aborted, unless it is of the background. */
export const systemClock: Clock = {
  now: timeOfDay(),
  monotonic: () => performance.now(),
  sleep: (ms, signal, options) =>
    ms <= TIMER_MS_MAX ? sleepOnce(ms, signal, options) : sleepOnAndOn(ms, signal, options),
};

/**
 * Calls `ring` after `ms`, or 25 days, in the background. Returns what calls that off: for waits that hardly ever last, where to abort a sleep would
 * make two errors each time.
 */
export function systemAlarm(ms: number, ring: () => void): () => void {
  const timer = setTimeout(ring, Math.min(ms, TIMER_MS_MAX)).unref();
  return () => clearTimeout(timer);
}

async function sleepOnAndOn(
  ms: number,
  signal: AbortSignal | undefined,
  options: SleepOptions | undefined,
): Promise<void> {
  for (let left = ms; left > 0; left -= TIMER_MS_MAX)
    await sleepOnce(Math.min(left, TIMER_MS_MAX), signal, options);
}

function sleepOnce(
  ms: number,
  signal: AbortSignal | undefined,
  options: SleepOptions | undefined,
): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) {
      reject(abortedError(signal));
      return;
    }
    if (ms <= 0) {
      setImmediate(resolve);
      return;
    }
    const onAbort = (): void => {
      clearTimeout(timer);
      reject(abortedError(signal));
    };
    const timer = setTimeout(() => {
      removeAbortListener(signal, onAbort);
      resolve();
    }, ms);
    if (options?.background === true) timer.unref();
    addAbortListener(signal, onAbort);
  });
}
