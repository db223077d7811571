/** A disk that neither answers nor fails: nobody waits for it long, and it is used again once it answers. */
import { limiter, systemClock } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import {
  bytesOf,
  expectBytes,
  fetchOf,
  gateAt,
  ManualClock,
  objectOf,
  opened,
  PAGE,
  wayAt,
  wayOf,
} from './fixture.ts';
import { MemoryFiles } from './memory-files.ts';

const object = objectOf('sst/one.sst', 4 * PAGE);
const other = objectOf('sst/two.sst', 4 * PAGE);
const all = bytesOf(object, 0, object.bytes);

describe('a disk that does not answer', () => {
  it('keeps nobody who wants no cache waiting', async () => {
    const files = new MemoryFiles();
    const clock = new ManualClock();
    gateAt('remove', files);
    const opening = opened(0, { clock, bytesMax: 0 }, files);
    await clock.pass(2500);
    const { cache, kinds } = await opening;
    expect(kinds()).toEqual(['writes-stopped']);
    expect(clock.sleeps.size).toBe(0);
    expect(await cache.put(object, 0, all)).toBe(0);
  });

  it('is a miss after two seconds, is left alone after three, and loses no page', async () => {
    const { cache, files, clock, kinds, events } = await opened(16);
    await cache.put(object, 0, all);
    const gate = gateAt('read', files);
    for (let round = 0; round < 3; round += 1) {
      const read = cache.read(object, 0, 10, fetchOf(object).fetch);
      await clock.pass(2500);
      expectBytes(await read, bytesOf(object, 0, 10));
    }
    expect(kinds()).toEqual(['reads-stopped']);
    expect(events[0]?.cause).toMatchObject({ code: 'CLORTHO_UNAVAILABLE' });
    // After the pause, too, nobody waits as long as the first calls have not ended.
    clock.ms += 30_000;
    expect(await cache.get(object, 0, 10)).toBeUndefined();
    expect(cache.stats()).toMatchObject({ state: 'off', failures: 3 });

    gate.open();
    await clock.pass(100);
    expectBytes(await cache.get(object, 0, object.bytes), all);
    expect(kinds()).toEqual(['reads-stopped', 'reads-resumed']);
  });

  it('does not hold up what is to be written or removed', async () => {
    const { cache, files, clock, kinds } = await opened(16);
    await cache.put(object, 0, all);
    const gate = gateAt('write', files);
    const put = cache.put(other, 0, bytesOf(other, 0, other.bytes));
    const removal = cache.delete(object);
    await clock.pass(5000);
    expect(await put).toBe(0);
    await removal;
    expect(kinds()).toEqual(['writes-stopped']);
    gate.open();
    await clock.pass(100);
    for (let offset = 0; offset < object.bytes; offset += PAGE) {
      expect(await cache.get(object, offset, PAGE)).toBeUndefined();
    }
  });

  it('is told of when reads and writes that hang have taken all threads between them', async () => {
    const { cache, files, clock, kinds } = await opened(16);
    await cache.put(object, 0, all);
    gateAt('write', files);
    const put = cache.put(other, 0, bytesOf(other, 0, 2 * PAGE));
    await clock.pass(2500);
    await put;
    gateAt('read', files);
    const get = cache.get(object, 0, 10);
    await clock.pass(2500);
    expect(await get).toBeUndefined();
    expect([cache.stats().state, kinds()]).toEqual(['off', ['reads-stopped']]);
  });

  it.each([0, 8])(
    'does not go on opening once that was given up, beside a cache of %i pages',
    async (pages) => {
      const files = new MemoryFiles();
      const clock = new ManualClock();
      const gate = gateAt('open', files);
      const opening = opened(16, { clock }, files);
      await clock.pass(2500);
      const { cache, kinds } = await opening;
      await cache.close();
      files.gate = () => Promise.resolve();
      await opened(pages, {}, files);
      const before = [...files.names.values()];
      gate.open();
      await clock.pass(100);
      expect([...files.names.values()]).toEqual(before);
      expect(kinds()).toEqual(['reads-stopped', 'writes-stopped']);
    },
  );

  it('is no cache when it is opened, until it answers', async () => {
    const files = new MemoryFiles();
    const clock = new ManualClock();
    const gate = gateAt('open', files);
    const opening = opened(16, { clock }, files);
    await clock.pass(2500);
    const { cache, kinds } = await opening;
    expect(kinds()).toEqual(['reads-stopped', 'writes-stopped']);
    gate.open();
    await clock.pass(30_000);
    expect(files.openFiles).toBe(0);
    expect(await cache.put(object, 0, all)).toBe(object.bytes);
    expect(files.openFiles).toBe(1);
  });

  it('does not keep a cache from closing, and the file is closed once it answers', async () => {
    const { cache, files, clock } = await opened(16);
    await cache.put(object, 0, all);
    const gate = gateAt('read', files);
    const get = cache.get(object, 0, 10);
    await gate.reached;
    const close = cache.close();
    await clock.pass(2500);
    await close;
    expect(await get).toBeUndefined();
    expect([clock.sleeps.size, files.openFiles]).toEqual([0, 1]);
    gate.open();
    await clock.pass(100);
    expect([files.openFiles, files.usesAfterClose]).toEqual([0, 0]);
  });
});

