/** Changes beside a process that commits without a pause. */
import { ClorthoError, seededRandom } from '@clortho/base';
import { decodeStarving, encodeRecord, encodeStarving, STARVING_KEY } from '@clortho/manifest';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, text } from './support/answers.ts';
import {
  hookedObjects,
  hookedRegisters,
  newBackends,
  newGate,
  type RegisterHook,
} from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const NEAR_MS = 10;
const FAR_MS = 30;

/** Returns a hook for the calls that concern the list. */
function onList(hook: RegisterHook): RegisterHook {
  return (call, keys, ...rest) => keys[0] === STARVING_KEY && hook(call, keys, ...rest);
}

/** Returns a store of two shards, cut at `m`, to the first of which a process commits all the time. */
async function newScene(busyHook?: RegisterHook) {
  const [backends, clock, random] = [newBackends(), virtualClock(), seededRandom(1)];
  const run = <T>(work: Promise<T>): Promise<T> => withTime(clock, work, NEAR_MS);
  const processAt = async (oneWayMs: number, hook?: RegisterHook, more?: OpenOptions): Promise<Store> => {
    const registers = hookedRegisters(backends.registers, (...call) =>
      clock.sleep(oneWayMs).then(() => hook?.(...call)),
    );
    const options = {
      objects: backends.objects,
      registers,
      clock,
      random,
      tuning: { threads: 0 },
      shards: ['m'],
    };
    const store = await run(open('memory:', { ...options, compaction: 'manual', ...more }));
    onTestFinished(() => run(store.close()).catch(() => undefined));
    return store;
  };
  const busy = await processAt(NEAR_MS, busyHook);
  const putMs: number[] = [];
  let isOver = false;
  const writing = (async () => {
    while (!isOver) {
      const beganMs = clock.monotonic();
      await busy.put('busy', `${putMs.length}`);
      putMs.push(clock.monotonic() - beganMs);
    }
  })();
  const stop = (): Promise<void> => {
    isOver = true;
    return run(writing);
  };
  onTestFinished(stop);
  const read = async () => (await backends.registers.read([STARVING_KEY]))[0];
  return {
    clock,
    run,
    busy,
    stop,
    objects: backends.objects,
    processAt,
    /** How long the puts of the busy process took that were held up. */
    pauses: () => putMs.filter((ms) => ms > 10 * NEAR_MS),
    putMs,
    read,
    listed: async () => decodeStarving((await read())?.value ?? encodeStarving([])),
    async write(value: Uint8Array) {
      const change = { key: STARVING_KEY, expect: (await read())?.version ?? 0, value };
      await backends.registers.compareAndSwap([change]);
    },
  };
}

const CHANGES: Record<string, (store: Store) => Promise<unknown>> = {
  put: (store) => store.put('a', 'v'),
  condition: (store) => store.put('a', 'v', { ifAbsent: true }),
  transaction: (store) => store.transact(async (tx) => tx.put('z', (await tx.get('a')) ?? 'v')),
  split: (store) => store.splitShard(0, 'f'),
  truncation: (store) => store.truncateHistory(1),
  compaction: (store) => store.compact(),
  collection: (store) => store.gc().then(() => store.gc()),
};

