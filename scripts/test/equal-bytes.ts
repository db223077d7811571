/**
 * A short way for `toEqual` on arrays of bytes, which by itself goes through them as properties, for microseconds each.
 *
 * Invariants:
 * - It only says yes, and by a stricter rule. Vitest judges all else, and shows the difference.
 */
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';

/** This file is run before every test file, and many share a process. */
const ADDED = Symbol.for('clortho.equal-bytes');

if (!(ADDED in globalThis)) {
  Object.defineProperty(globalThis, ADDED, { value: true });
  expect.addEqualityTesters([
    (left, right) => (left instanceof Uint8Array && isDeepStrictEqual(left, right)) || undefined,
  ]);
}
