/** A body that comes too slowly, and never falls silent. */
import type { ServerResponse } from 'node:http';
import { systemClock } from '@clortho/base';

/** Fifty bytes a second. */
const BYTE_MS = 20;

/** Begins to send `body` byte by byte, for as long as the client stays. */
export function trickle(response: ServerResponse, body: Uint8Array): void {
  const closed = new AbortController();
  response.once('close', () => closed.abort());
  const send = async (): Promise<void> => {
    for (let at = 0; at < body.length; at += 1) {
      await systemClock.sleep(BYTE_MS, closed.signal);
      response.write(body.subarray(at, at + 1));
    }
    response.end();
  };
  send().catch((error: Error) => response.destroy(error));
}
