/** Behind a proxy that sends a swap twice: no commit is made twice, and a handle that was merely behind goes on. */
import { ClorthoError } from '@clortho/base';
import { TOKEN_WINDOW } from '@clortho/manifest';
import type { RegisterStore } from '@clortho/registers';
import { type VirtualClock, virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { open, type Store } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import { hookedObjects, newBackends, type ObjectHook } from './support/backends.ts';

interface Scene {
  /** Behind the proxy; it never refreshes by itself. */
  readonly store: Store;
  readonly clock: VirtualClock;
  readonly rival: Store;
  readonly rivalClock: VirtualClock;
  readonly registers: RegisterStore;
  /** What happens between the two copies of each of the next swaps. */
  readonly replays: (() => Promise<void>)[];
}

async function scene(hook: ObjectHook = () => undefined): Promise<Scene> {
  const { objects, registers } = newBackends();
  const [clock, rivalClock] = [virtualClock(), virtualClock()];
  const replays: Scene['replays'] = [];
  const proxy: RegisterStore = {
    ...registers,
    supports: { atomicMany: true },
    async compareAndSwap(changes) {
      const between = replays.shift();
      if (between !== undefined) await registers.compareAndSwap(changes).then(between);
      return registers.compareAndSwap(changes);
    },
  };
  const quiet = { compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0 } } as const;
  const rival = await open('memory:', { ...quiet, objects, registers, clock: rivalClock });
  const store = await open('memory:', {
    ...quiet,
    objects: hookedObjects(objects, hook),
    registers: proxy,
    clock,
  });
  onTestFinished(() => store.close().then(() => rival.close()));
  return { store, clock, rival, rivalClock, registers, replays };
}

async function commit(store: Store, count: number): Promise<void> {
  for (let index = 0; index < count; index += 1) await store.put('a', 'v');
}

describe.each<[string, (scene: Scene) => Promise<void>]>([
  [
    'many changes',
    async ({ rival, rivalClock }) => {
      await commit(rival, 1);
      for (let index = 0; index < 2 * TOKEN_WINDOW; index += 1) {
        rivalClock.shiftNow(10);
        await rival.truncateHistory(rivalClock.now());
      }
    },
  ],
  [
    'a split and the collection of garbage',
    async ({ rival, rivalClock }) => {
      await commit(rival, 40);
      await rival.splitShard(0, 'm');
      for (let pass = 0; pass < 3; pass += 1) await rivalClock.advance(10).then(() => rival.gc());
    },
  ],
])('where tokens are forgotten through %s', (_, forget) => {
  it('a replayed commit is unknown, and not made again', async () => {
    const here = await scene();
    here.replays.push(async () => {
      await here.rival.put('k', 'later');
      await forget(here);
    });
    expect(await codeOf(() => here.store.put('k', 'first'))).toBe('CLORTHO_OUTCOME_UNKNOWN');
    expect(text(await here.store.get('k', { atLeast: 'latest' }))).toBe('later');
  });

  it.each([
    ['was behind for a second', 1e6, 0],
    ['has slept, and whose clock is late,', 60e6, 3600e6],
  ])('a handle that %s writes', async (_, micros, rivalMicros) => {
    const here = await scene();
    here.rivalClock.shiftNow(rivalMicros);
    await forget(here);
    here.clock.shiftNow(micros);
    await here.store.put('k', 'v');
    expect(text(await here.rival.get('k', { atLeast: 'latest' }))).toBe('v');
  });
});

it('a handle that is behind, and cannot read the checkpoint, knows that it has committed nothing', async () => {
  const { store, clock, rival } = await scene((call, key) => {
    if (call === 'get' && key.startsWith('checkpoint/'))
      throw new ClorthoError('CLORTHO_UNAVAILABLE', 'down');
  });
  await commit(rival, 40);
  clock.shiftNow(1e6);
  expect(await codeOf(() => store.put('k', 'v'))).toBe('CLORTHO_UNAVAILABLE');
});

it('writes read a head once in five seconds, and not after a refresh', async () => {
  const { store, clock, registers } = await scene();
  const readsOfWrites = async (): Promise<number> => {
    const before = registers.counters.reads;
    await commit(store, 3);
    return registers.counters.reads - before;
  };
  expect(await readsOfWrites()).toBe(0);
  clock.shiftNow(6e6);
  expect(await readsOfWrites()).toBe(1);
  clock.shiftNow(6e6);
  await store.get('a', { atLeast: 'latest' });
  expect(await readsOfWrites()).toBe(0);
});
