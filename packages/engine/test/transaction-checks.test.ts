/** What a transaction or a condition reads at its commit, and how it fares beside others who write elsewhere. */
import { type Random, seededRandom } from '@clortho/base';
import { type VirtualClock, virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  type FamilyOptions,
  type OpenOptions,
  type Operation,
  open,
  type Store,
  type Transaction,
} from '../src/index.ts';
import { codeOf, rowsOf } from './support/answers.ts';
import { hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';
import { noise } from './support/noise.ts';
import { inRounds, sumOf } from './support/rounds.ts';

const quiet: OpenOptions = { compaction: 'manual', refreshMs: 1e9, tuning: { threads: 0, blockBytes: 512 } };
const ROWS = 2000;
const family = 'rows';

const keyOf = (row: number): string => `row/${String(row).padStart(4, '0')}`;

async function opened(options: OpenOptions): Promise<Store> {
  const store = await open('memory:', { ...quiet, ...options });
  onTestFinished(() => store.close());
  return store;
}

/** A store of rows, a handle that writes, and one without a cache whose requests are counted. */
async function newScene(options: FamilyOptions = {}) {
  const backends = newBackends();
  const other = await opened({ ...backends, families: { [family]: options } });
  const put = (row: number): Operation => ({ type: 'put', family, key: keyOf(row), value: noise(row, 100) });
  await other.write(Array.from({ length: ROWS }, (_, row) => put(row)));
  await other.compact();
  const { objects, rounds } = inRounds(backends.objects);
  return { other, rounds, store: await opened({ ...backends, objects, cacheBytes: 0 }) };
}

/** Commits a row on either side of all others. */
function writeAround(store: Store, number: number): Promise<unknown> {
  return store.write(
    ['a', 'z'].map((side) => ({ type: 'put', family, key: `${side}/${number}`, value: 'v' })),
  );
}

/** Commits a range delete right below all rows, and one right above. */
function clearAround(store: Store): Promise<unknown> {
  return store.write([
    { type: 'deleteRange', family, start: 'a', end: 'row/' },
    { type: 'deleteRange', family, start: 'row0', end: 'z' },
  ]);
}

it.each<[string, (other: Store) => Promise<unknown>]>([
  ['a commit', (other) => writeAround(other, 0)],
  ['range deletes', clearAround],
])('of many keys that were read, few are read again after %s around them', async (_, meanwhile) => {
  const { store, other } = await newScene();
  let bytesBefore = 0;
  await store.transact(async (tx) => {
    await tx.getMany(
      Array.from({ length: ROWS }, (_, row) => keyOf(row)),
      { family },
    );
    await meanwhile(other);
    tx.put('k', 'v');
    bytesBefore = (await store.stats()).objects.bytesGot;
  });
  expect((await store.stats()).objects.bytesGot - bytesBefore).toBeLessThan((ROWS * 100) / 8);
});

it('the last of many keys that were read does not stand after a range delete over it', async () => {
  const { store, other } = await newScene();
  const work = async (tx: Transaction): Promise<void> => {
    await tx.getMany(
      Array.from({ length: ROWS }, (_, row) => keyOf(row)),
      { family },
    );
    await other.write([
      { type: 'deleteRange', family, start: 'a', end: 'b' },
      { type: 'deleteRange', family, start: keyOf(ROWS - 1), end: 'z' },
    ]);
    tx.put('k', 'v');
  };
  expect(await codeOf(() => store.transact(work, { attempts: 1 }))).toBe('CLORTHO_CONFLICT');
});

describe('a range that was read', () => {
  it.each<[string, FamilyOptions, (other: Store) => Promise<unknown>]>([
    ['a commit', {}, (other) => writeAround(other, 0)],
    ['a commit that is merged into base', {}, (other) => writeAround(other, 0).then(() => other.compact())],
    [
      'more commits than a head remembers',
      {},
      async (other) => {
        for (let number = 0; number < 40; number += 1) await writeAround(other, number);
        await other.compact();
      },
    ],
    ['a commit, where rows have a time to live', { ttlMs: 3_600_000 }, (other) => writeAround(other, 0)],
    ['range deletes', {}, clearAround],
  ])('is not read again after %s around it', async (_, options, meanwhile) => {
    const { store, other, rounds } = await newScene(options);
    let bytesBefore = 0;
    const { value } = await store.transact(async (tx) => {
      const rows = await rowsOf(tx.scan({ family, prefix: 'row/' }));
      await meanwhile(other);
      tx.put('count', `${rows.length}`);
      bytesBefore = (await store.stats()).objects.bytesGot;
      rounds.length = 0;
      return rows.length;
    });
    expect(value).toBe(ROWS);
    expect((await store.stats()).objects.bytesGot - bytesBefore).toBeLessThan((ROWS * 100) / 8);
    expect(sumOf(rounds)).toBeLessThanOrEqual(4);
  });

  it('is read again beside the others, where that must be', async () => {
    const { store, other, rounds } = await newScene({ retention: { versions: 1 } });
    await store.transact(async (tx) => {
      const scan = (at: number) => rowsOf(tx.scan({ family, gte: keyOf(40 * at), limit: 2 }));
      await Promise.all(Array.from({ length: 50 }, (_, at) => scan(at)));
      await writeAround(other, 0);
      await other.compact();
      tx.put('k', 'v');
      rounds.length = 0;
    });
    expect(sumOf(rounds)).toBeGreaterThanOrEqual(50);
    expect(rounds.length).toBeLessThan(20);
  });

  it('that is long is not read again after another has been found changed', async () => {
    const { store, other } = await newScene();
    let bytesBefore = 0;
    const work = async (tx: Transaction): Promise<void> => {
      for (let first = 0; first < ROWS; first += 400)
        await rowsOf(tx.scan({ family, gte: keyOf(first), lt: keyOf(first + 400) }));
      await other.write([0, 1, 2, 3, 4].map((at) => ({ type: 'del', family, key: keyOf(400 * at + 399) })));
      tx.put('k', 'v');
      bytesBefore = (await store.stats()).objects.bytesGot;
    };
    expect(await codeOf(() => store.transact(work, { attempts: 1 }))).toBe('CLORTHO_CONFLICT');
    expect((await store.stats()).objects.bytesGot - bytesBefore).toBeLessThan((ROWS * 100) / 3);
  });

  it('does not stand after a commit into it, in a shard that was split off meanwhile', async () => {
    const { store, other } = await newScene();
    const work = async (tx: Transaction): Promise<void> => {
      await rowsOf(tx.scan({ family, prefix: 'row/' }));
      await other.splitShard(0, keyOf(ROWS / 2));
      await other.put(keyOf(ROWS), 'v', { family });
      tx.put('k', 'v');
    };
    expect(await codeOf(() => store.transact(work, { attempts: 1 }))).toBe('CLORTHO_CONFLICT');
  });

  it.each([
    ['its last row expires', 0, 1000, [2, 1], false],
    ['its first row expires', 0, 1000, [2, 1], true],
    ['the clock is set back to where another row lived', 1000, -900, [1, 2], false],
  ])('does not stand once %s', async (_, beforeMs, meanwhileMs, counts, reverse) => {
    const clock = virtualClock();
    const store = await opened({ clock, families: { [family]: { ttlMs: 1500 } } });
    await store.put('b', 'v', { family });
    clock.shiftNow(1_000_000);
    await store.put('a', 'v', { family });
    clock.shiftNow(beforeMs * 1000);
    const seen: number[] = [];
    const transacting = store.transact(async (tx) => {
      if (seen.push((await rowsOf(tx.scan({ family, reverse }))).length) === 1)
        clock.shiftNow(meanwhileMs * 1000);
      tx.put('k', 'v');
    });
    await clock.advanceUntil(transacting, 100);
    expect(seen).toEqual(counts);
  });

  it('of a log does not stand once its limit has removed rows', async () => {
    const store = await opened({
      time: 'external',
      families: { [family]: { kind: 'log', log: { retainMs: 1000, windowMs: 100 } } },
    });
    await store.put('a', 'v', { family, timestamp: 1 });
    const work = async (tx: Transaction): Promise<void> => {
      expect(await rowsOf(tx.scan({ family, lt: 'b' }))).toEqual(['a=v']);
      await store.put('z', 'v', { family, timestamp: 5_000_000 });
      await store.compact();
      tx.put('k', 'v');
    };
    expect(await codeOf(() => store.transact(work, { attempts: 1, timestamp: 6_000_000 }))).toBe(
      'CLORTHO_CONFLICT',
    );
  });

  const KEYS = 60;
  const below = (random: Random, limit: number): number => random.uint32() % limit;

  /** Does something at random, mostly to the keys at both ends. */
  async function change(store: Store, random: Random): Promise<unknown> {
    const row = below(random, 3) === 0 ? below(random, KEYS) : (KEYS - 1) * below(random, 2);
    const key = keyOf(row);
    const kind = below(random, 16);
    if (kind < 3) return store.compact();
    if (kind < 4)
      return store.truncateHistory((await writeAround(store, 0).then(() => store.put('t', ''))).timestamp);
    if (kind < 5) for (let number = 0; number < 20; number += 1) await writeAround(store, number);
    const operations: Operation[] = [
      { type: 'put', family, key, value: noise(row, 100) },
      { type: 'del', family, key },
      { type: 'merge', family, key, value: 'x' },
      { type: 'deleteRange', family, start: key, end: keyOf(row + 1 + below(random, 3)) },
    ];
    return store.write([
      operations[below(random, 4)] as Operation,
      { type: 'put', family, key: 'z', value: '' },
    ]);
  }

  const cases = [1, 2, 3, 4].flatMap((seed) => [[seed, 'by a scan'] as const, [seed, 'key by key'] as const]);
  it.each(cases)('stands if, and only if, it shows the same versions: seed %i, %s', async (seed, way) => {
    const random = seededRandom(seed);
    const backends = newBackends();
    const families = { [family]: { merge: 'append' } } as const;
    const other = await opened({ ...backends, families, shards: seed % 2 === 0 ? [keyOf(KEYS / 2)] : 1 });
    const store = await opened(backends);
    const outcomes = new Set<string>();
    for (let round = 0; round < 100; round += 1) {
      const rows = Array.from({ length: 20 }, () => below(random, KEYS));
      await other.write(
        rows.map((row) => ({ type: 'put', family, key: keyOf(row), value: noise(row, 100) })),
      );
      if (below(random, 2) === 0) await other.compact();
      const first = below(random, KEYS);
      const count = below(random, KEYS);
      const range = { family, gte: keyOf(first), lt: keyOf(first + count) };
      // Behind many that nobody writes, whose lookups open the newer files.
      const keys = Array.from({ length: count + 100 }, (_, at) =>
        at < 100 ? `${keyOf(at % KEYS)}/${at}` : keyOf(first + at - 100),
      );
      const versions = async (): Promise<string> => {
        let found = '';
        for await (const { key, timestamp } of other.scan(range)) found += `${key.join()}@${timestamp} `;
        return found;
      };
      const before = await versions();
      await store.get('k', { atLeast: 'latest' });
      const code = await codeOf(() =>
        store.transact(
          async (tx) => {
            if (way === 'key by key') await tx.getMany(keys, { family });
            else await rowsOf(tx.scan({ ...range, reverse: round % 2 === 0 }));
            for (let left = 1 + below(random, 6); left > 0; left -= 1) await change(other, random);
            if (below(random, 2) === 0) await other.compact();
            tx.put('k', 'v');
          },
          { attempts: 1 },
        ),
      );
      expect([round, code]).toEqual([round, (await versions()) === before ? 'none' : 'CLORTHO_CONFLICT']);
      outcomes.add(code);
    }
    expect(outcomes.size).toBe(2);
  });
});

describe('a put with a condition', () => {
  /** Opens a handle for which a GET takes 20 ms, and a call of the registers 8. */
  function openFar(backends: ReturnType<typeof newBackends>, clock: VirtualClock): Promise<Store> {
    const objects = hookedObjects(backends.objects, (call) => call === 'get' && clock.sleep(20));
    const registers = hookedRegisters(backends.registers, () => clock.sleep(4));
    return open('memory:', { ...quiet, objects, registers, clock, random: seededRandom(1) });
  }

  it('commits in the gaps that another process leaves, whose files it has to look into', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const other = await opened({
      ...backends,
      clock,
      families: { [family]: {} },
      tuning: { threads: 0, tailEdits: 1000 },
    });
    let isDone = false;
    const writing = async (): Promise<void> => {
      for (let number = 0; !isDone; number += 1) await writeAround(other, number).then(() => clock.sleep(40));
    };
    const putting = async (): Promise<void> => {
      const store = await openFar(backends, clock);
      for (let number = 0; number < 5; number += 1) {
        await clock.sleep(510);
        await store.put(`lock/${number}`, 'mine', { family, ifAbsent: true });
      }
      isDone = true;
      await store.close();
    };
    expect(await clock.advanceUntil(Promise.all([writing(), putting()]), 10_000)).toBe(true);
  });

  it('that is refused shares its look at the heads with those that wait', async () => {
    const store = await opened({});
    await store.put('k', 'v');
    const before = (await store.stats()).registers.reads;
    const puts = Array.from({ length: 50 }, () => codeOf(() => store.put('k', 'w', { ifAbsent: true })));
    expect(new Set(await Promise.all(puts))).toEqual(new Set(['CLORTHO_CONFLICT']));
    expect((await store.stats()).registers.reads - before).toBe(1);
  });

  it('is not refused by a look at the heads that began before the call', async () => {
    const [backends, gate] = [newBackends(), newGate()];
    const other = await opened(backends);
    await other.put('k', 'v');
    let isSlow = false;
    const registers = hookedRegisters(
      backends.registers,
      (_, __, when) => isSlow && when === 'after' && gate.wait(),
    );
    const store = await opened({ ...backends, registers });
    isSlow = true;
    const first = codeOf(() => store.put('k', 'first', { ifAbsent: true }));
    await gate.reached;
    await other.del('k');
    const second = codeOf(() => store.put('k', 'second', { ifAbsent: true }));
    gate.open();
    expect(await Promise.all([first, second])).toEqual(['CLORTHO_CONFLICT', 'none']);
  });

  it('that catches up takes no room in the head that others have taken meanwhile', async () => {
    const [backends, clock, gate] = [newBackends(), virtualClock(), newGate()];
    const tuning = { threads: 0, headFileBytes: 4096 };
    const other = await opened({ ...backends, clock, tuning });
    const around = () => other.write(['a', 'z'].map((key) => ({ type: 'put', key, value: noise(1, 4096) })));
    await around(); // The first file of a store is an object in any case.
    let races = 0;
    const registers = hookedRegisters(
      backends.registers,
      (call, _, when) => call === 'swap' && when === 'before' && ++races <= 4 && around(),
    );
    const objects = hookedObjects(backends.objects, (call) => call === 'get' && races === 4 && gate.wait());
    const store = await opened({ objects, registers, clock, tuning });
    const putting = store.put('mine', noise(2, 1500), { ifAbsent: true });
    await clock.advanceUntil(gate.reached, 1000);
    for (const row of [3, 4]) await other.put(keyOf(row), noise(row, 1500));
    await clock.advance(20);
    gate.open();
    await clock.advanceUntil(putting, 1000);
    const entries = (await store.stats()).shards.flatMap(({ families }) =>
      families.flatMap((one) => one.entries),
    );
    expect(entries.filter(({ content }) => content !== undefined)).toHaveLength(2);
    expect(await store.get('mine')).toEqual(noise(2, 1500));
  });

  it('that never finds a gap is not told that the condition failed', async () => {
    const clock = virtualClock();
    const backends = newBackends();
    const other = await opened({ ...backends, clock });
    let isRacing = false;
    const registers = hookedRegisters(
      backends.registers,
      (call, _, when) => isRacing && call === 'swap' && when === 'before' && other.put('other', 'v'),
    );
    const store = await opened({ ...backends, registers, clock });
    isRacing = true;
    const code = codeOf(() => store.put('lock', 'mine', { ifAbsent: true }));
    await clock.advanceUntil(code, 60_000);
    expect(await code).toBe('CLORTHO_UNAVAILABLE');
    expect(await other.get('lock', { atLeast: 'latest' })).toBeUndefined();
  });
});
