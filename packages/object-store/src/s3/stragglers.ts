/**
 * A request that is left unanswered while others are not: it is given up early, so that it is repeated on another connection.
 *
 * Source: "Timeouts and retries for latency-sensitive applications" in S3's design patterns for performance.
 *
 * Invariants:
 * - Once any request has taken half that long, those that begin within a time-out get all their time, its repetition among them: a slow line or
 *   service is not asked for everything twice.
 * - Only GETs, HEADs and PUTs without a time-out of their own are given up: the others may take long by their nature.
 */
import type { S3Client } from '@aws-sdk/client-s3';
import type { Clock } from '@clortho/base';

/** More than a connection may take: that tells an endpoint which is not there. */
const STRAGGLER_MS = 6000;
const METHODS = new Set(['GET', 'HEAD', 'PUT']);

/** Lets the requests of `handler`, which have `requestTimeoutMs`, time out sooner while all others are answered in time. */
export function endStragglers(
  handler: Pick<S3Client['config']['requestHandler'], 'handle'>,
  requestTimeoutMs: number,
  clock: Clock,
): void {
  const handle = handler.handle.bind(handler);
  let slowUntilMs = Number.NEGATIVE_INFINITY;
  handler.handle = async (request, options) => {
    const sentMs = clock.monotonic();
    const isHurried = sentMs >= slowUntilMs && METHODS.has(request.method);
    try {
      return await handle(request, isHurried ? { requestTimeout: STRAGGLER_MS, ...options } : options);
    } finally {
      const nowMs = clock.monotonic();
      // Timers may be early by the length of a turn.
      if (nowMs - sentMs >= STRAGGLER_MS / 2) slowUntilMs = nowMs + requestTimeoutMs;
    }
  };
}
