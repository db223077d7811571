/**
 * GETs of ranges, with one signature for all those of an object. The SDK takes a millisecond of the processor to make a request, several times as long as
 * to send it; and `Range` need not be signed (S3, "Signature Calculations for the Authorization Header"), as it is not with presigned URLs.
 *
 *     the SDK signs a GET, and sends it with a range ──2xx──▶ the request is kept for some minutes ──▶ sent with other ranges ──2xx──▶ their answers
 *         ▲                                                                                               │ else it is forgotten
 *         '────────────────── at once; after the usual wait if the service is in trouble ─────────────────'
 *
 * Invariants:
 * - Endpoints, keys, signatures and time-outs are the SDK's, and so is every error that is not worth another attempt.
 * - Nobody is told of a refusal that a signature of its own would not have met.
 */
import type { Readable } from 'node:stream';
import type * as Sdk from '@aws-sdk/client-s3';
import type { Clock } from '@clortho/base';
import { isRepeatable, StatusError } from './s3-failure.ts';

/** What a reader needs of the answer to a GET. */
export type GetAnswer = Pick<Sdk.GetObjectCommandOutput, 'ContentLength' | 'ContentRange'> & {
  readonly Body?: unknown;
};

/** As they travel, and as far as they are looked at here. */
interface HttpRequest {
  readonly headers: Readonly<Record<string, string>>;
}
interface HttpResponse {
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string | undefined>>;
  readonly body: Readable;
}

interface SendOptions {
  readonly abortSignal?: AbortSignal;
}

/** S3 takes a signature for fifteen minutes, of which five may go to a clock that is off; the SDK renews keys five minutes before they end. */
export const SIGNATURE_MS: number = 3 * 60_000;
/** Of some 1.5 KB each. */
const SIGNATURES_MAX = 4096;

/** The ranges that one client asks for; see the module. */
export class RangeGets {
  readonly #client: Sdk.S3Client;
  readonly #commandOf: (key: string) => Sdk.GetObjectCommand;
  readonly #clock: Clock;
  readonly #signaturesMax: number;
  /** By key, in the order in which they were answered. */
  readonly #signed = new Map<string, { readonly request: HttpRequest; readonly untilMs: number }>();

  /** Has signed nothing yet; `commandOf` returns a GET of all of an object. */
  constructor(
    client: Sdk.S3Client,
    commandOf: (key: string) => Sdk.GetObjectCommand,
    clock: Clock,
    signaturesMax: number = SIGNATURES_MAX,
  ) {
    this.#client = client;
    this.#commandOf = commandOf;
    this.#clock = clock;
    this.#signaturesMax = signaturesMax;
  }

  /**
   * Returns the answer to a GET with this `Range`; no checksum need be checked. `onRepeat` hears that it is sent a second time.
   *
   * @throws {StatusError} if the service is in trouble; what `client.send` does.
   */
  async send(key: string, range: string, options: SendOptions, onRepeat: () => void): Promise<GetAnswer> {
    const signed = this.#signed.get(key);
    if (signed === undefined || this.#clock.monotonic() >= signed.untilMs)
      return this.#sendAnew(key, range, options);
    const sent = await this.#client.config.requestHandler.handle(withRange(signed.request, range), options);
    const { statusCode, headers, body } = sent.response as HttpResponse;
    if (statusCode < 300) {
      const { 'content-length': length, 'content-range': ContentRange } = headers;
      return { ContentLength: length === undefined ? undefined : Number(length), ContentRange, Body: body };
    }
    body.destroy();
    this.#signed.delete(key);
    const error = new StatusError(statusCode);
    if (isRepeatable(error) !== false) throw error;
    onRepeat();
    return this.#sendAnew(key, range, options);
  }

  async #sendAnew(key: string, range: string, options: SendOptions): Promise<GetAnswer> {
    const untilMs = this.#clock.monotonic() + SIGNATURE_MS;
    const command = this.#commandOf(key);
    let request: HttpRequest | undefined;
    // The last before the network: the request is signed by then.
    command.middlewareStack.add(
      (next) => (call) => {
        request = call.request as HttpRequest;
        return next({ ...call, request: withRange(request, range) });
      },
      { step: 'deserialize', priority: 'low' },
    );
    const answer = await this.#client.send(command, options);
    this.#signed.delete(key);
    this.#makeRoom();
    this.#signed.set(key, { request: request as HttpRequest, untilMs });
    return answer;
  }

  #makeRoom(): void {
    const nowMs = this.#clock.monotonic();
    for (const [key, { untilMs }] of this.#signed) {
      if (this.#signed.size < this.#signaturesMax && untilMs > nowMs) return;
      this.#signed.delete(key);
    }
  }
}

function withRange(request: HttpRequest, range: string): HttpRequest {
  return { ...request, headers: { ...request.headers, range } };
}
