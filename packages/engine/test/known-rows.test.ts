/** Point reads that are answered by what is known of rows read before: always what a lookup would find. */
import { type Clock, systemClock } from '@clortho/base';
import type { Edit, FileEntry, Tier } from '@clortho/manifest';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Store } from '../src/index.ts';
import { keepsRuns } from '../src/read/lineages.ts';
import { text } from './support/answers.ts';
import { type Gate, hookedObjects, hookedRegisters, newBackends, newGate } from './support/backends.ts';

const quiet: OpenOptions = {
  compaction: 'manual',
  time: 'external',
  refreshMs: 1e9,
  tuning: { threads: 0, blockBytes: 64 },
};

const hitsOf = async (store: Store): Promise<number> => (await store.stats()).rowCache.hits;

/** Returns how many of the reads of a key were answered by what was known. */
async function hitsWhile(store: Store, read: () => Promise<unknown>): Promise<number> {
  const before = await hitsOf(store);
  await read();
  return (await hitsOf(store)) - before;
}

describe('what is known of rows', () => {
  it('answers reads of any time at which the row is known to have been the truth', async () => {
    const store = await open('memory:', quiet);
    for (const timestamp of [10, 20]) await store.put('k', `at ${timestamp}`, { timestamp });
    await store.put('other', 'x', { timestamp: 30 });
    expect(text(await store.get('k'))).toBe('at 20');
    expect(text(await store.get('k', { asOf: 25 }))).toBe('at 20');
    expect(text(await store.get('k', { asOf: 19 }))).toBe('at 10');
    // What was read of the past has not taken the place of what is known of the present.
    expect(await hitsWhile(store, () => store.get('k'))).toBe(1);
    expect(text(store.peek('k') as Uint8Array)).toBe('at 20');
    const [first, second] = await store.getMany(['k', 'k']);
    expect(first?.fill(0)).not.toEqual(second); // Copies, each the caller's own.
    expect(text(await store.get('k'))).toBe('at 20');
    await store.close();
  });

  it('takes a version of the past that is read again, and counts no row as a hit that gave no answer', async () => {
    await using store = await open('memory:', quiet);
    for (const timestamp of [10, 20]) await store.put('k', `at ${timestamp}`, { timestamp });
    await store.get('k');
    const hits: number[] = [];
    for (let read = 0; read < 3; read += 1)
      hits.push(await hitsWhile(store, () => store.get('k', { asOf: 19 })));
    expect(hits).toEqual([0, 0, 1]);
    expect((await store.stats()).rowCache.misses).toBe(3);
  });

  it('keeps the present after a read of the past, also where it came in place of others', async () => {
    await using store = await open('memory:', { ...quiet, cacheBytes: 2 ** 19 });
    const keys = Array.from({ length: 2000 }, (_, row) => `k${row}`);
    const puts = keys.map((key) => ({ type: 'put' as const, key, value: 'v'.repeat(100) }));
    for (const timestamp of [10, 20]) await store.write(puts, { timestamp });
    for (const key of [...keys, 'k1999']) await store.get(key);
    await store.get('k1999', { asOf: 19 });
    expect(await hitsWhile(store, () => store.get('k1999'))).toBe(1);
  });

  it('does not answer below the horizon', async () => {
    const store = await open('memory:', quiet);
    await store.put('k', 'at 10', { timestamp: 10 });
    await store.put('other', 'x', { timestamp: 30 });
    expect(text(await store.get('k'))).toBe('at 10');
    await store.truncateHistory(20);
    expect(await hitsWhile(store, () => store.get('k', { asOf: 20 }))).toBe(1);
    const truncated = { code: 'CLORTHO_HISTORY_TRUNCATED' };
    await expect(store.get('k', { asOf: 19 })).rejects.toMatchObject(truncated);
    await expect(store.getMany(['k'], { asOf: 19 })).rejects.toMatchObject(truncated);
    await store.close();
  });

  it('makes room only for rows that are read again', async () => {
    const store = await open('memory:', { ...quiet, cacheBytes: 2 ** 19 });
    const keys = Array.from({ length: 5000 }, (_, row) => `k${row}`);
    await store.write(
      keys.map((key) => ({ type: 'put', key, value: 'v'.repeat(100) })),
      { timestamp: 1 },
    );
    for (const key of keys) await store.get(key);
    const { inserted } = (await store.stats()).rowCache;
    expect(inserted).toBeLessThan(1000);
    for (let read = 0; read < 2; read += 1) await store.get('k0');
    expect((await store.stats()).rowCache.inserted).toBe(inserted + 1);
    expect(await hitsWhile(store, () => store.get('k0'))).toBe(1);
    await store.close();
  });

  it.each(['its own', 'another'])(
    'outlasts range deletes of other keys, and earlier ones, by %s handle',
    async (by) => {
      const options = { ...quiet, ...newBackends() };
      await using store = await open('memory:', options);
      await using other = await open('memory:', options);
      const deleteBeside = async (start: string, end: string, timestamp: number): Promise<void> => {
        const around = ['a', 'z'].map((key) => ({ type: 'put' as const, key, value: '' }));
        const { token } = await (by === 'another' ? other : store).write(
          [...around, { type: 'deleteRange', start, end }],
          {
            timestamp,
          },
        );
        await store.get('a', { atLeast: token });
      };
      await store.write(
        [
          { type: 'deleteRange', start: 'j', end: 'l' },
          { type: 'put', key: 'k', value: 'v' },
        ],
        { timestamp: 1 },
      );
      expect(text(await store.get('k'))).toBe('v');
      await deleteBeside('b', 'k', 2);
      expect(await hitsWhile(store, () => store.get('k'))).toBe(1);
      await deleteBeside('k', 'l', 3);
      expect(await store.get('k')).toBeUndefined();
    },
  );

  it('outlasts a commit of nothing but range deletes, on both sides of it', async () => {
    const options = { ...quiet, ...newBackends() };
    await using store = await open('memory:', options);
    await using other = await open('memory:', options);
    await store.put('k', 'v', { timestamp: 1 });
    await store.get('k');
    const ranges = ['a', 'x'].map((start) => ({ type: 'deleteRange' as const, start, end: `${start}z` }));
    await store.scan({ limit: 1, atLeast: (await other.write(ranges, { timestamp: 2 })).token }).next();
    expect(await hitsWhile(store, () => store.get('k'))).toBe(1);
  });

  it('outlasts a range delete that is merged into base, unless that covers it', async () => {
    await using store = await open('memory:', quiet);
    const keys = ['j', 'k', 'l', 'm'];
    await store.write(
      keys.map((key) => ({ type: 'put', key, value: 'old' })),
      { timestamp: 1 },
    );
    await store.getMany(keys);
    await store.write(
      [
        { type: 'put', key: 'k', value: 'before' },
        { type: 'deleteRange', start: 'k', end: 'm' },
        { type: 'put', key: 'l', value: 'after' },
      ],
      { timestamp: 2 },
    );
    await store.compact();
    expect(await hitsWhile(store, () => store.getMany(keys))).toBe(3);
    expect((await store.getMany(keys)).map(text)).toEqual(['old', undefined, 'after', 'old']);
  });

  it('outlasts a commit that a refresh finds before its swap is answered', async () => {
    const backends = newBackends();
    let gate: Gate | undefined;
    const registers = hookedRegisters(
      backends.registers,
      (call, _, when) => call === 'swap' && when === 'after' && gate?.wait(),
    );
    // However slow the machine is, the answer comes in time.
    const sleep: Clock['sleep'] = (ms, ...rest) => systemClock.sleep(gate && ms > 0 ? 1e6 : ms, ...rest);
    await using store = await open('memory:', {
      ...quiet,
      ...backends,
      registers,
      clock: { ...systemClock, sleep },
    });
    await store.put('k', 'v', { timestamp: 1 });
    await store.get('k');
    gate = newGate();
    const written = store.put('other', 'x', { timestamp: 2 });
    await gate.reached;
    const read = store.get('other', { atLeast: 'latest' });
    for (let turn = 0; turn < 20; turn += 1) await new Promise(setImmediate);
    gate.open();
    gate = undefined;
    expect(text(await read)).toBe('x');
    await written;
    await store.compact();
    expect(await hitsWhile(store, () => store.get('k'))).toBe(1);
  });

  it('is not trusted while a range delete of another handle has not been read', async () => {
    const options = { ...quiet, ...newBackends() };
    await using store = await open('memory:', options);
    await using other = await open('memory:', options);
    await store.put('k', 'v', { timestamp: 1 });
    expect(text(await store.get('k'))).toBe('v');
    await other.write(
      [
        { type: 'deleteRange', start: 'j', end: 'l' },
        { type: 'put', key: 'l', value: '' },
      ],
      { timestamp: 2 },
    );
    const { token } = await other.write([{ type: 'deleteRange', start: 'x', end: 'y' }], { timestamp: 3 });
    // Opens the file over the key, and not the other one.
    await store.get('j', { atLeast: token });
    expect(await store.get('k')).toBeUndefined();
  });

  it('ends with a put, a delete, a range delete and an operand', async () => {
    const store = await open('memory:', { ...quiet, families: { merged: { merge: 'append' } } });
    const family = store.family('merged');
    await store.put('k', 'a', { timestamp: 1 });
    expect(text(await store.get('k'))).toBe('a');
    await store.put('k', 'b', { timestamp: 2 });
    expect(text(await store.get('k'))).toBe('b');
    await store.del('k', { timestamp: 3 });
    expect(await store.get('k')).toBeUndefined();
    await store.put('k', 'c', { timestamp: 4 });
    expect(text(await store.get('k'))).toBe('c');
    await store.write([{ type: 'deleteRange', start: 'j', end: 'l' }], { timestamp: 5 });
    expect(await store.get('k')).toBeUndefined();
    await family.put('k', 'a', { timestamp: 6 });
    expect(text(await family.get('k'))).toBe('a');
    await family.merge('k', 'b', { timestamp: 7 });
    expect(text(await family.get('k'))).toBe('ab');
    expect(text(await family.get('k'))).toBe('ab');
    await store.close();
  });

  it('is what a put and the operands behind it in one batch come to', async () => {
    await using store = await open('memory:', { ...quiet, families: { default: { merge: 'append' } } });
    await store.put('k', 'old', { timestamp: 1 });
    await store.get('k');
    const operations = [
      { type: 'put', key: 'k', value: 'a' },
      { type: 'merge', key: 'k', value: 'b' },
      { type: 'merge', key: 'k', value: 'c' },
    ] as const;
    await store.write(operations, { timestamp: 2 });
    expect(await hitsWhile(store, async () => expect(text(await store.get('k'))).toBe('abc'))).toBe(1);
  });

  it('is also that there is none, until it is written, here or by others', async () => {
    const backends = newBackends();
    const store = await open('memory:', { ...quiet, ...backends });
    const other = await open('memory:', { ...quiet, ...backends });
    const insertedWhile = async (read: () => Promise<unknown>): Promise<number> => {
      const before = (await store.stats()).rowCache.inserted;
      await read();
      return (await store.stats()).rowCache.inserted - before;
    };
    await store.put('k', 'v', { timestamp: 1 });
    await store.del('k', { timestamp: 2 });
    expect(await insertedWhile(() => store.get('k'))).toBe(0); // Most are asked for once.
    expect(await insertedWhile(() => store.get('k'))).toBe(1);
    expect(await insertedWhile(() => store.getMany(['k', 'k']))).toBe(0);
    expect(store.peek('k')).toBeUndefined();
    expect(text(await store.get('k', { asOf: 1 }))).toBe('v');
    expect(await store.get('k')).toBeUndefined();
    await store.put('k', '', { timestamp: 3 });
    expect(text(await store.get('k'))).toBe('');
    await store.del('k', { timestamp: 4 });
    for (const _ of [1, 2]) expect(await store.get('k')).toBeUndefined();
    await other.put('k', 'of another', { timestamp: 5 });
    expect(text(await store.get('k', { atLeast: 'latest' }))).toBe('of another');
    expect(await store.get('k', { asOf: 4 })).toBeUndefined();
    await Promise.all([store.close(), other.close()]);
  });

  it('does not outlive a delete that went into base and left nothing there', async () => {
    for (const keep of ['all', 'nothing']) {
      const store = await open('memory:', quiet);
      await store.put('k', 'a', { timestamp: 1 });
      expect(text(await store.get('k'))).toBe('a');
      await store.put('z', 'b', { timestamp: 2 });
      expect(text(await store.get('k'))).toBe('a');
      await store.del('k', { timestamp: 3 });
      if (keep === 'nothing') await store.truncateHistory(3);
      await store.compact();
      expect(await store.get('k')).toBeUndefined();
      if (keep === 'all') expect(text(await store.get('k', { asOf: 2 }))).toBe('a');
      await store.close();
    }
  });

  it('is carried on by commits, of others, too, that cannot have the key', async () => {
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends });
    await writer.put('k', 'a', { timestamp: 1 });
    await writer.compact();
    const reader = await open('memory:', { ...quiet, ...backends });
    expect(text(await reader.get('k'))).toBe('a');
    await writer.put('m', 'b', { timestamp: 2 });
    await reader.get('', { atLeast: 'latest' });
    expect(await hitsWhile(reader, () => reader.get('k'))).toBe(1);
    expect(text(await reader.get('k'))).toBe('a');
    await writer.put('k', 'c', { timestamp: 3 });
    await reader.get('', { atLeast: 'latest' });
    expect(text(await reader.get('k'))).toBe('c');
    await writer.del('k', { timestamp: 4 });
    await writer.compact();
    await reader.get('', { atLeast: 'latest' });
    expect(await reader.get('k')).toBeUndefined();
    await Promise.all([writer.close(), reader.close()]);
  });

  it('outlives a merge into base where all commits since were its own, and is what they wrote', async () => {
    const store = await open('memory:', quiet);
    for (const timestamp of [1, 2]) await store.put('k', `at ${timestamp}`, { timestamp });
    await store.put('gone', 'x', { timestamp: 3 });
    for (const key of ['k', 'gone']) await store.get(key);
    await store.write(
      [
        { type: 'put', key: 'k', value: 'at 4' },
        { type: 'del', key: 'gone' },
      ],
      { timestamp: 4 },
    );
    await store.put('other', 'y', { timestamp: 5 });
    await store.compact();
    const before = (await store.stats()).blockCache;
    expect(text(await store.get('k'))).toBe('at 4');
    // Nobody looked into a file.
    expect((await store.stats()).blockCache).toEqual(before);
    expect(await store.get('gone')).toBeUndefined();
    await store.close();
  });

  it('is not what a slow read of an older state found, if the key was written meanwhile', async () => {
    const backends = newBackends();
    const first = await open('memory:', { ...quiet, ...backends });
    await first.put('k', 'old', { timestamp: 1 });
    const gate = newGate();
    const objects = hookedObjects(backends.objects, (call, key) =>
      call === 'get' && key.startsWith('sst/') ? gate.wait() : undefined,
    );
    const second = await open('memory:', { ...quiet, ...backends, objects });
    await second.put('other', 'x', { timestamp: 2 });
    const slow = second.get('k');
    await gate.reached;
    await second.put('k', 'new', { timestamp: 3 });
    gate.open();
    expect(text(await slow)).toBe('old');
    expect(text(await second.get('k'))).toBe('new');
    await Promise.all([first.close(), second.close()]);
  });

  it('is not what a view from before a split shows, if the key was written in the new shard', async () => {
    const store = await open('memory:', { ...quiet, tuning: { ...quiet.tuning, tailEdits: 0 } });
    await store.put('k', 'old', { timestamp: 1 });
    await store.put('z', 'x', { timestamp: 2 });
    const snapshot = await store.snapshot();
    await store.splitShard(0, 'm');
    await store.compact();
    await store.put('k', 'new', { timestamp: 3 });
    expect(text(await snapshot.get('k'))).toBe('old');
    expect(text(await store.get('k'))).toBe('new');
    await snapshot.close();
    await store.close();
  });

  it('is not what a snapshot of an emptied family shows, whose head was read anew beside a commit', async () => {
    const backends = newBackends();
    const gates: Partial<Record<string, Gate>> = {};
    const registers = hookedRegisters(backends.registers, (call, [key], when) => {
      const gate = gates[call];
      if (gate === undefined || when === 'after' || !key?.endsWith('/head')) return undefined;
      delete gates[call];
      return gate.wait();
    });
    const store = await open('memory:', { ...quiet, ...backends, registers, families: { queue: {} } });
    const family = 'queue';
    await store.put('old', 'x', { family, timestamp: 1 });
    await store.del('old', { family, timestamp: 2 });
    await store.truncateHistory(2);
    await store.compact();

    // The tail is folded while the snapshot reads: its state comes from checkpoints, that of the commit from edits.
    const [reading, swapping] = [newGate(), newGate()];
    gates['read'] = reading;
    const taking = store.snapshot();
    await reading.reached;
    for (let timestamp = 3; timestamp < 23; timestamp += 1) await store.put('other', 'x', { timestamp });
    gates['swap'] = swapping;
    const writing = store.put('other', 'x', { timestamp: 23 });
    await swapping.reached;
    reading.open();
    const snapshot = await taking;
    swapping.open();
    await writing;

    await store.put('job', 'new', { family, timestamp: 24 });
    for (let read = 0; read < 2; read += 1) expect(await snapshot.get('job', { family })).toBeUndefined();
    expect(text(await store.get('job', { family }))).toBe('new');
    await snapshot.close();
    await store.close();
  });

  it('is not what a commit wrote whose answer came after those of others', async () => {
    for (const isKnown of [true, false]) {
      const backends = newBackends();
      const other = await open('memory:', { ...quiet, ...backends });
      if (isKnown) await other.put('k', 'first', { timestamp: 1 });
      const gate = newGate();
      const registers = hookedRegisters(backends.registers, (call, _, when) =>
        call === 'swap' && when === 'after' ? gate.wait() : undefined,
      );
      const store = await open('memory:', { ...quiet, ...backends, registers });
      if (isKnown) expect(text(await store.get('k'))).toBe('first');
      const slow = store.put('k', 'own', { timestamp: 30 });
      await gate.reached;
      await other.put('k', 'newer', { timestamp: 35 });
      await other.compact();
      expect(text(await store.get('k', { atLeast: 'latest' }))).toBe('newer');
      gate.open();
      await slow;
      expect(text(await store.get('k'))).toBe('newer');
      await Promise.all([store.close(), other.close()]);
    }
  });

  it('is nothing of logs, nor without a budget', async () => {
    const store = await open('memory:', { ...quiet, families: { events: { kind: 'log' } } });
    const family = store.family('events');
    await family.put('k', 'a', { timestamp: 1 });
    expect(await hitsWhile(store, async () => [await family.get('k'), await family.get('k')])).toBe(0);
    await store.close();
    const none = await open('memory:', { ...quiet, cacheBytes: 0 });
    await none.put('k', 'a', { timestamp: 1 });
    expect(await hitsWhile(none, async () => [await none.get('k'), await none.get('k')])).toBe(0);
    expect((await none.stats()).rowCache).toMatchObject({ bytes: 0, bytesMax: 0 });
    await none.close();
  });

  it('is what a lookup would find, whatever is written and merged, by whomever', async () => {
    const key = fc.constantFrom('a', 'b', 'c', 'd');
    const by = fc.constantFrom(0, 1);
    const step = fc.oneof(
      { weight: 4, arbitrary: fc.record({ type: fc.constant('put' as const), key, by }) },
      { weight: 2, arbitrary: fc.record({ type: fc.constant('del' as const), key, by }) },
      { weight: 2, arbitrary: fc.record({ type: fc.constant('merge' as const), key, by }) },
      { weight: 1, arbitrary: fc.record({ type: fc.constant('deleteRange' as const), key, by }) },
      { weight: 1, arbitrary: fc.constant({ type: 'compact' as const, key: '', by: 0 }) },
      { weight: 1, arbitrary: fc.constant({ type: 'truncate' as const, key: '', by: 0 }) },
      { weight: 1, arbitrary: fc.constant({ type: 'settle' as const, key: '', by: 0 }) },
    );
    await fc.assert(
      fc.property(
        fc.array(step, { maxLength: 40, size: 'max' }),
        fc.boolean(),
        fc.constantFrom(1, 400, 1e6),
        async (steps, isAuto, partBytes) => {
          const backends = newBackends();
          const options: OpenOptions = {
            ...quiet,
            ...backends,
            compaction: isAuto ? 'auto' : 'manual',
            tuning: { threads: 0, blockBytes: 64, fileBytes: 200, deltaRuns: 2, runsMax: 3, partBytes },
            families: { merged: { merge: 'append' } },
          };
          const writer = await open('memory:', options);
          const writers = [writer, await open('memory:', { ...quiet, ...backends })];
          const reader = await open('memory:', { ...quiet, ...backends });
          const plain = await open('memory:', { ...quiet, ...backends, cacheBytes: 0 });
          let now = 0;
          let horizon = 0;
          for (const [at, { type, key: chosen, by }] of steps.entries()) {
            const family = (writers[by] as Store).family('merged');
            // What was read of the state before may come to be known after the write.
            const early = type === 'settle' ? [] : ['a', 'b', 'c', 'd'].map((name) => family.get(name));
            if (type === 'put') await family.put(chosen, `${at}`, { timestamp: ++now });
            else if (type === 'del') await family.del(chosen, { timestamp: ++now });
            else if (type === 'merge') await family.merge(chosen, `+${at}`, { timestamp: ++now });
            else if (type === 'deleteRange')
              await writer.write([{ type, start: chosen, end: 'd~', family: 'merged' }], {
                timestamp: ++now,
              });
            else if (type === 'compact') await writer.compact();
            else if (type === 'settle') await new Promise(setImmediate);
            else {
              horizon = Math.max(horizon, now - 3);
              await writer.truncateHistory(horizon);
            }
            await Promise.all(early);
            for (const other of [...writers, reader, plain]) await other.get('', { atLeast: 'latest' });
            for (const name of ['a', 'b', 'c', 'd'])
              for (const asOf of [undefined, now, Math.max(horizon, now - 1), Math.max(horizon, now - 3)]) {
                const answerOf = async (store: Store): Promise<unknown> => ({
                  at,
                  name,
                  asOf,
                  value: text(await store.family('merged').get(name, { asOf })),
                });
                const expected = await answerOf(plain);
                for (const other of [...writers, reader]) expect(await answerOf(other)).toEqual(expected);
              }
          }
          await Promise.all([...writers, reader, plain].map((store) => store.close()));
        },
      ),
      { numRuns: 60 },
    );
  });
});

