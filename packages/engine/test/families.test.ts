/** Column families: creation, merge operators, lifetimes, logs. */
import { ClorthoError } from '@clortho/base';
import { virtualClock } from '@clortho/testkit';
import { describe, expect, it } from 'vitest';
import {
  type CollectorDefinition,
  type FamilyOptions,
  type MergeOperator,
  type OpenOptions,
  open,
  type ReadOptions,
  type Store,
} from '../src/index.ts';
import { codeOf, rowsOf, text, versionsOf } from './support/answers.ts';
import { contentsOf, hookedRegisters, newBackends, newGate } from './support/backends.ts';

const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0, blockBytes: 64, fileBytes: 300 } };

const longest: MergeOperator = {
  name: 'longest',
  version: 1,
  merge: (older, newer) => (newer.length > older.length ? newer : older),
};

describe('families', () => {
  it('keep the same key apart, in one atomic batch', async () => {
    const store = await open('memory:', { ...quiet, families: { left: {}, right: {} } });
    const { timestamp } = await store.write([
      { type: 'put', key: 'k', value: 'd' },
      { type: 'put', key: 'k', value: 'l', family: 'left' },
      { type: 'deleteRange', start: '', end: 'z', family: 'right' },
    ]);
    expect(text(await store.get('k'))).toBe('d');
    expect(text(await store.family('left').get('k'))).toBe('l');
    expect(await store.family('right').get('k')).toBeUndefined();
    for await (const row of store.family('left').scan()) expect(row.timestamp).toBe(timestamp);
    await store.close();
  });

  it('have handles that keep to their own, whatever family the options name', async () => {
    const store = await open('memory:', { ...quiet, families: { left: {}, right: {} } });
    const left = store.family('left');
    for (const family of ['right', undefined]) {
      const options: object = { family };
      await left.put('k', `not ${family}`, options);
      expect(text(await store.get('k', { family: 'left' }))).toBe(`not ${family}`);
      expect(text(await left.get('k', options))).toBe(`not ${family}`);
      expect(await store.get('k', { family })).toBeUndefined();
    }
    await store.close();
  });

  it('that are unknown are refused by every call', async () => {
    const store = await open('memory:', quiet);
    const family = 'nowhere';
    const calls: (() => unknown)[] = [
      () => store.family(family),
      () => store.put('k', 'v', { family }),
      () => store.del('k', { family }),
      () => store.get('k', { family }),
      () => store.getMany(['k'], { family }),
      () => store.peek('k', { family }),
      () => store.scan({ family }),
      () => store.history('k', { family }),
    ];
    for (const call of calls) expect(await codeOf(call)).toBe('CLORTHO_INVALID');
    await store.close();
  });

  it('keep their functions when they are named again without them', async () => {
    const store = await open('memory:', { ...quiet, families: { f: { merge: longest } } });
    const family = await store.createFamily('f', { merge: undefined });
    for (const value of ['a', 'abc', 'ab'])
      await store.write([{ type: 'merge', key: 'k', value, family: 'f' }]);
    expect(text(await family.get('k'))).toBe('abc');
    await store.close();
  });

  it('are created once, found by other handles, and keep their options', async () => {
    const backends = newBackends();
    const [left, right] = [
      await open('memory:', { ...quiet, ...backends }),
      await open('memory:', { ...quiet, ...backends }),
    ];
    await Promise.all([
      left.createFamily('hits', { merge: 'sum' }),
      right.createFamily('hits', { merge: 'sum' }),
    ]);
    expect(await codeOf(() => left.createFamily('hits', { merge: 'max' }))).toBe('CLORTHO_INVALID');
    expect(await codeOf(() => left.createFamily('hits', { kind: 'log' }))).toBe('CLORTHO_INVALID');
    await right.createFamily('hits');
    const [names] = (await left.stats()).shards.map(({ families }) => families.map(({ family }) => family));
    expect(names).toEqual(['default', 'hits']);
    await Promise.all([left.close(), right.close()]);
  });

  const freshReads: Record<string, (store: Store, options: ReadOptions) => Promise<unknown>> = {
    get: async (store, options) => text(await store.get('k', options)),
    getMany: async (store, options) => text((await store.getMany(['k'], options))[0]),
    scan: async (store, options) => text((await store.scan(options).next()).value?.value),
    history: async (store, options) => text((await store.history('k', options).next()).value?.value),
  };

  it.each(Object.entries(freshReads))('of another handle are there for %s with atLeast', async (_, read) => {
    const backends = newBackends();
    const writer = await open('memory:', { ...quiet, ...backends });
    const reader = await open('memory:', { ...quiet, ...backends, readOnly: true });
    const { token } = await (await writer.createFamily('first')).put('k', '1');
    expect(await read(reader, { family: 'first', atLeast: token })).toBe('1');
    await writer.createFamily('empty');
    expect(await read(reader, { family: 'empty', atLeast: 'latest' })).toBeUndefined();
    expect(await codeOf(() => read(reader, { family: 'nowhere', atLeast: token }))).toBe('CLORTHO_INVALID');
    await Promise.all([writer.close(), reader.close()]);
  });

  it('that are looked for keep no read from ending', async () => {
    const backends = newBackends();
    const gate = newGate();
    let isHeld = false;
    const registers = hookedRegisters(backends.registers, () => (isHeld ? gate.wait() : undefined));
    const store = await open('memory:', { ...quiet, ...backends, registers });
    isHeld = true;
    const stop = new AbortController();
    const options = { family: 'nowhere', atLeast: 'latest' } as const;
    const aborted = codeOf(() => store.get('k', { ...options, signal: stop.signal }));
    const closed = codeOf(() => store.get('k', options));
    await gate.reached;
    stop.abort();
    expect(await aborted).toBe('CLORTHO_ABORTED');
    const closing = store.close();
    expect(await closed).toBe('CLORTHO_CLOSED');
    gate.open();
    await closing;
  });

  it('stay one when they are bound anew between batches that share a commit', async () => {
    const backends = newBackends();
    const gate = newGate();
    const registers = hookedRegisters(backends.registers, (call, keys, when) =>
      call === 'swap' && when === 'before' && keys.some((key) => key.startsWith('shard/'))
        ? gate.wait()
        : undefined,
    );
    const store = await open('memory:', { ...quiet, ...backends, families: { f: {} } });
    await store.close();
    const held = await open('memory:', { ...quiet, ...backends, registers });
    const first = held.put('other', 'x');
    await gate.reached;
    const family = held.family('f');
    const early = family.put('k', '1');
    await held.createFamily('f');
    const late = family.put('k', '2');
    gate.open();
    const [{ timestamp }] = await Promise.all([early, first]);
    // All of one group have one timestamp: the later one has the last word.
    expect((await late).timestamp).toBe(timestamp);
    expect(text(await family.get('k'))).toBe('2');
    await held.close();
  });

  it('with malformed options are refused and the store stays as it was', async () => {
    const backends = newBackends();
    const store = await open('memory:', { ...quiet, ...backends });
    const before = await contentsOf(backends);
    const malformed = [
      { kind: 'KV' },
      { codec: 'brotli' },
      { ttlMs: -1 },
      { merge: 'nothing' },
      { merge: longest.merge },
      { filter: () => true },
      { statistics: [() => undefined] },
      { log: { windowMs: 0.5 } },
    ];
    for (const options of malformed as never[]) {
      expect([options, await codeOf(() => store.createFamily('f', options))]).toEqual([
        options,
        'CLORTHO_INVALID',
      ]);
    }
    expect(await codeOf(() => store.createFamily('x'.repeat(256)))).toBe('CLORTHO_INVALID');
    expect(await codeOf(() => store.createFamily('\udfff'))).toBe('CLORTHO_INVALID');
    expect(await contentsOf(backends)).toEqual(before);
    await store.close();
    await (await open('memory:', { ...quiet, ...backends })).close();
  });
});

