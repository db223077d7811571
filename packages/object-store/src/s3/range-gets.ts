/**
 * GETs of ranges, with one signature for all those of an object. The SDK takes a millisecond of the processor to make a request, several times as long as
 * to send it; and `Range` need not be signed (S3, "Signature Calculations for the Authorization Header"), as it is not with presigned URLs.
 *
 *     the SDK makes and signs a GET ──▶ kept for some minutes ──▶ sent with a range ──2xx──▶ the answer
 *                 ▲                                                     ├─ refused, and the signature was not made for this one
 *                 '─────────────────────────────────────────────────────'
 *                                                                       '─ else ──▶ the SDK makes its error of that
 *
 * Invariants:
 * - Endpoints, keys, signatures, time-outs and errors are the SDK's.
 * - Nobody is told of a refusal that a signature of its own would not have met.
 */
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type * as Sdk from '@aws-sdk/client-s3';
import { abortable, type Clock } from '@clortho/base';

/** As they travel, and as far as they are looked at here. */
interface HttpRequest {
  readonly headers: Readonly<Record<string, string>>;
}
interface HttpResponse {
  readonly statusCode: number;
  readonly headers: Readonly<Record<string, string | undefined>>;
  readonly body: Readable;
}

/** What a reader needs of the answer to a GET. */
export type GetAnswer = Pick<Sdk.GetObjectCommandOutput, 'ContentLength' | 'ContentRange'> & {
  readonly Body?: unknown;
};

interface Signed {
  readonly request: Promise<HttpRequest>;
  readonly atMs: number;
}

/** S3 takes a signature for fifteen minutes, of which five may go to a clock that is off; the SDK renews keys five minutes before they end. */
export const SIGNATURE_MS: number = 3 * 60_000;
/** Of some 1.5 KB each. */
const SIGNATURES_MAX = 4096;
/** How a signature that is too old, or a token that has expired, is answered. */
const REFUSALS: readonly number[] = [400, 401, 403];

/** The ranges that one client asks for; see the module. */
export class RangeGets {
  readonly #client: Sdk.S3Client;
  readonly #commandOf: (key: string) => Sdk.GetObjectCommand;
  readonly #clock: Clock;
  readonly #signaturesMax: number;
  /** By key, the oldest first. */
  readonly #signed = new Map<string, Signed>();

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
   * Returns the answer to a GET with this `Range`; no checksum is checked. `onRepeat` hears that it is sent a second time.
   *
   * @throws what `client.send` would; `CLORTHO_ABORTED`.
   */
  async send(
    key: string,
    range: string,
    options: { readonly abortSignal?: AbortSignal },
    onRepeat: () => void,
  ): Promise<GetAnswer> {
    const sendWith = async ({ request }: Signed): Promise<HttpResponse> => {
      const whole = await abortable(request, options.abortSignal);
      const part = { ...whole, headers: { ...whole.headers, range } };
      return (await this.#client.config.requestHandler.handle(part, options)).response as HttpResponse;
    };
    const known = this.#known(key);
    let response = await sendWith(known ?? this.#sign(key));
    if (known !== undefined && REFUSALS.includes(response.statusCode)) {
      this.#forget(key, known);
      response.body.destroy();
      onRepeat();
      response = await sendWith(this.#known(key) ?? this.#sign(key));
    }
    if (response.statusCode >= 300) return this.#explain(key, response);
    const { 'content-length': length, 'content-range': ContentRange } = response.headers;
    return {
      ContentLength: length === undefined ? undefined : Number(length),
      ContentRange,
      Body: response.body,
    };
  }

  #known(key: string): Signed | undefined {
    const signed = this.#signed.get(key);
    return signed !== undefined && this.#clock.monotonic() - signed.atMs < SIGNATURE_MS ? signed : undefined;
  }

  #sign(key: string): Signed {
    let made: HttpRequest;
    const keep = (request: HttpRequest): HttpResponse => {
      made = request;
      return { statusCode: 200, headers: {}, body: Readable.from([]) };
    };
    const signed = {
      request: this.#withoutSending(key, keep).then(() => made),
      atMs: this.#clock.monotonic(),
    };
    // Those who wait for it are told.
    signed.request.catch(() => this.#forget(key, signed));
    this.#signed.delete(key);
    for (const [other, { atMs }] of this.#signed) {
      if (this.#signed.size < this.#signaturesMax && signed.atMs - atMs < SIGNATURE_MS) break;
      this.#signed.delete(other);
    }
    this.#signed.set(key, signed);
    return signed;
  }

  #forget(key: string, signed: Signed): void {
    if (this.#signed.get(key) === signed) this.#signed.delete(key);
  }

  /** Has the SDK throw what it would for an answer, and learn the time of the server from it. */
  async #explain(key: string, { statusCode, headers, body }: HttpResponse): Promise<GetAnswer> {
    if (REFUSALS.includes(statusCode)) this.#signed.delete(key);
    const bytes = await buffer(body);
    return this.#withoutSending(key, () => ({ statusCode, headers, body: Readable.from([bytes]) }));
  }

  /** Runs a GET through the SDK, with `answer` in the place of the network. */
  #withoutSending(key: string, answer: (request: HttpRequest) => HttpResponse): Promise<GetAnswer> {
    const command = this.#commandOf(key);
    command.middlewareStack.add(
      () =>
        async ({ request }) => ({ response: answer(request as HttpRequest) }),
      { step: 'deserialize', priority: 'low' },
    );
    return this.#client.send(command);
  }
}
