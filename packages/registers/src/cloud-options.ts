/** What the backends in a cloud take from their callers alike. */
import {
  type Clock,
  type CredentialsOption,
  credentialsOption,
  type Random,
  type RetryPolicy,
  systemClock,
  systemRandom,
} from '@clortho/base';
import { type AttemptContext, RETRY_DEFAULT } from './attempts.ts';

/** An AWS access key. */
export interface CloudCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string | undefined;
  /** When they end: a function is asked again before that. */
  readonly expiration?: Date | undefined;
}

/** Options of a store in a cloud. What is left out comes from the environment, as the AWS SDK finds it. */
export interface CloudOptions {
  readonly region?: string | undefined;
  /** The URL of a compatible service; AWS by default. */
  readonly endpoint?: string | undefined;
  /**
   * An access key, or a function that returns one: it is called before the first request, and again after a service
   * refused what it returned.
   */
  readonly credentials?: CloudCredentials | (() => Promise<CloudCredentials>) | undefined;
  /** How often and how long a request is tried. */
  readonly retry?: RetryPolicy | undefined;
  /** How long an attempt waits for its answer, and for more of one that has fallen silent or trickles; 5,000 by default. */
  readonly requestTimeoutMs?: number | undefined;
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
}

/** The default of {@link CloudOptions.requestTimeoutMs}. */
export const REQUEST_TIMEOUT_MS = 5000;
const SOCKETS_MAX = 64;
/** A connection is closed when it was idle for so many time-outs: proxies forget such ones without a word. */
const IDLE_TIMEOUTS = 6;

/** What the client of an SDK takes. */
export interface ClientOptions extends CredentialsOption {
  readonly maxAttempts: 1;
  readonly requestHandler: object;
  readonly region?: string;
  readonly endpoint?: string;
}

/** Returns what the client of an SDK takes for `options`. The SDK itself never retries: it would hide attempts. */
export function clientOptions(options: CloudOptions): ClientOptions {
  const { region, endpoint, credentials, requestTimeoutMs = REQUEST_TIMEOUT_MS } = options;
  const sockets = { keepAlive: true, maxSockets: SOCKETS_MAX, timeout: IDLE_TIMEOUTS * requestTimeoutMs };
  return {
    maxAttempts: 1,
    requestHandler: {
      connectionTimeout: requestTimeoutMs,
      // Until the answer begins. Without `throwOnRequestTimeout` the handler only warns and goes on waiting.
      requestTimeout: requestTimeoutMs,
      throwOnRequestTimeout: true,
      // An answer that begins and falls silent.
      socketTimeout: requestTimeoutMs,
      httpAgent: sockets,
      httpsAgent: sockets,
    },
    ...(region !== undefined && { region }),
    ...(endpoint !== undefined && { endpoint }),
    ...credentialsOption(credentials, () => import('@aws-sdk/credential-provider-node')),
  };
}

/** Returns the context of the attempts of a store. */
export function attemptContext(name: string, options: CloudOptions, closed: () => boolean): AttemptContext {
  const { retry: policy = RETRY_DEFAULT, clock = systemClock, random = systemRandom } = options;
  return { name, policy, clock, random, closed, looksUpKeys: typeof options.credentials !== 'object' };
}
