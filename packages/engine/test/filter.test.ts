/** Row filters: reads and compaction agree on which rows are there, and until when. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { encodeUtf8 } from '@clortho/base';
import type { RowFilter } from '@clortho/compaction';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type FamilyOptions, type OpenOptions, open, type Store } from '../src/index.ts';
import { codeOf, messageOf, rowsOf, text, versionsOf } from './support/answers.ts';
import { type Backends, newBackends } from './support/backends.ts';

const reference = {
  module: new URL('support/short-lived.js', import.meta.url).href,
  export: 'shortLived',
  name: 'short-lived',
  version: 1,
};
const external: OpenOptions = {
  time: 'external',
  compaction: 'manual',
  tuning: { threads: 0, blockBytes: 64, historyBucketMs: 1 },
};

function openWith(backends: Backends, f: FamilyOptions = {}, options: OpenOptions = {}): Promise<Store> {
  return open('memory:', {
    ...external,
    ...backends,
    ...options,
    families: { f: { filter: reference, ...f } },
  });
}

async function fill(store: Store): Promise<void> {
  const values = ['stays', 'for-5', 'never', 'old', 'never', 'old', 'for-5'];
  for (const [index, value] of values.entries()) {
    const key = index < 3 ? `${index}` : index < 5 ? 'a' : 'b';
    await store.put(key, value, { timestamp: 10 * (index + 1), family: 'f' });
  }
}

async function answersOf(store: Store): Promise<unknown> {
  const times = [10, 20, 24, 25, 30, 40, 50, 60, 70];
  return {
    scans: await Promise.all(times.map((asOf) => rowsOf(store.scan({ asOf, family: 'f' })))),
    gets: (await store.getMany(['0', '1', '2', 'a', 'b'], { family: 'f' })).map(text),
    histories: await Promise.all(
      ['0', '1', '2', 'a', 'b'].map((key) => versionsOf(store.history(key, { family: 'f' }))),
    ),
  };
}

describe('a row filter', () => {
  it('says until when a row is there, before and after compaction', async () => {
    const store = await openWith(newBackends());
    await fill(store);
    const answers = await answersOf(store);
    expect(answers).toEqual({
      scans: [
        ['0=stays'],
        ['0=stays', '1=for-5'],
        ['0=stays', '1=for-5'],
        ['0=stays'],
        ['0=stays'],
        ['0=stays', 'a=old'],
        ['0=stays'],
        ['0=stays', 'b=old'],
        ['0=stays', 'b=for-5'],
      ],
      gets: ['stays', undefined, undefined, undefined, 'for-5'],
      histories: [['10:stays'], ['20:for-5'], [], ['50:del', '40:old'], ['70:for-5', '60:old']],
    });
    await store.compact();
    expect(await answersOf(store)).toEqual(answers);
    expect(text(store.peek('0', { family: 'f' }) as Uint8Array)).toBe('stays');
    await store.put('0', 'now', { timestamp: 80, family: 'f' });
    expect(await rowsOf(store.scan({ family: 'f' }))).toEqual(['0=now']);
    expect((await store.verify()).findings).toEqual([]);
    await store.close();
  });

  it('frees the space of rows that no readable time needs', async () => {
    const store = await openWith(newBackends());
    await fill(store);
    await store.truncateHistory(60);
    await store.compact();
    const { totals } = await store.stats();
    // `stays`; of `b`, what was alive at the horizon and what follows it.
    expect([totals.current.rows, totals.history.rows]).toEqual([2, 1]);
    await store.close();
  });

  it('counts for conditions: what it took away is absent', async () => {
    const store = await openWith(newBackends());
    await fill(store);
    await store.put('2', 'fresh', { timestamp: 90, ifAbsent: true, family: 'f' });
    expect(text(await store.get('2', { family: 'f' }))).toBe('fresh');
    await store.close();
  });

  it('is loaded by worker threads', async () => {
    const store = await openWith(newBackends(), {}, { tuning: { ...external.tuning, threads: 1 } });
    await fill(store);
    const answers = await answersOf(store);
    expect((await store.compact()).jobs).toBeGreaterThan(0);
    expect(await answersOf(store)).toEqual(answers);
    await store.close();
  });

  it('is named at every open, or its rows cannot be read', async () => {
    const backends = newBackends();
    const store = await openWith(backends);
    await fill(store);
    await store.put('plain', 'x', { timestamp: 100 });
    await store.close();
    const without = await open('memory:', { ...external, ...backends });
    expect(text(await without.get('plain'))).toBe('x');
    expect(await messageOf(() => without.get('0', { family: 'f' }))).toMatch(
      /needs its row filter.*short-lived@1/,
    );
    expect(await codeOf(() => without.compact())).toBe('CLORTHO_INVALID');
    await without.close();
    const other: RowFilter = { name: 'short-lived', version: 2, keep: () => true };
    expect(await codeOf(() => openWith(backends, { filter: other }))).toBe('CLORTHO_INVALID');
    const again = await openWith(backends);
    expect(text(await again.get('0', { family: 'f' }))).toBe('stays');
    await again.close();
  });

  it.each([
    [{ kind: 'log' }],
    [{ merge: 'append' }],
    [{ forgetTimestamps: true }],
    [{ retention: { versions: 2 } }],
    [{ filter: { ...reference, export: 'missing' } }],
    [{ filter: { ...reference, version: 2 } }],
  ] as const)('is refused where it makes no sense: %o', async (f) => {
    expect(await codeOf(() => openWith(newBackends(), f))).toBe('CLORTHO_INVALID');
  });
});

describe('a row filter that throws', () => {
  it('fails merges of its rows and reads of its key; other keys, families and writes go on', async () => {
    const events: string[] = [];
    const backends = newBackends();
    const store = await openWith(
      backends,
      {},
      {
        compaction: 'auto',
        tuning: { ...external.tuning, deltaRuns: 2, runsMax: 2 },
        onEvent: (event) => {
          if ('place' in event) events.push(`${event.type} ${event.place.family}: ${event.place.error}`);
        },
      },
    );
    await store.put('bad', 'throw', { timestamp: 1, family: 'f' });
    for (let timestamp = 2; timestamp < 40; timestamp += 1) {
      await store.write(
        [
          { type: 'put', key: `${timestamp % 5}`, value: `${timestamp}`, family: 'f' },
          { type: 'put', key: `${timestamp % 5}`, value: `${timestamp}` },
        ],
        { timestamp },
      );
    }
    expect(await messageOf(() => store.compact())).toMatch(/row filter failed: filter=short-lived/);
    expect(text(await store.get('3', { family: 'f' }))).toBe('38');
    expect(text(await store.get('3'))).toBe('38');
    expect(await codeOf(() => store.get('bad', { family: 'f' }))).toBe('CLORTHO_INVALID');
    const { compaction, totals } = await store.stats();
    expect(compaction.failures).toBeGreaterThan(0);
    expect(compaction.failures).toBeLessThan(20);
    expect(totals.current.rows).toBeGreaterThan(0);
    // What failed merges had written is garbage, nothing more.
    await store.gc();
    await store.gc();
    expect((await store.verify()).findings).toEqual([]);
    await store.close();
    expect(events.every((event) => event.startsWith('compactionFailing f: '))).toBe(true);
  });

  it('is told when it returns something else', async () => {
    const filter = { name: 'odd', version: 1, keep: () => Number.NaN };
    const store = await openWith(newBackends(), { filter });
    await store.put('k', 'v', { timestamp: 1, family: 'f' });
    expect(await messageOf(() => store.get(encodeUtf8('k'), { family: 'f' }))).toMatch(
      /a boolean or a timestamp/,
    );
    await store.close();
  });
});

it('a module is that of the working directory at the opening, also for a worker that starts later', async () => {
  const root = await mkdtemp(join(tmpdir(), 'clortho-modules-'));
  const before = process.cwd();
  onTestFinished(async () => {
    process.chdir(before);
    await rm(root, { recursive: true });
  });
  await writeFile(join(root, 'operator.mjs'), 'export const last = (older, newer) => newer;');
  process.chdir(root);
  const merge = { module: './operator.mjs', export: 'last', name: 'last', version: 1 };
  await using store = await open('memory:', { compaction: 'manual', families: { default: { merge } } });
  process.chdir(before);
  for (const value of 'abc') await store.family('default').merge('k', value);
  await store.compact();
  expect(text(await store.get('k'))).toBe('c');
});

describe('what a row filter has let go of keys that ascend', () => {
  /** One row in twenty stays; the others live for 5 ms. */
  const filter: RowFilter = {
    name: 'most',
    version: 1,
    keep: (_, value, timestamp) => value[0] === 0 || timestamp + 5000,
  };
  const tuning = { threads: 0, fileBytes: 2 ** 15, baseBytes: 2 ** 14, moveBytes: 1, headFileBytes: 0 };

  /** Writes 100 rows a millisecond, for 100 ms. */
  async function written(prefix: string, options: OpenOptions, settle: (store: Store) => Promise<unknown>) {
    const store = await openWith(
      newBackends(),
      { filter, codec: 'none', retention: { keepMs: 5 } },
      { ...options, tuning },
    );
    for (let ms = 1; ms <= 100; ms += 1) {
      const rows = Array.from({ length: 100 }, (_, row) => {
        const key = `${prefix}${String(100 * ms + row).padStart(6, '0')}`;
        return { type: 'put', key, value: new Uint8Array(100).fill(row % 20), family: 'f' } as const;
      });
      await store.write(rows, { timestamp: 1000 * ms });
      await settle(store);
    }
    expect(await rowsOf(store.scan({ family: 'f' }))).toHaveLength(500 + 5 * 95);
    expect(await rowsOf(store.scan({ family: 'f', asOf: 95_000 }))).toHaveLength(475 + 5 * 95);
    expect(await store.verify()).toMatchObject({ findings: [] });
    onTestFinished(() => store.close());
    return store;
  }

  /** Readable times need 1,450 of the 10,000 rows. */
  const isAboutNeeded = (rows: number): boolean => rows >= 1450 && rows < 2.5 * 1450;

  it.each(['', 'long'.repeat(20)])('gives its space back on demand: prefix=%s', async (prefix) => {
    const store = await written(prefix, {}, (store) => store.compact());
    expect(await rowsIn(store)).toSatisfy(isAboutNeeded);
  });

  it('does so in the background, too', async () => {
    const store = await written('', { compaction: 'auto' }, async () => undefined);
    await expect.poll(() => rowsIn(store), { timeout: 10_000 }).toSatisfy(isAboutNeeded);
  });

  /** Returns a store with 3,000 rows in Current and a horizon of 0. Of the first so many, nineteen in twenty have expired. */
  async function expired(
    backends: Backends,
    options: OpenOptions,
    prefix = '',
    mortal = 3000,
  ): Promise<Store> {
    const store = await openWith(
      backends,
      { filter, codec: 'none' },
      { ...options, tuning: { ...tuning, partBytes: 2 ** 16 } },
    );
    onTestFinished(() => store.close());
    const rows = Array.from({ length: 3000 }, (_, row) => {
      const value = new Uint8Array(100).fill(row < mortal ? row % 20 : 0);
      return { type: 'put', key: `${prefix}${String(row).padStart(4, '0')}`, value, family: 'f' } as const;
    });
    await store.write(rows, { timestamp: 1 });
    await store.put('later', '', { timestamp: 10_000 });
    await store.compact();
    return store;
  }

  it('is gone when a compaction on demand ends, although the background came first', async () => {
    const store = await expired(newBackends(), { compaction: 'auto' });
    await store.truncateHistory(10_000);
    await store.compact();
    expect(await rowsIn(store)).toBe(150 + 1);
  });

  it('leaves files of long keys in order', async () => {
    const store = await expired(newBackends(), {}, 'long'.repeat(20), 2000);
    await store.truncateHistory(10_000);
    await store.compact();
    expect(await store.verify()).toMatchObject({ findings: [] });
    expect(await rowsIn(store)).toBe(100 + 1000 + 1);
  });

  it('is left to others by a handle without the filter', async () => {
    const backends = newBackends();
    await (await expired(backends, {})).truncateHistory(10_000);
    const store = await open('memory:', { ...external, ...backends });
    await store.compact();
    expect(await rowsIn(store)).toBe(3000 + 1);
    await store.close();
  });
});

