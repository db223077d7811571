/** A small group waits for its callers, and goes without the last of them where their work fills the wait for its commit. */
import { systemClock } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Gathering } from '../../src/commit/gathering.ts';
import { open } from '../../src/index.ts';
import { hookedRegisters, newBackends } from '../support/backends.ts';

/** Callers of whom so many come in every turn, which takes a millisecond. */
interface Crowd {
  readonly callers: number;
  readonly perTurn: number;
}

/** Returns what gathers so many groups of a crowd, and tells their sizes and how long each has waited. */
function gatherer(commitMs: number, batchBytes = 100) {
  const waiting = { calls: 0, bytes: 0 };
  let nowMs = 0;
  let come = (): void => undefined;
  const pause = async (): Promise<void> => {
    nowMs += 1;
    come();
  };
  const gathering = new Gathering(waiting, { ...systemClock, monotonic: () => nowMs }, { pause });
  gathering.commitMs = commitMs;
  return async ({ callers, perTurn }: Crowd, groups: number) => {
    come = () => {
      waiting.calls = Math.min(callers, waiting.calls + perTurn);
      waiting.bytes = batchBytes * waiting.calls;
    };
    const [sizes, waitsMs]: [number[], number[]] = [[], []];
    while (sizes.length < groups) {
      const beganMs = nowMs;
      waiting.calls = 0;
      come();
      await gathering.wait();
      sizes.push(waiting.calls);
      waitsMs.push(nowMs - beganMs);
    }
    return { sizes, waitsMs };
  };
}

const times = (count: number, size: number): number[] => Array.from({ length: count }, () => size);

describe('a group', () => {
  it('goes with most of its callers where they are slower than a commit, and every sixteenth with all', async () => {
    const { sizes } = await gatherer(3)({ callers: 200, perTurn: 20 }, 33);
    expect(sizes).toEqual([200, ...times(15, 160), 200, ...times(15, 160), 200]);
  });

  it('leaves out no more than would come during its commit', async () => {
    const { sizes } = await gatherer(1)({ callers: 200, perTurn: 20 }, 3);
    expect(sizes).toEqual([200, 180, 180]);
  });

  it.each([
    ['commits are slower than they', 20, { callers: 200, perTurn: 20 }],
    ['commits take no time', 0, { callers: 200, perTurn: 20 }],
    ['they are few, and leave the thread idle', 2, { callers: 10, perTurn: 2 }],
  ])('waits for all callers where %s', async (_, commitMs, crowd) => {
    expect((await gatherer(commitMs)(crowd, 20)).sizes).toEqual(times(20, crowd.callers));
  });

  it('follows callers who become fewer at once, and more within sixteen groups', async () => {
    const gather = gatherer(3);
    await gather({ callers: 200, perTurn: 20 }, 2);
    expect((await gather({ callers: 100, perTurn: 20 }, 2)).sizes).toEqual([100, 80]);
    expect((await gather({ callers: 300, perTurn: 20 }, 16)).sizes).toEqual([...times(14, 80), 300, 240]);
  });

  it('does not take a turn in which nobody came for the end of a crowd that then turns out larger', async () => {
    const gather = gatherer(3);
    await gather({ callers: 25, perTurn: 20 }, 1);
    expect((await gather({ callers: 200, perTurn: 20 }, 1)).sizes).toEqual([200]);
  });

  it('never waits above 16 ms or beyond 64 KiB, and else has three quarters of a steady crowd at least', async () => {
    const crowds = fc.record({
      callers: fc.integer({ min: 1, max: 2000 }),
      perTurn: fc.integer({ min: 1, max: 300 }),
    });
    await fc.assert(
      fc.property(crowds, fc.nat(30), fc.nat(1000), async (crowd, commitMs, batchBytes) => {
        const { sizes, waitsMs } = await gatherer(commitMs, batchBytes)(crowd, 20);
        const [first = 0] = sizes;
        expect(Math.max(...waitsMs)).toBeLessThanOrEqual(16);
        expect((first - crowd.perTurn) * batchBytes).toBeLessThan(64 * 1024);
        // Where a limit has ended the first, nobody knows how many they are.
        const least = first === crowd.callers ? 0.75 * first : first;
        expect(Math.min(...sizes)).toBeGreaterThanOrEqual(least);
      }),
    );
  });
});

it('callers who were left out do their work while the swap is on its way, not before it', async () => {
  const CALLERS = 200;
  const turn = (): Promise<unknown> => new Promise(setImmediate);
  let nowMs = 0;
  let isOver = false;
  /** Those who have not come yet, and how many that were at every swap. */
  const working: (() => void)[] = [];
  const left: number[] = [];
  const backends = newBackends();
  const registers = hookedRegisters(backends.registers, (call, keys, when) => {
    if (call !== 'swap' || when !== 'before' || keys[0]?.endsWith('/head') !== true) return undefined;
    left.push(working.length);
    return turn()
      .then(turn)
      .then(turn)
      .then(() => undefined);
  });
  await using store = await open('memory:', {
    ...backends,
    registers,
    compaction: 'manual',
    clock: { ...systemClock, monotonic: () => nowMs },
  });
  const call = async (_: unknown, caller: number): Promise<void> => {
    while (!isOver) {
      await store.put(`${caller}`, '');
      if (!isOver) await new Promise<void>((resolve) => working.push(resolve));
    }
  };
  const calls = Array.from({ length: CALLERS }, call);
  for (; !isOver; nowMs += 1) {
    await turn();
    isOver = left.length > 12;
    for (const come of working.splice(0, isOver ? CALLERS : 20)) come();
  }
  await Promise.all(calls);
  expect(left.slice(6, 12)).toEqual(times(6, 40));
});