describe('an edit keeps what delta has', () => {
  const files = (names: string): FileEntry[] =>
    names.split(' ').flatMap((name) => {
      const [tier, id, family = '1'] = name.split(':');
      return name === '' ? [] : [{ tier: tier as Tier, id, family: Number(family) } as FileEntry];
    });
  const keeps = (added: string, removed: string): boolean => {
    const edit: Edit = { token: 't', timestamp: 0, added: files(added), removed: files(removed) };
    return keepsRuns(edit, 1);
  };

  it('if it adds runs, makes one of several, or is about something else', () => {
    expect(keeps('delta:a', '')).toBe(true);
    expect(keeps('delta:c', 'delta:a delta:b')).toBe(true);
    expect(keeps('', '')).toBe(true);
    expect(keeps('history:b', 'history:a')).toBe(true);
    expect(keeps('current:b:2', 'delta:a:2 current:a:2')).toBe(true);
  });

  it('not if runs go to base, whole or in part, even if nothing of them arrives there', () => {
    expect(keeps('current:c', 'delta:a current:b')).toBe(false);
    expect(keeps('current:a', 'delta:a')).toBe(false);
    expect(keeps('', 'delta:a')).toBe(false);
    expect(keeps('history:c', 'delta:a')).toBe(false);
    expect(keeps('delta:a', 'delta:a delta:b')).toBe(false);
    expect(keeps('current:b', '')).toBe(false);
  });
});
