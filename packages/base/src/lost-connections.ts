/**
 * Idle connections of a client of the AWS SDK that may be gone without a word, all at once: a balancer has failed over, a NAT has lost its table.
 * Each would cost a request one of its attempts, and there are more of them than it has.
 *
 *     a request fails, or is late ──▶ idle connections that have had no answer since it was sent are closed ──▶ the next request makes a new one
 *
 * Invariants:
 * - No request under way is touched, and no timer outlasts its request.
 */
import type { Agent, IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { systemAlarm, systemClock } from './clock.ts';
import type { RequestHandler } from './trickling.ts';

/** As the SDK's handler for Node has it. */
interface WithAgents {
  httpHandlerConfigs?(): { readonly httpAgent?: Partial<Agent>; readonly httpsAgent?: Partial<Agent> };
}

/** A request is late after so long, and the time of its body: sooner than an upload is made again. */
const LATE_MS = 1000;
const BYTES_PER_MS = 10_000;
/** One that its caller gives up sooner says nothing about its connection. */
const GIVEN_UP_MS_MIN = 250;

/** Has `handler` close its idle connections when one seems lost. */
export function closeLostConnections(handler: RequestHandler): void {
  const handle = handler.handle.bind(handler);
  const answeredMs = new WeakMap<Socket, number>();
  const closeIdle = (sinceMs: number): void => {
    for (const socket of idleOf(handler as WithAgents))
      if ((answeredMs.get(socket) ?? sinceMs) <= sinceMs) socket.destroy();
  };
  handler.handle = async (request, options) => {
    const sentMs = systemClock.monotonic();
    const callOff = systemAlarm(LATE_MS + bytesOf(request) / BYTES_PER_MS, () => closeIdle(sentMs));
    try {
      const answer = await handle(request, options);
      const { socket } = answer.response.body as Partial<IncomingMessage>;
      if (socket) answeredMs.set(socket, systemClock.monotonic());
      return answer;
    } catch (error) {
      const isGivenUp = (error as Error).name === 'AbortError';
      if (!isGivenUp || systemClock.monotonic() - sentMs >= GIVEN_UP_MS_MIN) closeIdle(sentMs);
      throw error;
    } finally {
      callOff();
    }
  };
}

function idleOf(handler: WithAgents): Socket[] {
  const { httpAgent, httpsAgent } = handler.httpHandlerConfigs?.() ?? {};
  return [httpAgent, httpsAgent].flatMap((agent) =>
    Object.values(agent?.freeSockets ?? {}).flatMap((sockets) => sockets ?? []),
  );
}

function bytesOf({ body }: { readonly body?: { readonly length?: number } }): number {
  return body?.length ?? 0;
}
