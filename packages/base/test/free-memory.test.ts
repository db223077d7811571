import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { freeMemory } from '../src/index.ts';

it('freed memory is gone for every view, in the first turn and in later ones', async () => {
  for (let turn = 0; turn < 3; turn += 1) {
    const bytes = new Uint8Array(100_000);
    freeMemory(bytes.subarray(10, 20));
    expect(bytes.length).toBe(0);
    freeMemory(bytes); // Again: there is nothing to free.
    await setImmediate();
  }
});
