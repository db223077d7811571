/** Memory goes to rows or to blocks as it saves requests, and answers stay what they were. */
import { randomBelow, seededRandom, systemClock } from '@clortho/base';
import { expect, it } from 'vitest';
import { type OpenOptions, open, type ReadOptions, type Store } from '../src/index.ts';
import { text } from './support/answers.ts';
import { hookedObjects, newBackends } from './support/backends.ts';

const ROWS = 40_000;
const SHARE_BYTES = 64 * 1024;
/** Rows that four shares hold one by one; their blocks would take ten times all memory. */
const SCATTERED = 1500;
/** Rows whose blocks take six shares. */
const NEIGHBOURS = 2530;

const keyOf = (row: number): string => `row/${String(row).padStart(6, '0')}`;
const valueOf = (row: number, version = 0): string => `${row}@${version}`.padEnd(100, '.');
const scattered = (at: number): number => (at * 24_721) % ROWS;
const putsOf = (rows: readonly number[], version = 0) =>
  rows.map((row) => ({ type: 'put' as const, key: keyOf(row), value: valueOf(row, version) }));
const numbersBelow = (length: number): number[] => Array.from({ length }, (_, at) => at);

/** A handle with little memory on a loaded store, and another one that writes. */
async function newPair(isLocal = false) {
  const { objects, registers } = newBackends();
  const options: OpenOptions = {
    objects: { ...hookedObjects(objects, () => {}), isLocal },
    registers,
    // Which reads share a turn, and so a request, must not depend on the speed of the machine.
    clock: { ...systemClock, monotonic: () => 0 },
    compaction: 'manual',
    time: 'external',
    refreshMs: 1e9,
    families: { default: { merge: 'append' } },
    tuning: { threads: 0, blockBytes: 8192 },
  };
  const other = await open('memory:', options);
  await other.write(putsOf(numbersBelow(ROWS)), { timestamp: 1 });
  await other.compact();
  const store = await open('memory:', { ...options, cacheBytes: 8 * SHARE_BYTES });
  const random = seededRandom(1);
  const below = (end: number): number => randomBelow(random, end);
  return {
    store,
    other,
    below,
    get: (read?: ReadOptions) => store.get(keyOf(scattered(below(SCATTERED))), read),
    async scan(among = NEIGHBOURS) {
      for await (const _ of store.scan({ gte: keyOf(below(among)), limit: 3 }).chunks());
    },
    [Symbol.asyncDispose]: () => store.close().then(() => other.close()),
  };
}

/** Makes so many calls, and returns the requests for each of the last thousand. */
async function requestsOf(
  store: Store,
  calls: number,
  call: (at: number) => Promise<unknown>,
): Promise<number> {
  let before = 0;
  for (let at = 0; at < calls; at += 1) {
    if (at === calls - 1000) before = (await store.stats()).objects.gets;
    await call(at);
  }
  return ((await store.stats()).objects.gets - before) / 1000;
}

async function rowSharesOf(store: Store): Promise<number> {
  const { rowCache, blockCache, hashIndex } = await store.stats();
  expect(rowCache.bytesMax + blockCache.bytesMax).toBe(8 * SHARE_BYTES);
  expect(rowCache.bytes + blockCache.bytes + hashIndex.bytes).toBeLessThanOrEqual(8 * SHARE_BYTES);
  return rowCache.bytesMax / SHARE_BYTES;
}

it.each<ReadOptions>([{}, { asOf: 1 }, { atLeast: 'latest' }])(
  'scattered keys come to need no requests: %o',
  async (read) => {
    await using pair = await newPair();
    expect(await requestsOf(pair.store, 10_000, () => pair.get(read))).toBeLessThan(0.05);
    expect(await rowSharesOf(pair.store)).toBeGreaterThanOrEqual(4);
  },
);

it('so do those of a past that moves on', async () => {
  await using pair = await newPair();
  await pair.store.write(putsOf([0, ROWS - 1]), { timestamp: 1e6 });
  expect(await requestsOf(pair.store, 10_000, (at) => pair.get({ asOf: 1 + at }))).toBeLessThan(0.05);
});

it('scans take the memory back, however long rows have paid for it', async () => {
  await using pair = await newPair();
  await requestsOf(pair.store, 60_000, () => pair.get());
  expect(await requestsOf(pair.store, 8000, () => pair.scan())).toBe(0);
});

it('so do gets in the order of their keys, which rows would serve nearly as well', async () => {
  await using pair = await newPair();
  await requestsOf(pair.store, 15_000, () => pair.store.get(keyOf(scattered(pair.below(2400)))));
  expect(await rowSharesOf(pair.store)).toBeGreaterThanOrEqual(6);
  expect(await requestsOf(pair.store, 150_000, (at) => pair.store.get(keyOf(at % NEIGHBOURS)))).toBe(0);
  expect(await rowSharesOf(pair.store)).toBeLessThanOrEqual(2);
});

