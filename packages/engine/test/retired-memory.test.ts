/** Evicted blocks, those of merged files, and those that were kept whole, are freed at once, and never under a read. */
import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { encodeUtf8 } from '@clortho/base';
import { Block, type Sst } from '@clortho/sst';
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { OpenFile } from '../src/cache/open-file.ts';
import { ANY_VIEW, type Epoch, RetiredMemory } from '../src/cache/retired-memory.ts';
import type { Tables } from '../src/cache/tables.ts';
import { open, type Store } from '../src/index.ts';
import { Turns } from '../src/read/turns.ts';
import { ScannedViews } from '../src/view/scanned-views.ts';
import type { StoreView } from '../src/view/store-view.ts';
import { rowsOf, text, versionsOf } from './support/answers.ts';
import { hookedObjects, newBackends, newGate } from './support/backends.ts';
import { Freeable, SMALL_BLOCKS } from './support/freeable.ts';
import { noise } from './support/noise.ts';

/** Returns so many blocks that were retired together: whoever has the list keeps it from being collected. */
function retire(retired: RetiredMemory, count = 1, listed?: number): Freeable[] {
  const blocks = Array.from({ length: count }, () => new Freeable());
  retired.add(blocks, listed);
  return blocks;
}

function freedOf(blocks: readonly Freeable[]): number {
  return blocks.reduce((sum, { frees }) => sum + frees, 0);
}

describe('epochs', () => {
  it('a block is freed once, when all have left that had entered before it was retired, and not within a call', async () => {
    const step = fc.tuple(fc.constantFrom('enter', 'leave', 'retire', 'wait'), fc.nat());
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 60, size: 'max' }), async (steps) => {
        const retired = new RetiredMemory();
        const reads: { readonly epoch: Epoch }[] = [];
        const files: { readonly blocks: Freeable[]; readonly holders: readonly object[] }[] = [];
        const frees = (): number[] => files.map(({ blocks }) => freedOf(blocks));
        for (const [kind, number] of steps) {
          if (kind === 'retire') files.push({ blocks: retire(retired), holders: [...reads] });
          const before = frees();
          if (kind === 'retire') expect(before.at(-1)).toBe(0);
          if (kind === 'enter') reads.push({ epoch: retired.enter() });
          if (kind === 'leave')
            for (const { epoch } of reads.splice(number % reads.length, 1)) retired.leave(epoch);
          expect(frees()).toEqual(before);
          if (kind !== 'wait') continue;
          await Promise.resolve();
          const isHeld = ({ holders }: (typeof files)[number]) =>
            reads.some((read) => holders.includes(read));
          expect(frees()).toEqual(files.map((file) => (isHeld(file) ? 0 : 1)));
        }
      }),
      { numRuns: 1000 },
    );
  });

  it('a stand-in waits for those alone whose view may list it', async () => {
    const kinds = fc.constantFrom('look', 'enter', 'enter blindly', 'leave', 'drop', 'retire', 'wait');
    await fc.assert(
      fc.asyncProperty(fc.array(fc.tuple(kinds, fc.nat()), { maxLength: 80, size: 'max' }), async (steps) => {
        const retired = new RetiredMemory();
        /** Each has dropped so many files. */
        const views = [{ epoch: retired.now, drops: 0 }];
        const reads: { readonly epoch: Epoch; readonly drops: number; readonly isLatest: boolean }[] = [];
        const standing: { readonly listed: number; readonly drop: number }[] = [];
        const files: { readonly blocks: Freeable[]; readonly must: object[]; readonly may: object[] }[] = [];
        let drops = 0;
        for (const [kind, number] of steps) {
          if (kind === 'look') views.push({ epoch: retired.now, drops });
          if (kind === 'enter blindly') reads.push({ epoch: retired.enter(), drops: 0, isLatest: false });
          if (kind === 'enter')
            for (const view of views.slice(-1 - (number % 2)).slice(0, 1))
              reads.push({
                epoch: retired.enter(view.epoch),
                drops: view.drops,
                isLatest: view.drops === drops,
              });
          if (kind === 'leave')
            for (const { epoch } of reads.splice(number % reads.length, 1)) retired.leave(epoch);
          if (kind === 'drop') standing.push({ listed: retired.noteDrop(), drop: drops++ });
          if (kind === 'retire')
            for (const { listed, drop } of standing.splice(number % standing.length, 1)) {
              const must = reads.filter((read) => read.drops <= drop);
              const may = reads.filter((read) => read.drops <= drop || !read.isLatest);
              files.push({ blocks: retire(retired, 1, listed), must, may });
            }
          if (kind !== 'wait') continue;
          await Promise.resolve();
          for (const { blocks, must, may } of files) {
            if (reads.some((read) => must.includes(read))) expect(freedOf(blocks)).toBe(0);
            if (!reads.some((read) => may.includes(read))) expect(freedOf(blocks)).toBe(1);
          }
        }
      }),
      { numRuns: 2000 },
    );
  });

  it('a read that joins an earlier epoch holds what was retired since', async () => {
    const retired = new RetiredMemory();
    const host = retired.enter();
    const blocks = retire(retired);
    const rider = retired.join(retired.enter(), host);
    expect(retired.join(host, retired.enter())).toBe(host);
    retired.leave(host);
    await setImmediate();
    expect(freedOf(blocks)).toBe(0);
    retired.leave(rider);
    await setImmediate();
    expect(freedOf(blocks)).toBe(1);
  });

  it('nothing is known of a view that is not the newest any more', () => {
    const retired = new RetiredMemory();
    const [older, newest] = [{}, {}] as [StoreView, StoreView];
    const scanned = new ScannedViews({ retired } as Tables, () => newest);
    expect([scanned.epochOf(older), scanned.epochOf(newest)]).toEqual([ANY_VIEW, retired.now]);
  });

  it('few files wait, and few blocks are freed in one turn', async () => {
    const retired = new RetiredMemory();
    const epoch = retired.enter();
    const files = Array.from({ length: 300 }, () => retire(retired));
    retired.leave(epoch);
    await setImmediate();
    expect([freedOf(files.slice(0, 44).flat()), freedOf(files.slice(44).flat())]).toEqual([0, 256]);
    const large = [retire(retired, 2000), retire(retired, 2000)];
    await setImmediate();
    expect(large.map(freedOf)).toEqual([2000, 48]);
  });

  it('a read that is dropped keeps no block alive, and counts until it is collected', async () => {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc') as () => void;
    const retired = new RetiredMemory();
    const reads = [retired.enter()];
    const dead = new WeakRef(retire(retired)[0] as Freeable);
    const kept = retire(retired);
    await setImmediate();
    collect();
    await setImmediate();
    expect([dead.deref(), freedOf(kept)]).toEqual([undefined, 0]);
    reads.pop();
    for (let round = 0; round < 100 && freedOf(kept) === 0; round += 1) {
      collect();
      await setImmediate();
    }
    expect(freedOf(kept)).toBe(1);
  });
});

