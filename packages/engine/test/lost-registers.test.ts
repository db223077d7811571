/** Registers and files that do not belong together: nobody finds an empty store where there is one, and nothing is written over. */
import { mkdir, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import type { Register, RegisterStore } from '@clortho/registers';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, messageOf, text } from './support/answers.ts';
import { contentsOf, newBackends, objectKeys } from './support/backends.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const quiet: OpenOptions = { compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0 } };

it.each([0, 100_000])(
  'files whose registers are elsewhere are no place for a new store',
  async (headFileBytes) => {
    const backends = newBackends();
    const store = await open('memory:', { ...quiet, ...backends, tuning: { threads: 0, headFileBytes } });
    await store.put('k', 'v');
    await store.close();
    const before = await contentsOf(backends);
    const forgotten = { ...newBackends(), objects: backends.objects };
    expect(await codeOf(() => open('memory:', { ...quiet, ...forgotten }))).toBe('CLORTHO_INVALID');
    expect(await messageOf(() => open('memory:', { ...quiet, ...forgotten }))).toMatch(
      /registers are elsewhere/,
    );
    expect(await contentsOf(backends)).toEqual(before);
    expect(await contentsOf({ ...backends, registers: forgotten.registers })).toEqual(
      await contentsOf({ ...backends, registers: newBackends().registers }),
    );
  },
);

it('nor is a place where all files lie in heads, and the last object is garbage', async () => {
  const backends = newBackends();
  const clock = virtualClock();
  const options: OpenOptions = { clock, tuning: { threads: 0, headFileBytes: 10_000 } };
  const families = { log: { kind: 'log', log: { windowMs: 1, retainMs: 5 } } } as const;
  const store = await open('memory:', { ...options, ...backends, families });
  await store.put('a', 'has an object', { family: 'log' });
  await clock.advance(1000);
  await store.put('b', 'is in a head');
  // The log's file has expired; the other one would be merged after half a minute of rest.
  for (let pass = 0; pass < 10; pass += 1) {
    await clock.advance(1000);
    await store.gc();
  }
  expect((await store.stats()).totals.delta.files).toBe(1);
  expect((await store.stats()).pending.contentBytes).toBeGreaterThan(0);
  const forgotten = { ...newBackends(), objects: backends.objects };
  expect(await codeOf(() => open('memory:', { ...options, ...forgotten }))).toBe('CLORTHO_INVALID');
  await store.close();
});

it('nor is that of a store to which nothing was written yet', async () => {
  const backends = newBackends();
  await using _ = await open('memory:', { ...quiet, ...backends });
  const forgotten = { ...newBackends(), objects: backends.objects };
  expect(await codeOf(() => open('memory:', { ...quiet, ...forgotten }))).toBe('CLORTHO_INVALID');
});

it('two stores that were created in one place at the same time collect nothing', async () => {
  const { objects } = newBackends();
  const create = (): Promise<Store> => open('memory:', { ...quiet, ...newBackends(), objects });
  for (const store of await Promise.all([create(), create()])) {
    expect(await messageOf(() => store.gc())).toMatch(/another store has its files here too/);
    await store.close();
  }
});

it('a store whose creation ended before its claim makes it when it collects', async () => {
  const backends = newBackends();
  await using store = await open('memory:', { ...quiet, ...backends });
  const claims = [`store/${(await store.stats()).id}`];
  await backends.objects.delete(claims);
  await store.gc();
  expect(await objectKeys(backends.objects, 'store/')).toEqual(claims);
});

it('and so stops a twin that came before that', async () => {
  const backends = newBackends();
  await using store = await open('memory:', { ...quiet, ...backends });
  await backends.objects.delete(await objectKeys(backends.objects, 'store/'));
  await using twin = await open('memory:', { ...quiet, ...newBackends(), objects: backends.objects });
  for (const one of [store, twin]) expect(await codeOf(() => one.gc())).toBe('CLORTHO_INVALID');
});

it('a handle whose folder was deleted takes no write and collects nothing, but closes', async () => {
  const directory = join(await temporaryDirectory(), 'store');
  const store = await open(`file:${directory}`, quiet);
  await store.put('k', 'v');
  await (await store.snapshot()).close();
  await rm(directory, { recursive: true });
  expect(await codeOf(() => store.put('k', 'w'))).toBe('CLORTHO_CORRUPT');
  expect(await codeOf(() => store.gc())).toBe('CLORTHO_CORRUPT');
  await store.close();
});

it('a store stays in its folder when a link to it is turned elsewhere', async () => {
  const root = await temporaryDirectory();
  const link = join(root, 'current');
  for (const name of ['first', 'second']) await mkdir(join(root, name));
  await symlink('first', link);
  const store = await open(`file:${link}`, quiet);
  expect(store.name).toBe(`file:${link}/objects`);
  await rm(link);
  await symlink('second', link);
  await store.put('k', 'v');
  await store.close();
  await using again = await open(`file:${root}/first`, quiet);
  expect(text(await again.get('k'))).toBe('v');
});

/** Registers that can be taken back to what they were. */
function restorable(inner: RegisterStore): RegisterStore & { restored: readonly Register[] | undefined } {
  const store = {
    name: inner.name,
    supports: inner.supports,
    counters: inner.counters,
    restored: undefined as readonly Register[] | undefined,
    read: async (keys: readonly string[]) => {
      const { restored } = store;
      return restored === undefined
        ? inner.read(keys)
        : keys.map((wanted) => restored.find(({ key }) => key === wanted));
    },
    compareAndSwap: (...call: Parameters<RegisterStore['compareAndSwap']>) => inner.compareAndSwap(...call),
    list: (prefix: string) => inner.list(prefix),
    close: () => inner.close(),
  };
  return store;
}

describe('registers that were restored to an earlier moment', () => {
  const problem = /the registers went back, were they restored\? open the store again/;

  it.each([
    ['a commit', async (store: Store) => void (await store.put('k', '2'))],
    ['a split', async (store: Store) => void (await store.splitShard(0, 'm'))],
  ])('before %s end all changes of a process that knows it', async (_, change) => {
    const backends = newBackends();
    const registers = restorable(backends.registers);
    const store = await open('memory:', { ...quiet, ...backends, registers });
    await store.put('k', '1');
    const earlier = await Array.fromAsync(registers.list(''));
    await change(store);
    registers.restored = earlier;
    expect(await messageOf(() => store.get('k', { atLeast: 'latest' }))).toMatch(problem);
    // Others have come as far meanwhile.
    registers.restored = undefined;
    expect(await messageOf(() => store.put('k', '3'))).toMatch(problem);
    expect(await codeOf(() => store.get('k', { atLeast: 'latest' }))).toBe('CLORTHO_CORRUPT');
    await store.close();
    const again = await open('memory:', { ...quiet, ...backends });
    expect(text(await again.get('k'))).not.toBe('3');
    await again.close();
  });
});
