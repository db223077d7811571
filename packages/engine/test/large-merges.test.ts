/** A merge in a cloud that writes more than it may hold: the rest of what was in memory is fetched again, where that is worth it. */
import { abortable, type Clock, systemClock } from '@clortho/base';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { neighboursOf, type Rank, requestsFor, type Stretch, wantedIn } from '../src/cache/inheritance.ts';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { hookedObjects, newBackends, newGate } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { keyOf, resident } from './support/numbered-rows.ts';
import { temporaryDirectory } from './support/temporary-directory.ts';

const MIB = 2 ** 20;
const VALUE_BYTES = 16 * 1024;
/** 80 MiB, … */
const ROWS = 5120;
/** … of which the outputs from here on are not held, if all before are wanted. */
const FAR = 4200;

const quiet: OpenOptions = {
  compaction: 'manual',
  tableBytes: 8 * MIB,
  families: { default: { codec: 'none' } },
  tuning: { threads: 0, fileBytes: 4 * MIB },
};

const NOISE = noise(0, ROWS + VALUE_BYTES);

const putOf = (row: number) =>
  ({ type: 'put', key: keyOf(row), value: NOISE.subarray(row, row + VALUE_BYTES) }) as const;

describe('outputs that are not held', () => {
  /** Returns a cold store whose next merge writes all rows again; `onGet` hears of reads of what it has written. */
  async function cold(
    onGet: (signal: AbortSignal | undefined) => unknown,
    options: OpenOptions = {},
  ): Promise<Store> {
    const backends = newBackends();
    await using writer = await open('memory:', { ...quiet, ...backends });
    await writer.write(Array.from({ length: ROWS }, (_, row) => putOf(row)));
    await writer.compact();
    await writer.write([putOf(0), putOf(ROWS - 1)]);
    const written = new Set<string>();
    const objects = hookedObjects(backends.objects, (call, key, signal) => {
      if (call === 'put' && key.startsWith('sst/')) written.add(key);
      return call === 'get' && written.has(key) ? onGet(signal) : undefined;
    });
    return await open('memory:', { ...quiet, ...backends, objects, ...options });
  }

  it.each([
    ['eight at a time, where all was in a memory that has little more room', 32 * 1024, 8],
    ['two at a time where blocks are large', MIB, 2],
  ])('are fetched again in few requests, %s', async (_, blockBytes, atOnce) => {
    let [gets, underWay, most] = [0, 0, 0];
    const onGet = async (): Promise<void> => {
      gets += 1;
      underWay += 1;
      most = Math.max(most, underWay);
      await new Promise(setImmediate);
      underWay -= 1;
    };
    const tuning = { ...quiet.tuning, blockBytes, fileBytes: 8 * MIB };
    await using store = await cold(onGet, { cacheBytes: 104 * MIB, tuning });
    await store.warm();
    await store.compact();
    expect(resident(store, 0, ROWS)).toBe(ROWS);
    expect(gets).toBeGreaterThan(12);
    expect(gets).toBeLessThan(36);
    expect(most).toBe(atOnce);
    expect(store.peek(keyOf(FAR))).toEqual(putOf(FAR).value);
  });

  it('give memory the blocks that were there, and not those between them', async () => {
    await using store = await cold(() => undefined);
    for (let from = 0; from < ROWS; from += 20) await store.warm({ gte: keyOf(from), lt: keyOf(from + 6) });
    const before = resident(store, FAR, ROWS);
    await store.compact();
    expect(before).toBeLessThan(0.7 * (ROWS - FAR));
    expect(resident(store, FAR, ROWS) / before).toBeCloseTo(1, 1);
  });

  it('take no request for a block here and there, which those that are held give', async () => {
    let gets = 0;
    await using store = await cold(() => (gets += 1));
    for (let row = 50; row < ROWS; row += 100) await store.get(keyOf(row));
    const before = resident(store, 0, 3000);
    await store.compact();
    expect(gets).toBe(0);
    expect([resident(store, 0, 3000), resident(store, FAR, ROWS)]).toEqual([before, 0]);
  });

  it('that are on disk give even those, without a request', async () => {
    let gets = 0;
    const diskCache = { directory: await temporaryDirectory(), bytesMax: 512 * MIB };
    await using store = await cold(() => (gets += 1), { diskCache });
    await store.warm();
    for (let row = 50; row < ROWS; row += 100) await store.get(keyOf(row));
    const before = resident(store, FAR, ROWS);
    await store.compact();
    expect(resident(store, FAR, ROWS)).toBeGreaterThan(before / 2);
    expect(gets).toBe(0);
  });

  it('take the room that is free, and no more, where one run in memory lies among others', async () => {
    const backends = newBackends();
    await using writer = await open('memory:', { ...quiet, ...backends });
    for (let run = 0; run < 4; run += 1)
      await writer.write(Array.from({ length: ROWS / 4 - 3 + run }, (_, at) => putOf(4 * at + run)));
    const objects = { ...hookedObjects(backends.objects, () => undefined), isLocal: false };
    await using store = await open('memory:', { ...quiet, ...backends, objects, cacheBytes: 80 * MIB });
    for (let row = 3; row < ROWS; row += 4) await store.get(keyOf(row));
    await store.compact();
    const { bytes, bytesMax, evictions } = (await store.stats()).blockCache;
    expect(bytesMax - bytes).toBeLessThan(MIB);
    expect(evictions).toBeLessThan(10);
  });

  it('are fetched within the rate of compaction', async () => {
    const sleeps: number[] = [];
    let [ahead, isFetching] = [0, false];
    const clock: Clock = {
      ...systemClock,
      monotonic: () => ahead,
      sleep: (ms, signal) => {
        if (isFetching) sleeps.push(ms);
        else ahead += ms;
        return systemClock.sleep(0, signal);
      },
    };
    const tuning = { ...quiet.tuning, bytesPerSecond: MIB };
    await using store = await cold(() => (isFetching = true), { clock, tuning, refreshMs: 1e9 });
    await store.warm();
    await store.compact();
    expect(Math.max(...sleeps)).toBeGreaterThan(10_000);
  });

  it('that cannot be fetched stay cold, and the merge stands', async () => {
    let isFailing = true;
    await using store = await cold(() => {
      if (isFailing) throw new Error('no route');
    });
    await store.warm();
    await store.compact();
    expect((await store.stats()).compaction.failures).toBe(0);
    expect([resident(store, 0, 3000), resident(store, FAR, ROWS - 1)]).toEqual([3000, 0]);
    isFailing = false;
    expect(await store.get(keyOf(FAR))).toEqual(putOf(FAR).value);
  });

  it('are not fetched any more once commits wait for compaction', async () => {
    const gate = newGate();
    let gets = 0;
    const tuning = { ...quiet.tuning, jobs: 1, deltaRuns: 1, runsSoft: 1, runsHard: 100 };
    const onGet = (): Promise<void> => {
      gets += 1;
      return gate.wait();
    };
    await using store = await cold(onGet, { compaction: 'auto', tuning });
    await store.warm();
    const compacted = store.compact();
    await gate.reached;
    for (let commit = 0; commit < 5; commit += 1) await store.put('later', `${commit}`);
    expect((await store.stats()).backPressure.load).toBeGreaterThan(0);
    gate.open();
    await compacted;
    expect(gets).toBeLessThanOrEqual(8);
  });

  it('do not keep the bytes of those before them, which were held, in memory meanwhile', async () => {
    const gate = newGate();
    let gets: number | undefined;
    await using store = await cold(() => (gets === undefined ? gate.wait() : (gets += 1)));
    for (let from = 0; from < ROWS; from += 20) await store.warm({ gte: keyOf(from), lt: keyOf(from + 6) });
    const compacted = store.compact();
    await gate.reached;
    await new Promise(setImmediate);
    gets = 0;
    const [value, requests] = [await store.get(keyOf(14)), gets];
    gate.open();
    await compacted;
    expect([value, requests]).toEqual([putOf(14).value, 1]);
  });

  it('have the inputs answer for them meanwhile, and keep no store from being closed', async () => {
    const gate = newGate();
    const store = await cold((signal) => abortable(gate.wait(), signal));
    await store.warm();
    const compacted = store.compact().catch(() => undefined); // It may be told that the store is closed.
    await gate.reached;
    expect(resident(store, FAR, ROWS)).toBe(ROWS - FAR);
    await expect(store.close()).resolves.toBeUndefined();
    await compacted;
  });
});

