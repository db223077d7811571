/** Merges take nothing out of memory: what was read before is read from there afterwards. */
import { abortable, type Clock, systemClock } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { NOT_RESIDENT, type OpenOptions, open, type Store } from '../src/index.ts';
import { rowsOf, text } from './support/answers.ts';
import { type Backends, hookedObjects, newBackends, newGate } from './support/backends.ts';
import { keyOf, resident } from './support/numbered-rows.ts';

const ROWS = 4000;
/** Outputs are too large to be kept whole. */
const quiet: OpenOptions = {
  compaction: 'manual',
  tableBytes: 256 * 1024,
  tuning: { threads: 0, blockBytes: 1024, fileBytes: 64 * 1024 },
};

function rows(step: number, mark: string): { type: 'put'; key: string; value: string }[] {
  const count = Math.ceil(ROWS / step);
  return Array.from({ length: count }, (_, index) => ({
    type: 'put',
    key: keyOf(index * step),
    value: `${mark}${index * step}`.padEnd(60, '.'),
  }));
}

/** Returns a store that has all blocks of its base and none of their tails, and something to merge into it. */
async function withoutTails(backends: Backends): Promise<Store> {
  await using writer = await open('memory:', { ...quiet, ...backends, families: { other: { kind: 'log' } } });
  await writer.write(rows(1, 'a'));
  await writer.compact();
  const store = await open('memory:', { ...quiet, ...backends });
  await store.warm();
  const latest = { family: 'other', atLeast: 'latest' } as const;
  for (let file = 0; file < 200; file += 1) {
    await writer.put(keyOf(file), 'fills the budget', { family: 'other' });
    for (let read = 0; read < 3; read += 1) await store.get(keyOf(file), latest);
  }
  await store.compact();
  expect(resident(store, 0, ROWS)).toBe(0);
  await store.write(rows(10, 'b'));
  return store;
}