it('many small rows that a filter has ended do not stay in delta while writes go on', async () => {
  const filter = { name: 'none', version: 1, keep: () => false };
  const clock = virtualClock(); // It stands still: nobody has rested.
  await using store = await openWith(
    newBackends(),
    { filter },
    { clock, compaction: 'auto', tuning: { threads: 0, deltaRuns: 1 } },
  );
  for (const timestamp of [1, 2, 3]) {
    const keys = Array.from({ length: 140_000 }, (_, row) => `${timestamp}/${row}`);
    await store.write(
      keys.map((key) => ({ type: 'put', family: 'f', key, value: '' })),
      { timestamp },
    );
  }
  const rowsInDelta = async (): Promise<number> => (await store.stats()).totals.delta.rows;
  await expect.poll(rowsInDelta, { timeout: 20_000 }).toBeLessThan(300_000);
});

describe('a row filter that reads the store', () => {
  /** Returns a store whose filter does `during` once it is set. */
  async function nosy(): Promise<{ store: Store; hook: { during?: () => unknown } }> {
    const hook: { during?: () => unknown } = {};
    const keep = (): boolean => {
      hook.during?.();
      return true;
    };
    const store = await openWith(newBackends(), { filter: { name: 'nosy', version: 1, keep } });
    onTestFinished(() => store.close());
    await store.put('mine', 'my value', { timestamp: 1, family: 'f' });
    await store.put('other', 'its value', { timestamp: 2 });
    await store.get('other');
    return { store, hook };
  }

  it('is refused', async () => {
    const { store, hook } = await nosy();
    hook.during = () => store.peek('other');
    expect(await messageOf(() => store.get('mine', { family: 'f' }))).toMatch(
      /not read a store: filter=nosy/,
    );
    expect(text(await store.get('other'))).toBe('its value');
  });

  it('and goes on all the same does not give a read the value of another key', async () => {
    const { store, hook } = await nosy();
    const codes: Promise<unknown>[] = [];
    hook.during = () => codes.push(codeOf(() => store.get('other')));
    // From its file, and then as a row that is known.
    for (let reads = 0; reads < 3; reads += 1)
      expect(text(await store.get('mine', { family: 'f' }))).toBe('my value');
    expect(new Set(await Promise.all(codes))).toEqual(new Set(['CLORTHO_INVALID']));
  });
});

async function rowsIn(store: Store): Promise<number> {
  const families = (await store.stats()).shards.flatMap((shard) => shard.families);
  return families.flatMap(({ entries }) => entries).reduce((sum, { rows }) => sum + rows, 0);
}
