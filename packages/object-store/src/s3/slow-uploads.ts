/**
 * Uploads over slow lines: a body may take its time, as long as it moves.
 *
 * The SDK limits the time from the first byte sent to the answer, whatever the size. And it hands a body to the socket in
 * one piece: over TLS, Node sees nothing move then until the last byte has left, and takes the socket for silent.
 *
 * Invariants:
 * - A socket that falls silent ends its request, with a body or without.
 * - An answer that ends before its body was sent ends the connection: Node sends no more, and would keep it from all other requests.
 */

import type { IncomingMessage } from 'node:http';
import { Readable } from 'node:stream';
import type { S3Client } from '@aws-sdk/client-s3';
import { isBytes } from '@clortho/base';

/** What sends the requests of a client. */
type RequestHandler = Pick<S3Client['config']['requestHandler'], 'handle'>;

/** Bodies up to this size are sent as they are: they are through before anyone asks whether they move. */
const PIECE_BYTES = 256 * 1024;

/** Half of what each of 64 uploads gets on a line of 2 Mbit/s. */
const BYTES_PER_MS_MIN = 2;

/** Lets `handler` send large bodies in pieces, and gives them time for their size on top of `requestTimeoutMs`. */
export function allowSlowUploads(handler: RequestHandler, requestTimeoutMs: number): void {
  const handle = handler.handle.bind(handler);
  handler.handle = (request, options) => {
    const body: unknown = request.body;
    if (!isBytes(body) || body.length <= PIECE_BYTES) return handle(request, options);
    const requestTimeout = requestTimeoutMs + body.length / BYTES_PER_MS_MIN;
    const pieces = Readable.from(piecesOf(body));
    return handle({ ...request, body: pieces }, { ...options, requestTimeout }).then((answered) => {
      const answer = answered.response.body as IncomingMessage;
      answer.once('end', () => pieces.readableEnded || answer.socket.destroy());
      return answered;
    });
  };
}

function* piecesOf(body: Uint8Array): Generator<Uint8Array> {
  for (let start = 0; start < body.length; start += PIECE_BYTES)
    yield body.subarray(start, start + PIECE_BYTES);
}
