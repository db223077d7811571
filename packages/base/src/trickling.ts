/**
 * A bound on how slowly answers may come to a client of the AWS SDK. Its time-outs end with the headers, or wait for silence: a body
 * that brings a byte now and then would keep its caller and its connection for good.
 *
 * Invariants:
 * - A body may take any time, as long as it moves. No timer outlasts it. Over TLS it is seen to move by records, of up to 16 KiB.
 * - The completion of a multipart upload is left alone: S3 sends a space now and then while it works on that.
 */
import type { IncomingMessage } from 'node:http';
import { systemAlarm, systemClock } from './clock.ts';

/** What sends the requests of a client: `client.config.requestHandler`. */
export interface RequestHandler {
  handle(request: never, options?: never): Promise<{ readonly response: { readonly body?: unknown } }>;
}

/** What each of 64 answers gets of a line of 256 kbit/s. */
const BYTES_PER_MS_MIN = 0.5;

/** Lets the answers that `handler` gets fail with a `TimeoutError` if they come at less than 500 bytes a second for `timeoutMs`; never if that is 0. */
export function endTricklingAnswers(handler: RequestHandler, timeoutMs: number): void {
  if (timeoutMs <= 0) return;
  const handle = handler.handle.bind(handler);
  handler.handle = async (request, options) => {
    const answer = await handle(request, options);
    const body = answer.response.body as IncomingMessage;
    if (!body.complete && !body.destroyed && !isCompletion(request)) watch(body, timeoutMs);
    return answer;
  };
}

function isCompletion({ method, query }: { readonly method?: string; readonly query?: object }): boolean {
  return method === 'POST' && query !== undefined && 'uploadId' in query;
}

/** Ends the body with an error if it trickles. */
function watch(body: IncomingMessage, everyMs: number): void {
  const { socket } = body;
  let before = socket.bytesRead;
  // After a stop of the process timers come first, and then what has arrived meanwhile.
  const lookSoon = (): void => {
    systemClock.sleep(0).then(look, look);
  };
  const look = (): void => {
    if (body.complete || body.destroyed) return;
    const bytes = socket.bytesRead - before;
    before += bytes;
    if (bytes >= everyMs * BYTES_PER_MS_MIN) callOff = systemAlarm(everyMs, lookSoon);
    else
      body.destroy(
        Object.assign(new Error(`the answer trickles: bytes=${bytes} ms=${everyMs}`), {
          name: 'TimeoutError',
        }),
      );
  };
  let callOff = systemAlarm(everyMs, lookSoon);
  body.once('close', () => callOff());
}
