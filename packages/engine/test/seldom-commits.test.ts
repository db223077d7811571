/** Commits that something comes in the way of at the last moment: a split, a merge, an abort, the end of the store. */
import { ClorthoError } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';
import { withTime } from './support/with-time.ts';

const quiet: OpenOptions = {
  compaction: 'manual',
  refreshMs: 3_600_000,
  tuning: { threads: 0, blockBytes: 64, headFileBytes: 0 },
};
const cold: OpenOptions = { ...quiet, cacheBytes: 0, tableBytes: 0 };

/** Returns a store in whose next call of that kind on a file `step.run` comes first, once. */
async function interrupted(at: 'get' | 'put', options: OpenOptions = {}) {
  const backends = newBackends();
  const step: { run?: (() => unknown) | undefined } = {};
  const objects = hookedObjects(backends.objects, (call, key) => {
    if (call !== at || !key.startsWith('sst/')) return undefined;
    const { run } = step;
    step.run = undefined;
    return run?.();
  });
  const other = await open('memory:', { ...quiet, ...backends, ...options });
  const store = await open('memory:', { ...cold, ...backends, objects, ...options });
  return { store, other, step };
}

describe('a condition', () => {
  it.each([false, true])(
    'that holds is asked again if its shard is split before the swap: broken=%s',
    async (isBroken) => {
      const { store, other, step } = await interrupted('get');
      const { timestamp } = await store.put('k', 'first');
      step.run = async () => {
        await other.splitShard(0, 'm');
        if (isBroken) await other.put('k', 'other');
        await store.get('~', { atLeast: 'latest' });
      };
      const code = await codeOf(() => store.put('k', 'own', { ifVersion: timestamp }));
      expect([code, step.run]).toEqual([isBroken ? 'CLORTHO_CONFLICT' : 'none', undefined]);
      expect(text(await other.get('k', { atLeast: 'latest' }))).toBe(isBroken ? 'other' : 'own');
      await Promise.all([store.close(), other.close()]);
    },
  );

  it('fails by any one of hundreds, and writes nothing then', async () => {
    const { store, other } = await interrupted('get');
    const keys = Array.from({ length: 600 }, (_, index) => `k${1000 + index}`);
    await store.put('k1001', 'taken');
    const puts = keys.map((key) => ({ type: 'put', key, value: 'v', ifAbsent: true }) as const);
    const writes = [store.put('before', 'v'), store.write(puts)];
    expect(await Promise.all(writes.map((write) => codeOf(() => write)))).toEqual([
      'none',
      'CLORTHO_CONFLICT',
    ]);
    expect(await rowsOf(store.scan())).toEqual(['before=v', 'k1001=taken']);
    await Promise.all([store.close(), other.close()]);
  });
});

describe('a transaction', () => {
  it.each([false, true])(
    'checks a range whose newer files are collected meanwhile: changed=%s',
    async (isChanged) => {
      const clock = virtualClock();
      const { store, other, step } = await interrupted('get', { clock });
      await store.put('m1', '1');
      let attempts = 0;
      const transaction = store.transact(async (tx) => {
        attempts += 1;
        tx.put('count', `${(await rowsOf(tx.scan({ prefix: 'm' }))).length}`);
        if (attempts > 1) return;
        await other.write(
          ['a', isChanged ? 'm2' : 'n', 'z'].map((key) => ({ type: 'put', key, value: '2' })),
        );
        await store.get('~', { atLeast: 'latest' });
        step.run = async () => {
          await other.compact();
          for (let pass = 0; pass < 3; pass += 1) await Promise.all([clock.sleep(2), other.gc()]);
        };
      });
      await withTime(clock, transaction);
      expect([attempts, text(await store.get('count')), step.run]).toEqual(
        isChanged ? [2, '2', undefined] : [1, '1', undefined],
      );
      await Promise.all([store.close(), other.close()]);
    },
  );

  it('does not commit on a row that a filter has ended while it ran', async () => {
    const clock = virtualClock();
    const filter = {
      module: new URL('support/short-lived.js', import.meta.url).href,
      export: 'shortLived',
      name: 'short-lived',
      version: 1,
    };
    const store = await open('memory:', { ...quiet, clock, families: { f: { filter } } });
    await store.put('lease', 'for-5000', { family: 'f' });
    const seen: (string | undefined)[] = [];
    const transaction = store.transact(async (tx) => {
      seen.push(text(await tx.get('lease', { family: 'f' })));
      await clock.sleep(10);
      tx.put('k', 'v');
    });
    await withTime(clock, transaction);
    expect(seen).toEqual(['for-5000', undefined]);
    await store.close();
  });
});

