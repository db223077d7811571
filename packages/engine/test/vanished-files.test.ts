/** Scans under way while others replace and delete the files that they read: they go on in a newer view, at their time. */
import { ClorthoError, systemClock } from '@clortho/base';
import { type VirtualClock, virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import {
  type HistoryEntry,
  type OpenOptions,
  open,
  type ScanOptions,
  type ScanRow,
  type Store,
  type StoreEvent,
} from '../src/index.ts';
import { codeOf, rowsOf, text, versionsOf } from './support/answers.ts';
import {
  type Backends,
  hookedObjects,
  hookedRegisters,
  newBackends,
  newGate,
  objectKeys,
} from './support/backends.ts';
import { countTurns } from './support/turns.ts';

const KEYS = 400;
const TTL_MS = 60_000;
const EPOCH_MICROS = 1_700_000_000_000_000;

const keyOf = (number: number): string => `key${String(number).padStart(5, '0')}`;

const options: OpenOptions = {
  compaction: 'manual',
  refreshMs: 1e9,
  cacheBytes: 0,
  tuning: { threads: 0, blockBytes: 256, fileBytes: 2000 },
  families: { default: {}, brief: { ttlMs: TTL_MS }, joined: { ttlMs: TTL_MS, merge: 'append' } },
};

interface World {
  readonly writer: Store;
  readonly reader: Store;
  /** Replaces every row, splits the shard, compacts, and deletes all that was there before. */
  upheave(): Promise<void>;
  close(): Promise<void>;
}

async function newWorld(): Promise<World> {
  const clock = virtualClock({ epochMicros: EPOCH_MICROS });
  const backends: Backends = newBackends();
  const writer = await open('memory:', { ...options, ...backends, clock });
  const fill = async (
    value: string,
    family: string,
    isWanted: (number: number) => boolean,
  ): Promise<void> => {
    const numbers = Array.from({ length: KEYS }, (_, number) => number).filter(isWanted);
    await writer.write(numbers.map((number) => ({ type: 'put', key: keyOf(number), value, family })));
  };
  const fillAll = async (value: string): Promise<void> => {
    await fill(value, 'default', () => true);
    // Every other row has expired when a scan begins, and none when the last row was written.
    await fill(value, 'brief', (number) => number % 2 === 0);
    await clock.advance(TTL_MS / 2);
    await fill(value, 'brief', (number) => number % 2 === 1);
    await clock.advance(TTL_MS / 2 + 1);
  };
  await fillAll('old'.repeat(20));
  await writer.compact();
  const reader = await open('memory:', { ...options, ...backends, clock });
  return {
    writer,
    reader,
    async upheave() {
      await fillAll('new'.repeat(20));
      await writer.splitShard(0, keyOf(150));
      await writer.compact();
      await collect(writer, clock);
    },
    close: async () => {
      await Promise.all([writer.close(), reader.close()]);
    },
  };
}

/** Returns a writer of a store with one run of all keys. */
async function newWriter(
  fileBytes = 2000,
): Promise<{ clock: VirtualClock; backends: Backends; writer: Store }> {
  const clock = virtualClock({ epochMicros: EPOCH_MICROS });
  const backends = newBackends();
  const tuning = { ...options.tuning, fileBytes };
  const writer = await open('memory:', { ...options, ...backends, clock, tuning });
  const put = (number: number) => ({ type: 'put', key: keyOf(number), value: 'old'.repeat(20) }) as const;
  await writer.write(Array.from({ length: KEYS }, (_, number) => put(number)));
  return { clock, backends, writer };
}

/** Deletes the files that were replaced. */
async function collect(writer: Store, clock: VirtualClock): Promise<void> {
  for (let pass = 0; pass < 4; pass += 1) {
    await clock.advance(1000);
    await writer.gc();
  }
}

/** Reads `early` rows, has the files replaced, and reads on; by rows or by chunks. */
async function scanThrough({ reader, upheave }: World, early: number, scan: ScanOptions, inChunks: boolean) {
  const rows: ScanRow[] = [];
  let isQuiet = true;
  const look = async (): Promise<void> => {
    if (!isQuiet || rows.length < early) return;
    isQuiet = false;
    await upheave();
  };
  if (inChunks)
    for await (const chunk of reader.scan(scan).chunks()) {
      for (let row = 0; row < chunk.length; row += 1) rows.push(chunk.row(row));
      await look();
    }
  else
    for await (const row of reader.scan(scan)) {
      rows.push(row);
      await look();
    }
  return rows.map(({ key, value, timestamp }) => `${text(key)}=${text(value)}@${timestamp}`);
}

describe('a scan whose files vanish', () => {
  const everything: NonNullable<ScanOptions['prune']> = { mayMatch: () => true, where: () => true };
  const scans: Record<string, ScanOptions> = {
    forwards: {},
    backwards: { reverse: true },
    'within a range': { gte: keyOf(20), lt: keyOf(390) },
    'with a limit': { limit: 350 },
    'that is pruned': { prune: everything },
    'of rows that expire': { family: 'brief' },
    'of rows that expire, backwards': { family: 'brief', reverse: true },
  };

  it.each(Object.entries(scans))('%s', async (_, scan) => {
    for (const inChunks of [false, true])
      for (const early of [1, 60, 170]) {
        const world = await newWorld();
        const expected: string[] = [];
        for await (const { key, value, timestamp } of world.writer.scan(scan))
          expected.push(`${text(key)}=${text(value)}@${timestamp}`);
        expect(expected.length).toBeGreaterThan(early);
        expect(await scanThrough(world, early, scan, inChunks)).toEqual(expected);
        await world.close();
      }
  });

  it('goes on however often that happens, as long as it gets further in between', async () => {
    const { clock, backends, writer } = await newWriter();
    const reader = await open('memory:', { ...options, ...backends, clock });
    const before = (await reader.stats()).registers.reads;
    const rows: unknown[] = [];
    for await (const { key, value } of reader.scan()) {
      rows.push(text(key));
      expect(text(value)).toBe('old'.repeat(20));
      if (rows.length % 10 !== 0) continue;
      // One file over all keys: all others are merged with it.
      await writer.write([
        { type: 'put', key: keyOf(0), value: 'new' },
        { type: 'put', key: keyOf(KEYS - 1), value: 'old'.repeat(20) },
      ]);
      await writer.compact();
      await collect(writer, clock);
    }
    expect(rows).toHaveLength(KEYS);
    expect((await reader.stats()).registers.reads - before).toBeGreaterThan(8);
    await Promise.all([writer.close(), reader.close()]);
  });

  it.each([false, true])('goes on past keys that it does not show, too: reverse=%s', async (reverse) => {
    // In one file: those in files of their own would not be looked at.
    const { clock, backends, writer } = await newWriter(2 ** 20);
    const put = (number: number) =>
      ({ type: 'put', key: keyOf(number), value: 'brief', family: 'joined' }) as const;
    // Rows that have expired where there may be operands: blocks of others that do not count would be passed over.
    await writer.write(Array.from({ length: 10 * KEYS }, (_, number) => put(KEYS + number)));
    await clock.advance(TTL_MS + 1);
    const { timestamp } = await writer.write(Array.from({ length: KEYS }, (_, number) => put(number)));
    await writer.compact();
    let gets = 0;
    let upheavals = 0;
    const objects = hookedObjects(backends.objects, async (call) => {
      gets += call === 'get' ? 1 : 0;
      if (gets < 8) return;
      gets = 0;
      upheavals += 1;
      // Both ends: everything is merged anew, and the files that the scan reads are deleted.
      await writer.write([put(0), put(11 * KEYS)]);
      await writer.compact();
      await collect(writer, clock);
    });
    const reader = await open('memory:', { ...options, ...backends, objects, clock });
    expect(await rowsOf(reader.scan({ family: 'joined', asOf: timestamp, reverse }))).toHaveLength(KEYS);
    expect(upheavals).toBeGreaterThan(9);
    await Promise.all([writer.close(), reader.close()]);
  });

  it('ends when it is told to, also while it waits for a newer view', async () => {
    const { clock, backends, writer } = await newWriter();
    const gate = newGate();
    let isStalled = false;
    const registers = hookedRegisters(backends.registers, () => (isStalled ? gate.wait() : undefined));
    const reader = await open('memory:', { ...options, ...backends, registers, clock });
    const controller = new AbortController();
    const scan = reader.scan({ signal: controller.signal });
    await scan.next();
    await writer.put(keyOf(0), 'new');
    await writer.compact();
    await collect(writer, clock);
    isStalled = true;
    const rest = rowsOf(scan);
    setImmediate(() => controller.abort());
    await expect(rest).rejects.toMatchObject({ code: 'CLORTHO_ABORTED' });
    gate.open();
    await Promise.all([writer.close(), reader.close()]);
  });

  it('begins anew where its time is truncated before its first row; that of a transaction does not', async () => {
    const { clock, backends, writer } = await newWriter();
    const [reader, other] = [
      await open('memory:', { ...options, ...backends, clock }),
      await open('memory:', { ...options, ...backends, clock }),
    ];
    const { timestamp } = await writer.write([
      { type: 'deleteRange', start: keyOf(0), end: keyOf(KEYS) },
      { type: 'put', key: keyOf(1), value: 'new' },
    ]);
    await writer.truncateHistory(timestamp);
    await writer.compact();
    await collect(writer, clock);
    expect(await rowsOf(reader.scan())).toEqual([`${keyOf(1)}=new`]);
    const seen: string[] = [];
    await other.transact(async (transaction) => seen.push(await codeOf(() => transaction.scan())));
    expect(seen[0]).toBe('CLORTHO_CONFLICT');
    await Promise.all([writer.close(), reader.close(), other.close()]);
  });

  it('begins anew at its first key, also if it has passed some that had no row', async () => {
    const { clock, backends, writer } = await newWriter(2 ** 20);
    await writer.write(
      Array.from({ length: KEYS - 1 }, (_, number) => ({ type: 'del', key: keyOf(number) })),
    );
    let gets = 0;
    const objects = hookedObjects(backends.objects, async (call) => {
      gets += call === 'get' ? 1 : 0;
      if (gets !== 7) return;
      const { timestamp } = await writer.put(keyOf(0), 'new');
      await writer.truncateHistory(timestamp);
      await writer.compact();
      await collect(writer, clock);
    });
    const reader = await open('memory:', { ...options, ...backends, objects, clock });
    gets = 0;
    expect(await rowsOf(reader.scan({ limit: 1 }))).toEqual([`${keyOf(0)}=new`]);
    await Promise.all([writer.close(), reader.close()]);
  });

  it.each([false, true])('does not begin anew once it has returned a row: pruned=%s', async (isPruned) => {
    const { clock, backends, writer } = await newWriter();
    const reader = await open('memory:', { ...options, ...backends, clock });
    const scan = reader.scan({ prune: isPruned ? { mayMatch: () => true, where: () => true } : undefined });
    await scan.next();
    const { timestamp } = await writer.put(keyOf(KEYS - 1), 'new');
    await writer.truncateHistory(timestamp);
    await writer.compact();
    await collect(writer, clock);
    expect(await codeOf(() => scan)).toBe('CLORTHO_HISTORY_TRUNCATED');
    await Promise.all([writer.close(), reader.close()]);
  });

  it('needs no history of shards that nobody wrote to', async () => {
    const { clock, backends, writer } = await newWriter();
    // Two runs: merging them changes files, and no row.
    await writer.put(keyOf(KEYS), 'last');
    const reader = await open('memory:', { ...options, ...backends, clock });
    const scan = reader.scan();
    await scan.next();
    await writer.compact();
    await clock.advance(1000);
    await writer.truncateHistory(new Date(clock.now() / 1000));
    await collect(writer, clock);
    let rows = 1;
    for await (const _ of scan) rows += 1;
    expect(rows).toBe(KEYS + 1);
    await Promise.all([writer.close(), reader.close()]);
  });

  it('fails rather than leave out rows that have expired since, on a shard whose time was closed far ahead', async () => {
    const clock = virtualClock({ epochMicros: EPOCH_MICROS });
    const lagging: OpenOptions = { ...options, ...newBackends(), clock, time: 'external', shards: ['m'] };
    const [family, later] = ['brief', 5000 * TTL_MS];
    const writer = await open('memory:', lagging);
    const put = (number: number) => ({ type: 'put', key: keyOf(number), value: 'v', family }) as const;
    await writer.write(
      Array.from({ length: KEYS }, (_, number) => put(number)),
      { timestamp: 1 },
    );
    await writer.put('z', 'the other shard goes on', { family, timestamp: later });
    await writer.get(keyOf(0), { family, asOf: later });
    const reader = await open('memory:', lagging);
    const scan = reader.scan({ family, prefix: 'key' });
    await scan.next();
    await writer.put('b', 'x', { family, timestamp: later + 1 });
    await writer.truncateHistory(later);
    await writer.compact();
    await collect(writer, clock);
    expect(await codeOf(() => scan)).toBe('CLORTHO_HISTORY_TRUNCATED');
    await Promise.all([writer.close(), reader.close()]);
  });

  it('of a snapshot that was closed says that, and does not call the store corrupt', async () => {
    const { clock, backends, writer } = await newWriter(2 ** 24);
    // Nothing is loaded ahead at the end of a shard.
    await writer.splitShard(0, keyOf(1));
    await writer.compact();
    const reader = await open('memory:', { ...options, ...backends, clock });
    const snapshot = await reader.snapshot();
    const chunks = snapshot.scan().chunks();
    await chunks.next();
    await snapshot.close();
    await writer.write([{ type: 'deleteRange', start: keyOf(0), end: keyOf(KEYS) }]);
    await writer.compact();
    await collect(writer, clock);
    expect(await codeOf(() => chunks)).toBe('CLORTHO_CLOSED');
    await Promise.all([writer.close(), reader.close()]);
  });

  it('has to look again: what it began with is gone', async () => {
    const world = await newWorld();
    const { reader } = world;
    const scan = reader.scan();
    await scan.next();
    await world.upheave();
    const read = (await reader.stats()).registers.reads;
    for await (const _ of scan);
    expect((await reader.stats()).registers.reads).toBeGreaterThan(read);
    await world.close();
  });
});

describe('a history that has handed out its first version', () => {
  const VERSIONS = 12;
  const numbersOf = async (history: AsyncIterable<HistoryEntry>): Promise<number[]> =>
    (await versionsOf(history)).map((version) => Number(version.split(':')[1]));

  /** Most versions lie in one file, and are loaded page by page. */
  async function newVersions(): ReturnType<typeof newWriter> {
    const scene = await newWriter(2 ** 24);
    for (let version = 0; version < VERSIONS; version += 1)
      await scene.writer.put('k', `${version}`.padEnd(600_000));
    await scene.writer.compact();
    return scene;
  }

  it.each([{}, { to: 2 * EPOCH_MICROS }])(
    'goes on below its last one after a block came damaged: %o',
    async (span) => {
      const { clock, backends, writer } = await newVersions();
      let isDamaging = false;
      const get: Backends['objects']['get'] = async (key, range) => {
        const bytes = await backends.objects.get(key, range);
        if (!isDamaging) return bytes;
        isDamaging = false;
        return bytes.map((byte) => byte ^ 1);
      };
      const objects = { ...hookedObjects(backends.objects, () => undefined), get };
      const reader = await open('memory:', { ...options, ...backends, objects, clock });
      const history = reader.history('k', span);
      await history.next();
      isDamaging = true;
      expect(await numbersOf(history)).toEqual([10, 9, 8, 7, 6, 5, 4, 3, 2, 1, 0]);
      expect(isDamaging).toBe(false);
      await Promise.all([writer.close(), reader.close()]);
    },
  );

  it.each([{}, { from: 0 }])(
    'fails rather than end early where the horizon has passed it: %o',
    async (span) => {
      const { clock, backends, writer } = await newVersions();
      const reader = await open('memory:', { ...options, ...backends, clock });
      const history = reader.history('k', span);
      await history.next();
      await clock.advance(1000);
      await writer.truncateHistory(clock.now());
      await collect(writer, clock);
      const { reads } = (await reader.stats()).registers;
      expect(await codeOf(() => history)).toBe('CLORTHO_HISTORY_TRUNCATED');
      expect((await reader.stats()).registers.reads).toBeGreaterThan(reads);
      await Promise.all([writer.close(), reader.close()]);
    },
  );
});

it.each([
  ['a snapshot', async (store: Store) => (await store.snapshot()).get(keyOf(0))],
  ['a merge', (store: Store) => store.compact()],
])('an object that is lost is told once, also where %s finds that', async (_, read) => {
  const { clock, backends, writer } = await newWriter();
  const lost = await objectKeys(backends.objects, 'sst/');
  await writer.write([1, KEYS - 1].map((number) => ({ type: 'put', key: keyOf(number), value: 'new' })));
  await writer.close();
  await backends.objects.delete(lost.slice(0, 1));
  const events: StoreEvent[] = [];
  const store = await open('memory:', {
    ...options,
    ...backends,
    clock,
    onEvent: (event) => events.push(event),
  });
  for (let time = 0; time < 2; time += 1) expect(await codeOf(() => read(store))).toBe('CLORTHO_CORRUPT');
  expect(events).toMatchObject([{ type: 'objectLost', object: lost[0] }]);
  await store.close();
});

it('a scan that memory answers lets the event loop turn', async () => {
  let now = 0;
  // Each look at the clock finds that five milliseconds have passed.
  const clock = { ...systemClock, monotonic: () => (now += 5) };
  const store = await open('memory:', { ...options, ...newBackends(), cacheBytes: 2 ** 24, clock });
  await store.write(
    Array.from({ length: 20_000 }, (_, number) => ({ type: 'put', key: keyOf(number), value: 'v' })),
  );
  await rowsOf(store.scan());
  const turnsOfScan = async (reverse: boolean, asOf?: number): Promise<number> => {
    const counter = countTurns();
    for await (const _ of store.scan({ reverse, asOf }).chunks());
    counter.stop();
    return counter.turns;
  };
  expect(await turnsOfScan(false)).toBeGreaterThan(5);
  // Also where it has nothing to show for it, and no gap is known of its time.
  const { timestamp } = await store.write(
    Array.from({ length: 20_000 }, (_, number) => ({ type: 'del', key: keyOf(number) })),
  );
  const later = await store.del(keyOf(0));
  await store.del(keyOf(0));
  expect(await rowsOf(store.scan())).toEqual([]);
  expect(await turnsOfScan(false, later.timestamp)).toBeGreaterThan(5);
  expect(await turnsOfScan(true, timestamp)).toBeGreaterThan(5);
  await store.close();
});

it('a read that the object store refuses does not tell of a lost object', async () => {
  const backends = newBackends();
  const options = { ...backends, compaction: 'manual' } as const;
  await using writer = await open('memory:', options);
  await writer.put('k', 'v');
  const objects = hookedObjects(backends.objects, (call) => {
    if (call === 'get') throw new ClorthoError('CLORTHO_INVALID', 'the bucket is in another region');
    return undefined;
  });
  const events: StoreEvent[] = [];
  await using store = await open('memory:', { ...options, objects, onEvent: (event) => events.push(event) });
  await expect(store.get('k')).rejects.toThrow(/another region/);
  expect(events).toEqual([]);
});

describe('the check of what a transaction has read', () => {
  it('ends in another attempt where its time is truncated in the middle of a range', async () => {
    const { clock, backends, writer } = await newWriter();
    let getsLeft = Number.POSITIVE_INFINITY;
    const objects = hookedObjects(backends.objects, async (call) => {
      if (call !== 'get' || --getsLeft !== 0) return;
      const puts = Array.from(
        { length: KEYS },
        (_, at) => ({ type: 'put', key: keyOf(at), value: 'new' }) as const,
      );
      await writer.truncateHistory((await writer.write(puts)).timestamp);
      await writer.compact();
      await collect(writer, clock);
    });
    const store = await open('memory:', { ...options, ...backends, objects });
    let attempts = 0;
    await store.transact(async (transaction) => {
      attempts += 1;
      transaction.put('last', (await rowsOf(transaction.scan({ prefix: 'key' }))).at(-1) ?? '');
      if (attempts > 1) return;
      // Changes no row, but the range has to be read again.
      await writer.del(`${keyOf(0)}x`);
      await store.get('none', { atLeast: 'latest' });
      getsLeft = 7;
    });
    expect([attempts, text(await store.get('last'))]).toEqual([2, `${keyOf(KEYS - 1)}=new`]);
    await Promise.all([writer.close(), store.close()]);
  });

  it('tells of a file that is lost, and does not advise to try again', async () => {
    const backends = newBackends();
    const events: string[] = [];
    const other = await open('memory:', { ...options, ...backends });
    const store = await open('memory:', {
      ...options,
      ...backends,
      onEvent: ({ type }) => events.push(type),
    });
    const transacted = store.transact(async (transaction) => {
      transaction.put('copy', (await transaction.get('k')) ?? '');
      await other.put('k', 'v');
      await backends.objects.delete(await objectKeys(backends.objects));
    });
    await expect(transacted).rejects.toMatchObject({ code: 'CLORTHO_CORRUPT' });
    expect(events).toEqual(['objectLost']);
    await Promise.all([other.close(), store.close()]);
  });
});