const KEYS = Array.from({ length: 24 }, (_, number) => `key${String(number).padStart(2, '0')}`);
const RUNS = ['a', 'b', 'c'];
const operandOf = (key: string, run: string): string => `${key}${run.repeat(30)}`;

/** Is called by a read where its consumer may take its time. */
type Dawdle = () => Promise<void> | undefined;

async function* dawdling<T>(items: AsyncIterable<T>, dawdle: Dawdle): AsyncGenerator<T> {
  for await (const item of items) {
    yield item;
    await dawdle();
  }
}

const reads: Record<string, (store: Store, dawdle: Dawdle) => Promise<unknown>> = {
  get: async (store) => text(await store.get('key10')),
  getMany: async (store) => (await store.getMany(KEYS)).map(text),
  scan: (store, dawdle) => rowsOf(dawdling(store.scan(), dawdle)),
  'scan to its limit': (store, dawdle) => rowsOf(dawdling(store.scan({ limit: 3 }), dawdle)),
  'scan backwards': (store, dawdle) => rowsOf(dawdling(store.scan({ reverse: true }), dawdle)),
  history: (store, dawdle) => versionsOf(dawdling(store.history('key10'), dawdle)),
};

describe.each([{ kind: 'put' }, { kind: 'merge' }] as const)('among runs of the kind $kind', ({ kind }) => {
  async function written(): Promise<ReturnType<typeof newBackends>> {
    const backends = newBackends();
    await using writer = await open('memory:', { ...SMALL_BLOCKS, ...backends });
    for (const [at, run] of RUNS.entries()) {
      const entries = KEYS.map((key) => ({ type: kind, key, value: operandOf(key, run) }));
      await writer.write(entries, { timestamp: at + 1 });
    }
    return backends;
  }

  it.each(Object.entries(reads))('%s answers the same wherever others evict its blocks', async (_, read) => {
    const backends = await written();
    await using roomy = await open('memory:', { ...SMALL_BLOCKS, ...backends });
    const answer = await read(roomy, () => undefined);
    const add = vi.spyOn(RetiredMemory.prototype, 'add');
    onTestFinished(() => add.mockRestore());
    for (let waits = 0, hasWaited = true; hasWaited; waits += 1) {
      const gate = newGate();
      let left = waits;
      const wait: Dawdle = () => (left-- === 0 ? gate.wait() : undefined);
      const objects = hookedObjects(backends.objects, async (call) => (call === 'get' ? wait() : undefined));
      await using store = await open('memory:', { ...SMALL_BLOCKS, ...backends, objects, cacheBytes: 8192 });
      add.mockClear();
      const reading = read(store, wait);
      hasWaited = await Promise.race([gate.reached.then(() => true), reading.then(() => false)]);
      left = -1;
      // One that shares the request that waits goes on later.
      const others = KEYS.map((key) => versionsOf(store.history(key)));
      for (let turn = 0; turn < 20; turn += 1) await setImmediate();
      gate.open();
      expect(await reading, `waits=${waits}`).toEqual(answer);
      await Promise.all(others);
      await setImmediate();
      const blocks = add.mock.calls.flatMap(([some]) => some) as Block[];
      expect(blocks.length).toBeGreaterThan(0);
      expect(blocks.filter(({ keyBytes }) => keyBytes.length > 0)).toEqual([]);
    }
  });

  it.each(Object.entries(reads))('%s answers the same wherever a merge overtakes it', async (_, read) => {
    const add = vi.spyOn(RetiredMemory.prototype, 'add');
    onTestFinished(() => add.mockRestore());

    /** Merges all files while the read waits for the so-manieth time, for a request or its consumer; afterwards if it never does. */
    const overtaken = async (waits: number): Promise<{ answer: unknown; hasWaited: boolean }> => {
      const backends = await written();
      const gate = newGate();
      let left = -1;
      const wait: Dawdle = () => (left-- === 0 ? gate.wait() : undefined);
      const objects = hookedObjects(backends.objects, async (call) => (call === 'get' ? wait() : undefined));
      await using store = await open('memory:', { ...SMALL_BLOCKS, ...backends, objects });
      add.mockClear();
      left = waits;
      const reading = read(store, wait);
      const hasWaited = await Promise.race([gate.reached.then(() => true), reading.then(() => false)]);
      left = -1;
      await setImmediate();
      await store.compact();
      await setImmediate();
      gate.open();
      const answer = await reading;
      await setImmediate();
      // The read has left its epoch.
      const blocks = add.mock.calls.flatMap(([some]) => some.filter((piece) => piece instanceof Block));
      expect(blocks.filter(({ keyBytes }) => keyBytes.length > 0)).toEqual([]);
      expect(hasWaited || blocks.length > 0).toBe(true);
      return { answer, hasWaited };
    };

    const { answer } = await overtaken(Number.POSITIVE_INFINITY);
    for (let waits = 0, hasWaited = true; hasWaited; waits += 1) {
      const outcome = await overtaken(waits);
      expect(outcome.answer, `waits=${waits}`).toEqual(answer);
      hasWaited = outcome.hasWaited;
    }
  });
});