describe('a merge into base', () => {
  it('leaves in memory what was there, and nothing else', async () => {
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends });
    await writer.write(rows(1, 'a'));
    await writer.compact();
    await writer.close();
    const store = await open('memory:', { ...quiet, ...backends });
    const half = ROWS / 2;
    await rowsOf(store.scan({ lt: keyOf(half) }));
    await store.write(rows(10, 'b'));
    await store.compact();
    // A block may reach over the end of what was read.
    expect(resident(store, 0, half)).toBe(half);
    expect(resident(store, half + 100, ROWS)).toBe(0);
    expect(text(store.peek(keyOf(10)) as Uint8Array)).toBe('b10'.padEnd(60, '.'));
    expect(text(store.peek(keyOf(11)) as Uint8Array)).toBe('a11'.padEnd(60, '.'));
    await store.close();
  });

  it('leaves in memory the blocks of files whose tails had gone', async () => {
    await using store = await withoutTails(newBackends());
    await store.compact();
    expect(resident(store, 0, ROWS)).toBe(ROWS);
  });

  it('that is given up leaves no request for those tails behind', async () => {
    const backends = newBackends();
    const stop = new AbortController();
    const asked: (AbortSignal | undefined)[] = [];
    let isHanging = false;
    const get: typeof backends.objects.get = (key, options) => {
      if (!isHanging || !key.startsWith('sst/')) return backends.objects.get(key, options);
      if (options?.lane === undefined) asked.push(options?.signal);
      return abortable(new Promise(() => undefined), options?.signal);
    };
    const objects = { ...hookedObjects(backends.objects, () => undefined), get };
    await using store = await withoutTails({ ...backends, objects });
    isHanging = true;
    const merging = store.compact({ signal: stop.signal });
    await expect.poll(() => asked.length).toBeGreaterThan(0);
    stop.abort();
    await expect(merging).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    await expect.poll(() => asked.every((signal) => signal?.aborted)).toBe(true);
  });

  it('leaves in memory what was warmed while it ran', async () => {
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends });
    await writer.write(rows(1, 'a'));
    await writer.compact();
    await writer.write(rows(10, 'b'));
    await writer.close();
    let warming: Promise<unknown> | undefined;
    const objects = hookedObjects(backends.objects, async (call, key) => {
      if (call === 'put' && key.startsWith('sst/')) await (warming ??= store.warm());
    });
    await using store = await open('memory:', { ...quiet, ...backends, objects });
    await store.compact();
    expect(resident(store, 0, ROWS)).toBe(ROWS);
  });

  it('that takes the last file of a family leaves none of its blocks', async () => {
    const store = await open('memory:', { compaction: 'manual', time: 'external', tuning: { threads: 0 } });
    await store.put('k', 'v'.repeat(100_000), { timestamp: 1 });
    await store.get('k');
    expect((await store.stats()).blockCache.bytes).toBeGreaterThan(100_000);
    await store.del('k', { timestamp: 2 });
    await store.truncateHistory(2);
    await store.compact();
    expect((await store.stats()).blockCache.bytes).toBe(0);
    await store.close();
  });

  it('that is lost leaves nothing of its own', async () => {
    const backends = newBackends();
    let isFailing = false;
    const objects = hookedObjects(backends.objects, (call) => {
      if (isFailing && call === 'put') throw new Error('no room');
    });
    const store = await open('memory:', { ...quiet, ...backends, objects });
    await store.write(rows(1, 'a'));
    await store.compact();
    await rowsOf(store.scan());
    await store.write(rows(10, 'b'));
    const before = (await store.stats()).blockCache.entries;
    isFailing = true;
    await expect(store.compact()).rejects.toThrow();
    isFailing = false;
    expect((await store.stats()).blockCache.entries).toBeLessThanOrEqual(before);
    expect(resident(store, 0, ROWS)).toBe(ROWS);
    await store.close();
  });

  it('that is aborted at any moment leaves no file of its own open', async () => {
    let sleeps = Number.POSITIVE_INFINITY;
    let abort = new AbortController();
    let monotonic = 0;
    const clock: Clock = {
      ...systemClock,
      monotonic: () => (monotonic += 2), // Every turn is over at once, so there are many moments.
      sleep: (ms, signal) => {
        sleeps -= 1;
        if (sleeps === 0) abort.abort();
        return systemClock.sleep(ms, signal);
      },
    };
    // With an operator a merge waits for the thread, however small it is.
    const families = { default: { merge: 'append' } } as const;
    const store = await open('memory:', {
      ...quiet,
      families,
      clock,
      tuning: { ...quiet.tuning, threads: 1 },
    });
    await store.write(rows(1, 'a'));
    await store.compact();
    let aborted = 0;
    for (let moment = 1; moment <= 60; moment += 3) {
      await rowsOf(store.scan());
      await store.write(rows(100, `${moment}`));
      abort = new AbortController();
      sleeps = moment;
      await store.compact({ signal: abort.signal }).catch(() => (aborted += 1));
      sleeps = Number.POSITIVE_INFINITY;
      // What an aborted merge had begun to write may still be on its way.
      const excess = async (): Promise<number> => {
        const { openFiles, totals } = await store.stats();
        return openFiles.entries - totals.delta.files - totals.current.files;
      };
      await expect.poll(excess).toBeLessThanOrEqual(0);
    }
    expect(aborted).toBeGreaterThan(8);
    await store.close();
  });

  it('that another merge overtakes before it is complete leaves nothing of the files that are gone', async () => {
    const backends = newBackends();
    const options = { ...quiet, ...backends, refreshMs: 1e9 };
    const other = await open('memory:', options);
    await other.write(rows(1, 'a'));
    await other.compact();
    let isOvertaken = false;
    const opened: Store[] = [];
    const clock: Clock = {
      ...systemClock,
      sleep: async (ms, signal) => {
        const [store] = opened;
        if (!isOvertaken && store !== undefined && (await isBeingCompleted(store))) {
          isOvertaken = true;
          await other.write(rows(1, 'c'));
          await other.compact();
          await store.get(keyOf(1), { atLeast: 'latest' });
        }
        return systemClock.sleep(ms, signal);
      },
    };
    const store = await open('memory:', { ...options, clock });
    opened.push(store);
    await rowsOf(store.scan());
    await store.write(rows(10, 'b'));
    await store.compact();
    expect(isOvertaken).toBe(true);
    const { blockCache, totals } = await store.stats();
    expect(blockCache.entries).toBeLessThan(20);
    expect(totals.current.rows).toBe(ROWS);
    await Promise.all([store.close(), other.close()]);
  });
});