describe('a disk that is slow', () => {
  /** Every call takes its time, three at once. */
  const slow = (files: MemoryFiles, clock: ManualClock, ms: number): void => {
    const { run } = limiter(3);
    files.gate = () => run(() => clock.sleep(ms));
  };

  it.each([
    { afterMs: 100, isBusy: false, isRead: true },
    { afterMs: 300, isBusy: true, isRead: true },
    { afterMs: 300, isBusy: false, isRead: false },
  ])(
    'serves those who wait when one gives up after $afterMs ms, busy=$isBusy: $isRead',
    async ({ afterMs, isBusy, isRead }) => {
      const clock = new ManualClock();
      const { cache, files } = await opened(16, {
        clock,
        idleMs: () => (isBusy ? 0 : clock.ms),
        slowMs: 1000,
      });
      await cache.put(object, 0, all);
      slow(files, clock, 200);
      const stop = new AbortController();
      const getAll = () => Promise.all(Array.from({ length: 12 }, () => cache.get(object, 0, 10)));
      const gets = getAll();
      const leaving = cache.get(object, 0, 10, { signal: stop.signal }).catch((error: unknown) => error);
      await clock.pass(afterMs);
      stop.abort();
      expect(await leaving).toMatchObject({ code: 'CLORTHO_ABORTED' });
      await clock.pass(10_100);
      expect((await gets)[6] !== undefined).toBe(isRead);
      const later = getAll();
      await clock.pass(1500);
      expect(await later).not.toContain(undefined);
    },
  );

  it('does not hold up warming that is given up', async () => {
    const { cache, files, clock } = await opened(16);
    await cache.put(object, 0, all);
    slow(files, clock, 200);
    const stop = new AbortController();
    const gets = Promise.all(Array.from({ length: 9 }, () => cache.get(object, 0, 10)));
    let outcome: unknown;
    const warming = cache
      .warm(other, fetchOf(other).fetch, { signal: stop.signal })
      .catch((error: unknown) => {
        outcome = error;
      });
    await clock.pass(10);
    stop.abort();
    await clock.pass(10);
    expect(outcome).toMatchObject({ code: 'CLORTHO_ABORTED' });
    await clock.pass(1500);
    await Promise.all([gets, warming]);
  });

  it('has not failed, however much it has to do, but is not waited for for long', async () => {
    const large = objectOf('sst/large.sst', 64 * PAGE);
    const { cache, files, clock, kinds } = await opened(256);
    await cache.put(large, 0, bytesOf(large, 0, large.bytes));
    await cache.put(object, 0, all);
    slow(files, clock, 200);
    const { fetch, asked } = fetchOf(large);
    const read = cache.read(large, 0, large.bytes, fetch);
    const put = cache.put(other, 0, bytesOf(other, 0, other.bytes));
    await clock.pass(4000);
    expectBytes(await read, bytesOf(large, 0, large.bytes));
    const [[offset] = [0]] = asked;
    expect(offset).toBeGreaterThan(8 * PAGE);
    await clock.pass(10_000);
    expect(await put).toBe(other.bytes);
    files.gate = () => Promise.resolve();
    expectBytes(await cache.get(large, 0, large.bytes), bytesOf(large, 0, large.bytes));
    expect(kinds()).toEqual([]);
    expect(cache.stats().failures).toBe(0);
  });

  /** A cache with the object in it, in a process that does nothing but wait for it. */
  async function idleCache(slowMs?: number) {
    const clock = new ManualClock();
    const { cache, files, kinds } = await opened(16, { clock, idleMs: () => clock.ms, slowMs });
    await cache.put(object, 0, all);
    const way = wayOf(files, object, 0);
    /** Reads a page so often, each time in `ms`, and returns how often it was there. */
    const hitsOf = async (reads: number, ms: number): Promise<number> => {
      files.gate = async (_, position) => {
        if (wayAt(position) === way) clock.ms += ms;
      };
      const { hits } = cache.stats();
      for (let read = 0; read < reads; read += 1) await cache.get(object, 0, 10);
      return cache.stats().hits - hits;
    };
    return { cache, files, clock, kinds, hitsOf };
  }

  it('is left alone once it has cost two seconds, which is told once however long it stays so', async () => {
    const { cache, clock, kinds, hitsOf } = await idleCache();
    expect(await hitsOf(1000, 1)).toBe(1000); // That earns it nothing.
    expect(await hitsOf(20, 300)).toBe(8);
    expect(cache.stats()).toMatchObject({ state: 'off', failures: 0 });
    for (let pause = 0; pause < 3; pause += 1) {
      clock.ms += 30_000;
      expect(await cache.get(other, 0, 10)).toBeUndefined(); // Tags are as fast as ever.
      expect(await hitsOf(20, 300)).toBe(1);
    }
    expect(kinds()).toEqual(['reads-stopped']);
    clock.ms += 30_000;
    expect(await hitsOf(50, 1)).toBe(50);
    expect(kinds()).toEqual(['reads-stopped', 'reads-resumed']);
  });

  it('is left alone as well where nothing but tags is read', async () => {
    const { cache, files, clock, kinds } = await idleCache();
    let calls = 0;
    files.gate = async () => {
      calls += 1;
      clock.ms += 300;
    };
    for (const callsBy of [8, 9]) {
      for (let read = 0; read < 20; read += 1) await cache.get(other, 0, 10);
      expect(calls).toBe(callsBy);
      clock.ms += 30_000;
    }
    files.gate = () => Promise.resolve();
    await cache.get(other, 0, 10); // One that is fast does not make up for them.
    expect(kinds()).toEqual(['reads-stopped']);
  });

  it('for pages alone is left alone, however many tags are fast', async () => {
    const { cache, clock, kinds, hitsOf } = await idleCache();
    const readTags = async (): Promise<void> => {
      for (let read = 0; read < 50; read += 1) await cache.get(other, 0, 10);
    };
    for (let round = 0; round < 8; round += 1) {
      await readTags();
      await hitsOf(1, 300);
    }
    clock.ms += 30_000;
    await readTags();
    expect(kinds()).toEqual(['reads-stopped']);
  });

  it('for every other page is told of once, too', async () => {
    const { clock, kinds, hitsOf } = await idleCache();
    for (let pause = 0; pause < 5; pause += 1) {
      for (let read = 0; read < 20; read += 1) await hitsOf(1, read % 2 === 0 ? 1 : 300);
      clock.ms += 30_000;
    }
    expect(kinds()).toEqual(['reads-stopped']);
  });

  it('is left alone, too, where every other page takes so long that it is given up', async () => {
    const { cache, files, clock, kinds, hitsOf } = await idleCache();
    for (let round = 0; round < 10; round += 1) {
      await hitsOf(1, 1);
      await cache.put(other, 0, bytesOf(other, 0, PAGE));
      files.gate = async (call, position) => {
        if (call === 'read' && wayAt(position) === wayOf(files, other, 0)) await clock.sleep(2400);
      };
      const get = cache.get(other, 0, 10);
      await clock.pass(2600);
      await get;
    }
    expect(kinds()).toEqual(['reads-stopped']);
  });

  it('no more is not given up for a tag that is late, although no page was read since', async () => {
    const { cache, files, clock, hitsOf } = await idleCache();
    await hitsOf(20, 300);
    clock.ms += 30_000;
    for (let read = 0; read < 10; read += 1) await cache.get(other, 0, 10);
    files.gate = async () => {
      clock.ms += 60;
    };
    await cache.get(other, 0, 10);
    expect(cache.stats().state).toBe('on');
  });

  it('now and then is used as ever', async () => {
    const { kinds, hitsOf } = await idleCache();
    for (let round = 0; round < 10; round += 1) {
      expect(await hitsOf(3, 60_000)).toBe(3);
      expect(await hitsOf(30, 1)).toBe(30);
    }
    expect(kinds()).toEqual([]);
  });

  it('but within `slowMs` is used as ever', async () => {
    const { hitsOf } = await idleCache(300);
    expect(await hitsOf(100, 300)).toBe(100);
  });

  it('is told from a busy process by the event loop', async () => {
    const { cache, files } = await opened(16, { slowMs: 1 });
    await cache.put(object, 0, all);
    const readFiveTimes = async (): Promise<string> => {
      for (let read = 0; read < 5; read += 1) await cache.get(object, 0, 10);
      return cache.stats().state;
    };
    files.gate = async (_, position) => {
      if (wayAt(position) >= 0) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 520);
    };
    expect(await readFiveTimes()).toBe('on');
    files.gate = () => systemClock.sleep(600);
    for (let round = 0; round < 3 && cache.stats().state === 'on'; round += 1) await readFiveTimes();
    expect(cache.stats().state).toBe('off');
  });
});

