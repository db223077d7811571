/** Machines whose clock was wrong for a while: what they have done costs nobody anything that stays. */
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open } from '../src/index.ts';
import { codeOf, rowsOf, text } from './support/answers.ts';
import { type Backends, newBackends, objectKeys } from './support/backends.ts';

const YEAR_MICROS = 365 * 86_400_000_000;
const DAY_MS = 86_400_000;
const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0, fileBytes: 300 } };
const families = {
  log: { kind: 'log', log: { windowMs: 1000, retainMs: 30 * DAY_MS } },
  kept: { retention: { keepMs: 7 * DAY_MS } },
} as const;

async function withHistory(backends: Backends): Promise<void> {
  const right = await open('memory:', { ...quiet, ...backends, clock: virtualClock(), families });
  for (const value of ['1', '2', '3'])
    for (const family of ['log', 'kept']) await right.put(family === 'log' ? value : 'k', value, { family });
  await right.close();
}

/** Writes some history, and then one row by a machine that lives a year later. */
async function withOneAhead(backends: Backends): Promise<void> {
  await withHistory(backends);
  const ahead = virtualClock();
  ahead.shiftNow(YEAR_MICROS);
  const wrong = await open('memory:', { ...quiet, ...backends, clock: ahead });
  await wrong.put('from', 'the future');
  await wrong.close();
}

describe('a commit from a year ahead', () => {
  it('makes neither logs nor history old', async () => {
    const backends = newBackends();
    await withOneAhead(backends);
    const clock = virtualClock();
    await clock.advance(5000);
    const store = await open('memory:', { ...quiet, ...backends, clock, families });
    await store.compact();
    expect(await rowsOf(store.scan({ family: 'log' }))).toEqual(['1=1', '2=2', '3=3']);
    expect(text(await store.get('k', { family: 'kept', asOf: clock.now() }))).toBe('3');
    await store.close();
  });

  it('gives up nothing in the background of the machine that made it, before its clock has gone on evenly', async () => {
    const backends = newBackends();
    await withHistory(backends);
    const clock = virtualClock();
    clock.shiftNow(YEAR_MICROS);
    const store = await open('memory:', { ...quiet, ...backends, clock, families, compaction: 'auto' });
    for (let second = 0; second < 30; second += 1) {
      await store.put('from', `${second}`);
      await clock.advance(1000);
    }
    clock.shiftNow(-YEAR_MICROS);
    for (let second = 0; second < 90; second += 1) {
      await store.put('from', `${second}`);
      await clock.advance(1000);
    }
    expect(await rowsOf(store.scan({ family: 'log' }))).toEqual(['1=1', '2=2', '3=3']);
    expect(text(await store.get('k', { family: 'kept', asOf: clock.now() }))).toBe('3');
    await store.close();
  });

  it('lets transactions read what expires by the clock', async () => {
    const backends = newBackends();
    const clock = virtualClock();
    const short = { short: { ttlMs: 60_000 } };
    const options = { ...quiet, ...backends, shards: ['m'], families: short };
    const store = await open('memory:', { ...options, clock });
    const ahead = virtualClock();
    ahead.shiftNow(300_000_000);
    const other = await open('memory:', { ...options, clock: ahead });
    await store.put('a', 'lock', { family: 'short' });
    const { token } = await other.put('z', 'five minutes later');
    await store.get('z', { atLeast: token });
    const take = (): Promise<unknown> => store.put('a', 'mine', { family: 'short', ifAbsent: true });
    for (const [afterMs, found] of [
      [0, 'lock'],
      [40_000, 'lock'],
      [30_000, undefined],
    ] as const) {
      await clock.advance(afterMs);
      expect(text(await store.get('a', { family: 'short' }))).toBe(found);
      const { value } = await store.transact(async (tx) => {
        const own = text(await tx.get('a', { family: 'short' }));
        // Its commit comes after that of the other machine, on the shard of `z`.
        if (own !== undefined) tx.put('z', own);
        return own;
      });
      expect(value).toBe(found);
      expect(await codeOf(take)).toBe(found === undefined ? 'none' : 'CLORTHO_CONFLICT');
    }
    await Promise.all([store.close(), other.close()]);
  });
});

describe('garbage', () => {
  it('is collected although a collector lived a year ahead', async () => {
    const backends = newBackends();
    const clock = virtualClock();
    const ahead = virtualClock();
    ahead.shiftNow(YEAR_MICROS);
    const store = await open('memory:', { ...quiet, ...backends, clock });
    const wrong = await open('memory:', { ...quiet, ...backends, clock: ahead });
    for (let pass = 0; pass < 3; pass += 1) {
      await ahead.advance(1000);
      await wrong.gc();
    }
    await wrong.close();
    for (const value of ['1', '2', '3', '4']) await store.put('k', value);
    await store.compact();
    const before = (await objectKeys(backends.objects, 'sst/')).length;
    for (let pass = 0; pass < 4; pass += 1) {
      await clock.advance(1000);
      await store.gc();
    }
    expect((await objectKeys(backends.objects, 'sst/')).length).toBeLessThan(before);
    expect(await rowsOf(store.scan())).toEqual(['k=4']);
    expect((await store.verify()).findings).toEqual([]);
    await store.close();
  });

  it('of long ago is deleted by a single pass of a process that has just begun', async () => {
    const backends = newBackends();
    const clock = virtualClock();
    const first = await open('memory:', { ...quiet, ...backends, clock });
    for (const value of ['1', '2', '3', '4']) await first.put('k', value);
    await first.compact();
    await first.close();
    await clock.advance(DAY_MS);
    const nightly = await open('memory:', { ...quiet, ...backends, clock });
    expect((await nightly.gc()).objectsDeleted).toBeGreaterThanOrEqual(4);
    expect(await rowsOf(nightly.scan())).toEqual(['k=4']);
    await nightly.close();
  });
});

it('sizes and times that are none are refused', async () => {
  for (const options of [
    { tuning: { historyBucketMs: 0 } },
    { tuning: { fileBytes: Number.NaN } },
    ...[0, 0.5, 2 ** 26 + 1].map((blockBytes) => ({ tuning: { blockBytes } })),
    { refreshMs: -1 },
    { closeMsMax: Number.NaN },
  ])
    expect([options, await codeOf(() => open('memory:', options))]).toEqual([options, 'CLORTHO_INVALID']);
  // Never is a time, too.
  const store = await open('memory:', { refreshMs: Number.POSITIVE_INFINITY, closeMsMax: 1e12 });
  await store.put('k', 'v');
  await store.close();
});