describe('a base of small files', () => {
  /** Returns a store that has read nothing of its base; `prefix` comes before all keys. */
  async function cold(prefix = ''): Promise<Store> {
    const families = { default: { codec: 'none' } } as const;
    // Room for the tails of inputs and outputs together.
    const options = { ...quiet, ...newBackends(), families, tableBytes: 320 * 1024 };
    const writer = await open('memory:', options);
    await writer.write(rows(1, 'a').map((row) => ({ ...row, key: prefix + row.key })));
    await writer.compact();
    await writer.close();
    return open('memory:', options);
  }

  /** Commits one file that is larger than any of base and smaller than all, and whose first block spans it. */
  async function writeAround(store: Store): Promise<void> {
    const after = rows(2, 'z').map((row) => ({ ...row, key: `z${row.key}` }));
    await store.write([{ type: 'put', key: 'a', value: 'counter' }, ...after]);
    const { entries } = (await store.stats()).shards[0]?.families[0] ?? { entries: [] };
    const [largest] = entries.toSorted((left, right) => right.bytes - left.bytes);
    expect(largest?.tier).toBe('delta');
  }

  it('stays in memory under a larger file of delta that is not', async () => {
    await using store = await cold();
    await store.warm();
    await writeAround(store);
    await store.get(`z${keyOf(ROWS - 2)}`);
    await store.compact();
    expect(resident(store, 100, ROWS)).toBe(ROWS - 100);
  });

  it('stays out of memory under a block of delta that is there', async () => {
    await using store = await cold();
    await writeAround(store);
    await store.get('a');
    await store.compact();
    expect(resident(store, 100, ROWS)).toBe(0);
  });

  it('stays as it was where the bounds of all its files are the same', async () => {
    const prefix = 'p'.repeat(70);
    await using store = await cold(prefix);
    await store.get(prefix + keyOf(0));
    await rowsOf(store.scan({ gte: prefix + keyOf(ROWS / 2) }));
    await store.put(prefix + keyOf(1), 'b');
    await store.compact();
    const isResident = (row: number): boolean => store.peek(prefix + keyOf(row)) !== NOT_RESIDENT;
    expect([500, 1500, 2500, 3500].map(isResident)).toEqual([false, false, true, true]);
  });
});

describe('the outputs of a merge', () => {
  /** Returns a store with every eighth stretch of its rows in memory, and a delta; `onGet` hears of reads of files that it has merged. */
  async function partlyRead(
    isLocal: boolean,
    onGet: (signal: AbortSignal | undefined) => unknown,
  ): Promise<Store> {
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends });
    await writer.write(rows(1, 'a'));
    await writer.compact();
    await writer.write(rows(10, 'b'));
    await writer.close();
    const written = new Set<string>();
    const objects = hookedObjects(backends.objects, (call, key, signal) => {
      if (call === 'put' && key.startsWith('sst/')) written.add(key);
      return call === 'get' && written.has(key) ? onGet(signal) : undefined;
    });
    const tuning = { ...quiet.tuning, fileBytes: 1024 * 1024 };
    const store = await open('memory:', { ...quiet, ...backends, objects: { ...objects, isLocal }, tuning });
    for (let from = 0; from < ROWS; from += 800)
      for (let row = from; row < from + 100; row += 1) await store.get(keyOf(row));
    return store;
  }

  it.each([
    ['are read again where they lie on this machine, neighbours at once', true, ROWS / 800],
    ['are held where that would take requests', false, 0],
  ])('%s', async (_, isLocal, requests) => {
    let gets = 0;
    await using store = await partlyRead(isLocal, () => (gets += 1));
    await store.compact();
    for (let from = 0; from < ROWS; from += 800) {
      expect(resident(store, from + 20, from + 80)).toBe(60);
      expect(resident(store, from + 300, from + 600)).toBe(0);
    }
    expect(gets).toBe(requests);
  });

  it('that cannot be read again stay cold, and the merge stands', async () => {
    let isFailing = true;
    await using store = await partlyRead(true, () => {
      if (isFailing) throw new Error('bad sector');
    });
    expect((await store.compact()).jobs).toBe(1);
    expect((await store.stats()).compaction.failures).toBe(0);
    await expect(store.get(keyOf(500))).rejects.toThrow('bad sector');
    isFailing = false;
    expect(text(await store.get(keyOf(500)))).toBe('b500'.padEnd(60, '.'));
  });

  it('that are not answered keep no store from being closed', async () => {
    const gate = newGate();
    const store = await partlyRead(true, (signal) => abortable(gate.wait(), signal));
    const compacted = store.compact().catch(() => undefined); // It may be told that the store is closed.
    await gate.reached;
    await expect(store.close()).resolves.toBeUndefined();
    await compacted;
  });
});

/** Tells whether a merge was committed and goes on: its blocks are being decoded. */
async function isBeingCompleted(store: Store): Promise<boolean> {
  const { compaction, totals } = await store.stats();
  return compaction.running.length === 1 && totals.delta.files === 0;
}
