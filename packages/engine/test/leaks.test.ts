/** What a process that lives for months must let go of. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import type { FileEntry } from '@clortho/manifest';
import { expect, it, onTestFinished } from 'vitest';
import type { Tables } from '../src/cache/tables.ts';
import { open, type Store } from '../src/index.ts';
import { rangeDeletesOf } from '../src/read/range-deletes.ts';
import { hookedRegisters, newBackends, newGate } from './support/backends.ts';

setFlagsFromString('--expose-gc');
const collect: () => void = runInNewContext('gc');

async function countAlive(references: readonly WeakRef<object>[]): Promise<number> {
  // A reference is strong for the turn that made it.
  for (let pass = 0; pass < 2; pass += 1) await setImmediate().then(() => collect());
  return references.filter((reference) => reference.deref() !== undefined).length;
}

/** While V8 optimises a closure on another thread it holds all that the closure sees. A leak is still there afterwards. */
function expectAlive(references: readonly WeakRef<object>[]): ReturnType<typeof expect.poll<number>> {
  return expect.poll(() => countAlive(references), { timeout: 20_000 });
}

it('the range deletes of an old view hold no later files', async () => {
  const noneOpen = { get: () => undefined } as unknown as Tables;
  const old = [{ rangeDeletes: 1 } as FileEntry];
  let delta = old;
  const later = Array.from({ length: 100 }, () => {
    delta = [{ rangeDeletes: 1 } as FileEntry, ...delta.slice(0, 2)];
    rangeDeletesOf(noneOpen, delta);
    return new WeakRef(delta[0] as FileEntry);
  });
  await expectAlive(later).toBe(3);
  expect([old.length, delta.length]).toEqual([1, 3]);
});

it('a store does not hold the snapshot that was closed last', async () => {
  const store = await open('memory:');
  onTestFinished(() => store.close());
  const closed = await store
    .snapshot()
    .then((snapshot) => snapshot.close().then(() => new WeakRef(snapshot)));
  await expectAlive([closed]).toBe(0);
});

it.each<[string, (store: Store, signal: AbortSignal) => Promise<unknown>, number]>([
  ['verify', (store, signal) => store.verify({ signal }), 2],
  ['truncateHistory', (store, signal) => store.truncateHistory(1, { signal }), 2],
  ['snapshot', (store, signal) => store.snapshot({ signal }), 256 + 2],
])('calls of %s that are given up do not pile up while registers hang', async (_, call, aliveMax) => {
  const backends = newBackends();
  const gate = newGate();
  let hangs = false;
  const registers = hookedRegisters(backends.registers, () => (hangs ? gate.wait() : undefined));
  const store = await open('memory:', { ...backends, registers, compaction: 'manual' });
  onTestFinished(() => {
    gate.open();
    return store.close();
  });
  hangs = true;
  const reasons: WeakRef<object>[] = [];
  for (let index = 0; index < 600; index += 1) {
    const caller = new AbortController();
    const called = call(store, caller.signal).catch(() => undefined);
    await setImmediate();
    caller.abort({});
    reasons.push(new WeakRef(caller.signal.reason));
    await called;
  }
  await expectAlive(reasons).toBeLessThanOrEqual(aliveMax);
});
