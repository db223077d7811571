/** Options that are misspelt, or of another call: refused, before anything is done. */
import { systemClock } from '@clortho/base';
import { describe, expect, it } from 'vitest';
import { type OpenOptions, open, type Prune, type Store } from '../src/index.ts';
import { codeOf, messageOf, text } from './support/answers.ts';

const everything: Prune = { mayMatch: () => true, where: () => true };
const quiet: OpenOptions = { compaction: 'manual', tuning: { threads: 0 } };

describe('a misspelt option', () => {
  const calls: Readonly<Record<string, (store: Store) => unknown>> = {
    ifabsent: (store) => store.put('k', 'v', { ifabsent: true } as never),
    ifAbsent: (store) => store.write([{ type: 'put', key: 'k', value: 'v' }], { ifAbsent: true } as never),
    ifVersion: (store) => store.del('k', { ifVersion: 1 } as never),
    IfVersion: (store) => store.write([{ type: 'put', key: 'k', value: 'v', IfVersion: 1 } as never]),
    ifversion: (store) =>
      store.write([
        { type: 'put', key: 'a', value: 'v', note: 1 },
        { type: 'put', key: 'b', value: 'v', note: 2 },
        { type: 'put', key: 'k', value: 'v', note: 3, ifversion: 1 },
      ] as never),
    asof: (store) => store.get('k', { asof: 5 } as never),
    atLeast: async (store) => store.peek('k', { atLeast: 'latest' } as never),
    famly: (store) => store.getMany(['k'], { famly: 'x' } as never),
    start: (store) => store.scan({ start: 'b' } as never),
    onend: (store) => store.scan({ prune: { ...everything, onend: () => undefined } } as never),
    since: (store) => store.history('k', { since: 5 } as never),
    limit: (store) => store.warm({ limit: 5 } as never),
    atempts: (store) => store.transact(() => undefined, { atempts: 5 } as never),
    asOf: (store) => store.transact((tx) => tx.get('k', { asOf: 5 } as never)),
    reversed: (store) => store.transact((tx) => void tx.scan({ reversed: true } as never)),
    timestamp: (store) => store.transact((tx) => tx.put('k', 'v', { timestamp: 5 } as never)),
    asOF: (store) => store.snapshot({ asOF: 5 } as never),
    pins: (store) => store.stats({ pins: true } as never),
    family: (store) => store.verify({ family: 'f' } as never),
    ttl: (store) => store.createFamily('f', { ttl: 1000 } as never),
    retainms: (store) => store.createFamily('f', { kind: 'log', log: { retainms: 1000 } } as never),
    keepms: (store) => store.createFamily('f', { retention: { keepms: 1000 } } as never),
  };
  for (const [name, call] of Object.entries(calls)) {
    it(`of a call is refused: ${name}`, async () => {
      const store = await open('memory:', quiet);
      await store.put('k', 'before');
      expect(await messageOf(async () => call(store))).toContain(`name=${name}`);
      expect(text(await store.get('k'))).toBe('before');
      expect(await codeOf(() => store.createFamily('f', { ttlMs: 1000 }))).toBe('none');
      await store.close();
    });
  }

  it.each([
    [{ readonly: true }, 'meant=readOnly'],
    [{ tuning: { blockbytes: 4 } }, 'meant=blockBytes'],
    [{ diskCache: '/tmp' }, 'an object: found=/tmp'],
    [{ aws: { endpoint: 'http://127.0.0.1' } }, 'name=endpoint'],
    [{ aws: { concurrency: 0 } }, 'concurrency=0'],
    [{ aws: { concurrency: 1.5 } }, 'concurrency=1.5'],
    [{ aws: { hedge: true } }, 'an object: found=true'],
    [{ aws: { hedge: { delayMs: 5 } } }, 'name=delayMs'],
    [{ aws: { hedge: { quantile: 95 } } }, 'quantile=95'],
    [{ aws: { hedge: { delayMsMin: Number.NaN } } }, 'delayMsMin=NaN'],
    [{ families: { tt: { ttl: 1000 } } }, 'name=ttl'],
    [{ families: { tt: null } }, 'an object: found=null'],
    [{ families: ['a'] }, 'an object: found=a'],
    [{ families: { tt: { retention: 5 } } }, 'an object: found=5'],
    [{ shards: '4' }, 'shards=4'],
  ])('of `open` is refused: %j', async (options, problem) => {
    expect(await codeOf(() => open('memory:', options as never))).toBe('CLORTHO_INVALID');
    expect(await messageOf(() => open('memory:', options as never))).toContain(problem);
  });

  it('is not what else an object has from which a store is opened', async () => {
    const settings = { ...quiet, port: 80 };
    await (await open('memory:', settings)).close();
  });
});

