/**
 * A bucket as a place to send requests to: bounded, repeated, cancelled, with errors of ours.
 *
 * The SDK is imported and its client made with the first request: the import alone takes 280 ms. A client keeps the keys
 * that it found; when the service refuses them, the request is repeated once, by another client, which looks for keys again.
 *
 * Invariants:
 * - The SDK itself never repeats a request (`maxAttempts: 1`): whoever repeats must know that an earlier attempt
 *   may have landed.
 * - A waiting repetition holds no place and no socket, and does not outlast `close`.
 * - The time in which a request waits for its first place takes nothing from its budget for repetitions. Later waits do: in an outage it has to end.
 */
import type * as Sdk from '@aws-sdk/client-s3';
import {
  abortedError,
  abortWaitsForKeys,
  type Clock,
  checkDescriptors,
  closeLostConnections,
  credentialsOption,
  endTricklingAnswers,
  isError,
  type RetryVerdict,
  refuseProxyPages,
  renewable,
  retry,
  sendOptions,
  systemClock,
  systemRandom,
  throwIfAborted,
  withEither,
} from '@clortho/base';
import { type CleanUps, cleanUps } from '../backend/clean-ups.ts';
import { type Lane, NO_GET, places } from '../backend/places.ts';
import { digestInTurns } from './digests-in-turns.ts';
import { RangeGets } from './range-gets.ts';
import { type S3Place, s3Error } from './s3-error.ts';
import { isMistimed, isRepeatable, isUnreachable, refusesCredentials } from './s3-failure.ts';
import { S3_RETRY_DEFAULT, type S3ObjectStoreOptions } from './s3-options.ts';
import { allowSlowUploads } from './slow-uploads.ts';
import { endStragglers } from './stragglers.ts';

/** One lane may have 64 of them. */
const CONCURRENCY = 72;

/** The SDK's module. */
export type S3Sdk = typeof Sdk;

/** What one attempt works with. */
export interface S3Attempt {
  readonly client: Sdk.S3Client;
  readonly sdk: S3Sdk;
  readonly ranges: RangeGets;
  /** To be passed to `client.send`. */
  readonly options: { readonly abortSignal?: AbortSignal };
}

/** A bucket that answers requests. */
export interface S3Connection {
  readonly place: S3Place;
  /**
   * Makes attempts until one succeeds, the failure is final or the policy is exhausted.
   *
   * @throws {ClorthoError} what {@link s3Error} makes of the last failure; `CLORTHO_ABORTED`.
   */
  request<T>(
    signal: AbortSignal | undefined,
    attempt: (attempt: S3Attempt) => Promise<T>,
    lane?: Lane,
  ): Promise<T>;
  /** Begins requests that nobody waits for but `close`. */
  readonly cleanUp: CleanUps['begin'];
  /** Ends what was to be cleaned up, and closes the sockets; requests under way fail. */
  close(): Promise<void>;
}

/** An endpoint that is not there after this many attempts is reported: it is more often mistyped than restarting. */
const UNREACHABLE_ATTEMPTS_MAX = 3;

