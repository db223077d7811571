/**
 * Returns memory that is not filled with zeros, for whoever writes every byte of it before anybody sees that byte.
 *
 * Zeros are free where the system maps new pages. Where the allocator has room of its own it writes them, and touches every page at once:
 * 28 MiB hold the thread for up to 50 ms.
 */
export function unfilledMemory(bytes: number): ArrayBuffer {
  return Buffer.allocUnsafeSlow(bytes).buffer;
}