describe('a write', () => {
  it('that is given up while its swap is lost is not tried again', async () => {
    const backends = newBackends();
    const other = await open('memory:', { ...quiet, ...backends });
    const stop = new AbortController();
    const registers = hookedRegisters(backends.registers, async (call, _, when) => {
      if (call !== 'swap' || when !== 'before' || stop.signal.aborted) return;
      await other.put('other', 'v');
      stop.abort();
    });
    const store = await open('memory:', { ...quiet, ...backends, registers });
    expect(await codeOf(() => store.put('k', 'v', { signal: stop.signal }))).toBe('CLORTHO_ABORTED');
    await store.put('next', 'v');
    expect(await rowsOf(store.scan())).toEqual(['next=v', 'other=v']);
    await Promise.all([store.close(), other.close()]);
  });

  it('that close has given up is not committed when its turn comes after all', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const other = await open('memory:', { ...quiet, ...backends, clock });
    await other.put('k', 'first');
    const gate = newGate();
    const registers = hookedRegisters(backends.registers, (call) => call === 'swap' && gate.wait());
    const store = await open('memory:', { ...quiet, ...backends, registers, clock, closeMsMax: 10 });
    await clock.advance(5);
    const closingTime = codeOf(() => store.get('k', { asOf: clock.now() }));
    await gate.reached;
    const put = codeOf(() => store.put('k', 'late'));
    await clock.advance(5);
    const closed = codeOf(() => store.close());
    expect(await withTime(clock, put)).toBe('CLORTHO_UNAVAILABLE');
    gate.open();
    await withTime(clock, Promise.all([closed, closingTime, clock.sleep(20)]));
    expect(text(await other.get('k', { atLeast: 'latest' }))).toBe('first');
    await other.close();
  });
});

describe('a merge', () => {
  it('whose inputs another process has merged and collected ends without an error', async () => {
    const clock = virtualClock();
    const { store, other, step } = await interrupted('get', { clock });
    for (const value of ['1', '2', '3']) await store.put('k', value);
    step.run = async () => {
      await other.get('k', { atLeast: 'latest' });
      await other.compact();
      for (let pass = 0; pass < 3; pass += 1) await Promise.all([clock.sleep(2), other.gc()]);
    };
    await withTime(clock, store.compact());
    expect([await rowsOf(store.scan()), step.run]).toEqual([['k=3'], undefined]);
    expect((await store.verify()).findings).toEqual([]);
    await Promise.all([store.close(), other.close()]);
  });
});

describe('a read that has to close a time', () => {
  it('fails as the registers do, and may be made again', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    let isAway = false;
    const registers = hookedRegisters(backends.registers, () => {
      if (isAway) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'away');
    });
    const store = await open('memory:', { ...quiet, ...backends, registers, clock });
    await store.put('k', 'v');
    await clock.advance(5);
    const asOf = clock.now();
    isAway = true;
    expect(
      await withTime(
        clock,
        codeOf(() => store.get('k', { asOf })),
        100,
      ),
    ).toBe('CLORTHO_UNAVAILABLE');
    isAway = false;
    expect(text(await withTime(clock, store.get('k', { asOf })))).toBe('v');
    await store.close();
  });
});
