/**
 * Memory that is not filled with zeros. Those are free where the system maps new pages; where the allocator has room of its own it writes
 * them, and touches every page at once: 28 MiB hold the thread for up to 50 ms.
 */

/** Returns memory of the caller's own, who writes every byte of it before anybody sees that byte. */
export function unfilledMemory(bytes: number): ArrayBuffer {
  return Buffer.allocUnsafeSlow(bytes).buffer;
}