it('a condition is one of a put', async () => {
  const store = await open('memory:', quiet);
  await store.put('k', 'before');
  const operations = [
    { type: 'del', key: 'k', ifVersion: 1 },
    { type: 'merge', key: 'k', value: 'v', ifAbsent: true },
    { type: 'deleteRange', start: 'k', end: 'l', ifVersion: 1 },
    { type: 'put', key: 'k', value: 'v', ifAbsent: 1 },
  ];
  const other = { type: 'put', key: 'l', value: 'v', source: 'else' };
  for (const operation of operations)
    expect([operation, await codeOf(() => store.write([other, operation] as never))]).toEqual([
      operation,
      'CLORTHO_INVALID',
    ]);
  expect(text(await store.get('k'))).toBe('before');
  await store.write([other] as never);
  await store.close();
});

it('a URL may be one, and nothing else than text', async () => {
  await (await open(new URL('memory:'))).close();
  for (const url of [undefined, null, 5, {}])
    expect(await codeOf(() => open(url as never))).toBe('CLORTHO_INVALID');
});

it('the options of a read are an object, and a misspelt one is found among usual ones', async () => {
  const store = await open('memory:', quiet);
  for (const options of [null, 5, 'asOf', { famly: 'x', signal: undefined }, { asOf: undefined, asof: 5 }])
    expect(await codeOf(() => store.get('k', options as never))).toBe('CLORTHO_INVALID');
  await store.close();
});

it('so are those of a write, which fails by its promise', async () => {
  await using store = await open('memory:', quiet);
  for (const written of [store.put('k', 'v', null as never), store.del('k', null as never)])
    expect(await codeOf(() => written)).toBe('CLORTHO_INVALID');
});

it('a time in the place of options is not taken for none, by a family either', async () => {
  await using store = await open('memory:', quiet);
  for (const reader of [store, store.family('default')])
    for (const options of [5, new Date(), [], new Map([['asOf', 5]]), AbortSignal.abort(), null]) {
      expect(await codeOf(() => reader.get('k', options as never))).toBe('CLORTHO_INVALID');
      expect(await codeOf(async () => reader.scan(options as never))).toBe('CLORTHO_INVALID');
      expect(await codeOf(() => reader.put('k', 'v', options as never))).toBe('CLORTHO_INVALID');
    }
});

it('atLeast is a token, also one that has travelled as JSON, and not what else a write returns', async () => {
  await using store = await open('memory:', quiet);
  const writing = store.put('k', 'v');
  const written = await writing;
  expect(text(await store.get('k', { atLeast: JSON.parse(JSON.stringify(written.token)) }))).toBe('v');
  for (const wrong of [written.timestamp, written, writing, new Date(), true, '', null, [1], { 0: 'x' }]) {
    const options = { atLeast: wrong as never };
    expect(await codeOf(() => store.get('k', options))).toBe('CLORTHO_INVALID');
    expect(await codeOf(() => store.getMany(['k'], options))).toBe('CLORTHO_INVALID');
    expect(await codeOf(async () => store.scan(options))).toBe('CLORTHO_INVALID');
    expect(await codeOf(async () => store.history('k', options))).toBe('CLORTHO_INVALID');
  }
});

it('names are text, listeners are functions, and a check answers at once', async () => {
  const merge = {
    name: 'last',
    version: 1,
    merge: (_: unknown, newer: Uint8Array) => newer,
    check: async () => {},
  };
  await using store = await open('memory:', { ...quiet, families: { late: { merge } } });
  const calls = [
    async () => store.family(undefined as never),
    () => store.createFamily(undefined as never),
    () => store.createFamily('f', { statistics: { type: 'minMax' } as never }),
    () => store.transact(null as never),
    () => store.warm({ onProgress: 5 as never }),
    () => store.verify({ onProgress: 5 as never }),
    () => open('memory:', { onEvent: 5 as never }),
    () => store.put('k', 'v', { family: 'late' }),
    () => store.family('late').merge('k', 'v'),
  ];
  for (const call of calls) expect(await codeOf(call)).toBe('CLORTHO_INVALID');
});

it('keys are an array', async () => {
  const store = await open('memory:', quiet);
  expect(await codeOf(() => store.getMany('abc' as never))).toBe('CLORTHO_INVALID');
  expect(await codeOf(() => store.transact((tx) => tx.getMany('abc' as never)))).toBe('CLORTHO_INVALID');
  await store.close();
});

it('a predicate may have a state of its own', async () => {
  const store = await open('memory:', quiet);
  await store.put('k', 'v');
  const prune = { ...everything, seen: 0 };
  for await (const _ of store.scan({ prune })) prune.seen += 1;
  expect(prune.seen).toBe(1);
  await store.close();
});

it('a clock that began at zero may come to what looks like milliseconds', async () => {
  const clock = { ...systemClock, now: () => 2e12 };
  const store = await open('memory:', { ...quiet, clock });
  const { timestamp } = await store.put('k', 'v');
  expect(text(await store.get('k', { asOf: timestamp }))).toBe('v');
  await store.close();
});

it('the present in milliseconds is no time to read', async () => {
  const store = await open('memory:', quiet);
  await store.put('k', 'v');
  expect(await messageOf(() => store.get('k', { asOf: Date.now() }))).toMatch(/microseconds/);
  expect(await messageOf(() => store.truncateHistory(Date.now()))).toMatch(/microseconds/);
  expect(text(await store.get('k', { asOf: new Date() }))).toBe('v');
  await store.close();
});
