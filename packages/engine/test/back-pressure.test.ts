/** Writes while compaction has fallen behind: delayed, stopped, refused, let through. */
import { randomBytes } from 'node:crypto';
import { abortable, ClorthoError, systemClock } from '@clortho/base';
import { type VirtualClock, virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { open, type Store, type Tuning } from '../src/index.ts';
import { codeOf, rowsOf } from './support/answers.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate, objectKeys } from './support/backends.ts';
import { putAlone } from './support/put-alone.ts';

const tuning: Tuning = { threads: 0, deltaRuns: 3, runsSoft: 8, runsHard: 16 };
const LOG_WINDOW_MS = 10_000;

/** Merges must read what they merge from the object store: nothing is kept in memory. */
async function storeWith(
  read: () => Promise<void> | undefined,
  own: Tuning = tuning,
  queueBytes = 1e6,
): Promise<{ store: Store; clock: VirtualClock }> {
  const clock = virtualClock();
  const backends = newBackends();
  const objects = hookedObjects(backends.objects, (call, key, signal) => {
    if (call !== 'get' || !key.startsWith('sst/')) return undefined;
    return abortable(Promise.resolve(read()), signal);
  });
  const families = { other: {}, log: { kind: 'log' as const, log: { windowMs: LOG_WINDOW_MS } } };
  const options = {
    ...backends,
    objects,
    clock,
    families,
    tuning: own,
    queueBytes,
    tableBytes: 0,
    cacheBytes: 0,
    refreshMs: 1e9,
  };
  return { clock, store: await open('memory:', options) };
}

/** Tells whether `work` is done when `ms` have passed, and lets no more time pass than it takes, in tenths. */
async function isDoneWithin(clock: VirtualClock, work: Promise<unknown>, ms: number): Promise<boolean> {
  let isDone = false;
  const done = work.finally(() => (isDone = true));
  done.catch(() => undefined);
  for (let tenth = 0; !isDone && tenth <= 10; tenth += 1) {
    if (tenth > 0) await clock.advance(ms / 10);
    for (let turn = 0; !isDone && turn < 10; turn += 1) await systemClock.sleep(0);
  }
  return isDone;
}

/** Writes one batch after the other, as long as each is done within `ms`; returns how long they took in all. */
async function write(store: Store, clock: VirtualClock, count: number, ms: number): Promise<number> {
  const begun = clock.monotonic();
  for (let index = 0; index < count; index += 1)
    expect(await isDoneWithin(clock, store.put(`k${index}`, 'v'), ms)).toBe(true);
  return clock.monotonic() - begun;
}

describe('writes to a place where compaction has fallen behind', () => {
  it('are delayed more and more, then stopped, and go on when it has caught up', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    expect(await write(store, clock, 8, 0)).toBe(0);
    const first = await write(store, clock, 4, 10);
    const second = await write(store, clock, 4, 10);
    expect(first).toBeGreaterThan(4);
    expect(second).toBeGreaterThan(2 * first);
    const stopped = store.put('last', 'v');
    expect(await isDoneWithin(clock, stopped, 5000)).toBe(false);
    expect((await store.stats()).backPressure).toMatchObject({
      load: 1,
      delays: 7,
      stops: 1,
      stopMs: 5000,
      refusals: 0,
    });
    // What is waited for shows.
    const [job] = (await store.stats()).compaction.running;
    const merging = { family: 'default', reason: '4 of too many delta runs', rowsRead: 0, rowsTotal: 4 };
    expect(job).toMatchObject(merging);
    gate.open();
    while ((await store.stats()).compaction.jobs === 0) await systemClock.sleep(0);
    expect(await isDoneWithin(clock, stopped, 100)).toBe(true);
    const { backPressure } = await store.stats();
    expect(backPressure).toMatchObject({ stops: 1, refusals: 0 });
    expect(backPressure.stopMs).toBeGreaterThanOrEqual(5000);
    expect(await rowsOf(store.scan())).toHaveLength(9);
    await store.close();
    expect(clock.pending).toBe(0);
  });

  it('leave no load behind once it has caught up, although nobody writes any more', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await write(store, clock, 12, 10);
    expect((await store.stats()).backPressure.load).toBeGreaterThan(0);
    gate.open();
    await store.compact();
    expect((await store.stats()).backPressure.load).toBe(0);
    await store.close();
  });

  it('are refused if it does not catch up, may be aborted, and leave other families alone', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await write(store, clock, 16, 100);
    expect(await isDoneWithin(clock, store.put('k', 'v', { family: 'other' }), 0)).toBe(true);
    // Who is refused comes again at once, and keeps nobody else waiting for it.
    const again = store.put('again', 'v').catch(() => store.put('again', 'v'));
    const puts = [
      codeOf(() => store.put('refused', 'v')),
      codeOf(() => putAlone(store, 'one of its own')),
      codeOf(() => store.put('behind them', 'v', { family: 'other' })),
      codeOf(() => store.put('refused as well', 'v')),
    ];
    const refused = Promise.all(puts);
    expect(await isDoneWithin(clock, refused, 29_000)).toBe(false);
    expect(await isDoneWithin(clock, refused, 2000)).toBe(true);
    const unavailable = 'CLORTHO_UNAVAILABLE';
    expect(await refused).toEqual([unavailable, unavailable, 'none', unavailable]);
    const stop = new AbortController();
    const aborted = codeOf(() => store.put('aborted', 'v', { signal: stop.signal }));
    await clock.advance(100);
    stop.abort();
    expect(await aborted).toBe('CLORTHO_ABORTED');
    expect((await store.stats()).backPressure.refusals).toBe(1);
    gate.open();
    await store.close();
    await again;
    expect(clock.pending).toBe(0);
  });

  it('are refused without the puts to other shards that share their batch', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await store.splitShard(0, 'k');
    await write(store, clock, 16, 100);
    const putting = (keys: string[]) => keys.map((key) => codeOf(() => store.put(key, key)));
    const first = putting(['a', 'x', 'bb', 'yyy', 'c']);
    await clock.advance(100);
    const codes = Promise.all([...first, ...putting(['d', 'z']), codeOf(() => store.del('a'))]);
    expect(await isDoneWithin(clock, codes, 31_000)).toBe(true);
    const refused = 'CLORTHO_UNAVAILABLE';
    expect(await codes).toEqual(['none', refused, 'none', refused, 'none', 'none', refused, 'none']);
    gate.open();
    expect(await rowsOf(store.scan({ lt: 'k' }))).toEqual(['bb=bb', 'c=c', 'd=d']);
    expect(await rowsOf(store.scan({ gte: 'l' }))).toEqual([]);
    expect((await store.stats()).queued).toEqual({ batches: 0, bytes: 0 });
    await store.close();
  });

  it('hold up no range delete that ends where their shard begins', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await store.splitShard(0, 'k');
    await write(store, clock, 16, 100);
    const deleting = (end: string) => store.write([{ type: 'deleteRange', start: 'a', end }]);
    expect(await isDoneWithin(clock, deleting('j'), 0)).toBe(true);
    expect(await isDoneWithin(clock, deleting('k'), 0)).toBe(true);
    const across = deleting('k0');
    expect(await isDoneWithin(clock, across, 1000)).toBe(false);
    gate.open();
    await store.close();
    await across;
  });

  it('hold up none of those that were let through, although these need a commit each', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await write(store, clock, 16, 100);
    const again = store.put('again', 'v').catch(() => store.put('again', 'v'));
    const others = ['a', 'b', 'c'].map((key) => putAlone(store, key, { family: 'other' }));
    expect(await isDoneWithin(clock, Promise.all(others), 31_000)).toBe(true);
    gate.open();
    expect(await rowsOf(store.scan({ family: 'other' }))).toEqual(['a=v', 'b=v', 'c=v']);
    await store.close();
    await again;
  });

  it('are refused one after the other where the next ones wait for room', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait(), tuning, 10);
    await write(store, clock, 16, 100);
    const first = codeOf(() => store.put('first', 'value'));
    const second = codeOf(() => store.put('second', 'value'));
    expect(await isDoneWithin(clock, first, 31_000)).toBe(true);
    expect(await first).toBe('CLORTHO_UNAVAILABLE');
    expect(await isDoneWithin(clock, second, 20_000)).toBe(false);
    expect(await isDoneWithin(clock, second, 15_000)).toBe(true);
    expect(await second).toBe('CLORTHO_UNAVAILABLE');
    gate.open();
    await store.close();
  });

  it('keep nobody waiting, and no room, once they are aborted', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait(), tuning, 10);
    await write(store, clock, 16, 100);
    const stop = new AbortController();
    const aborted = codeOf(() => store.put('aborted', 'value', { signal: stop.signal }));
    await clock.advance(100);
    const other = store.put('k', 'v', { family: 'other' });
    expect(await isDoneWithin(clock, other, 1000)).toBe(false);
    stop.abort();
    expect(await aborted).toBe('CLORTHO_ABORTED');
    expect(await isDoneWithin(clock, other, 100)).toBe(true);
    gate.open();
    await store.close();
  });

  it('are stopped, too, if they come while others are delayed', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await write(store, clock, 16, 100);
    for (let index = 0; index < 12; index += 1)
      expect(await isDoneWithin(clock, store.put('k', `${index}`, { family: 'other' }), 100)).toBe(true);
    const delayed = store.put('k', 'v', { family: 'other' });
    await isDoneWithin(clock, delayed, 0);
    const stopped = store.put('k', 'v');
    expect(await isDoneWithin(clock, stopped, 1000)).toBe(false);
    expect((await store.stats()).shards[0]?.families[0]?.delta.runs).toBe(16);
    gate.open();
    await store.close();
    await Promise.all([delayed, stopped]);
  });

  it('are let through when the store is closed', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await write(store, clock, 16, 100);
    const waiting = store.put('last', 'v');
    await clock.advance(1000);
    await store.close();
    expect((await waiting).timestamp).toBeGreaterThan(0);
    expect(clock.pending).toBe(0);
  });

  it('are delayed but never stopped where compaction fails again and again', async () => {
    const { store, clock } = await storeWith(() =>
      Promise.reject(new ClorthoError('CLORTHO_UNAVAILABLE', 'the disk says no')),
    );
    await write(store, clock, 12, 100);
    for (let second = 0; second < 60; second += 1) {
      await clock.advance(1000);
      while ((await store.stats()).compaction.running.length > 0) await systemClock.sleep(0);
    }
    expect((await store.stats()).compaction.failing).toMatchObject([{ family: 'default' }]);
    await write(store, clock, 30, 100);
    const { backPressure } = await store.stats();
    expect(backPressure).toMatchObject({ stops: 0, refusals: 0, load: 0.99 });
    await store.close();
    expect(clock.pending).toBe(0);
  });

  it.each(['default', 'log'])(
    'go on in family %s even if no limit is as high as what makes merges due',
    async (family) => {
      const own = { threads: 0, runsSoft: 0, runsHard: 1 };
      const { store, clock } = await storeWith(() => undefined, own);
      for (let index = 0; index < 40; index += 1) {
        const written = store.put(`k${index}`, 'v', { family });
        expect(await isDoneWithin(clock, written, 1000)).toBe(true);
      }
      expect((await store.stats()).compaction.jobs).toBeGreaterThan(1);
      await store.close();
    },
  );

  it('count what one commit is adding', async () => {
    const gate = newGate();
    const { store, clock } = await storeWith(() => gate.wait());
    await write(store, clock, 15, 100);
    const last = ['a', 'b', 'c'].map(async (key) => {
      await systemClock.sleep(0);
      await store.put(key, 'v');
    });
    for (let turn = 0; turn < 20; turn += 1) await clock.advance(500);
    expect((await store.stats()).shards[0]?.families[0]?.delta.runs).toBe(16);
    await store.close();
    await Promise.all(last);
  });

  it.each([
    ['small commits', 1, (store: Store, key: string) => store.put(key, 'v')],
    ['commits of their own, several on their way', 4, putAlone],
    ['commits with conditions', 4, (store: Store, key: string) => store.put(key, 'v', { ifAbsent: true })],
  ])('leave no more than eleven runs, those in the head included: %s', async (_, callers, put) => {
    const [clock, backends, gate] = [virtualClock(), newBackends(), newGate()];
    // Before a merge begins, it is looked up what snapshots hold.
    const registers = hookedRegisters(backends.registers, (call) =>
      call === 'list' ? gate.wait() : undefined,
    );
    const own = { threads: 0, headFileBytes: 100_000 };
    const store = await open('memory:', { ...backends, registers, clock, tuning: own, refreshMs: 1e9 });
    await write(store, clock, 9, 0);
    const rest = Promise.all(
      Array.from({ length: callers }, async (_, caller) => {
        for (let index = 0; index < 8; index += 1) await put(store, `${caller}/${index}`);
      }),
    );
    expect(await isDoneWithin(clock, rest, 1000)).toBe(false);
    expect((await store.stats()).totals.delta.runs).toBe(11);
    gate.open();
    // No time passes: nobody is delayed, and who was stopped is told when to go on.
    await rest;
    expect((await store.stats()).backPressure.delays).toBe(0);
    await store.close();
    expect(clock.pending).toBe(0);
  });

  it('leave no more than eleven runs where a shared commit and four of their own begin at seven', async () => {
    const [clock, backends, gate, swaps] = [virtualClock(), newBackends(), newGate(), newGate()];
    let isSlow = false;
    const registers = hookedRegisters(backends.registers, (call) => {
      if (call === 'list') return gate.wait();
      return call === 'swap' && isSlow ? swaps.wait() : undefined;
    });
    const own = { threads: 0, headFileBytes: 100_000 };
    const store = await open('memory:', { ...backends, registers, clock, tuning: own, refreshMs: 1e9 });
    await write(store, clock, 7, 0);
    isSlow = true;
    const alone = (key: string): Promise<unknown> => putAlone(store, key);
    const rest = Promise.all([store.put('shared', 'v'), ...['a', 'b', 'c', 'd'].map(alone)]);
    await isDoneWithin(clock, rest, 100);
    swaps.open();
    expect(await isDoneWithin(clock, rest, 100)).toBe(false);
    expect((await store.stats()).totals.delta.runs).toBe(11);
    gate.open();
    await rest;
    await store.close();
  });

  it('go on, small as they are, beside a merge into base that holds nine runs and has used up the rate', async () => {
    const [clock, backends, gate] = [virtualClock(), newBackends(), newGate()];
    let isNext = false;
    const objects = hookedObjects(backends.objects, (call, key) => {
      if (!isNext || call !== 'put' || !key.startsWith('sst/')) return undefined;
      isNext = false;
      return gate.wait();
    });
    const own = { threads: 0, headFileBytes: 4096, bytesPerSecond: 100_000 };
    const store = await open('memory:', { ...backends, objects, clock, tuning: own, refreshMs: 1e9 });
    await store.put('large', randomBytes(2 ** 21));
    await write(store, clock, 8, 0);
    isNext = true;
    const compacting = store.compact();
    while (!(await isDoneWithin(clock, gate.reached, 100)));
    for (let index = 0; index < 40; index += 1) {
      expect(await isDoneWithin(clock, store.put(`later ${index}`, randomBytes(50)), 100)).toBe(true);
      expect((await store.stats()).totals.delta.runs).toBeOneOf([10, 11]);
    }
    gate.open();
    await compacting;
    await store.close();
  });

  it('go on beside a compaction on demand that has more large parts than jobs may run', async () => {
    const [clock, backends, gate] = [virtualClock(), newBackends(), newGate()];
    const own = { ...tuning, fileBytes: 100_000, partBytes: 200_000, headFileBytes: 4096 };
    await using loader = await open('memory:', {
      ...backends,
      clock,
      tuning: own,
      families: { other: {} },
      compaction: 'manual',
    });
    const rows = (step: number) =>
      Array.from({ length: 2000 / step }, (_, at) => ({
        type: 'put' as const,
        key: `${10_000 + at * step}`,
        value: randomBytes(1000),
      }));
    await clock.advanceUntil(
      loader
        .write(rows(1))
        .then(() => loader.compact())
        .then(() => loader.write(rows(100))),
      1000,
    );
    const large = new Set(await objectKeys(backends.objects, 'sst/'));
    const objects = hookedObjects(
      backends.objects,
      (call, key) => call === 'get' && large.has(key) && gate.wait(),
    );
    const store = await open('memory:', { ...backends, objects, clock, tuning: own, refreshMs: 1e9 });
    const compacting = store.compact();
    while (!(await isDoneWithin(clock, gate.reached, 100)));
    for (let index = 0; index < 40; index += 1)
      expect(await isDoneWithin(clock, store.put(`${index}`, 'v', { family: 'other' }), 200)).toBe(true);
    gate.open();
    while (!(await isDoneWithin(clock, compacting, 100)));
    expect(
      (await store.stats()).shards[0]?.families.find(({ family }) => family === 'default')?.delta.runs ?? 0,
    ).toBe(0);
    await store.close();
  });

  it('are not held back by what a log keeps', async () => {
    const few = { threads: 0, runsSoft: 2, runsHard: 4, debtBytesSoft: 500, debtBytesHard: 1000 };
    const { store, clock } = await storeWith(() => undefined, few);
    for (let window = 0; window < 10; window += 1) {
      expect(await isDoneWithin(clock, store.put(`k${window}`, 'v', { family: 'log' }), 0)).toBe(true);
      await clock.advance(LOG_WINDOW_MS);
    }
    expect((await store.stats()).pending.bytes).toBeGreaterThan(1000);
    expect((await store.stats()).backPressure).toMatchObject({ delays: 0, stops: 0 });
    await store.close();
  });
});
