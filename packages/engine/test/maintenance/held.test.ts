/** Compaction beside snapshots: those that are there, and one that is being made, which may come to pin anything. */

import type { Plan } from '@clortho/compaction';
import type { ShardState } from '@clortho/manifest';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import type { Family } from '../../src/catalog/family.ts';
import { type OpenOptions, open } from '../../src/index.ts';
import { KnownPins } from '../../src/maintenance/known-pins.ts';
import { keepingAll } from '../../src/maintenance/strategies.ts';
import type { HeldReader } from '../../src/snapshot/held.ts';
import { text } from '../support/answers.ts';
import { hookedObjects, newBackends, newGate } from '../support/backends.ts';

describe('while a snapshot that does not come to an end holds everything', () => {
  /** Returns a store that has overwritten a key 60 times since, a tenth of a second apart, and how many runs it had at most. */
  async function newScene(options: OpenOptions) {
    const [clock, backends, gate] = [virtualClock(), newBackends(), newGate()];
    const store = await open('memory:', { ...backends, ...options, clock, refreshMs: 1e9 });
    await store.put('k', 'first');
    const objects = hookedObjects(backends.objects, (call) => (call === 'put' ? gate.wait() : undefined));
    const slow = await open('memory:', { ...backends, objects, readOnly: true, clock: virtualClock() });
    const snapshot = slow.snapshot();
    await gate.reached;
    let runs = 0;
    for (let index = 0; index < 60; index += 1) {
      await store.put('k', `${index}`);
      await clock.advance(100);
      runs = Math.max(runs, (await store.stats()).totals.delta.runs);
    }
    const rows = async (): Promise<number> => {
      const { delta, current, history } = (await store.stats()).totals;
      return delta.rows + current.rows + history.rows;
    };
    const end = async (): Promise<void> => {
      gate.open();
      await using made = await snapshot;
      expect(text(await made.get('k'))).toBe('first');
    };
    const close = () => Promise.all([store.close(), slow.close()]);
    return { store, clock, runs, rows, end, close };
  }

  it('runs are merged, and compact() ends where no history is given up', async () => {
    const { store, runs, rows, end, close } = await newScene({ tuning: { threads: 0 } });
    expect(runs).toBeLessThanOrEqual(11);
    await store.compact();
    expect(await rows()).toBe(61);
    await end();
    await close();
  });

  it.each([
    ['within delta', {}],
    ['into base', { baseBytes: 1 }],
  ])('merges %s drop nothing, until it has ended', async (_, tuning) => {
    const families = { default: { retention: { keepMs: 200 } } };
    const { store, clock, runs, rows, end, close } = await newScene({
      families,
      tuning: { threads: 0, ...tuning },
    });
    expect(runs).toBeLessThanOrEqual(11);
    let isCompacted = false;
    const compacted = store.compact().finally(() => (isCompacted = true));
    await clock.advance(500);
    expect([isCompacted, await rows()]).toEqual([false, 61]);
    await end();
    await clock.advance(100);
    await compacted;
    expect(await rows()).toBeLessThan(61);
    await close();
  });

  it('history is dropped soon after it has ended, though nothing else happens', async () => {
    const families = { default: { retention: { keepMs: 200 } } };
    const { clock, rows, end, close } = await newScene({
      families,
      tuning: { threads: 0, baseBytes: 1, historyBucketMs: 1000 },
    });
    await clock.advance(40_000);
    expect(await rows()).toBe(61);
    await end();
    await clock.advance(100);
    expect(await rows()).toBeLessThan(30);
    await close();
  });

  it('History is not merged', () => {
    const plan = { kind: 'merge', output: 'history', inputs: [] } as unknown as Plan;
    expect(
      keepingAll(() => plan, { files: [], horizon: 5, pins: [], upper: 9 }, {} as Family, {}),
    ).toBeUndefined();
  });

  it('operands stay in delta, and are merged there', async () => {
    const families = { list: { merge: 'append', retention: { keepMs: 200 } } } as const;
    const { store, clock, end, close } = await newScene({ families, tuning: { threads: 0, baseBytes: 1 } });
    const list = store.family('list');
    const tiers = async () =>
      (await store.stats()).shards[0]?.families.find(({ family }) => family === 'list');
    // Until it has a horizon, nothing is held back.
    for (let index = 0; index < 40; index += 1) {
      await list.merge('k', 'x');
      await clock.advance(100);
    }
    expect((await tiers())?.delta.rows).toBeGreaterThan(30);
    expect((await tiers())?.delta.runs).toBeLessThanOrEqual(11);
    await end();
    await close();
  });
});

it('pins that were read serve for a second, and for no horizon that has moved since', async () => {
  const clock = virtualClock();
  const stateAt = (upper: number, shard = 0): ShardState => ({ head: { shard, upper } }) as ShardState;
  const horizonIn = ({ head }: ShardState): number => head.upper;
  const reader = { read: () => Promise.resolve({ everything: false, pins: [{ times: [[0, 3]] }] }) };
  const pins = new KnownPins(reader as unknown as HeldReader, clock);
  const known = (): boolean[] =>
    [stateAt(5), stateAt(6), stateAt(5, 1)].map((state) => pins.areKnown(state, horizonIn));
  expect(known()).toEqual([false, false, false]);
  await pins.read({ map: { splits: [], shards: [0] }, shards: [stateAt(5)] }, new AbortController().signal);
  await clock.advance(999);
  expect(known()).toEqual([true, false, false]);
  expect(pins.of(stateAt(5), horizonIn)).toEqual([3]);
  await clock.advance(1);
  expect(known()).toEqual([false, false, false]);
});
