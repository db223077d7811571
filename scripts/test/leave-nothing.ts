/**
 * Runs around every file of unit tests, and fails the one that leaves its process changed.
 *
 * Files share processes, and which ones do differs from run to run. Without this, what one leaves behind fails another, and only now and then.
 */
import { afterAll, expect } from 'vitest';

const before = stateOfProcess();

afterAll(() => {
  const after = stateOfProcess();
  // Globals come to be when libraries are loaded, which is no harm. Variables of the environment must not.
  const names = [...before.keys(), ...[...after.keys()].filter((name) => name.startsWith('$'))];
  const changed = names.filter((name) => !Object.is(before.get(name), after.get(name)));
  expect([...new Set(changed)], 'what this file has left changed').toEqual([]);
});

function stateOfProcess(): Map<string, unknown> {
  const state = new Map<string, unknown>();
  for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(globalThis))) {
    // Getters are passed over: Node loads modules in them, and then puts the value in their place.
    if (value !== undefined && !name.startsWith('__vitest')) state.set(name, value);
  }
  for (const [name, value] of Object.entries(process.env)) state.set(`$${name}`, value);
  state
    .set('crypto', crypto)
    .set('performance', performance)
    .set('Date.now', Date.now)
    .set('Math.random', Math.random);
  return state.set('Error.stackTraceLimit', Error.stackTraceLimit).set('process.cwd()', process.cwd());
}
