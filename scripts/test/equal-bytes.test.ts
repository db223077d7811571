import { expect, it } from 'vitest';

it('bytes that differ in anything are still not equal', () => {
  const bytes = Uint8Array.of(1, 2, 3);
  expect({ bytes }).toStrictEqual({ bytes: Uint8Array.of(0, 1, 2, 3).subarray(1) });
  for (const other of [Uint8Array.of(1, 2, 4), Uint8Array.of(1, 2), Buffer.from(bytes), [1, 2, 3], undefined])
    expect({ bytes }).not.toEqual({ bytes: other });
});
