/**
 * A read that is left unanswered while others are not: it is given up early, so that it is repeated on another connection.
 *
 * Source: "Timeouts and retries for latency-sensitive applications" in S3's design patterns for performance.
 *
 * Invariants:
 * - Once any request was slow, all get their whole time until one is fast again, a time-out later at the earliest: a slow line or service is
 *   not asked for everything twice.
 * - No write is given up: it may still be moving, or land after a later one of its key.
 */
import type { S3Client } from '@aws-sdk/client-s3';
import type { Clock } from '@clortho/base';

/** More than a connection may take: that tells an endpoint which is not there. */
const STRAGGLER_MS = 6000;
const METHODS = new Set(['GET', 'HEAD']);

/** Lets the reads of `handler`, which have `requestTimeoutMs`, time out sooner while all others are answered in time. */
export function endStragglers(
  handler: Pick<S3Client['config']['requestHandler'], 'handle'>,
  requestTimeoutMs: number,
  clock: Clock,
): void {
  const handle = handler.handle.bind(handler);
  let slowUntilMs: number | undefined;
  handler.handle = async (request, options) => {
    const sentMs = clock.monotonic();
    const isHurried = slowUntilMs === undefined && METHODS.has(request.method);
    try {
      return await handle(request, isHurried ? { requestTimeout: STRAGGLER_MS, ...options } : options);
    } finally {
      const nowMs = clock.monotonic();
      // Timers may be early by the length of a turn.
      if (nowMs - sentMs >= STRAGGLER_MS / 2) slowUntilMs = nowMs + requestTimeoutMs;
      else if (slowUntilMs !== undefined && nowMs >= slowUntilMs) slowUntilMs = undefined;
    }
  };
}