describe('one spot that does not answer', () => {
  /** Never answers reads of the second page's slot. */
  const stuckAt = (files: MemoryFiles): void => {
    const way = wayOf(files, object, 1);
    files.gate = (call, position) =>
      call === 'read' && wayAt(position) === way ? new Promise(() => undefined) : Promise.resolve();
  };

  it('is waited for once, and its page is kept elsewhere', async () => {
    const { cache, files, clock, kinds } = await opened(16);
    await cache.put(object, 0, all);
    stuckAt(files);
    const { fetch, asked } = fetchOf(object);
    for (let round = 0; round < 4; round += 1) {
      const read = cache.read(object, 0, object.bytes, fetch);
      await clock.pass(2500);
      expectBytes(await read, all);
    }
    expect(asked).toHaveLength(1);
    expect(cache.stats()).toMatchObject({ state: 'on', failures: 1 });
    expect(kinds()).toEqual([]);
  });

  it('is waited for once, also where nothing can be written', async () => {
    const { cache, files, clock } = await opened(16);
    await cache.put(object, 0, all);
    files.fault = (call) => (call === 'write' ? 'ENOSPC' : undefined);
    await cache.put(other, 0, bytesOf(other, 0, other.bytes));
    expect(cache.stats().state).toBe('read-only');
    const { failures } = cache.stats();
    stuckAt(files);
    for (let round = 0; round < 4; round += 1) {
      const get = cache.get(object, 0, object.bytes);
      await clock.pass(2500);
      expect(await get).toBeUndefined();
    }
    expect(cache.stats()).toMatchObject({ state: 'read-only', failures: failures + 1 });
  });
});

describe('a process that was stopped for a while', () => {
  it('takes the answers that came meanwhile', async () => {
    const { cache, files, clock } = await opened(16);
    await cache.put(object, 0, all);
    const gate = gateAt('read', files);
    const get = cache.get(object, 0, 10);
    await gate.reached;
    clock.ms += 60_000;
    await clock.pass(100);
    gate.open();
    expectBytes(await get, bytesOf(object, 0, 10));
  });

  it('leaves no timer behind when the cache is closed', async () => {
    const { cache, clock } = await opened(16);
    await cache.put(object, 0, all);
    expect(clock.sleeps.size).toBe(1);
    await cache.close();
    expect(clock.sleeps.size).toBe(0);
  });
});
