import { expect, it } from 'vitest';
import { freeMemory } from '../src/index.ts';

it('freed memory is gone for every view, and from the process', () => {
  const bytes = new Uint8Array(64 * 2 ** 20);
  const before = process.memoryUsage().arrayBuffers;
  freeMemory(bytes.subarray(10, 20));
  expect(bytes.length).toBe(0);
  expect(before - process.memoryUsage().arrayBuffers).toBeGreaterThan(60 * 2 ** 20);
  freeMemory(bytes); // Again: there is nothing to free.
});