describe('a change of a process that is farther from the registers', () => {
  it.each(Object.entries(CHANGES))('is given way to: %s', async (_, change) => {
    const { clock, run, busy, processAt, pauses, listed } = await newScene();
    const far = await processAt(FAR_MS);
    const beganMs = clock.monotonic();
    await run(change(far));
    expect(clock.monotonic() - beganMs).toBeLessThan(6000);
    await clock.advance(200);
    expect(await listed()).toEqual([]);
    expect(Math.max(...pauses())).toBeLessThan(1000);
    expect((await far.stats()).races).toMatchObject({ starved: expect.toBeOneOf([1, 2]), gaveWayMs: 0 });
    expect((await busy.stats()).races.gaveWayMs).toBeGreaterThan(0);
  });

  it.each(['condition', 'split', 'truncation'])(
    'is unavailable where the list has a later format, which stays: %s',
    async (name) => {
      const { run, processAt, pauses, read, write } = await newScene();
      await write(encodeRecord({ magic: 'CLsv', version: 2, name: 'later' }, []));
      const far = await processAt(FAR_MS);
      expect(await codeOf(() => run(CHANGES[name]?.(far) as Promise<unknown>))).toBe('CLORTHO_UNAVAILABLE');
      expect([(await read())?.version, pauses()]).toEqual([1, []]);
    },
  );

  it('outlasts twenty seconds of a process that does not look', async () => {
    const { clock, run, processAt, stop } = await newScene(onList(() => newGate().wait()));
    const far = await processAt(FAR_MS);
    const putting = codeOf(() => far.put('a', 'v'));
    await clock.advance(20_000);
    await stop();
    expect(await run(putting)).toBe('none');
  });

  it('replaces a list that is damaged', async () => {
    const { run, processAt, listed, write } = await newScene();
    await write(Uint8Array.of(1, 2, 3));
    await run((await processAt(FAR_MS)).splitShard(0, 'f'));
    expect(await listed()).toEqual([]);
  });

  it('asks again when it was struck off, or crowded out', async () => {
    let swaps = 0;
    const { run, processAt, write, listed } = await newScene();
    const others = Array.from({ length: 32 }, (_, at) => ({ token: `${at}`, shards: [7] }));
    const crowdOut = onList(
      (call, _, when) =>
        call === 'swap' && when === 'after' && ++swaps === 1 && write(encodeStarving(others)),
    );
    const far = await processAt(FAR_MS, crowdOut);
    await run(far.put('a', 'v').then(() => far.close()));
    expect(await listed()).toEqual(others.slice(1));
  });

  it('gives no way once it has asked, nor does its process to it', async () => {
    const { clock, run, processAt, write, listed } = await newScene(onList(() => newGate().wait()));
    const far = await processAt(FAR_MS);
    const splitting = codeOf(() => far.splitShard(0, 'f'));
    const hearList = async (): Promise<void> => {
      for (let at = 0; at < 10; at += 1) await run(far.put('z', 'v'));
    };
    while ((await listed()).length === 0) await clock.advance(NEAR_MS);
    await hearList();
    const truncating = codeOf(() => far.truncateHistory(1));
    while ((await listed()).length < 2) await clock.advance(NEAR_MS);
    await write(encodeStarving([...(await listed()), { token: 'gone', shards: [0] }]));
    await hearList();
    await run(Promise.all([splitting, truncating]));
    expect((await far.stats()).races.gaveWayMs).toBe(0);
  });

  it('goes on racing, and ends, where the list does not answer', async () => {
    const { clock, run, processAt, stop } = await newScene();
    const far = await processAt(
      FAR_MS,
      onList(() => newGate().wait()),
    );
    const splitting = far.splitShard(0, 'f');
    await clock.advance(1500);
    await stop();
    expect(await run(splitting)).toEqual({ left: 2, right: 3 });
  });

  it('stops others four times at most where it takes longer than they wait', async () => {
    const { clock, run, processAt, objects, pauses, stop } = await newScene();
    const slow = hookedObjects(objects, (call) => call === 'put' && clock.sleep(2500));
    const far = await processAt(FAR_MS, undefined, { objects: slow });
    const splitting = codeOf(() => far.splitShard(0, 'f'));
    await clock.advance(40_000);
    expect(pauses()).toHaveLength(4);
    await stop();
    expect(await run(splitting)).toBe('none');
  });

  it('leaves the list with its store, if that does not wait for it', async () => {
    const { clock, run, processAt, listed } = await newScene();
    const far = await processAt(FAR_MS);
    await run(far.gc());
    const collecting = codeOf(() => far.gc());
    while ((await listed()).length === 0) await clock.advance(NEAR_MS);
    await run(far.close());
    expect([await collecting, await listed()]).toEqual(['CLORTHO_CLOSED', []]);
  });

  it('is aborted at once between two races', async () => {
    const abort = new AbortController();
    const { clock, processAt, listed } = await newScene();
    const far = await processAt(FAR_MS);
    const putting = codeOf(() => far.put('a', 'v', { signal: abort.signal }));
    while ((await listed()).length === 0) await clock.advance(1);
    abort.abort();
    expect(await putting).toBe('CLORTHO_ABORTED'); // No time passes.
  });

  it('has its own outcome, whatever the list throws', async () => {
    let swaps = 0;
    const fail = onList((call) => {
      if (call === 'swap' && ++swaps > 1) throw new Error('no error of this store');
    });
    const { run, processAt } = await newScene();
    expect(await run((await processAt(FAR_MS, fail)).splitShard(0, 'f'))).toEqual({ left: 2, right: 3 });
  });

  it('is not given up with its store while it leaves the list', async () => {
    const { run, busy, processAt } = await newScene();
    let isWon = false;
    const hang = onList(() => isWon && newGate().wait());
    const far = await processAt(FAR_MS, hang, { closeMsMax: 100 });
    await run(far.put('a', 'v').then(() => (isWon = true)));
    await expect(run(far.close())).rejects.toThrow('batches=0');
    expect(text(await run(busy.get('a', { atLeast: 'latest' })))).toBe('v');
  });
});