/** Returns the connection to the bucket of `options`. Nothing is sent. */
export function s3Connection(options: S3ObjectStoreOptions): S3Connection {
  const clock = options.clock ?? systemClock;
  const random = options.random ?? systemRandom;
  const policy = options.retry ?? S3_RETRY_DEFAULT;
  const looksUpKeys = typeof options.credentials !== 'object';
  const inPlace = places(options.concurrency ?? CONCURRENCY);
  const endpoint = options.endpoint ?? `AWS ${options.region ?? ''}`.trim();
  const place: S3Place = { name: `s3://${options.bucket}`, bucket: options.bucket, endpoint };
  /** How far the clock of this machine is off, as the last client has learned: the next one signs with it from the start. */
  let systemClockOffset = 0;
  const closing = new AbortController();
  const s3 = renewable({
    open: () => openClient(options, systemClockOffset, clock, closing.signal),
    close: ({ client }) => client.destroy(),
    isSpent: refusesCredentials,
  });

  const cleaning = cleanUps(clock);
  const waits = wokenBy(closing.signal, clock);

  return {
    place,
    cleanUp: cleaning.begin,
    async request<T>(
      signal: AbortSignal | undefined,
      attempt: (attempt: S3Attempt) => Promise<T>,
      lane: Lane = NO_GET,
    ) {
      const requestOptions = sendOptions(signal);
      let unreachable = 0;
      let renewals = 0;
      let clockMovedMs = 0;
      const repeats = (error: unknown): RetryVerdict => {
        if (signal?.aborted === true) return false;
        if (looksUpKeys && refusesCredentials(error) && renewals++ === 0) return true;
        if (isMistimed(error, clockMovedMs)) return true;
        if (isUnreachable(error)) unreachable += 1;
        return unreachable < UNREACHABLE_ATTEMPTS_MAX && isRepeatable(error);
      };
      const send = (): Promise<T> =>
        s3.use(async (loaded) => {
          const { config } = loaded.client;
          const offsetBefore = config.systemClockOffset;
          try {
            return await attempt({ ...loaded, options: requestOptions });
          } finally {
            systemClockOffset = config.systemClockOffset;
            clockMovedMs = systemClockOffset - offsetBefore;
          }
        });
      let queuedMs: number | undefined;
      const sendInPlace = (): Promise<T> => {
        const sinceMs = clock.monotonic();
        const whenPlaced = (): Promise<T> => {
          queuedMs ??= clock.monotonic() - sinceMs;
          return send();
        };
        return inPlace(lane, whenPlaced, signal);
      };
      const unqueued: Clock = { ...waits, monotonic: () => clock.monotonic() - (queuedMs ?? 0) };
      try {
        return await retry(policy, { clock: unqueued, random, signal }, repeats, sendInPlace);
      } catch (error) {
        throwIfAborted(signal);
        if (isError(error) && error.name === 'AbortError') throw abortedError(signal);
        throw s3Error(error, place);
      }
    },
    async close() {
      await cleaning.close();
      await s3.close();
      closing.abort();
    },
  };
}

/** Returns a clock whose sleeps are over once `closing` aborts: a repetition comes at once then, and finds the client closed. */
function wokenBy(closing: AbortSignal, clock: Clock): Clock {
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    sleep: (ms, signal) =>
      withEither(closing, signal, (either) => clock.sleep(ms, either)).catch((error: unknown) => {
        if (!closing.aborted) throw error;
      }),
  };
}

async function openClient(
  options: S3ObjectStoreOptions,
  systemClockOffset: number,
  clock: Clock,
  closing: AbortSignal,
): Promise<Omit<S3Attempt, 'options'>> {
  checkDescriptors();
  const sdk = await import('@aws-sdk/client-s3');
  const { endpoint, credentials, concurrency = CONCURRENCY, requestTimeoutMs = 30_000 } = options;
  const region = options.region ?? (endpoint === undefined ? undefined : 'us-east-1');
  // Proxies forget idle connections without a word, and each of those would cost a request one of its attempts.
  const agent = { keepAlive: true, maxSockets: concurrency, timeout: requestTimeoutMs };
  const client = new sdk.S3Client({
    ...(region === undefined ? {} : { region }),
    ...(endpoint === undefined ? {} : { endpoint }),
    ...credentialsOption(credentials, () => import('@aws-sdk/credential-provider-node')),
    forcePathStyle: options.forcePathStyle ?? endpoint !== undefined,
    maxAttempts: 1,
    systemClockOffset,
    expectContinueHeader: false, // It costs a round trip and a connection of its own for every large write.
    requestHandler: {
      connectionTimeout: 5000,
      requestTimeout: requestTimeoutMs,
      throwOnRequestTimeout: true,
      socketTimeout: requestTimeoutMs,
      httpAgent: agent,
      httpsAgent: agent,
    },
  });
  abortWaitsForKeys(client);
  digestInTurns(client, closing);
  if (options.requestTimeoutMs === undefined && options.retry === undefined)
    endStragglers(client.config.requestHandler, requestTimeoutMs, systemClock);
  allowSlowUploads(client.config.requestHandler, requestTimeoutMs);
  endTricklingAnswers(client.config.requestHandler, requestTimeoutMs);
  closeLostConnections(client.config.requestHandler);
  // A blob may be a page, but a range of it is a 206.
  refuseProxyPages(
    client.config.requestHandler,
    ({ method, headers }) => method !== 'PUT' && headers.range === undefined,
  );
  const commandOf = (Key: string) => new sdk.GetObjectCommand({ Bucket: options.bucket, Key });
  return { client, sdk, ranges: new RangeGets(client, commandOf, clock) };
}