describe('the stretches of an output', () => {
  const ranks = fc.array(fc.constantFrom<Rank>('absent', 'absent', 'probation', 'protected'), {
    size: 'large',
  });
  const ordinalsOf = (stretches: readonly Stretch[]): number[] =>
    stretches.flatMap(({ first, end }) => Array.from({ length: end - first }, (_, at) => first + at));

  it('that lies near are its wanted blocks, neighbours together', async () => {
    await fc.assert(
      fc.property(ranks, (all) => {
        const stretches = neighboursOf(all);
        expect(ordinalsOf(stretches)).toEqual([...all.keys()].filter((at) => all[at] !== 'absent'));
        for (const { end } of stretches) expect(all[end] ?? 'absent').toBe('absent');
      }),
    );
  });

  it('that lies far away take one request each, bring four wanted blocks, and leave out none that would', async () => {
    await fc.assert(
      fc.property(ranks, fc.integer({ min: 4, max: 24 }), (all, blocks) => {
        const stretches = requestsFor(all, all.length * Math.floor((0.75 * MIB) / blocks));
        const taken = ordinalsOf(stretches);
        expect(taken).toEqual([...all.keys()].filter((at) => taken.includes(at)));
        for (const stretch of stretches) {
          expect(stretch.end - stretch.first).toBeLessThanOrEqual(blocks);
          expect(wantedIn(all, stretch)).toBeGreaterThanOrEqual(4);
        }
        const left = all.map((rank, at) => (taken.includes(at) ? 'absent' : rank));
        for (const first of all.keys())
          expect(wantedIn(left, { first, end: Math.min(all.length, first + blocks) })).toBeLessThan(4);
      }),
    );
  });

  it('whose blocks are larger than a request are one block each', () => {
    expect(requestsFor(['probation', 'absent', 'protected'], 6 * MIB)).toEqual([
      { first: 0, end: 1 },
      { first: 2, end: 3 },
    ]);
  });
});