describe('a whole file that was read and is merged', () => {
  const rows = KEYS.map((key, at) => ({ type: 'put', key, value: noise(at, 2000) }) as const);

  /** Returns a store with two such files, their bytes, and the reader of the newer one. */
  async function withWholeFiles(): Promise<{
    store: Store;
    wholes: Uint8Array[];
    sst: Sst;
    gets: () => number;
  }> {
    const ofWhole = vi.spyOn(OpenFile, 'ofWhole');
    // It keeps what is retired from V8, which might else be first.
    const add = vi.spyOn(RetiredMemory.prototype, 'add');
    for (const spy of [ofWhole, add]) onTestFinished(() => spy.mockRestore());
    const backends = newBackends();
    const store = await open('memory:', { ...SMALL_BLOCKS, ...backends });
    onTestFinished(() => store.close());
    for (const timestamp of [1, 2]) await store.write(rows, { timestamp });
    await rowsOf(store.scan({ limit: 1 }));
    return {
      store,
      wholes: ofWhole.mock.calls.map(([bytes]) => bytes),
      sst: ofWhole.mock.results.map(({ value }) => value as OpenFile)[1]?.sst() as Sst,
      gets: () => backends.objects.counters.gets,
    };
  }

  const areFreed = async (wholes: readonly Uint8Array[]): Promise<boolean[]> => {
    await setImmediate();
    return wholes.map(({ length }) => length === 0);
  };

  it('is freed, and whoever still has its reader reads what is stored', async () => {
    const { store, wholes, sst } = await withWholeFiles();
    await store.compact();
    expect(await areFreed(wholes)).toEqual([true, true]);
    expect((await sst.get(encodeUtf8('key20')))?.value).toEqual(noise(20, 2000));
  });

  it('serves a scan that is under way without a request, and is freed after it', async () => {
    const { store, wholes, gets } = await withWholeFiles();
    const keys: unknown[] = [];
    let getsBefore = 0;
    for await (const { key } of store.scan()) {
      expect(await areFreed(wholes)).toEqual([false, false]);
      if (keys.push(text(key)) > 1) continue;
      await store.compact();
      getsBefore = gets();
    }
    expect([keys, gets()]).toEqual([KEYS, getsBefore]);
    expect(await areFreed(wholes)).toEqual([true, true]);
  });

  it('does not wait for a scan that has not had its turn', async () => {
    const { store, wholes } = await withWholeFiles();
    const gate = newGate();
    const spies = [
      vi.spyOn(Turns.prototype, 'goOn').mockReturnValue(Promise.resolve()),
      vi.spyOn(Turns.prototype, 'queueScan').mockImplementationOnce(() => gate.wait()),
    ];
    const scanning = rowsOf(store.scan());
    await gate.reached.finally(() => spies.forEach((spy) => void spy.mockRestore()));
    await store.compact();
    expect(await areFreed(wholes)).toEqual([true, true]);
    gate.open();
    expect(await scanning).toHaveLength(KEYS.length);
  });
});
