/**
 * Giving memory back at once. Left to V8, array buffers that have lived for a while go with a full collection only, and it begins one
 * whenever they have grown by some 10 MB: a busy thread would have several a second, and an idle one would keep its garbage.
 */

/** Frees all the memory behind `bytes`, which is the caller's alone. Every view of it is empty afterwards; no call of the system may still be reading it. */
export function freeMemory({ buffer }: Uint8Array): void {
  if (buffer instanceof ArrayBuffer && buffer.byteLength > 0) buffer.transfer(0);
}
