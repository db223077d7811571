/**
 * What a failed S3 request says: whether to repeat it, and whether it may have taken effect all the same.
 *
 *     answer or error                     repeat   may have landed
 *     ─────────────────────────────────   ──────   ───────────────
 *     refused, name or certificate bad    yes      no: nothing was sent
 *     connection broken, time-out, 408    yes      yes
 *     2xx with a body that is no answer   yes      yes
 *     503 SlowDown, 429: throttled        yes      no
 *     500, 502, 503, 504                  yes      yes
 *     409 ConditionalRequestConflict      yes      no
 *     keys that can be looked up again    once     no
 *     other 4xx, 501                      no       no
 *
 * Sources: S3 "Error responses" and "Conditional writes"; 500 leaves either value ("best practices for errors").
 */
import { isClorthoError, mayFindKeysSoon, type RetryVerdict } from '@clortho/base';

/** Thrown for an answer that arrived but is not whole. */
export class DamagedAnswerError extends Error {}

/** Thrown for an answer whose bytes are not those that the service keeps, by its own checksum. */
export class ChecksumMismatchError extends DamagedAnswerError {}

/** Thrown for an answer of which nothing but the status was read, shaped as errors of the SDK are. A 503 is mostly S3's `SlowDown`. */
export class StatusError extends Error {
  readonly Code: string;
  readonly $metadata: { readonly httpStatusCode: number };

  /** Creates the error for an HTTP status. */
  constructor(status: number) {
    super('the answer was not read');
    this.Code = status === 503 ? 'SlowDown' : 'Unknown';
    this.$metadata = { httpStatusCode: status };
  }
}

/** Thrown for a key that a request for many keys could not serve; `code` is S3's. */
export class KeyFailedError extends Error {
  readonly Code: string;

  /** Creates the error for one of the keys. */
  constructor(key: string, code: string, message: string) {
    super(`${message}: key=${key}`);
    this.Code = code;
  }
}

const UNREACHABLE = new Set([
  'ECONNREFUSED',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EHOSTUNREACH',
  'ENETUNREACH',
  // Node sends nothing before it trusts the certificate.
  'CERT_HAS_EXPIRED',
  'CERT_NOT_YET_VALID',
  'DEPTH_ZERO_SELF_SIGNED_CERT',
  'ERR_TLS_CERT_ALTNAME_INVALID',
  'SELF_SIGNED_CERT_IN_CHAIN',
  'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
  'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
]);
const THROTTLED = new Set([
  'SlowDown',
  'Throttling',
  'ThrottlingException',
  'KMS.ThrottlingException',
  'RequestLimitExceeded',
]);
const UNSERVED = new Set([
  ...THROTTLED,
  'ConditionalRequestConflict',
  'OperationAborted',
  'RequestTimeTooSkewed', // The SDK has taken over the server's time when the error arrives.
]);
const REPEATED = new Set([...UNSERVED, 'InternalError', 'ServiceUnavailable', 'RequestTimeout']);

/** Services refuse what is five minutes off, or fifteen. */
const SKEW_MS_MIN = 4 * 60_000;

const CREDENTIALS = new Set([
  'TokenRefreshRequired',
  'InvalidAccessKeyId',
  'InvalidToken',
  'SignatureDoesNotMatch',
  'ExpiredToken',
  'RequestExpired',
]);

/**
 * Returns a field of an answer, which tells of success as its status does not: S3 sends a 200 before it knows the outcome, and so may a proxy.
 *
 * @throws {DamagedAnswerError} if it is missing.
 */
export function required(value: string | undefined, field: string, key: string): string {
  if (value !== undefined) return value;
  throw new DamagedAnswerError(`the answer does not tell of success: key=${key} lacks=${field}`);
}

/** Returns S3's code, or the name of the error. */
export function codeOf(error: unknown): string {
  const { Code, name } = error as { Code?: unknown; name?: unknown };
  return typeof Code === 'string' ? Code : String(name);
}

/** Returns the HTTP status of the answer, or `undefined` if there was none. */
export function statusOf(error: unknown): number | undefined {
  // Also from within a 200, of which the SDK makes a 503.
  if (codeOf(error) === 'PreconditionFailed') return 412;
  return (error as { $metadata?: { httpStatusCode?: number } }).$metadata?.httpStatusCode;
}

/** Tells whether the endpoint could not be reached, so that nothing was sent. */
export function isUnreachable(error: unknown): boolean {
  const { code, message, syscall } = error as { code?: unknown; message?: unknown; syscall?: unknown };
  // A route can also be lost under a connection that has carried the request.
  if (typeof code === 'string' && UNREACHABLE.has(code)) return syscall !== 'read' && syscall !== 'write';
  return isTimeout(error) && String(message).includes('onnection'); // The SDK's connection time-out.
}

/** Tells whether to send the request again. */
export function isRepeatable(error: unknown): RetryVerdict {
  const status = statusOf(error);
  if (THROTTLED.has(codeOf(error)) || status === 429) return 'throttled';
  if (isUnreachable(error) || isInterrupted(error) || REPEATED.has(codeOf(error))) return true;
  return mayFindKeysSoon(error) || (status !== undefined && status >= 500 && status !== 501);
}

/** Tells whether the keys are no good, or no good any more, so that others may be. */
export function refusesCredentials(error: unknown): boolean {
  // The answer to a HEAD has no code that could tell keys that expired from keys that may not do this.
  return isUntold(error) || CREDENTIALS.has(codeOf(error));
}

function isUntold(error: unknown): boolean {
  // A token that has expired is a 400.
  const status = statusOf(error);
  return (status === 403 || status === 400) && (error as { Code?: unknown }).Code === undefined;
}

/** Tells whether a HEAD was refused, for its time perhaps: the clock of this machine is off by minutes more or less than it was signed with, which the next client knows. */
export function isMistimed(error: unknown, clockMovedMs: number): boolean {
  return isUntold(error) && Math.abs(clockMovedMs) >= SKEW_MS_MIN;
}

/** Tells whether a write that failed like this may have taken effect, or still will. */
export function mayHaveLanded(error: unknown): boolean {
  if (isUnreachable(error) || UNSERVED.has(codeOf(error))) return false;
  return isInterrupted(error) || (statusOf(error) ?? 0) >= 500;
}

/** Tells whether the connection broke, or fell silent, before the answer was whole. */
export function isInterrupted(error: unknown): boolean {
  const status = statusOf(error);
  if (status !== undefined && (status < 300 || status === 408)) return true;
  return error instanceof DamagedAnswerError || isTimeout(error) || isOfConnection(error);
}

/**
 * Whatever befalls a connection has a code of Node's: of the system, of TLS, of the HTTP parser. They are too many to name. What is
 * wrong before anything is sent has none, is a `TypeError`, or names a file, as that of a token.
 */
function isOfConnection(error: unknown): boolean {
  if (isClorthoError(error) || error instanceof TypeError || CREDENTIALS.has(codeOf(error))) return false;
  const { code, path } = error as { readonly code?: unknown; readonly path?: unknown };
  return typeof code === 'string' && path === undefined;
}

function isTimeout(error: unknown): boolean {
  return codeOf(error) === 'TimeoutError';
}
