/** Many callers of one piece of work: what they share, and what is left of those who give up. */
import { ClorthoError, systemClock } from '@clortho/base';
import { headKey } from '@clortho/manifest';
import { virtualClock } from '@clortho/testkit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { open, type Store } from '../src/index.ts';
import { SharedRounds } from '../src/shared-rounds.ts';
import { codeOf, text } from './support/answers.ts';
import { type Gate, hookedRegisters, newBackends, newGate } from './support/backends.ts';
import { putAlone } from './support/put-alone.ts';
import { withTime } from './support/with-time.ts';

it('every caller is served by the first round that begins after it has asked, unless it gives up before', async () => {
  const caller = fc.record({ atMs: fc.nat(40), abortMs: fc.option(fc.nat(15)) });
  await fc.assert(
    fc.property(fc.array(caller), async (callers) => {
      const clock = virtualClock();
      const gone = new Set<number>();
      let running = 0;
      const rounds = new SharedRounds<readonly number[], number>(async (wishes) => {
        expect(++running).toBe(1);
        expect(wishes.filter((wish) => gone.has(wish))).toEqual([]);
        await clock.sleep(10);
        running -= 1;
        if (wishes.length === 3) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'three');
        return wishes;
      });
      const all = callers.map(async ({ atMs, abortMs }, number) => {
        await clock.sleep(atMs);
        const abort = new AbortController();
        const askedMs = clock.monotonic();
        const giveUp = async (ms: number): Promise<void> => {
          await clock.sleep(ms);
          gone.add(number);
          abort.abort();
        };
        const givingUp = abortMs === null ? undefined : giveUp(abortMs);
        const code = await codeOf(async () =>
          expect(await rounds.ask(number, abort.signal)).toContain(number),
        );
        expect(clock.monotonic() - askedMs).toBeLessThanOrEqual(Math.min(20, abortMs ?? 20));
        if (abortMs === null) expect(code).not.toBe('CLORTHO_ABORTED');
        await givingUp;
      });
      expect(await clock.advanceUntil(Promise.all(all), 1000)).toBe(true);
    }),
  );
});

it('a round waits for one pause, also if there is always another', async () => {
  const rounds = new SharedRounds(
    async () => 'done',
    () => systemClock.sleep(1),
  );
  expect(await rounds.ask(undefined, AbortSignal.timeout(10_000))).toBe('done');
});

/** Returns a store of two shards whose swaps wait at a gate once it is set. */
async function gatedStore() {
  const backends = newBackends();
  const held: { gate?: Gate | undefined; swaps: string[][] } = { swaps: [] };
  const registers = hookedRegisters(backends.registers, (call, keys, when) => {
    if (call !== 'swap' || when !== 'before') return undefined;
    held.swaps.push([...keys]);
    return held.gate?.wait();
  });
  const store = await open('memory:', { ...backends, registers, shards: ['m'], compaction: 'manual' });
  await store.write(['a', 'z'].map((key) => ({ type: 'put', key, value: 'v' })));
  await systemClock.sleep(2);
  held.swaps = [];
  held.gate = newGate();
  return { store, swaps: held.swaps, gate: held.gate };
}

async function floorsOf(store: Store): Promise<number[]> {
  return (await store.stats()).shards.map(({ floor }) => floor);
}

describe('reads of times that are open', () => {
  it('share a swap to the highest of them, on their own shard', async () => {
    const { store, swaps, gate } = await gatedStore();
    const now = systemClock.now();
    const [, other] = await floorsOf(store);
    const first = store.get('a', { asOf: now - 500 });
    await gate.reached;
    const ages = Array.from({ length: 100 }, (_, read) => (read * 37 + 11) % 100);
    const reads = ages.map((age) => store.get('a', { asOf: now - age }));
    await systemClock.sleep(20);
    gate.open();
    expect(new Set((await Promise.all([first, ...reads])).map(text))).toEqual(new Set(['v']));
    expect(swaps).toHaveLength(2);
    expect(await floorsOf(store)).toEqual([now, other]);
    await store.close();
  });

  it('are closed on the parts of a shard that another process has split', async () => {
    const options = { ...newBackends(), refreshMs: 1e9, compaction: 'manual' } as const;
    await using store = await open('memory:', options);
    await using other = await open('memory:', options);
    await other.splitShard(0, 'm');
    const now = systemClock.now();
    await store.get('z', { asOf: now });
    expect(await floorsOf(store)).toEqual([0, now]);
  });

  it('are unavailable where nobody knows what became of the swap', async () => {
    const backends = newBackends();
    let isDown = false;
    const registers = hookedRegisters(backends.registers, (call) => {
      if (isDown)
        throw new ClorthoError(call === 'swap' ? 'CLORTHO_OUTCOME_UNKNOWN' : 'CLORTHO_UNAVAILABLE', 'down');
    });
    const clock = virtualClock();
    await using store = await open('memory:', { ...backends, registers, clock, compaction: 'manual' });
    isDown = true;
    const read = codeOf(() => store.get('a', { asOf: clock.now() }));
    expect(await withTime(clock, read, 100)).toBe('CLORTHO_UNAVAILABLE');
  });

  it('close nothing once the store is closed', async () => {
    const { store, swaps, gate } = await gatedStore();
    const now = systemClock.now();
    const first = codeOf(() => store.get('a', { asOf: now - 500 }));
    await gate.reached;
    const second = codeOf(() => store.get('a', { asOf: now }));
    await systemClock.sleep(20);
    await store.close();
    gate.open();
    await first;
    expect([await second, swaps.length]).toEqual(['CLORTHO_CLOSED', 1]);
  });

  it('close nothing once they are given up', async () => {
    const { store, swaps, gate } = await gatedStore();
    const now = systemClock.now();
    const first = store.get('a', { asOf: now - 500 });
    await gate.reached;
    const abort = new AbortController();
    const given = codeOf(() => store.get('a', { asOf: now, signal: abort.signal }));
    await systemClock.sleep(20);
    abort.abort();
    expect(await given).toBe('CLORTHO_ABORTED');
    gate.open();
    await first;
    await store.put('z', 'w');
    expect(swaps).toHaveLength(2);
    expect((await floorsOf(store))[0]).toBe(now - 500);
    await store.close();
  });
});