describe('a busy process', () => {
  const GONE = { token: 'gone', shards: [0] };

  it('waits once for a change whose process is gone, and strikes it off', async () => {
    const { clock, pauses, listed, write } = await newScene();
    await write(encodeStarving([GONE]));
    await clock.advance(6000);
    expect(pauses()).toEqual([expect.closeTo(2000, -2.3)]);
    expect(await listed()).toEqual([]);
  });

  it('waits once even if it cannot strike it off', async () => {
    let swaps = 0;
    const refuse = onList((call) => {
      if (call === 'swap' && ++swaps > 0) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'denied');
    });
    const { clock, pauses, write } = await newScene(refuse);
    await write(encodeStarving([GONE]));
    await clock.advance(6000);
    expect([pauses().length, swaps]).toEqual([1, 1]);
  });

  it('waits no longer if the list stops answering', async () => {
    let calls = 0;
    const { clock, pauses, write } = await newScene(onList(() => ++calls > 2 && newGate().wait()));
    await write(encodeStarving([GONE]));
    await clock.advance(4000);
    expect(pauses()).toEqual([expect.closeTo(2000, -2.3)]);
  });

  it('does not wait for changes of other shards', async () => {
    const { clock, pauses, listed, write } = await newScene();
    await write(encodeStarving([{ ...GONE, shards: [1] }]));
    await clock.advance(4000);
    expect([pauses(), await listed()]).toEqual([[], [{ ...GONE, shards: [1] }]]);
  });

  it('takes no more of a list than a writer would keep', async () => {
    const { clock, pauses, write } = await newScene();
    const newer = Array.from({ length: 32 }, (_, at) => ({ token: `${at}`, shards: [1] }));
    await write(encodeStarving([GONE, ...newer]));
    await clock.advance(3000);
    expect(pauses()).toEqual([]);
  });

  it('follows a change from shard to shard', async () => {
    const { clock, pauses, write } = await newScene();
    for (const shard of [1, 0, 1]) {
      await write(encodeStarving([{ ...GONE, shards: [shard] }]));
      await clock.advance(700);
    }
    expect(pauses()).toEqual([expect.closeTo(400, -2.3)]);
  });

  it('goes on for half a second between pauses, however many ask', async () => {
    const { clock, putMs, write } = await newScene();
    for (let at = 0; at < 40; at += 1) {
      await write(encodeStarving([{ ...GONE, token: `${at}` }]));
      await clock.advance(100);
    }
    const pausedMs = putMs.filter((ms) => ms > 3 * NEAR_MS).reduce((sum, ms) => sum + ms, 0);
    expect(pausedMs).toBeGreaterThan(0);
    expect(pausedMs).toBeLessThan(1200);
  });

  it('waits for no look at the list', async () => {
    const { clock, putMs, pauses } = await newScene(onList(() => newGate().wait()));
    await clock.advance(3000);
    expect([putMs.length > 100, pauses()]).toEqual([true, []]);
  });

  it('looks twice a second, and one that commits seldom once in eight commits', async () => {
    const looks = [0, 0];
    const count = (at: 0 | 1): RegisterHook =>
      onList((_call, _keys, when) => when === 'before' && (looks[at] = (looks[at] as number) + 1));
    const { clock, run, processAt } = await newScene(count(0));
    const calm = await processAt(NEAR_MS, count(1));
    for (let at = 0; at < 17; at += 1) await run(Promise.all([calm.put('z', 'v'), clock.sleep(300)]));
    expect(looks).toEqual([10, 2]);
  });
});
