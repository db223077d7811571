/** Returns how many bytes of the heap and of array buffers are alive. Needs `--expose-gc`. */
export function usedBytes() {
  // The second waits until the buffers that the first found dead are freed.
  globalThis.gc();
  globalThis.gc();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