it('reads of many sets of shards share few swaps, and none waits for a shard that it does not read', async () => {
  const backends = newBackends();
  const gate = newGate();
  let swaps = 0;
  let isSlow = false;
  const registers = hookedRegisters(backends.registers, (call, keys, when) => {
    if (call !== 'swap' || when !== 'before') return undefined;
    swaps += 1;
    return isSlow && keys.includes(headKey(7)) ? gate.wait() : systemClock.sleep(5);
  });
  const keys = 'abcdefgh'.split('');
  const options = { ...backends, registers, shards: keys.slice(1), compaction: 'manual' } as const;
  await using store = await open('memory:', options);
  isSlow = true;
  const now = systemClock.now();
  const slow = [200, 199].map((age) => store.getMany(['g', 'h'], { asOf: now - age }));
  await gate.reached;
  swaps = 0;
  const setOf = (bits: number): string[] => keys.filter((_, shard) => ((bits >> shard) & 1) === 1);
  await Promise.all(
    Array.from({ length: 64 }, (_, bits) => store.getMany(setOf(bits), { asOf: now - 63 + bits })),
  );
  expect(swaps).toBeLessThan(25);
  expect((await floorsOf(store)).slice(0, 6)).toEqual(Array(6).fill(now));
  gate.open();
  await Promise.all(slow);
});

it.each([0, 1, 2, 3, 4, 5, 6])(
  'closing waits for commits that are ahead of one given up %i ticks later',
  async (ticks) => {
    const backends = newBackends();
    const registers = hookedRegisters(backends.registers, (call, _, when) =>
      call === 'swap' && when === 'before' ? systemClock.sleep(5) : undefined,
    );
    const store = await open('memory:', { ...backends, registers, compaction: 'manual' });
    const abort = new AbortController();
    let done = 0;
    const puts = 'abcd'.split('').map((key) => putAlone(store, key));
    const last = codeOf(() => putAlone(store, 'e', { signal: abort.signal }));
    const counted = puts.map((put) => put.then(() => (done += 1)));
    await puts[0];
    for (let tick = 0; tick < ticks; tick += 1) await Promise.resolve();
    abort.abort();
    await store.close();
    await systemClock.sleep(0);
    expect(done).toBe(4);
    await Promise.all([...counted, last]);
  },
);

it('writes that are given up leave the queue while a commit hangs', async () => {
  const { store, gate } = await gatedStore();
  const first = store.put('a', 'first');
  await gate.reached;
  const kept = store.put('a', 'kept');
  for (let write = 0; write < 100; write += 1) {
    const abort = new AbortController();
    const given = codeOf(() => store.put('a', 'given up', { signal: abort.signal }));
    await systemClock.sleep(0);
    abort.abort();
    expect(await given).toBe('CLORTHO_ABORTED');
  }
  expect((await store.stats()).queued.batches).toBeLessThanOrEqual(2);
  gate.open();
  await Promise.all([first, kept]);
  expect(text(await store.get('a'))).toBe('kept');
  await store.close();
});

it('reads of a family that is new here share the look for it', async () => {
  const backends = newBackends();
  await using reader = await open('memory:', { ...backends, refreshMs: 1e9, compaction: 'manual' });
  await using writer = await open('memory:', { ...backends, refreshMs: 1e9, compaction: 'manual' });
  const { token } = await (await writer.createFamily('new')).put('k', 'v');
  const { reads } = backends.registers.counters;
  await Promise.all(Array.from({ length: 100 }, () => reader.get('k', { family: 'new', atLeast: token })));
  expect(backends.registers.counters.reads - reads).toBeLessThan(20);
});

it('a token is copied before a read returns, and a snapshot takes none', async () => {
  const backends = newBackends();
  await using reader = await open('memory:', { ...backends, refreshMs: 1e9, compaction: 'manual' });
  await using writer = await open('memory:', backends);
  await using snapshot = await writer.snapshot();
  const token = { ...(await writer.put('k', 'v')).token };
  expect(await codeOf(() => snapshot.get('k', { atLeast: token } as never))).toBe('CLORTHO_INVALID');
  expect(await codeOf(() => snapshot.scan({ atLeast: token } as never))).toBe('CLORTHO_INVALID');
  const scan = reader.scan({ atLeast: token });
  for (const shard of Object.keys(token)) Reflect.deleteProperty(token, shard);
  expect(text((await scan.next()).value?.value)).toBe('v');
});