describe('a merge family', () => {
  it('folds operands across tiers like a fold over all of them', async () => {
    const store = await open('memory:', { ...quiet, families: { text: { merge: 'append' } } });
    const family = store.family('text');
    let expected = '';
    for (let index = 0; index < 26; index += 1) {
      const letter = String.fromCharCode(97 + index);
      await family.merge('k', letter);
      expected += letter;
      if (index % 7 === 6) await store.compact();
      expect(text(await family.get('k'))).toBe(expected);
      expect(await rowsOf(family.scan())).toEqual([`k=${expected}`]);
    }
    await store.close();
  });

  it('whose operator returns no bytes writes nothing, and loses nothing', async () => {
    for (const result of [undefined, null, 'text', 7]) {
      const odd = { name: 'odd', version: 1, merge: () => result } as unknown as MergeOperator;
      const store = await open('memory:', { ...quiet, families: { odd: { merge: odd } } });
      const family = store.family('odd');
      const write = (): unknown =>
        store.write([
          { type: 'put', key: 'k', value: 'a', family: 'odd' },
          { type: 'merge', key: 'k', value: 'b', family: 'odd' },
        ]);
      expect(await codeOf(write)).toBe('CLORTHO_INVALID');
      expect(await family.get('k')).toBeUndefined();
      await family.put('k', 'a');
      await store.close();
    }
  });

  it('takes no value that its operator could not merge later', async () => {
    const store = await open('memory:', { ...quiet, families: { n: { merge: 'sum' }, plain: {} } });
    const family = store.family('n');
    const one = new Uint8Array(new Float64Array([1]).buffer);
    for (const write of [() => family.merge('k', 'x'), () => family.put('k', 'x')])
      expect(await codeOf(write)).toBe('CLORTHO_INVALID');
    await Promise.all([family.merge('k', one), codeOf(() => family.merge('k', 'x')), family.merge('k', one)]);
    await store.family('plain').put('k', 'x');
    expect(await family.get('k')).toEqual(new Uint8Array(new Float64Array([2]).buffer));
    await store.compact();
    await store.close();
  });

  it('whose statistics fail over a row refuses its batch, not those beside it', async () => {
    const choosy: CollectorDefinition = {
      name: 'choosy',
      version: 1,
      decode: (bytes) => bytes,
      create: () => ({
        add: ({ valueStart, valueEnd }) => {
          if (valueStart === valueEnd) throw new Error('nothing there');
        },
        finishBlock: () => new Uint8Array(),
        finishFile: () => new Uint8Array(),
      }),
    };
    const store = await open('memory:', { ...quiet, families: { f: { statistics: [choosy] } } });
    const put = (key: string, value: string): Promise<unknown> => store.put(key, value, { family: 'f' });
    const outcomes = await Promise.allSettled([put('a', '1'), put('b', ''), put('a', '2'), put('c', '3')]);
    expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled', 'fulfilled']);
    expect((outcomes[1] as PromiseRejectedResult).reason).toMatchObject({ message: 'nothing there' });
    expect(await rowsOf(store.scan({ family: 'f' }))).toEqual(['a=2', 'c=3']);
    await store.close();
  });

  it('of another process are there once something is in them', async () => {
    const backends = newBackends();
    const clock = virtualClock();
    const old = await open('memory:', { ...quiet, ...backends, clock, refreshMs: 100 });
    const other = await open('memory:', { ...quiet, ...backends });
    await (await other.createFamily('f')).put('k', 'v');
    expect(await codeOf(() => old.get('k', { family: 'f' }))).toBe('CLORTHO_INVALID');
    await clock.advance(300);
    expect(text(await old.get('k', { family: 'f' }))).toBe('v');
    await Promise.all([old.close(), other.close()]);
  });

  it('is refused if nobody could open the store with it', async () => {
    const backends = newBackends();
    const store = await open('memory:', { ...quiet, ...backends });
    const named = (more: object): MergeOperator => ({ ...longest, ...more });
    const extremes = (name: string) =>
      ({ type: 'minMax', name, column: { type: 'uint8', offset: 0 } }) as const;
    const bad = [
      { merge: named({ version: 1.1 }) },
      { merge: named({ version: undefined }) },
      { merge: named({ name: '' }) },
      { statistics: [extremes('twice'), extremes('twice')] },
      // Where a file has none of this name, a scan would find a function instead, and pass over its rows.
      { statistics: [extremes('constructor')] },
      { merge: named({ name: 'half\ud800' }) },
      { forgetTimestamps: 'yes' as unknown as boolean },
    ];
    for (const options of bad)
      expect(await codeOf(() => store.createFamily('f', options))).toBe('CLORTHO_INVALID');
    await store.close();
    await (await open('memory:', { ...quiet, ...backends })).close();
  });

  it('is refused if its name would be another at the next open, which would find it empty', async () => {
    const families = { [`\ufeff${'f'.repeat(70)}`]: {} };
    await expect(open('memory:', { ...quiet, families })).rejects.toThrow(/U\+FEFF: given="\\ufefff/);
  });

  it('named __proto__ lends its options to no other', async () => {
    const store = await open('memory:', quiet);
    await store.createFamily('__proto__', { merge: longest });
    await store.createFamily('merge');
    await store.family('merge').put('k', 'v');
    expect(text(await store.get('k', { family: 'merge' }))).toBe('v');
    await store.close();
  });

  it('keeps the operator that one of two calls at once brings', async () => {
    const backends = newBackends();
    await (await open('memory:', { ...quiet, ...backends, families: { f: { merge: longest } } })).close();
    const store = await open('memory:', { ...quiet, ...backends });
    await Promise.all([store.createFamily('f', { merge: longest }), store.createFamily('f')]);
    await store.family('f').merge('k', 'v');
    expect(text(await store.get('k', { family: 'f' }))).toBe('v');
    await store.close();
  });

  it('keeps the operator that was brought when it is named again without it', async () => {
    const backends = newBackends();
    const first = await open('memory:', { ...quiet, ...backends, families: { f: { merge: longest } } });
    await first.close();
    const store = await open('memory:', { ...quiet, ...backends });
    await store.createFamily('f', { merge: longest });
    const family = await store.createFamily('f');
    for (const value of ['a', 'abc', 'ab']) await family.merge('k', value);
    expect(text(await family.get('k'))).toBe('abc');
    await store.close();
  });

  it('needs its operator for merging and reading operands; the rest works without', async () => {
    const backends = newBackends();
    const families = { f: { merge: longest } };
    const writer = await open('memory:', { ...quiet, ...backends, families });
    await writer.family('f').put('plain', 'v');
    await writer.family('f').merge('folded', 'a');
    await writer.family('f').merge('folded', 'bb');
    await writer.close();
    const without = await open('memory:', { ...quiet, ...backends });
    const family = without.family('f');
    expect(text(await family.get('plain'))).toBe('v');
    expect(await codeOf(() => family.get('folded'))).toBe('CLORTHO_INVALID');
    expect(await codeOf(() => family.peek('folded'))).toBe('CLORTHO_INVALID');
    expect(await codeOf(() => family.merge('k', 'v'))).toBe('CLORTHO_INVALID');
    expect((await without.stats()).shards[0]?.families[1]?.delta.rows).toBe(3);
    await family.put('folded', 'replaced');
    expect(text(await family.get('folded'))).toBe('replaced');
    await without.close();
    expect(
      await codeOf(() =>
        open('memory:', { ...quiet, ...backends, families: { f: { merge: { ...longest, version: 2 } } } }),
      ),
    ).toBe('CLORTHO_INVALID');
  });
});

describe('a family with a lifetime', () => {
  it('hides rows from their time to live on, by the time of the read', async () => {
    const clock = virtualClock({ epochMicros: 1_700_000_000_000_000 });
    const store = await open('memory:', { ...quiet, clock, families: { default: { ttlMs: 10 } } });
    const { timestamp } = await store.put('k', 'v');
    await clock.advance(9);
    for (const compacted of [false, true]) {
      if (compacted) await store.compact();
      expect(text(await store.get('k'))).toBe('v');
    }
    const snapshot = await store.snapshot();
    await clock.advance(1);
    for (const compacted of [false, true]) {
      if (compacted) await store.compact();
      expect(await store.get('k')).toBeUndefined();
      expect(store.peek('k')).toBeUndefined();
      expect(await rowsOf(store.scan())).toEqual([]);
      expect(text(await store.get('k', { asOf: timestamp + 9_999 }))).toBe('v');
      expect(await store.get('k', { asOf: timestamp + 10_000 })).toBeUndefined();
      expect(text(await snapshot.get('k'))).toBe('v');
    }
    await store.put('k', 'again', { ifAbsent: true });
    expect(text(await store.get('k'))).toBe('again');
    await snapshot.close();
    await store.close();
  });

  it('is alive until the last commit of its shard says otherwise, although a later time was closed', async () => {
    const families = { default: { ttlMs: 1 } };
    const store = await open('memory:', { ...quiet, time: 'external', families, shards: ['m'] });
    await store.put('z', 'alive', { timestamp: 1000 });
    await store.put('a', 'elsewhere', { timestamp: 2500 });
    await store.truncateHistory(2500);
    for (const compacted of [false, true]) {
      if (compacted) await store.compact();
      expect(await rowsOf(store.scan())).toEqual(['a=elsewhere', 'z=alive']);
      expect(await store.get('z', { asOf: 2500 })).toBeUndefined();
    }
    await store.put('y', 'later', { timestamp: 2600 });
    await store.compact();
    expect(await rowsOf(store.scan())).toEqual(['a=elsewhere', 'y=later']);
    await store.close();
  });

  it('does not let an expired row show the one beneath it', async () => {
    const store = await open('memory:', { ...quiet, time: 'external', families: { default: { ttlMs: 1 } } });
    await store.put('k', 'old', { timestamp: 1000 });
    await store.compact();
    await store.put('k', 'new', { timestamp: 1500 });
    await store.put('later', 'x', { timestamp: 2500 });
    expect(await store.get('k')).toBeUndefined();
    await store.compact();
    expect(await rowsOf(store.scan())).toEqual(['later=x']);
    await store.close();
  });
});

describe('a log family', () => {
  it('answers like any other, keeps all versions, and expires whole files', async () => {
    const store = await open('memory:', {
      ...quiet,
      time: 'external',
      families: { log: { kind: 'log', log: { windowMs: 1, retainMs: 5 } } },
    });
    const log = store.family('log');
    for (let index = 1; index <= 20; index += 1)
      await log.put(`e${index % 4}`, `${index}`, { timestamp: index * 1000 });
    expect(await rowsOf(log.scan())).toEqual(['e0=20', 'e1=17', 'e2=18', 'e3=19']);
    expect(text(await log.get('e1', { asOf: 16_999 }))).toBe('13');
    const before = (await store.stats()).shards[0]?.families[1]?.delta.rows;
    await store.compact();
    const after = (await store.stats()).shards[0]?.families[1]?.delta.rows as number;
    expect(before).toBe(20);
    expect(after).toBeGreaterThanOrEqual(5);
    expect(after).toBeLessThanOrEqual(8);
    expect(await rowsOf(log.scan())).toEqual(['e0=20', 'e1=17', 'e2=18', 'e3=19']);
    expect(await versionsOf(log.history('e3'))).toContain('19000:19');
    await store.close();
  });
});

describe('what a family remembers of its functions', () => {
  it('cannot be taken for a built-in operator', async () => {
    const families = { f: { merge: { ...longest, name: 'sum' } } };
    expect(await codeOf(() => open('memory:', { families }))).toBe('CLORTHO_INVALID');
  });

  it('tells one column of a statistic from another, in whatever order it is declared', async () => {
    const backends = newBackends();
    const opening = (statistic: NonNullable<FamilyOptions['statistics']>[number]): Promise<string> =>
      codeOf(async () =>
        (
          await open('memory:', { ...quiet, ...backends, families: { f: { statistics: [statistic] } } })
        ).close(),
      );
    expect([
      await opening({ type: 'minMax', name: 'c', column: { type: 'uint8', offset: 0 } }),
      await opening({ column: { offset: 0, type: 'uint8' }, name: 'c', type: 'minMax' }),
      await opening({ type: 'minMax', name: 'c', column: { type: 'uint8', offset: 1 } }),
      await opening({ type: 'bloom', name: 'c', column: { type: 'bytes', offset: 0, length: 1 } }),
    ]).toEqual(['none', 'none', 'CLORTHO_INVALID', 'CLORTHO_INVALID']);
  });
});

it('families that are created at once take a swap each', async () => {
  await using store = await open('memory:');
  const before = (await store.stats()).registers.swaps;
  await Promise.all(Array.from({ length: 30 }, (_, number) => store.createFamily(`f${number}`)));
  expect((await store.stats()).registers.swaps - before).toBe(30);
});

it('a family of another handle becomes known although the catalog could not be read at first', async () => {
  const clock = virtualClock();
  const options = { ...newBackends(), clock, compaction: 'manual' } as const;
  let failuresLeft = 0;
  const registers = hookedRegisters(options.registers, (_, keys) => {
    if (keys.includes('store') && failuresLeft-- > 0) throw new ClorthoError('CLORTHO_UNAVAILABLE', 'away');
  });
  await using writer = await open('memory:', options);
  await using follower = await open('memory:', { ...options, registers });
  await (await writer.createFamily('f', {})).put('k', 'v');
  failuresLeft = 2;
  await clock.advance(10_000);
  expect(text(await follower.get('k', { family: 'f' }))).toBe('v');
});