it.each(['puts', 'operands'])('neighbours that wait for one block count as one read: %s', async (kind) => {
  await using pair = await newPair();
  const rows = numbersBelow(90 * 20).map((at) => scattered(at % 90) + Math.floor(at / 90));
  const operands = rows.map((row) => ({ type: 'merge' as const, key: keyOf(row), value: '+' }));
  if (kind === 'operands') await pair.store.write(operands, { timestamp: 2 });
  const group = (first: number) => pair.store.getMany(numbersBelow(20).map((at) => keyOf(first + at)));
  const call = (at: number) => (at % 8 === 0 ? group(scattered(pair.below(90))) : pair.scan());
  expect(await requestsOf(pair.store, 8000, call)).toBeLessThan(0.2);
});

it('scans keep what they make more of', async () => {
  await using pair = await newPair();
  await requestsOf(pair.store, 15_000, (at) => (at % 4 === 0 ? pair.get() : pair.scan()));
  expect(await requestsOf(pair.store, 1000, () => pair.scan())).toBeLessThan(0.01);
});

it('rows keep what they make more of, although all of the scans would fit', async () => {
  await using pair = await newPair();
  const call = (at: number) => (at % 10 === 0 ? pair.scan() : pair.get());
  await requestsOf(pair.store, 10_000, call);
  for (let round = 0; round < 15; round += 1)
    expect(await requestsOf(pair.store, 1000, call)).toBeLessThan(0.12);
});

it('a few blocks that are scanned very often do not keep rows from the rest', async () => {
  await using pair = await newPair();
  expect(
    await requestsOf(pair.store, 30_000, (at) => (at % 3 === 0 ? pair.get() : pair.scan(300))),
  ).toBeLessThan(0.02);
});

it('rows that are read once gain nothing', async () => {
  await using pair = await newPair();
  await requestsOf(pair.store, 5000, (at) => pair.store.get(keyOf(scattered(at))));
  expect(await rowSharesOf(pair.store)).toBe(1);
});

it('nor do rows that cached blocks have, beside scans that miss', async () => {
  await using pair = await newPair();
  const get = () => pair.store.get(keyOf(pair.below(1000)));
  await requestsOf(pair.store, 30_000, get);
  await requestsOf(pair.store, 20_000, (at) => (at % 10 === 0 ? pair.scan(ROWS) : get()));
  expect(await rowSharesOf(pair.store)).toBe(1);
});

it.each([false, true])(
  'nor values that are folded from such blocks, unless reads are local: %s',
  async (isLocal) => {
    await using pair = await newPair(isLocal);
    const operands = numbersBelow(1000).map((row) => ({
      type: 'merge' as const,
      key: keyOf(row),
      value: '+',
    }));
    await pair.store.write(operands, { timestamp: 2 });
    const get = () => pair.store.get(keyOf(pair.below(1000)));
    await requestsOf(pair.store, 30_000, get);
    await requestsOf(pair.store, 20_000, (at) => (at % 20 === 0 ? pair.scan(ROWS) : get()));
    expect((await rowSharesOf(pair.store)) > 1).toBe(isLocal);
  },
);

it('nor rows of a past that moves on, where what came later is in base', async () => {
  await using pair = await newPair();
  await pair.store.write(putsOf([0, ROWS - 1]), { timestamp: 1e6 });
  await pair.store.compact();
  await requestsOf(pair.store, 5000, (at) => pair.get({ asOf: 1 + at }));
  expect(await rowSharesOf(pair.store)).toBe(1);
});

it.each(['writes them', 'merges into base'])(
  'nor rows between whose reads another process %s',
  async (what) => {
    await using pair = await newPair();
    const { store, other } = pair;
    const rows = numbersBelow(SCATTERED).map(scattered);
    for (let timestamp = 2; timestamp < 6; timestamp += 1) {
      await other.write(putsOf(what === 'writes them' ? numbersBelow(ROWS) : [1]), { timestamp });
      if (what === 'merges into base') await other.compact();
      for (const row of rows) await store.get(keyOf(row), { atLeast: 'latest' });
    }
    expect(await rowSharesOf(store)).toBe(1);
  },
);

it('every read has the last write while shares come and go', async () => {
  await using pair = await newPair();
  const { store, other, below } = pair;
  const values = new Map<number, string | undefined>();
  const seen: number[] = [];
  let timestamp = 1;
  const write = async (by: Store): Promise<void> => {
    const [gone = 0, ...rows] = numbersBelow(20).map(() => scattered(below(SCATTERED)));
    timestamp += 1;
    const { token } = await by.write([...putsOf(rows, timestamp), { type: 'del', key: keyOf(gone) }], {
      timestamp,
    });
    for (const row of rows) values.set(row, valueOf(row, timestamp));
    values.set(gone, undefined);
    await store.get('', { atLeast: token });
  };
  for (let round = 0; round < 3; round += 1) {
    await requestsOf(store, 8000, async (at) => {
      if (at % 400 === 0) await write(at % 2000 === 0 ? other : store);
      const row = scattered(below(SCATTERED));
      expect(text(await store.get(keyOf(row)))).toBe(values.has(row) ? values.get(row) : valueOf(row));
    });
    seen.push(await rowSharesOf(store));
    await store.compact();
    await requestsOf(store, 6000, () => pair.scan());
    seen.push(await rowSharesOf(store));
  }
  expect(seen.map((shares) => shares > 2)).toEqual([true, false, true, false, true, false]);
});
