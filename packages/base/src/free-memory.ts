/**
 * Giving memory back at once. Left to V8, array buffers that have lived for a while go with a full collection only, and it begins one
 * whenever they have grown by some 10 MB: a busy thread would have several a second, and an idle one would keep its garbage.
 */
import { MessageChannel, type MessagePort } from 'node:worker_threads';

/** What is transferred to a closed port is taken from its owner, and goes nowhere (HTML, "message port post message steps"). */
let nowhere: MessagePort | undefined;

/** Frees all the memory behind `bytes`, which is the caller's alone. Every view of it is empty afterwards; no call of the system may still be reading it. */
export function freeMemory({ buffer }: Uint8Array): void {
  if (!(buffer instanceof ArrayBuffer) || buffer.byteLength === 0) return;
  if (nowhere === undefined) {
    nowhere = new MessageChannel().port1;
    nowhere.close();
  }
  nowhere.postMessage(undefined, [buffer]);
}
